import { ApiError } from "../api/client";
import { t } from "../i18n/i18n";
import { optionalField } from "./fields";

const duration = /^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;

/** The duration in a field, or undefined if the field is empty. Any other value causes an error that shows the example. */
export function durationField(form: FormData, name: string, example: string): string | undefined {
  const value = optionalField(form, name);
  if (!value || duration.test(value)) return value;
  throw new ApiError(
    t("{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.", { value, example }),
  );
}
