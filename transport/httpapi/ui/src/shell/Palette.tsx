import { useState } from "preact/hooks";
import { paramOf, useQuery } from "../api/query";
import type { JobList, NodeList } from "../api/schema";
import { Dialog } from "../components/Dialog";
import { Icon, type IconName } from "../components/Icon";
import { t } from "../i18n/i18n";
import { navigate } from "../router";
import { jobId, jobLabel, jobPage, nodePage, runPage, url } from "../urls";
import { isOffered, linkOf, sections } from "./sections";
import { overlay } from "./shortcuts";

interface Entry {
  icon: IconName;
  label: string;
  to: string;
}

const runIdStart = /^[0-7][0-9A-HJKMNP-TV-Z]{5,25}$/i;

function useEntries(text: string): Entry[] {
  const jobs = useQuery<JobList>(text ? url("/v1/jobs", { namespace: "*", q: text, per_page: 8, brief: true }) : null);
  const nodes = useQuery<NodeList>(text ? url("/v1/nodes", { q: text, per_page: 5 }) : null);
  const words = text.toLowerCase().split(/\s+/);
  const fits = (label: string) => words.every((word) => label.toLowerCase().includes(word));
  const jobIds = (jobs.data?.items ?? []).map(jobId).filter((id) => paramOf(jobs, "q") === text || fits(id));
  const names = (nodes.data?.items ?? []).map(({ name }) => name).filter(fits);
  return [
    ...sections
      .filter(isOffered)
      .filter(({ title }) => fits(title) || fits(t(title)))
      .map((section) => ({ icon: section.icon, label: t(section.title), to: linkOf(section) })),
    ...jobIds.map((id): Entry => ({ icon: "jobs", label: jobLabel(id), to: jobPage(id) })),
    ...names.map((name): Entry => ({ icon: "nodes", label: name, to: nodePage(name) })),
    ...(runIdStart.test(text)
      ? [{ icon: "play" as const, label: t("Run {id}", { id: text.toUpperCase() }), to: runPage(text) }]
      : []),
  ];
}

/** Finds a page, job, node or run by a part of its name. */
export function Palette() {
  const [text, setText] = useState("");
  const [moved, setMoved] = useState(0);
  const entries = useEntries(text.trim());
  const chosen = Math.min(moved, entries.length - 1);
  const close = () => (overlay.value = null);
  const open = (entry?: Entry) => {
    if (!entry) return;
    close();
    navigate(entry.to);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.isComposing) return;
    if (event.key === "Enter") open(entries[chosen]);
    else if (event.key === "ArrowDown") setMoved((chosen + 1) % Math.max(entries.length, 1));
    else if (event.key === "ArrowUp") setMoved(chosen > 0 ? chosen - 1 : Math.max(entries.length - 1, 0));
    else return;
    event.preventDefault();
  };
  return (
    <Dialog title={t("Go to…")} onClose={close}>
      <input
        autofocus
        role="combobox"
        aria-expanded
        aria-controls="palette"
        aria-activedescendant={chosen < 0 ? undefined : `palette-${chosen}`}
        aria-label={t("Go to a job, run, node or page")}
        placeholder={t("Go to a job, run, node or page")}
        value={text}
        onKeyDown={onKeyDown}
        onInput={(event) => {
          setText(event.currentTarget.value);
          setMoved(0);
        }}
      />
      <ul class="palette" id="palette" role="listbox" aria-label={t("Matches")}>
        {entries.map((entry, i) => (
          <li key={entry.to} id={`palette-${i}`} role="option" aria-selected={i === chosen} onClick={() => open(entry)}>
            <Icon name={entry.icon} />
            {entry.label}
          </li>
        ))}
      </ul>
      {entries.length === 0 && <p class="muted">{t("Nothing matches.")}</p>}
    </Dialog>
  );
}
