// The fields of an action's dialog.

import type { InputHTMLAttributes, SelectHTMLAttributes } from "preact";
import { fromWall, minute, parseTime, second, utcText, wallText, zoneLabel } from "../time/wallclock";
import { field } from "./ActionDialog";

type FieldProps = { label: string; hint?: string } & InputHTMLAttributes;

export const Field = ({ label, hint, ...input }: FieldProps) => (
  <label class="field">
    {label}
    <input autocomplete="off" {...input} />
    {hint && <small>{hint}</small>}
  </label>
);

/** The attributes that inputs of every type have. */
type CommonProps = Omit<FieldProps, "type" | "role" | "list">;

export const Check = ({ label, type = "checkbox", ...input }: CommonProps & { type?: "checkbox" | "radio" }) => (
  <label class="check">
    <input type={type} {...input} />
    {label}
  </label>
);

type SelectProps = SelectHTMLAttributes & {
  label: string;
  hint?: string;
  options: (readonly [value: string, text: string])[];
  /** The value that is chosen at first. The default is the first option. */
  initial?: string;
};

export const Select = ({ label, hint, options, initial, ...select }: SelectProps) => (
  <label class="field">
    {label}
    <select {...select}>
      {options.map(([value, text]) => (
        <option key={value} value={value} selected={value === initial || undefined}>
          {text}
        </option>
      ))}
    </select>
    {hint && <small>{hint}</small>}
  </label>
);

/** A date and a time in a zone, which the label names because the dialog covers the heading of the page. */
export function TimeField({ label, zone, initial, ...input }: CommonProps & { zone: string; initial?: number }) {
  // Rounding up keeps the same whole seconds in a period, which includes its start but not its end.
  const time = initial ? Math.ceil(initial / second) * second : 0;
  return (
    <Field
      label={`${label} (${zoneLabel(zone)})`}
      type="datetime-local"
      min="1971-01-02T00:00"
      max="2199-12-31T00:00"
      step={time % minute === 0 ? undefined : 1}
      defaultValue={time ? wallText(time, zone).slice(0, 19) : undefined}
      {...input}
    />
  );
}

/** The value of a TimeField in UTC, or undefined if it is empty. */
export function timeField(form: FormData, name: string, zone: string): string | undefined {
  const wall = parseTime(`${field(form, name)}Z`, 0);
  return wall ? utcText(fromWall(wall, zone)) : undefined;
}

/** The value of a field without surrounding spaces, or undefined if it is empty. */
export const optionalField = (form: FormData, name: string) => field(form, name).trim() || undefined;

/** The values of a field that are separated by commas. */
export const listField = (form: FormData, name: string) =>
  field(form, name)
    .split(/[,，]/)
    .map((value) => value.trim())
    .filter(Boolean);
