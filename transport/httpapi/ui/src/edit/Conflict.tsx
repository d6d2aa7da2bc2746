import { useState } from "preact/hooks";
import { asApiError } from "../api/client";
import { Notice } from "../components/Page";
import { toast } from "../components/Toasts";
import { t } from "../i18n/i18n";
import type { Overwrites } from "./draft";
import { invalidInputs } from "./fields";

interface Props {
  deleted: boolean;
  onReapply: () => Promise<void>;
  /** The draft must not change while it is being merged. */
  onBusy: (busy: boolean) => void;
}

/** Offers to apply the draft to the stored object, which has changed. */
export function Conflict({ deleted, onReapply, onBusy }: Props) {
  const [error, setError] = useState("");
  const reapply = (event: { currentTarget: HTMLElement }) => {
    if (invalidInputs.value > 0) {
      toast(t("Correct the marked fields."));
      return;
    }
    const plan = event.currentTarget.closest<HTMLElement>(".plan");
    onBusy(true);
    void onReapply()
      .then(
        () => plan?.focus(), // this button is about to disappear
        (failure: unknown) => setError(asApiError(failure).message),
      )
      .finally(() => onBusy(false));
  };
  return (
    <Notice tone="warn">
      <p role="alert">
        {deleted
          ? t("This was deleted after you opened it. Your changes are kept here, but have not been saved.")
          : t("A newer version was saved after you opened this one. Your changes are kept here, but have not been saved.")}
      </p>
      {error && <p role="alert">{t("Your changes could not be applied: {error}", { error })}</p>}
      <p class="conflict">
        <button class="primary" onClick={reapply}>
          {deleted ? t("Create it again with my changes") : t("Apply my changes to the new version")}
        </button>
      </p>
    </Notice>
  );
}

/** Names the values of the newer version that a merged draft would replace. */
export const Overwritten = ({ overlaps = [], secrets = [] }: Overwrites) => (
  <>
    {overlaps.length > 0 && (
      <Notice tone="warn">
        {t("The newer version has also changed these attributes, and saving replaces its values with yours: {attributes}.", {
          attributes: overlaps.join(", "),
        })}
      </Notice>
    )}
    {secrets.length > 0 && (
      <Notice tone="warn">
        {t("The newer version may have other secrets, and saving replaces these with yours: {attributes}.", {
          attributes: secrets.join(", "),
        })}
      </Notice>
    )}
  </>
);
