// The browser generates the secret part of a token, as the command line does. The cluster receives only its hash.

import { useState } from "preact/hooks";
import { field, type Action } from "../../actions/ActionDialog";
import { durationField } from "../../actions/durationField";
import { Check, Field, listField, optionalField, Select } from "../../actions/fields";
import { send } from "../../api/client";
import type { CreateToken, NewToken } from "../../api/schema";
import { t, word } from "../../i18n/i18n";
import { splitJob } from "../../urls";

/** The format of the secret part, as in fsm/model. The size of the alphabet divides 256, so each letter is equally likely. */
const alphabet = "abcdefghijklmnopqrstuvwxyz234567";
const secretLength = 52;

async function create(form: FormData): Promise<NewToken> {
  const secret = Array.from(crypto.getRandomValues(new Uint8Array(secretLength)), (n) => alphabet[n % alphabet.length]).join("");
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(secret)));
  const request: Partial<CreateToken> = {
    name: optionalField(form, "name"),
    role: field(form, "role") as CreateToken["role"],
    isolated: form.has("isolated"),
    namespaces: listField(form, "namespaces"),
    as: listField(form, "as"),
    jobs: listField(form, "jobs").map(splitJob),
    groups: listField(form, "groups"),
    expires_in: durationField(form, "expires", "90d"),
    digest: btoa(String.fromCharCode(...digest)),
  };
  const created = await send<NewToken>("POST", "/v1/tokens", request);
  return { ...created, token: `rota_${created.pin}_${created.id}_${secret}` };
}

/** Shows only the fields that apply to the chosen role. */
function TokenFields() {
  const [role, setRole] = useState("viewer");
  const [isolated, setIsolated] = useState(false);
  return (
    <>
      <Field name="name" label={t("Name")} required autofocus />
      <Select
        name="role"
        label={t("Role")}
        options={["viewer", "runner", "operator", "admin"].map((name) => [name, word(name)])}
        onChange={(event) => setRole(event.currentTarget.value)}
      />
      {role === "runner" && (
        <Field name="jobs" label={t("Jobs")} placeholder="web/restart" required hint={t("Separated by commas.")} />
      )}
      {role !== "admin" && role !== "runner" && (
        <Check
          name="isolated"
          label={t("Isolated: it can read only its own namespaces")}
          checked={isolated}
          onChange={() => setIsolated(!isolated)}
        />
      )}
      {(role === "operator" || (role === "viewer" && isolated)) && (
        <Field
          name="namespaces"
          label={t("Namespaces")}
          required
          hint={`${t("Separated by commas.")} ${t("* means all namespaces.")}`}
        />
      )}
      {role === "operator" && (
        <Field
          name="as"
          label={t("Jobs run as")}
          hint={t("Users, separated by commas. Without a user, the token cannot apply or delete jobs.")}
        />
      )}
      <Field name="groups" label={t("Groups")} hint={t("Separated by commas. An approval can name a group as its approver.")} />
      <Field
        name="expires"
        label={t("Expires after")}
        placeholder="90d"
        hint={`${t("For example, 90d for 90 days or 12h for 12 hours.")} ${t("Leave empty for a token that never expires.")}`}
      />
    </>
  );
}

export const newToken = (onCreated: (token: NewToken) => void): Action => ({
  verb: t("Create a token"),
  icon: "plus",
  body: <TokenFields />,
  targets: [{ name: "", requires: { to: "administer" }, perform: (form) => create(form).then(onCreated) }],
});
