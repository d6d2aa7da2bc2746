import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Badge } from "../components/Badge";
import { Choice } from "../components/Choice";
import { Icon } from "../components/Icon";
import { lookOf } from "../components/states";
import { Table } from "../components/Table";
import { useSize } from "../components/viewport";
import { count, t, word } from "../i18n/i18n";
import { navigate, param, withParams } from "../router";
import { collapse, collapseAbove, type Group } from "./collapse";
import { box, layOut, type Layout, type Place, type Vertex } from "./layout";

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
}

/** A group is as bad as its worst task. */
const gravest = ["failed", "running", "cancelled", "upstream_failed", "pending", "waiting", "succeeded", "skipped"];

function summaryOf(tasks: GraphTask[]): Pick<GraphTask, "state" | "detail"> {
  const state = gravest.find((candidate) => tasks.some((task) => task.state === candidate));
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

function pathOf(from: Place, through: Place[], to: Place): string {
  let { x, y } = { x: from.x + from.width, y: from.y };
  let path = `M${x} ${y}`;
  for (const next of [...through, to]) {
    const middle = (x + next.x) / 2;
    path += `C${middle} ${y} ${middle} ${next.y} ${next.x} ${next.y}`;
    [x, y] = [next.x + next.width, next.y];
    path += next === to ? "m-6 -4l6 4l-6 4" : `H${x}`;
  }
  return path;
}

/** What is rendered reaches this far beyond what is in sight, and moves in such steps. */
const tile = 400;
const maxEdges = 600;

function Drawing({ layout, boxAt }: { layout: Layout; boxAt: (index: number) => GraphTask & { to: string; group: boolean } }) {
  const scroller = useRef<HTMLDivElement>(null);
  const size = useSize(scroller);
  const [left, setLeft] = useState(0);
  const [top, setTop] = useState(0);
  useLayoutEffect(() => {
    const element = scroller.current;
    element?.scrollTo(0, (layout.places[0]?.y ?? 0) - element.clientHeight / 2);
  }, [layout]);
  const view = { x: left - tile, y: top - tile, width: size.width + 3 * tile, height: size.height + 3 * tile };
  const meets = (a: Place, b: Place) =>
    b.x + b.width >= view.x &&
    a.x <= view.x + view.width &&
    Math.max(a.y, b.y) >= view.y &&
    Math.min(a.y, b.y) <= view.y + view.height;
  // Of a fan of thousands, the edges of the tasks in sight come first.
  const [near, passing] = [[] as string[], [] as string[]];
  for (const { from, to, through } of layout.edges) {
    const [a, b] = [layout.places[from], layout.places[to]];
    if (!a || !b || !meets(a, b)) continue;
    const list = meets(a, a) && meets(b, b) ? near : passing;
    if (list.length < maxEdges && (list === near || list.length < maxEdges / 10 || layout.edges.length < maxEdges))
      list.push(pathOf(a, through, b));
  }
  const onScroll = ({ currentTarget: element }: { currentTarget: HTMLElement }) => {
    setLeft(element.scrollLeft - (element.scrollLeft % tile));
    setTop(element.scrollTop - (element.scrollTop % tile));
  };
  return (
    <div class="graph" ref={scroller} tabIndex={0} role="group" aria-label={t("Graph")} onScroll={onScroll}>
      <div style={{ width: `${layout.width}px`, height: `${layout.height}px` }}>
        <svg
          aria-hidden
          width={view.width}
          height={view.height}
          viewBox={`${view.x} ${view.y} ${view.width} ${view.height}`}
          style={{ left: `${view.x}px`, top: `${view.y}px` }}
        >
          <path d={[...near, ...passing].join("")} />
        </svg>
        {layout.places.map((place, i) => {
          if (!meets(place, place)) return null;
          const { name, state, detail, note, to, group } = boxAt(i);
          const { tone, icon } = lookOf(state ?? "");
          const style = {
            left: `${place.x}px`,
            top: `${place.y - box.height / 2}px`,
            width: `${place.width}px`,
            height: `${box.height}px`,
          };
          return (
            <a
              key={i}
              href={to}
              class={`vertex ${tone} ${group ? "group" : ""}`}
              style={style}
              title={note ? `${name}: ${note}` : name}
              data-state={state}
            >
              <Icon name={icon} />
              <strong>{name}</strong>
              <small>{[state && word(state), detail].filter(Boolean).join(" · ")}</small>
            </a>
          );
        })}
      </div>
    </div>
  );
}

function TaskTable({ tasks, linkOf }: Omit<Props, "shape">) {
  return (
    <Table<GraphTask>
      label={t("Tasks")}
      tall
      columns={[
        { title: t("Task"), cell: (task) => <a href={linkOf(task)}>{task.name}</a> },
        { title: t("State"), width: 160, cell: ({ state }) => state && <Badge state={state} /> },
        {
          title: t("Depends on"),
          cell: ({ depends_on = [] }) => depends_on.slice(0, 20).join(", ") + (depends_on.length > 20 ? ", …" : ""),
        },
      ]}
      rows={tasks}
      keyOf={({ name }) => name}
      empty=""
    />
  );
}

/** Tasks and what they depend on. `graph` in the address chooses all of a large one, or the table; `group` opens a group. */
export function Graph({ tasks, shape, linkOf }: Props) {
  const large = tasks.length > collapseAbove;
  const form = param("graph") === "table" ? "table" : large && param("graph") !== "all" ? "groups" : "all";
  const { groups, layout } = useMemo(() => {
    const groups: Group[] | undefined = form === "groups" ? collapse(tasks) : undefined;
    if (form === "table") return { groups, layout: layOut([]) };
    return {
      groups,
      layout: layOut(groups ?? tasks, widthsOf(groups?.map(({ label }) => label) ?? tasks.map(({ name }) => name))),
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- shape stands for tasks
  }, [shape, form]);
  const membersOf = (group: Group) => group.members.flatMap((i) => tasks[i] ?? []);
  const boxAt = (i: number) => {
    const group = groups?.[i];
    if (group && group.members.length > 1) {
      return { name: group.label, ...summaryOf(membersOf(group)), to: withParams({ group: group.name }), group: true };
    }
    const task = tasks[group?.members[0] ?? i] ?? { name: "" };
    return { ...task, to: linkOf(task), group: false };
  };
  const open = groups?.find(({ name }) => name === param("group"));
  const forms = [...(large ? [["groups", t("Groups")] as const] : []), ["all", t("All tasks")], ["table", t("Table")]] as const;
  return (
    <div class="graph-frame">
      <div class="card-foot">
        <span class="muted">{t("{n} task|{n} tasks", { n: tasks.length })}</span>
        <Choice
          label={t("Graph")}
          value={form}
          options={forms}
          onChange={(graph) => navigate(withParams({ graph, group: null }))}
        />
      </div>
      {form === "table" ? <TaskTable tasks={tasks} linkOf={linkOf} /> : <Drawing layout={layout} boxAt={boxAt} />}
      {open && (
        <TaskTable
          key={open.name}
          tasks={membersOf(open).sort((a, b) => gravest.indexOf(a.state ?? "") - gravest.indexOf(b.state ?? ""))}
          linkOf={linkOf}
        />
      )}
    </div>
  );
}
