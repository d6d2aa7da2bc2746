import { absolute } from "../base";
import { t } from "../i18n/i18n";
import { clear, store } from "../stored";
import { ApiError, session, showLogin, timeout } from "./client";

/** Deletes the data of this tab. Other tabs delete theirs when they next call `claimTab`. */
function releaseTabs(): void {
  store("localStorage", "signedOutAt", Date.now());
  clear("sessionStorage");
  store("sessionStorage", "owner", ""); // the page may store more data before it is left
}

/** Ends the session. It throws if the request has not reached a node, because the browser then keeps its cookie. */
export async function signOut(): Promise<void> {
  session.leaving = true;
  const response = await fetch(absolute("/logout"), { method: "POST", signal: AbortSignal.timeout(timeout) }).catch(() => null);
  if (!response?.headers.has("X-Rota-Node") || response.status === 403) {
    session.leaving = false;
    throw new ApiError(response ? `HTTP ${response.status}` : t("The node is not responding."));
  }
  releaseTabs();
  showLogin(response.ok || response.status === 401 ? "signed-out" : "unconfirmed");
}
