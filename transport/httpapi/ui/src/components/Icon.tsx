const circle = "M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2z";

/** Outlines on a square of 16. */
const outlines = {
  overview: "M2.5 2.5h4.5v6H2.5zM9.5 2.5h4v3h-4zM9.5 8h4v5.5h-4zM2.5 11h4.5v2.5H2.5z",
  timeline: "M2 4h5M4 8h4M2 12h3M10.5 2v12M13.5 5v0M13.5 10v0",
  jobs: "M5.5 4h8M5.5 8h8M5.5 12h8M2.5 4v0M2.5 8v0M2.5 12v0",
  ledger: "M3.5 2h9v12h-9zM6 5.5h4M6 8h4M6 10.5h2",
  trends: "M2 13.5h12M4 11V8.5M8 11V6M12 11V2.5",
  nodes: "M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75v0M5 11.25v0",
  plug: "M6 2v3M10 2v3M4 5h8v2a4 4 0 0 1-8 0zM8 11v3",
  pools: "M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",
  scale: "M2 12l4-4 3 2 5-6M10.5 4H14v3.5",
  events: "M1.5 8h3l2-5 3 10 2-5h3",
  audit: "M8 2l5 2v4c0 3-2 5-5 6-3-1-5-3-5-6V4zM6 8l1.5 1.5L10 6.5",
  edit: "M10.5 2.5l3 3-8 8h-3v-3zM9 4l3 3",
  calendar: "M2.5 3.5h11v10h-11zM2.5 6.5h11M5.5 2v3M10.5 2v3",
  clock: `${circle}M8 5v3l2 1.5`,
  search: "M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9zM10.5 10.5l3 3",
  contrast: `${circle}M8 2v12M8 5h5M8 8h6M8 11h5`,
  sun: "M8 5.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5zM8 1.5v1M8 13.5v1M1.5 8h1M13.5 8h1M3.4 3.4l.7.7M11.9 11.9l.7.7M3.4 12.6l.7-.7M11.9 4.1l.7-.7",
  moon: "M13.5 9.5A6 6 0 1 1 6.5 2.5a5 5 0 0 0 7 7z",
  alert: "M8 2l6.5 11.5h-13zM8 6.5v3M8 11.5v0",
  info: `${circle}M8 7.5V11M8 5v0`,
  play: "M5 3l8 5-8 5z",
  pause: "M5.5 3.5v9M10.5 3.5v9",
  retry: "M13 8a5 5 0 1 1-1.7-3.75L13 5.75M13 2.5v3.25H9.75",
  check: "M3.5 8.5l3 3 6-7",
  cross: "M4 4l8 8M12 4l-8 8",
  dash: "M4 8h8",
  ring: "M8 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8z",
  diamond: "M8 2.75L13.25 8 8 13.25 2.75 8z",
  skip: "M8 2.75L13.25 8 8 13.25 2.75 8zM8 5.25L10.75 8 8 10.75 5.25 8zM8 7.5v1",
  plus: "M8 3.5v9M3.5 8h9",
  left: "M10 3.5L5.5 8l4.5 4.5",
  right: "M6 3.5L10.5 8 6 12.5",
  down: "M3.5 6L8 10.5 12.5 6",
  download: "M8 2.5v8M4.5 7L8 10.5 11.5 7M3 13.5h10",
  person: "M8 2.5a2.75 2.75 0 1 0 0 5.5 2.75 2.75 0 0 0 0-5.5zM2.75 13.5c.5-2.25 2.5-3.25 5.25-3.25s4.75 1 5.25 3.25",
  bell: "M2.5 11.5L4 9V6.5a4 4 0 0 1 8 0V9l1.5 2.5zM7 14h2",
  mute: "M2 6h2.5L8 3v10l-3.5-3H2zM11 6.5l3 3M14 6.5l-3 3",
  lock: "M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 0 1 5 0v2",
  key: "M5 8a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM7.25 8.75L13 3M11 5l2 2",
  split: "M2.5 3h11v10h-11zM8 3v10",
};

export type IconName = keyof typeof outlines;

/** Decoration: what it means has to stand beside it, or in a label. */
export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={outlines[name]} />
    </svg>
  );
}
