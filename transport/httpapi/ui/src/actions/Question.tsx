// The questions that the server asks before it redoes work. Their answers are fields of the dialog's form.

import { ApiError } from "../api/client";
import { useQuery } from "../api/query";
import type { Choice, Job, Question } from "../api/schema";
import { Icon } from "../components/Icon";
import { Words } from "../components/Words";
import { t } from "../i18n/i18n";
import { jobApi, jobId } from "../urls";
import { field } from "./ActionDialog";
import { Check, Select } from "./fields";

/** A preview shows at most this many questions, jobs, times and selected rows. */
export const maxListed = 10;

/** The name of a question's field. An answer holds for one job, and only while its doubts and choices stay the same. */
const nameOf = (question: Question) =>
  JSON.stringify([
    jobId(question),
    question.doubts.map(({ kind }) => kind),
    // A rebuild is named by its job, so that the rows of a list can share an answer.
    question.choices.map(({ answer, tasks, run_id, rebuilds }) => [answer, tasks, rebuilds?.[0]?.job ?? run_id]),
  ]);

/** The answer that the person has given to a question, if any. */
export function answerTo(question: Question, form: FormData): Choice | undefined {
  const name = nameOf(question);
  const choice = question.choices.find(({ answer }) => answer === field(form, name));
  const task = field(form, `task ${name}`);
  return choice?.answer === "from_task" && task ? { ...choice, tasks: [task] } : choice;
}

/** Nothing was started, because a question has no answer. */
export class Unanswered extends ApiError {
  constructor(message = t("Nothing was started. Choose an answer in the preview first.")) {
    super(message);
  }
}

function TaskChoice({ question, proposed }: { question: Question; proposed: string }) {
  const tasks = useQuery<Job>(jobApi(jobId(question))).data?.spec?.tasks ?? [];
  const others = tasks.filter(({ name }) => name !== proposed).map(({ name }) => [name, name] as const);
  return <Select name={`task ${nameOf(question)}`} label={t("Repeat from task")} options={[["", proposed], ...others]} />;
}

/** `shared` is true if other selected rows have the same question. */
function OneQuestion({ question, shared }: { question: Question; shared: boolean }) {
  const job = jobId(question);
  return (
    <fieldset class="question">
      <legend>
        <Icon name="alert" /> <Words text={question.text} job={job} />
      </legend>
      <ul>
        {question.doubts.map(({ text }) => (
          <li key={text}>
            <Words text={text} job={job} />
          </li>
        ))}
      </ul>
      <ol>
        {question.choices.map(({ answer, text, tasks = [] }) => (
          <li key={answer}>
            <Check type="radio" name={nameOf(question)} value={answer} label={text} />
            {answer === "from_task" && <TaskChoice question={question} proposed={tasks.join(", ")} />}
          </li>
        ))}
      </ol>
      {shared && <p>{t("The answer applies to all selected rows of this job that have such doubts.")}</p>}
      {question.advice?.map((line) => (
        <small key={line}>{line}</small>
      ))}
    </fieldset>
  );
}

export function Questions({ of }: { of: Question[] }) {
  const groups = [...Map.groupBy(of, nameOf)];
  return (
    <>
      {groups
        .slice(0, maxListed)
        .map(([name, [first, second]]) => first && <OneQuestion key={name} question={first} shared={!!second} />)}
      {groups.length > maxListed && (
        <p>{t("Further questions: {n}. They appear after these.", { n: groups.length - maxListed })}</p>
      )}
    </>
  );
}

export const PreviewLimit = ({ rows }: { rows: number }) => (
  <small hidden={rows <= maxListed}>
    {t("The preview covers {n} rows. Other rows that have a question are not started, and appear next.", { n: maxListed })}
  </small>
);

/** Tracks the rows of a bulk action, so that the preview moves on to those that still need an answer. */
export class Remaining<T> {
  private readonly left: Set<T>;
  private readonly asked = new Set<T>();

  constructor(rows: T[]) {
    this.left = new Set(rows);
  }

  /** The rows to preview. */
  first(): T[] {
    return [...(this.asked.size > 0 ? this.asked : this.left)].slice(0, maxListed);
  }

  /** Records the outcome of the action for a row. */
  async settle<R>(row: T, outcome: Promise<R>): Promise<R> {
    this.asked.delete(row);
    const result = await outcome.catch((error: unknown) => {
      if (error instanceof Unanswered) this.asked.add(row);
      throw error;
    });
    this.left.delete(row);
    return result;
  }
}
