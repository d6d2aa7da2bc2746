import { useState } from "preact/hooks";
import { ActionButton, type Action } from "../../actions/ActionDialog";
import { send } from "../../api/client";
import { denial, identity } from "../../api/identity";
import { useQuery } from "../../api/query";
import type { NewToken, Security, Token } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Filters, FixedFilter } from "../../components/Filters";
import { Loading, Notice, Page } from "../../components/Page";
import { PagedTable, usePagedList } from "../../components/paging";
import type { Column } from "../../components/Table";
import { millis, Time } from "../../components/Time";
import { toast } from "../../components/Toasts";
import { actorText, Words } from "../../components/Words";
import { t, word } from "../../i18n/i18n";
import { param } from "../../router";
import { clusterTime } from "../../time/clock";
import { jobId, jobLabel } from "../../urls";
import { actionColumn, Name } from "../lists";
import { newToken } from "./newToken";

const revoke = ({ name, role }: Token): Action => ({
  verb: t("Revoke"),
  dangerous: true,
  body: (
    <>
      <p>
        {role === "worker"
          ? t("No more workers can join with this token. Workers that have joined keep running.")
          : t("The token and its sessions stop working immediately. This cannot be undone.")}
      </p>
      {identity.value?.kind === "token" && identity.value.name === name && (
        <Notice tone="warn">{t("You are signed in with this token.")}</Notice>
      )}
    </>
  ),
  targets: [{ name, requires: { to: "administer" }, perform: () => send("DELETE", `/v1/tokens/${encodeURIComponent(name)}`) }],
});

const stateOf = (token: Token) =>
  token.revoked_at ? "revoked" : token.expires_at && millis(token.expires_at) <= clusterTime() ? "expired" : "valid";

const rightsOf = ({ role, isolated, job, jobs, groups, namespaces, as }: Token) =>
  [
    word(role),
    isolated && t("isolated"),
    job && jobLabel(jobId(job)),
    jobs?.map((each) => jobLabel(jobId(each))).join(", "),
    groups?.map((group) => `group:${group}`).join(", "),
    namespaces?.join(", "),
    as && t("as {users}", { users: as.join(", ") }),
  ]
    .filter(Boolean)
    .join(" · ");

const columns = (): Column<Token>[] => [
  { title: t("Name"), share: 16, cell: ({ name }) => <Name id={name} /> },
  { title: t("State"), width: 110, cell: (token) => <Badge state={stateOf(token)} /> },
  { title: t("Rights"), cell: (token) => <Words text={rightsOf(token)} /> },
  { title: t("Valid until"), width: 180, show: "minor", cell: (token) => <Time at={token.revoked_at ?? token.expires_at} /> },
  { title: t("Last used"), width: 180, show: "minor", cell: (token) => <Time at={token.last_used_at} /> },
  { title: t("Created by"), width: 180, show: "wide", cell: (token) => <Words text={actorText(token.created_by)} /> },
  { ...actionColumn((token) => (token.revoked_at ? [] : [revoke(token)])), width: 100 },
];

function Created({ token: { name, token = "" }, onHide }: { token: NewToken; onHide: () => void }) {
  const copy = () =>
    void navigator.clipboard.writeText(token).then(
      () => toast(t("Copied.")),
      () => toast(t("The browser refused to copy. Select the token and copy it yourself.")),
    );
  return (
    <Notice tone="warn">
      <div class="stack" role="status">
        <strong>{t("Copy the token {name} now. It cannot be shown again.", { name })}</strong>
        <code class="new-token">{token}</code>
        <span class="spaced">
          <button class="primary" onClick={copy}>
            {t("Copy")}
          </button>
          <button onClick={onHide}>{t("Close")}</button>
        </span>
      </div>
    </Notice>
  );
}

function TokenList() {
  const list = usePagedList<Token>("/v1/tokens", { name: param("name") }, { on: ["audit"] });
  const security = useQuery<Security>("/v1/secure").data;
  const [created, setCreated] = useState<NewToken>();
  // Browsers compute hashes only in a secure context, and a token needs the pin of the cluster's key.
  const canCreate = isSecureContext && security?.pin;
  return (
    <Page title={t("Tokens")} actions={canCreate && !created && <ActionButton action={newToken(setCreated)} />}>
      {security && !security.secured && (
        <Notice tone="warn">
          {t("This cluster is open: anyone who can reach it has full access, without a token. To change that, see:")}{" "}
          <code>rota secure --help</code>
        </Notice>
      )}
      {security && !canCreate && (
        <Notice tone="info">{t("Creating a token requires a key file on the nodes and an HTTPS connection.")}</Notice>
      )}
      {created && <Created token={created} onHide={() => setCreated(undefined)} />}
      {param("name") && (
        <Filters>
          <FixedFilter name="name" label={t("Name")} />
        </Filters>
      )}
      <PagedTable
        label={t("Tokens")}
        list={list}
        columns={columns()}
        keyOf={({ id }) => id}
        empty={param("name") ? t("This token no longer exists.") : t("There are no tokens.")}
      />
    </Page>
  );
}

export function Tokens() {
  if (!identity.value) return <Loading />;
  if (!denial({ to: "administer" })) return <TokenList />;
  return (
    <Page title={t("Tokens")}>
      <Notice tone="info">{t("Only an admin can see and change tokens.")}</Notice>
    </Page>
  );
}
