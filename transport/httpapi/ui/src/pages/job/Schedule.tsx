import { useQuery } from "../../api/query";
import type { Calendar, CalendarDay, ClockShift, CronTimes, Schedule as Block } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { Icon } from "../../components/Icon";
import { Await, Card, Empty, Facts, Labels, Notice } from "../../components/Page";
import { Time } from "../../components/Time";
import { language, t, word } from "../../i18n/i18n";
import { numberParam, param, replaceParams, withParams } from "../../router";
import { now } from "../../time/clock";
import { dateText, settingText } from "../../time/format";
import { wallText, zoneLabel } from "../../time/wallclock";
import { zoneChoice, zoneFor } from "../../time/zone";
import { jobApi, url, type JobId } from "../../urls";
import type { TabProps } from "./Job";

function BlockFacts({ id, block }: { id: JobId; block: Block }) {
  const cron = { expr: block.cron, tz: block.timezone };
  const [namespace, job] = id.split("/"); // they pick the values of H and ~
  const asked = url("/v1/cron", { ...cron, namespace, job, n: 1, lang: language.value });
  const words = useQuery<CronTimes>(block.cron ? asked : null).data?.words;
  const time = (at?: string | null) => at && <Time at={at} job={id} />;
  const blackouts = block.blackout?.map(({ cron, duration, from, to }, i) => (
    <div key={i}>
      {cron ? t("{cron} for {duration}", { cron, duration: settingText(duration) }) : [time(from), " – ", time(to)]}
    </div>
  ));
  const expression = block.cron && (
    <>
      {words}{" "}
      <a class="mono" href={url("/ui/cron", { ...cron, job: id })}>
        {block.cron}
      </a>
    </>
  );
  return (
    <Facts
      rows={[
        [t("Cron"), expression],
        [t("Every"), settingText(block.every)],
        [t("First time"), block.from],
        [
          t("Only on"),
          block.only_on && [block.only_on, block.otherwise && `otherwise = ${block.otherwise}`].filter(Boolean).join(", "),
        ],
        [t("Specific times"), block.at?.length],
        [t("Time zone"), block.timezone ?? "UTC"],
        [t("Parameters"), block.params && <Labels of={block.params} />],
        [t("Jitter"), settingText(block.jitter)],
        [t("Overlap"), block.overlap && word(block.overlap)],
        [t("Start deadline"), settingText(block.start_deadline)],
        [t("From"), time(block.not_before)],
        [t("Until"), time(block.not_after)],
        [t("Blackouts"), blackouts],
      ]}
    />
  );
}

function Shift({ id, shift }: { id: JobId; shift: ClockShift }) {
  const { kind, from, to, affected, times, timezone: zone } = shift;
  const values = {
    from,
    to,
    zone: zoneLabel(zone),
    date: dateText(wallText(Date.parse(shift.at), zone).slice(0, 10), { month: "long", day: "numeric" }),
  };
  const result =
    kind === "gap"
      ? times.length > 0
        ? t("The clock change skips a scheduled time. The job runs right after the change:")
        : t("The clock change skips a scheduled time, and the job does not run for it.")
      : times.length > 0
        ? t("A scheduled time occurs twice. The job runs at:")
        : t("A scheduled time occurs twice, and the job does not run for it.");
  return (
    <li data-shift={kind}>
      <Badge state={affected ? "late" : "none"}>{word(kind)}</Badge>
      <div>
        {kind === "gap"
          ? t("On {date} the clocks of {zone} go forward from {from} to {to}.", values)
          : t("On {date} the clocks of {zone} go back from {from} to {to}.", values)}{" "}
        {affected ? result : t("No scheduled time is affected.")}{" "}
        <span class="spaced">
          {times.map((time) => (
            <Time key={time} at={time} job={id} />
          ))}
        </span>
      </div>
    </li>
  );
}

/** How many times some days have, and how many of those are skipped. The API counts the excluded ones among the blackouts. */
function countsOf(days: CalendarDay[]): string[] {
  const sum = (key: "count" | "blackout" | "excluded") => days.reduce((all, day) => all + (day[key] ?? 0), 0);
  const [excluded, blackouts] = [sum("excluded"), sum("blackout") - sum("excluded")];
  return [
    t("due {n} time|due {n} times", { n: sum("count") }),
    blackouts > 0 ? t("{n} in a blackout", { n: blackouts }) : "",
    excluded > 0 ? t("{n} excluded by the calendar", { n: excluded }) : "",
  ].filter(Boolean);
}

const dayLabel = (day: CalendarDay) => [dateText(day.date, { dateStyle: "full" }), ...countsOf([day])].join(" · ");

const arrows: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -7, ArrowDown: 7 };

function Year({ calendar: { days, changes }, chosen, today }: { calendar: Calendar; chosen?: CalendarDay; today: string }) {
  const most = Math.max(...days.map((day) => day.count));
  const months = Array.from({ length: 12 }, (_, i) => days.filter(({ date }) => Number(date.slice(5, 7)) === i + 1));
  const weekdays = Array.from({ length: 7 }, (_, i) => dateText(`2024-01-0${i + 1}`, { weekday: "narrow" }));
  const onKeyDown = (event: KeyboardEvent & { currentTarget: HTMLElement }) => {
    const next = chosen && event.key in arrows ? days[days.indexOf(chosen) + (arrows[event.key] ?? 0)] : undefined;
    if (!next) return;
    event.preventDefault();
    replaceParams({ day: next.date });
    event.currentTarget.querySelector<HTMLElement>(`[value="${next.date}"]`)?.focus();
  };
  const dayButton = (day: CalendarDay, i: number) => {
    const shift = changes.find(({ date }) => date === day.date);
    const looks = [
      day.count - day.blackout > most / 2 ? "due most" : day.count > day.blackout && "due",
      day.blackout > 0 && "hatched",
      shift && "shift",
    ];
    const label = dayLabel(day) + (shift ? ` · ${word(shift.kind)}` : "");
    return (
      <button
        key={day.date}
        value={day.date}
        class={looks.filter(Boolean).join(" ")}
        style={i === 0 ? { gridColumnStart: new Date(day.date).getUTCDay() || 7 } : undefined}
        title={label}
        aria-label={label}
        aria-pressed={day === chosen}
        aria-current={day.date === today ? "date" : undefined}
        tabIndex={day === chosen ? 0 : -1}
        onClick={() => replaceParams({ day: day.date })}
      >
        {i + 1}
      </button>
    );
  };
  return (
    <div class="year" onKeyDown={onKeyDown}>
      {months.map((month, i) => (
        <div key={i} class="month">
          <h3>{month[0] && dateText(month[0].date, { month: "long" })}</h3>
          {weekdays.map((name, i) => (
            <small key={i} aria-hidden>
              {name}
            </small>
          ))}
          {month.map(dayButton)}
        </div>
      ))}
    </div>
  );
}

function Day({ id, day }: { id: JobId; day: CalendarDay }) {
  const times = day.times ?? [];
  return (
    <div class="day" aria-live="polite">
      <strong>{dayLabel(day)}</strong>
      <span class="spaced">
        {times.map(({ time, blackout, excluded }) => (
          <span key={time} class={blackout ? "tag hatched" : "tag"}>
            <Time at={time} job={id} /> {blackout && word(excluded ? "calendar" : "blackout")}
          </span>
        ))}
        {day.count > times.length && t("and {n} more", { n: day.count - times.length })}
      </span>
    </div>
  );
}

/** A year of the job's times, from the code that fires. */
function YearCard({ id }: { id: JobId }) {
  const today = wallText(now.value, zoneFor(id)).slice(0, 10);
  const year = numberParam("year") || Number(today.slice(0, 4));
  const tz = zoneChoice.value === "job" ? null : zoneFor();
  const answer = useQuery<Calendar>(jobApi(id, "/calendar", { year, tz }), { on: ["job"], job: id, every: 3600_000 });
  const step = (by: number, name: string) => (
    <a class="button icon-button" href={withParams({ year: year + by, day: null })} aria-label={name} title={name}>
      <Icon name={by < 0 ? "left" : "right"} />
    </a>
  );
  const days = answer.data?.days ?? [];
  const chosen = days.find(({ date }) => date === param("day")) ?? days.find(({ date }) => date === today) ?? days[0];
  const actions = (
    <>
      <span class="muted">
        {countsOf(days).join(" · ")} · {t("dates in {zone}", { zone: zoneLabel(answer.data?.timezone ?? "") })}
      </span>
      {step(-1, t("Previous year"))}
      {step(1, t("Next year"))}
    </>
  );
  return (
    <Card title={year} actions={actions}>
      <Await of={answer}>
        {(calendar) => (
          <>
            {chosen && <Day id={id} day={chosen} />}
            <Year calendar={calendar} chosen={chosen} today={today} />
            <ul class="legend card-foot" aria-label={t("Legend")}>
              <li>
                <span class="swatch day-due" /> {word("due")}
              </li>
              <li>
                <span class="swatch hatched" />{" "}
                {days.some((day) => day.excluded) ? t("excluded by the calendar, or in a blackout") : word("blackout")}
              </li>
              <li>
                <span class="swatch shift" /> {t("clock change")}
              </li>
              <li>{t("Past days are calculated from the current version. The ledger shows the actual outcomes.")}</li>
            </ul>
            <ul class="list shifts">
              {calendar.changes.map((shift) => (
                <Shift key={`${shift.at} ${shift.timezone}`} id={id} shift={shift} />
              ))}
            </ul>
            {calendar.notes?.map((note) => (
              <Notice key={note} tone="info">
                {note}
              </Notice>
            ))}
          </>
        )}
      </Await>
    </Card>
  );
}

export function Schedule({ id, job }: TabProps) {
  const blocks = job?.spec?.schedules ?? [];
  if (!job) return <Empty>{t("The job was deleted. Roll back to a version to restore it.")}</Empty>;
  if (blocks.length === 0)
    return <Empty>{t("The job has no schedule. It is started manually, by a trigger, or after another job.")}</Empty>;
  return (
    <>
      {blocks.map((block, i) => (
        <div key={i} class="card padded">
          <BlockFacts id={id} block={block} />
        </div>
      ))}
      <YearCard id={id} />
    </>
  );
}
