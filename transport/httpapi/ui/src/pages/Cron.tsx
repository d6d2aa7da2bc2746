import { useQuery } from "../api/query";
import type { CronTime, CronTimes } from "../api/schema";
import { Badge } from "../components/Badge";
import { Await, Card, Page } from "../components/Page";
import { Table, timeWidth, type Column } from "../components/Table";
import { Relative, Time } from "../components/Time";
import { language, t, word } from "../i18n/i18n";
import { param, replaceParams, withParams } from "../router";
import { zoneFor } from "../time/zone";
import { splitJob, url } from "../urls";

const examples = ["30 2 * * *", "*/15 9-17 * * MON-FRI", "0 6 1 * *", "@weekly"];
const zones = ["UTC", ...Intl.supportedValuesOf("timeZone")];

function ClockChange({ dst }: CronTime) {
  if (!dst) return null;
  const text =
    dst === "gap"
      ? t("The clock change skips this time, so the job runs right after the change.")
      : t("This time occurs twice because of the clock change.");
  return (
    <span class="spaced" title={text}>
      <Badge state="late">{word(dst)}</Badge>
      {text}
    </span>
  );
}

const columns = (zone: string): Column<CronTime>[] => [
  { title: t("Due"), width: timeWidth, cell: ({ time }) => <Time at={time} zone={zone} /> },
  { title: zone, width: 230, show: "minor", cell: ({ time }) => <span class="mono local">{time}</span> },
  { title: t("From now"), width: 130, cell: ({ time }) => <Relative at={time} /> },
  { title: t("Daylight saving"), cell: ClockChange },
];

function Field({ name, label, placeholder, list }: { name: string; label: string; placeholder: string; list?: string }) {
  return (
    <label class="field">
      {label}
      <input
        name={name}
        class={name === "expr" ? "mono" : ""}
        data-key={name === "expr" ? "/" : undefined}
        list={list}
        value={param(name)}
        placeholder={placeholder}
        spellcheck={false}
        autocomplete="off"
        onInput={(event) => replaceParams({ [name]: event.currentTarget.value })}
      />
    </label>
  );
}

/** A cron expression in words, and its next times, by the code that fires. */
export function Cron() {
  const expr = param("expr").trim() || examples[0];
  const tz = param("tz").trim() || "UTC";
  const { namespace, name: job } = splitJob(param("job").trim());
  const address = url("/v1/cron", { expr, tz, namespace, job, after: param("after").trim(), lang: language.value });
  const answer = useQuery<CronTimes>(address, { every: 10_000 });
  return (
    <Page title={t("Cron")} zone={zoneFor(undefined, tz)}>
      <div class="card padded cron">
        <Field name="expr" label={t("Expression")} placeholder={examples[0] ?? ""} />
        <Field name="tz" label={t("Time zone")} placeholder={tz} list="zones" />
        <Field name="after" label={t("After")} placeholder="2027-03-27T00:00:00Z" />
        {/(?<![a-z])h(?![a-z])|~/i.test(expr ?? "") && (
          <Field name="job" label={t("Job, whose name decides H and ~")} placeholder="default/backup" />
        )}
        <datalist id="zones">
          {zones.map((zone) => (
            <option key={zone} value={zone} />
          ))}
        </datalist>
        <p class="spaced">
          <span class="muted">{t("Minute, hour, day of month, month, day of week; or with seconds first. Try:")}</span>
          {examples.map((example) => (
            <a key={example} class="tag mono" href={withParams({ expr: example })}>
              {example}
            </a>
          ))}
        </p>
      </div>
      <Await of={answer}>
        {({ words, timezone, times }) => (
          <Card title={words} class="cron-times">
            <Table
              label={t("Due times")}
              columns={columns(timezone)}
              rows={times}
              keyOf={({ time }) => time}
              empty={t("This expression has no future times.")}
            />
          </Card>
        )}
      </Await>
    </Page>
  );
}
