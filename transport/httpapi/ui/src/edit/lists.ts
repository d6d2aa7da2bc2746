// Changes lists without modifying them.

export const replaceAt = <T>(list: T[] = [], at: number, change: Partial<T>) =>
  list.map((item, i) => (i === at ? { ...item, ...change } : item));

export const removeAt = <T>(list: T[] = [], at: number) => list.filter((_, i) => i !== at);

export const toggled = (list: string[] = [], item: string, on: boolean) => [
  ...list.filter((other) => other !== item),
  ...(on ? [item] : []),
];

/** Splits a text at its commas. A `known` value that contains a comma stays whole. */
export function splitList(text: string, known: string[] = []): string[] {
  const whole = known.find((value) => /[,，]/.test(value) && text.includes(value));
  if (whole) return text.split(whole).flatMap((part, i) => [...(i > 0 ? [whole] : []), ...splitList(part, known)]);
  return text
    .split(/[,，]/)
    .map((value) => value.trim())
    .filter(Boolean);
}
