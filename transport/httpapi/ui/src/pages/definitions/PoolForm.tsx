import type { PutPool } from "../../api/schema";
import { Card } from "../../components/Page";
import { Input, Item, NumberInput } from "../../edit/fields";
import type { Editable, FormProps, Kind } from "../../edit/kind";
import { t } from "../../i18n/i18n";
import { poolPage } from "../../urls";

type Pool = Editable<PutPool>;

const Fields = ({ spec, change, stored }: FormProps<Pool>) => (
  <Card title={t("Pool")}>
    <Item title={t("Pool")}>
      <Input label={t("Name")} name="name" readOnly={!!stored} value={spec.name} onChange={(name) => change({ name })} />
      <NumberInput
        label={t("Limit")}
        name="limit"
        hint={t("The number of units. A task takes one, unless it asks for more.")}
        value={spec.limit}
        onChange={(limit) => change({ limit })}
      />
    </Item>
  </Card>
);

export const poolKind: Kind<Pool> = {
  name: "pool",
  title: (name) => (name ? t("Edit pool {name}", { name }) : t("New pool")),
  page: ({ name }) => poolPage(name),
  requires: () => ({ to: "administer" }),
  blank: () => ({ limit: 1 }),
  Fields,
  useResult: ({ name, limit }) => ({ finish: (form) => form, incomplete: name && limit ? "" : t("Enter a name and a limit.") }),
};
