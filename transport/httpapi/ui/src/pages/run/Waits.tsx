// What the tasks of a run wait for without a node, and the decisions that people make about them.

import { ActionButton, field, type Action } from "../../actions/ActionDialog";
import { Field } from "../../actions/fields";
import { labelPairs } from "../../actions/labels";
import { send } from "../../api/client";
import type { ApprovalRequest, NodeSelection, Run, Shard, Task } from "../../api/schema";
import { RunLink } from "../../components/Links";
import { Facts, Notice } from "../../components/Page";
import { actorText, Words } from "../../components/Words";
import { language, t } from "../../i18n/i18n";
import { jobId, runApi } from "../../urls";

/** The table of attempts has the waits beyond this number. */
const maxWaits = 5;

export const selectionText = ({ names = [], labels }: NodeSelection): string =>
  [names.join(", "), labelPairs(labels).join(", ")].filter(Boolean).join(" · ");

/** What an approval is asked for, and who may give it. */
function Request({ request }: { request: ApprovalRequest }) {
  return (
    <Facts
      rows={[
        [t("Requested by"), request.requested_by?.map(actorText).join(", ")],
        [
          t("Parameters"),
          request.params &&
            labelPairs(request.params).map((pair) => (
              <div key={pair}>
                <code class="command-line">{pair}</code>
              </div>
            )),
        ],
        [t("Chosen nodes"), request.nodes && selectionText(request.nodes)],
        [t("Hosts"), request.host_count !== undefined && (request.hosts?.join(", ") ?? "0")],
        [t("Approvers"), request.approvers?.join(", ")],
        [t("Second person"), request.exclude_starter && t("Whoever requested the run cannot approve it.")],
      ]}
    />
  );
}

function decision(run: Run, task: Task, shard: Shard, approve: boolean): Action {
  const allowed = approve ? !task.may_not_approve : task.may_reject;
  const path = runApi(run.id, `/tasks/${encodeURIComponent(shard.task)}/${approve ? "approve" : "reject"}`);
  return {
    verb: approve ? t("Approve") : t("Reject"),
    icon: approve ? "check" : "cross",
    dangerous: !approve,
    body: (
      <>
        {shard.wait?.message && <p>{shard.wait.message}</p>}
        {task.request && <Request request={task.request} />}
        <Field label={t("Comment")} name="comment" maxLength={300} />
      </>
    ),
    targets: allowed
      ? [
          {
            name: shard.task,
            requires: { to: "operate", granted: true },
            perform: (form) => send("POST", path, { comment: field(form, "comment"), attempt: shard.attempt.number }),
          },
        ]
      : [],
  };
}

/** The first shard of a task that waits without a node. */
export const waitingShard = (task: Task) => task.items?.find((shard) => shard.wait);

export function Waits({ run }: { run: Run }) {
  const asks = (shard: Shard) => shard.wait?.kind === "approval";
  const waits = (run.tasks ?? [])
    .flatMap((task) => {
      const shard = waitingShard(task);
      return shard ? [{ task, shard }] : [];
    })
    .sort((a, b) => Number(asks(b.shard)) - Number(asks(a.shard)));
  if (waits.length === 0) return null;
  return (
    <Notice tone="info">
      {waits.slice(0, maxWaits).map(({ task, shard }) => (
        <div key={shard.task} class="wait">
          <p class="spaced">
            <strong>{shard.task}</strong>
            <Words
              cause={shard.waiting_cause && { ...shard.waiting_cause, task: undefined }}
              text={shard.waiting}
              job={jobId(run)}
            />
            {language.value === "zh" && shard.wait?.message && <q>{shard.wait.message}</q>}
            {shard.wait?.run_id && <RunLink id={shard.wait.run_id} />}
            {task.request && (
              <>
                <ActionButton primary action={decision(run, task, shard, true)} />
                <ActionButton action={decision(run, task, shard, false)} />
              </>
            )}
          </p>
          {task.request && <Request request={task.request} />}
          {task.may_not_approve && <p>{t("You cannot approve this: {why}", { why: task.may_not_approve })}</p>}
        </div>
      ))}
      {waits.length > maxWaits && t("and {n} more", { n: waits.length - maxWaits })}
    </Notice>
  );
}
