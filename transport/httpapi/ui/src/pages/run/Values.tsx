import { isRunner } from "../../api/identity";
import { useQuery } from "../../api/query";
import type { ItemList, Run, TaskValues } from "../../api/schema";
import { Facts, Failure } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { runApi } from "../../urls";
import type { Try } from "./attempts";

/** A longer list is folded. */
const maxUnfolded = 3;

/** Values in full, because a tooltip cannot be read on a phone or copied. */
const codes = (values: string[]) => values.map((value, i) => <code key={i}>{value}</code>);

const paramsOf = (params?: Record<string, string>) =>
  params && codes(Object.entries(params).map(([name, value]) => `${name}=${value}`));

function Items({ list: { first = [], total, dropped } }: { list: ItemList }) {
  if (dropped) return <span class="muted">{t("No longer kept")}</span>;
  const size = t("{n} item|{n} items", { n: total });
  if (total <= maxUnfolded) return <>{total === 0 ? size : codes(first)}</>;
  return (
    <details>
      <summary>{size}</summary>
      {codes(first)}
      {total > first.length && t("and {n} more", { n: total - first.length })}
    </details>
  );
}

/** What a task and its shard were given, and what the task has passed on. It reads only the values of this shard. */
export function Values({ run, one: { task, shard } }: { run: Run; one: Try }) {
  const address = runApi(run.id, `/tasks/${encodeURIComponent(task.name)}/values`, { shard: shard?.shard });
  const answer = useQuery<TaskValues>(isRunner(run.namespace) || run.command ? null : address);
  const { shard_items: given, shard_range: range, call_params: passed, output, items } = answer.data ?? {};
  // The name of a shard is often its item or range, and outlives them.
  const repeatsName = shard?.name === range || (given?.total === 1 && shard?.name === given.first?.[0]);
  return (
    <div class="values" tabIndex={0} role="group" aria-label={t("Parameters and output")}>
      <Failure of={answer} />
      <Facts
        rows={[
          [t("Shard number"), shard?.name && !task.per_node && String(shard.shard)],
          [task.per_node ? t("Node") : t("Shard name"), shard?.name && !repeatsName && codes([shard.name])],
          [t("Items of the shard"), given && <Items list={given} />],
          [t("Range of the shard"), range && codes([range])],
          [t("Parameters of the run"), paramsOf(run.params)],
          [t("Parameters of the called run"), paramsOf(passed)],
          [t("Output"), output ? codes([output]) : task.unread],
          [t("Items in the output"), items && <Items list={items} />],
        ]}
      />
    </div>
  );
}
