import { useState } from "preact/hooks";
import { Check, Input, useRestored } from "../../edit/fields";
import { removeAt, replaceAt } from "../../edit/lists";
import { t } from "../../i18n/i18n";
import type { TaskProps } from "./Tasks";
import { TaskText } from "./TaskText";

/** A variable. If `secret` is set, `value` is the name of a secret. */
interface Row {
  name: string;
  value: string;
  secret: boolean;
  /** Identifies the row's inputs when rows are removed. */
  key: number;
}

const secretName = /^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;

function rowOf([name, value]: [string, string], key: number): Row {
  const secret = /^\$\{secrets\.([^}]+)\}$/.exec(value)?.[1];
  return { name, value: secret ?? value, secret: secret !== undefined, key };
}

/** Edits the environment variables of a task. An empty row is ignored. */
export function Environment({ task, change }: TaskProps) {
  const [rows, setRows] = useState(() => Object.entries(task.env ?? {}).map(rowOf));
  const restored = useRestored(task.env, (env = {}) => env);
  const update = (next: Row[]) => {
    setRows(next);
    const named = next.filter(({ name, value, secret }) => name && (!secret || secretName.test(value)));
    const env = Object.fromEntries(named.map(({ name, value, secret }) => [name, secret ? `\${secrets.${value}}` : value]));
    change({ env: restored(env) });
  };
  const add = () => setRows([...rows, { name: "", value: "", secret: false, key: (rows.at(-1)?.key ?? 0) + 1 }]);
  return (
    <>
      {rows.map(({ name, value, secret, key }, i) => {
        const edit = (edit: Partial<Row>) => update(replaceAt(rows, i, edit));
        const Value = secret ? Input : TaskText;
        const badName = name ? rows.slice(0, i).some((earlier) => earlier.name === name) : value !== "";
        const badSecret = secret && name !== "" && !secretName.test(value);
        return (
          <div key={key} class="wide row">
            <Input
              label={t("Variable")}
              name="env"
              value={name}
              error={badName ? t("Each variable needs its own name.") : undefined}
              onChange={(name) => edit({ name })}
            />
            <Value
              label={secret ? t("Name of the secret") : t("Value")}
              name="env-value"
              value={value}
              error={badSecret ? t("Enter the name of a secret.") : undefined}
              onChange={(value) => edit({ value })}
            />
            <Check label={t("From a secret")} checked={secret} onChange={(secret) => edit({ secret })} />
            <button class="link" onClick={() => update(removeAt(rows, i))}>
              {t("Remove")}
            </button>
          </div>
        );
      })}
      <p class="wide">
        <button class="link" onClick={add}>
          {t("Add an environment variable")}
        </button>
      </p>
    </>
  );
}
