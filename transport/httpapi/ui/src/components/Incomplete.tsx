import type { Incomplete as Missing } from "../api/schema";
import { t } from "../i18n/i18n";
import { timeText } from "../time/format";
import { zoneFor } from "../time/zone";
import { jobId, jobLabel } from "../urls";
import { Notice } from "./Page";
import { millis } from "./Time";

/** Says from when a response about the past is complete, and why earlier records may be missing. */
export function incompleteText({ complete_from: from, reason, job, jobs = 0 }: Missing): string {
  const time = timeText(millis(from), zoneFor());
  if (reason === "restored") return t("Records before {time} may be missing, because a backup was restored.", { time });
  if (reason === "abbreviated") {
    return t("Changes before {time} may be missing, because older entries name only their first objects.", { time });
  }
  if (reason === "gap") return t("Records before {time} may be missing, because this server's archive has a gap.", { time });
  if (reason === "archived") return t("Records before {time} are archived. Choose a shorter period to include them.", { time });
  if (!job) return t("Records before {time} may be missing, because they are no longer kept.", { time });
  const values = { time, job: jobLabel(jobId(job)), jobs };
  return jobs > 1
    ? t("Records before {time} may be missing: {jobs} jobs, such as {job}, no longer keep them.", values)
    : t("Records before {time} may be missing: job {job} no longer keeps them.", values);
}

/** A notice above a list or chart of the past. It renders nothing if the response is complete. */
export function Incomplete({ of }: { of?: { incomplete?: Missing } }) {
  return of?.incomplete ? <Notice tone="info">{incompleteText(of.incomplete)}</Notice> : null;
}
