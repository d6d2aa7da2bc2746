import { useMemo } from "preact/hooks";
import { Badge } from "../components/Badge";
import { Choice } from "../components/Choice";
import { Table } from "../components/Table";
import { count, t } from "../i18n/i18n";
import { navigate, param, withParams } from "../router";
import { collapse, collapseAbove, type Group } from "./collapse";
import type { Box } from "./Drawing";
import { Explorer } from "./Explorer";
import { layOut, type Vertex } from "./layout";
import { matchPosition, Search } from "./Search";
import { gravityOf } from "./states";
import { hasWords, wordsOf } from "./words";

export interface GraphTask extends Vertex {
  state?: string;
  /** A few words below its name. */
  detail?: string;
  /** A sentence for its tooltip. */
  note?: string;
}

interface Props {
  tasks: readonly GraphTask[];
  /** Changes when names or dependencies do. States change all the time, and need no new layout. */
  shape: string;
  linkOf: (task: GraphTask) => string;
  /** The name of the task to highlight. */
  current?: string;
}

const worstFirst = (tasks: readonly GraphTask[]) => [...tasks].sort((a, b) => gravityOf(a.state) - gravityOf(b.state));

/** A group has the state of its worst task. */
function summaryOf(tasks: GraphTask[]): Pick<GraphTask, "state" | "detail"> {
  const state = worstFirst(tasks)[0]?.state;
  if (!state) return { detail: t("{n} task|{n} tasks", { n: tasks.length }) };
  return { state, detail: `${count(tasks.filter((task) => task.state === state).length)} / ${count(tasks.length)}` };
}

/** The width of the icon, the padding and the border of a vertex, as in graph.css. */
const vertexFrame = 48;

/** Measures the vertices that show these names in full. */
function widthsOf(names: string[]): number[] {
  const ruler = document.createElement("canvas").getContext("2d");
  if (!ruler) return [];
  const { fontSize, fontFamily } = getComputedStyle(document.body);
  ruler.font = `600 ${fontSize} ${fontFamily}`;
  return names.map((name) => Math.ceil(ruler.measureText(name).width) + vertexFrame);
}

function TaskTable({ tasks, linkOf }: Omit<Props, "shape">) {
  return (
    <Table<GraphTask>
      label={t("Tasks")}
      tall
      columns={[
        { title: t("Task"), text: ({ name }) => name, cell: (task) => <a href={linkOf(task)}>{task.name}</a> },
        { title: t("State"), width: 160, cell: ({ state }) => state && <Badge state={state} /> },
        {
          title: t("Depends on"),
          cell: ({ depends_on = [] }) => depends_on.slice(0, 20).join(", ") + (depends_on.length > 20 ? ", …" : ""),
        },
      ]}
      rows={worstFirst(tasks)}
      keyOf={({ name }) => name}
      empty={t("No task matches the search.")}
    />
  );
}

type Form = "table" | "groups" | "all";

/** A search shows single tasks, also of a graph that would be shown in groups. */
function chosenForm(large: boolean, searching: boolean): Form {
  if (param("graph") === "table") return "table";
  return large && !searching && param("graph") !== "all" ? "groups" : "all";
}

function FormChoice({ form, large }: { form: Form; large: boolean }) {
  const forms = [...(large ? [["groups", t("Groups")] as const] : []), ["all", t("All tasks")], ["table", t("Table")]] as const;
  const choose = (graph: Form) =>
    navigate(withParams({ graph, group: null, zoom: null, ...(graph === "groups" && { find: null }) }));
  return <Choice label={t("Graph")} value={form} options={forms} onChange={choose} />;
}

/** The graph with one vertex for each group. The tasks of the group that `group` in the address names are listed below it. */
function Groups({ tasks, shape, linkOf }: Props) {
  const { groups, layout } = useMemo(() => {
    const groups = collapse(tasks);
    return { groups, layout: layOut(groups, widthsOf(groups.map(({ label }) => label))) };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- shape stands for tasks
  }, [shape]);
  const membersOf = (group?: Group) => group?.members.flatMap((i) => tasks[i] ?? []) ?? [];
  const boxes = groups.map((group): Box => {
    const members = membersOf(group);
    return members[0] && members.length === 1 ? members[0] : { name: group.label, ...summaryOf(members), group: true };
  });
  const linkAt = (i: number) => {
    const [first, second] = membersOf(groups[i]);
    return first && !second ? linkOf(first) : withParams({ group: groups[i]?.name });
  };
  const open = groups.findIndex(({ name }) => name === param("group"));
  return (
    <>
      <Explorer layout={layout} boxes={boxes} linkAt={linkAt} current={open} />
      {open >= 0 && <TaskTable key={open} tasks={membersOf(groups[open])} linkOf={linkOf} />}
    </>
  );
}

function AllTasks({ tasks, shape, linkOf, current, words, found }: Props & { words: string[]; found?: GraphTask }) {
  // eslint-disable-next-line react-hooks/exhaustive-deps -- shape stands for tasks
  const layout = useMemo(() => layOut(tasks, widthsOf(tasks.map(({ name }) => name))), [shape]);
  return (
    <Explorer
      layout={layout}
      boxes={tasks.map((task) => (hasWords(task.name, words) ? task : { ...task, unmatched: true }))}
      linkAt={(i) => linkOf(tasks[i] ?? { name: "" })}
      found={found && tasks.indexOf(found)}
      current={tasks.findIndex(({ name }) => name === current)}
    />
  );
}

/** Tasks and their dependencies. `graph` in the address chooses the form, and `find` searches the names. */
export function Graph(props: Props) {
  const { tasks, linkOf } = props;
  const words = wordsOf(param("find"));
  const large = tasks.length > collapseAbove;
  const form = chosenForm(large, words.length > 0);
  const matches = tasks.filter(({ name }) => hasWords(name, words));
  const found = form === "all" && words.length > 0 ? matches[matchPosition(matches.length)] : undefined;
  return (
    <div class="graph-frame">
      <div class="card-foot">
        <Search matches={matches.length} found={found && { name: found.name, link: linkOf(found) }} />
        <span class="muted">{t("{n} task|{n} tasks", { n: tasks.length })}</span>
        <FormChoice form={form} large={large} />
      </div>
      {form === "table" && <TaskTable tasks={matches} linkOf={linkOf} />}
      {form === "groups" && <Groups {...props} />}
      {form === "all" && <AllTasks {...props} words={words} found={found} />}
    </div>
  );
}
