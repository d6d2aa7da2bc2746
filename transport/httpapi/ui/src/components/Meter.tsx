import { count } from "../i18n/i18n";

const nearlyFull = 0.85;

/** How much of a limit is used. Without a text it says "3 / 10". */
export function Meter({ used, limit, text }: { used: number; limit: number; text?: string }) {
  const share = limit > 0 ? Math.min(used / limit, 1) : 0;
  return (
    <span class="meter">
      <span class="track">
        <span class={share >= nearlyFull ? "warn" : "busy"} style={{ width: `${share * 100}%` }} />
      </span>
      {text ?? `${count(used)} / ${count(limit)}`}
    </span>
  );
}

export function bytesText(bytes: number): string {
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), 4);
  const amount = bytes / 1024 ** power;
  return `${amount.toFixed(power > 0 && amount < 10 ? 1 : 0)} ${["B", "KiB", "MiB", "GiB", "TiB"][power] ?? ""}`;
}
