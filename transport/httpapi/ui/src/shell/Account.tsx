import { useEffect, useState } from "preact/hooks";
import { identity } from "../api/identity";
import { claimTab } from "../api/owner";
import { useQuery } from "../api/query";
import type { Identity } from "../api/schema";
import { Icon } from "../components/Icon";
import { toast } from "../components/Toasts";
import { t, word } from "../i18n/i18n";
import { observed } from "../live/observed";
import type * as Later from "./later";

const nameOf = (me: Identity) => me.name?.replace(/^oidc:/, "") ?? word(me.kind);

/** Shows who is signed in. In an open cluster nobody is, and it shows nothing. */
export function Account() {
  const { data: me } = useQuery<Identity>("/v1/whoami");
  const [opened, setOpened] = useState<typeof Later>();
  const open = () =>
    void import("./later").then(setOpened, () => toast(t("This part of the page could not be loaded. Reload it.")));
  useEffect(() => {
    if (!me) return;
    identity.value = me;
    if (claimTab(me)) observed.value = [];
  }, [me]);
  if (!me || me.kind === "anonymous") return null;
  return (
    <>
      <button class="account" aria-label={`${t("Account")}: ${nameOf(me)} ${word(me.role)}`} onClick={open}>
        <Icon name="person" />
        <span>{nameOf(me)}</span> <small>{word(me.role)}</small>
      </button>
      {opened && <opened.AccountDialog me={me} onClose={() => setOpened(undefined)} />}
    </>
  );
}
