import { signal, type Signal } from "@preact/signals";

type Area = "localStorage" | "sessionStorage";

/** Reads what `store` has written. Storage may be switched off, so `undefined` is an ordinary answer. */
export function load(area: Area, name: string): unknown {
  try {
    return JSON.parse(window[area].getItem(`rota.${name}`) ?? "");
  } catch {
    return undefined;
  }
}

/** Keeps a value if the browser allows it and has room, and reports whether it did. `undefined` removes it. */
export function store(area: Area, name: string, value: unknown): boolean {
  try {
    if (value === undefined) window[area].removeItem(`rota.${name}`);
    else window[area].setItem(`rota.${name}`, JSON.stringify(value));
    return true;
  } catch {
    // The value then lasts until the page is reloaded, when the one before must not pass for it.
    if (value !== undefined) store(area, name, undefined);
    return false;
  }
}

/** Removes every value that `store` has written. Other applications at this host keep their values. */
export function clear(area: Area): void {
  try {
    for (const key of Object.keys(window[area])) if (key.startsWith("rota.")) window[area].removeItem(key);
  } catch {
    // Storage is switched off, so it holds nothing.
  }
}

/** A choice of the person at this browser. All tabs share it. */
export function preference<T extends string>(name: string, choices: readonly T[], initial: T): Signal<T> {
  const read = () => choices.find((choice) => choice === load("localStorage", name)) ?? initial;
  const chosen = signal(read());
  chosen.subscribe((value) => {
    if (value !== read()) store("localStorage", name, value);
  });
  addEventListener("storage", (event) => {
    if (event.key === `rota.${name}`) chosen.value = read();
  });
  return chosen;
}
