import type { Why } from "../api/schema";
import { language, word } from "../i18n/i18n";
import { Ansi } from "../log/Ansi";
import type { JobId } from "../urls";
import { RunLink } from "./Links";
import { localised, runIds } from "./Words";

const withRunLinks = (text: string) => text.split(runIds).map((part, i) => (i % 2 ? <RunLink key={i} id={part} /> : part));

/** A command that a sentence proposes, up to the next sentence. */
const commands = /(?<=: )(rota .*?)(?=\. [A-Z]|\.?$)/s;

/** The answer to "why". Commands are set as code, and quoted output keeps its colours. */
export function Explanation({ why, job }: { why: Why; job: JobId }) {
  return (
    <div class="explanation">
      {language.value === "zh" && why.cause && <p>{word(why.cause.kind)}</p>}
      {why.lines.map((line, i) => (
        <p key={i} lang="en">
          {line.startsWith("Last output: ") ? (
            <Ansi text={line} />
          ) : (
            line.split(commands).map((part, n) => (n % 2 ? <code key={n}>{part}</code> : withRunLinks(localised(part, job))))
          )}
        </p>
      ))}
    </div>
  );
}
