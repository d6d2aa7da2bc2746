import { send } from "../api/client";
import type { Node, SetNodeStatus } from "../api/schema";
import { Notice } from "../components/Page";
import { t, word } from "../i18n/i18n";
import { nodeApi } from "../urls";
import { field, type Action, type Target } from "./ActionDialog";
import { durationField } from "./durationField";
import { Check, Field, Select } from "./fields";
import { labelPairs, parseLabels } from "./labels";

const outOfUse = ["draining", "maintenance", "standby"] as const;

const each = (nodes: Node[], bodyOf: (form: FormData) => Partial<SetNodeStatus>): Target[] =>
  nodes.map(({ name }) => ({
    name,
    requires: { to: "administer" },
    perform: async (form) => send("PUT", nodeApi(name, "/status"), bodyOf(form)),
  }));

/** `ready` is the number of ready nodes in the cluster, if it is known. */
export const drain = (nodes: Node[], ready = Infinity): Action => ({
  verb: t("Drain"),
  icon: "pause",
  dangerous: true,
  body: (
    <>
      <p>{t("The node gets no new tasks. Tasks that have not started move to other nodes.")}</p>
      {nodes.filter((node) => node.status === "ready" && !node.no_jobs).length >= ready && (
        <Notice tone="warn">{t("No node would be left to run tasks, so no job could start.")}</Notice>
      )}
      {nodes.some((node) => node.needed_for_quorum) && (
        <Notice tone="warn">{t("If you stop this node now, the cluster loses its quorum and starts no jobs.")}</Notice>
      )}
      <Field
        name="deadline"
        label={t("Deadline")}
        placeholder="30m"
        hint={t(
          "Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.",
        )}
      />
      <Check name="force" label={t("Stop running tasks immediately")} />
      <Select name="status" label={t("Node status")} options={outOfUse.map((status) => [status, word(status)])} />
    </>
  ),
  targets: each(
    nodes.filter((node) => node.status !== "left"),
    (form) => ({
      status: outOfUse.find((status) => status === field(form, "status")),
      deadline: durationField(form, "deadline", "30m"),
      force: form.has("force"),
    }),
  ),
});

export const putInUse = (nodes: Node[]): Action => ({
  verb: t("Return to service"),
  icon: "play",
  body: <p>{t("The node gets new tasks again.")}</p>,
  targets: each(
    nodes.filter((node) => [...outOfUse, "faulty"].includes(node.set_status)),
    () => ({ status: "ready" }),
  ),
});

/** Sends only the labels that were changed in the dialog, so that a concurrent change of another label is kept. */
async function saveLabels({ name, labels: old = {} }: Node, form: FormData): Promise<void> {
  const labels = parseLabels(
    field(form, "labels")
      .split("\n")
      .map((line) => line.trim())
      .filter(Boolean),
  );
  const set = Object.entries(labels).filter(([key, value]) => old[key] !== value);
  const remove = Object.keys(old).filter((key) => !Object.hasOwn(labels, key));
  if (set.length + remove.length > 0) await send("POST", nodeApi(name, "/labels"), { set: Object.fromEntries(set), remove });
}

/** The labels of a server come from its settings, so only a worker has this action. */
export const editLabels = (node: Node): Action => ({
  verb: t("Edit labels"),
  icon: "edit",
  body: (
    <label class="field">
      {t("Labels")}
      <textarea
        name="labels"
        class="mono"
        rows={6}
        spellcheck={false}
        autofocus
        defaultValue={labelPairs(node.labels).join("\n")}
      />
      <small>{t("Write one key=value on each line. Work that has been placed stays where it is.")}</small>
    </label>
  ),
  targets:
    node.worker && node.status !== "left"
      ? [{ name: node.name, requires: { to: "administer" }, perform: (form) => saveLabels(node, form) }]
      : [],
});
