// Links from a job to the pools and calendars that it uses.

import type { Job } from "../../api/schema";
import { t } from "../../i18n/i18n";
import { calendarPage, jobId, poolPage } from "../../urls";

function links(names: string[], pageOf: (name: string) => string) {
  return (
    names.length > 0 && (
      <span class="spaced">
        {[...new Set(names)].map((name) => (
          <a key={name} href={pageOf(name)}>
            {name}
          </a>
        ))}
      </span>
    )
  );
}

/** Rows for the facts of a job. */
export function definitionFacts({ namespace, spec }: Job): [string, ReturnType<typeof links>][] {
  const calendars = spec?.schedules?.flatMap(({ only_on: days }) => days?.replace(/\.\w+$/, "") ?? []) ?? [];
  const pools = spec?.tasks.flatMap(({ pools = [] }) => pools.map(({ name }) => name)) ?? [];
  return [
    [t("Calendars"), links(calendars, (name) => calendarPage(jobId({ namespace, name })))],
    [t("Pools"), links(pools, poolPage)],
  ];
}
