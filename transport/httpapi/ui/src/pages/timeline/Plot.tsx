import { computed } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { useSize } from "../../components/viewport";
import { t, word } from "../../i18n/i18n";
import { theme } from "../../shell/theme";
import { now } from "../../time/clock";
import { dateText, dayText } from "../../time/format";
import { ticksOf, type Tick } from "../../time/ticks";
import { wallText } from "../../time/wallclock";
import { anchorOf, axisHeight, draw, drawShape, prepare, readColours } from "./draw";
import { MarkState, MarkTime, markDetail } from "./MarkTable";
import { endOf, type Lane, type Mark } from "./marks";
import { moved, shareOf, zoomed, type Span } from "./span";

const colours = computed(() => ({ theme: theme.value, ...readColours() }));

interface Props {
  label: string;
  lanes: (Lane | undefined)[];
  laneHeight: number;
  span: Span;
  zone: string;
  axis?: boolean;
  onOpen: (mark: Mark) => void;
  /** Set if the plot can be dragged and zoomed. */
  onSpan?: (change: (span: Span) => Span) => void;
}

function tickLabel({ time, unit }: Tick, zone: string): string {
  const wall = wallText(time, zone);
  if (unit === "month")
    return dateText(wall.slice(0, 10), { month: "short", year: wall.slice(5, 7) === "01" ? "numeric" : undefined });
  return unit === "day" ? dayText(time, zone) : wall.slice(11, { minute: 16, second: 19, fraction: 21 }[unit]);
}

/** Pixels: between labels of the axis, around a mark in which it is hit, and of a move that is a drag. */
const tickRoom = 84;
const reach = 8;
const dragFrom = 4;

function markAt(lane: Lane | undefined, span: Span, width: number, x: number): Mark | undefined {
  let best: { mark: Mark; distance: number } | undefined;
  const place = (time: number) => shareOf(time, span) * width;
  for (const mark of lane?.marks ?? []) {
    const within = x >= place(mark.at) && x <= place(endOf(mark, now.value));
    const distance = Math.min(Math.abs(x - place(anchorOf(mark, now.value))), within ? reach / 2 : Infinity);
    const favoured = distance - (mark.state === "failed" && !mark.bin ? reach / 2 : 0); // it is drawn on top
    if (distance <= reach && (!best || favoured < best.distance)) best = { mark, distance: favoured };
  }
  return best?.mark;
}

/** Lanes on a canvas. What it shows is also in a MarkTable, which is the way for keyboards and screen readers. */
export function Plot({ label, lanes, laneHeight, span, zone, axis = false, onOpen, onSpan }: Props) {
  const frame = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const drag = useRef<{ x: number; moved: boolean }>(undefined);
  const [hover, setHover] = useState<{ mark: Mark; x: number; y: number }>();
  const { width } = useSize(frame);
  const top = axis ? axisHeight : 0;
  const height = top + lanes.length * laneHeight;
  const [time, palette, nowLabel] = [now.value, colours.value, t("now")];

  useLayoutEffect(() => {
    const c = canvas.current && width > 0 && prepare(canvas.current, width, height);
    const ticks = ticksOf(span.from, span.to, zone, width / tickRoom);
    const labels = axis ? { label: (tick: Tick) => tickLabel(tick, zone), now: nowLabel } : undefined;
    if (c) draw(c, { lanes, span, now: time, width, laneHeight, ticks, axis: labels }, palette);
  }, [lanes, laneHeight, span, zone, axis, width, height, time, palette, nowLabel]);

  useEffect(() => {
    const element = frame.current;
    const onWheel = (event: WheelEvent) => {
      const pixels = event.deltaMode === event.DOM_DELTA_PIXEL ? 1 : 20;
      const sideways = event.shiftKey
        ? event.deltaX || event.deltaY
        : Math.abs(event.deltaX) > Math.abs(event.deltaY)
          ? event.deltaX
          : 0;
      if (sideways) onSpan?.((old) => moved(old, (sideways * pixels) / width));
      else if (event.ctrlKey || event.metaKey || axis)
        onSpan?.((old) => zoomed(old, 1.003 ** (event.deltaY * pixels), event.offsetX / width));
      else return;
      event.preventDefault();
    };
    if (onSpan) element?.addEventListener("wheel", onWheel, { passive: false });
    return () => element?.removeEventListener("wheel", onWheel);
  }, [onSpan, axis, width]);

  const under = (event: MouseEvent) => markAt(lanes[Math.floor((event.offsetY - top) / laneHeight)], span, width, event.offsetX);
  const onPointerMove = (event: PointerEvent) => {
    const by = (drag.current?.x ?? 0) - event.clientX;
    if (onSpan && event.buttons === 1 && drag.current && (drag.current.moved || Math.abs(by) >= dragFrom)) {
      canvas.current?.setPointerCapture(event.pointerId);
      drag.current = { x: event.clientX, moved: true };
      onSpan((old) => moved(old, by / width));
    }
    const mark = event.buttons === 0 ? under(event) : undefined;
    setHover(mark && { mark, x: event.clientX, y: event.clientY });
  };
  const onClick = (event: MouseEvent) => {
    const mark = drag.current?.moved ? undefined : under(event);
    if (mark) onOpen(mark);
  };
  return (
    <div class="plot" ref={frame}>
      <canvas
        ref={canvas}
        role="img"
        aria-label={label}
        class={hover ? "pointing" : ""}
        style={{ height: `${height}px` }}
        data-from={span.from}
        data-to={span.to}
        onPointerDown={(event) => (drag.current = { x: event.clientX, moved: false })}
        onPointerMove={onPointerMove}
        onPointerLeave={() => setHover(undefined)}
        onClick={onClick}
      />
      {hover && <Tooltip {...hover} />}
    </div>
  );
}

function Tooltip({ mark, x, y }: { mark: Mark; x: number; y: number }) {
  const across = x > innerWidth / 2 ? { right: `${innerWidth - x + 12}px` } : { left: `${x + 12}px` };
  const down = y > innerHeight - 120 ? { bottom: `${innerHeight - y + 12}px` } : { top: `${y + 16}px` };
  return (
    <div class="tooltip" style={{ ...across, ...down }}>
      <MarkTime mark={mark} />
      <span class="spaced">
        <MarkState mark={mark} /> {markDetail(mark)}
      </span>
    </div>
  );
}

function Sample({ state }: { state: string }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const palette = colours.value;
  useLayoutEffect(() => {
    const c = canvas.current && prepare(canvas.current, 14, 14);
    c?.clearRect(0, 0, 14, 14);
    if (c) drawShape(c, palette, state, 7, 7);
  }, [state, palette]);
  return <canvas ref={canvas} aria-hidden />;
}

export function Legend({ states, bars }: { states: string[]; bars?: boolean }) {
  return (
    <ul class="legend" aria-label={t("Legend")}>
      {states.map((state) => (
        <li key={state}>
          {bars ? <span class={`swatch ${state}`} /> : <Sample state={state} />}
          {word(state)}
        </li>
      ))}
      {!bars && (
        <li>
          <span class="swatch hatched" />
          {t("history not kept")}
        </li>
      )}
    </ul>
  );
}
