import { denial, type Right } from "../api/identity";
import { Icon } from "../components/Icon";
import { t } from "../i18n/i18n";
import { url } from "../urls";
import type { KindName } from "./kind";

interface Props {
  /** The object, such as { pool: "db" }, or the kind of a new one, such as { new: "pool" }. */
  of: Partial<Record<KindName | "new", string>>;
  requires: Right;
  label?: string;
  /** Leaves out the icon. */
  plain?: boolean;
}

/** A link to the editor. There is none for a caller who could not save. */
export function EditLink({ of, requires, label = t("Edit"), plain }: Props) {
  if (denial(requires)) return null;
  return (
    <a class="button" href={url("/ui/edit", of)}>
      {!plain && <Icon name={of.new ? "plus" : "edit"} />}
      {label}
    </a>
  );
}
