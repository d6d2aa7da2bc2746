import { useState } from "preact/hooks";
import { homeNamespace } from "../../api/identity";
import type { DaySpan, WorkCalendar } from "../../api/schema";
import { Card } from "../../components/Page";
import { CheckList, Input, Item, NameFields, useRestored, weekdayLabel } from "../../edit/fields";
import type { Editable, FormProps, Kind } from "../../edit/kind";
import { t } from "../../i18n/i18n";
import { calendarPage, jobId } from "../../urls";
import { dayText, parseDays } from "./days";

type Calendar = Editable<WorkCalendar>;
type Span = Editable<DaySpan>;

interface DaysProps {
  label: string;
  name: string;
  value?: Span[];
  onChange: (days?: Span[]) => void;
}

/** A rule such as "the fourth Thursday of November" comes from an imported file, and has no line. */
const isRule = ({ nth }: Span) => !!nth;

const linesOf = (days: Span[] = []) => days.flatMap((span) => (isRule(span) ? [] : dayText(span))).join("\n");

function Days({ value, onChange, ...input }: DaysProps) {
  const [first = []] = useState(value);
  const [typed, setTyped] = useState(linesOf(value));
  const restored = useRestored(value, linesOf);
  const rules = first.filter(isRule);
  const type = (text: string) => {
    setTyped(text);
    const listed = first.filter((span) => !isRule(span));
    onChange(restored([...rules, ...parseDays(text, listed)]));
  };
  const hint = [
    t("One per line: 2030-10-03, 2030-10-01..2030-10-07, or 12-25 for every year. A name may follow."),
    rules.length > 0 && t("Yearly rules that only the job file shows: {n}.", { n: rules.length }),
  ];
  return <Input {...input} rows={4} hint={hint.filter(Boolean).join(" ")} value={typed} onChange={type} />;
}

const weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

const daysOff = (weekend: string[] = ["sat", "sun"]) => weekdays.filter((day) => weekend.includes(day));

function Fields(props: FormProps<Calendar>) {
  const { spec, change } = props;
  const restored = useRestored(spec.weekend, daysOff);
  return (
    <Card title={t("Working days and holidays")}>
      <Item title={t("Working days and holidays")}>
        <NameFields {...props} />
        <Input
          label={t("Country")}
          name="country"
          placeholder="DE-BY"
          hint={t("Optional. Its public holidays are days off.")}
          value={spec.country}
          onChange={(country) => change({ country })}
        />
        <CheckList
          label={t("Weekend")}
          options={weekdays.map((day, i) => [day, weekdayLabel(i)])}
          value={daysOff(spec.weekend)}
          onChange={(days = []) => change({ weekend: restored(days.length > 0 ? days : ["none"]) })}
        />
        <Days label={t("Holidays")} name="holidays" value={spec.holidays} onChange={(holidays) => change({ holidays })} />
        <Days
          label={t("Working days that override all days off")}
          name="workdays"
          value={spec.workdays}
          onChange={(workdays) => change({ workdays })}
        />
      </Item>
    </Card>
  );
}

export const calendarKind: Kind<Calendar> = {
  name: "calendar",
  title: (name) => (name ? t("Edit calendar {name}", { name }) : t("New calendar")),
  page: (key) => calendarPage(jobId({ namespace: "", ...key })),
  requires: ({ namespace }) => ({ to: "apply", namespace }),
  blank: () => ({ namespace: homeNamespace() }),
  Fields,
  useResult: ({ name }) => ({ finish: (form) => form, incomplete: name ? "" : t("Enter a name.") }),
};
