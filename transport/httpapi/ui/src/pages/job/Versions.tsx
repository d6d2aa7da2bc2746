import { ActionButton } from "../../actions/ActionDialog";
import { useQuery } from "../../api/query";
import type { JobDiff, JobVersion, JobVersionList } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Changes } from "../../components/Changes";
import { Incomplete } from "../../components/Incomplete";
import { Await, Card, Empty, Notice } from "../../components/Page";
import { Table, timeWidth, type Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { actorText, Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { navigate, numberParam, withParams } from "../../router";
import { jobApi, jobPage, type JobId } from "../../urls";
import { shortCommit } from "../form/OriginNotice";
import { Actor } from "../Audit";
import { rollBack } from "./rollBack";
import { sideBySide, type Side } from "./diff";
import type { TabProps } from "./Job";

const maxDiffRows = 2000;

function SideCells({ side, change }: { side?: Side; change: string }) {
  return (
    <>
      <td class="number">{side?.line}</td>
      <td class={side ? change : "absent"}>{side?.text}</td>
    </>
  );
}

function Diff({ diff }: { diff: JobDiff }) {
  const rows = sideBySide(diff.unified);
  if (rows.length + diff.changes.length === 0) return <Empty>{t("These versions are identical.")}</Empty>;
  const title = ({ version }: JobVersion) => (
    <>
      <td class="number" />
      <th scope="col">{t("Version {version}", { version: String(version) })}</th>
    </>
  );
  return (
    <>
      <table class="diff" aria-label={t("Source")}>
        <thead>
          <tr>
            {title(diff.from)}
            {title(diff.to)}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, maxDiffRows).map(({ left, right, changed }, i) => (
            <tr key={i}>
              <SideCells side={left} change={changed ? "removed" : ""} />
              <SideCells side={right} change={changed ? "added" : ""} />
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > maxDiffRows && <Empty>{t("and {n} more", { n: rows.length - maxDiffRows })}</Empty>}
      {!diff.verified && (
        <Notice tone="info">
          {t("The source of a version does not define the job by itself. The attributes below are the effective settings.")}
        </Notice>
      )}
      <Changes changes={diff.changes} />
    </>
  );
}

function Comparison({ id, versions, deleted }: { id: JobId; versions: number[]; deleted: boolean }) {
  const [current = 0] = versions;
  const to = numberParam("to") || current;
  const from = numberParam("from") || (versions.find((version) => version < to) ?? to);
  const diff = useQuery<JobDiff>(jobApi(id, "/diff", { from, to }));
  const select = (name: string, label: string, value: number) => (
    <select
      name={name}
      aria-label={label}
      value={value}
      onChange={(event) => navigate(withParams({ from, to, [name]: event.currentTarget.value }))}
    >
      {versions.map((version) => (
        <option key={version} value={version}>
          {t("Version {version}", { version: String(version) })}
        </option>
      ))}
    </select>
  );
  const actions = (
    <>
      {select("from", t("From"), from)}→{select("to", t("To"), to)}
      {[...new Set([from, to])]
        .filter((version) => deleted || version !== current)
        .map((version) => (
          <ActionButton key={version} action={rollBack(id, version)} />
        ))}
    </>
  );
  return (
    <Card title={t("Changes")} actions={actions}>
      {versions.length === 1 ? (
        <Empty>{t("This job has only one version.")}</Empty>
      ) : (
        <Await of={diff}>{(data) => <Diff diff={data} />}</Await>
      )}
    </Card>
  );
}

function changeText({ summary, rollback_of: of }: JobVersion): string {
  return [of && t("rollback to version {version}", { version: String(of) }), summary].filter(Boolean).join(": ");
}

const columns = (id: JobId): Column<JobVersion>[] => [
  {
    title: t("Version"),
    width: 160,
    cell: ({ version, deleted_at: deleted, deleted_by: by }) => (
      <span class="spaced">
        <a href={withParams({ to: version, from: null })}>{t("Version {version}", { version: String(version) })}</a>
        {deleted && (
          <span title={actorText(by)}>
            <Badge state="deleted" />
          </span>
        )}
      </span>
    ),
  },
  { title: t("Applied"), width: timeWidth, cell: (version) => <Time at={version.created_at} job={id} /> },
  { title: t("By"), cell: ({ by }) => by && <Actor of={by} /> },
  { title: t("What changed"), cell: (version) => <Words text={changeText(version)} job={id} /> },
  {
    title: t("File"),
    show: "minor",
    width: 170,
    cell: ({ version, file }) => (
      <a href={jobPage(id, "source", { version })} title={file}>
        {file ?? t("Source")}
      </a>
    ),
  },
  { title: t("Commit"), show: "minor", width: 160, cell: ({ commit }) => commit && <Words text={shortCommit(commit)} /> },
];

export function Versions({ id, job }: TabProps) {
  const answer = useQuery<JobVersionList>(jobApi(id, "/versions"), { on: ["job"], job: id });
  return (
    <Await of={answer}>
      {({ items }) => (
        <>
          <Incomplete of={answer.data} />
          <Table
            label={t("Versions")}
            columns={columns(id)}
            rows={items}
            keyOf={({ version }) => String(version)}
            isCurrent={({ version }) => version === (numberParam("to") || items[0]?.version)}
            empty=""
          />
          <Comparison id={id} versions={items.map(({ version }) => version)} deleted={!job} />
        </>
      )}
    </Await>
  );
}
