// Every change goes through one dialog: it names what will be done to what, and keeps what failed in sight.

import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ApiError, asApiError } from "../api/client";
import { denial, type Right } from "../api/identity";
import { Dialog } from "../components/Dialog";
import { Icon, type IconName } from "../components/Icon";
import { Notice } from "../components/Page";
import type { Selection } from "../components/selection";
import { toast } from "../components/Toasts";
import { t } from "../i18n/i18n";
import { refresh, writesBlocked } from "../live/live";

export interface Target {
  /** Empty if the action creates the target, and its name is entered in the dialog. */
  name: string;
  requires: Right;
  /** Makes the change, with what was entered into the fields of the action. If it resolves to a text, the confirmation has that. */
  perform: (form: FormData) => Promise<unknown>;
}

export interface Action {
  /** On the button, and the title of the dialog. */
  verb: string;
  icon?: IconName;
  /** It ends work, or cannot be undone. */
  dangerous?: boolean;
  /** What will happen, and fields to fill in. */
  body?: ComponentChildren;
  targets: Target[];
  /** Describes the effect, if each target resolves to the number of objects that it has changed. `n` is their sum. */
  effect?: (n: number) => string;
  /** Called when it has been done to any of them: a second press must not do it to those again. */
  onDone?: () => void;
  /** After a refusal with this reason, the dialog offers a checkbox with the name "anyway". */
  override?: { reason: string; label: string };
}

/** The rows of a list to which an action is applied. */
type Selected = Pick<Selection<unknown>, "rows" | "status" | "clear">;

interface Request extends Action {
  /** The number of targets that were left out because the caller may not change them. */
  denied: number;
  /** The number of selected rows, including those to which the action does not apply. */
  selected?: number;
  /** More rows match the filter than could be selected. */
  truncated?: boolean;
}

/** The action in the dialog. */
const asked = signal<Request | null>(null);

interface ButtonProps {
  action: Action;
  primary?: boolean;
  shortcut?: string;
  selection?: Selected;
}

interface WriteProps {
  onClick: () => void;
  class?: string;
  shortcut?: string;
  /** There is nothing to do. */
  off?: boolean;
  /** Why the caller may not make the change. */
  denied?: string;
  children: ComponentChildren;
}

/** A button that is off, with the reason, while the cluster takes no changes or the caller lacks the right. */
export function WriteButton({ onClick, class: kind, shortcut, off = false, denied = "", children }: WriteProps) {
  const blocked = denied || writesBlocked.value;
  const press = () => {
    if (blocked) toast(blocked);
    else if (!off) onClick();
  };
  return (
    <button
      type="button"
      class={kind}
      data-key={shortcut}
      aria-disabled={off || blocked !== ""}
      title={blocked || undefined}
      onClick={press}
    >
      {children}
    </button>
  );
}

/** Opens the dialog for an action. There is no button unless the caller may change at least one of its targets. */
export function ActionButton({ action, primary, shortcut, selection }: ButtonProps) {
  const targets = action.targets.filter((target) => !denial(target.requires));
  if (targets.length === 0) return null;
  const bulk = selection && {
    selected: selection.rows.length,
    truncated: selection.status === "truncated",
    onDone: selection.clear,
  };
  return (
    <WriteButton
      class={primary ? "primary" : undefined}
      shortcut={shortcut}
      onClick={() => (asked.value = { ...action, ...bulk, targets, denied: action.targets.length - targets.length })}
    >
      {action.icon && <Icon name={action.icon} />}
      {action.verb}
    </WriteButton>
  );
}

/** A browser has six connections to the node, and the page must stay live meanwhile. */
const atOnce = 3;
/** How many targets, and how many different failures, the dialog lists. */
const maxNamed = 60;
const maxFailures = 3;

type Failures = Map<Target, ApiError>;

/** Works through the targets for as long as the dialog is open. */
async function performAll(
  action: Action,
  targets: Target[],
  form: FormData,
  onProgress: (left: number, result: unknown) => void,
): Promise<Failures> {
  const failures: Failures = new Map();
  const queue = [...targets];
  const work = async () => {
    for (let target; asked.value === action && (target = queue.shift());) {
      let result: unknown;
      try {
        result = await target.perform(form);
      } catch (error) {
        failures.set(target, asApiError(error));
      }
      onProgress(queue.length, result);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  for (const target of queue) failures.set(target, new ApiError(t("Not attempted, because the dialog was closed.")));
  return failures;
}

const truncatedText = (n: number) =>
  t("Only the first {n} matching rows were selected. Narrow the filter for the others.", { n });

/** Reports an action that has succeeded for all of its targets. `changed` is the sum of their results. */
function doneText({ verb, targets, denied, selected, truncated, effect }: Request, changed: number, note: string): string {
  const total = selected ?? targets.length + denied;
  const done =
    selected === undefined && total === 1
      ? t("{action}: done.", { action: verb })
      : t("{action}: done for {n} of {total}.", { action: verb, n: targets.length, total });
  return [done, effect?.(changed), note, truncated && truncatedText(total)].filter(Boolean).join(" ");
}

/** Explains why the action has fewer targets than the person may expect. */
function LeftOut({ action: { targets, denied, selected = 0, truncated } }: { action: Request }) {
  const unaffected = selected - targets.length - denied;
  return (
    <>
      {truncated && <Notice tone="warn">{truncatedText(selected)}</Notice>}
      {unaffected > 0 && (
        <Notice tone="info">{t("Selected rows to which this does not apply are left out: {n}.", { n: unaffected })}</Notice>
      )}
      {denied > 0 && <Notice tone="info">{t("Selected rows that you may not change are left out: {n}.", { n: denied })}</Notice>}
    </>
  );
}

function TargetCount({ left, total }: { left: number; total: number }) {
  return (
    <p class="target-count">
      <strong>
        {left < total
          ? t("Done for {done} of {total}. Remaining: {n}.", { done: total - left, total, n: left })
          : t("This applies to the {n} items listed below.", { n: total })}
      </strong>
    </p>
  );
}

function Names({ of: targets }: { of: Target[] }) {
  return (
    <p class="targets" hidden={!targets[0]?.name}>
      {targets.slice(0, maxNamed).map(({ name }, i) => (
        <span key={i} class="tag">
          {name}
        </span>
      ))}
      {targets.length > maxNamed && t("and {n} more", { n: targets.length - maxNamed })}
    </p>
  );
}

/** Shows each message once, however many targets have failed with it. `named` adds the first of those targets. */
function FailureNotice({ failures, named }: { failures: Failures; named: boolean }) {
  if (failures.size === 0) return null;
  const groups = [...Map.groupBy(failures.keys(), (target) => failures.get(target)?.message)];
  const others = groups.slice(maxFailures).flatMap(([, targets]) => targets);
  const label = ([first, ...rest]: Target[]) =>
    [first?.name, rest.length > 0 && t("and {n} more", { n: rest.length })].filter(Boolean).join(" ");
  return (
    <Notice tone="bad">
      {groups.slice(0, maxFailures).map(([message, targets]) => (
        <p key={message}>
          {named && <strong>{label(targets)}: </strong>}
          {message}
        </p>
      ))}
      {others.length > 0 && <p>{t("Other failures: {n}.", { n: others.length })}</p>}
    </Notice>
  );
}

function Form({ action }: { action: Request }) {
  const changed = useRef(0);
  const [failures, setFailures] = useState<Failures>(new Map());
  const [left, setLeft] = useState<number>();
  const targets = failures.size > 0 ? [...failures.keys()] : action.targets;
  const close = () => (asked.value = null);
  const submit = async (form: FormData) => {
    setLeft(targets.length);
    let note = "";
    const failed = await performAll(action, targets, form, (remaining, result) => {
      if (typeof result === "number") changed.current += result;
      if (typeof result === "string") note = result;
      setLeft(remaining);
    });
    const [firstFailure] = failed.values();
    refresh();
    setLeft(undefined);
    setFailures(failed);
    if (failed.size < targets.length) action.onDone?.();
    if (firstFailure === undefined) {
      if (asked.value === action) close();
      toast(doneText(action, changed.current, note));
    } else if (asked.value !== action) {
      toast(
        `${t("{action}: {n} of {total} not done.", { action: action.verb, n: failed.size, total: targets.length })} ${firstFailure.message}`,
      );
    }
  };
  const element = useRef<HTMLFormElement>(null);
  // In a long form, a failure would appear below the visible part.
  useLayoutEffect(() => {
    if (failures.size === 0) return;
    element.current?.querySelector(":scope > .notice.bad")?.scrollIntoView({ block: "nearest" });
    element.current?.dispatchEvent(new Event("input")); // repeats the preview, which may have a new question
  }, [failures]);
  // Many names come last, so that they do not push the fields and the messages out of sight.
  const isBulk = action.targets.length > 1;
  const off = left !== undefined || writesBlocked.value !== "";
  return (
    <Dialog title={action.verb} onClose={close}>
      <form
        ref={element}
        onSubmit={(event) => {
          event.preventDefault();
          const awaitsPreview = event.currentTarget.querySelector("[aria-busy=true] .question input:checked");
          if (!off && !awaitsPreview) void submit(new FormData(event.currentTarget));
        }}
      >
        {isBulk ? <TargetCount left={targets.length} total={action.targets.length} /> : <Names of={targets} />}
        <LeftOut action={action} />
        {action.body}
        <FailureNotice failures={failures} named={isBulk} />
        {action.override && [...failures.values()].some(({ reason }) => reason === action.override?.reason) && (
          <label class="check">
            <input type="checkbox" name="anyway" />
            {action.override.label}
          </label>
        )}
        {writesBlocked.value && <Notice tone="warn">{writesBlocked.value}</Notice>}
        {isBulk && <Names of={targets} />}
        <div class="actions">
          {!!left && targets.length > 1 && <span class="muted">{t("{n} remaining", { n: left })}</span>}
          <button type="button" autofocus={action.dangerous} onClick={close}>
            {t("Close")}
          </button>
          <button type="submit" autofocus class={action.dangerous ? "danger" : "primary"} aria-disabled={off}>
            {failures.size > 0 ? t("Try again") : action.verb}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

export function ActionDialog() {
  return asked.value && <Form action={asked.value} />;
}

/** What can be done with the rows that are selected. */
export function BulkActions({ selection, actions }: { selection: Selected; actions: Action[] }) {
  if (selection.status === "loading") {
    return (
      <span class="muted" aria-busy>
        {t("Loading…")}
      </span>
    );
  }
  if (selection.rows.length === 0) return null;
  const denials = actions.flatMap(({ targets }) => targets.map(({ requires }) => denial(requires)));
  return (
    <>
      <span class="muted" role="status">
        {selection.status === "truncated"
          ? t("The first {n} selected", { n: selection.rows.length })
          : t("{n} selected", { n: selection.rows.length })}
      </span>
      {denials.length > 0 && denials.every(Boolean) && <span class="muted">{denials[0]}</span>}
      {actions.map((action) => (
        <ActionButton key={action.verb} action={action} selection={selection} />
      ))}
    </>
  );
}

/** The text of a field. */
export function field(form: FormData, name: string): string {
  const value = form.get(name);
  return typeof value === "string" ? value : "";
}
