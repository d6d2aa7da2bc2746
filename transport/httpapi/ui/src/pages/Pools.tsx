import { useQuery } from "../api/query";
import type { Pool, PoolList } from "../api/schema";
import { Meter } from "../components/Meter";
import { Failure, Page } from "../components/Page";
import { Table, type Column } from "../components/Table";
import { count, t } from "../i18n/i18n";

const columns = (): Column<Pool>[] => [
  { title: t("Pool"), cell: ({ name }) => <strong title={name}>{name}</strong> },
  { title: t("In use"), cell: ({ used, limit }) => <Meter used={used} limit={limit} /> },
  { title: t("Free"), width: 110, show: "minor", cell: ({ used, limit }) => count(Math.max(limit - used, 0)) },
  { title: t("Jobs"), width: 110, cell: ({ jobs }) => count(jobs) },
];

export function Pools() {
  const pools = useQuery<PoolList>("/v1/pools?per_page=1000", { on: ["pool"] });
  return (
    <Page title={t("Pools")} fill>
      <p class="description">
        {t("A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.")}
      </p>
      <Failure of={pools} />
      <Table
        main
        label={t("Pools")}
        columns={columns()}
        rows={pools.data?.items ?? (pools.error && [])}
        keyOf={({ name }) => name}
        empty={!pools.error && t("There are no pools. Define one with a pool block in a job file.")}
      />
    </Page>
  );
}
