// Controls whose value is a parameter of the address.

import type { ComponentChildren } from "preact";
import { inventory, rememberNamespace } from "../api/inventory";
import { t, word } from "../i18n/i18n";
import { navigate, param, params, replaceParams, withParams } from "../router";
import type { Params } from "../urls";
import { Icon } from "./Icon";

/** Another filter makes another list, which is shown from its top. */
export const fromTheTop = { row: null, page: null, notifications: null, executors: null, open: null, at: null };

export const filtered = (changes: Params) => withParams({ ...fromTheTop, ...changes });

export function Filters({ children }: { children: ComponentChildren }) {
  return (
    <div class="filters" role="search">
      {children}
    </div>
  );
}

export function TextFilter({ name, label, main }: { name: string; label: string; main?: boolean }) {
  return (
    <input
      type="search"
      name={name}
      class={main ? "main" : ""}
      data-key={main ? "/" : undefined}
      aria-label={label}
      placeholder={label}
      spellcheck={false}
      autocomplete="off"
      value={params(name).join(" ")}
      onInput={(event) => replaceParams({ ...fromTheTop, [name]: event.currentTarget.value })}
    />
  );
}

/** Chooses among words of the API. `all` is the text of the choice that does not filter. */
export function WordFilter({ name, label, all, words }: { name: string; label: string; all: string; words: readonly string[] }) {
  const value = param(name);
  const options = value && !words.includes(value) ? [...words, value] : words;
  return (
    <select
      name={name}
      aria-label={label}
      value={value}
      onChange={(event) => navigate(filtered({ [name]: event.currentTarget.value }))}
    >
      <option value="">{all}</option>
      {options.map((option) => (
        <option key={option} value={option}>
          {option.split(",").map(word).join(", ")}
        </option>
      ))}
    </select>
  );
}

/** A filter that a link has set, and that can only be taken away. */
export function FixedFilter({ name, label, text = param(name) }: { name: string; label: string; text?: string }) {
  if (!param(name)) return null;
  return (
    <a class="tag removable" href={filtered({ [name]: null })} title={t("Remove this filter")}>
      {label}: {text}
      <Icon name="cross" />
    </a>
  );
}

/** The namespace of the address, or "" for all namespaces. */
export const chosenNamespace = () => param("ns").trim().replace(/^\*$/, "");

/** Sets the parameter `ns`. The navigation keeps the choice for the other lists. */
export function NamespacePicker() {
  const chosen = chosenNamespace();
  const { namespaces = [], more_namespaces: tooMany } = inventory.value ?? {};
  const choose = (ns: string) => {
    rememberNamespace(ns);
    navigate(filtered({ ns }));
  };
  if (tooMany) {
    const label = t("Namespace");
    const onChange = ({ currentTarget }: { currentTarget: HTMLInputElement }) => choose(currentTarget.value.trim());
    return (
      <input
        key={chosen}
        type="search"
        name="ns"
        aria-label={label}
        placeholder={label}
        defaultValue={chosen}
        onChange={onChange}
      />
    );
  }
  return (
    <select name="ns" aria-label={t("Namespace")} value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
      <option value="">{t("All namespaces")}</option>
      {[...new Set([...namespaces, chosen])].filter(Boolean).map((namespace) => (
        <option key={namespace} value={namespace}>
          {namespace}
        </option>
      ))}
    </select>
  );
}

export function JobFilters() {
  return (
    <>
      <TextFilter name="q" label={t("Filter by name")} main />
      <NamespacePicker />
      <TextFilter name="label" label={t("Label: key=value")} />
      <FixedFilter name="job" label={t("Job")} />
    </>
  );
}

/** What JobFilters choose, as parameters of the API. Labels are separated by blanks in front of a key. */
export function jobFilter() {
  return {
    namespace: chosenNamespace() || "*",
    job: param("job"),
    q: param("q").trim(),
    label: params("label").flatMap((labels) => labels.trim().split(/\s+(?=[^\s=]+=)/)),
  };
}
