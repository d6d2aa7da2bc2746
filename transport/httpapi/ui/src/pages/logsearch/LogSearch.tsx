import { useEffect, useMemo, useState } from "preact/hooks";
import { Incomplete } from "../../components/Incomplete";
import { RunLink, shortRun } from "../../components/Links";
import { Card, Empty, Notice } from "../../components/Page";
import { Table, timeWidth, type Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { t } from "../../i18n/i18n";
import { MatchText } from "../../log/MatchText";
import { positionText } from "../../log/position";
import { markingPattern, patternOf } from "../../log/search";
import { numberParam, param, visit } from "../../router";
import { clusterTime } from "../../time/clock";
import { parseTime, utcText } from "../../time/wallclock";
import { runPage, type JobId } from "../../urls";
import type { TabProps } from "../job/Job";
import { AttemptName } from "../run/AttemptName";
import { defaultRuns, JobSearch, maxHits, maxRuns, type Hit, type Request, type Result, type Source } from "./jobSearch";
import { SearchForm } from "./SearchForm";

/** Milliseconds between updates of the results while the search runs. */
const showEvery = 200;

function requestInAddress(job: JobId): Request {
  const runs = Math.min(numberParam("runs"), maxRuns) || (param("since") ? maxRuns : defaultRuns);
  const grep = patternOf({ text: param("grep"), regexp: param("regexp") === "true" });
  const [task, stream, since] = [param("task"), param("stream"), param("since")];
  return { job, runs, grep, task, stream, since, ignore_case: param("ignore_case") === "true" };
}

/** The search that was shown last. Back from one of its hits shows it again without repeating it. */
let left: { key: string; visit: number; search: JobSearch } | undefined;

function startSearch(key: string): JobSearch | undefined {
  const request = JSON.parse(key) as Request;
  if (!request.grep) return undefined;
  if (left?.key === key && left.visit !== visit.peek()) return left.search;
  const since = parseTime(request.since ?? "", clusterTime());
  const search = new JobSearch({ ...request, since: since ? utcText(since) : request.since });
  void search.run();
  return search;
}

/** Runs the search that `key` describes, again for each `round`, and stops it when the component is removed. */
function useSearch(key: string, round: number): JobSearch | undefined {
  const [search, setSearch] = useState<JobSearch>();
  const [, render] = useState(0);
  useEffect(() => {
    const search = startSearch(key);
    const startedAt = visit.peek();
    setSearch(search);
    if (!search) return;
    const timer = setInterval(() => {
      if (search.result.state !== "searching") clearInterval(timer);
      render((n) => n + 1);
    }, showEvery);
    return () => {
      clearInterval(timer);
      search.stop();
      left = { key, visit: startedAt, search };
    };
  }, [key, round]);
  return search;
}

const logPage = ({ run, task, shard, attempt }: Source, line?: string) => runPage(run.id, { task, shard, attempt, line });

interface ResultProps {
  request: Request;
  result: Result;
}

function Hits({ request, result: { hits, state } }: ResultProps) {
  const pattern = useMemo(() => markingPattern(request), [request]);
  const columns: Column<Hit>[] = [
    {
      title: t("Time"),
      width: timeWidth,
      cell: ({ source, line }) => <Time at={line.time ?? source.run.started_at} job={request.job} />,
    },
    { title: t("Run"), width: 140, show: "minor", cell: ({ source }) => <span class="mono">{shortRun(source.run.id)}</span> },
    { title: t("Task"), share: 20, cell: ({ source }) => <AttemptName name={source.name} number={source.attempt} /> },
    {
      title: t("Line"),
      cell: ({ source, line }) => (
        <a class="hit" href={logPage(source, positionText(line))}>
          {line.text.trim() ? <MatchText line={line.text} pattern={pattern} /> : t("(empty line)")}
        </a>
      ),
    },
  ];
  const keyOf = ({ source, line }: Hit) => `${logPage(source)} ${positionText(line)}`;
  const empty = state === "searching" ? t("Searching…") : t("No line matches in the output that was searched.");
  return <Table label={t("Matches")} tall columns={columns} rows={hits} keyOf={keyOf} empty={empty} />;
}

function Gaps({ result: { gaps, gapCount } }: { result: Result }) {
  return (
    <Notice tone="warn">
      <details open={gapCount <= 3}>
        <summary>
          {t("The output of {n} attempt was not searched completely.|The output of {n} attempts was not searched completely.", {
            n: gapCount,
          })}
        </summary>
        {gaps.map(({ source, why }) => (
          <p key={logPage(source)}>
            <a href={logPage(source)}>{`${shortRun(source.run.id)} ${source.name} #${source.attempt}`}</a>: {why}
          </p>
        ))}
        {gapCount > gaps.length && t("and {n} more", { n: gapCount - gaps.length })}
      </details>
    </Notice>
  );
}

/** Says in which ways the result is partial. */
function Notes({ request, result }: ResultProps) {
  const { state, truncated, calledRun } = result;
  return (
    <>
      {state === "failed" && <Notice tone="bad">{result.error}</Notice>}
      {state === "stopped" && <Notice tone="warn">{t("The search was stopped, so more lines may match.")}</Notice>}
      {state === "limited" && (
        <Notice tone="warn">{t("The search ended after {n} lines. Narrow it to see the others.", { n: maxHits })}</Notice>
      )}
      {result.gapCount > 0 && <Gaps result={result} />}
      {truncated > 0 && (
        <Notice tone="info">
          {t("The beginning of some output was dropped because of output_limit, and was not searched (attempts: {n}).", {
            n: truncated,
          })}
        </Notice>
      )}
      {result.hasOlderRuns && (
        <Notice tone="info">{t("Older runs are not searched, because the limit is {n}.", { n: request.runs })}</Notice>
      )}
      <Incomplete of={result} />
      {calledRun && (
        <Notice tone="info">
          {t("Called runs are not searched. Search the job of such a run instead:")} <RunLink id={calledRun} />
        </Notice>
      )}
    </>
  );
}

function Results({ request, result, onStop }: ResultProps & { onStop: () => void }) {
  const { hits, searchedRuns: done, runs, searchedAttempts: attempts, state } = result;
  const actions = (
    <>
      <small role="status" aria-busy={state === "searching"}>
        {t("Runs searched: {done} of {runs}. Attempts searched: {attempts}.", { done, runs, attempts })}
      </small>
      {state === "searching" && <button onClick={onStop}>{t("Stop")}</button>}
    </>
  );
  return (
    <Card title={t("Matching lines: {count}", { count: hits.length })} actions={actions} class="hits">
      <Notes request={request} result={result} />
      {(state !== "failed" || hits.length > 0) && <Hits request={request} result={result} />}
    </Card>
  );
}

/** The tab that searches the output of a job's runs. The search is in the address. */
export function LogSearch({ id, job }: TabProps) {
  const [round, setRound] = useState(0);
  const search = useSearch(JSON.stringify(requestInAddress(id)), round);
  return (
    <>
      <SearchForm key={visit.value} job={job} onRepeat={() => setRound(round + 1)} />
      {search ? (
        <Results request={search.request} result={{ ...search.result }} onStop={() => search.stop()} />
      ) : (
        <Empty>{t("Search the output of the job's newest {n} runs, or of a period.", { n: defaultRuns })}</Empty>
      )}
    </>
  );
}
