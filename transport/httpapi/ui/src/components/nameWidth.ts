import { useRef } from "preact/hooks";

/** The padding of a cell, and room for a font that the canvas renders narrower. */
const margin = 32;

let canvas: CanvasRenderingContext2D | null | undefined;

function textWidth(text: string): number {
  if (canvas === undefined) {
    canvas = document.createElement("canvas").getContext("2d");
    const { fontSize, fontFamily } = getComputedStyle(document.body);
    if (canvas) canvas.font = `550 ${fontSize} ${fontFamily}`;
  }
  return canvas?.measureText(text).width ?? 8 * text.length;
}

/** The width in pixels of a column that fits the names of all rows. It only grows, so that scrolling moves no columns. */
export function useNameWidth<T>(rows: readonly T[] | undefined, nameOf?: (row: T) => string): number {
  const { current } = useRef<{ rows?: readonly T[]; width: number }>({ width: 0 });
  if (nameOf && rows !== current.rows) {
    current.rows = rows;
    for (const name of new Set(rows?.map(nameOf))) current.width = Math.max(current.width, Math.ceil(textWidth(name)) + margin);
  }
  return current.width;
}
