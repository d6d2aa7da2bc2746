import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { asApiError } from "../api/client";
import { retryAfter } from "../api/query";
import type { LogLine } from "../api/schema";
import { absolute } from "../base";
import { Icon } from "../components/Icon";
import { bytesText } from "../components/Meter";
import { Empty, Loading, Notice } from "../components/Page";
import { useRows } from "../components/viewport";
import { t } from "../i18n/i18n";
import { wallText } from "../time/wallclock";
import { zoneFor } from "../time/zone";
import type { JobId } from "../urls";
import { Ansi } from "./Ansi";
import type { Row } from "./buffer";
import { Matches } from "./Matches";
import { logAddress, LogReader, type AttemptRef } from "./reader";

/** As in run.css. */
const rowHeight = 18;
/** More is read when so few rows are left to scroll through. */
const nearEdge = 100;
/** Milliseconds between reads of a log that grows. */
const pollEvery = 400;

interface Reading {
  /** Counts the reads that have ended. */
  reads: number;
  loaded: boolean;
  /** The end was read after the attempt had ended. */
  complete: boolean;
  error?: string;
}

interface Wish {
  running: boolean;
  following: boolean;
  nearTop: boolean;
  nearBottom: boolean;
  /** A leap that the person has asked for. */
  leap?: "start" | "end" | LogLine;
}

type Step = "start" | "end" | "older" | "newer" | LogLine;

function nextStep({ buffer }: LogReader, { loaded, complete }: Reading, wish: Wish): Step | undefined {
  const { behind } = buffer.extent;
  if (wish.leap ?? !loaded) return wish.leap ?? "end";
  if (wish.nearTop && buffer.endsFirst.above) return "older";
  return (wish.following || wish.nearBottom) && (behind > 0 || !complete) ? "newer" : undefined;
}

/** Reads what the wish calls for, one step after the other. */
function useReading(reader: LogReader, wish: Wish, onLeapt: () => void): Reading {
  const [reading, setReading] = useState<Reading>({ reads: 0, loaded: false, complete: false });
  const busy = useRef(false);
  const step = nextStep(reader, reading, wish);
  const { running, following } = wish;
  useEffect(() => {
    if (!step || busy.current) return;
    const read = async () => {
      busy.current = true;
      let result: Partial<Reading> = { loaded: true, error: undefined, ...(step !== "older" && { complete: !running }) };
      try {
        if (typeof step === "object") await reader.toLine(step);
        else if (step === "newer") await reader.newer(following);
        else await reader[({ start: "toStart", end: "toEnd", older: "older" } as const)[step]]();
        if (step !== "older" && step !== "newer") onLeapt();
      } catch (error) {
        result = { error: asApiError(error).message };
      }
      busy.current = false;
      setReading((old) => ({ ...old, ...result, reads: old.reads + 1 }));
    };
    const polls = step === "newer" && running && (following || reader.buffer.extent.behind === 0);
    const timer = setTimeout(() => void read(), reading.error ? retryAfter : polls ? pollEvery : 0);
    return () => clearTimeout(timer);
  }, [reader, step, running, following, reading, onLeapt]);
  return reading;
}

const isSame = (a: Row, b: Row) => a.stream === b.stream && a.offset === b.offset && a.piece === b.piece;

const isChosen = (row: Pick<Row, "stream" | "offset">, line?: LogLine) =>
  row.stream === line?.stream && row.offset === line.offset;

interface Props {
  attempt: AttemptRef;
  job: JobId;
  running: boolean;
  title: ComponentChildren;
  actions: ComponentChildren;
}

/** The output of one attempt. It opens at the end, follows until it is scrolled up, and holds a megabyte or two at a time. */
export function Log({ attempt, job, running, title, actions }: Props) {
  const [reader] = useState(() => new LogReader(attempt));
  const [following, setFollowing] = useState(true);
  const [leap, setLeap] = useState<Wish["leap"]>();
  const [wanted, setWanted] = useState("");
  /** The match that was last chosen. */
  const [chosen, setChosen] = useState<LogLine>();
  const scroller = useRef<HTMLDivElement>(null);
  /** What was shown last: the rows, and how far down. */
  const shown = useRef<{ rows: Row[]; scrolled: number }>({ rows: [], scrolled: 0 });
  const [onLeapt] = useState(() => () => {
    shown.current.rows = [];
    setLeap(undefined);
  });
  const { rows, extent } = reader.buffer;
  const { top, bottom, first, last } = useRows(scroller, rows.length, rowHeight);
  const nearTop = following ? rows.length < nearEdge : top < nearEdge;
  const reading = useReading(reader, { running, following, nearTop, nearBottom: bottom > rows.length - nearEdge, leap }, onLeapt);

  // Now, while the rows of before are there: the last scroll may not have been reported yet.
  if (!following && rows !== shown.current.rows) shown.current.scrolled = scroller.current?.scrollTop ?? 0;
  useLayoutEffect(() => {
    const [element, was] = [scroller.current, shown.current];
    if (!element || (was.rows === rows && !following)) return;
    // The row at the top stays there. It is not the first, which may be the rest of a line whose beginning has now come.
    const index = Math.max(Math.floor(was.scrolled / rowHeight), Math.min(2, was.rows.length - 1));
    const anchor = was.rows[index];
    const now = anchor ? rows.findIndex((row) => isSame(row, anchor)) : -1;
    const afterLeap = Math.max(rows.findIndex((row) => isChosen(row, chosen)) - 3, 0) * rowHeight;
    element.scrollTop = following ? element.scrollHeight : now < 0 ? afterLeap : was.scrolled + (now - index) * rowHeight;
    shown.current = { rows, scrolled: element.scrollTop };
    element.dispatchEvent(new Event("scroll")); // now, so that no frame is painted with the rows of before
  }, [rows, following, chosen]);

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
      {reading.error && <Notice tone="bad">{reading.error}</Notice>}
      {reader.missing && <Notice tone="warn">{t("Some of the output is missing: {why}", { why: reader.missing })}</Notice>}
      {dropped && top === 0 && (
        <Notice tone="info">{t("The beginning was dropped: the task printed more than its output_limit.")}</Notice>
      )}
      {wanted && <Matches attempt={attempt} text={wanted} running={running} zone={zone} onChoose={leapTo} />}
      <div class="lines" ref={scroller} tabIndex={0} role="group" aria-label={name} onScroll={onScroll}>
        <div style={{ height: `${rows.length * rowHeight}px`, paddingTop: `${first * rowHeight}px` }}>
          {rows.slice(first, last).map(({ stream, offset, piece, time, text }) => (
            <div
              key={`${stream} ${offset} ${piece}`}
              class={stream}
              aria-current={isChosen({ stream, offset }, chosen) || undefined}
            >
              <span class="stamp">{time > 0 && piece === 0 && wallText(time, zone).slice(11, 19)}</span>
              <bdi>
                <Ansi text={text} />
              </bdi>
            </div>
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
