// Applies a whole job file. Nothing is written before Save: until then the cluster is only asked for a plan.

import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { WriteButton } from "../../actions/ActionDialog";
import { asApiError, send } from "../../api/client";
import { denial, homeNamespace } from "../../api/identity";
import { owner } from "../../api/owner";
import type { ImportNote, PutAnswer } from "../../api/schema";
import { Card, Loading, Notice, Page } from "../../components/Page";
import { keepDraft, loadDraft } from "../../edit/drafts";
import { t } from "../../i18n/i18n";
import { refresh, writesBlocked } from "../../live/live";
import { param, replaceParams } from "../../router";
import { Editor } from "./Editor";
import { ImportDialog } from "./ImportDialog";
import { usePlan, type Draft } from "./plan";
import { Diagnostics, hasChanges, Notes, PlanView, Saved } from "./PlanView";
import { readFile } from "./readFile";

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

const original: Draft = { name: "jobs.hcl", text: example, variables: "" };

/** What was typed, and the notes if it was imported. */
type Edits = Partial<Draft> & { notes?: ImportNote[] };

/** How the last Save went. A failure shows until the next one, a success while the editor has what was saved. */
interface Outcome {
  busy?: boolean;
  saved?: { request: string; answer: PutAnswer };
  error?: string;
}

const draftName = "apply";

function Workbench({ namespace }: { namespace: string }) {
  const [edits, setEdits] = useState<Edits>(() => ({ ...(loadDraft(draftName) as Edits | undefined) }));
  const [outcome, setOutcome] = useState<Outcome>({});
  const [fileError, setFileError] = useState<string>();
  const [reveal, setReveal] = useState<{ line: number; column: number }>();
  const [importing, setImporting] = useState(false);
  const file = useRef<HTMLInputElement>(null);
  const draft = { ...original, ...edits };
  const { plan, error, request, answered } = usePlan(draft, namespace);
  const current = answered === request;
  const saved = outcome.saved?.request === request ? outcome.saved.answer : undefined;
  useLayoutEffect(() => keepDraft(draftName, saved || Object.keys(edits).length === 0 ? undefined : edits), [edits, saved]);
  const edit = (change: Edits) => {
    setEdits((old) => ({ ...old, ...change }));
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
    setOutcome({ saved: { request, answer: await send<PutAnswer>("PUT", "/v1/jobs", plan.apply) } });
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

export function Apply() {
  return (
    <Page title={t("Apply")} fill>
      {owner.value ? <Workbench key={owner.value} namespace={param("ns").trim() || homeNamespace()} /> : <Loading />}
    </Page>
  );
}
