// Converts the strings of a task between the form in which a spec stores them and the form in which people type them.
//
// A typed string is an HCL template without directives: ${…} is a reference or an expression, and $${ is a literal ${.
// A spec differs in that it keeps expressions in a list, and refers to them as ${expr.N}. In a typed script, a ${ that
// can only be meant for the shell needs no escape.

import type { JobSpec, TaskSpec } from "./types";
import { capabilities } from "./spec";

type Expressions = NonNullable<TaskSpec["exprs"]>;

/**
 * Matches the text after ${ if it is not the shell's syntax, as in ${run.id} or ${upper(x)}. It does not depend on the
 * names that exist, so that a misspelled reference is reported instead of being passed to the shell.
 */
const notShell = /^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/;

/** A name that a spec can store as a reference, as in model.ScanText. Anything else is stored as an expression. */
const isName = (source: string) =>
  /^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(source) && new TextEncoder().encode(source).length <= 256;

/** The position of the brace that closes the expression which begins at `from`, or -1. */
function closingBrace(text: string, from: number): number {
  const open = ["{"];
  for (let i = from; i < text.length; i++) {
    const char = text.charAt(i);
    if (open.at(-1) !== '"') {
      if (char === "{" || char === '"') open.push(char);
      if (char === "}") open.pop();
      if (open.length === 0) return i;
    } else if (char === '"') open.pop();
    else if (char === "\\") i++;
    else if (char === "{" && text[i - 1] === "$" && text[i - 2] !== "$") open.push(char);
  }
  return -1;
}

/** Converts a typed string, and adds its expressions to `exprs`. It returns undefined if a reference is not closed. */
export function storedText(typed: string, script: boolean, exprs: Expressions = []): string | undefined {
  let stored = "";
  for (let rest = typed; ;) {
    const at = rest.search(/(?<!\$)\$\{/);
    if (at < 0) return stored + rest;
    stored += rest.slice(0, at);
    rest = rest.slice(at + 2);
    if (script && !notShell.test(rest)) {
      stored += "$${";
      continue;
    }
    const end = closingBrace(rest, 0);
    if (end < 0) return undefined;
    stored += `\${${referenceTo(rest.slice(0, end).trim(), exprs)}}`;
    rest = rest.slice(end + 1);
  }
}

function referenceTo(source: string, exprs: Expressions): string {
  const known = exprs.findIndex((expr) => expr.source === source);
  if (known >= 0) return `expr.${known}`;
  return isName(source) ? source : `expr.${exprs.push({ source }) - 1}`;
}

/** The inverse of storedText. */
export function typedText(stored: string, script: boolean, exprs: Expressions = []): string {
  // It works backwards, because the typed text that follows a ${ decides whether it needs an escape.
  return stored.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((after, part, i) => {
    if (i % 2 === 0) return part + after;
    if (part === "$${") return (script && !notShell.test(after) ? "${" : part) + after;
    const source = exprs[Number(/^\$\{expr\.(\d+)\}$/.exec(part)?.[1])]?.source ?? part.slice(2, -1);
    return `\${${script && !notShell.test(source) ? " " : ""}${source}}${after}`;
  }, "");
}

/** Applies a function to each string that the form edits and that accepts references. */
function mapTexts(task: TaskSpec, convert: (text: string, script: boolean) => string): TaskSpec {
  const { command, args, env, http, container, handler } = task;
  const text = (value?: string) => value && convert(value, false);
  return {
    ...task,
    command: command && convert(command, !!capabilities(task.driver).script),
    args: args?.map((arg) => convert(arg, false)),
    env: env && Object.fromEntries(Object.entries(env).map(([name, value]) => [name, convert(value, false)])),
    http: http && { ...http, url: text(http.url), body: text(http.body) },
    container: container && { ...container, image: text(container.image) },
    handler: handler && { ...handler, params: text(handler.params) },
  };
}

/** A job as the form edits it. Its tasks keep their expressions, for the strings that the form does not show. */
export const asTyped = (spec: JobSpec): JobSpec => ({
  ...spec,
  tasks: spec.tasks?.map((task) => mapTexts(task, (text, script) => typedText(text, script, task.exprs))),
});

/** The inverse of asTyped. A string with an unclosed reference stays as it is; its field prevents saving. */
export function asStored(spec: JobSpec): JobSpec {
  const tasks = spec.tasks?.map((task) => {
    const exprs = [...(task.exprs ?? [])];
    const stored = mapTexts(task, (text, script) => storedText(text, script, exprs) ?? text);
    return exprs.length > 0 ? { ...stored, exprs } : stored;
  });
  return { ...spec, tasks };
}
