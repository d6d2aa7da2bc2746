// One edit of one object. The form and the HCL editor are two views of it.

import { useEffect, useState } from "preact/hooks";
import { asApiError } from "../api/client";
import { isPassing, retryAfter, type Answer } from "../api/query";
import type { Definition, JobFile } from "../api/schema";
import type { Kind, Named } from "./kind";
import { equal, isObject, merge } from "./merge";
import { mask, onlyObject, parseObject, printObject } from "./objects";

export interface Draft<Spec> {
  /** The stored version on which the edit is based. A new object has an empty revision. */
  base: { file: JobFile; revision: string };
  /** The job file as it was read, or as it was last typed. */
  text: string;
  /** The object in `text`, once it is known. */
  parsed?: Spec;
  /** The state of the form, if it was changed after `text`. */
  form?: Spec;
}

const noFile = { name: "new.hcl", text: "" };

/** The draft of a stored object that has not been edited, or of a new object. */
export function firstDraft<Spec extends Named>(kind: Kind<Spec>, stored?: Definition): Draft<Spec> {
  if (!stored) return { base: { file: noFile, revision: "" }, text: "", form: kind.blank() };
  const { file, revision, content } = stored;
  return { base: { file, revision }, text: file.text ?? "", parsed: onlyObject(content, kind.name) as Spec | undefined };
}

export const toForm = <Spec extends Named>(kind: Kind<Spec>, spec: Spec) => kind.toForm?.(spec) ?? spec;

/** Milliseconds for which typing has to pause before it is converted. */
const convertAfter = 100;

/** Converts `input` on the node. The answer is that of the last input that was converted, which its `of` names. */
export function useConversion<T>(input: string | undefined, convert: (input: string) => Promise<T>): Answer<T> {
  const [answer, setAnswer] = useState<Answer<T>>({});
  useEffect(() => {
    if (input === undefined) return;
    let outdated = false;
    const ask = () =>
      void convert(input).then(
        (data) => outdated || setAnswer({ data, of: input }),
        (failure: unknown) => {
          if (outdated) return;
          setAnswer((old) => ({ ...old, of: input, error: asApiError(failure) }));
          if (isPassing(asApiError(failure))) timer = setTimeout(ask, retryAfter);
        },
      );
    let timer = setTimeout(ask, convertAfter);
    return () => {
      outdated = true;
      clearTimeout(timer);
    };
  }, [input, convert]);
  return answer;
}

/** The attributes of a newer version that a draft would replace. */
export interface Overwrites {
  overlaps?: string[];
  /** The page cannot tell whether these have changed, because it sees only their masks. */
  secrets?: string[];
}

/** The attributes for which `mine` has another value than the stored secret. */
function replacedSecrets(mine: unknown, stored: unknown): string[] {
  const fieldsOf = (value: unknown) => new Map(isObject(value) || Array.isArray(value) ? Object.entries<unknown>(value) : []);
  const own = fieldsOf(mine);
  const isReplaced = ([name, value]: [string, unknown]) =>
    value === mask ? own.get(name) !== mask : replacedSecrets(own.get(name), value).length > 0;
  return [...fieldsOf(stored)].filter(isReplaced).map(([name]) => name);
}

/**
 * Applies the changes of a draft to the newest stored version. `changed` is the object of the form, if it differs from the
 * draft's text. `asText` requests a draft for the HCL editor.
 */
export async function rebase<Spec extends Named>(
  kind: Kind<Spec>,
  draft: Draft<Spec>,
  { changed, newest, asText }: { changed?: Spec; newest: Definition; asText: boolean },
): Promise<{ draft: Draft<Spec> } & Overwrites> {
  const parse = (file: JobFile) => parseObject(kind.name, file, newest.namespace) as Promise<Spec>;
  const next = firstDraft(kind, newest);
  const [base, theirs] = await Promise.all([parse(draft.base.file), parse(newest.file)]);
  const mine = changed ?? (await parse({ ...draft.base.file, text: draft.text }));
  const secrets = replacedSecrets(mine, base);
  // The other change may be invisible here, such as a new secret. The draft then stays as it was typed.
  if (equal(base, theirs)) return { draft: { ...draft, base: next.base }, secrets };
  const { merged, overlaps } = (kind.merge ?? merge)(base, mine, theirs);
  if (asText) return { draft: { base: next.base, text: await printObject(kind.name, merged, newest.file) }, overlaps, secrets };
  return { draft: { ...next, form: toForm(kind, merged) }, overlaps, secrets };
}
