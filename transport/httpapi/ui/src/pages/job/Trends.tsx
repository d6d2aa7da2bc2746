// The durations and results of a job and of its tasks over time.

import { useQuery } from "../../api/query";
import type { TaskTrend, Trend } from "../../api/schema";
import { Choice } from "../../components/Choice";
import { Incomplete } from "../../components/Incomplete";
import { Await, Card, Empty, Notice } from "../../components/Page";
import { Table, type Column } from "../../components/Table";
import { count, t } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";
import { durationText } from "../../time/format";
import { minute } from "../../time/wallclock";
import { zoneFor } from "../../time/zone";
import { jobApi, type JobId } from "../../urls";
import { Change, ChangeNote, Length, lengthOf } from "../trends/Change";
import { Chart, SmallChart } from "../trends/Chart";
import { PeriodTable } from "../trends/PeriodTable";
import { RangeChoice, rangeQuery } from "../trends/range";
import type { TabProps } from "./Job";

function useTrend(id: JobId, wanted: boolean, task?: string) {
  const address = jobApi(id, "/trend", { ...rangeQuery(zoneFor(id)), task });
  return useQuery<Trend>(wanted ? address : null, { on: ["run"], job: id, every: 5 * minute });
}

/** The chart of the task in the address, or of the whole job. */
function ChartCard({ id, trend: all }: { id: JobId; trend: Trend }) {
  const task = param("task");
  const isOmitted = !!task && !!all.more_tasks && !all.tasks.some(({ name }) => name === task);
  const own = useTrend(id, isOmitted, task).data;
  const trend = (isOmitted && own) || all;
  const series = task ? trend.tasks.find(({ name }) => name === task) : trend;
  const title = task ? t("Task {task}", { task }) : t("Whole job");
  const View = param("view") === "table" ? PeriodTable : Chart;
  const actions = (
    <>
      {task && <a href={withParams({ task: null })}>{t("Show the whole job")}</a>}
      {series?.change && (
        <span class="muted">{t("Usually takes {duration}", { duration: durationText(lengthOf(series.change.usual)) })}</span>
      )}
      {series?.change?.slowdown && <Change of={series.change} />}
      <Choice
        label={t("Show as")}
        value={View === Chart ? "" : "table"}
        options={[
          ["", t("Chart")],
          ["table", t("Table")],
        ]}
        onChange={(view) => navigate(withParams({ view }))}
      />
    </>
  );
  return (
    <Card title={title} actions={actions} class="trend">
      {series?.days.length ? (
        <View trend={trend} periods={series.days} label={t("Durations and results")} />
      ) : (
        <Empty>{task ? t("This task has not run in this period.") : t("No run has ended in this period.")}</Empty>
      )}
    </Card>
  );
}

function TaskCard({ trend }: { trend: Trend }) {
  const descending = (key: "slowdown" | "usual", a: TaskTrend, b: TaskTrend) =>
    lengthOf(b.change?.[key]) - lengthOf(a.change?.[key]);
  const tasks = trend.tasks.toSorted((a, b) => descending("slowdown", a, b) || descending("usual", a, b));
  const columns: Column<TaskTrend>[] = [
    {
      title: t("Task"),
      cell: ({ name }) => (
        <a href={withParams({ task: name })} title={name}>
          {name}
        </a>
      ),
    },
    { title: t("Difference"), width: 230, sorted: "descending", cell: ({ change }) => <Change of={change} /> },
    { title: t("Trend"), share: 22, cell: ({ days }) => <SmallChart trend={trend} periods={days} /> },
    { title: t("At first"), width: 100, show: "minor", cell: ({ change }) => <Length of={change?.before} /> },
    { title: t("Usually"), width: 100, cell: ({ change }) => <Length of={change?.usual} /> },
    { title: t("Failures"), width: 90, show: "minor", cell: ({ days }) => count(days.reduce((n, { failed }) => n + failed, 0)) },
  ];
  return (
    <Card title={t("Tasks")} actions={<ChangeNote />} class="trend-tasks">
      <Table
        label={t("Tasks")}
        columns={columns}
        rows={tasks}
        keyOf={({ name }) => name}
        isCurrent={({ name }) => name === param("task")}
        empty=""
      />
      {trend.more_tasks && (
        <Notice tone="info">{t("Only {n} of the tasks are listed. Slower tasks are listed first.", { n: tasks.length })}</Notice>
      )}
    </Card>
  );
}

export function Trends({ id }: TabProps) {
  const answer = useTrend(id, true);
  return (
    <>
      <div class="filters">
        <RangeChoice />
      </div>
      <Incomplete of={answer.data} />
      <Await of={answer}>
        {(trend) => (
          <>
            <ChartCard id={id} trend={trend} />
            {trend.tasks.length > 0 && <TaskCard trend={trend} />}
          </>
        )}
      </Await>
    </>
  );
}
