import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Icon } from "../components/Icon";
import { t } from "../i18n/i18n";
import { param } from "../router";
import { useCamera, type Camera } from "./camera";
import { Drawing, type Box } from "./Drawing";
import type { Layout, Place } from "./layout";

const zoomStep = 1.4;

/** The states on which a graph opens. Only an active run has the first three. */
const openingStates = ["running", "pending", "waiting", "failed"];

/** The leftmost vertex in the first of openingStates that occurs, or else the first task that is part of the run. */
function openingPlace(boxes: readonly Box[], { places }: Layout): Place | undefined {
  const state = openingStates.find((candidate) => boxes.some((box) => box.state === candidate));
  return state
    ? places.filter((_, i) => boxes[i]?.state === state).sort((a, b) => a.x - b.x)[0]
    : places[boxes.findIndex((box) => box.state !== "omitted")];
}

/** Keeps a vertex in the center until the user turns to the graph. Choosing another run starts that again. */
function useOpening(frame: RefObject<HTMLElement | null>, show: Camera["show"], place: Place | undefined): void {
  const run = param("run");
  const usedFor = useRef<string>(undefined);
  useLayoutEffect(() => {
    const abort = new AbortController();
    for (const type of ["pointerdown", "pointermove", "wheel", "focusin"]) {
      frame.current?.addEventListener(type, () => (usedFor.current = run), { passive: true, signal: abort.signal });
    }
    return () => abort.abort();
  }, [frame, run]);
  const opened = useRef<Camera["show"]>(undefined);
  useLayoutEffect(() => {
    const isNewLayout = opened.current !== show;
    opened.current = show;
    if (place && (isNewLayout || usedFor.current !== run)) show(place);
  }, [show, place, run]);
}

function ZoomButtons({ camera: { scale, zoom, fit } }: { camera: Camera }) {
  return (
    <div class="choice" role="group" aria-label={t("Zoom")}>
      <button data-key="-" aria-label={t("Zoom out")} title={`${t("Zoom out")} (-)`} onClick={() => zoom(1 / zoomStep)}>
        <Icon name="dash" />
      </button>
      <button class="scale" data-key="1" title={`${t("Actual size")} (1)`} onClick={() => zoom(1 / scale)}>
        {Math.max(Math.round(scale * 100), 1)}%
      </button>
      <button data-key="+" aria-label={t("Zoom in")} title={`${t("Zoom in")} (+)`} onClick={() => zoom(zoomStep)}>
        <Icon name="plus" />
      </button>
      <button data-key="0" title={`${t("Show the whole graph")} (0)`} onClick={fit}>
        {t("Fit")}
      </button>
    </div>
  );
}

interface Props {
  layout: Layout;
  boxes: readonly Box[];
  linkAt: (index: number) => string;
  /** The index of the vertex that the search has found. */
  found?: number;
  /** The index of the vertex to highlight while nothing is found. */
  current?: number;
}

/** The graph with its zoom controls. It first shows the vertex that needs attention, and scrolls to each search result. */
export function Explorer({ layout, boxes, linkAt, found, current }: Props) {
  const frame = useRef<HTMLDivElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const camera = useCamera(scroller, layout);
  const { show } = camera;
  const foundPlace = layout.places[found ?? -1];
  useOpening(frame, show, foundPlace ? undefined : openingPlace(boxes, layout));
  useLayoutEffect(() => foundPlace && show(foundPlace, true), [show, foundPlace]);
  return (
    <div class="explorer" ref={frame}>
      <ZoomButtons camera={camera} />
      <Drawing scroller={scroller} camera={camera} layout={layout} boxes={boxes} linkAt={linkAt} current={found ?? current} />
    </div>
  );
}
