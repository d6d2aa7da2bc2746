import type { Progress } from "../../api/schema";
import { t } from "../../i18n/i18n";

/** The progress that a running attempt has reported. It rounds down, so that 100% means that the work is complete. */
export function TaskProgress({ progress: { percent, message } }: { progress: Progress }) {
  const whole = Math.floor(percent);
  return (
    <span title={message}>
      <span class="meter" role="progressbar" aria-label={t("Reported progress")} aria-valuenow={whole}>
        <span class="track" style={{ width: "40px", marginBottom: "1px" }}>
          <span class="busy" style={{ width: `${percent}%` }} />
        </span>
      </span>{" "}
      {whole}% {message}
    </span>
  );
}
