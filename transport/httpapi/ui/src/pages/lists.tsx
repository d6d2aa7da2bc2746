// Parts that the pages of secrets, tokens, receivers and silences share.

import { ActionButton, type Action } from "../actions/ActionDialog";
import { Field } from "../actions/fields";
import { ownNamespace } from "../api/identity";
import { chosenNamespace, Filters, NamespacePicker } from "../components/Filters";
import { JobName } from "../components/Links";
import { Unseen, type Column } from "../components/Table";
import { t } from "../i18n/i18n";
import type { ComponentChildren } from "preact";

export const NamespaceFilter = ({ children }: { children?: ComponentChildren }) => (
  <Filters>
    <NamespacePicker />
    {children}
  </Filters>
);

/** The choice of NamespaceFilter, as a parameter of the API. */
export const namespaceFilter = () => ({ namespace: chosenNamespace() || "*" });

export const NamespaceField = () => (
  <Field name="namespace" label={t("Namespace")} defaultValue={chosenNamespace() || ownNamespace()} required />
);

/** A name, which may be preceded by its namespace and a slash. */
export const Name = ({ id }: { id: string }) => (
  <strong class="name" title={id}>
    <JobName id={id} />
  </strong>
);

/** The last column of a table, with the buttons of each row. `first` precedes the buttons. */
export const actionColumn = <T,>(actionsOf: (row: T) => Action[], first?: (row: T) => ComponentChildren): Column<T> => ({
  title: t("Actions"),
  head: <Unseen>{t("Actions")}</Unseen>,
  width: 180,
  cell: (row) => (
    <span class="row-actions">
      {first?.(row)}
      {actionsOf(row).map((action) => (
        <ActionButton key={action.verb} action={action} />
      ))}
    </span>
  ),
});
