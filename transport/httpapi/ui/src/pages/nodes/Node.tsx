import { ActionButton } from "../../actions/ActionDialog";
import { drain, editLabels, putInUse } from "../../actions/nodes";
import { silenceAction } from "../../actions/silences";
import { useQuery } from "../../api/query";
import type { Node as ApiNode, NodeDetails, NodeError, RunRecordList, StartRecord } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Incomplete } from "../../components/Incomplete";
import { PastJobLink } from "../../components/Links";
import { bytesText, Meter } from "../../components/Meter";
import { Await, Card, Facts, Labels, Notice, Page } from "../../components/Page";
import { Table } from "../../components/Table";
import { Relative, Time } from "../../components/Time";
import { actorText, localised } from "../../components/Words";
import { count, t, word } from "../../i18n/i18n";
import { jobId, nodeApi, url } from "../../urls";
import { Work } from "../overview/Work";
import { runColumns } from "../Runs";
import { Silenced } from "../Jobs";
import { ClockOffset, Fault, Lease, live, Load, placeOf, readyIn, roleOf, useSummary } from "./Nodes";

function LastingError({ error: { kind, namespace, job, text, fix, since, more } }: { error: NodeError }) {
  return (
    <Notice tone="warn">
      <div class="spaced">
        <strong>{word(kind)}</strong>
        <Time at={since} />
        {namespace && job && <PastJobLink id={jobId({ namespace, job })} />}
      </div>
      <div>{localised(text)}</div>
      <div>{t("Suggested fix: {fix}", { fix })}</div>
      {more && <div>{t("Further errors of this kind: {more}", { more })}</div>}
    </Notice>
  );
}

function Bytes({ total, available }: { total: number; available: number }) {
  return <Meter used={total - available} limit={total} text={`${bytesText(total - available)} / ${bytesText(total)}`} />;
}

/** A line for each of some things; nothing if there are none. */
const lines = (texts: string[] = []) => texts.length > 0 && texts.map((text) => <div key={text}>{text}</div>);

const startText = ({ job, task, node, error }: StartRecord) => `${job}/${task} · ${error ?? node}`;

/** The proof of a fault with its latest probe, and the tasks that are quarantined there. */
function Starts({ node: { name, fault, measured, quarantined } }: { node: ApiNode }) {
  const details = useQuery<NodeDetails>(quarantined ? nodeApi(name, "/details") : null, { on: ["node", "run"] }).data;
  const probe = measured?.probe;
  if (!fault && !quarantined) return null;
  return (
    <div class="card padded">
      <Facts
        rows={[
          [t("Failed starts"), lines([...new Set(fault?.failed.map(startText))])],
          [t("Successful starts on other nodes"), lines([...new Set(fault?.worked?.map(startText))])],
          [t("Latest probe"), fault && probe?.fault === fault.index && (probe.error ?? word("succeeded"))],
          [t("Quarantined tasks"), lines(details?.quarantined.map(({ job, task, reason }) => `${job}/${task} · ${reason}`))],
        ]}
      />
    </div>
  );
}

function NodeFacts({ node }: { node: ApiNode }) {
  const m = node.measured;
  const set = node.status_set_at && (
    <>
      {word(node.set_status)} · <Time at={node.status_set_at} /> {actorText(node.status_set_by)}
    </>
  );
  return (
    <>
      <div class="card padded">
        <Facts
          rows={[
            [t("Load"), <Load node={node} />],
            [t("Processors"), m && <Meter used={m.average} limit={m.cores} text={`${m.average.toFixed(2)} / ${m.cores}`} />],
            [t("Memory"), m && <Bytes total={m.memory_total} available={m.memory_available} />],
            [t("Disk"), m && <Bytes total={m.disk_total} available={m.disk_available} />],
          ]}
        />
      </div>
      <Facts
        rows={[
          [t("Role"), roleOf(node)],
          [t("Status"), set],
          [t("Deadline"), node.evict_at && <Time at={node.evict_at} />],
          [t("Last contact"), <Relative at={node.last_contact} />],
          [t("Lease"), <Lease node={node} />],
          [t("Clock"), <ClockOffset node={node} />],
          [t("Log index"), !node.worker && node.applied_index && <span class="ticking">{count(node.applied_index)}</span>],
          [t("Address"), node.http],
          [t("Join token"), node.enrollment?.token],
          [t("Namespaces"), node.enrollment?.namespaces.join(", ")],
          [t("Region"), placeOf(node)],
          [t("Version"), [node.version, node.os, node.arch].filter(Boolean).join(" · ")],
          [t("Joined"), <Time at={node.joined_at} />],
          [t("Last crash"), node.crashes && <Time at={node.crashes.at(-1)} />],
          [
            t("Certificate expiry"),
            m?.findings?.expiries?.map(({ subject, until }) => (
              <div key={subject}>
                <Time at={until} /> <small>{subject}</small>
              </div>
            )),
          ],
          [t("Labels"), node.labels && <Labels of={node.labels} />],
        ]}
      />
      {m?.disk_nearly_full && (
        <Notice tone="warn">
          {m.output_cut ? t("The disk is full: output of jobs is not stored.") : t("The disk is nearly full.")}
        </Notice>
      )}
      {m?.backup_error && <Notice tone="warn">{t("The node's last backup failed: {why}", { why: m.backup_error })}</Notice>}
      {m?.findings?.errors?.map((error, i) => (
        <LastingError key={i} error={error} />
      ))}
    </>
  );
}

function LatestRuns({ node }: { node: string }) {
  const runs = useQuery<RunRecordList>(url("/v1/runs", { namespace: "*", node, per_page: 50 }), { on: ["run"] });
  return (
    <Card title={t("Latest runs")} actions={<a href={url("/ui/runs", { node })}>{t("All")}</a>}>
      <Incomplete of={runs.data} />
      <Await of={runs}>
        {({ items, incomplete }) => (
          <Table
            label={t("Latest runs")}
            columns={runColumns()}
            rows={items}
            keyOf={({ id }) => id}
            empty={incomplete ? t("None of the stored records match.") : t("None yet.")}
          />
        )}
      </Await>
    </Card>
  );
}

export function Node({ name }: { name: string }) {
  const details = useQuery<NodeDetails>(nodeApi(name, "/details"), live);
  const summary = useSummary().data;
  const node = details.data?.node;
  const answer = details.error?.status === 404 ? { data: {} } : details;
  const nodes = node ? [node] : [];
  const actions = (
    <>
      <ActionButton primary action={putInUse(nodes)} />
      {node && <ActionButton action={editLabels(node)} />}
      {node && <ActionButton action={silenceAction({ node: node.name }, node.silence)} />}
      <ActionButton action={drain(nodes, readyIn(summary))} />
    </>
  );
  return (
    <Page
      title={node?.name ?? name}
      aside={
        node && (
          <>
            <Badge state={node.status} />
            <Silenced silence={node.silence} />
          </>
        )
      }
      actions={actions}
    >
      <Await<object> of={answer}>
        {() =>
          node ? (
            <>
              <Fault node={node} />
              <Starts node={node} />
              <NodeFacts node={node} />
              <Work node={node.name} />
              <LatestRuns node={node.name} />
            </>
          ) : (
            <Notice tone="bad">{t("There is no node {node}.", { node: name })}</Notice>
          )
        }
      </Await>
    </Page>
  );
}
