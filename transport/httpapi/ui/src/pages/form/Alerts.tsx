import { ActionButton } from "../../actions/ActionDialog";
import { useQuery } from "../../api/query";
import type { ReceiverList } from "../../api/schema";
import { Await, Card, Empty } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { url } from "../../urls";
import { newReceiver } from "../alerts/newReceiver";
import { Check, Checks, Item, type SectionProps } from "./fields";
import { receives, subscribe } from "./spec";

/** Shows the events that each receiver of the namespace gets from this job. */
export function Alerts({ spec, change, problemsOf }: SectionProps) {
  const answer = useQuery<ReceiverList>(url("/v1/receivers", { namespace: spec.namespace, per_page: 1000 }), { on: ["audit"] });
  const events = {
    failure: t("A run fails"),
    recovered: t("The job recovers"),
    missed: t("A run is missed"),
    late: t("A run is late"),
    success: t("A run succeeds"),
  };
  const view = ({ items }: ReceiverList) => {
    const receivers = items.filter((receiver) => !receiver.spec.every); // the heartbeat gets no events
    if (receivers.length === 0) {
      return <Empty>{t("This namespace has no receivers.")}</Empty>;
    }
    return receivers.map(({ spec: { name, kind, on = [] } }) => {
      const at = spec.receivers?.findIndex((block) => block.name === name) ?? -1;
      return (
        <Item key={name} title={name} problems={problemsOf(`receiver ${at}`)}>
          <Checks label={t("Notify {name} ({kind}) when:", { name, kind })}>
            {Object.entries(events).map(([event, label]) => (
              <Check
                key={event}
                label={label}
                checked={receives(spec.receivers?.[at] ?? {}, on, event)}
                onChange={(wanted) => change({ receivers: subscribe(spec.receivers, name, on, event, wanted) })}
              />
            ))}
          </Checks>
        </Item>
      );
    });
  };
  return (
    <Card title={t("Alerts")} actions={<ActionButton action={newReceiver(spec.namespace)} />}>
      <Await of={answer}>{view}</Await>
    </Card>
  );
}
