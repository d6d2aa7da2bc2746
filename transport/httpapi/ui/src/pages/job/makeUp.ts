import { t } from "../../i18n/i18n";

/** Describes each value of a job's make_up. */
export const makeUpTexts = () => ({
  keep: t("Keep what has succeeded"),
  again: t("Run everything again"),
  next_run: t("The next run does the work"),
});
