// Reads that keep themselves fresh.

import { computed, signal } from "@preact/signals";
import { useLayoutEffect, useState } from "preact/hooks";
import { onChange, type Interest } from "../live/live";
import { asApiError, get, type ApiError } from "./client";

export interface Answer<T> {
  /** The latest data. It stays while newer data is fetched, and when that fails. */
  data?: T;
  /** The address that the data is from: the one before, until the present one has answered. */
  of?: string;
  error?: ApiError;
}

export interface Freshness extends Interest {
  /** Milliseconds after which to ask again although nothing was reported. The default is 30 s. */
  every?: number;
}

/** A query rests this many times as long as it took, so that open pages cannot keep a node busy. */
const restFactor = 4;
const minRest = 400;
const hiddenRest = 10_000;
/** For how long a request that is no longer wanted may finish. The node would work on it anyway. */
const abandonAfter = 1000;

/** Milliseconds to wait before asking again what took so long. */
export const restAfter = (took: number) => Math.max(document.hidden ? hiddenRest : minRest, restFactor * Math.min(took, 5000));

/** A fault of the node, as against a refusal. It is asked again after `retryAfter` milliseconds. */
export const isPassing = ({ status }: ApiError) => status === 0 || status >= 500;
export const retryAfter = 3000;

/** The last answers of views that were left, so that Back shows them at once. */
const remembered = new Map<string, unknown>();
const maxRemembered = 12;

function remember({ of, data }: Answer<unknown>): void {
  if (!of) return;
  remembered.delete(of);
  remembered.set(of, data);
  for (const oldest of [...remembered.keys()].slice(0, -maxRemembered)) remembered.delete(oldest);
}

/** Has one request under way at most, and always comes back to the newest address. */
class Query<T> {
  answer: Answer<T> = {};
  freshnessOf: (data?: T) => Freshness = () => ({});
  private wanted: string | null = null;
  private running?: { abort: AbortController; since: number };
  private stale = false;
  private endedAt = 0;
  private took = 0;
  private timer = 0;

  constructor(
    address: string | null,
    private readonly notify: () => void,
  ) {
    if (address && remembered.has(address)) this.answer = { data: remembered.get(address) as T, of: address };
  }

  ask(address: string | null): void {
    this.wanted = address;
    clearTimeout(this.timer);
    if (!this.running) void this.fetch();
    else if (!address || performance.now() - this.running.since > abandonAfter) this.running.abort.abort();
  }

  /** Asks again once the query has rested; `now` is after a change by this person. */
  invalidate(now: boolean): void {
    this.stale = true;
    if (now) this.endedAt = -Infinity;
    if (!this.running) this.schedule();
  }

  private schedule(): void {
    const rest = restAfter(this.took);
    const every = Math.min(this.freshnessOf(this.answer.data).every ?? 30_000, this.answer.error ? retryAfter : Infinity);
    const wait = this.stale ? rest : Math.max(rest, every);
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.fetch(), Math.max(0, this.endedAt + wait - performance.now()));
  }

  private async fetch(): Promise<void> {
    const address = this.wanted;
    if (!address) return;
    const { abort, since } = (this.running = { abort: new AbortController(), since: performance.now() });
    this.stale = false;
    try {
      this.answer = { data: await get<T>(address, abort.signal), of: address };
    } catch (error) {
      if (address === this.wanted && !abort.signal.aborted) this.fail(asApiError(error), address);
    }
    this.running = undefined;
    this.endedAt = performance.now();
    this.took = this.endedAt - since;
    this.notify();
    if (address === this.wanted && !abort.signal.aborted) this.schedule();
    else void this.fetch();
  }

  /** Data outlives a fault of the node. It does not outlive a refusal, or stand in for another address. */
  private fail(error: ApiError, address: string): void {
    this.answer = isPassing(error) && this.answer.of === address ? { ...this.answer, error } : { error };
  }
}

const unanswered = signal(0);

/** Whether something that is shown still waits for its first answer. Refreshing does not count. */
export const loading = computed(() => unanswered.value > 0);

/** Reads an address of the API for as long as the component is shown. `null` reads nothing. */
export function useQuery<T>(address: string | null, freshness: Freshness | ((data?: T) => Freshness) = {}): Answer<T> {
  const [, render] = useState(0);
  const [query] = useState(() => new Query<T>(address, () => render((n) => n + 1)));
  query.freshnessOf = typeof freshness === "function" ? freshness : () => freshness;
  const waits = address !== null && query.answer.of !== address && !query.answer.error;
  useLayoutEffect(() => {
    if (!waits) return;
    unanswered.value++;
    return () => {
      unanswered.value--;
    };
  }, [waits]);
  useLayoutEffect(() => query.ask(address), [query, address]);
  useLayoutEffect(() => {
    const stop = onChange(
      () => query.freshnessOf(query.answer.data),
      (now) => query.invalidate(now),
    );
    return () => {
      stop();
      query.ask(null);
      remember(query.answer);
    };
  }, [query]);
  return address ? query.answer : {};
}

/** A parameter of the address that an answer is from. */
export function paramOf(answer: Answer<unknown>, name: string): string | null {
  return new URLSearchParams(answer.of?.split("?")[1]).get(name);
}

/** An address without what only moves its window: equal for all answers of one list. */
export const listOf = (address = "") => address.replace(/[?&](offset|per_page)=\d+/g, "");

/** The rows to fetch of a list with offsets, so that those from `first` to `last` and some around them are there. */
export function windowOf(first: number, last: number): { offset: number; limit: number } {
  const step = 50;
  const offset = Math.max(0, Math.floor((first - step / 2) / step) * step);
  return { offset, limit: Math.max(2, Math.ceil((last + step / 2 - offset) / step)) * step };
}
