import { useQuery } from "../api/query";
import type { Node, NodeList } from "../api/schema";
import { Icon } from "../components/Icon";
import { t } from "../i18n/i18n";
import { leader, newLeader, reachable, status } from "../live/live";
import { address } from "../router";
import { now } from "../time/clock";
import { durationText } from "../time/format";
import { second } from "../time/wallclock";

function NodeLost({ nodes }: { nodes: Node[] }) {
  const { node = location.host, contactAt } = status.value;
  const age = now.value && Math.max(1, Math.round((Date.now() - contactAt) / second)) * second;
  const others = nodes.filter((other) => other.name !== node && other.status !== "left" && other.status !== "down");
  return (
    <div class="banner bad" data-banner="node-lost">
      <Icon name="alert" />
      <strong>{t("Node {node} is not responding.", { node })}</strong>
      <span aria-live="off">{t("The data shown is {age} old.", { age: durationText(age) })}</span>
      {others.length > 0 && <span>{t("Open this view on:")}</span>}
      {others.slice(0, 10).map((other) => (
        <a key={other.id} href={`${location.protocol}//${other.http}${address.value}`}>
          {other.name}
        </a>
      ))}
    </div>
  );
}

/** Says across all views when the node or the leader is lost. */
export function Banner() {
  // Read while the node answers: afterwards there is no way to learn where the others are.
  const nodes = useQuery<NodeList>("/v1/nodes?role=server", { on: ["node"], every: 3000 });
  return (
    <div class="banners" role="alert">
      {!reachable.value ? (
        <NodeLost nodes={nodes.data?.items ?? []} />
      ) : leader.value === null ? (
        <div class="banner warn" data-banner="no-leader">
          <Icon name="alert" />
          <strong>{t("The cluster has no leader.")}</strong>
          <span>{t("This node's data may be out of date. Changes are disabled until a leader is elected.")}</span>
          <a href="/ui/nodes">{t("If this continues, check whether most voting nodes are down.")}</a>
        </div>
      ) : (
        newLeader.value && (
          <div class="banner info" data-banner="new-leader">
            <Icon name="events" />
            <strong>{t("The leader has changed to {node}.", { node: newLeader.value })}</strong>
          </div>
        )
      )}
    </div>
  );
}
