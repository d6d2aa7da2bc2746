// The dialog that runs one command on many nodes.

import { send } from "../api/client";
import { homeNamespace } from "../api/identity";
import type { Run, RunCommand, RunNodes } from "../api/schema";
import { t } from "../i18n/i18n";
import { navigate } from "../router";
import { runPage, url } from "../urls";
import { field, type Action } from "./ActionDialog";
import { durationField } from "./durationField";
import { Field, optionalField } from "./fields";
import { chosenNodes, maxListed, NodeChoice, PlannedNodes } from "./NodeChoice";
import { Preview } from "./Preview";

const numberField = (form: FormData, name: string): number | undefined =>
  field(form, name) ? Number(field(form, name)) : undefined;

async function post<T>(path: string, form: FormData): Promise<T> {
  const nodes = chosenNodes(form);
  const command: RunCommand = {
    script: field(form, "command"),
    nodes,
    all_nodes: !nodes,
    user: optionalField(form, "user"),
    timeout: durationField(form, "timeout", "5m"),
    max_parallel: numberField(form, "parallel"),
    max_failures: numberField(form, "failures"),
  };
  return send<T>("POST", url(path, { namespace: optionalField(form, "namespace") }), command);
}

const dryRun = async (form: FormData) => <PlannedNodes plan={await post<RunNodes>("/v1/commands/plan", form)} />;

/** `names` are the nodes that are chosen when the dialog opens. */
export const runCommand = (names: string[]): Action => ({
  verb: t("Run a command"),
  icon: "play",
  body: (
    // Enter in a field would start the command before its nodes have been shown.
    <div class="stack" onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}>
      <Field
        name="command"
        class="mono"
        label={t("Command")}
        hint={t("A shell runs it once on each node. It is recorded in the audit log.")}
        required
        autofocus
        spellcheck={false}
      />
      <NodeChoice candidates={(q) => url("/v1/nodes", { q, per_page: maxListed + 1 })} initial={names} />
      <Preview dryRun={dryRun} />
      <div class="field-grid">
        <Field name="namespace" label={t("Namespace")} defaultValue={homeNamespace()} required />
        <Field name="user" label={t("Run as user")} />
        <Field name="timeout" label={t("Timeout per node")} placeholder="5m" />
        <Field name="parallel" type="number" min={1} label={t("Nodes at a time")} placeholder={t("All")} />
        <Field name="failures" type="number" min={0} label={t("Failures to tolerate")} placeholder={t("All")} />
      </div>
    </div>
  ),
  targets: [
    {
      name: "",
      requires: { to: "apply" },
      perform: async (form) => navigate(runPage((await post<Run>("/v1/commands", form)).id)),
    },
  ],
});
