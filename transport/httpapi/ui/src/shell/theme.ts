import { computed, signal } from "@preact/signals";
import { preference } from "../stored";

export const themeChoice = preference("theme", ["system", "light", "dark"], "system");

const systemQuery = matchMedia("(prefers-color-scheme: dark)");
const systemIsDark = signal(systemQuery.matches);

export const theme = computed(() =>
  themeChoice.value === "system" ? (systemIsDark.value ? "dark" : "light") : themeChoice.value,
);

export function startTheme(): void {
  systemQuery.addEventListener("change", () => (systemIsDark.value = systemQuery.matches));
  theme.subscribe((name) => (document.documentElement.dataset.theme = name));
}
