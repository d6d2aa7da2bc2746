import { useEffect, useState } from "preact/hooks";
import { asApiError } from "../api/client";
import type { LogLine } from "../api/schema";
import { Loading, Notice } from "../components/Page";
import { t } from "../i18n/i18n";
import { wallText } from "../time/wallclock";
import { MatchText } from "./MatchText";
import type { AttemptRef } from "./reader";
import { markingPattern, search, type Matches as Found } from "./search";

/** Milliseconds without typing after which the search begins. */
const typingPause = 250;
/** The search ends when it has found this many lines. */
const maxMatches = 500;

interface Props {
  attempt: AttemptRef;
  /** A regular expression. Its case is ignored. */
  grep: string;
  /** The search is repeated when the attempt ends. */
  running: boolean;
  zone: string;
  onChoose: (line: LogLine) => void;
}

/** The lines of an attempt's output that match a pattern. Choosing one shows it in the log. */
export function Matches({ attempt: { run, task, shard, attempt }, grep, running, zone, onChoose }: Props) {
  const [result, setResult] = useState<{ grep: string; found?: Found; error?: string }>();
  useEffect(() => {
    const abort = new AbortController();
    const timer = setTimeout(() => {
      search({ run, task, shard, attempt }, { grep, ignore_case: true }, maxMatches, abort.signal).then(
        (found) => abort.signal.aborted || setResult({ grep, found }),
        (error: unknown) => abort.signal.aborted || setResult({ grep, error: asApiError(error).message }),
      );
    }, typingPause);
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [run, task, shard, attempt, grep, running]);
  if (result?.grep !== grep) return <Loading />;
  if (!result.found) return <Notice tone="bad">{result.error}</Notice>;
  const { lines, limited, missing } = result.found;
  const pattern = markingPattern({ grep, ignore_case: true });
  return (
    <div class="matches">
      <small role="status">
        {limited
          ? t("The first {count} matching lines", { count: maxMatches })
          : t("Matching lines: {count}", { count: lines.length })}
        {missing && ` · ${t("Some of the output is missing: {why}", { why: missing })}`}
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
