import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import { Choice } from "../../components/Choice";
import { filtered, Filters, JobFilters } from "../../components/Filters";
import { Icon, type IconName } from "../../components/Icon";
import { Loading, Notice, Page } from "../../components/Page";
import { Time } from "../../components/Time";
import { t } from "../../i18n/i18n";
import { navigate, param, replaceParams, withParams } from "../../router";
import { now } from "../../time/clock";
import { durationText } from "../../time/format";
import { day, hour, parseDuration, utcText } from "../../time/wallclock";
import { Board } from "./Board";
import type { Period } from "./lanes";
import { Legend } from "./Plot";
import { presets, useOpeningPreset, usualPreset, type Preset } from "./presets";
import { moved, parseSpan, shareOf, zoomed, type Span } from "./span";

const asParams = ({ from, to }: Span) => ({ from: utcText(from), to: utcText(to) });

/** Until a gesture has rested this long it moves what is drawn, and asks for nothing. */
const settleAfter = 150;

/** The span that is drawn, which runs ahead of that of the address during a gesture, and what changes it. */
function useGestures(settled: Span): [Span, (change: (span: Span) => Span) => void] {
  const [moving, setMoving] = useState<Span>();
  const latest = useRef(settled);
  latest.current = moving ?? settled;
  useEffect(() => {
    if (!moving) return;
    const timer = setTimeout(() => {
      replaceParams(asParams(moving));
      setMoving(undefined);
    }, settleAfter);
    return () => clearTimeout(timer);
  }, [moving]);
  const change = useCallback((to: (span: Span) => Span) => {
    const { from, to: until } = asParams(to(latest.current));
    setMoving((latest.current = parseSpan(from, until, 0) ?? latest.current));
  }, []);
  return [moving ?? settled, change];
}

function Grouping() {
  const group = param("group") || "job";
  const label = /^label:(.*)/s.exec(group)?.[1];
  return (
    <>
      <select
        name="group"
        aria-label={t("Rows")}
        value={label === undefined ? group : "label:"}
        onChange={(event) => navigate(filtered({ group: event.currentTarget.value }))}
      >
        <option value="job">{t("By job")}</option>
        <option value="ns">{t("By namespace")}</option>
        <option value="label:">{t("By label")}</option>
        <option value="node">{t("By node")}</option>
      </select>
      {label !== undefined && (
        <input
          type="search"
          class="main"
          aria-label={t("Label key")}
          placeholder={t("Label key")}
          value={label}
          onInput={(event) =>
            replaceParams({ group: `label:${event.currentTarget.value.trim()}`, row: null, open: null, at: null })
          }
        />
      )}
    </>
  );
}

function Controls({ span, change, from }: { span: Span; change: (to: (span: Span) => Span) => void; from: string }) {
  // Zooming keeps the present where it is, if that is in sight.
  const share = shareOf(now.value, span);
  const centre = share >= 0 && share <= 1 ? share : 0.5;
  const buttons: [IconName, string, string, (span: Span) => Span][] = [
    ["left", "ArrowLeft", t("Earlier"), (old) => moved(old, -0.25)],
    ["right", "ArrowRight", t("Later"), (old) => moved(old, 0.25)],
    ["dash", "-", t("Zoom out"), (old) => zoomed(old, 2, centre)],
    ["plus", "+", t("Zoom in"), (old) => zoomed(old, 0.5, centre)],
  ];
  return (
    <>
      <Choice
        label={t("Period")}
        value={from}
        options={(Object.keys(presets) as Preset[]).map((back) => [back, durationText(parseDuration(back))])}
        onChange={(back) => navigate(withParams({ from: back, to: presets[back] }))}
      />
      <div class="choice">
        {buttons.map(([icon, key, name, to]) => (
          <button key={key} class="icon-button" data-key={key} aria-label={name} title={name} onClick={() => change(to)}>
            <Icon name={icon} />
          </button>
        ))}
      </div>
      <button aria-pressed={param("table") !== ""} onClick={() => navigate(withParams({ table: param("table") ? null : 1 }))}>
        <Icon name="jobs" />
        {t("Table")}
      </button>
    </>
  );
}

function periodOf(time: number, preset: Preset): Period & { valid: boolean } {
  const [from, to] = [param("from") || preset, param("to") || presets[preset]];
  const span = parseSpan(from, to, time);
  const usual = { from: usualPreset, to: presets[usualPreset] };
  return span ? { from, to, span, valid: true } : { ...usual, span: { from: time - day, to: time + 6 * hour }, valid: false };
}

/** Past and future of all jobs on one axis. */
export function Timeline() {
  const hasPeriod = param("from") !== "" || param("to") !== "";
  const opening = useOpeningPreset(!hasPeriod);
  const period = periodOf(now.value, hasPeriod ? usualPreset : (opening ?? usualPreset));
  const [span, change] = useGestures(period.span);
  return (
    <Page title={t("Timeline")} fill actions={<Controls span={span} change={change} from={period.from} />}>
      <Filters>
        <JobFilters />
        <Grouping />
        <span class="period">
          <Time at={span.from} /> – <Time at={span.to} />
        </span>
      </Filters>
      {!period.valid && (
        <Notice tone="warn">
          {t("The period in the URL must be between 1 second and 400 days. The last 24 hours are shown instead.")}
        </Notice>
      )}
      {opening ? <Board period={period} span={span} onSpan={change} zoomTo={(to) => withParams(asParams(to))} /> : <Loading />}
      <Legend
        states={[
          "succeeded",
          "healed",
          "failed",
          "skipped",
          "skipped_as_planned",
          "missed",
          "running",
          "pending",
          "committed",
          "due",
          "will_skip",
        ]}
      />
    </Page>
  );
}
