import { Fragment } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { denial } from "../api/identity";
import { inventory, useInventoryUpdates } from "../api/inventory";
import { asset } from "../base";
import { Icon } from "../components/Icon";
import { t } from "../i18n/i18n";
import icon from "../icon.svg";
import { param, path } from "../router";
import { isOffered, linkOf, sections, type Section } from "./sections";
import { overlay } from "./shortcuts";

/** The sections of the pages that have no entry of their own. */
const parents: Partial<Record<string, string>> = { "/ui/tasks": "/ui/runs" };

/** The editor belongs to the section of the object that it edits. */
const editedSection = () =>
  `/ui/${["receiver", "pool", "calendar"].find((kind) => param(kind) || param("new") === kind) ?? "job"}s`;

const isUnused = ({ feature }: Section) => !!feature && !inventory.value?.features.includes(feature);

export function Navigation() {
  useInventoryUpdates();
  const [showUnused, setShowUnused] = useState(false);
  const shown = path.value === "/ui/edit" ? editedSection() : (parents[path.value] ?? path.value);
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
        .filter(isOffered)
        .filter((section) => showUnused || section === current || !isUnused(section))
        .map((section) => (
          <Fragment key={section.path}>
            {section.group && <div class="group">{t(section.group)}</div>}
            <a href={linkOf(section)} aria-current={section === current ? "page" : undefined}>
              <Icon name={section.icon} />
              {t(section.title)}
            </a>
          </Fragment>
        ))}
      {sections.some(isUnused) && (
        <button class="plain more" aria-expanded={showUnused} onClick={() => setShowUnused(!showUnused)}>
          {showUnused ? t("Fewer pages") : t("More pages")}
        </button>
      )}
      <button class="plain" onClick={() => (overlay.value = "help")}>
        {t("Shortcuts")} <kbd>?</kbd>
      </button>
    </nav>
  );
}
