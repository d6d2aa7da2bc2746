import { useState } from "preact/hooks";
import { identity } from "../../api/identity";
import { Card } from "../../components/Page";
import { Check, CheckList, Duration, Input, Item, ListInput, NumberInput, Select, useRestored } from "../../edit/fields";
import { removeAt, replaceAt } from "../../edit/lists";
import { t } from "../../i18n/i18n";
import { routingNames } from "../job/Handlers";
import { Environment } from "./Environment";
import { capabilities, driverChange, freeName, isRead, parking, renameTask, routingChange, routingOf } from "./spec";
import { TaskText } from "./TaskText";
import type { SectionProps, TaskSpec } from "./types";

/** An operator may only apply tasks that run as one of its users. */
const ownUser = () => identity.value?.as?.[0];

export const newTask = (name: string): TaskSpec => ({ name, driver: "shell", user: ownUser() });

export interface TaskProps {
  task: TaskSpec;
  change: (change: TaskSpec, removed?: boolean) => void;
}

const runsProcess = ({ driver }: TaskSpec) => capabilities(driver).process;

function Arguments({ task: { args = [] }, change }: TaskProps) {
  return (
    <>
      {args.map((value, i) => (
        <div key={i} class="wide row">
          <TaskText
            label={t("Argument {n}", { n: i + 1 })}
            name="arg"
            value={value}
            onChange={(arg) => change({ args: args.with(i, arg) })}
          />
          <button class="link" onClick={() => change({ args: removeAt(args, i) }, true)}>
            {t("Remove")}
          </button>
        </div>
      ))}
      <p class="wide">
        <button class="link" onClick={() => change({ args: [...args, ""] })}>
          {t("Add an argument")}
        </button>
      </p>
    </>
  );
}

function HandlerFields({ task, change }: TaskProps) {
  const { handler, shards } = task;
  const set = (fields: TaskSpec["handler"]) => change({ handler: { ...handler, ...fields } });
  const routings = routingNames();
  const restored = useRestored(handler?.routing, (routing) => routingOf({ handler: { routing } }));
  const route = (routing: string) => {
    const next = routingChange(task, routing);
    change(routing === "broadcast" ? next : { ...next, handler: { ...next.handler, routing: restored(routing) } });
  };
  // A broadcast would replace the task's own shards, which the form does not show.
  if (shards && !shards.per_executor) delete routings.broadcast;
  return (
    <>
      <Input label={t("App")} name="app" value={handler?.app} onChange={(app) => set({ app })} />
      <Input label={t("Handler")} name="handler" value={handler?.name} onChange={(name) => set({ name })} />
      <Select label={t("Routing")} name="routing" value={routingOf(task)} options={routings} onChange={route} />
      <TaskText label={t("Parameters")} name="params" rows={2} value={handler?.params} onChange={(params) => set({ params })} />
    </>
  );
}

/** The values of shell that the server derives from the script, as in model.Task.DerivedShell. */
const defaultShells = ["bash -euo pipefail", "bash -euo pipefail -O checkjobs -O inherit_errexit", "#! line"];

const shownShell = (shell = "") => (defaultShells.includes(shell) ? "" : shell);

function ScriptFields({ task, change }: TaskProps) {
  const [shell, setShell] = useState(shownShell(task.shell));
  const restored = useRestored(task.shell, shownShell);
  const typeShell = (typed: string) => {
    setShell(typed);
    change({ shell: restored(typed || undefined) });
  };
  // The server keeps the first default even for a script with &, so a script that gets an ampersand asks for the second.
  const typeScript = (command: string | undefined) => {
    const getsAmpersand = (command ?? "").split("&").length > (task.command ?? "").split("&").length;
    change({ command, shell: getsAmpersand && task.shell === defaultShells[0] ? defaultShells[1] : task.shell });
  };
  return (
    <>
      <Input label={t("Shell")} name="shell" placeholder={defaultShells[0]} value={shell} onChange={typeShell} />
      <TaskText
        script
        label={t("Script")}
        name="command"
        rows={3}
        value={task.command}
        onChange={(command) => typeScript(command)}
      />
    </>
  );
}

function Work({ task, change }: TaskProps) {
  const { http, container } = task;
  if (http) {
    const methods = Object.fromEntries(["POST", "PUT", "PATCH", "DELETE", "GET"].map((method) => [method, method]));
    return (
      <>
        <Select
          label={t("Method")}
          name="method"
          value={http.method ?? ""}
          options={{ "": t("Default"), ...methods }}
          onChange={(method) => change({ http: { ...http, method: method || undefined } })}
        />
        <TaskText label="URL" name="url" wide value={http.url} onChange={(url) => change({ http: { ...http, url } })} />
        <TaskText
          label={t("Request body")}
          name="body"
          rows={2}
          value={http.body}
          onChange={(body) => change({ http: { ...http, body } })}
        />
        <Input
          label={t("Expected response")}
          name="expected-body"
          wide
          hint={t("Optional. A regular expression that must match a part of the response's body.")}
          value={http.expected_body}
          onChange={(pattern) => change({ http: { ...http, expected_body: pattern || undefined } })}
        />
      </>
    );
  }
  if (task.handler) return <HandlerFields task={task} change={change} />;
  if (capabilities(task.driver).script) return <ScriptFields task={task} change={change} />;
  if (!runsProcess(task)) return <p class="wide muted">{t("The settings of this type of task can only be edited as HCL.")}</p>;
  return (
    <>
      {container && (
        <TaskText
          label={t("Image")}
          name="image"
          wide
          value={container.image}
          onChange={(image) => change({ container: { ...container, image } })}
        />
      )}
      <TaskText name="command" value={task.command} onChange={(command) => change({ command })} label={t("Program")} wide />
      <Arguments task={task} change={change} />
    </>
  );
}

function Retries({ task, change }: TaskProps) {
  const { retry } = task;
  const setAttempts = (attempts?: number) => {
    const next = parking(task, { retry: attempts !== undefined });
    change(attempts === undefined ? next : { ...next, retry: { ...next.retry, attempts } });
  };
  return (
    <>
      <Duration label={t("Timeout")} name="timeout" value={task.timeout} onChange={(timeout) => change({ timeout })} />
      <NumberInput label={t("Attempts, including the first")} name="attempts" value={retry?.attempts} onChange={setAttempts} />
      {(retry?.attempts ?? 0) > 1 && (
        <Duration
          label={t("Wait before the first retry")}
          name="backoff"
          value={retry?.backoff}
          onChange={(backoff) => change({ retry: { ...retry, backoff } })}
        />
      )}
    </>
  );
}

/** While the typed name is empty or belongs to another task, the dependencies keep the last name that was unique. */
function Name({ spec, change, at }: Pick<SectionProps, "spec" | "change"> & { at: number }) {
  const [typed, setTyped] = useState(spec.tasks?.[at]?.name ?? "");
  const usable = (name: string) => name !== "" && !spec.tasks?.some((other, i) => i !== at && other.name === name);
  const rename = (name: string) => {
    setTyped(name);
    if (usable(name)) change(renameTask(spec, at, name));
  };
  const [read] = useState(isRead(spec, typed));
  const error = typed === spec.tasks?.[at]?.name ? undefined : t("Each task needs its own name.");
  const hint = read ? t("Its output is used, so it can only be renamed as HCL.") : error;
  return <Input label={t("Task name")} name="task" value={typed} readOnly={read} hint={hint} error={error} onChange={rename} />;
}

const examples = ["${params.NAME}", "${run.id}", "${shard.index}", "${tasks.NAME.output}", '${secret("NAME")}'];

const ReferenceHelp = () => (
  <p class="references muted">
    {t("Commands, arguments, URLs and values can contain references, as in HCL:")} <code>{examples.join(" ")}</code>
    <br />
    {t("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.")}
  </p>
);

export function Tasks({ spec, change, problemsOf }: SectionProps) {
  const { tasks = [] } = spec;
  const add = () => {
    const last = tasks.slice(-1).map(({ name = "" }) => name);
    change({ tasks: [...tasks, { ...newTask(freeName("task", tasks)), depends_on: last }] });
  };
  const drivers = {
    shell: t("Shell script"),
    exec: t("Program"),
    http: t("HTTP request"),
    podman: t("Container"),
    "xxl-job": t("XXL-JOB handler"),
  };
  return (
    <Card title={t("Tasks")} actions={<button onClick={add}>{t("Add a task")}</button>}>
      <ReferenceHelp />
      {tasks.map((task, i) => {
        const edit = (edit: TaskSpec, removed?: boolean) => change({ tasks: replaceAt(tasks, i, edit) }, removed);
        const remove = tasks.length > 1 ? () => change(renameTask(spec, i), true) : undefined;
        const driver = task.driver || "exec";
        return (
          <Item key={i} title={`${t("Task")} ${i + 1}`} problems={problemsOf(`task ${i}`)} onRemove={remove}>
            <Name spec={spec} change={change} at={i} />
            <Select
              label={t("Type")}
              name="driver"
              value={driver}
              options={driver in drivers ? drivers : {}}
              onChange={(chosen) => edit(driverChange(task, chosen, ownUser()))}
            />
            {runsProcess(task) && (
              <Input label={t("Run as user")} name="user" value={task.user} onChange={(user) => edit({ user })} />
            )}

            <Work key={driver} task={task} change={edit} />
            {driver === "approval" && (
              <>
                <ListInput
                  label={t("Approvers")}
                  name="approvers"
                  wide
                  placeholder="group:release-managers, oidc:ada@example.com"
                  hint={t("Separated by commas. Leave empty to let every operator decide.")}
                  value={task.approvers}
                  onChange={(approvers) => edit({ approvers })}
                />
                <Check
                  label={t("Whoever requested the run cannot approve it.")}
                  checked={task.exclude_starter}
                  onChange={(on) => edit({ exclude_starter: on || undefined })}
                />
              </>
            )}
            {runsProcess(task) && <Environment task={task} change={edit} />}

            {tasks.length > 1 && (
              <CheckList
                label={t("Starts after")}
                options={removeAt(tasks, i).map(({ name = "" }) => [name, name])}
                value={task.depends_on}
                onChange={(names) => edit({ depends_on: names })}
              />
            )}
            {(runsProcess(task) || (task.http ?? task.handler)) && <Retries task={task} change={edit} />}
          </Item>
        );
      })}
    </Card>
  );
}
