// Creates a receiver with its default events. Its other settings need a job file.

import { useState } from "preact/hooks";
import { field, type Action } from "../../actions/ActionDialog";
import { Field, Select } from "../../actions/fields";
import { ApiError, send } from "../../api/client";
import type { PutAnswer } from "../../api/schema";
import { t } from "../../i18n/i18n";
import { NamespaceField } from "../lists";
import { Destination, enteredAttributes } from "./destination";

function KindAndDestination() {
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
      <Destination key={kind} kind={kind} />
    </>
  );
}

async function create(form: FormData, namespace = field(form, "namespace").trim()): Promise<void> {
  const receiver = { ...enteredAttributes(form), namespace, name: field(form, "name").trim(), kind: field(form, "kind") };
  const body = { jobs: [], receivers: [receiver] };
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
      <KindAndDestination />
    </>
  ),
  targets: [{ name: "", requires: { to: "apply", namespace }, perform: (form) => create(form, namespace) }],
});
