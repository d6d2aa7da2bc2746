/** This many characters at the end of a long name stay visible when it is cut. Similar names usually differ there. */
const keptEnd = 14;

/** The complete text of an AttemptName. */
export const attemptLabel = (name: string, number?: number) => (number === undefined ? name : `${name} #${number}`);

/** The name of a task or shard, with the number of the attempt. If it does not fit, its middle is left out. */
export function AttemptName({ name, number }: { name: string; number?: number }) {
  const characters = Array.from(name);
  const split = characters.length > keptEnd + 6 ? -keptEnd : 0;
  // Without the label, a screen reader would read the two parts as separate words.
  return (
    <span class="attempt-name" title={name} role="group" aria-label={attemptLabel(name, number)}>
      <span>{characters.slice(0, split).join("")}</span>
      <span>
        {characters.slice(split).join("")}
        {number !== undefined && <span class="muted"> #{number}</span>}
      </span>
    </span>
  );
}
