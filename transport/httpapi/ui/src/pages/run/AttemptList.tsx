import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { Run } from "../../api/schema";
import { FixedFilter, Filters, TextFilter, WordFilter } from "../../components/Filters";
import { t, type Text } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";
import type { Try } from "./attempts";
import { AttemptTable } from "./AttemptTable";
import { choose, isLarge, orders, tally, type Order } from "./choose";

const orderTitles: Record<Order, Text> = {
  state: "Failures first",
  shard: "By task and shard",
  duration: "Longest first",
  start: "By start time",
  node: "By node",
};

function AttemptFilters({ tries, order, rows }: { tries: Try[]; order: Order; rows: number }) {
  return (
    <Filters>
      <TextFilter name="q" label={t("Task, shard or node")} main />
      <WordFilter name="state" label={t("State")} all={t("Any state")} words={tally(tries).map(([state]) => state)} />
      <select
        name="sort"
        aria-label={t("Order")}
        value={order}
        onChange={(event) => navigate(withParams({ sort: event.currentTarget.value }))}
      >
        {orders.map((each) => (
          <option key={each} value={each}>
            {t(orderTitles[each])}
          </option>
        ))}
      </select>
      <FixedFilter name="of" label={t("Task")} />
      <small role="status">{rows < tries.length && t("Rows: {rows} of {all}", { rows, all: tries.length })}</small>
    </Filters>
  );
}

/** The attempts of a run that match the filters in the address. */
export function AttemptList({ run, tries, shown }: { run: Run; tries: Try[]; shown: Try[] }) {
  const large = isLarge(tries);
  const [state, task, words] = [param("state"), param("of"), param("q")];
  const order = orders.find((each) => each === param("sort")) ?? (large ? "state" : "shard");
  const rows = useMemo(() => choose(tries, { state, task, words, order }), [tries, state, task, words, order]);
  // Another filter or order makes another list, which is shown from its top.
  const frame = useRef<HTMLDivElement>(null);
  const list = JSON.stringify([state, task, words, order]);
  const shownList = useRef(list);
  useLayoutEffect(() => {
    if (shownList.current !== list) frame.current?.querySelector(".table")?.scrollTo(0, 0);
    shownList.current = list;
  }, [list]);
  return (
    <div ref={frame}>
      {(large || rows.length < tries.length) && <AttemptFilters tries={tries} order={order} rows={rows.length} />}
      <AttemptTable run={run} tries={tries} rows={rows} order={large ? order : undefined} shown={shown} />
    </div>
  );
}
