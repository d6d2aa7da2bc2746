import { Badge, Outcome } from "../../components/Badge";
import { JobName } from "../../components/Links";
import { Table, timeWidth, type Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { t, word } from "../../i18n/i18n";
import { now } from "../../time/clock";
import { durationText } from "../../time/format";
import { utcText } from "../../time/wallclock";
import { jobPage, ledgerPage, runPage } from "../../urls";
import { endOf, isWithin, type Lane, type Mark } from "./marks";
import { zoomed, type Span } from "./span";

export const MarkTime = ({ mark }: { mark: Mark }) => <Time at={mark.for ?? mark.at} job={mark.job} />;

export function MarkState({ mark: { state, reason, bin } }: { mark: Mark }) {
  if (state === "will_skip") return <Badge state={state}>{word(state) + (reason ? `: ${word(reason)}` : "")}</Badge>;
  return bin ? <Badge state={state} /> : <Outcome state={state} reason={reason} />;
}

export function markDetail(mark: Mark): string {
  const { bin, count, at, start, end } = mark;
  if (!bin) return count > 1 ? `×${count}` : start ? durationText(endOf(mark, now.value) - start) : "";
  const parts = [t("{n} within {duration}", { n: count, duration: durationText(end - at) })];
  if (bin.active) parts.push(t("{n} in progress", { n: bin.active }));
  if (bin.failed) parts.push(t("{n} failed", { n: bin.failed }));
  if (bin.skipped) parts.push(t("{n} skipped", { n: bin.skipped }));
  if (bin.planned) parts.push(t("{n} skipped as planned", { n: bin.planned }));
  return parts.join(" · ");
}

/** Where a mark leads: to its run, its row of the ledger, its schedule; a bin to a closer look by `zoomTo`. */
export function markTarget(mark: Mark, zoomTo: (span: Span) => string): string {
  if (mark.bin || !mark.job) return zoomTo(zoomed({ from: mark.at, to: mark.end }, 3, 0.5));
  if (mark.run) return runPage(mark.run);
  if (mark.state === "due" || mark.state === "will_skip" || (mark.state === "skipped_as_planned" && mark.at > now.value))
    return jobPage(mark.job, "schedule");
  return ledgerPage(mark.job, { from: utcText(mark.at), to: utcText(mark.at + 1000), open: `${mark.job}@${utcText(mark.at)}` });
}

interface Row {
  lane: Lane;
  mark: Mark;
}

interface Props {
  lanes: (Lane | undefined)[];
  span: Span;
  zoomTo: (span: Span) => string;
}

/** The twin of a Plot: the same marks, as rows. */
export function MarkTable({ lanes, span, zoomTo }: Props) {
  const rows = lanes.flatMap(
    (lane) => lane?.marks.filter((mark) => isWithin(mark, span, now.value)).map((mark) => ({ lane, mark })) ?? [],
  );
  const columns: Column<Row>[] = [
    {
      title: t("Row"),
      cell: ({ lane }) =>
        lane.kind === "job" ? (
          <span class="name">
            <JobName id={lane.key} />
          </span>
        ) : (
          lane.key || t("(none)")
        ),
    },
    {
      title: t("Due"),
      width: timeWidth,
      cell: ({ mark }) => (
        <a href={markTarget(mark, zoomTo)}>
          <MarkTime mark={mark} />
        </a>
      ),
    },
    { title: t("State"), width: 165, cell: ({ mark }) => <MarkState mark={mark} /> },
    { title: t("Details"), cell: ({ mark }) => <span title={markDetail(mark)}>{markDetail(mark)}</span> },
  ];
  return (
    <Table
      label={t("The timeline as a table")}
      columns={columns}
      rows={rows}
      keyOf={({ lane, mark }) => `${lane.kind} ${lane.key} ${mark.at} ${mark.run ?? ""} ${mark.state}`}
      empty={t("Nothing was or will be due in this period.")}
    />
  );
}
