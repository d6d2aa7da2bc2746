import { useState } from "preact/hooks";
import { useQuery } from "../../api/query";
import type { CronTimes, Definition, NamespaceDefaultsList } from "../../api/schema";
import { Card, Empty, Labels } from "../../components/Page";
import { CheckList, Duration, Input, Item, Select, useRestored, weekdayLabel } from "../../edit/fields";
import { removeAt, replaceAt } from "../../edit/lists";
import { language, t } from "../../i18n/i18n";
import { dayTimeText } from "../../time/format";
import { knownZone } from "../../time/wallclock";
import { url } from "../../urls";
import { cronOf, parseSchedule, weekdays, type Parts, type Repeat } from "./repeat";
import { fallbackZone, parking } from "./spec";
import type { JobSpec, Schedule, SectionProps } from "./types";

const zones = ["UTC", ...Intl.supportedValuesOf("timeZone")];

/** It has the zone of the browser, unless it gets one from its job or from the defaults of its namespace. */
export const newSchedule = (): Schedule => ({
  cron: "0 9 * * *",
  parked: { timezone: Intl.DateTimeFormat().resolvedOptions().timeZone },
});

/** The zone that a schedule without one gets from its job or from the defaults of its namespace. `unknown` says why the defaults are missing. */
export function useInheritedZone({ timezone, namespace = "" }: JobSpec, stored?: Definition): { zone?: string; unknown: string } {
  const { data, error } = useQuery<NamespaceDefaultsList>(stored ? null : url("/v1/defaults", { per_page: 1000 }));
  if (stored) return { zone: timezone ?? stored.default_timezone, unknown: "" };
  const own = data?.items.find((defaults) => defaults.namespace === (namespace || "default"));
  return { zone: timezone ?? own?.timezone, unknown: data ? "" : (error?.message ?? t("Loading…")) };
}

/** Whether a schedule has settings that the form does not show and that change its times. */
const hasHiddenRules = (s: Schedule) => [s.only_on, s.blackout, s.jitter, s.not_before, s.not_after, s.day_match].some(Boolean);

/** The cron expression in words, and its next times in its own zone. The plan lists the times of the whole job. */
function Preview({ spec, schedule, zone }: { spec: JobSpec; schedule: Schedule; zone: string }) {
  const { cron } = schedule;
  const query = { expr: cron, tz: zone, n: 3, lang: language.value, job: spec.name, namespace: spec.namespace };
  const { data } = useQuery<CronTimes>(cron ? url("/v1/cron", query) : null);
  return (
    <p class="wide upcoming" role="status">
      {data && <strong>{`${data.words} (${data.timezone})`}</strong>}
      {hasHiddenRules(schedule) && t("A calendar or other settings of this schedule change its times. The plan lists them.")}
      {!hasHiddenRules(schedule) &&
        data?.times.map(({ time }) => (
          <span key={time} class="ticking">
            {dayTimeText(Date.parse(time), knownZone(data.timezone))}
          </span>
        ))}
    </p>
  );
}

function Fields({ schedule, zone, change }: { schedule: Schedule; zone: string; change: (change: Schedule) => void }) {
  const [{ repeat, ...parts }, setChoice] = useState(() => parseSchedule(schedule));
  // One choice has several spellings, such as "0 9 * * *" and "00 09 * * *".
  const restored = useRestored(schedule.cron, (cron) => {
    const choice = parseSchedule({ cron });
    return choice.repeat === "cron" ? cron : cronOf(choice.repeat, choice);
  });
  const choose = (next: Partial<Parts>, how = repeat) => {
    setChoice({ ...parts, ...next, repeat: how });
    const [interval, at] = [how === "interval", how === "at"];
    const timing = parking(schedule, { every: interval, from: interval, at, day_match: !interval && !at });
    // An expression that was typed is parked. Any other one follows from the parts.
    const typed = repeat === "cron" ? schedule.cron : schedule.parked?.cron;
    const chosen = () => restored(cronOf(how, { ...parts, ...next }));
    const cron = interval || at ? undefined : how === "cron" ? (typed ?? schedule.cron ?? "") : chosen();
    change({ ...timing, cron, every: interval ? (timing.every ?? "1h") : undefined, parked: { ...timing.parked, cron: typed } });
  };
  const repeats = {
    daily: t("Every day"),
    weekly: t("Every week"),
    monthly: t("Every month"),
    interval: t("At an interval"),
    cron: t("Cron expression"),
    ...((schedule.at ?? schedule.parked?.at) && { at: t("At fixed times") }),
  };
  return (
    <>
      <Select label={t("Repeat")} name="repeat" value={repeat} options={repeats} onChange={(how) => choose({}, how as Repeat)} />
      {repeat === "monthly" && (
        <Input label={t("Day of the month")} name="day" type="number" value={parts.day} onChange={(day) => choose({ day })} />
      )}
      {["daily", "weekly", "monthly"].includes(repeat) && (
        <Input label={t("Time of day")} name="time" type="time" value={parts.time} onChange={(time) => choose({ time })} />
      )}
      {repeat === "interval" && (
        <Duration label={t("Interval")} name="every" value={schedule.every} onChange={(every) => change({ every })} />
      )}
      {repeat === "cron" && (
        <Input
          label={t("Expression")}
          name="cron"
          placeholder="*/15 9-17 * * MON-FRI"
          value={schedule.cron}
          onChange={(cron) => change({ cron })}
        />
      )}
      <Input
        label={t("Time zone")}
        name="timezone"
        list="zones"
        placeholder={zone}
        value={schedule.timezone}
        onChange={(timezone) => change({ timezone: timezone || undefined })}
      />
      {repeat === "weekly" && (
        <CheckList
          label={t("Days of the week")}
          options={weekdays.map((day, i) => [day, weekdayLabel(i)])}
          value={parts.days}
          onChange={(days = []) => choose({ days })}
        />
      )}
    </>
  );
}

export function Schedules({ spec, change, problemsOf, inherited }: SectionProps & { inherited?: string }) {
  const { schedules = [] } = spec;
  const add = <button onClick={() => change({ schedules: [...schedules, newSchedule()] })}>{t("Add a schedule")}</button>;
  return (
    <Card title={t("Schedule")} actions={add}>
      {schedules.length === 0 && <Empty>{t("The job has no schedule.")}</Empty>}
      {schedules.map((schedule, i) => (
        <Item
          key={i}
          title={`${t("Schedule")} ${i + 1}`}
          problems={problemsOf(`schedule ${i}`)}
          onRemove={() => change({ schedules: removeAt(schedules, i) }, true)}
        >
          <Fields
            schedule={schedule}
            zone={fallbackZone(schedule, inherited)}
            change={(edit) => change({ schedules: replaceAt(schedules, i, edit) })}
          />
          {schedule.params && (
            <div class="wide">
              {t("Parameters")} <Labels of={schedule.params} />
            </div>
          )}
          {schedule.cron && (
            <Preview spec={spec} schedule={schedule} zone={schedule.timezone ?? fallbackZone(schedule, inherited)} />
          )}
        </Item>
      ))}
      <datalist id="zones">
        {zones.map((zone) => (
          <option key={zone} value={zone} />
        ))}
      </datalist>
    </Card>
  );
}
