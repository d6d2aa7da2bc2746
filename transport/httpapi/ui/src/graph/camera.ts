// The scale of a drawing, and the part of it that is in sight. The position is the scroll position of its element.

import type { RefObject } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { param, replaceParams } from "../router";
import { handleGestures } from "./gestures";
import type { Layout, Place, Point } from "./layout";

const maxScale = 2;
/** Every drawing can shrink to this scale, and a large one until it fits. */
const smallScale = 0.25;
/** Names cannot be read below this scale. */
const legibleScale = 0.6;
/** Milliseconds after which a new scale is written to the address. */
const writeAfter = 200;

export interface Camera {
  scale: number;
  /** Multiplies the scale. The point of the window `at`, or else the center, stays where it is. */
  zoom: (factor: number, at?: Point) => void;
  /** Shows the whole drawing. */
  fit: () => void;
  /** Centers a vertex. With `legibly`, it also zooms in if the name would be too small. */
  show: (place: Place, legibly?: boolean) => void;
}

/** The point of the drawing `at` is to appear at the point of the element `on`. */
interface Shot {
  scale: number;
  at?: Point;
  on?: Point;
}

const centerOf = (element: HTMLElement) => ({ x: element.clientWidth / 2, y: element.clientHeight / 2 });

/** The size includes the scrollbars, which disappear once the drawing fits. */
const fittingScale = (element: HTMLElement, { width, height }: Layout) =>
  Math.min((element.offsetWidth - 2) / width, (element.offsetHeight - 2) / height, 1);

/** The offset of a drawing that is centered because it is smaller than its element. */
const marginOf = (element: HTMLElement, { width, height }: Layout, scale: number) => ({
  x: Math.max(element.clientWidth - width * scale, 0) / 2,
  y: Math.max(element.clientHeight - height * scale, 0) / 2,
});

function zoomed(element: HTMLElement, layout: Layout, scale: number, factor: number, point?: Point): Shot {
  const { left, top } = element.getBoundingClientRect();
  const on = point ? { x: point.x - left, y: point.y - top } : centerOf(element);
  const margin = marginOf(element, layout, scale);
  const at = { x: (element.scrollLeft + on.x - margin.x) / scale, y: (element.scrollTop + on.y - margin.y) / scale };
  const least = Math.min(fittingScale(element, layout), smallScale);
  return { scale: Math.min(Math.max(scale * factor, least), maxScale), at, on };
}

function scaleInAddress(): number {
  const scale = Number(param("zoom"));
  return scale >= 0.0001 && scale <= maxScale ? scale : 1;
}

/** Controls the element that scrolls a drawing. The scale is `zoom` in the address. */
export function useCamera(scroller: RefObject<HTMLElement | null>, layout: Layout): Camera {
  const [shot, setShot] = useState<Shot>(() => ({ scale: scaleInAddress() }));
  const { scale } = shot;
  const drawnScale = useRef(scale);
  useLayoutEffect(() => {
    const { scale, at, on } = shot;
    drawnScale.current = scale;
    if (at && on) scroller.current?.scrollTo(at.x * scale - on.x, at.y * scale - on.y);
    scroller.current?.dispatchEvent(new Event("scroll")); // now, so that no frame is painted with the old vertices
  }, [scroller, shot]);
  useEffect(() => {
    const timer = setTimeout(() => replaceParams({ zoom: scale === 1 ? null : Number(scale.toPrecision(4)) }), writeAfter);
    return () => clearTimeout(timer);
  }, [scale]);
  const moves = useMemo((): Omit<Camera, "scale"> => {
    const move = (to: (element: HTMLElement, scale: number) => Shot) => {
      if (scroller.current) setShot(to(scroller.current, drawnScale.current));
    };
    return {
      zoom: (factor, at) => move((element, scale) => zoomed(element, layout, scale, factor, at)),
      fit: () => move((element) => ({ scale: fittingScale(element, layout) })),
      show: ({ x, y, width }, legibly) =>
        move((element, scale) => ({
          scale: legibly && scale < legibleScale ? 1 : scale,
          at: { x: x + width / 2, y },
          on: centerOf(element),
        })),
    };
  }, [scroller, layout]);
  useLayoutEffect(() => (scroller.current ? handleGestures(scroller.current, moves.zoom) : undefined), [scroller, moves]);
  return { scale, ...moves };
}
