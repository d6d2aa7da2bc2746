import type { RecentRun } from "../api/schema";
import { t, word } from "../i18n/i18n";
import { timeText } from "../time/format";
import { zoneFor } from "../time/zone";
import { runPage, type JobId } from "../urls";
import { lookOf, shownState } from "./states";
import { millis } from "./Time";

/** The number of results that a strip has room for; see table.css. */
export const stripLength = 10;

/** A job's latest results, with the newest on the right. The keyboard skips them, and finds them in the job's history. */
export function ResultStrip({ job, runs = [] }: { job: JobId; runs?: RecentRun[] }) {
  return (
    <span class="strip" role="group" aria-label={t("Recent results")}>
      {runs.toReversed().map((run) => {
        const [id, state, ended] = [run.id, shownState(run), run.ended_at];
        const label = `${word(state)} · ${timeText(millis(ended), zoneFor(job))}`;
        return (
          <a
            key={id}
            class={lookOf(state).tone}
            data-state={state}
            href={runPage(id)}
            tabIndex={-1}
            title={label}
            aria-label={label}
          />
        );
      })}
    </span>
  );
}
