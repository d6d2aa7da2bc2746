import { Fragment } from "preact";
import type { Task } from "../../api/schema";
import { RunDuration } from "../../components/RunDuration";
import { lookOf } from "../../components/states";
import { gravityOf } from "../../graph/states";
import { count, language, t, word } from "../../i18n/i18n";
import { param, withParams } from "../../router";
import { durationText } from "../../time/format";
import { parseDuration } from "../../time/wallclock";
import type { Try } from "./attempts";
import { isSharded, tally } from "./choose";

/** At most this many tasks have a summary of their own shards. */
const maxTasks = 4;

/** Such as "497 succeeded, 3 failed". Each number links to exactly those rows. */
function Counts({ tries, task }: { tries: Try[]; task?: Task }) {
  const comma = language.value === "zh" ? "，" : ", ";
  const uncreated = task && !task.marked_done && task.state !== "skipped" ? task.shards - (task.items?.length ?? 0) : 0;
  return (
    <span class="counts">
      {tally(tries).map(([state, n], i) => (
        <Fragment key={state}>
          {i > 0 && comma}
          <a
            class={lookOf(state).tone}
            href={withParams({ state, of: task?.name, q: null, view: null })}
            aria-current={(param("state") === state && param("of") === (task?.name ?? "")) || undefined}
          >
            {count(n)} {word(state)}
          </a>
        </Fragment>
      ))}
      {uncreated > 0 && `${comma}${count(uncreated)} ${word("not_started")}`}
    </span>
  );
}

/** Counts the states of a run's tasks, and of the shards of the tasks that need the most attention. */
export function Summary({ tries }: { tries: Try[] }) {
  const sharded = [...new Set(tries.filter((one) => one.shard && isSharded(one)).map(({ task }) => task))];
  const named = sharded.sort((a, b) => gravityOf(a.state) - gravityOf(b.state)).slice(0, maxTasks);
  const hasOthers = tries.some(({ task }) => task !== named[0]);
  return (
    <ul class="run-summary">
      {hasOthers && (
        <li>
          {named.length > 0 && <span class="muted">{t("All tasks and shards")}</span>}
          <Counts tries={tries} />
        </li>
      )}
      {named.map((task) => (
        <li key={task.name}>
          <span class="muted">{task.name}</span>
          <Counts tries={tries.filter((one) => one.task === task)} task={task} />
          <small>
            {task.duration ? durationText(parseDuration(task.duration)) : task.started_at && <RunDuration run={task} />}
          </small>
        </li>
      ))}
      {sharded.length > maxTasks && <li class="muted">{t("and {n} more", { n: sharded.length - maxTasks })}</li>}
    </ul>
  );
}
