import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { send } from "../api/client";
import { Notice } from "../components/Page";
import { t } from "../i18n/i18n";

interface Props<T> {
  dryRun: string;
  body: object;
  /** Shows the rest of the response. */
  children?: (response: T) => ComponentChildren;
}

/** Makes a dry run of an action, and shows its warnings. */
export function Consequences<T extends { warnings?: string[] }>({ dryRun, body, children }: Props<T>) {
  const [{ response, warnings }, setResult] = useState<{ response?: T; warnings?: string[] }>({});
  const json = JSON.stringify(body);
  useEffect(() => {
    send<T>("POST", dryRun, JSON.parse(json) as object).then(
      (response) => setResult({ response, warnings: response.warnings }),
      () => setResult({ warnings: [t("The consequences could not be checked.")] }),
    );
  }, [dryRun, json]);
  return (
    <>
      {response && children?.(response)}
      {warnings && (
        <Notice tone="warn">
          <strong>{t("Check the effects on runs and on other jobs")}</strong>
          {warnings.map((warning) => (
            <p key={warning} lang="en">
              {warning}
            </p>
          ))}
        </Notice>
      )}
    </>
  );
}
