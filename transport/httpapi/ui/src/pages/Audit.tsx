import type { Actor as ApiActor, AuditRow } from "../api/schema";
import { Filters, TextFilter } from "../components/Filters";
import { Page } from "../components/Page";
import { HistoryTable, usePagedList } from "../components/paging";
import { timeWidth, type Column } from "../components/Table";
import { Time } from "../components/Time";
import { Words } from "../components/Words";
import { t, word } from "../i18n/i18n";
import { param } from "../router";

/** Who made a change. A name that the caller gave itself is marked: nothing proves it. */
export function Actor({ of: { principal, kind, claimed, address } }: { of: ApiActor }) {
  const notes = [principal && word(kind), claimed && t("name not verified"), address].filter(Boolean).join(" · ");
  return (
    <span title={`${principal ?? word(kind)} · ${notes}`}>
      {principal ?? word(kind)} <small>{notes}</small>
    </span>
  );
}

const columns = (): Column<AuditRow>[] => [
  { title: t("Time"), width: timeWidth, cell: (row) => <Time at={row.time} /> },
  { title: t("Change"), width: 160, cell: (row) => word(row.command) },
  { title: t("Subject"), cell: ({ subject }) => <Words text={subject} /> },
  { title: t("By"), cell: (row) => <Actor of={row} /> },
];

/** What people have changed. */
export function Audit() {
  const filter = { subject: param("subject").trim(), principal: param("principal").trim() };
  const rows = usePagedList<AuditRow>("/v1/audit", filter, { on: ["audit"] });
  return (
    <Page title={t("Audit")} fill>
      <Filters>
        <TextFilter name="subject" label={t("Filter by subject")} main />
        <TextFilter name="principal" label={t("Exact user")} />
      </Filters>
      <HistoryTable
        list={rows}
        label={t("Audit")}
        columns={columns()}
        keyOf={({ seq }) => String(seq)}
        empty={t("No change matches the filter.")}
      />
    </Page>
  );
}
