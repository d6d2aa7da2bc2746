import { Card, Empty } from "../../components/Page";
import { Check, Input, Item, Select, useRestored } from "../../edit/fields";
import { removeAt, replaceAt } from "../../edit/lists";
import { t } from "../../i18n/i18n";
import { freeName, isParamNamed, parking } from "./spec";
import type { Param, SectionProps } from "./types";

function usage(name = ""): string | undefined {
  if (!/^\w+$/.test(name)) return undefined;
  return t("Scripts read it as {variable}.", { variable: `$ROTA_PARAM_${name.toUpperCase()}` });
}

/** `fixed` is true if other settings refer to the parameter by its name. */
function Fields({ param, fixed, change }: { param: Param; fixed: boolean; change: (change: Param) => void }) {
  const types = { string: t("Text"), number: t("Number"), bool: t("True or false") };
  const restoredType = useRestored(param.type, (type = "string") => type);
  const restoredNeed = useRestored<Param>({ required: param.required, default: param.default }, (one) => [
    !!one.required,
    one.default ?? "",
  ]);
  const require = (required: boolean) => {
    const next = parking(param, { default: !required });
    change({ ...next, ...restoredNeed({ required, default: required ? undefined : (next.default ?? "") }) });
  };
  return (
    <>
      <Input
        label={t("Parameter name")}
        name="param"
        value={param.name}
        readOnly={fixed}
        hint={fixed ? t("A schedule or overlap_by uses it, so it can only be renamed as HCL.") : usage(param.name)}
        onChange={(name) => change({ name })}
      />
      <Select
        label={t("Type")}
        name="type"
        value={param.type ?? "string"}
        options={types}
        onChange={(type) => change({ type: restoredType(type) })}
      />
      {!param.required && (
        <Input label={t("Default value")} name="default" value={param.default} onChange={(typed) => change({ default: typed })} />
      )}
      <Input
        label={t("Description")}
        name="param-description"
        wide
        value={param.description}
        onChange={(description) => change({ description })}
      />
      <Check label={t("Required")} checked={param.required} onChange={require} />
      <Check
        label={t("Sensitive: seal and mask its value")}
        checked={param.sensitive}
        onChange={(on) => change({ sensitive: on || undefined })}
      />
    </>
  );
}

export function Params({ spec, change, problemsOf }: SectionProps) {
  const { params = [] } = spec;
  const add = () => change({ params: [...params, { name: freeName("param", params), default: "" }] });
  return (
    <Card title={t("Parameters")} actions={<button onClick={add}>{t("Add a parameter")}</button>}>
      {params.length === 0 && <Empty>{t("A parameter is a value that you can set when you start the job.")}</Empty>}
      {params.map((param, i) => {
        // A name that is being typed can equal that of another parameter for a moment.
        const fixed = isParamNamed(spec, param.name) && params.filter(({ name }) => name === param.name).length === 1;
        return (
          <Item
            key={i}
            title={`${t("Parameter")} ${i + 1}`}
            problems={problemsOf(`param ${i}`)}
            onRemove={fixed ? undefined : () => change({ params: removeAt(params, i) }, true)}
          >
            <Fields param={param} fixed={fixed} change={(edit) => change({ params: replaceAt(params, i, edit) })} />
          </Item>
        );
      })}
    </Card>
  );
}
