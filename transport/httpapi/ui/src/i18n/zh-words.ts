import glossary from "../../../../api/glossary/zh.json";

export { describeCause } from "./zh-causes";

/** The Chinese names of the API's states, reasons and kinds. They are loaded only when Chinese is chosen. */
export const words = Object.fromEntries(
  Object.values<Record<string, string>>(glossary).flatMap((terms) => Object.entries(terms)),
);
