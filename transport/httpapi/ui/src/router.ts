// The address is the state of the page: views read it here, and change it here.

import { computed, signal } from "@preact/signals";
import { absolute, prefix } from "./base";
import { url, type Params } from "./urls";

const here = () => location.pathname.slice(prefix.length) + location.search;

/** Path and query of what is shown. */
export const address = signal(here());
export const path = computed(() => address.value.replace(/\?.*/s, ""));
const query = computed(() => new URLSearchParams(address.value.slice(path.value.length)));

/** Counts the moves through the history, so that a view can start again from its address. */
export const visit = signal(0);

export const param = (name: string) => query.value.get(name) ?? "";
export const params = (name: string) => query.value.getAll(name);

/** A parameter that is a whole number from 0 on. */
export function numberParam(name: string, fallback = 0): number {
  return /^\d{1,9}$/.test(param(name)) ? Number(param(name)) : fallback;
}

/** The present address with some parameters replaced. */
export function withParams(changes: Params): string {
  const kept = Object.fromEntries([...query.value.keys()].map((name) => [name, params(name)]));
  return url(path.value, { ...kept, ...changes });
}

/** What Back restores besides the address. */
interface Place {
  link: string | null;
  scroll: number;
}

const main = () => document.querySelector("main");

export function navigate(to: string): void {
  if (to === here()) return;
  const place: Place = { link: document.activeElement?.getAttribute("href") ?? null, scroll: main()?.scrollTop ?? 0 };
  history.replaceState(place, "");
  history.pushState(null, "", absolute(to));
  const left = path.value;
  address.value = here();
  if (path.value !== left) restore({ link: null, scroll: 0 });
}

/** Changes parameters without a new entry in the history, as typing and scrolling do. */
export function replaceParams(changes: Params): void {
  const to = withParams(changes);
  if (to === here()) return;
  history.replaceState(history.state, "", absolute(to));
  address.value = here();
}

/** For how many frames the link to focus is awaited: its rows may have to be fetched first. */
const restoreFrames = 90;
let restoring = 0;

function restore(place: Place, frames = restoreFrames): void {
  cancelAnimationFrame(restoring);
  restoring = requestAnimationFrame(() => {
    const view = main();
    if (frames < restoreFrames && document.activeElement !== view) return; // the person has moved on
    const link = [...(view?.querySelectorAll("a") ?? [])].find((a) => a.getAttribute("href") === place.link);
    if (link || !view?.contains(document.activeElement)) (link ?? view)?.focus({ preventScroll: true });
    view?.scrollTo(0, place.scroll);
    if (place.link && !link && frames > 0) restore(place, frames - 1);
  });
}

function followLink(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest("a") : null;
  const to = link?.getAttribute("href");
  const elsewhere = event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  if (!to?.startsWith(`${prefix}/ui/`) || link?.hasAttribute("target") || elsewhere || event.defaultPrevented) return;
  event.preventDefault();
  navigate(to.slice(prefix.length));
}

export function startRouter(): void {
  document.addEventListener("click", followLink);
  addEventListener("popstate", (event) => {
    address.value = here();
    visit.value++;
    restore((event.state as Place | null) ?? { link: null, scroll: 0 });
  });
}
