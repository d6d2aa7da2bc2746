import { useId, useState } from "preact/hooks";
import { useQuery } from "../../api/query";
import type { NodeList } from "../../api/schema";
import { Card } from "../../components/Page";
import { Check, Input, Item, Select, useRestored } from "../../edit/fields";
import { removeAt, replaceAt } from "../../edit/lists";
import { t } from "../../i18n/i18n";
import { acceptedValues, accepting } from "./spec";
import type { Constraint, SectionProps } from "./types";

const labelPrefix = "label.";

const Suggestions = ({ id, of }: { id: string; of: string[] }) => (
  <datalist id={id}>
    {[...new Set(of)].sort().map((value) => (
      <option key={value} value={value} />
    ))}
  </datalist>
);

function Rule({ rule, change }: { rule: Constraint; change: (change: Constraint) => void }) {
  const id = useId();
  const nodes = useQuery<NodeList>("/v1/nodes?per_page=1000").data?.items ?? [];
  const values = acceptedValues(rule);
  const [typed, setTyped] = useState(values?.join(", ") ?? "");
  const { attribute = "" } = rule;
  const key = attribute.startsWith(labelPrefix) ? attribute.slice(labelPrefix.length) : undefined;
  const [lastKey, setLastKey] = useState(key ?? "");
  const restored = useRestored<Constraint>({ operator: rule.operator, value: rule.value, values: rule.values }, acceptedValues);
  if (!values || (key === undefined && attribute !== "name")) {
    return (
      <p class="wide">
        <code>{`${attribute} ${rule.operator ?? "="} ${JSON.stringify(rule.values ?? rule.value ?? "")}`}</code>{" "}
        <span class="muted">{t("This rule can only be edited as HCL.")}</span>
      </p>
    );
  }
  const type = (text: string) => {
    setTyped(text);
    change(restored(accepting(text)));
  };
  const typeKey = (text: string) => {
    setLastKey(text.trim());
    change({ attribute: labelPrefix + text.trim() });
  };
  return (
    <>
      <Select
        label={t("Choose nodes by")}
        name="node-attribute"
        value={key === undefined ? "name" : labelPrefix}
        options={{ name: t("Name"), [labelPrefix]: t("Label") }}
        onChange={(by) => change({ attribute: by === labelPrefix ? labelPrefix + lastKey : by })}
      />
      {key !== undefined && (
        <Input
          label={t("Label key")}
          name="node-label"
          list={`${id}-keys`}
          value={key}
          error={key ? undefined : t("Required")}
          onChange={typeKey}
        />
      )}
      <Input
        label={key === undefined ? t("Node names") : t("Label values")}
        name="node-values"
        list={`${id}-values`}
        value={typed}
        hint={t("One or more, separated by commas.")}
        error={values.length > 0 ? undefined : t("Required")}
        onChange={type}
      />
      <Suggestions id={`${id}-keys`} of={nodes.flatMap(({ labels }) => Object.keys(labels ?? {}))} />
      <Suggestions
        id={`${id}-values`}
        of={nodes.flatMap(({ name, labels }) => (key === undefined ? name : (labels?.[key] ?? [])))}
      />
    </>
  );
}

/** Edits the constraints and the workspace of the whole job. */
export function Placement({ spec: { constraints = [], workspace }, change, problemsOf }: SectionProps) {
  const add = () => change({ constraints: [...constraints, { attribute: "name", ...accepting("") }] });
  return (
    <Card title={t("Nodes and workspace")} actions={<button onClick={add}>{t("Add a node rule")}</button>}>
      <p class="item muted">
        <span class="wide">
          {constraints.length > 0
            ? t("Each task runs on a node that meets all these rules.")
            : t("Add a rule to choose nodes by name or label.")}
        </span>
      </p>
      {constraints.map((rule, i) => (
        <Item
          key={i}
          title={`${t("Node rule")} ${i + 1}`}
          problems={problemsOf(`constraint ${i}`)}
          onRemove={() => change({ constraints: removeAt(constraints, i) })}
        >
          {/* The key resets the typed text when a removal moves another rule here. */}
          <Rule
            key={constraints.length}
            rule={rule}
            change={(edit) => change({ constraints: replaceAt(constraints, i, edit) })}
          />
        </Item>
      ))}
      <Item title={t("Workspace")}>
        <div class="field wide">
          <Check
            label={t("Share a workspace between the tasks")}
            checked={workspace}
            onChange={(on) => change({ workspace: on || undefined })}
          />
          <small>{t("Each run gets an empty working directory on one node. Its tasks must run as the same user.")}</small>
        </div>
      </Item>
    </Card>
  );
}
