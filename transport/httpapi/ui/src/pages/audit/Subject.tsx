import { Fragment } from "preact";
import { denial } from "../../api/identity";
import type { AuditRow } from "../../api/schema";
import { JobName, PastJobLink, RunLink } from "../../components/Links";
import { localised, Words } from "../../components/Words";
import { t } from "../../i18n/i18n";
import { calendarPage, jobId, nodePage, poolPage, splitJob, url } from "../../urls";
import { parseSubject, type AuditedObject } from "./rows";

/** The page of an object, or a list with only that object. Each of these pages explains an object that no longer exists. */
function pageOf({ kind, name: id }: AuditedObject): string | undefined {
  const { namespace: ns, name } = splitJob(id);
  const pages: Record<string, string | undefined> = {
    node: nodePage(id),
    worker: nodePage(id),
    pool: poolPage(id),
    calendar: calendarPage(id),
    receiver: url("/ui/receivers", { ns, name }),
    secret: url("/ui/secrets", { ns, name }),
    token: denial({ to: "administer" }) ? undefined : url("/ui/tokens", { name: id }),
    silence: url("/ui/silences", { id, ended: 1 }),
    "executor app": url("/ui/executors", { ns, app: name }),
  };
  return pages[kind];
}

function ObjectLink({ object }: { object: AuditedObject }) {
  const { kind, name } = object;
  if (kind === "job") return <PastJobLink id={jobId(splitJob(name))} />;
  if (kind === "run") return <RunLink id={name} />;
  const page = pageOf(object);
  const Tag = page ? "a" : "span";
  return (
    <Tag class="name" href={page} title={name}>
      <JobName id={name} />
    </Tag>
  );
}

function nounOf(kind: string): string {
  const nouns: Record<string, string> = {
    job: t("Job"),
    run: t("Run"),
    node: t("Node"),
    worker: t("Node"),
    pool: t("Pool"),
    calendar: t("Calendar"),
    receiver: t("Receiver"),
    secret: t("Secret"),
    token: t("Token"),
    silence: t("Silence"),
    "executor app": t("App"),
  };
  return nouns[kind] ?? kind;
}

/** The objects of a change as links, followed by its details. */
export function Subject({ row }: { row: AuditRow }) {
  const { objects, rest } = parseSubject(row);
  if (objects.length === 0) return <Words text={rest} />;
  return (
    <span class="audited" title={localised(row.subject ?? "")}>
      {objects.map((object, i) => (
        <Fragment key={i}>
          <small>{nounOf(object.kind)}</small>
          <ObjectLink object={object} />
        </Fragment>
      ))}
      {rest && <span class="details">{localised(rest)}</span>}
    </span>
  );
}
