import { ActionButton } from "../../actions/ActionDialog";
import { useQuery } from "../../api/query";
import type { ReceiverList } from "../../api/schema";
import { Await, Card, Empty } from "../../components/Page";
import { Check, Checks, Item, useRestored } from "../../edit/fields";
import { t } from "../../i18n/i18n";
import { url } from "../../urls";
import { commonEvents } from "../alerts/events";
import { newReceiver } from "../alerts/newReceiver";
import { receives, subscribe } from "./spec";
import type { SectionProps } from "./types";

/** Shows the events that each receiver of the namespace gets from this job. */
export function Alerts({ spec, change, problemsOf }: SectionProps) {
  const answer = useQuery<ReceiverList>(url("/v1/receivers", { namespace: spec.namespace, per_page: 1000 }), { on: ["audit"] });
  const events = commonEvents();
  const restored = useRestored(spec.receivers, (blocks = []) =>
    answer.data?.items.map(({ spec: { name, on = [] } }) => {
      const block = blocks.find((one) => one.name === name) ?? {};
      return Object.keys(events).map((event) => receives(block, on, event));
    }),
  );
  const view = ({ items }: ReceiverList) => {
    const receivers = items.filter((receiver) => !receiver.spec.every); // the heartbeat gets no events
    if (receivers.length === 0) {
      return <Empty>{t("This namespace has no receivers.")}</Empty>;
    }
    return receivers.map(({ spec: { name, kind, on = [] }, accepts }) => {
      const offered = Object.entries(events).filter(([event]) => accepts?.includes(event) ?? true);
      const at = spec.receivers?.findIndex((block) => block.name === name) ?? -1;
      return (
        <Item key={name} title={name} problems={problemsOf(`receiver ${at}`)}>
          <Checks label={t("Notify {name} ({kind}) when:", { name, kind })}>
            {offered.map(([event, label]) => (
              <Check
                key={event}
                label={label}
                checked={receives(spec.receivers?.[at] ?? {}, on, event)}
                onChange={(wanted) => change({ receivers: restored(subscribe(spec.receivers, name, on, event, wanted)) })}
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
