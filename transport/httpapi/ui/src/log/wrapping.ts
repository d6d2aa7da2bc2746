import type { RefObject } from "preact";
import { useMemo } from "preact/hooks";
import { useSize } from "../components/viewport";
import { preference } from "../stored";
import { visible } from "./Ansi";
import type { Row } from "./buffer";
import { wrap, type Ruler } from "./wrap";

export const wrapping = preference("wrap", ["on", "off"], "off");

/** The width of the border, the time and the padding of a row, as in run.css. */
const rowFrame = 103;
const leastColumns = 10;
/** A tab counts with the most that it can take. */
const tabColumns = 8.5;

/** Measures characters in the font of an element. `column` is the width of an ASCII character in pixels. */
function fontOf(element: HTMLElement): { column: number; widthOf: Ruler } | undefined {
  const canvas = document.createElement("canvas").getContext("2d");
  if (!canvas) return undefined;
  const { fontSize, fontFamily } = getComputedStyle(element);
  canvas.font = `${fontSize} ${fontFamily}`;
  const column = canvas.measureText("0").width;
  const widths = new Map([["\t", tabColumns]]);
  const widthOf = (character: string) => {
    const width = widths.get(character) ?? canvas.measureText(visible(character)).width / column;
    widths.set(character, width);
    return width;
  };
  return { column, widthOf };
}

/** Returns the rows wrapped at the width of an element if the user prefers that, and otherwise unchanged. */
export function useWrapped(scroller: RefObject<HTMLElement | null>, rows: Row[]): Row[] {
  const { width } = useSize(scroller);
  const element = wrapping.value === "on" && width > 0 ? scroller.current : null;
  const font = useMemo(() => element && fontOf(element), [element]);
  const columns = font ? Math.max(Math.floor((width - rowFrame) / font.column), leastColumns) : 0;
  return useMemo(() => (font ? wrap(rows, columns, font.widthOf) : rows), [rows, columns, font]);
}
