const chineseUnits: Record<string, string> = {
  毫秒: "ms",
  秒钟: "s",
  秒: "s",
  分钟: "m",
  分: "m",
  个小时: "h",
  小时: "h",
  天: "d",
  周: "w",
  个星期: "w",
  星期: "w",
};
const chineseUnit = new RegExp(Object.keys(chineseUnits).join("|"), "g");

/**
 * Converts a duration that a person has typed to the notation of the API. It accepts Chinese units, full-width characters,
 * and spaces around units. The result is undefined if the text is not a duration.
 */
export function apiDuration(typed: string): string | undefined {
  const text = typed
    .normalize("NFKC")
    .replace(chineseUnit, (unit) => chineseUnits[unit] ?? unit)
    .replace(/\s*([a-z]+)\s*/g, "$1");
  return /^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/.test(text) ? text : undefined;
}
