import { signal } from "@preact/signals";

const shown = signal("");
const showFor = 5000;
let timer = 0;

/** Confirms something for a few seconds. Failures belong where they stay: in the dialog or the view. */
export function toast(text: string): void {
  shown.value = text;
  clearTimeout(timer);
  timer = setTimeout(() => (shown.value = ""), showFor);
}

export function Toasts() {
  return (
    <div class="toasts" role="status">
      {shown.value && <div class="toast">{shown.value}</div>}
    </div>
  );
}
