import { get } from "./client";
import type { Incomplete } from "./schema";

/** A larger page would omit the archive unless the filter has a time range. */
const pageSize = 999;

export interface ListPage<T> {
  items: T[];
  next_page_token?: string;
  incomplete?: Incomplete;
}

/** Reads a list from its first page on, until it ends or has `limit` items. `next_page_token` is set if it has more. */
export async function readAll<T>(address: string, limit: number): Promise<ListPage<T>> {
  const [path = "", search] = address.split("?");
  const query = new URLSearchParams(search);
  const all: ListPage<T> = { items: [] };
  query.delete("offset");
  do {
    query.set("page_token", all.next_page_token ?? "");
    query.set("per_page", String(Math.min(pageSize, limit - all.items.length)));
    const { items, next_page_token, incomplete = all.incomplete } = await get<ListPage<T>>(`${path}?${query}`);
    Object.assign(all, { items: all.items.concat(items), next_page_token, incomplete });
  } while (all.next_page_token && all.items.length < limit);
  return all;
}
