import { useState } from "preact/hooks";
import { ActionButton, field, type Action } from "../../actions/ActionDialog";
import { Check, Field, listField, Select } from "../../actions/fields";
import { createSilence, expireSilence, silenceSubject, type Scope } from "../../actions/silences";
import { denial } from "../../api/identity";
import type { Silence } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { filtered, FixedFilter } from "../../components/Filters";
import { Page } from "../../components/Page";
import { PagedTable, usePagedList } from "../../components/paging";
import type { Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { Words } from "../../components/Words";
import { count, t } from "../../i18n/i18n";
import { navigate, param } from "../../router";
import { actionColumn, NamespaceField, namespaceFilter, NamespaceFilter } from "../lists";

/** The name of the subject's field is the name of its kind in the API. */
function ScopeFields() {
  const kinds = { job: t("Job"), labels: t("Labels"), ...(!denial({ to: "administer" }) && { node: t("Node") }) };
  const [kind, setKind] = useState<keyof typeof kinds>("job");
  return (
    <>
      <Select
        name="kind"
        label={t("Silence by")}
        options={Object.entries(kinds)}
        onChange={(event) => setKind(event.currentTarget.value as typeof kind)}
      />
      <Field
        key={kind}
        name={kind}
        label={kinds[kind] ?? ""}
        required
        autofocus
        placeholder={kind === "labels" ? "team=data, tier=batch" : undefined}
      />
      {kind !== "node" && <NamespaceField />}
    </>
  );
}

const scopeOf = (form: FormData): Scope => ({
  namespace: field(form, "namespace").trim(),
  job: field(form, "job").trim(),
  labels: listField(form, "labels"),
  node: field(form, "node").trim(),
});

const newSilence = (): Action => ({
  verb: t("Create a silence"),
  icon: "plus",
  ...createSilence("", { to: "operate" }, scopeOf, <ScopeFields />),
});

const columns = (): Column<Silence>[] => [
  {
    title: t("Subject"),
    cell: (silence) => (
      <strong>
        <Words text={silenceSubject(silence)} />
      </strong>
    ),
  },
  { title: t("State"), width: 110, show: "minor", cell: ({ ended }) => <Badge state={ended ? "expired" : "silenced"} /> },
  { title: t("Ends"), width: 180, cell: (silence) => <Time at={silence.ends_at} /> },
  { title: t("Reason"), cell: ({ reason }) => <Words text={reason} /> },
  { title: t("By"), width: 130, show: "minor", cell: ({ by }) => <Words text={by} /> },
  { title: t("Held back"), width: 100, show: "minor", cell: ({ suppressed }) => count(suppressed) },
  { ...actionColumn((silence) => (silence.ended ? [] : [expireSilence(silence)])), width: 150 },
];

export function Silences() {
  const ended = param("ended") !== "";
  const list = usePagedList<Silence>(
    "/v1/silences",
    { ...namespaceFilter(), ended, id: param("id") },
    { on: ["audit", "notification"], every: 10_000 },
  );
  return (
    <Page title={t("Silences")} actions={<ActionButton action={newSilence()} />}>
      <p class="description">
        {t("A silence holds back alerts for everyone. A problem that remains when it ends is reported then.")}
      </p>
      <NamespaceFilter>
        <Check
          label={t("Show expired silences")}
          checked={ended}
          onChange={() => navigate(filtered({ ended: ended ? null : 1 }))}
        />
        <FixedFilter name="id" label="ID" />
      </NamespaceFilter>
      <PagedTable
        label={t("Silences")}
        list={list}
        columns={columns()}
        keyOf={({ id }) => id}
        empty={param("id") ? t("This silence has ended.") : t("There are no silences.")}
      />
    </Page>
  );
}
