// The fields of an action's dialog.

import type { InputHTMLAttributes, SelectHTMLAttributes } from "preact";
import { fromWall, parseTime, utcText, zoneLabel } from "../time/wallclock";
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

type SelectProps = { label: string; hint?: string; options: (readonly [value: string, text: string])[] } & SelectHTMLAttributes;

export const Select = ({ label, hint, options, ...select }: SelectProps) => (
  <label class="field">
    {label}
    <select {...select}>
      {options.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
    {hint && <small>{hint}</small>}
  </label>
);

/** A date and a time in a zone, which the label names because the dialog covers the heading of the page. */
export const TimeField = ({ label, zone, ...input }: CommonProps & { zone: string }) => (
  <Field label={`${label} (${zoneLabel(zone)})`} type="datetime-local" min="1971-01-02T00:00" max="2199-12-31T00:00" {...input} />
);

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
