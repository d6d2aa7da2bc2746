import { ApiError } from "../../api/client";
import { t } from "../../i18n/i18n";
import { decodeFile, maxFileBytes } from "./input";

/** The text of a file that a person has chosen. It throws an ApiError for what is too large or no text. */
export async function readFile(file: File): Promise<string> {
  if (file.size > maxFileBytes) throw new ApiError(t("{name} is larger than 16 MiB.", { name: file.name }));
  const text = decodeFile(new Uint8Array(await file.arrayBuffer()));
  if (text === undefined)
    throw new ApiError(t("{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.", { name: file.name }));
  return text;
}
