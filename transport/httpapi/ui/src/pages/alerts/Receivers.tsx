import { ActionButton, type Action } from "../../actions/ActionDialog";
import { ApiError, send } from "../../api/client";
import type { Notification, Receiver, ReceiverTest } from "../../api/schema";
import { Badge } from "../../components/Badge";
import { FixedFilter } from "../../components/Filters";
import { PastJobLink } from "../../components/Links";
import { Card, Page } from "../../components/Page";
import { PagedTable, usePagedList } from "../../components/paging";
import type { Column } from "../../components/Table";
import { Time } from "../../components/Time";
import { Words } from "../../components/Words";
import { EditLink } from "../../edit/EditLink";
import { count, t, word } from "../../i18n/i18n";
import { param } from "../../router";
import { jobId, jobLabel, url } from "../../urls";
import { actionColumn, Name, namespaceFilter, NamespaceFilter } from "../lists";
import { newReceiver } from "./newReceiver";
import { receiverKind } from "./ReceiverForm";

const idOf = ({ spec: { namespace = "default", name } }: Receiver) => jobId({ namespace, name });

function actionsOf(receiver: Receiver): Action[] {
  const { namespace, name } = receiver.spec;
  const path = (below = "") => url(`/v1/receivers/${encodeURIComponent(name)}${below}`, { namespace });
  const label = jobLabel(idOf(receiver));
  const test = async () => {
    const { delivered, error = "" } = await send<ReceiverTest>("POST", path("/test"));
    if (!delivered) throw new ApiError(t("The test message was not delivered: {error}", { error }));
  };
  return [
    {
      verb: t("Test"),
      body: <p>{t("Sends a test message to {to}.", { to: receiver.to })}</p>,
      targets: [{ name: label, requires: { to: "operate", namespace }, perform: test }],
    },
    {
      verb: t("Delete"),
      dangerous: true,
      body: <p>{t("The receiver gets no more notifications. It cannot be deleted while a job names it.")}</p>,
      targets: [{ name: label, requires: receiverKind.requires(receiver.spec), perform: () => send("DELETE", path()) }],
    },
  ];
}

const editLink = (receiver: Receiver) => (
  <EditLink of={{ receiver: idOf(receiver) }} requires={receiverKind.requires(receiver.spec)} plain />
);

const stateOf = ({ failures, withheld, messages }: Receiver) =>
  failures ? "failing" : withheld ? "withheld" : messages > 0 ? "ok" : "unused";

const receiverColumns = (): Column<Receiver>[] => [
  { title: t("Name"), share: 16, cell: (receiver) => <Name id={idOf(receiver)} /> },
  { title: t("State"), width: 110, cell: (receiver) => <Badge state={stateOf(receiver)} /> },
  {
    title: t("Destination or error"),
    cell: ({ spec, to, failures, last_error: error, withheld }) => (
      <Words text={failures ? error : (withheld ?? `${spec.kind} · ${to}`)} />
    ),
  },
  { title: t("Waiting"), width: 80, show: "minor", cell: ({ pending }) => count(pending) },
  { title: t("Last delivery"), width: 180, show: "minor", cell: (receiver) => <Time at={receiver.sent_at} /> },
  { title: t("Jobs"), width: 80, show: "wide", cell: ({ jobs }) => count(jobs) },
  { ...actionColumn(actionsOf, editLink), width: 210 },
];

const notificationColumns = (): Column<Notification>[] => [
  { title: t("Time"), width: 180, show: "minor", cell: (row) => <Time at={row.occurred_at} /> },
  { title: t("Subject"), share: 16, cell: (row) => (row.job ? <PastJobLink id={jobId(row)} /> : <Words text={row.subject} />) },
  { title: t("State"), width: 110, cell: (row) => <Badge state={row.status} /> },
  { title: t("Event"), width: 100, show: "minor", cell: (row) => <Words text={word(row.event)} /> },
  { title: t("Receiver"), share: 14, cell: (row) => <Words text={row.receiver ?? row.to} /> },
  { title: t("Last error"), cell: (row) => <Words text={row.last_error} /> },
  {
    title: t("Next attempt"),
    width: 180,
    show: "wide",
    cell: (row) => <Time at={row.status === "pending" ? row.next_at : null} />,
  },
];

export function Receivers() {
  const fresh = { on: ["notification", "audit"] };
  const receivers = usePagedList<Receiver>("/v1/receivers", { ...namespaceFilter(), name: param("name") }, fresh);
  const notifications = usePagedList<Notification>("/v1/notifications", namespaceFilter(), fresh, "notifications");
  return (
    <Page title={t("Receivers")} actions={<ActionButton primary action={newReceiver()} />}>
      <p class="description">
        {t("Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.")}
      </p>
      <NamespaceFilter>
        <FixedFilter name="name" label={t("Name")} />
      </NamespaceFilter>
      <PagedTable
        label={t("Receivers")}
        list={receivers}
        columns={receiverColumns()}
        keyOf={idOf}
        empty={param("name") ? t("This receiver does not exist. It may have been deleted.") : t("There are no receivers.")}
      />
      <Card title={t("Undelivered notifications")}>
        <PagedTable
          label={t("Undelivered notifications")}
          list={notifications}
          columns={notificationColumns()}
          keyOf={({ seq }) => String(seq)}
          empty={t("There are no undelivered notifications.")}
        />
      </Card>
    </Page>
  );
}
