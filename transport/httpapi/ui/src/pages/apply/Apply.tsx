// Nothing is written before Save: until then the cluster is only asked for a plan, which is a dry run.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { WriteButton } from "../../actions/ActionDialog";
import { asApiError } from "../../api/client";
import { denial, homeNamespace } from "../../api/identity";
import { owner } from "../../api/owner";
import { useQuery } from "../../api/query";
import type { CalendarDetails, ImportNote, PoolDetails, PutAnswer, VersionSource } from "../../api/schema";
import { Await, Card, Loading, Notice, Page } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { refresh, writesBlocked } from "../../live/live";
import { param, replaceParams, withParams } from "../../router";
import { load, store } from "../../stored";
import { calendarApi, jobApi, jobId, poolApi, splitJob, url } from "../../urls";
import { formDraftName, takeFromForm } from "./drafts";
import { Editor } from "./Editor";
import { ImportDialog } from "./ImportDialog";
import { usePlan, type Draft } from "./plan";
import { Diagnostics, hasChanges, Notes, PlanView, Saved } from "./PlanView";
import { readFile } from "./readFile";
import { applyPlan, OriginNotice, useGenerated, useVersions } from "./source";

const example = `job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;

/** What was typed, the version of the job that the text began as, and the notes if it was imported. */
type Edits = Partial<Draft> & { base?: number; notes?: ImportNote[]; fromForm?: boolean };

/** How the last Save went. A failure shows until the next one, a success while the editor has what was saved. */
interface Outcome {
  busy?: boolean;
  saved?: { request: string; answer: PutAnswer };
  error?: string;
}

/** The API's address of the calendar or the pool that is being edited; empty if it is neither. */
const definitionApi = () => (param("calendar") ? calendarApi(param("calendar")) : param("pool") && poolApi(param("pool")));

function initialEdits(draftName: string): Edits {
  const passed = takeFromForm();
  return passed ? { ...passed, fromForm: true } : { ...(load("sessionStorage", draftName) as Edits | undefined) };
}

/** `version` is that of the job whose source `original` is. Until something is typed the editor follows it. */
function Workbench({ original, version, namespace }: { original: Draft; version?: number; namespace: string }) {
  // What was typed survives a reload of this tab and the end of a session, until it is saved or discarded.
  const draftName = `draft ${definitionApi() || param("job")}`;
  const [edits, setEdits] = useState(() => initialEdits(draftName));
  const [outcome, setOutcome] = useState<Outcome>({});
  const [fileError, setFileError] = useState<string>();
  const [reveal, setReveal] = useState<{ line: number; column: number }>();
  const [importing, setImporting] = useState(false);
  const file = useRef<HTMLInputElement>(null);
  const draft = { ...original, ...edits };
  const { plan, error, request, answered } = usePlan(draft, namespace);
  const current = answered === request;
  const saved = outcome.saved?.request === request ? outcome.saved.answer : undefined;
  useLayoutEffect(() => store("sessionStorage", draftName, saved ? undefined : edits), [draftName, edits, saved]);
  const edit = (change: Edits) => {
    setEdits((old) => ({ ...old, ...change, base: old.base ?? (change.text === undefined ? undefined : version) }));
    setOutcome((old) => ({ ...old, saved: undefined }));
    setFileError(undefined);
  };
  const fail = (failure: unknown) => setOutcome({ error: asApiError(failure).message });
  // The file may name other namespaces, so the plan decides about those.
  const denied = denial({ to: "apply" });
  const canSave = current && plan !== undefined && hasChanges(plan) && !outcome.busy && !saved;
  const save = async () => {
    if (!plan) return;
    setOutcome({ busy: true });
    // The editor warns about each newer version that it has seen. The node refuses a version that it has not seen.
    const edited = version === undefined ? [] : plan.jobs.filter(({ job }) => jobId(job) === param("job"));
    const answer = await applyPlan(
      plan,
      edited.map(({ job, action }) => ({ job, version: action === "create" ? 0 : (version ?? 0) })),
    );
    setOutcome({ saved: { request, answer } });
    if (edits.fromForm) store("sessionStorage", formDraftName(param("job")), undefined);
    setEdits((old) => ({ ...old, base: answer.items.find(({ job }) => jobId(job) === param("job"))?.version ?? old.base }));
    refresh();
  };
  const open = (input: HTMLInputElement) => {
    const chosen = input.files?.[0];
    if (chosen)
      readFile(chosen).then(
        (text) => edit({ name: chosen.name, text, notes: undefined }),
        (failure: unknown) => setFileError(asApiError(failure).message),
      );
    input.value = "";
  };
  const tools = (
    <>
      {draft.text !== original.text && !saved && <button onClick={() => setEdits({})}>{t("Discard changes")}</button>}
      <button onClick={() => file.current?.click()}>{t("Open a file")}</button>
      <button aria-disabled={denied !== ""} title={denied || undefined} onClick={() => setImporting(!denied)}>
        {t("Import")}
      </button>
      {importing && <ImportDialog onImported={edit} onClose={() => setImporting(false)} />}
      <input type="file" hidden ref={file} onChange={(event) => open(event.currentTarget)} />
    </>
  );
  const saveTools = (
    <>
      <label class="shadow-mode" title={t("New jobs record their scheduled times, but start no runs until you release them.")}>
        <input
          type="checkbox"
          checked={draft.shadow ?? false}
          onChange={(event) => edit({ shadow: event.currentTarget.checked })}
        />
        {t("Shadow mode")}
      </label>
      <WriteButton class="primary save" off={!canSave} denied={denied} onClick={() => void save().catch(fail)}>
        {t("Save")}
      </WriteButton>
    </>
  );
  return (
    <div class="columns workbench">
      <Card title={draft.name} actions={tools}>
        <Editor
          label={t("Job file")}
          text={draft.text}
          onChange={(text) => edit({ text })}
          diagnostics={current ? error?.diagnostics.filter(({ file }) => file === draft.name) : undefined}
          reveal={reveal}
        />
        <div class="card-foot">
          <label class="field">
            {t("Namespace")}
            <input
              value={param("ns")}
              placeholder={namespace}
              onInput={(event) => replaceParams({ ns: event.currentTarget.value })}
            />
          </label>
          <label class="field">
            {t("Variables")}
            <textarea
              rows={1}
              placeholder="NAME=VALUE"
              value={draft.variables}
              onInput={(event) => edit({ variables: event.currentTarget.value })}
            />
          </label>
        </div>
      </Card>
      <Card title={t("Planned changes")} actions={saveTools}>
        <div class="plan" tabIndex={0} role="group" aria-label={t("Planned changes")} aria-busy={!current}>
          {edits.base !== undefined && version !== undefined && version > edits.base && (
            <Notice tone="warn">
              {t("You started editing version {base}. Saving will replace version {version}, which was applied after that.", {
                base: String(edits.base),
                version: String(version),
              })}
            </Notice>
          )}
          {writesBlocked.value && <Notice tone="warn">{writesBlocked.value}</Notice>}
          {outcome.error && <Notice tone="bad">{outcome.error}</Notice>}
          {fileError && <Notice tone="bad">{fileError}</Notice>}
          {saved && <Saved answer={saved} />}
          {denied && <Notice tone="info">{denied}</Notice>}
          {error && !denied && <Diagnostics error={error} onReveal={(place) => setReveal({ ...place })} />}
          {edits.notes && <Notes of={edits.notes} />}
          {plan && !saved && <PlanView plan={plan} />}
        </div>
      </Card>
    </div>
  );
}

/** Whether a stored block cannot be applied by itself, because it needs the variables, local values or files of its source. */
const needsMore = ({ form, text, verified }: VersionSource) =>
  form === "json" || (!verified && /\b(var|local)[.[]|\bfile\(/.test(text));

function EditJob({ job, source, namespace }: { job: string; source: VersionSource; namespace: string }) {
  const generate = needsMore(source) && param("form") !== "hcl";
  const generated = useGenerated(job, generate ? source.version : 0);
  const { name } = splitJob(job);
  return (
    <>
      {generate && source.form === "hcl" && (
        <Notice tone="info">
          {t("The job's file uses variables or other files, so the editor shows their values.")}{" "}
          <a href={withParams({ form: "hcl" })}>{t("Edit the original source")}</a>
        </Notice>
      )}
      <Await of={generate ? generated : { data: source.text }}>
        {(text) => (
          <Workbench
            version={source.version}
            original={{ name: `${name}.${generate ? "hcl" : source.form}`, text, variables: "" }}
            namespace={namespace}
          />
        )}
      </Await>
    </>
  );
}

function EditDefinition({ address, namespace }: { address: string; namespace: string }) {
  const answer = useQuery<CalendarDetails | PoolDetails>(address, { on: ["audit"] });
  return (
    <Await of={answer}>
      {({ file: { name = "", text = "" } }) => <Workbench original={{ name, text, variables: "" }} namespace={namespace} />}
    </Await>
  );
}

/** Edits a job file: a new one, or that of the `job`, `calendar` or `pool` in the address. */
export function Apply() {
  const job = param("job");
  const address = job ? jobApi(job, "/source") : null;
  const source = useQuery<VersionSource>(address, { on: ["job"], job });
  const versions = useVersions(job);
  const edited = job || param("calendar");
  const chosen = param("ns").trim() || (edited ? splitJob(edited).namespace : homeNamespace());
  const definition = definitionApi();
  const form = !definition && (
    <a class="button" href={url("/ui/edit", { job })}>
      {t("Use the form")}
    </a>
  );
  return (
    <Page title={t("Apply")} actions={form} fill>
      <OriginNotice versions={versions} />
      {!owner.value ? (
        <Loading />
      ) : definition ? (
        <EditDefinition key={[owner.value, definition].join()} address={definition} namespace={chosen} />
      ) : job ? (
        <Await of={source.error || source.of === address ? source : {}}>
          {(data) => <EditJob key={[owner.value, job].join()} job={job} source={data} namespace={chosen} />}
        </Await>
      ) : (
        <Workbench key={owner.value} original={{ name: "jobs.hcl", text: example, variables: "" }} namespace={chosen} />
      )}
    </Page>
  );
}
