// The time range of a trend, which is the parameter `range` of the address.

import { Choice } from "../../components/Choice";
import { t, type Text } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";

interface Range {
  name: string;
  title: Text;
  step: "hour" | "day" | "week";
}

const month: Range = { name: "30d", title: "30 days", step: "day" };
const ranges: Range[] = [
  { name: "1d", title: "24 hours", step: "hour" },
  { name: "7d", title: "7 days", step: "day" },
  month,
  { name: "90d", title: "90 days", step: "day" },
  { name: "365d", title: "1 year", step: "week" },
];

const chosenRange = () => ranges.find(({ name }) => name === param("range")) ?? month;

/** The chosen range as parameters of the API. */
export function rangeQuery(zone: string) {
  const { name, step } = chosenRange();
  return { from: `-${name}`, step, tz: zone };
}

export function RangeChoice() {
  return (
    <Choice
      label={t("Period")}
      value={chosenRange().name}
      options={ranges.map(({ name, title }) => [name, t(title)])}
      onChange={(range) => navigate(withParams({ range, row: null }))}
    />
  );
}
