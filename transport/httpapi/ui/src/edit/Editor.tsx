// The one way to edit a job, a receiver, a pool or a calendar. Nothing is written before Save.

import { useCallback, useLayoutEffect, useState } from "preact/hooks";
import { homeNamespace } from "../api/identity";
import { useQuery, type Answer } from "../api/query";
import type { Definition, Diagnostic } from "../api/schema";
import { Await, Card, Notice } from "../components/Page";
import { toast } from "../components/Toasts";
import { t } from "../i18n/i18n";
import { Editor as CodeEditor } from "../pages/apply/Editor";
import { usePlan } from "../pages/apply/plan";
import { navigate } from "../router";
import { jobId } from "../urls";
import { blockAt } from "./blocks";
import { Conflict } from "./Conflict";
import { firstDraft, rebase, toForm, useConversion, type Draft, type Overwrites } from "./draft";
import { keepDraft, loadDraft } from "./drafts";
import { invalidInputs, Problems } from "./fields";
import type { Kind, Named, ObjectKey } from "./kind";
import { equal } from "./merge";
import { definitionApi, formFile, parseObject, printObject } from "./objects";
import { Review } from "./Review";

interface Props<Spec extends Named> {
  kind: Kind<Spec>;
  /** Missing for a new object. */
  edited?: ObjectKey;
  asText: boolean;
}

interface DraftProps<Spec extends Named> extends Props<Spec> {
  draft: Draft<Spec>;
  /** `undefined` discards the draft. */
  setDraft: (draft?: Draft<Spec>) => void;
  /** Keeps the draft for a later visit, or forgets it. */
  keep: (wanted: boolean) => void;
  newest: Answer<Definition>;
}

/** The two views of a draft, each derived from the other if necessary. */
function useViews<Spec extends Named>({ kind, edited, asText, draft, newest }: DraftProps<Spec>) {
  const { file } = draft.base;
  const namespace = edited?.namespace ?? homeNamespace();
  const parse = useCallback(
    (text: string) => parseObject(kind.name, { name: file.name, text }, namespace) as Promise<Spec>,
    [kind, file.name, namespace],
  );
  const unparsed = !asText && !draft.form && !draft.parsed;
  const parsing = useConversion(unparsed ? draft.text : undefined, parse);
  const typed = unparsed && parsing.of === draft.text ? parsing : {};
  const parsed = draft.parsed ?? (typed.error ? undefined : typed.data);
  const form = draft.form ?? (parsed && toForm(kind, parsed));
  const { finish, incomplete } = kind.useResult(form ?? kind.blank(), newest.data);
  // While the form says the same as the text, the text is kept, with its comments.
  const object = draft.form && finish(draft.form, parsed);
  const changed = parsed && equal(object, finish(toForm(kind, parsed), parsed)) ? undefined : object;
  const print = useCallback(
    (json: string) => printObject(kind.name, JSON.parse(json) as Spec, { name: file.name }),
    [kind, file.name],
  );
  const wanted = changed && JSON.stringify(changed);
  const printed = useConversion(wanted, print);
  const text: Answer<string> = wanted ? { data: printed.data ?? draft.text, error: printed.error } : { data: draft.text };
  const upToDate = !wanted || (printed.of === wanted && !printed.error);
  return { namespace, form, parsed, parseError: typed.error, changed, text, upToDate, incomplete: changed ? incomplete : "" };
}

function Workbench<Spec extends Named>(props: DraftProps<Spec>) {
  const { kind, edited, asText, draft, setDraft, keep, newest } = props;
  const { namespace, form, parsed, parseError, changed, text, upToDate, incomplete } = useViews(props);
  const [resets, setResets] = useState(0);
  const [overwritten, setOverwritten] = useState<Overwrites>({});
  const [reveal, setReveal] = useState<Diagnostic>();
  const [saving, setSaving] = useState(false);
  const hasChanges = changed !== undefined || draft.text !== draft.base.file.text;
  useLayoutEffect(() => keep(hasChanges));

  const name = changed ? formFile : (draft.base.file.name ?? "");
  const edits = edited && newest.data && [{ ...edited, revision: newest.data.revision }];
  const { plan, error, request, answered } = usePlan({ name, text: text.data ?? "", variables: "", edits }, namespace);
  const current = upToDate && answered === request;
  const problems = current && !incomplete ? (error?.diagnostics ?? []) : [];

  const replace = (next?: Draft<Spec>, overwrites: Overwrites = {}) => {
    setDraft(next);
    setOverwritten(overwrites);
    setResets((n) => n + 1);
  };
  const deleted = newest.error?.status === 404;
  const outdated = (deleted ? "" : (newest.data?.revision ?? draft.base.revision)) !== draft.base.revision;
  const reapply = async () => {
    if (!newest.data) {
      replace({ ...draft, base: { ...draft.base, revision: "" } });
      return;
    }
    const { draft: next, ...overwrites } = await rebase(kind, draft, { changed, newest: newest.data, asText });
    replace(next, overwrites);
  };
  const change = (fields: Spec, removed?: boolean) => {
    // A removal resets the inputs, which would lose a value that is not part of the form's state yet.
    if (removed && invalidInputs.value > 0) {
      toast(t("Correct the marked fields."));
      return;
    }
    setDraft({ ...draft, parsed, form: { ...form, ...fields } });
    if (removed) setResets(resets + 1);
  };

  const discard = hasChanges && <button onClick={() => replace()}>{t("Discard changes")}</button>;
  const review = (
    <Review
      kind={kind}
      edited={edited}
      revision={draft.base.revision}
      requires={kind.requires(form ?? { ...kind.blank(), namespace })}
      planned={{ plan, error: text.error ?? error, request, current }}
      blocked={invalidInputs.value > 0 ? t("Correct the marked fields.") : incomplete}
      conflict={outdated && <Conflict deleted={deleted} onReapply={reapply} onBusy={setSaving} />}
      overwritten={overwritten}
      actions={discard}
      onReveal={asText ? (place) => setReveal({ ...place }) : undefined}
      saving={saving}
      setSaving={setSaving}
      onSaved={(key) => {
        setDraft();
        keep(false);
        toast(t("Saved."));
        navigate(kind.page(key));
      }}
    />
  );
  if (asText) {
    return (
      <div class="columns workbench">
        <Card title={t("Job file")}>
          <div class="editing" inert={saving}>
            <Await of={upToDate ? text : { error: text.error }}>
              {(shown) => (
                <CodeEditor
                  label={t("Job file")}
                  text={shown}
                  onChange={(typed) => setDraft({ base: draft.base, text: typed })}
                  diagnostics={problems}
                  reveal={reveal}
                />
              )}
            </Await>
          </div>
        </Card>
        {review}
      </div>
    );
  }
  const problemsOf = (block: string) => problems.filter(({ line }) => line > 0 && blockAt(text.data ?? "", line) === block);
  return (
    <div class="columns uneven edit-form">
      <div class="stack" key={`${draft.base.revision} ${resets}`} inert={saving}>
        {parseError ? (
          <>
            <Notice tone="info">{t("The form cannot show your text. The text is kept: correct it as HCL.")}</Notice>
            <Problems of={parseError} />
          </>
        ) : (
          <Await of={{ data: form }}>
            {(spec) =>
              (kind.fits?.(spec) ?? true) ? (
                <kind.Fields spec={spec} change={change} problemsOf={problemsOf} stored={newest.data} />
              ) : (
                <Notice tone="info">{t("This is too large for the form. Edit it as HCL.")}</Notice>
              )
            }
          </Await>
        )}
      </div>
      <div class="stack review">
        {review}
        {!kind.hasSecrets && (
          <Card title={t("Job file")}>
            <pre tabIndex={0} role="group" aria-label={t("Job file")}>
              {text.data}
            </pre>
          </Card>
        )}
      </div>
    </div>
  );
}

/** Until something is changed, the editor follows the stored object. */
export function Editor<Spec extends Named>(props: Props<Spec>) {
  const { kind, edited } = props;
  const address = edited ? definitionApi(edited) : null;
  const job = edited?.kind === "job" ? jobId({ namespace: "", ...edited }) : undefined;
  const answer = useQuery<Definition>(address, { on: job ? ["job"] : ["audit", "pool"], job });
  // The answer from an earlier visit may be outdated.
  const [remembered] = useState(answer.data);
  const newest = answer.data === remembered ? { error: answer.error } : answer;
  const name = `edit ${address ?? kind.name}`;
  const [own, setOwn] = useState(() => loadDraft(name) as Draft<Spec> | undefined);
  const draft = own ?? (!edited || newest.data ? firstDraft(kind, newest.data) : undefined);
  if (!draft || (edited && !newest.data && !newest.error)) return <Await of={newest}>{() => null}</Await>;
  const keep = (wanted: boolean) => keepDraft(name, wanted ? own : undefined, kind.hasSecrets);
  return <Workbench {...props} draft={draft} setDraft={setOwn} keep={keep} newest={newest} />;
}
