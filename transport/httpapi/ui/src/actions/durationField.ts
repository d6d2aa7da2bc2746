import { ApiError } from "../api/client";
import { t } from "../i18n/i18n";
import { apiDuration } from "../time/typedDuration";
import { optionalField } from "./fields";

/** The duration in a field, or undefined if the field is empty. Any other value causes an error that shows the example. */
export function durationField(form: FormData, name: string, example: string): string | undefined {
  const value = optionalField(form, name);
  const duration = value && apiDuration(value);
  if (!value || duration) return duration;
  throw new ApiError(
    t("{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.", { value, example }),
  );
}
