// Creates a receiver with its default events. Its other settings can be edited afterwards.

import { useState } from "preact/hooks";
import { field, type Action } from "../../actions/ActionDialog";
import { Field, Select } from "../../actions/fields";
import { send } from "../../api/client";
import { t } from "../../i18n/i18n";
import { NamespaceField } from "../lists";
import { destinationOf, valueOf } from "./destination";

function KindAndDestination() {
  const [kind, setKind] = useState("slack");
  const titles: Partial<Record<string, string>> = {
    slack: "Slack",
    dingtalk: t("DingTalk"),
    feishu: t("Feishu"),
    wecom: t("WeCom"),
    email: t("Email"),
    pagerduty: "PagerDuty",
    webhook: "Webhook",
  };
  return (
    <>
      <Select
        name="kind"
        label={t("Type")}
        options={RECEIVER_KINDS.filter((one) => one.inDialog).map(({ name }) => [name, titles[name] ?? name])}
        value={kind}
        onChange={(event) => setKind(event.currentTarget.value)}
      />
      {destinationOf(kind).map(({ masked, ...input }) => (
        <Field key={`${kind} ${input.name}`} {...input} class={masked ? "masked" : undefined} spellcheck={false} />
      ))}
    </>
  );
}

async function create(form: FormData, namespace = field(form, "namespace").trim()): Promise<void> {
  const [name, kind] = [field(form, "name").trim().normalize(), field(form, "kind")];
  const destination = Object.fromEntries(destinationOf(kind).map((one) => [one.name, valueOf(one.name, field(form, one.name))]));
  const key = { namespace: namespace.normalize() || "default", name };
  const body = { jobs: [], receivers: [{ ...destination, ...key, kind }], edits: [{ ...key, kind: "receiver", revision: "" }] };
  await send("PUT", "/v1/jobs", body);
}

/** Without a namespace, the dialog asks for one. */
export const newReceiver = (namespace?: string): Action => ({
  verb: t("Add a receiver"),
  icon: "plus",
  body: (
    <>
      <p>{t("The receiver is notified about the problems of all jobs in its namespace.")}</p>
      <Field name="name" label={t("Name")} required autofocus />
      {namespace === undefined && <NamespaceField />}
      <KindAndDestination />
    </>
  ),
  targets: [{ name: "", requires: { to: "apply", namespace }, perform: (form) => create(form, namespace) }],
});
