import type { RefObject } from "preact";
import { useState } from "preact/hooks";
import { Icon } from "../components/Icon";
import { lookOf } from "../components/states";
import { useSize } from "../components/viewport";
import { t, word } from "../i18n/i18n";
import type { Camera } from "./camera";
import { box, type Layout, type Place, type Point } from "./layout";

/** What a vertex shows: a task, or a group of tasks. */
export interface Box {
  name: string;
  state?: string;
  detail?: string;
  note?: string;
  group?: boolean;
  /** The task does not match the search. */
  unmatched?: boolean;
}

/** What is rendered reaches this many pixels beyond what is in sight, and moves in such steps. */
const tile = 400;
const maxEdges = 600;
/** Vertices are drawn as marks without text if there are more than maxVertices to render, or below leastTextScale. */
const maxVertices = 800;
const leastTextScale = 0.2;
/** The least height of a mark that needs attention, in pixels. */
const leastMark = 5;

type Area = Point & { width: number; height: number };

/** Whether the rectangle from a to b overlaps an area. */
const meets = (area: Area, a: Place, b = a) =>
  b.x + b.width >= area.x &&
  a.x <= area.x + area.width &&
  Math.max(a.y, b.y) >= area.y &&
  Math.min(a.y, b.y) <= area.y + area.height;

function pathOf(from: Place, through: Place[], to: Place): string {
  let { x, y } = { x: from.x + from.width, y: from.y };
  let path = `M${x} ${y}`;
  for (const next of [...through, to]) {
    const middle = (x + next.x) / 2;
    path += `C${middle} ${y} ${middle} ${next.y} ${next.x} ${next.y}`;
    [x, y] = [next.x + next.width, next.y];
    path += next === to ? "m-6 -4l6 4l-6 4" : `H${x}`;
  }
  return path;
}

/** The path of the edges in an area. If there are too many, those between the tasks in the area come first. */
function edgesIn(area: Area, { edges, places }: Layout): string {
  const [near, passing] = [[] as string[], [] as string[]];
  const maxPassing = edges.length < maxEdges ? maxEdges : maxEdges / 10;
  for (const { from, to, through } of edges) {
    const [a, b] = [places[from], places[to]];
    if (!a || !b || !meets(area, a, b)) continue;
    const [list, limit] = meets(area, a) && meets(area, b) ? [near, maxEdges * 2] : [passing, maxPassing];
    if (list.length < limit) list.push(pathOf(a, through, b));
  }
  return [...near, ...passing].join("");
}

/** Draws vertices as rectangles, with one path for each color. Failures are drawn last, and stay large enough to see. */
function Marks({ vertices, scale }: { vertices: [Place, Box, number][]; scale: number }) {
  const paths = { idle: "", good: "", warn: "", busy: "", bad: "" };
  for (const [{ x, y, width }, { state = "", unmatched }] of vertices) {
    const { tone } = lookOf(unmatched ? "" : state);
    const least = state === "failed" || state === "running" ? leastMark / scale : 0;
    const height = Math.max(box.height, least);
    paths[tone] += `M${x} ${y - height / 2}h${Math.max(width, least)}v${height}H${x}z`;
  }
  return (
    <>
      {Object.entries(paths).map(([tone, path]) => (
        <path key={tone} class={`marks ${tone}`} d={path} />
      ))}
    </>
  );
}

function Vertex({ place, of, to, current }: { place: Place; of: Box; to: string; current: boolean }) {
  const { name, state, detail, note, group, unmatched } = of;
  const { tone, icon } = lookOf(state ?? "");
  const style = {
    left: `${place.x}px`,
    top: `${place.y - box.height / 2}px`,
    width: `${place.width}px`,
    height: `${box.height}px`,
  };
  return (
    <a
      href={to}
      class={`vertex ${tone} ${group ? "group" : ""} ${unmatched ? "unmatched" : ""}`}
      style={style}
      title={note ? `${name}: ${note}` : name}
      data-state={state}
      aria-current={current || undefined}
    >
      <Icon name={icon} />
      <strong>{name}</strong>
      <small>{[state && word(state), detail].filter(Boolean).join(" · ")}</small>
    </a>
  );
}

interface Props {
  scroller: RefObject<HTMLDivElement | null>;
  camera: Camera;
  layout: Layout;
  /** In the order of the layout's places. */
  boxes: readonly Box[];
  linkAt: (index: number) => string;
  /** The index of the vertex to highlight. */
  current?: number;
}

/** The part of a graph that is in sight, at the camera's scale. */
export function Drawing({ scroller, camera: { scale, zoom }, layout, boxes, linkAt, current }: Props) {
  const size = useSize(scroller);
  const [left, setLeft] = useState(0);
  const [top, setTop] = useState(0);
  const onScroll = ({ currentTarget: element }: { currentTarget: HTMLElement }) => {
    setLeft(element.scrollLeft - (element.scrollLeft % tile));
    setTop(element.scrollTop - (element.scrollTop % tile));
  };
  const pixels = { x: left - tile, y: top - tile, width: size.width + 3 * tile, height: size.height + 3 * tile };
  const area = { x: pixels.x / scale, y: pixels.y / scale, width: pixels.width / scale, height: pixels.height / scale };
  const inSight = layout.places.flatMap((place, i): [Place, Box, number][] =>
    boxes[i] && meets(area, place) ? [[place, boxes[i], i]] : [],
  );
  const asMarks = inSight.length > maxVertices || scale < leastTextScale;
  return (
    <div
      class="graph"
      ref={scroller}
      style={{ height: `${layout.height + 20}px` }}
      tabIndex={0}
      role="group"
      aria-label={t("Graph")}
      onScroll={onScroll}
    >
      <div
        class={asMarks ? "miniature" : undefined}
        style={{ width: `${layout.width * scale}px`, height: `${layout.height * scale}px` }}
        onClick={asMarks ? (event) => zoom(1 / scale, { x: event.clientX, y: event.clientY }) : undefined}
      >
        <svg
          aria-hidden
          width={pixels.width}
          height={pixels.height}
          viewBox={`${area.x} ${area.y} ${area.width} ${area.height}`}
          style={{ left: `${pixels.x}px`, top: `${pixels.y}px` }}
        >
          {inSight.length <= maxVertices && <path d={edgesIn(area, layout)} />}
          {asMarks && <Marks vertices={inSight} scale={scale} />}
        </svg>
        <div style={{ transform: `scale(${scale})` }}>
          {!asMarks &&
            inSight.map(([place, of, i]) => <Vertex key={i} place={place} of={of} to={linkAt(i)} current={i === current} />)}
        </div>
      </div>
    </div>
  );
}
