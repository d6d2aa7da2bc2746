import type { TrendDay } from "../../api/schema";
import { Table, type Column } from "../../components/Table";
import { count, t } from "../../i18n/i18n";
import { Length } from "./Change";
import type { SeriesProps } from "./Chart";
import { periodText, runsIn, runsPage } from "./periods";

/** The numbers of a Chart as rows, the newest first. */
export function PeriodTable({ trend, periods, label }: SeriesProps & { label: string }) {
  const columns: Column<TrendDay>[] = [
    { title: t("Period"), width: 220, cell: (period) => periodText(trend, period) },
    { title: t("Runs"), cell: (period) => <a href={runsPage(trend, period)}>{count(runsIn(trend, period))}</a> },
    { title: t("Median of successes"), cell: ({ median }) => <Length of={median} /> },
    { title: t("Longest"), show: "minor", cell: ({ longest }) => <Length of={longest} /> },
    { title: t("Successes"), show: "minor", cell: ({ succeeded }) => count(succeeded) },
    { title: t("Failures"), cell: ({ failed }) => count(failed) },
    { title: t("Cancellations"), show: "minor", cell: ({ cancelled }) => count(cancelled) },
  ];
  return <Table label={label} columns={columns} rows={periods.toReversed()} keyOf={({ from }) => from ?? ""} empty="" />;
}
