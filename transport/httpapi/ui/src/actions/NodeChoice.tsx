// The fields that limit a run to some nodes.

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { ApiError } from "../api/client";
import { useQuery } from "../api/query";
import type { NodeSelection, RunNodes } from "../api/schema";
import { Failure, Notice } from "../components/Page";
import { hasWords, wordsOf } from "../graph/words";
import { t, word } from "../i18n/i18n";
import { field } from "./ActionDialog";
import { Check, Field, listField, Select } from "./fields";
import { labelPairs, parseLabels } from "./labels";

/** A list shows at most this many nodes. */
export const maxListed = 60;

interface Props {
  /** Returns the address that lists the nodes to offer. The response may include nodes that do not match the filter. */
  candidates: (filter: string) => string;
  /** The nodes that are chosen at first. If it is omitted, the choice begins with all nodes. */
  initial?: string[];
  /** Shown while the run is limited to some nodes. */
  children?: ComponentChildren;
}

function Names({ candidates, initial = [] }: Props) {
  const [filter, setFilter] = useState("");
  const [chosen, setChosen] = useState(initial);
  const answer = useQuery<RunNodes>(candidates(filter.trim()));
  const words = wordsOf(filter);
  const matching = answer.data?.items.filter(({ name }) => hasWords(name, words)) ?? [];
  const listed = new Map(matching.slice(0, maxListed).map((node) => [node.name, node]));
  // The form reads the checkboxes, so a chosen node must keep its checkbox when the filter changes.
  const names = [...chosen.filter((name) => !listed.has(name)), ...listed.keys()];
  const toggle = (name: string) =>
    setChosen(chosen.includes(name) ? chosen.filter((other) => other !== name) : [...chosen, name]);
  return (
    <div class="field" role="group" aria-label={t("Choose by name")}>
      <Field
        type="search"
        name="node-filter"
        label={t("Choose by name")}
        placeholder={t("Filter by name")}
        onInput={(event) => setFilter(event.currentTarget.value)}
        onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
      />
      <Failure of={answer} />
      <div class="node-choices" aria-busy={!answer.data && !answer.error}>
        {names.map((name) => (
          <Check
            key={name}
            name="node"
            value={name}
            label={name}
            title={labelPairs(listed.get(name)?.labels).join(", ")}
            checked={chosen.includes(name)}
            onChange={() => toggle(name)}
          />
        ))}
      </div>
      {matching.length > maxListed && (
        <small>{t("Only the first {n} nodes are listed. Use the filter to find others.", { n: maxListed })}</small>
      )}
      {answer.data && matching.length === 0 && <small>{t("No node matches.")}</small>}
    </div>
  );
}

export function NodeChoice({ candidates, initial, children }: Props) {
  const [scope, setScope] = useState(initial ? "some" : "all");
  return (
    <>
      <Select
        name="nodes"
        label={t("Nodes")}
        options={[
          ["all", t("All eligible nodes")],
          ["some", t("Only the nodes that I choose")],
        ]}
        value={scope}
        onChange={(event) => setScope(event.currentTarget.value)}
      />
      {scope === "some" && (
        <>
          <Names candidates={candidates} initial={initial} />
          <Field
            name="node-labels"
            label={t("Choose by label")}
            placeholder="role=web"
            hint={t("Separated by commas. A node must have all of these labels, and one of the chosen names if there are any.")}
          />
          {children}
        </>
      )}
    </>
  );
}

/** Returns the selection in a NodeChoice, or undefined for all nodes. It throws if nothing is chosen. */
export function chosenNodes(form: FormData): NodeSelection | undefined {
  if (field(form, "nodes") === "all") return undefined;
  const names = form.getAll("node") as string[];
  const pairs = listField(form, "node-labels");
  if (names.length + pairs.length === 0) throw new ApiError(t("Choose at least one node or label."));
  return { names, labels: parseLabels(pairs) };
}

/** The nodes that a run would use. */
export function PlannedNodes({ plan: { items, elsewhere, warnings } }: { plan: RunNodes }) {
  return (
    <>
      <strong>{t("{n} node|{n} nodes", { n: items.length })}</strong>
      <span class="spaced">
        {items.slice(0, maxListed).map(({ name, status }) => (
          <span key={name} class="tag">
            {status === "ready" ? name : `${name} (${word(status)})`}
          </span>
        ))}
        {items.length > maxListed && t("and {n} more", { n: items.length - maxListed })}
      </span>
      {elsewhere && (
        <span>
          {t("Tasks on other nodes")}: {elsewhere.join(", ")}
        </span>
      )}
      {warnings?.map((warning) => (
        <Notice key={warning} tone="warn">
          {warning}
        </Notice>
      ))}
    </>
  );
}
