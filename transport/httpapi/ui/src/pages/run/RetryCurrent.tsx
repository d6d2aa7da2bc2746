// Continues a failed run with the current version of its job. The dialog shows what that keeps and what it runs.

import { useEffect, useState } from "preact/hooks";
import type { Action } from "../../actions/ActionDialog";
import { retry } from "../../actions/runs";
import { asApiError, send } from "../../api/client";
import type { RetryPlan, Run } from "../../api/schema";
import { Facts, Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { runApi } from "../../urls";

const options = { update: true };

/** The dialog names this many tasks of each kind. */
const maxNamed = 20;

function Plan({ id }: { id: string }) {
  const [plan, setPlan] = useState<RetryPlan>();
  const [refusal, setRefusal] = useState("");
  useEffect(() => {
    send<RetryPlan>("POST", runApi(id, "/retry/plan"), options).then(setPlan, (error: unknown) =>
      setRefusal(asApiError(error).message),
    );
  }, [id]);
  if (refusal) return <Notice tone="warn">{refusal}</Notice>;
  const named = (...actions: string[]) => {
    const names = plan?.tasks.filter(({ action }) => actions.includes(action)).map(({ name }) => name) ?? [];
    return names.slice(0, maxNamed).join(", ") + (names.length > maxNamed ? ", …" : "");
  };
  return (
    <Facts
      rows={[
        [t("Kept"), named("keep")],
        [t("Will run"), named("continue", "repeat", "add")],
        [t("Skipped or removed"), named("skip", "remove")],
        [t("New workspace"), plan?.new_workspace],
      ]}
    />
  );
}

export const retryCurrent = (run: Run): Action => ({
  verb: t("Retry with the current version"),
  icon: "retry",
  body: (
    <>
      <p>{t("The run continues with version {to} instead of {from}.", { to: run.current_version ?? 0, from: run.version })}</p>
      <Plan id={run.id} />
    </>
  ),
  targets: (run.current_version ? retry([run]).targets : []).map((target) => ({
    ...target,
    perform: () => send("POST", runApi(run.id, "/retry"), options),
  })),
});
