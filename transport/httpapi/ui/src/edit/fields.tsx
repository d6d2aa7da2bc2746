// The inputs that forms are made of. An input that is changed and changed back restores the exact value that it began with.

import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useState } from "preact/hooks";
import { Check as PlainCheck, Select as PlainSelect } from "../actions/fields";
import { ApiError } from "../api/client";
import type { Diagnostic } from "../api/schema";
import { Notice } from "../components/Page";
import { t } from "../i18n/i18n";
import { dateText } from "../time/format";
import { apiDuration } from "../time/typedDuration";
import { parseDuration } from "../time/wallclock";
import type { FormProps, Named } from "./kind";
import { splitList, toggled } from "./lists";
import { equal } from "./merge";

/**
 * Several values can look the same in a form, such as an omitted value and its default. The returned function replaces a
 * value that looks like the component's first value with that first value.
 */
export function useRestored<T>(value: T, look: (value: T) => unknown): (next: T) => T {
  const [first] = useState(() => value);
  return (next) => (equal(look(next), look(first)) ? first : next);
}

export interface InputProps<Value = string | undefined> {
  label: string;
  name: string;
  value: Value;
  onChange: (value: Value | string) => void;
  hint?: string;
  /** Why the value cannot become part of the job. The form cannot be saved meanwhile. */
  error?: string;
  placeholder?: string;
  type?: "text" | "time" | "number";
  inputMode?: "numeric";
  list?: string;
  /** A text area for code, with at least this many lines. */
  rows?: number;
  wide?: boolean;
  readOnly?: boolean;
  /** Hides the text while it is typed. */
  masked?: boolean;
}

/** The number of inputs that show an error. */
export const invalidInputs = signal(0);

function useInvalid(invalid: boolean): void {
  useLayoutEffect(() => {
    if (!invalid) return;
    invalidInputs.value++;
    return () => {
      invalidInputs.value--;
    };
  }, [invalid]);
}

export function Input<Value extends string | null | undefined>(props: InputProps<Value>) {
  const { label, value, onChange, error, hint = error, rows: wantedRows, wide, masked, type = "text", ...rest } = props;
  const id = useId();
  const restored = useRestored<Value | string>(value, (text) => text?.replace(/\r\n?/g, "\n") ?? "");
  // An input element would drop line breaks.
  const [hasLines] = useState(/[\r\n]/.test(value ?? ""));
  const rows = wantedRows ?? (hasLines ? 1 : undefined);
  const invalid = error !== undefined;
  useInvalid(invalid);
  const shared = {
    ...rest,
    id,
    value: value ?? "",
    spellcheck: false,
    autocomplete: "off",
    autocapitalize: "off" as const,
    "aria-invalid": invalid,
    "aria-describedby": hint && `${id}-hint`,
    onInput: (event: { currentTarget: { value: string } }) => onChange(restored(event.currentTarget.value)),
  };
  return (
    <div class={(wide ?? rows) ? "field wide" : "field"}>
      <label for={id}>{label}</label>
      {rows ? (
        <textarea {...shared} class="mono" rows={Math.min(20, Math.max(rows, shared.value.split("\n").length))} />
      ) : (
        <input {...shared} type={type} class={masked ? "masked" : undefined} />
      )}
      {hint && <small id={`${id}-hint`}>{hint}</small>}
    </div>
  );
}

type Typed<Value> = Omit<InputProps, "value" | "onChange"> & { value?: Value; onChange: (value?: Value) => void };

/** Edits a list whose items are separated by commas. */
export function ListInput({ value, onChange, ...input }: Typed<string[]>) {
  const [first = []] = useState(value);
  const [typed, setTyped] = useState(first.join(", "));
  const restored = useRestored(value, (list = []) => list);
  const type = (text: string) => {
    setTyped(text);
    onChange(restored(splitList(text, first)));
  };
  return <Input {...input} value={typed} onChange={type} />;
}

/** Edits a whole number. An empty field means that it is not set. */
export function NumberInput({ value, onChange, hint, ...input }: Typed<number>) {
  const [typed, setTyped] = useState(value?.toString() ?? "");
  const isWhole = (text: string) => /^\s*\d{0,15}\s*$/.test(text);
  const type = (text: string) => {
    setTyped(text);
    if (isWhole(text)) onChange(text.trim() ? Number(text) : undefined);
  };
  const error = isWhole(typed) ? undefined : t("Enter a whole number.");
  return <Input {...input} inputMode="numeric" error={error} hint={error ?? hint} value={typed} onChange={type} />;
}

/** The name and the namespace of an object. Only those of a new object can be changed. */
export const NameFields = ({ spec, change, stored }: Pick<FormProps<Named>, "spec" | "change" | "stored">) => (
  <>
    <Input label={t("Name")} name="name" readOnly={!!stored} value={spec.name} onChange={(name) => change({ name })} />
    <Input
      label={t("Namespace")}
      name="namespace"
      readOnly={!!stored}
      value={spec.namespace}
      onChange={(namespace) => change({ namespace })}
    />
  </>
);

interface SelectProps {
  label: string;
  name: string;
  value: string;
  options: Record<string, string>;
  onChange: (value: string) => void;
}

/** A value that is not among the options is offered too, so that it is not lost. */
export function Select({ label, name, value, options, onChange }: SelectProps) {
  const [first] = useState(value);
  const unknown = [...new Set([first, value])].filter((one) => !Object.hasOwn(options, one));
  const all = [...Object.entries(options), ...unknown.map((one) => [one, one] as const)];
  return <PlainSelect label={label} name={name} value={value} options={all} onChange={(e) => onChange(e.currentTarget.value)} />;
}

interface CheckProps {
  label: string;
  checked?: boolean;
  onChange: (checked: boolean) => void;
}

export function Check({ label, checked = false, onChange }: CheckProps) {
  return <PlainCheck label={label} checked={checked} onChange={(event) => onChange(event.currentTarget.checked)} />;
}

export function Checks({ label, children }: { label: string; children: ComponentChildren }) {
  return (
    <div class="field wide" role="group" aria-label={label}>
      {label}
      <div class="checks">{children}</div>
    </div>
  );
}

interface CheckListProps {
  label: string;
  options: [value: string, label: string][];
  value?: string[];
  onChange: (value?: string[]) => void;
}

/** Edits a list whose order does not matter. Values that are not among the options stay in it. */
export function CheckList({ label, options, value, onChange }: CheckListProps) {
  const restored = useRestored(value, (list = []) => list.toSorted());
  return (
    <Checks label={label}>
      {options.map(([item, text], i) => (
        <Check
          key={i}
          label={text}
          checked={value?.includes(item)}
          onChange={(on) => onChange(restored(toggled(value, item, on)))}
        />
      ))}
    </Checks>
  );
}

/** The short name of a day of the week. Monday is 0, and the year 2024 began on a Monday. */
export const weekdayLabel = (day: number) => dateText(`2024-01-0${day + 1}`, { weekday: "short" });

const secondsIn = [86_400, 3600, 60, 1];

interface DurationProps {
  label: string;
  name: string;
  value?: string;
  placeholder?: string;
  onChange: (value?: string) => void;
}

/** The duration that an amount stands for, "" if it is empty or zero, and undefined if it is invalid. It may name its own unit. */
function durationOf(amount: string, unit: number): string | undefined {
  if (!/^\s*(\d+\.?\d*|\.\d+)?\s*$/.test(amount)) return apiDuration(amount);
  return Number(amount) ? `${(Number(amount) * unit).toFixed(3)}s` : "";
}

/** Edits a duration as a number and a unit. An empty number means that the duration is not set. */
export function Duration({ label, name, value, placeholder, onChange }: DurationProps) {
  const [{ amount, unit }, setTyped] = useState(() => {
    const seconds = parseDuration(value ?? "") / 1000;
    const unit = seconds ? (secondsIn.find((size) => seconds % size === 0) ?? 1) : 60;
    return { amount: seconds ? String(seconds / unit) : "", unit };
  });
  const restored = useRestored(value, (text = "") => Math.round(parseDuration(text)) || 0);
  const type = (amount: string, unit: number) => {
    setTyped({ amount, unit });
    const duration = durationOf(amount, unit);
    if (duration !== undefined) onChange(restored(duration || undefined));
  };
  const invalid = durationOf(amount, unit) === undefined;
  useInvalid(invalid);
  const units = [t("days"), t("hours"), t("minutes"), t("seconds")];
  return (
    <div class="field">
      {label}
      <div class="amount">
        <input
          inputMode="decimal"
          autocomplete="off"
          name={name}
          aria-invalid={invalid}
          aria-label={label}
          placeholder={placeholder}
          value={amount}
          onInput={(event) => type(event.currentTarget.value, unit)}
        />
        <select
          name={`${name}-unit`}
          aria-label={t("Unit of: {field}", { field: label })}
          value={unit}
          onChange={(event) => type(amount, Number(event.currentTarget.value))}
        >
          {secondsIn.map((size, i) => (
            <option key={size} value={size}>
              {units[i]}
            </option>
          ))}
        </select>
      </div>
      {invalid && <small>{t("Enter a number, and choose its unit.")}</small>}
    </div>
  );
}

/** The problems of a draft, without their lines, which a form does not have. */
export function Problems({ of }: { of: ApiError | Diagnostic[] }) {
  if (of instanceof ApiError && of.diagnostics.length === 0) return <Notice tone="bad">{of.message}</Notice>;
  const diagnostics = of instanceof ApiError ? of.diagnostics : of;
  return (
    <>
      {[...new Map(diagnostics.map(({ summary, detail, warning }) => [detail || summary, warning]))].map(([message, warning]) => (
        <Notice key={message} tone={warning ? "warn" : "bad"}>
          <span lang="en">{message}</span>
        </Notice>
      ))}
    </>
  );
}

interface ItemProps {
  title: string;
  problems?: Diagnostic[];
  onRemove?: () => void;
  children: ComponentChildren;
}

/** The fields of one block of the job file. */
export function Item({ title, problems = [], onRemove, children }: ItemProps) {
  return (
    <div class="item" role="group" aria-label={title}>
      {children}
      <Problems of={problems} />
      {onRemove && (
        <button type="button" class="link remove" aria-label={`${t("Remove")} ${title}`} onClick={onRemove}>
          {t("Remove")}
        </button>
      )}
    </div>
  );
}
