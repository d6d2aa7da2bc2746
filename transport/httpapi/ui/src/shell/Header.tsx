import { isRunner } from "../api/identity";
import { Choice } from "../components/Choice";
import { Icon } from "../components/Icon";
import { language, t } from "../i18n/i18n";
import { status } from "../live/live";
import { zoneChoice } from "../time/zone";
import { Account } from "./Account";
import { overlay } from "./shortcuts";
import { themeChoice } from "./theme";

function Connection() {
  const { node, leader, reachable } = status.value;
  const tone = !reachable ? "bad" : leader === null ? "warn" : "good";
  return (
    <div class="connection">
      <span class={`dot ${tone}`} />
      <strong>{reachable ? t("Live") : t("Offline")}</strong>
      {node && <span class="via">{t("node {node}", { node })}</span>}
      {reachable && leader !== undefined && <span>{leader ? t("leader {node}", { node: leader }) : t("no leader")}</span>}
    </div>
  );
}

function ThemeButton() {
  const [icon, next, name] = (
    {
      system: ["contrast", "light", t("Theme: system")],
      light: ["sun", "dark", t("Theme: light")],
      dark: ["moon", "system", t("Theme: dark")],
    } as const
  )[themeChoice.value];
  return (
    <button class="icon-button theme" aria-label={name} title={name} onClick={() => (themeChoice.value = next)}>
      <Icon name={icon} />
    </button>
  );
}

export function Header() {
  return (
    <header class="header">
      {isRunner() ? (
        <a class="home" href="/ui/">
          {t("My jobs")}
        </a>
      ) : (
        <>
          <Connection />
          <button class="find" title={t("Go to…")} onClick={() => (overlay.value = "palette")}>
            <Icon name="search" />
            <span>{t("Go to…")}</span>
            <kbd>Ctrl K</kbd>
          </button>
        </>
      )}
      <Choice
        label={t("Time zone")}
        value={zoneChoice.value}
        options={[["mine", t("My time")], ...(isRunner() ? [] : [["job", t("Job's time")] as const]), ["utc", "UTC"]]}
        onChange={(zone) => (zoneChoice.value = zone)}
      />
      <Choice
        label={t("Language")}
        value={language.value}
        options={[
          ["en", "EN"],
          ["zh", "中"],
        ]}
        onChange={(chosen) => (language.value = chosen)}
      />
      <ThemeButton />
      <Account />
    </header>
  );
}
