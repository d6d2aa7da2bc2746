import { ActionButton } from "../../actions/ActionDialog";
import { healRows } from "../../actions/backfills";
import { useQuery } from "../../api/query";
import type { DueTimes, Fire, FireList, Why } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Dialog } from "../../components/Dialog";
import { Explanation } from "../../components/Explanation";
import { PastJobLink, RunLink } from "../../components/Links";
import { Await, Facts } from "../../components/Page";
import { Table } from "../../components/Table";
import { millis, Time } from "../../components/Time";
import { count, language, t, word } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";
import { parseTime, utcText } from "../../time/wallclock";
import { jobApi, jobId, jobLabel, type JobId } from "../../urls";

/** The value of `open` that shows a due time. */
export const fireKey = (job: JobId, at: string | null) => `${job}@${at ?? ""}`;

/** The state of the runs that were to make up the times of a row. */
export function MakeUp({ fire: { undone, healed = 0, count: times = 1, healed_by: run, heal_result: result } }: { fire: Fire }) {
  if (undone === "queued" || (run && !result)) return <Badge state="running">{t("healing")}</Badge>;
  if (run && undone === "failed") return <Badge state="failed">{t("heal failed")}</Badge>;
  if (run && undone === "cancelled") return <Badge state="cancelled">{t("heal cancelled")}</Badge>;
  if (times > 1 && healed > 0 && healed < times) return <Badge state="partial">{`${word("healed")} ×${count(healed)}`}</Badge>;
  return result === "succeeded" || healed > 0 ? <Badge state="healed" /> : null;
}

/** The times for which one row stands. */
function Times({ fire }: { fire: Fire }) {
  const job = jobId(fire);
  const range = {
    from: fire.scheduled_at,
    to: utcText(millis(fire.until) + 1),
    version: fire.version,
    schedule: fire.schedule,
    n: 1000,
  };
  const answer = useQuery<DueTimes>(jobApi(job, "/times", range));
  return (
    <Await of={answer}>
      {({ times, count }) => (
        <>
          <Table
            label={t("Due times")}
            columns={[{ title: t("Due times"), cell: (time: string | null) => <Time at={time} job={job} /> }]}
            rows={times}
            keyOf={String}
            empty={t("Nothing matches.")}
          />
          {count > times.length && <p class="muted">{t("and {n} more", { n: count - times.length })}</p>}
        </>
      )}
    </Await>
  );
}

function Details({ job, at }: { job: JobId; at: string }) {
  const fresh = { on: ["fire", "run"], job };
  const why = useQuery<Why>(jobApi(job, "/why", { at, lang: language.value }), fresh);
  const rows = useQuery<FireList>(jobApi(job, "/fires", { from: at, to: utcText(millis(at) + 1), per_page: 10 }), fresh);
  const fire = rows.data?.items.find((row) => millis(row.scheduled_at) === millis(at));
  return (
    <>
      <Facts
        rows={[
          [t("Job"), <PastJobLink id={job} />],
          [t("Due"), <Time at={at} job={job} />],
          [t("Until"), fire?.until && <Time at={fire.until} job={job} />],
          [t("Run"), fire?.run_id && <RunLink id={fire.run_id} />],
          [t("Upstream run"), fire?.upstream?.run_id && <RunLink id={fire.upstream.run_id} />],
          [t("Upstream succeeded"), fire?.upstream && <Time at={fire.upstream.due_at} job={job} />],
          [t("Upstream day"), fire?.upstream?.day],
          [t("Parameters"), fire?.upstream?.had_params && t("Given by the upstream run. Only a retry keeps them.")],
          [
            t("Make-up run"),
            fire?.healed_by && (
              <span class="spaced">
                <RunLink id={fire.healed_by} />
                <MakeUp fire={fire} />
              </span>
            ),
          ],
        ]}
      />
      <Await of={why}>{(answer) => <Explanation why={answer} job={job} />}</Await>
      {fire?.until && <Times fire={fire} />}
      <div class="actions">{fire && <ActionButton primary action={healRows([fire])} />}</div>
    </>
  );
}

/** Explains the due time that `open` in the address names. */
export function FireDialog() {
  const [job, at] = param("open").split("@");
  if (!job || !at || !/^\d{4}-/.test(at) || !parseTime(at, 0)) return null;
  return (
    <Dialog title={t("A due time of {job}", { job: jobLabel(job) })} wide onClose={() => navigate(withParams({ open: null }))}>
      <Details key={param("open")} job={job} at={at} />
    </Dialog>
  );
}
