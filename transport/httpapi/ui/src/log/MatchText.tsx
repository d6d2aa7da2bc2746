import { Ansi } from "./Ansi";
import { around } from "./search";

/** A matching line, in which the first match of the pattern is marked. */
export function MatchText({ line, pattern }: { line: string; pattern?: RegExp }) {
  const [before, match, after] = around(line, pattern);
  return (
    <bdi>
      <Ansi text={before} />
      {match && (
        <mark>
          <Ansi text={match} />
        </mark>
      )}
      <Ansi text={after} />
    </bdi>
  );
}
