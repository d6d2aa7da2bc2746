// The inputs that the sections of the form are made of.

import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useState } from "preact/hooks";
import { Check as PlainCheck, Select as PlainSelect } from "../../actions/fields";
import type { Diagnostic } from "../../api/schema";
import { Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { parseDuration } from "../../time/wallclock";
import type { JobSpec } from "./draft";
import { splitList } from "./spec";
import { storedText } from "./templates";

export interface SectionProps {
  spec: JobSpec;
  /** `removed` must be set if an item of a list was removed, because inputs keep state by their position. */
  change: (change: JobSpec, removed?: boolean) => void;
  /** The problems of a block of the job file, such as "task 0". */
  problemsOf: (block: string) => Diagnostic[];
}

interface InputProps {
  label: string;
  name: string;
  value?: string | null;
  onChange: (value: string) => void;
  hint?: string;
  /** Why the value cannot become part of the job. The form cannot be saved meanwhile. */
  error?: string;
  placeholder?: string;
  type?: "text" | "time" | "number";
  list?: string;
  /** A text area for code, with at least this many lines. */
  rows?: number;
  wide?: boolean;
  readOnly?: boolean;
}

/** The number of inputs that show an error. */
export const invalidInputs = signal(0);

export function Input({ label, value, onChange, error, hint = error, rows, wide, type = "text", ...rest }: InputProps) {
  const id = useId();
  const invalid = error !== undefined;
  useLayoutEffect(() => {
    if (!invalid) return;
    invalidInputs.value++;
    return () => {
      invalidInputs.value--;
    };
  }, [invalid]);
  const shared = {
    ...rest,
    id,
    value: value ?? "",
    spellcheck: false,
    autocomplete: "off",
    autocapitalize: "off" as const,
    "aria-invalid": invalid,
    "aria-describedby": hint && `${id}-hint`,
    onInput: (event: { currentTarget: { value: string } }) => onChange(event.currentTarget.value),
  };
  return (
    <div class={(wide ?? rows) ? "field wide" : "field"}>
      <label for={id}>{label}</label>
      {rows ? (
        <textarea {...shared} class="mono" rows={Math.min(20, Math.max(rows, shared.value.split("\n").length))} />
      ) : (
        <input {...shared} type={type} />
      )}
      {hint && <small id={`${id}-hint`}>{hint}</small>}
    </div>
  );
}

type ListProps = Omit<InputProps, "value" | "onChange"> & { value?: string[]; onChange: (value: string[]) => void };

/** Edits a list whose items are separated by commas. */
export function ListInput({ value = [], onChange, ...input }: ListProps) {
  const [typed, setTyped] = useState(value.join(", "));
  const type = (text: string) => {
    setTyped(text);
    onChange(splitList(text));
  };
  return <Input {...input} value={typed} onChange={type} />;
}

/** Edits a string of a task that accepts references. */
export function TaskText({ script = false, rows, error, ...input }: InputProps & { script?: boolean }) {
  const typed = input.value ?? "";
  const unclosed = storedText(typed, script) === undefined;
  return (
    <Input
      {...input}
      // An input element would drop line breaks.
      rows={rows ?? (typed.includes("\n") ? 1 : undefined)}
      error={unclosed ? t("Close the reference with }, or write $${ for the characters themselves.") : error}
    />
  );
}

interface SelectProps {
  label: string;
  name: string;
  value: string;
  options: Record<string, string>;
  onChange: (value: string) => void;
}

/** A value that is not among the options is offered too, so that it is not lost. */
export function Select({ label, name, value, options, onChange }: SelectProps) {
  const all = Object.entries(value in options ? options : { ...options, [value]: value });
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

const secondsIn = [86_400, 3600, 60, 1];

interface DurationProps {
  label: string;
  name: string;
  value?: string;
  placeholder?: string;
  onChange: (value?: string) => void;
}

/** Edits a duration as a number and a unit. An empty number means that the duration is not set. */
export function Duration({ label, name, value, placeholder, onChange }: DurationProps) {
  const [{ amount, unit }, setTyped] = useState(() => {
    const seconds = parseDuration(value ?? "") / 1000;
    const unit = seconds ? (secondsIn.find((size) => seconds % size === 0) ?? 1) : 60;
    return { amount: seconds ? String(seconds / unit) : "", unit };
  });
  const type = (amount: string, unit: number) => {
    setTyped({ amount, unit });
    onChange(Number(amount) ? `${(Number(amount) * unit).toFixed(3)}s` : undefined);
  };
  const units = [t("days"), t("hours"), t("minutes"), t("seconds")];
  return (
    <div class="field">
      {label}
      <div class="amount">
        <input
          type="number"
          name={name}
          min={0}
          step="any"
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
    </div>
  );
}

export function Problems({ of }: { of: Diagnostic[] }) {
  return (
    <>
      {[...new Map(of.map(({ summary, detail, warning }) => [detail || summary, warning]))].map(([message, warning]) => (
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
