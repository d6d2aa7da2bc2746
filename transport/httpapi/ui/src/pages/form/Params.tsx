import { Card, Empty } from "../../components/Page";
import { t } from "../../i18n/i18n";
import type { Param } from "./draft";
import { Check, Input, Item, Select, type SectionProps } from "./fields";
import { freeName, isParamNamed, removeAt, replaceAt } from "./spec";

function usage(name = ""): string | undefined {
  if (!/^\w+$/.test(name)) return undefined;
  return t("Scripts read it as {variable}.", { variable: `$ROTA_PARAM_${name.toUpperCase()}` });
}

export function Params({ spec, change, problemsOf }: SectionProps) {
  const { params = [] } = spec;
  const add = () => change({ params: [...params, { name: freeName("param", params), default: "" }] });
  const types = { "": t("Text"), number: t("Number"), bool: t("True or false") };
  return (
    <Card title={t("Parameters")} actions={<button onClick={add}>{t("Add a parameter")}</button>}>
      {params.length === 0 && <Empty>{t("A parameter is a value that you can set when you start the job.")}</Empty>}
      {params.map((param, i) => {
        const edit = (edit: Param) => change({ params: replaceAt(params, i, edit) });
        // A name that is being typed can equal that of another parameter for a moment.
        const fixed = isParamNamed(spec, param.name) && params.filter(({ name }) => name === param.name).length === 1;
        return (
          <Item
            key={i}
            title={`${t("Parameter")} ${i + 1}`}
            problems={problemsOf(`param ${i}`)}
            onRemove={fixed ? undefined : () => change({ params: removeAt(params, i) }, true)}
          >
            <Input
              label={t("Parameter name")}
              name="param"
              value={param.name}
              readOnly={fixed}
              hint={fixed ? t("A schedule or overlap_by uses it, so it can only be renamed as HCL.") : usage(param.name)}
              onChange={(name) => edit({ name })}
            />
            <Select
              label={t("Type")}
              name="type"
              value={param.type === "string" ? "" : (param.type ?? "")}
              options={types}
              onChange={(type) => edit({ type })}
            />
            {!param.required && (
              <Input
                label={t("Default value")}
                name="default"
                value={param.default}
                onChange={(typed) => edit({ default: typed })}
              />
            )}
            <Input
              label={t("Description")}
              name="param-description"
              wide
              value={param.description}
              onChange={(description) => edit({ description })}
            />
            <Check
              label={t("Required")}
              checked={param.required}
              onChange={(required) => edit({ required, default: required ? undefined : "" })}
            />
            <Check
              label={t("Sensitive: seal and mask its value")}
              checked={param.sensitive}
              onChange={(sensitive) => edit({ sensitive })}
            />
          </Item>
        );
      })}
    </Card>
  );
}
