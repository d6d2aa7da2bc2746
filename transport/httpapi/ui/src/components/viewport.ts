// Rendering only what is in sight.

import type { RefObject } from "preact";
import { useCallback, useLayoutEffect, useRef, useState } from "preact/hooks";
import { numberParam, replaceParams, visit } from "../router";

/** The inner size of an element, in CSS pixels. */
export function useSize(ref: RefObject<HTMLElement | null>): { width: number; height: number } {
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = element;
      setSize((old) => (old.width === width && old.height === height ? old : { width, height }));
    };
    // In the next frame: to change the layout while it is being reported is an error of the page.
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, [ref]);
  return size;
}

/** Browsers lay out nothing that is higher than some 17 million pixels. */
export const maxRows = 400_000;

export interface Rows {
  /** The first row in sight, and the one after the last. */
  top: number;
  bottom: number;
  /** The same with a margin: what to render. */
  first: number;
  last: number;
  /** Puts a row at the top. The rows follow at once, not with the next frame, which a hidden tab does not get. */
  scrollTo: (row: number) => void;
}

const margin = 6;

/** Which of `count` rows of one height an element that scrolls has in sight. */
export function useRows(ref: RefObject<HTMLElement | null>, count: number, rowHeight: number): Rows {
  const [scrolled, setScrolled] = useState(0);
  const { height } = useSize(ref);
  const measure = useCallback(
    () => setScrolled(Math.max(0, Math.floor((ref.current?.scrollTop ?? 0) / rowHeight))),
    [ref, rowHeight],
  );
  useLayoutEffect(() => {
    const element = ref.current;
    element?.addEventListener("scroll", measure, { passive: true });
    return () => element?.removeEventListener("scroll", measure);
  }, [ref, measure]);
  const scrollTo = useCallback(
    (row: number) => {
      ref.current?.scrollTo({ top: row * rowHeight });
      measure();
    },
    [ref, rowHeight, measure],
  );
  const inSight = Math.ceil(height / rowHeight) + 1;
  const top = Math.max(0, Math.min(scrolled, count - inSight + 2, count - 1));
  const bottom = Math.min(top + inSight, count);
  return { top, bottom, first: Math.max(0, top - margin), last: Math.min(bottom + margin, count), scrollTo };
}

const rangeStep = 25;

/**
 * Reports a range around the rendered rows. It moves in steps, so that its owner is not rendered for each row scrolled.
 * The report is part of the rendering: after the next frame the owner may show another list.
 */
export function useRange({ first, last }: Rows, report?: (first: number, last: number) => void): void {
  const [from, to] = [Math.floor(first / rangeStep) * rangeStep, Math.ceil(last / rangeStep) * rangeStep];
  useLayoutEffect(() => {
    if (to > 0) report?.(from, to);
  }, [report, from, to]);
}

const writeAfter = 200;

/**
 * Keeps the first row in sight as `row` in the address, and scrolls to the one that an address names. While the rows are
 * `outdated`, those of the list before, they may be too few for that row: it stays in the address, and is sought again.
 */
export function useRowInAddress({ top, scrollTo }: Rows, count: number, enabled = true, outdated = false): void {
  const row = enabled ? numberParam("row") : 0;
  const wanted = `${visit.value} ${row}`;
  /** The address that the element agrees with. */
  const shown = useRef("");
  useLayoutEffect(() => {
    if (!enabled || count === 0 || shown.current === wanted) return;
    shown.current = outdated ? "" : wanted;
    scrollTo(row);
  }, [enabled, outdated, scrollTo, wanted, row, count]);
  useLayoutEffect(() => {
    if (!enabled || outdated || count === 0 || top === row) return;
    const timer = setTimeout(() => {
      shown.current = `${visit.value} ${top}`;
      replaceParams({ row: top || null });
    }, writeAfter);
    return () => clearTimeout(timer);
  }, [enabled, outdated, top, row, count]);
}
