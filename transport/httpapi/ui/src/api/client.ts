import { absolute } from "../base";
import { language, t } from "../i18n/i18n";
import { address } from "../router";
import { url } from "../urls";
import type { Diagnostic, ErrorBody } from "./schema";

/** A request that failed. Its message is for people, and in the chosen language. Status 0 means that no answer came. */
export class ApiError extends Error {
  constructor(
    message: string,
    readonly status = 0,
    readonly diagnostics: Diagnostic[] = [],
    readonly reason = "",
  ) {
    super(message);
  }
}

export const asApiError = (error: unknown) => (error instanceof ApiError ? error : new ApiError(String(error)));

/** Longer than the 30 s for which the API waits for a pause or a manual run. */
export const timeout = 45_000;

/** `leaving` is true once the page is on its way to the login page. */
export const session = { leaving: false };

export function showLogin(notice: string, next = ""): void {
  session.leaving = true;
  location.assign(absolute(url("/login", { notice, next: next.slice(1) })));
}

/** The message of an error in the chosen language. The Chinese sentences are loaded with the first error. */
async function messageOf(error: ErrorBody): Promise<string> {
  const chinese = language.value === "zh" ? await import("../i18n/errors-zh").catch(() => undefined) : undefined;
  return chinese?.describeError(error) ?? error.message;
}

/** Fetches a path of this node, and throws an ApiError unless that succeeds. */
export async function request(path: string, init: RequestInit = {}): Promise<Response> {
  const limit = AbortSignal.timeout(timeout);
  const signal = init.signal ? AbortSignal.any([init.signal, limit]) : limit;
  const answer = await fetch(absolute(path), { cache: "no-store", ...init, signal }).catch(() => {
    throw new ApiError(
      init.method && !/^\/v1\/(plan|import)|\/(retry|run)\/plan$|[?&]dry_run=/.test(path)
        ? t("The node did not respond. The change may have been made, so check before you try again.")
        : t("The node is not responding."),
    );
  });
  if (answer.ok) return answer;
  // A node that offers sessions sends this challenge instead of Basic.
  if (answer.headers.get("WWW-Authenticate")?.startsWith("Bearer") && !session.leaving) showLogin("ended", address.value);
  const body = (await answer.json().catch(() => null)) as { error?: ErrorBody } | null;
  if (!body?.error?.message) throw new ApiError(`HTTP ${answer.status}`, answer.status);
  throw new ApiError(await messageOf(body.error), answer.status, body.error.diagnostics, body.error.reason);
}

export async function get<T>(path: string, signal?: AbortSignal): Promise<T> {
  return (await (await request(path, { signal })).json()) as T;
}

/** Keeps whole numbers beyond 2^53 as they are written: the range of a task's shards may have such, and a plan is sent back. */
function exactly(_: string, value: unknown, context?: { source: string }): unknown {
  if (!Number.isInteger(value) || Number.isSafeInteger(value)) return value;
  if (!context) throw new ApiError(t("The file contains a number that is too large for this browser. Use rota apply."));
  return (JSON as unknown as { rawJSON: (text: string) => unknown }).rawJSON(context.source);
}

/** Makes a change. A body is sent as JSON. The server writes its questions and notes in the chosen language. */
export async function send<T>(method: string, path: string, body?: unknown, headers: Record<string, string> = {}): Promise<T> {
  const init = {
    method,
    body: JSON.stringify(body),
    headers: { "Content-Type": "application/json", "Accept-Language": language.value, ...headers },
  };
  const answer = await request(path, init);
  return JSON.parse((await answer.text()) || "null", exactly) as T;
}
