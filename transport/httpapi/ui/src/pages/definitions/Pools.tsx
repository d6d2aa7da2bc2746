import { identity } from "../../api/identity";
import { useQuery } from "../../api/query";
import type { Pool as ApiPool, PoolDetails, PoolList } from "../../api/schema";
import { Meter } from "../../components/Meter";
import { Facts, Failure, Loading, Page } from "../../components/Page";
import { Table, type Column } from "../../components/Table";
import { EditLink } from "../../edit/EditLink";
import { count, t } from "../../i18n/i18n";
import { poolApi, poolPage, url } from "../../urls";
import { Absent, Definition, DeleteButton, Users } from "./parts";

const requires = { to: "administer" } as const;

/** The count includes the jobs of all namespaces, which an isolated caller could not open. */
const jobCount = ({ name, jobs }: ApiPool) =>
  jobs > 0 && !identity.value?.isolated ? <a href={url("/ui/jobs", { pool: name })}>{count(jobs)}</a> : count(jobs);

const columns = (): Column<ApiPool>[] => [
  {
    title: t("Pool"),
    cell: ({ name }) => (
      <a class="name" href={poolPage(name)} title={name}>
        {name}
      </a>
    ),
  },
  { title: t("In use"), cell: ({ used, limit }) => <Meter used={used} limit={limit} /> },
  { title: t("Free"), width: 110, show: "minor", cell: ({ used, limit }) => count(Math.max(limit - used, 0)) },
  { title: t("Jobs"), width: 110, cell: jobCount },
];

export function Pools() {
  const pools = useQuery<PoolList>("/v1/pools?per_page=1000", { on: ["pool"] });
  return (
    <Page title={t("Pools")} actions={<EditLink of={{ new: "pool" }} requires={requires} label={t("New pool")} />} fill>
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
        empty={!pools.error && t("There are no pools.")}
      />
    </Page>
  );
}

export function Pool({ name }: { name: string }) {
  const answer = useQuery<PoolDetails>(poolApi(name), { on: ["pool"] });
  const { pool, file } = answer.data ?? {};
  const edit = pool && (
    <>
      <EditLink of={{ pool: name }} requires={requires} />
      <DeleteButton name={name} path={poolApi(name)} requires={requires} after="/ui/pools" />
    </>
  );
  return (
    <Page title={t("Pool {name}", { name })} actions={edit}>
      <Absent of={answer} text={t("This pool does not exist. It may have been deleted.")} />
      {pool && <Facts rows={[[t("In use"), <Meter used={pool.used} limit={pool.limit} />]]} />}
      {file && <Definition file={file} />}
      {pool ? <Users pool={name} /> : !answer.error && <Loading />}
    </Page>
  );
}
