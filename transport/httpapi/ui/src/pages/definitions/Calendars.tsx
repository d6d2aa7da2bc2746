import { useQuery } from "../../api/query";
import type { CalendarDetails, ListedCalendar } from "../../api/schema";
import { JobName } from "../../components/Links";
import { Loading, Notice, Page } from "../../components/Page";
import { PagedTable, usePagedList } from "../../components/paging";
import type { Column } from "../../components/Table";
import { Words } from "../../components/Words";
import { EditLink } from "../../edit/EditLink";
import { count, t } from "../../i18n/i18n";
import { calendarApi, calendarPage, jobId, jobLabel, splitJob } from "../../urls";
import { namespaceFilter, NamespaceFilter } from "../lists";
import { Absent, Definition, DeleteButton, Users } from "./parts";

const nameLink = (id: string) => (
  <a class="name" href={calendarPage(id)} title={id}>
    <JobName id={id} />
  </a>
);

const columns = (): Column<ListedCalendar>[] => [
  { title: t("Name"), text: (calendar) => jobLabel(jobId(calendar)), cell: (calendar) => nameLink(jobId(calendar)) },
  { title: t("Country"), width: 110, cell: ({ country }) => <Words text={country} /> },
  { title: t("Holiday entries"), width: 140, show: "minor", cell: ({ holidays = [] }) => count(holidays.length) },
  { title: t("Workday entries"), width: 140, show: "minor", cell: ({ workdays = [] }) => count(workdays.length) },
  { title: t("Warning"), cell: ({ warning }) => <Words text={warning} /> },
];

export function Calendars() {
  const list = usePagedList<ListedCalendar>("/v1/calendars", namespaceFilter(), { on: ["audit"] });
  return (
    <Page
      title={t("Calendars")}
      actions={<EditLink of={{ new: "calendar" }} requires={{ to: "apply" }} label={t("New calendar")} />}
    >
      <p class="description">{t("A calendar defines working days and holidays. A schedule refers to it with only_on.")}</p>
      <NamespaceFilter />
      <PagedTable label={t("Calendars")} list={list} columns={columns()} keyOf={jobId} empty={t("There are no calendars.")} />
    </Page>
  );
}

export function Calendar({ id }: { id: string }) {
  const answer = useQuery<CalendarDetails>(calendarApi(id), { on: ["audit"] });
  const { namespace, name } = splitJob(id);
  const { calendar, file } = answer.data ?? {};
  const requires = { to: "apply", namespace } as const;
  const edit = file && (
    <>
      <EditLink of={{ calendar: id }} requires={requires} />
      <DeleteButton name={jobLabel(id)} path={calendarApi(id)} requires={requires} after="/ui/calendars" />
    </>
  );
  return (
    <Page title={t("Calendar {name}", { name: jobLabel(id) })} actions={edit}>
      <Absent of={answer} text={t("This calendar does not exist. It may have been deleted.")} />
      {calendar?.warning && (
        <Notice tone="warn">
          <span lang="en">{calendar.warning}</span>
        </Notice>
      )}
      {file && <Definition file={file} />}
      {file ? <Users ns={namespace} calendar={name} /> : !answer.error && <Loading />}
    </Page>
  );
}
