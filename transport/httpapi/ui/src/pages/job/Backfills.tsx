import { ActionButton } from "../../actions/ActionDialog";
import { backfill, cancelBackfills, hasTimes, healPeriod } from "../../actions/backfills";
import type { BackfillState } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { RunLink } from "../../components/Links";
import { Card } from "../../components/Page";
import { PagedTable, usePagedList } from "../../components/paging";
import { timeWidth } from "../../components/Table";
import { Time } from "../../components/Time";
import { actorText, Words } from "../../components/Words";
import { t, word } from "../../i18n/i18n";
import { zoneFor } from "../../time/zone";
import { jobLabel, splitJob } from "../../urls";
import type { TabProps } from "./Job";

/** The past times for which a backfill or a heal was requested, oldest first. */
export function Backfills({ id, job }: TabProps) {
  const { namespace, name } = splitJob(id);
  const path = `/v1/jobs/${encodeURIComponent(name)}/backfill`;
  const list = usePagedList<BackfillState>(path, { namespace }, { on: ["run", "audit"], every: 5000 });
  // The queued times may be on a page that has not been loaded.
  const mayBeQueued = list.rows?.some((row) => row.queued) || list.data?.next_page_token;
  const actions = job && (
    <>
      <ActionButton action={backfill(job)} />
      {hasTimes(job) && <ActionButton action={healPeriod({ namespace, job: name }, jobLabel(id), zoneFor(id))} />}
      {mayBeQueued && <ActionButton action={cancelBackfills(id)} />}
    </>
  );
  return (
    <Card title={t("Runs for past times")} actions={actions}>
      <PagedTable
        label={t("Backfills")}
        list={list}
        columns={[
          { title: t("Due"), width: timeWidth, cell: (row) => <Time at={row.time} job={id} /> },
          {
            title: t("State"),
            width: 124,
            cell: (row) => <Badge state={row.queued ? "queued" : row.covered ? "covered" : (row.result ?? "started")} />,
          },
          { title: t("Run"), width: 134, cell: (row) => <RunLink id={row.run_id} /> },
          { title: t("Trigger"), width: 100, show: "minor", cell: (row) => word(row.trigger) },
          {
            title: t("Details"),
            cell: (row) => (
              <Words text={row.covered ? t("A later run has done its work.") : (row.blocked ?? actorText(row.by))} job={id} />
            ),
          },
        ]}
        keyOf={(row) => row.time ?? ""}
        empty={t("No runs have been requested for past times.")}
      />
    </Card>
  );
}
