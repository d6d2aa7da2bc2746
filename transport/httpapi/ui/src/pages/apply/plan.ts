import { useEffect, useRef, useState } from "preact/hooks";
import { ApiError, asApiError, send } from "../../api/client";
import { isPassing, restAfter, retryAfter } from "../../api/query";
import type { Plan, Revision } from "../../api/schema";
import { t } from "../../i18n/i18n";
import { onChange } from "../../live/live";
import { url } from "../../urls";
import { parseVariables } from "./input";

export interface Draft {
  name: string;
  text: string;
  variables: string;
  shadow?: boolean;
  /** The stored objects that the text edits. */
  edits?: Revision[];
}

interface Planned {
  plan?: Plan;
  error?: ApiError;
  /** The request that was answered. Only a plan of what is in the editor can be saved. */
  answered: string;
}

/** Milliseconds: for which typing has to rest, and for which changes of the cluster are gathered. */
const planAfter = 400;
const gatherFor = 1000;

async function planOf({ name, text, variables, shadow, edits }: Draft, namespace: string): Promise<Plan> {
  const { values, bad } = parseVariables(variables);
  if (bad) throw new ApiError(t("Line {n} of the variables must have the form NAME=VALUE.", { n: bad }), 400);
  return send("POST", url("/v1/plan", { namespace, with_body: true }), {
    files: [{ name, text }],
    variables: values,
    shadow,
    edits,
  });
}

/** Plans a draft, one request at a time, and again when the cluster changes. `request` identifies the draft. */
export function usePlan({ name, text, variables, shadow, edits }: Draft, namespace: string): Planned & { request: string } {
  const [planned, setPlanned] = useState<Planned>({ answered: "" });
  const [round, setRound] = useState(0);
  const asking = useRef({ busy: false, missed: false, took: 0 });
  useEffect(() => {
    let timer = 0;
    const again = () => {
      timer = 0;
      setRound((n) => n + 1);
    };
    return onChange(
      () => ({ on: ["job", "pool", "audit", "leader"] }),
      () => (timer ||= setTimeout(again, Math.max(gatherFor, restAfter(asking.current.took)))),
    );
  }, []);
  useEffect(() => {
    if (!planned.error || !isPassing(planned.error)) return;
    const timer = setTimeout(() => setRound((n) => n + 1), retryAfter);
    return () => clearTimeout(timer);
  }, [planned]);
  const request = JSON.stringify([{ name, text, variables, shadow, edits }, namespace]);
  useEffect(() => {
    const state = asking.current;
    const ask = () => {
      if ((state.missed = state.busy)) return;
      state.busy = true;
      const since = performance.now();
      void planOf(...(JSON.parse(request) as [Draft, string]))
        .then(
          (plan) => setPlanned({ answered: request, plan }),
          (error: unknown) => setPlanned({ answered: request, error: asApiError(error) }),
        )
        .finally(() => {
          state.busy = false;
          state.took = performance.now() - since;
          if (state.missed) setRound((n) => n + 1);
        });
    };
    const timer = setTimeout(ask, planAfter);
    return () => clearTimeout(timer);
  }, [request, round]);
  return { ...planned, request };
}
