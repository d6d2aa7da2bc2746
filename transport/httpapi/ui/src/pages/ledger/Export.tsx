import { useState } from "preact/hooks";
import { asApiError } from "../../api/client";
import { readAll } from "../../api/readAll";
import type { Fire } from "../../api/schema";
import { Icon } from "../../components/Icon";
import { incompleteText } from "../../components/Incomplete";
import { toast } from "../../components/Toasts";
import { t } from "../../i18n/i18n";
import { url, type Params } from "../../urls";
import { csvOf } from "./csv";

const maxExported = 100_000;
const fields = [
  "scheduled_at",
  "until",
  "count",
  "namespace",
  "job",
  "version",
  "outcome",
  "reason",
  "result",
  "started_at",
  "ended_at",
  "run_id",
  "no_work",
  "healed",
  "healed_by",
  "heal_result",
  "undone",
] as const;

const rowOf = (fire: Fire) => [...fields.map((name) => ({ count: 1, ...fire })[name]), (fire.failure ?? fire.cause)?.text];

async function download(filter: Params): Promise<void> {
  const { items, next_page_token: token, incomplete: missing } = await readAll<Fire>(url("/v1/fires", filter), maxExported);
  const rows = items.map(rowOf);
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([csvOf([[...fields, "cause"], ...rows])], { type: "text/csv" }));
  link.download = token ? `ledger-newest-${rows.length}.csv` : "ledger.csv";
  link.click();
  URL.revokeObjectURL(link.href);
  if (token) toast(t("The file contains the newest {n} rows. Choose a shorter period to export the others.", { n: rows.length }));
  if (missing) toast(incompleteText(missing));
}

/** Saves the rows of a filter as CSV, with times in UTC. */
export function Export({ filter }: { filter: Params }) {
  const [busy, setBusy] = useState(false);
  const save = () => {
    if (busy) return;
    setBusy(true);
    void download(filter)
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
