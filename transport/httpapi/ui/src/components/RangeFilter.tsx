import { t } from "../i18n/i18n";
import { navigate, param, replaceParams, visit } from "../router";
import { clusterTime } from "../time/clock";
import { durationText } from "../time/format";
import { fromWall, parseDuration, parseTime, utcText, wallText } from "../time/wallclock";
import { zoneFor } from "../time/zone";
import { filtered, fromTheTop } from "./Filters";

function TimeFilter({ name, label }: { name: string; label: string }) {
  const zone = zoneFor();
  const time = parseTime(param(name), clusterTime());
  const onChange = ({ currentTarget: { value } }: { currentTarget: HTMLInputElement }) => {
    const wall = parseTime(`${value}Z`, 0);
    if (wall) replaceParams({ ...fromTheTop, [name]: utcText(fromWall(wall, zone)) });
  };
  // Not controlled: a field that is half typed has no value, and must not be reset.
  const shown = time ? wallText(time, zone).slice(0, 16) : "";
  return (
    <input
      key={`${zone} ${visit.value}`}
      type="datetime-local"
      name={name}
      aria-label={label}
      defaultValue={shown}
      onChange={onChange}
    />
  );
}

const periods = ["-1h", "-12h", "-24h", "-7d", "-30d"];

/** Sets `from` and `to`: a time up to now, or any two in the chosen zone. With a `usual` period, one is always chosen. */
export function RangeFilter({ usual = "" }: { usual?: string }) {
  const from = param("from") || usual;
  const custom = param("to") !== "" || (from !== "" && !periods.includes(from));
  const choose = (value: string) => {
    const begin = parseTime(from, clusterTime()) || parseTime("-24h", clusterTime());
    const whole = (time: number) => utcText(Math.ceil(time / 60_000) * 60_000);
    navigate(filtered(value === "custom" ? { from: whole(begin), to: whole(clusterTime()) } : { from: value, to: null }));
  };
  return (
    <>
      <select
        name="period"
        aria-label={t("Period")}
        value={custom ? "custom" : from}
        onChange={(event) => choose(event.currentTarget.value)}
      >
        {!usual && <option value="">{t("Any time")}</option>}
        {periods.map((period) => (
          <option key={period} value={period}>
            {t("Last {duration}", { duration: durationText(parseDuration(period)) })}
          </option>
        ))}
        <option value="custom">{t("Custom range")}</option>
      </select>
      {custom && (
        <span class="range">
          <TimeFilter name="from" label={t("From")} />–<TimeFilter name="to" label={t("To")} />
        </span>
      )}
    </>
  );
}
