// Shows the job file and the plan of the form, and saves them. Nothing is written before Save.

import { useEffect, useState } from "preact/hooks";
import { WriteButton } from "../../actions/ActionDialog";
import { asApiError, type ApiError } from "../../api/client";
import { denial } from "../../api/identity";
import { isPassing, retryAfter } from "../../api/query";
import type { Plan } from "../../api/schema";
import { Card, Empty, Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { refresh } from "../../live/live";
import { usePlan } from "../apply/plan";
import { hasChanges, PlanView } from "../apply/PlanView";
import { applyPlan, formFile, printJob } from "../apply/source";
import type { JobSpec } from "./draft";
import { Problems } from "./fields";

export interface Reviewed {
  /** The job file that was last generated. */
  text: string;
  plan?: Plan;
  error?: ApiError;
  /** Whether the plan and the error belong to the present state of the form. */
  current: boolean;
}

/** Milliseconds for which typing has to pause before the job file is generated. */
const printAfter = 100;

/** Generates the job file for a spec, and plans it. */
export function useReview(spec: JobSpec): Reviewed {
  const wanted = JSON.stringify(spec);
  const [printed, setPrinted] = useState<{ of: string; text: string; error?: ApiError }>({ of: "", text: "" });
  useEffect(() => {
    let outdated = false;
    const print = () =>
      void printJob(JSON.parse(wanted) as JobSpec).then(
        (text) => outdated || setPrinted({ of: wanted, text }),
        (failure: unknown) => {
          if (outdated) return;
          setPrinted((old) => ({ ...old, of: wanted, error: asApiError(failure) }));
          if (isPassing(asApiError(failure))) timer = setTimeout(print, retryAfter);
        },
      );
    let timer = setTimeout(print, printAfter);
    return () => {
      outdated = true;
      clearTimeout(timer);
    };
  }, [wanted]);
  const { plan, error, request, answered } = usePlan({ name: formFile, text: printed.text, variables: "" }, "");
  if (printed.error) return { text: printed.text, error: printed.error, current: printed.of === wanted };
  return { text: printed.text, plan, error, current: printed.of === wanted && answered === request };
}

interface Props {
  spec: JobSpec;
  reviewed: Reviewed;
  /** The version that the form was opened with; 0 for a new job. */
  base: number;
  /** Why the form cannot be saved, whatever the plan says. */
  blocked: string;
  onSaved: () => void;
  /** Missing while the form has no changes. */
  onDiscard?: () => void;
}

export function Review({
  spec: { namespace = "" },
  reviewed: { text, plan, error, current },
  base,
  blocked,
  onSaved,
  onDiscard,
}: Props) {
  const [saving, setSaving] = useState<{ busy?: boolean; error?: string }>({});
  const planned = plan?.jobs[0];
  const taken = base === 0 && planned !== undefined && planned.action !== "create";
  const hint = blocked || (taken ? t("A job with this name already exists. Choose another name.") : "");
  const save = async () => {
    if (!plan || !planned) return;
    setSaving({ busy: true });
    await applyPlan(plan, [{ job: planned.job, version: base }]);
    refresh();
    onSaved();
  };
  const button = (
    <WriteButton
      class="primary save"
      off={!current || !plan || !hasChanges(plan) || hint !== "" || saving.busy}
      denied={denial({ to: "apply", namespace })}
      onClick={() => void save().catch((failure: unknown) => setSaving({ error: asApiError(failure).message }))}
    >
      {t("Save")}
    </WriteButton>
  );
  return (
    <div class="stack review">
      <Card title={t("Planned changes")} actions={button}>
        <div class="plan" tabIndex={0} role="group" aria-label={t("Planned changes")} aria-busy={!current}>
          {saving.error && <Notice tone="bad">{saving.error}</Notice>}
          {hint && <Empty>{hint}</Empty>}
          {!hint &&
            error &&
            (error.diagnostics.length > 0 ? <Problems of={error.diagnostics} /> : <Notice tone="bad">{error.message}</Notice>)}
          {!hint && plan && <PlanView plan={plan} />}
        </div>
      </Card>
      <Card title={t("Job file")} actions={onDiscard && <button onClick={onDiscard}>{t("Discard changes")}</button>}>
        <pre tabIndex={0} role="group" aria-label={t("Job file")}>
          {text}
        </pre>
      </Card>
    </div>
  );
}
