import { useEffect, useState } from "preact/hooks";
import { asApiError } from "../api/client";
import type { LogLine } from "../api/schema";
import { Loading, Notice } from "../components/Page";
import { t } from "../i18n/i18n";
import { wallText } from "../time/wallclock";
import { MatchText } from "./MatchText";
import type { AttemptRef } from "./reader";
import { quoted, search, type Matches as Found } from "./search";

/** Milliseconds without typing after which the search begins. */
const typingPause = 250;
/** The search ends when it has found this many lines. */
const maxMatches = 500;

interface Props {
  attempt: AttemptRef;
  text: string;
  /** The search is repeated when the attempt ends. */
  running: boolean;
  zone: string;
  onChoose: (line: LogLine) => void;
}

/** The lines of an attempt's output that contain a text. Choosing one shows it in the log. */
export function Matches({ attempt: { run, task, shard, attempt }, text, running, zone, onChoose }: Props) {
  const [result, setResult] = useState<{ text: string; found?: Found; error?: string }>();
  useEffect(() => {
    const abort = new AbortController();
    const timer = setTimeout(() => {
      search({ run, task, shard, attempt }, { grep: quoted(text), ignore_case: true }, maxMatches, abort.signal).then(
        (found) => abort.signal.aborted || setResult({ text, found }),
        (error: unknown) => abort.signal.aborted || setResult({ text, error: asApiError(error).message }),
      );
    }, typingPause);
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [run, task, shard, attempt, text, running]);
  if (result?.text !== text) return <Loading />;
  if (!result.found) return <Notice tone="bad">{result.error}</Notice>;
  const { lines, limited } = result.found;
  const pattern = new RegExp(quoted(text), "iu");
  return (
    <div class="matches">
      <small role="status">
        {limited
          ? t("The first {count} matching lines", { count: maxMatches })
          : t("Matching lines: {count}", { count: lines.length })}
      </small>
      {lines.map((line) => (
        <button key={`${line.stream} ${line.offset}`} class={line.stream} onClick={() => onChoose(line)}>
          <span class="stamp">{line.time && wallText(Date.parse(line.time), zone).slice(11, 19)}</span>
          <MatchText line={line.text} pattern={pattern} />
        </button>
      ))}
    </div>
  );
}
