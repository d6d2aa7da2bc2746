// What the tasks of a run wait for without a node, and the decisions that people make about them.

import { ActionButton, field, type Action } from "../../actions/ActionDialog";
import { Field } from "../../actions/fields";
import { send } from "../../api/client";
import type { Run, Shard, Task } from "../../api/schema";
import { RunLink } from "../../components/Links";
import { Notice } from "../../components/Page";
import { Words } from "../../components/Words";
import { language, t } from "../../i18n/i18n";
import { jobId, runApi } from "../../urls";

/** The table of attempts has the waits beyond this number. */
const maxWaits = 5;

function decision(run: Run, shard: Shard, approve: boolean): Action {
  const path = runApi(run.id, `/tasks/${encodeURIComponent(shard.task)}/${approve ? "approve" : "reject"}`);
  return {
    verb: approve ? t("Approve") : t("Reject"),
    icon: approve ? "check" : "cross",
    dangerous: !approve,
    body: (
      <>
        {shard.wait?.message && <p>{shard.wait.message}</p>}
        <Field label={t("Comment")} name="comment" maxLength={300} />
      </>
    ),
    targets: [
      {
        name: shard.task,
        requires: { to: "operate", namespace: run.namespace },
        perform: (form) => send("POST", path, { comment: field(form, "comment"), attempt: shard.attempt.number }),
      },
    ],
  };
}

/** The first shard of a task that waits without a node. */
export const waitingShard = (task: Task) => task.items?.find((shard) => shard.wait);

export function Waits({ run }: { run: Run }) {
  const asks = (shard: Shard) => shard.wait?.kind === "approval";
  const shards = (run.tasks ?? []).flatMap((task) => waitingShard(task) ?? []).sort((a, b) => Number(asks(b)) - Number(asks(a)));
  if (shards.length === 0) return null;
  return (
    <Notice tone="info">
      {shards.slice(0, maxWaits).map((shard) => (
        <p key={shard.task} class="spaced wait">
          <strong>{shard.task}</strong>
          <Words
            cause={shard.waiting_cause && { ...shard.waiting_cause, task: undefined }}
            text={shard.waiting}
            job={jobId(run)}
          />
          {language.value === "zh" && shard.wait?.message && <q>{shard.wait.message}</q>}
          {shard.wait?.run_id && <RunLink id={shard.wait.run_id} />}
          {asks(shard) && (
            <>
              <ActionButton primary action={decision(run, shard, true)} />
              <ActionButton action={decision(run, shard, false)} />
            </>
          )}
        </p>
      ))}
      {shards.length > maxWaits && t("and {n} more", { n: shards.length - maxWaits })}
    </Notice>
  );
}
