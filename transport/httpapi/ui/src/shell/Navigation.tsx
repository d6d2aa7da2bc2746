import { Fragment } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { denial } from "../api/identity";
import { asset } from "../base";
import { Icon } from "../components/Icon";
import { t } from "../i18n/i18n";
import icon from "../icon.svg";
import { path } from "../router";
import { sections } from "./sections";
import { overlay } from "./shortcuts";

export function Navigation() {
  // The form for a job has no entry of its own.
  const shown = path.value === "/ui/edit" ? "/ui/jobs" : path.value;
  const current = sections.findLast((section) => shown.startsWith(section.path));
  const nav = useRef<HTMLElement>(null);
  useEffect(() => {
    // On a telephone the links are one row that scrolls.
    const link = nav.current?.querySelector<HTMLElement>("[aria-current]");
    if (link) nav.current?.scrollTo(link.offsetLeft - (innerWidth - link.offsetWidth) / 2, 0);
  }, [current]);
  return (
    <nav class="navigation" aria-label={t("Pages")} ref={nav}>
      <div class="brand">
        <img src={asset(icon)} alt="" width={24} height={24} />
        rota
      </div>
      {sections
        .filter(({ admin }) => !admin || !denial({ to: "administer" }))
        .map((section) => (
          <Fragment key={section.path}>
            {section.group && <div class="group">{t(section.group)}</div>}
            <a href={section.path} aria-current={section === current ? "page" : undefined}>
              <Icon name={section.icon} />
              {t(section.title)}
            </a>
          </Fragment>
        ))}
      <button class="plain" onClick={() => (overlay.value = "help")}>
        {t("Shortcuts")} <kbd>?</kbd>
      </button>
    </nav>
  );
}
