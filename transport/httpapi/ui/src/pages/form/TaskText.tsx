import { Input, type InputProps } from "../../edit/fields";
import { t } from "../../i18n/i18n";
import { storedText } from "./templates";

/** Edits a string of a task that accepts references. */
export function TaskText<Value extends string | undefined>({
  script = false,
  error,
  ...input
}: InputProps<Value> & { script?: boolean }) {
  const unclosed = storedText(input.value ?? "", script) === undefined;
  return (
    <Input {...input} error={unclosed ? t("Close the reference with }, or write $${ for the characters themselves.") : error} />
  );
}
