// A secret's value exists only in the field of its dialog. It is never read back, put into the address, or stored.

import { ActionButton, field, type Action } from "../../actions/ActionDialog";
import { Check, Field } from "../../actions/fields";
import { send } from "../../api/client";
import { denial } from "../../api/identity";
import { useQuery } from "../../api/query";
import type { Secret, Security } from "../../api/schema";
import { FixedFilter } from "../../components/Filters";
import { Notice, Page } from "../../components/Page";
import { PagedTable, usePagedList } from "../../components/paging";
import { timeWidth } from "../../components/Table";
import { Time } from "../../components/Time";
import { actorText, Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { param } from "../../router";
import { jobId, jobLabel, url } from "../../urls";
import { actionColumn, Name, namespaceFilter, NamespaceFilter, NamespaceField } from "../lists";
import { secretValue } from "./secretValue";

const secretApi = (namespace: string, name: string, force = false) =>
  url(`/v1/secrets/${encodeURIComponent(name)}`, { namespace, force });

/** Sets a secret. Without `old`, the dialog asks for its name. */
const setSecret = (old?: Secret): Action => ({
  verb: old ? t("Replace") : t("Set a secret"),
  icon: old ? undefined : "plus",
  body: (
    <>
      {!old && (
        <>
          <Field name="name" label={t("Name")} required autofocus hint={t("A secret with the same name is replaced.")} />
          <NamespaceField />
        </>
      )}
      <label class="field">
        {t("Value")}
        {/* A password field would take only one line, and the browser would offer to save it. */}
        <textarea class="masked" name="value" required autofocus autocomplete="off" autocapitalize="off" spellcheck={false} />
        <small>{t("The value may have several lines. One line break at its end is removed.")}</small>
      </label>
    </>
  ),
  targets: [
    {
      name: old ? jobLabel(jobId(old)) : "",
      requires: { to: "change secrets", namespace: old?.namespace },
      perform: (form) =>
        send("PUT", secretApi(old?.namespace ?? field(form, "namespace").trim(), old?.name ?? field(form, "name").trim()), {
          value: secretValue(field(form, "value")),
        }),
    },
  ],
});

const deleteSecret = (secret: Secret): Action => ({
  verb: t("Delete"),
  dangerous: true,
  body: <Check name="force" label={t("Delete it even if jobs or receivers use it. They will then fail.")} />,
  targets: [
    {
      name: jobLabel(jobId(secret)),
      requires: { to: "change secrets", namespace: secret.namespace },
      perform: (form) => send("DELETE", secretApi(secret.namespace, secret.name, form.has("force"))),
    },
  ],
});

export function Secrets() {
  const list = usePagedList<Secret>("/v1/secrets", { ...namespaceFilter(), name: param("name") }, { on: ["audit"] });
  // The node would refuse a value over plain HTTP, but only after the value has crossed the network.
  const encrypted = location.protocol === "https:";
  const security = useQuery<Security>(encrypted ? null : "/v1/secure").data;
  const canSend = encrypted || security?.dev;
  const denied = denial({ to: "change secrets" });
  return (
    <Page title={t("Secrets")} actions={canSend && <ActionButton action={setSecret()} />}>
      <p class="description">
        {t("Jobs and receivers refer to secrets by name. Values are never shown.")} {denied}
      </p>
      {security && !canSend && !denied && (
        <Notice tone="info">
          {t("Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:")}{" "}
          <code>rota secret put NAME</code>
        </Notice>
      )}
      <NamespaceFilter>
        <FixedFilter name="name" label={t("Name")} />
      </NamespaceFilter>
      <PagedTable
        label={t("Secrets")}
        list={list}
        columns={[
          { title: t("Name"), cell: (secret) => <Name id={jobId(secret)} /> },
          { title: t("Last set"), width: timeWidth, cell: (secret) => <Time at={secret.set_at} /> },
          { title: t("By"), cell: (secret) => <Words text={actorText(secret.set_by)} /> },
          actionColumn<Secret>((secret) => [...(canSend ? [setSecret(secret)] : []), deleteSecret(secret)]),
        ]}
        keyOf={jobId}
        empty={param("name") ? t("This secret does not exist. It may have been deleted.") : t("There are no secrets.")}
      />
    </Page>
  );
}
