// Draws lanes on a canvas. All lengths are CSS pixels.

import type { Tick } from "../../time/ticks";
import { endOf, isWithin, type Lane, type Mark } from "./marks";
import { shareOf, type Span } from "./span";

const colourNames = [
  "good",
  "bad",
  "warn",
  "busy",
  "idle",
  "heat",
  "line",
  "muted",
  "surface",
  "future",
  "accent",
  "on-accent",
] as const;

export type Colours = Record<(typeof colourNames)[number], string>;

export function readColours(): Colours {
  const style = getComputedStyle(document.documentElement);
  return Object.fromEntries(colourNames.map((name) => [name, style.getPropertyValue(`--${name}`)])) as Colours;
}

export interface Scene {
  /** One that has not arrived is missing. */
  lanes: (Lane | undefined)[];
  span: Span;
  now: number;
  width: number;
  laneHeight: number;
  ticks: Tick[];
  /** Set if an axis stands above the lanes. */
  axis?: { label: (tick: Tick) => string; now: string };
}

export const axisHeight = 26;

type Shape = "dot" | "cross" | "diamond" | "hollow diamond" | "triangle" | "ring" | "target" | "dash";

/** In the order of drawing: what matters most is on top. */
export const looks: Record<string, [Shape, keyof Colours]> = {
  due: ["ring", "idle"],
  will_skip: ["hollow diamond", "warn"],
  succeeded: ["dot", "good"],
  healed: ["diamond", "good"],
  cancelled: ["dash", "idle"],
  skipped_as_planned: ["hollow diamond", "idle"],
  skipped: ["diamond", "warn"],
  pending: ["target", "warn"],
  committed: ["target", "busy"],
  running: ["triangle", "busy"],
  missed: ["hollow diamond", "bad"],
  failed: ["cross", "bad"],
};

const looksOfBins: Record<string, string> = { ran: "succeeded", in_progress: "running" };

const lookName = (state: string) => (state in looks ? state : (looksOfBins[state] ?? "pending"));

type Canvas = CanvasRenderingContext2D;

function polygon(c: Canvas, x: number, y: number, ...corners: [number, number][]): void {
  for (const [dx, dy] of corners) c.lineTo(x + dx, y + dy);
  c.closePath();
}

export function drawShape(c: Canvas, colours: Colours, state: string, x: number, y: number): void {
  const [shape, colour] = looks[lookName(state)] ?? ["ring", "idle"];
  c.fillStyle = c.strokeStyle = colours[colour];
  c.lineWidth = shape === "cross" ? 2.6 : 1.6;
  c.beginPath();
  if (shape === "dash") c.rect(x - 5, y - 1.5, 10, 3);
  else if (shape === "triangle") polygon(c, x, y, [-4, -6], [6, 0], [-4, 6]);
  else if (shape.endsWith("diamond")) polygon(c, x, y, [0, -5.5], [5.5, 0], [0, 5.5], [-5.5, 0]);
  else if (shape !== "cross") c.arc(x, y, shape === "target" ? 5 : 4, 0, 2 * Math.PI);
  else {
    for (const side of [-4.5, 4.5]) {
      c.moveTo(x - 4.5, y - side);
      c.lineTo(x + 4.5, y + side);
    }
  }
  const hollow = shape === "ring" || shape === "target" || shape === "hollow diamond";
  if (hollow) c.fillStyle = colours.surface;
  c.fill();
  if (hollow || shape === "cross") c.stroke();
  if (shape === "target") {
    c.fillStyle = colours[colour];
    c.fillRect(x - 2, y - 2, 4, 4);
  }
}

/** Marks that are closer than this are strokes: their shapes would run together. */
const crowded = 8;

class Painter {
  constructor(
    private readonly c: Canvas,
    private readonly scene: Scene,
    private readonly colours: Colours,
  ) {}

  /** Near the canvas at most: a rectangle of billions of pixels is not drawn at all. */
  private x(time: number): number {
    return Math.min(Math.max(shareOf(time, this.scene.span) * this.scene.width, -20), this.scene.width + 20);
  }

  private box(colour: keyof Colours, x: number, y: number, width: number, height: number, alpha = 1): void {
    this.c.globalAlpha = alpha;
    this.c.fillStyle = this.colours[colour];
    this.c.fillRect(x, y, width, height);
    this.c.globalAlpha = 1;
  }

  paint(): void {
    const { lanes, laneHeight, width, now, ticks, axis } = this.scene;
    const top = axis ? axisHeight : 0;
    const height = lanes.length * laneHeight;
    this.box("surface", 0, 0, width, top + height);
    this.box("future", this.x(now), top, width + 20, height);
    for (const tick of ticks) this.box("line", Math.round(this.x(tick.time)), top, 1, height);
    lanes.forEach((lane, i) => {
      const y = top + i * laneHeight;
      this.box("line", 0, y + laneHeight - 1, width, 1);
      if (lane?.keptFrom) this.hatch(this.x(lane.keptFrom), y);
    });
    this.box("accent", Math.round(this.x(now)) - 1, top, 2, height);
    lanes.forEach((lane, i) => {
      const marks = lane?.marks.filter((mark) => isWithin(mark, this.scene.span, now)) ?? [];
      if (lane?.kind === "group") this.heat(marks, top + (i + 1) * laneHeight - 1);
      else this.marks(marks, top + (i + 0.5) * laneHeight);
    });
    if (axis) this.axis(axis);
  }

  private hatch(until: number, y: number): void {
    const { c } = this;
    const height = this.scene.laneHeight - 1;
    c.strokeStyle = this.colours.line;
    c.lineWidth = 1.5;
    c.beginPath();
    for (let x = -height; x < until; x += 10) {
      const run = Math.min(height, until - x);
      c.moveTo(x, y + height);
      c.lineTo(x + run, y + height - run);
    }
    c.stroke();
  }

  /** Trouble is at the foot of a bar, and never too low to be seen. */
  private heat(marks: Mark[], foot: number): void {
    const most = Math.max(...marks.map((mark) => mark.count));
    for (const { at, end, count, state, bin } of marks) {
      const x = Math.round(this.x(at));
      const width = Math.max(Math.round(this.x(end)) - x - 1, 1);
      const height = Math.max((count / most) * (this.scene.laneHeight - 7), 4);
      const part = (n = 0) => n && Math.max((n / count) * height, 2);
      const [failed, skipped] = [part(bin?.failed), part(bin?.skipped)];
      this.box(state === "due" ? "accent" : "heat", x, foot - height, width, height, state === "due" ? 0.28 : 1);
      const planned = part(bin?.planned);
      if (planned) this.box("idle", x, foot - height, width, planned);
      const active = Math.min(part(bin?.active), height - planned);
      if (active) this.box("busy", x, foot - height + planned, width, active);
      if (skipped) this.box("warn", x, foot - failed - skipped, width, skipped);
      if (failed) this.box("bad", x, foot - failed, width, failed);
    }
  }

  private marks(marks: Mark[], y: number): void {
    const places = marks.map((mark) => this.x(anchorOf(mark, this.scene.now)));
    const layers = new Map(Object.keys(looks).map((name) => [name, [] as number[]]));
    marks.forEach((mark, i) => layers.get(lookName(mark.state))?.push(i));
    for (const [name, layer] of layers) {
      const grave = name === "failed" || name === "missed" || name === "running";
      const colour = looks[name]?.[1] ?? "idle";
      let drawn = -Infinity;
      for (const i of layer) {
        const [mark, x = 0, before = -Infinity, after = Infinity] = [marks[i], places[i], places[i - 1], places[i + 1]];
        if (!mark || (!this.extent(mark, colour, y) && Math.abs(x - drawn) < 1)) continue;
        // What is grave keeps its shape among others, and at the beginning of a stretch of its own kind.
        const room = grave ? Math.abs(x - drawn) : Math.min(Math.abs(x - before), Math.abs(after - x));
        if (room >= crowded) drawShape(this.c, this.colours, name, x, y);
        else this.box(colour, Math.round(x) - 1, y - 5, 2, 10, name === "due" ? 0.5 : 1);
        drawn = x;
      }
    }
  }

  /** Draws how long a run waited and took, or how far a row of skipped times reaches. Reports whether there is room. */
  private extent(mark: Mark, colour: keyof Colours, y: number): boolean {
    const [due, end] = [this.x(mark.at), this.x(endOf(mark, this.scene.now))];
    const start = mark.start ? this.x(mark.start) : end;
    if (mark.bin || end - due < 4) return false;
    this.box(mark.start ? "idle" : colour, due, y - 0.75, start - due, 1.5);
    this.box(colour, start, y - 5, end - start, 10, 0.45);
    return true;
  }

  private axis({ label, now }: NonNullable<Scene["axis"]>): void {
    const { c, scene } = this;
    c.font = `11px ${getComputedStyle(c.canvas).fontFamily}`;
    c.textAlign = "center";
    c.textBaseline = "middle";
    const [nowAt, half] = [this.x(scene.now), c.measureText(now).width / 2 + 6];
    c.fillStyle = this.colours.muted;
    for (const tick of scene.ticks) {
      const [x, text] = [this.x(tick.time), label(tick)];
      const reach = c.measureText(text).width / 2 + 2;
      if (x > reach && x < scene.width - reach && Math.abs(x - nowAt) > reach + half) c.fillText(text, x, axisHeight / 2);
    }
    this.box("line", 0, axisHeight - 1, scene.width, 1);
    if (nowAt < 0 || nowAt > scene.width) return;
    c.fillStyle = this.colours.accent;
    c.beginPath();
    c.roundRect(nowAt - half, 4, 2 * half, axisHeight - 8, 4);
    c.fill();
    c.fillStyle = this.colours["on-accent"];
    c.fillText(now, nowAt, axisHeight / 2);
  }
}

/** The time at which the shape of a mark stands: the end of a run or of its wait, the middle of a bin, or else its due time. */
export function anchorOf(mark: Mark, now: number): number {
  if (mark.bin) return (mark.at + mark.end) / 2;
  return mark.start || mark.state === "pending" ? endOf(mark, now) : mark.at;
}

/** Sizes a canvas for the screen's pixels, and returns what draws on it. */
export function prepare(canvas: HTMLCanvasElement, width: number, height: number): Canvas | null {
  const [columns, rows] = [Math.round(width * devicePixelRatio), Math.round(height * devicePixelRatio)];
  if (canvas.width !== columns || canvas.height !== rows) [canvas.width, canvas.height] = [columns, rows];
  const c = canvas.getContext("2d");
  c?.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  return c;
}

export function draw(c: Canvas, scene: Scene, colours: Colours): void {
  new Painter(c, scene, colours).paint();
}
