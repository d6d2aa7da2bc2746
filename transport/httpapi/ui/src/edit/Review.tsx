// Shows what an edit would change, and saves it.

import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { WriteButton } from "../actions/ActionDialog";
import { asApiError, send, type ApiError } from "../api/client";
import { denial, type Right } from "../api/identity";
import { isPassing } from "../api/query";
import type { Diagnostic, Plan } from "../api/schema";
import { Card, Empty, Notice } from "../components/Page";
import { t } from "../i18n/i18n";
import { refresh, writesBlocked } from "../live/live";
import { Diagnostics, hasChanges, PlanView } from "../pages/apply/PlanView";
import { Overwritten } from "./Conflict";
import type { Overwrites } from "./draft";
import { Problems } from "./fields";
import type { KindName, ObjectKey } from "./kind";
import { creates, isNamed, onlyObject } from "./objects";

interface Props {
  kind: { name: KindName };
  edited?: ObjectKey;
  /** The revision on which the edit is based. */
  revision: string;
  requires: Right;
  /** `request` identifies the draft, and `current` is true if the plan or the error belongs to it. */
  planned: { plan?: Plan; error?: ApiError; request: string; current: boolean };
  /** Why the draft cannot be saved, whatever the plan says. */
  blocked: string;
  /** Replaces the plan if the stored object has changed. */
  conflict: ComponentChildren;
  overwritten: Overwrites;
  actions: ComponentChildren;
  /** Missing if the job file is not being edited. */
  onReveal?: (place: Diagnostic) => void;
  saving: boolean;
  setSaving: (saving: boolean) => void;
  onSaved: (key: ObjectKey) => void;
}

/** The object that a plan would save, unless it has several. It differs from the edited object if the text has a new name. */
function targetOf({ kind, edited, revision, planned: { plan } }: Props): (ObjectKey & { revision: string }) | undefined {
  const object = plan?.apply && onlyObject(plan.apply, kind.name);
  if (edited && object && isNamed(object, edited)) return { ...edited, revision };
  return object && { kind: kind.name, namespace: object.namespace, name: object.name ?? "", revision: "" };
}

export function Review(props: Props) {
  const { edited, planned, blocked, conflict, overwritten, onReveal, saving, setSaving, onSaved } = props;
  const { plan, error, current } = planned;
  const [failed, setFailed] = useState<ApiError>();
  const target = targetOf(props);
  const save = () => {
    if (!plan || !target) return;
    setFailed(undefined);
    setSaving(true);
    void send("PUT", "/v1/jobs", { ...plan.apply, edits: [target] })
      .then(
        () => onSaved(target),
        (failure: unknown) => setFailed(asApiError(failure)),
      )
      .finally(() => {
        setSaving(false);
        refresh();
      });
  };
  // A Save whose response was lost has succeeded if the cluster now has exactly what was sent.
  const sent = JSON.stringify([plan?.apply?.jobs, plan?.apply?.receivers, plan?.apply?.pools, plan?.apply?.calendars]);
  const [lastSent, setLastSent] = useState("");
  const stored = current && plan && !hasChanges(plan) && failed && isPassing(failed) && sent === lastSent;
  useEffect(() => {
    if (stored && target) onSaved(target);
  });

  // Saving under another name would leave the stored object in place, and a job would then run twice.
  const renamed = edited && props.revision !== "" && target && !isNamed(target, edited);
  const taken = plan && target?.revision === "" && !creates(plan, target);
  const hint =
    blocked ||
    (renamed ? t("The name cannot be changed here. To make a copy, paste this text on the Apply page.") : "") ||
    (taken ? t("This name is already in use. Choose another name.") : "") ||
    (plan && !target ? t("The text must declare this object and nothing else.") : "");
  const denied = denial(props.requires);
  const button = (
    <WriteButton
      class="primary save"
      off={!current || !plan || !hasChanges(plan) || hint !== "" || !!conflict || saving}
      denied={denied}
      onClick={() => {
        setLastSent(sent);
        save();
      }}
    >
      {t("Save")}
    </WriteButton>
  );
  const details = hint ? (
    <Empty>{hint}</Empty>
  ) : error ? (
    onReveal ? (
      <Diagnostics error={error} onReveal={onReveal} />
    ) : (
      <Problems of={error} />
    )
  ) : (
    plan && <PlanView plan={plan} />
  );
  return (
    <Card title={t("Planned changes")} actions={[props.actions, button]}>
      <div class="plan" tabIndex={0} role="group" aria-label={t("Planned changes")} aria-busy={!current && !conflict}>
        {writesBlocked.value && <Notice tone="warn">{writesBlocked.value}</Notice>}
        {denied && <Notice tone="info">{denied}</Notice>}
        {failed && (failed.status !== 409 || !(conflict || taken)) && <Notice tone="bad">{failed.message}</Notice>}
        <Overwritten {...overwritten} />
        {conflict || details}
      </div>
    </Card>
  );
}
