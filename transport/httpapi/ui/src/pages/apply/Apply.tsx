// Nothing is written before Save: until then the cluster is only asked for a plan, which is a dry run.

import { useEffect, useRef, useState } from "preact/hooks";
import { WriteButton } from "../../actions/ActionDialog";
import { ApiError, asApiError, send } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Plan, PutAnswer, VersionSource } from "../../api/schema";
import { Await, Card, Notice, Page } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { onChange, refresh } from "../../live/live";
import { param, replaceParams } from "../../router";
import { load, store } from "../../stored";
import { jobApi, splitJob, url } from "../../urls";
import { Editor } from "./Editor";
import { decodeFile, maxFileBytes, parseVariables } from "./input";
import { Diagnostics, hasChanges, PlanView, Saved } from "./PlanView";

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

interface Draft {
  name: string;
  text: string;
  variables: string;
}

interface Planned {
  /** The request that was answered. Only a plan of what is in the editor can be saved. */
  request: string;
  plan?: Plan;
  error?: ApiError;
}

const planAfter = 400;

/** Plans a draft when typing rests, and again when jobs change or a failure may have passed. */
function usePlan({ name, text, variables }: Draft, namespace: string): Planned & { current: boolean } {
  const [planned, setPlanned] = useState<Planned>({ request: "" });
  const [changes, setChanges] = useState(0);
  useEffect(
    () =>
      onChange(
        () => ({ on: ["job", "pool", "leader"] }),
        () => setChanges((n) => n + 1),
      ),
    [],
  );
  const request = JSON.stringify([name, text, variables, namespace]);
  const asking = useRef({ busy: false, missed: false });
  useEffect(() => {
    const state = asking.current;
    const ask = async () => {
      if ((state.missed = state.busy)) return;
      state.busy = true;
      try {
        const { values, bad } = parseVariables(variables);
        if (bad) throw new ApiError(t("Line {n} of the variables is not NAME=VALUE.", { n: bad }));
        const body = { files: [{ name, text }], variables: values };
        setPlanned({ request, plan: await send<Plan>("POST", url("/v1/plan", { namespace, with_body: true }), body) });
      } catch (error) {
        setPlanned({ request, error: asApiError(error) });
      }
      state.busy = false;
      if (state.missed as boolean) setChanges((n) => n + 1);
    };
    const timer = setTimeout(() => void ask(), planAfter);
    return () => clearTimeout(timer);
  }, [request, name, text, variables, namespace, changes]);
  return { ...planned, current: planned.request === request };
}

async function readFile(file: File): Promise<string> {
  if (file.size > maxFileBytes) throw new ApiError(t("{name} is larger than 16 MiB.", { name: file.name }));
  const text = decodeFile(new Uint8Array(await file.arrayBuffer()));
  if (text === undefined)
    throw new ApiError(t("{name} is not text in UTF-8. Save it as UTF-8, and open it again.", { name: file.name }));
  return text;
}

function Workbench({ original, namespace }: { original: Draft; namespace: string }) {
  // What was typed outlives a reload of this tab, until it is saved or discarded.
  const draftName = `draft ${param("job")}`;
  const [draft, setDraft] = useState<Draft>(() => ({
    ...original,
    ...(load("sessionStorage", draftName) as Partial<Draft> | undefined),
  }));
  const [outcome, setOutcome] = useState<{ saved?: PutAnswer; error?: string; busy?: boolean }>({});
  const [reveal, setReveal] = useState<{ line: number; column: number }>();
  const file = useRef<HTMLInputElement>(null);
  const { plan, error, current } = usePlan(draft, namespace);
  const edit = (change: Partial<Draft>) => {
    const edited = { ...draft, ...change };
    setDraft(edited);
    setOutcome({});
    store("sessionStorage", draftName, edited.text === original.text && !edited.variables ? undefined : edited);
  };
  const fail = (failure: unknown) => setOutcome({ error: asApiError(failure).message });
  const canSave = current && plan !== undefined && hasChanges(plan) && !outcome.busy && !outcome.saved;
  const save = async () => {
    setOutcome({ busy: true });
    setOutcome({ saved: await send<PutAnswer>("PUT", url("/v1/jobs", { namespace }), plan?.apply) });
    store("sessionStorage", draftName, undefined);
    refresh();
  };
  const open = (input: HTMLInputElement) => {
    const chosen = input.files?.[0];
    if (chosen) readFile(chosen).then((text) => edit({ name: chosen.name, text }), fail);
    input.value = "";
  };
  const tools = (
    <>
      {draft.text !== original.text && <button onClick={() => edit(original)}>{t("Discard changes")}</button>}
      <button onClick={() => file.current?.click()}>{t("Open a file")}</button>
      <input type="file" hidden ref={file} onChange={(event) => open(event.currentTarget)} />
    </>
  );
  const saveButton = (
    <WriteButton class="primary save" off={!canSave} onClick={() => void save().catch(fail)}>
      {t("Save")}
    </WriteButton>
  );
  return (
    <div class="columns workbench">
      <Card title={draft.name} actions={tools}>
        <Editor
          label={t("Job file")}
          text={draft.text}
          onChange={(text) => text !== draft.text && edit({ text })}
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
      <Card title={t("What Save would do")} actions={saveButton}>
        <div class="plan" tabIndex={0} role="group" aria-label={t("What Save would do")} aria-busy={!current}>
          {outcome.error && <Notice tone="bad">{outcome.error}</Notice>}
          {outcome.saved && <Saved answer={outcome.saved} />}
          {error && <Diagnostics error={error} onReveal={(place) => setReveal({ ...place })} />}
          {plan && !outcome.saved && <PlanView plan={plan} />}
        </div>
      </Card>
    </div>
  );
}

/** Edits a job file: a new one, or the job that `job` in the address names. */
export function Apply() {
  const job = param("job");
  const address = job ? jobApi(job, "/source") : null;
  const source = useQuery<VersionSource>(address, { on: ["job"], job });
  const { namespace, name } = splitJob(job);
  const chosen = param("ns").trim() || namespace;
  return (
    <Page title={t("Apply")} fill>
      {job ? (
        <Await of={source.error || source.of === address ? source : {}}>
          {({ text, form }) => (
            <Workbench key={job} original={{ name: `${name}.${form}`, text, variables: "" }} namespace={chosen} />
          )}
        </Await>
      ) : (
        <Workbench original={{ name: "jobs.hcl", text: example, variables: "" }} namespace={chosen} />
      )}
    </Page>
  );
}
