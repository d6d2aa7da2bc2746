// Gestures on an element that scrolls. The browser itself pans it with one finger, the wheel and the arrow keys.

import type { Point } from "./layout";

/** Multiplies the scale by a factor. The point of the window `at` stays where it is. */
type Zoom = (factor: number, at: Point) => void;

/** A press that moves further than this many pixels is a drag, and not a click. */
const clickSlack = 4;

/** Ctrl and the wheel zoom. Browsers report a pinch on a touchpad in the same way. */
function zoomByWheel(element: HTMLElement, zoom: Zoom, signal: AbortSignal): void {
  const onWheel = (event: WheelEvent) => {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    const pixels = event.deltaY * (event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : 16);
    zoom(1.008 ** -Math.min(Math.max(pixels, -30), 30), { x: event.clientX, y: event.clientY });
  };
  element.addEventListener("wheel", onWheel, { passive: false, signal });
}

function zoomByPinch(element: HTMLElement, zoom: Zoom, signal: AbortSignal): void {
  let before = 0;
  const onTouch = (event: TouchEvent) => {
    const [a, b] = event.touches;
    const distance = a && b ? Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY) : 0;
    if (a && b && event.cancelable) event.preventDefault();
    if (a && b && event.type === "touchmove" && before > 0 && distance > 0) {
      zoom(distance / before, { x: (a.clientX + b.clientX) / 2, y: (a.clientY + b.clientY) / 2 });
    }
    before = distance;
  };
  element.addEventListener("touchstart", onTouch, { passive: false, signal });
  element.addEventListener("touchmove", onTouch, { passive: false, signal });
}

function panByMouse(element: HTMLElement, signal: AbortSignal): void {
  let start: (Point & { left: number; top: number }) | undefined;
  let dragged = false;
  const onDown = (event: MouseEvent) => {
    const onScrollbar =
      event.target === element && (event.offsetX >= element.clientWidth || event.offsetY >= element.clientHeight);
    dragged = false;
    if (event.button !== 0 || onScrollbar) return;
    start = { x: event.clientX, y: event.clientY, left: element.scrollLeft, top: element.scrollTop };
  };
  const onMove = (event: MouseEvent) => {
    if (event.buttons !== 1) start = undefined;
    if (!start) return;
    const [dx, dy] = [event.clientX - start.x, event.clientY - start.y];
    dragged ||= Math.hypot(dx, dy) > clickSlack;
    if (dragged) element.scrollTo(start.left - dx, start.top - dy);
  };
  const onClick = (event: MouseEvent) => {
    const byKeyboard = event.detail === 0;
    if (!dragged || byKeyboard) return;
    event.preventDefault();
    event.stopPropagation();
  };
  element.addEventListener("mousedown", onDown, { signal });
  element.addEventListener("click", onClick, { capture: true, signal });
  element.addEventListener("dragstart", (event) => event.preventDefault(), { signal });
  addEventListener("mousemove", onMove, { signal });
  addEventListener("mouseup", () => (start = undefined), { signal });
}

/** Starts to handle the gestures, and returns a function that stops it. */
export function handleGestures(element: HTMLElement, zoom: Zoom): () => void {
  const abort = new AbortController();
  zoomByWheel(element, zoom, abort.signal);
  zoomByPinch(element, zoom, abort.signal);
  panByMouse(element, abort.signal);
  return () => abort.abort();
}
