import { useState } from "preact/hooks";
import { asApiError } from "../api/client";
import { readAll } from "../api/readAll";
import { Icon } from "./Icon";
import { incompleteText } from "./Incomplete";
import { toast } from "./Toasts";
import { t } from "../i18n/i18n";
import { csvOf, type Cell } from "./csv";

const maxExported = 100_000;

/** How the rows of a list are written to a file. */
export interface CsvFormat<T> {
  /** The name of the file, without its extension. */
  name: string;
  header: string[];
  rowOf: (row: T) => Cell[];
}

async function download<T>(address: string, { name, header, rowOf }: CsvFormat<T>): Promise<void> {
  const { items, next_page_token: token, incomplete: missing } = await readAll<T>(address, maxExported);
  const rows = items.map(rowOf);
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([csvOf([header, ...rows])], { type: "text/csv" }));
  link.download = token ? `${name}-newest-${rows.length}.csv` : `${name}.csv`;
  link.click();
  URL.revokeObjectURL(link.href);
  if (token) toast(t("The file contains the newest {n} rows. Choose a shorter period to export the others.", { n: rows.length }));
  if (missing) toast(incompleteText(missing));
}

/** Saves the list at an address as CSV, from its first page on, with times in UTC. */
export function Export<T>({ address, format }: { address: string; format: CsvFormat<T> }) {
  const [busy, setBusy] = useState(false);
  const save = () => {
    if (busy) return;
    setBusy(true);
    void download(address, format)
      .catch((error: unknown) => toast(asApiError(error).message))
      .finally(() => setBusy(false));
  };
  return (
    <button onClick={save} aria-disabled={busy}>
      <Icon name="download" />
      {busy ? t("Loading…") : "CSV"}
    </button>
  );
}
