import { useEffect, useState } from "preact/hooks";
import { identity, isRunner } from "../api/identity";
import { claimTab } from "../api/owner";
import { useQuery } from "../api/query";
import type { Identity } from "../api/schema";
import { Icon } from "../components/Icon";
import { t, word } from "../i18n/i18n";
import { observed } from "../live/observed";
import { AccountDialog } from "./AccountDialog";

const nameOf = (me: Identity) => me.name?.replace(/^oidc:/, "") ?? word(me.kind);

/** Shows who is signed in. In an open cluster nobody is, and it shows nothing. */
export function Account() {
  const { data: me } = useQuery<Identity>("/v1/whoami");
  const [opened, setOpened] = useState(false);
  useEffect(() => {
    if (!me) return;
    // Another tab has signed in as someone else. A runner's page has no event stream, so it must start again.
    if (identity.peek() && isRunner() !== (me.role === "runner")) location.reload();
    identity.value = me;
    if (claimTab(me)) observed.value = [];
  }, [me]);
  if (!me || me.kind === "anonymous") return null;
  return (
    <>
      <button class="account" aria-label={`${t("Account")}: ${nameOf(me)} ${word(me.role)}`} onClick={() => setOpened(true)}>
        <Icon name="person" />
        <span>{nameOf(me)}</span> <small>{word(me.role)}</small>
      </button>
      {opened && <AccountDialog me={me} onClose={() => setOpened(false)} />}
    </>
  );
}
