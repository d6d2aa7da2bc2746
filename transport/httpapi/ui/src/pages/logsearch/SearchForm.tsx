import type { Job } from "../../api/schema";
import { t } from "../../i18n/i18n";
import { navigate, param, withParams } from "../../router";
import { durationText } from "../../time/format";
import { parseDuration } from "../../time/wallclock";
import { defaultRuns, maxRuns } from "./jobSearch";

const periods = ["-1h", "-24h", "-7d", "-30d"];
const fields = ["grep", "regexp", "ignore_case", "task", "stream", "since", "runs"];

interface SelectProps {
  name: string;
  label: string;
  /** The text of the choice that does not filter. */
  all: string;
  values: string[];
  textOf?: (value: string) => string;
}

function Select({ name, label, all, values, textOf = String }: SelectProps) {
  return (
    <select name={name} aria-label={label}>
      <option value="">{all}</option>
      {[...new Set([...values, param(name)])].filter(Boolean).map((value) => (
        <option key={value} value={value} selected={value === param(name)}>
          {textOf(value)}
        </option>
      ))}
    </select>
  );
}

const periodText = (period: string) =>
  periods.includes(period) ? t("Last {duration}", { duration: durationText(parseDuration(period)) }) : period;

/** Writes a search to the address when it is submitted. `onRepeat` is called if the address already has that search. */
export function SearchForm({ job, onRepeat }: { job?: Job; onRepeat: () => void }) {
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget as HTMLFormElement);
    const values = Object.fromEntries(fields.map((name) => [name, (data.get(name) as string | null) ?? ""]));
    if (fields.every((name) => values[name] === param(name))) onRepeat();
    else navigate(withParams(values));
  };
  const tasks = job?.spec?.tasks.map(({ name }) => name) ?? [];
  return (
    <form class="filters log-search" role="search" onSubmit={onSubmit}>
      <input
        type="search"
        name="grep"
        data-key="/"
        required
        aria-label={t("Search the output")}
        placeholder={t("Search the output")}
        spellcheck={false}
        autocomplete="off"
        defaultValue={param("grep")}
      />
      <label class="check">
        <input type="checkbox" name="ignore_case" value="true" defaultChecked={param("ignore_case") === "true"} />
        {t("Ignore case")}
      </label>
      <label class="check">
        <input type="checkbox" name="regexp" value="true" defaultChecked={param("regexp") === "true"} />
        {t("Regular expression")}
      </label>
      <Select name="task" label={t("Task")} all={t("All tasks")} values={tasks} />
      <Select name="stream" label={t("Stream")} all={t("Both streams")} values={["stdout", "stderr"]} />
      <Select name="since" label={t("Period")} all={t("Any time")} values={periods} textOf={periodText} />
      <label
        class="check"
        title={t("By default, the newest {n} runs are searched, or all runs of the period.", { n: defaultRuns })}
      >
        {t("Newest runs")}
        <input type="number" name="runs" min={1} max={maxRuns} defaultValue={param("runs")} />
      </label>
      <button type="submit" class="primary">
        {t("Search")}
      </button>
    </form>
  );
}
