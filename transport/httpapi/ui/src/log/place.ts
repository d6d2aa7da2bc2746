// Keeps the reader's place in a log while its rows change.

import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { useSize } from "../components/viewport";
import type { Row } from "./buffer";
import { indexOfRow } from "./position";

/** As in run.css. */
export const rowHeight = 18;
/** The number of rows that are shown above a chosen line. */
const rowsAbove = 3;

export interface View {
  rows: Row[];
  /** The rows before they were wrapped. */
  unwrapped: Row[];
  /** The index of the chosen row, or -1. */
  chosenAt: number;
}

/** What was shown last, how far down, and how high the element was. */
export interface Place extends View {
  scrolled: number;
  height: number;
}

/** The offset at which the new rows continue what the person was reading. */
function scrollOffset(was: Place, { rows, unwrapped, chosenAt }: View, height: number): number {
  // Parts of the other stream can arrive between any two rows, so a chosen line that is in sight is itself held in place.
  const chosenTop = was.chosenAt < 0 ? rowsAbove * rowHeight : was.chosenAt * rowHeight - was.scrolled;
  if (chosenAt >= 0 && chosenTop > -rowHeight && (was.chosenAt < 0 || chosenTop < was.height)) {
    const lowest = height < was.height ? Math.max(height - 2 * rowHeight, 0) : chosenTop;
    return chosenAt * rowHeight - Math.min(chosenTop, lowest);
  }
  // Otherwise the top row stays. It is not the first row, which may be the rest of a line whose beginning has now come.
  const firstAnchor = was.unwrapped === unwrapped ? 0 : Math.min(2, was.rows.length - 1);
  const index = Math.max(Math.floor(was.scrolled / rowHeight), firstAnchor);
  const anchor = was.rows[index];
  const now = anchor ? indexOfRow(rows, anchor) : -1;
  return now < 0 ? 0 : was.scrolled + (now - index) * rowHeight;
}

/** Scrolls an element whenever its rows or its height change: to the end if `following`, and otherwise to the same place. */
export function usePlace(scroller: RefObject<HTMLElement | null>, { rows, unwrapped, chosenAt }: View, following: boolean) {
  const place = useRef<Place>({ rows: [], unwrapped: [], chosenAt: -1, scrolled: 0, height: 0 });
  const { height } = useSize(scroller);
  // The offset is read before the new rows are rendered, because the last scroll may not have been reported yet.
  if (!following && rows !== place.current.rows) place.current.scrolled = scroller.current?.scrollTop ?? 0;
  useLayoutEffect(() => {
    const [element, was, view] = [scroller.current, place.current, { rows, unwrapped, chosenAt }];
    if (!element || (was.rows === rows && was.chosenAt === chosenAt && was.height === height && !following)) return;
    element.scrollTop = following ? element.scrollHeight : scrollOffset(was, view, height);
    place.current = { ...view, scrolled: element.scrollTop, height };
    element.dispatchEvent(new Event("scroll")); // at once, so that no frame is painted with the previous rows
  }, [scroller, rows, unwrapped, following, chosenAt, height]);
  return place;
}
