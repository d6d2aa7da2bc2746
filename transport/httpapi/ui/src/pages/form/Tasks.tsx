import { useState } from "preact/hooks";
import { identity } from "../../api/identity";
import { Card } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { routingNames } from "../job/Handlers";
import type { TaskSpec } from "./draft";
import { Environment } from "./Environment";
import { Check, Checks, Duration, Input, Item, ListInput, Select, TaskText, type SectionProps } from "./fields";
import {
  capabilities,
  driverChange,
  freeName,
  isRead,
  removeAt,
  renameTask,
  replaceAt,
  routingChange,
  routingOf,
  toggled,
} from "./spec";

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
  // A broadcast would replace the task's own shards, which the form does not show.
  if (shards && !shards.per_executor) delete routings.broadcast;
  return (
    <>
      <Input label={t("App")} name="app" value={handler?.app} onChange={(app) => set({ app })} />
      <Input label={t("Handler")} name="handler" value={handler?.name} onChange={(name) => set({ name })} />
      <Select
        label={t("Routing")}
        name="routing"
        value={routingOf(task)}
        options={routings}
        onChange={(routing) => change(routingChange(task, routing))}
      />
      <TaskText label={t("Parameters")} name="params" rows={2} value={handler?.params} onChange={(params) => set({ params })} />
    </>
  );
}

/** The values of shell that the server derives from the script, as in model.Task.HasDefaultShell. */
const defaultShells = ["bash -euo pipefail", "#! line"];

function ScriptFields({ task, change }: TaskProps) {
  return (
    <>
      <Input
        label={t("Shell")}
        name="shell"
        placeholder={defaultShells[0]}
        value={defaultShells.includes(task.shell ?? "") ? "" : task.shell}
        onChange={(shell) => change({ shell: shell || undefined })}
      />
      <TaskText
        script
        label={t("Script")}
        name="command"
        rows={3}
        value={task.command}
        onChange={(command) => change({ command, script_references: undefined })}
      />
    </>
  );
}

function Work({ task, change }: TaskProps) {
  const { http, container } = task;
  const command = { name: "command", value: task.command, onChange: (command: string) => change({ command }) };
  if (http) {
    const methods = Object.fromEntries(["POST", "PUT", "PATCH", "DELETE", "GET"].map((method) => [method, method]));
    return (
      <>
        <Select
          label={t("Method")}
          name="method"
          value={http.method ?? ""}
          options={{ "": t("Default"), ...methods }}
          onChange={(method) => change({ http: { ...http, method } })}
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
          rows={http.expected_body?.includes("\n") ? 1 : undefined}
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
      <TaskText {...command} label={t("Program")} wide />
      <Arguments task={task} change={change} />
    </>
  );
}

function Retries({ task, change }: TaskProps) {
  const { retry } = task;
  const setAttempts = (typed: string) => change({ retry: typed ? { ...retry, attempts: Math.trunc(Number(typed)) } : undefined });
  return (
    <>
      <Duration label={t("Timeout")} name="timeout" value={task.timeout} onChange={(timeout) => change({ timeout })} />
      <Input
        label={t("Attempts, including the first")}
        name="attempts"
        type="number"
        value={retry?.attempts?.toString()}
        onChange={setAttempts}
      />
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
function Name({ spec, change, at }: Omit<SectionProps, "problemsOf"> & { at: number }) {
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
                  onChange={(on) => edit({ exclude_starter: on })}
                />
              </>
            )}
            {runsProcess(task) && <Environment task={task} change={edit} />}

            {tasks.length > 1 && (
              <Checks label={t("Starts after")}>
                {tasks.map(
                  ({ name = "" }, n) =>
                    n !== i && (
                      <Check
                        key={n}
                        label={name}
                        checked={task.depends_on?.includes(name)}
                        onChange={(on) => edit({ depends_on: toggled(task.depends_on, name, on) })}
                      />
                    ),
                )}
              </Checks>
            )}
            {(runsProcess(task) || (task.http ?? task.handler)) && <Retries task={task} change={edit} />}
          </Item>
        );
      })}
    </Card>
  );
}
