import { Filters, jobFilter, JobFilters, WordFilter } from "../components/Filters";
import { Page } from "../components/Page";
import { t } from "../i18n/i18n";
import { param } from "../router";
import { maxTasks, TaskTable, useTop } from "./overview/Work";

const states = ["waiting", "running"] as const;

/** The tasks that the overview counts as running or waiting. */
export function Tasks() {
  const chosen = states.filter((state) => state === param("state"));
  return (
    <Page title={t("Current tasks")} fill>
      <Filters>
        <JobFilters />
        <WordFilter name="state" label={t("State")} all={t("Any state")} words={states} />
      </Filters>
      <TaskTable main answer={useTop({ ...jobFilter(), limit: maxTasks })} states={chosen.length > 0 ? chosen : states} />
    </Page>
  );
}
