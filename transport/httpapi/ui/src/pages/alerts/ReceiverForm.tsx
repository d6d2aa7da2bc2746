import { useState } from "preact/hooks";
import type { ReceiverSpec } from "../../api/schema";
import { Card, Notice } from "../../components/Page";
import { Check, CheckList, Input, Item, ListInput, NameFields, Select, useRestored } from "../../edit/fields";
import type { Editable, FormProps, Kind } from "../../edit/kind";
import { mask } from "../../edit/objects";
import { t } from "../../i18n/i18n";
import { url } from "../../urls";
import { destinationOf, valueOf, type Attribute } from "./destination";
import { allEvents } from "./events";

/** `onlyAdded` is set while the person has chosen that the receiver gets only the events that jobs add. */
type Receiver = Editable<ReceiverSpec> & { onlyAdded?: boolean };

function DestinationField({ of, spec, change, stored }: FormProps<Receiver> & { of: Attribute }) {
  const { name, label, required, masked, placeholder } = of;
  const value = spec[name];
  const [typed, setTyped] = useState(typeof value === "string" && value !== mask ? value : "");
  if (name === "to") return <ListInput label={label} name={name} wide value={spec.to} onChange={(to) => change({ to })} />;
  const isStored = stored?.content.receivers?.[0]?.[name] === mask;
  const type = (text: string) => {
    setTyped(text);
    change({ [name]: valueOf(name, text) || (isStored ? mask : undefined) });
  };
  return (
    <>
      <Input
        label={label}
        name={name}
        wide={name === "url"}
        masked={masked && !typed.startsWith("${")}
        placeholder={placeholder}
        hint={value === mask ? t("Leave empty to keep the stored value.") : undefined}
        value={typed}
        onChange={type}
      />
      {isStored && !required && !typed && (
        <Check
          label={t("Remove the stored value")}
          checked={!value}
          onChange={(on) => change({ [name]: on ? undefined : mask })}
        />
      )}
    </>
  );
}

function Events({ spec, change, stored }: FormProps<Receiver>) {
  const offered = new Set([...(stored?.accepts ?? Object.keys(allEvents())), ...(spec.on ?? [])]);
  const restored = useRestored(spec.language, (language = "en") => language);
  return (
    <Card title={t("Events")}>
      <Item title={t("Events")}>
        <div class="wide">
          <Check
            label={t("Send only the events that jobs add")}
            checked={spec.onlyAdded}
            onChange={(onlyAdded) => change({ onlyAdded })}
          />
        </div>
        {!spec.onlyAdded && (
          <CheckList
            label={t("Send a message when:")}
            options={Object.entries(allEvents()).filter(([event]) => offered.has(event))}
            value={spec.on}
            onChange={(on) => change({ on })}
          />
        )}
        <Select
          label={t("Language of the messages")}
          name="language"
          value={spec.language ?? "en"}
          options={{ en: "English", zh: "中文" }}
          onChange={(language) => change({ language: restored(language) })}
        />
      </Item>
    </Card>
  );
}

const Fields = (props: FormProps<Receiver>) => (
  <>
    <Notice tone="info">{t("If a job file defines this receiver, applying that file undoes the edit.")}</Notice>
    <Card title={t("Destination")}>
      <Item title={t("Destination")}>
        <NameFields {...props} />
        {destinationOf(props.spec.kind).map((attribute) => (
          <DestinationField key={attribute.name} {...props} of={attribute} />
        ))}
      </Item>
    </Card>
    {!props.spec.every && <Events {...props} />}
  </>
);

export const receiverKind: Kind<Receiver> = {
  name: "receiver",
  title: (name) => t("Edit receiver {name}", { name }),
  page: ({ namespace }) => url("/ui/receivers", { ns: namespace }),
  requires: ({ namespace, every, all_namespaces: all }) => (every || all ? { to: "administer" } : { to: "apply", namespace }),
  blank: () => ({}),
  Fields,
  toForm: (spec) => ({ ...spec, onlyAdded: !spec.on?.length }),
  useResult: ({ on, onlyAdded }) => ({
    finish: ({ onlyAdded, ...spec }) => (onlyAdded ? { ...spec, on: [] } : spec),
    incomplete: onlyAdded || on?.length ? "" : t("Choose at least one event, or send only the events that jobs add."),
  }),
  hasSecrets: true,
};
