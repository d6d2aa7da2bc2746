import type { Why } from "../api/schema";
import { Ansi } from "../log/Ansi";
import type { JobId } from "../urls";
import { RunLink } from "./Links";
import { causeSentence, localised, runIds } from "./Words";

const withRunLinks = (text: string) => text.split(runIds).map((part, i) => (i % 2 ? <RunLink key={i} id={part} /> : part));

/** A command that a sentence or an indented line proposes, up to the next sentence. */
const commands = /(?<=: |：|^ +)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;

function Line({ text, job }: { text: string; job: JobId }) {
  return <>{text.split(commands).map((part, n) => (n % 2 ? <code key={n}>{part}</code> : withRunLinks(localised(part, job))))}</>;
}

/**
 * The response to "why", which must be requested in the chosen language. Commands are set as code, and quoted output keeps
 * its colours. A cause that the server cannot translate is described from its fields, above its English text.
 */
export function Explanation({ why, job }: { why: Why; job: JobId }) {
  return (
    <div class="explanation">
      {why.lines.map((line, i) => {
        const { label = "", cause } = why.untranslated?.find((entry) => entry.line === i) ?? {};
        const text = cause ? `${label}：${causeSentence(cause)}` : line;
        return (
          <p key={i}>
            {why.output_lines?.includes(i) ? <Ansi text={text} /> : <Line text={text} job={job} />}
            {cause && !text.includes(cause.text) && (
              <small class="muted" lang="en">
                <Line text={cause.text} job={job} />
              </small>
            )}
          </p>
        );
      })}
    </div>
  );
}
