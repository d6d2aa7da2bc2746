import type { Actor as ApiActor, AuditRow } from "../api/schema";
import { Filters, TextFilter } from "../components/Filters";
import { Page } from "../components/Page";
import { HistoryTable, usePagedList } from "../components/paging";
import { tightTimeWidth, type Column } from "../components/Table";
import { Time } from "../components/Time";
import { t, word } from "../i18n/i18n";
import { param } from "../router";
import { rowPerObject, verbOf } from "./audit/rows";
import { Subject } from "./audit/Subject";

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
  { title: t("Time"), width: tightTimeWidth(), cell: (row) => <Time at={row.time} /> },
  { title: t("Change"), width: 130, cell: (row) => <span title={row.command}>{word(verbOf(row))}</span> },
  { title: t("Subject"), ownLine: true, cell: (row) => <Subject row={row} /> },
  { title: t("By"), share: 18, ownLine: true, cell: (row) => <Actor of={row} /> },
];

/** What people have changed. */
export function Audit() {
  const filter = { subject: param("subject").trim(), principal: param("principal").trim() };
  const list = usePagedList<AuditRow>("/v1/audit", filter, { on: ["audit"] });
  const rows = list.rows?.flatMap((row) => rowPerObject(row, filter.subject));
  return (
    <Page title={t("Audit")} fill>
      <Filters>
        <TextFilter name="subject" label={t("Filter by subject")} main />
        <TextFilter name="principal" label={t("Exact user")} />
      </Filters>
      <HistoryTable
        list={{ ...list, rows, data: list.data && { ...list.data, items: rows ?? [] } }}
        label={t("Audit")}
        columns={columns()}
        keyOf={({ seq, subject = "" }) => `${seq} ${subject}`}
        empty={t("No change matches the filter.")}
      />
    </Page>
  );
}
