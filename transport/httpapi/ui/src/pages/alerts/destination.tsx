// The fields that say where a receiver sends its messages. The dialogs to add and to edit a receiver share them.

import { field } from "../../actions/ActionDialog";
import { Check, Field, listField } from "../../actions/fields";
import type { ReceiverSpec } from "../../api/schema";
import { t } from "../../i18n/i18n";
import { secretValue } from "../access/secretValue";

/** What the API shows in place of a secret, and accepts as "keep the stored value". */
const mask = "(redacted)";

const attributes = ["url", "secret", "routing_key", "server", "from", "to", "username", "password", "command", "on"] as const;
type Attribute = (typeof attributes)[number];

/** The initial text of a field. That of a stored secret is empty. A reference to a secret of the cluster is shown. */
function shown(old: ReceiverSpec | undefined, name: Attribute): string {
  const value = [old?.[name] ?? ""].flat().join(", ");
  return value === mask ? "" : value;
}

interface Props {
  old?: ReceiverSpec;
  name: Attribute;
  label: string;
  required?: boolean;
  masked?: boolean;
  placeholder?: string;
  hint?: string;
}

export function AttributeField({ old, name, required, masked, hint, ...input }: Props) {
  const stored = old?.[name] === mask;
  return (
    <>
      <Field
        {...input}
        name={name}
        class={masked && !shown(old, name) ? "masked" : undefined}
        spellcheck={false}
        defaultValue={shown(old, name)}
        required={required && !stored}
        hint={stored ? t("Leave empty to keep the stored value.") : hint}
      />
      {stored && !required && <Check name={`remove-${name}`} label={t("Remove the stored value")} />}
    </>
  );
}

export function Destination({ kind, old }: { kind: string; old?: ReceiverSpec }) {
  if (kind === "command") return <AttributeField old={old} name="command" label={t("Program")} required />;
  if (kind === "pagerduty") return <AttributeField old={old} name="routing_key" label={t("Routing key")} masked required />;
  if (kind === "email") {
    return (
      <>
        <AttributeField old={old} name="server" label={t("Mail server")} placeholder="mail.example.com:587" required />
        <AttributeField old={old} name="from" label={t("Sender")} required />
        <AttributeField old={old} name="to" label={t("Recipients, separated by commas")} required />
        <AttributeField old={old} name="username" label={t("User name")} />
        <AttributeField old={old} name="password" label={t("Password")} masked />
      </>
    );
  }
  const signs = ["dingtalk", "feishu", "webhook"].includes(kind);
  return (
    <>
      <AttributeField old={old} name="url" label={t("Webhook URL")} required />
      {signs && <AttributeField old={old} name="secret" label={t("Signing secret")} masked />}
    </>
  );
}

function valueOf(form: FormData, name: Attribute): string | string[] {
  if (name === "to" || name === "on") return listField(form, name);
  // Spaces can be part of a password, but not of a URL or a routing key.
  return name === "secret" || name === "password" ? secretValue(field(form, name)) : field(form, name).trim();
}

/** The attributes whose fields the person has changed. */
export function enteredAttributes(form: FormData, old?: ReceiverSpec): Partial<ReceiverSpec> {
  const isChanged = (name: Attribute) => form.has(name) && field(form, name) !== shown(old, name);
  const changed = attributes.filter(
    (name) => (isChanged(name) && (old?.[name] !== mask || valueOf(form, name))) || form.has(`remove-${name}`),
  );
  return Object.fromEntries(changed.map((name) => [name, valueOf(form, name)]));
}
