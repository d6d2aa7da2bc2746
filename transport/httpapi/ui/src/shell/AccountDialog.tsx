import { useState } from "preact/hooks";
import { asApiError } from "../api/client";
import type { Identity } from "../api/schema";
import { signOut } from "../api/signOut";
import { Dialog } from "../components/Dialog";
import { Notice } from "../components/Page";
import { t, word } from "../i18n/i18n";
import { timeText } from "../time/format";
import { zoneFor } from "../time/zone";
import { jobId, jobLabel } from "../urls";

/** Shows the caller's rights, and signs out. */
export function AccountDialog({ me, onClose }: { me: Identity; onClose: () => void }) {
  const [error, setError] = useState("");
  const rows = [
    [t("Name"), me.name ?? word(me.kind)],
    [t("Role"), word(me.role)],
    [me.isolated ? t("Limited to namespaces") : t("Can change namespaces"), me.namespaces?.join(", ")],
    [t("Jobs run as"), me.as?.join(", ")],
    [t("My jobs"), me.jobs?.map((job) => jobLabel(jobId(job))).join(", ")],
    [t("Groups"), me.groups?.join(", ")],
    [t("Valid until"), me.expires_at && timeText(Date.parse(me.expires_at), zoneFor())],
  ];
  return (
    <Dialog title={t("Account")} onClose={onClose}>
      <dl class="account-details">
        {rows.map(
          ([label, value]) =>
            value && (
              <div key={label}>
                <dt>{label}</dt>
                <dd>{value}</dd>
              </div>
            ),
        )}
      </dl>
      {!me.session && <p class="muted">{t("The browser sends a password with each request. Close it to sign out.")}</p>}
      {error && <Notice tone="bad">{`${t("You are still signed in.")} ${error}`}</Notice>}
      <div class="actions">
        <button onClick={onClose}>{t("Close")}</button>
        {me.session && (
          <button
            class="primary"
            onClick={() => void signOut().catch((failure: unknown) => setError(asApiError(failure).message))}
          >
            {t("Sign out")}
          </button>
        )}
      </div>
    </Dialog>
  );
}
