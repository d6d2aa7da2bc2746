// Creates a receiver with its default events. Its other settings need a job file.

import { useState } from "preact/hooks";
import { field, type Action } from "../../actions/ActionDialog";
import { Field, listField, optionalField, Select } from "../../actions/fields";
import { ApiError, send } from "../../api/client";
import type { PutAnswer } from "../../api/schema";
import { t } from "../../i18n/i18n";
import { secretValue } from "../access/secretValue";
import { NamespaceField } from "../lists";

function Destination() {
  const [kind, setKind] = useState("slack");
  const kinds = {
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
        options={Object.entries(kinds)}
        value={kind}
        onChange={(event) => setKind(event.currentTarget.value)}
      />
      {kind === "email" && (
        <>
          <Field name="server" label={t("Mail server")} placeholder="mail.example.com:587" required />
          <Field name="from" label={t("Sender")} required />
          <Field name="to" label={t("Recipients, separated by commas")} required />
          <Field name="username" label={t("User name")} />
          <Field name="password" label={t("Password")} class="masked" />
        </>
      )}
      {kind === "pagerduty" && <Field name="routing_key" label={t("Routing key")} class="masked" required />}
      {kind !== "email" && kind !== "pagerduty" && <Field name="url" label={t("Webhook URL")} type="url" required />}
      {["dingtalk", "feishu", "webhook"].includes(kind) && <Field name="secret" label={t("Signing secret")} class="masked" />}
    </>
  );
}

async function create(form: FormData, namespace = field(form, "namespace").trim()): Promise<void> {
  const names = ["name", "kind", "url", "routing_key", "server", "from", "username"];
  const secrets = Object.fromEntries(["secret", "password"].map((name) => [name, secretValue(field(form, name))]));
  const fields = Object.fromEntries(names.map((name) => [name, optionalField(form, name)]));
  const body = { jobs: [], receivers: [{ ...fields, ...secrets, namespace, to: listField(form, "to") }] };
  const tried = await send<PutAnswer>("POST", "/v1/dry-run", body);
  if (!tried.receivers?.[0]?.created) throw new ApiError(t("A receiver with this name already exists. Choose another name."));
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
      <Destination />
    </>
  ),
  targets: [{ name: "", requires: { to: "apply", namespace }, perform: (form) => create(form, namespace) }],
});
