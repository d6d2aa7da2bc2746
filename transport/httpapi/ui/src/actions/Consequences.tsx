import { useEffect, useState } from "preact/hooks";
import { send } from "../api/client";
import { Notice } from "../components/Page";
import { t } from "../i18n/i18n";

/** Makes a dry run of an action, and shows its warnings. */
export function Consequences({ dryRun, body }: { dryRun: string; body: object }) {
  const [warnings, setWarnings] = useState<string[]>();
  const json = JSON.stringify(body);
  useEffect(() => {
    send<{ warnings?: string[] }>("POST", dryRun, JSON.parse(json) as object).then(
      (response) => setWarnings(response.warnings),
      () => setWarnings([t("The consequences could not be checked.")]),
    );
  }, [dryRun, json]);
  if (!warnings) return null;
  return (
    <Notice tone="warn">
      <strong>{t("Check the effects on runs and on other jobs")}</strong>
      {warnings.map((warning) => (
        <p key={warning} lang="en">
          {warning}
        </p>
      ))}
    </Notice>
  );
}
