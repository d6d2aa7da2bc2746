import type { ComponentChildren } from "preact";
import { useCallback, useMemo, useRef, useState } from "preact/hooks";
import { absolute } from "../base";
import { Icon } from "../components/Icon";
import { bytesText } from "../components/Meter";
import { Empty, Loading, Notice } from "../components/Page";
import { useRows } from "../components/viewport";
import { t } from "../i18n/i18n";
import { param, replaceParams } from "../router";
import { wallText } from "../time/wallclock";
import { zoneFor } from "../time/zone";
import { jobPage, type JobId } from "../urls";
import { Ansi } from "./Ansi";
import type { Row } from "./buffer";
import { Matches } from "./Matches";
import { rowHeight, usePlace } from "./place";
import { indexOfPosition, isSameLine, parsePosition, type LinePosition } from "./position";
import { logAddress, LogReader, type AttemptRef } from "./reader";
import { useReading, type Wish } from "./reading";
import { patternOf } from "./search";
import { useWrapped, wrapping } from "./wrapping";

/** More is read when so few rows are left to scroll through. */
const nearEdge = 100;

/** A row that continues in the next one ends without a line break, so that a wrapped line is copied as one line. */
function Line({ row, next, zone, chosen }: { row: Row; next?: Row; zone: string; chosen: boolean }) {
  const { stream, piece, start, time, text } = row;
  return (
    <>
      <div class={stream} aria-current={chosen || undefined}>
        <span class="stamp">{time > 0 && piece === 0 && !start && wallText(time, zone).slice(11, 19)}</span>
        <bdi>
          <Ansi text={text} />
        </bdi>
      </div>
      {wrapping.value === "on" && !next?.start && <br />}
    </>
  );
}

interface Props {
  attempt: AttemptRef;
  job: JobId;
  /** Whether to offer a search in the other runs of the job. */
  searchesJob: boolean;
  running: boolean;
  title: ComponentChildren;
  actions: ComponentChildren;
  /** The line to open at instead of the end, as positionText writes it. */
  line?: string;
  /** What to show between the heading and the lines. */
  children?: ComponentChildren;
}

/** The output of one attempt. It opens at the end, follows until it is scrolled up, and holds a megabyte or two at a time. */
export function Log({ attempt, job, searchesJob, running, title, actions, line = "", children }: Props) {
  const [reader] = useState(() => new LogReader(attempt));
  /** The match that was last chosen. */
  const [chosen, setChosen] = useState<LinePosition | undefined>(() => parsePosition(line));
  const [following, setFollowing] = useState(!chosen);
  const [leap, setLeap] = useState<Wish["leap"]>(chosen);
  const [wanted, setWanted] = useState("");
  const scroller = useRef<HTMLDivElement>(null);
  const { rows: unwrapped, extent } = reader.buffer;
  const rows = useWrapped(scroller, unwrapped);
  const chosenAt = useMemo(() => (chosen && !leap ? indexOfPosition(rows, chosen, wanted) : -1), [rows, chosen, leap, wanted]);
  const { top, bottom, first, last } = useRows(scroller, rows.length, rowHeight);
  const nearTop = following ? rows.length < nearEdge : top < nearEdge;
  const shown = usePlace(scroller, { rows, unwrapped, chosenAt }, following);
  const onLeapt = useCallback(() => {
    shown.current.rows = [];
    shown.current.chosenAt = -1;
    setLeap(undefined);
  }, [shown]);
  const reading = useReading(reader, { running, following, nearTop, nearBottom: bottom > rows.length - nearEdge, leap }, onLeapt);

  const onScroll = ({ currentTarget: element }: { currentTarget: HTMLElement }) => {
    const atEnd = element.scrollHeight - element.scrollTop - element.clientHeight < rowHeight / 2;
    if (!atEnd && element.scrollTop < shown.current.scrolled) setFollowing(false);
    if (atEnd && element.scrollTop > shown.current.scrolled && extent.behind === 0) setFollowing(true);
    shown.current.scrolled = element.scrollTop;
  };
  const leapTo = (to: NonNullable<Wish["leap"]>) => {
    setFollowing(to === "end");
    setChosen(typeof to === "object" ? to : undefined);
    setLeap(to);
  };
  const zone = zoneFor(job);
  const regexp = param("regexp") === "true";
  const wraps = wrapping.value === "on";
  const name = `${attempt.task}/${attempt.shard} #${attempt.attempt}`;
  const dropped = extent.before === 0 && reader.buffer.ranges.some((range) => range.first > 0);
  return (
    <section class="card log" aria-label={t("Log of {attempt}", { attempt: name })}>
      <div class="card-head">
        <h2>{title}</h2>
        <div class="actions">
          <small>{bytesText(extent.size)}</small>
          <input
            type="search"
            aria-label={t("Search the output")}
            placeholder={t("Search the output")}
            maxLength={200}
            spellcheck={false}
            autocomplete="off"
            value={wanted}
            onInput={(event) => setWanted(event.currentTarget.value)}
          />
          <button
            class="mono"
            aria-pressed={regexp}
            aria-label={t("Regular expression")}
            title={t("Regular expression")}
            onClick={() => replaceParams({ regexp: !regexp })}
          >
            .*
          </button>
          <button aria-pressed={wraps} title={t("Wrap long lines")} onClick={() => (wrapping.value = wraps ? "off" : "on")}>
            {t("Wrap")}
          </button>
          <button onClick={() => leapTo("start")}>{t("Start")}</button>
          <button aria-pressed={following} onClick={() => leapTo("end")}>
            {running ? t("Follow") : t("End")}
          </button>
          <a
            class="button icon-button"
            href={absolute(logAddress(attempt))}
            download={`${attempt.run}-${attempt.task}-${attempt.shard}-${attempt.attempt}.log`}
            aria-label={t("Download")}
            title={t("Download")}
          >
            <Icon name="download" />
          </a>
          {actions}
        </div>
      </div>
      {children}
      {reading.error && <Notice tone="bad">{reading.error}</Notice>}
      {reader.missing && <Notice tone="warn">{t("Some of the output is missing: {why}", { why: reader.missing })}</Notice>}
      {dropped && top === 0 && (
        <Notice tone="info">{t("The beginning was dropped: the task printed more than its output_limit.")}</Notice>
      )}
      {wanted && searchesJob && (
        <a class="search-all" href={jobPage(job, "logs", { grep: wanted, regexp, ignore_case: true })}>
          {t("Search all runs of this job")}
        </a>
      )}
      {wanted && (
        <Matches attempt={attempt} grep={patternOf({ text: wanted, regexp })} running={running} zone={zone} onChoose={leapTo} />
      )}
      <div
        class={wraps ? "lines wrapped" : "lines"}
        ref={scroller}
        tabIndex={0}
        role="group"
        aria-label={name}
        onScroll={onScroll}
      >
        <div style={{ height: `${rows.length * rowHeight}px`, paddingTop: `${first * rowHeight}px` }}>
          {rows.slice(first, last).map((row, i) => (
            <Line
              key={`${row.stream} ${row.offset} ${row.piece} ${row.start ?? 0}`}
              row={row}
              next={rows[first + i + 1]}
              zone={zone}
              chosen={isSameLine(row, rows[chosenAt])}
            />
          ))}
        </div>
        {!reading.loaded && !reading.error && <Loading />}
        {reading.loaded && rows.length === 0 && (
          <Empty>{running ? t("There is no output yet. The program may be buffering it.") : t("There is no output.")}</Empty>
        )}
      </div>
    </section>
  );
}
