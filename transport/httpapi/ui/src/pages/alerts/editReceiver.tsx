// Edits a receiver. The request repeats the definition that the dialog has read, so that it keeps all other settings. The
// node puts the stored secrets in place of their masks, and refuses the request if the definition has changed meanwhile.

import { useEffect, useState } from "preact/hooks";
import { field, type Action } from "../../actions/ActionDialog";
import { Select } from "../../actions/fields";
import { ApiError, asApiError, get, send } from "../../api/client";
import type { Right } from "../../api/identity";
import type { Answer } from "../../api/query";
import type { ReceiverRevision, ReceiverSpec } from "../../api/schema";
import { Await } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { AttributeField, Destination, enteredAttributes } from "./destination";

function EventFields({ spec }: { spec: ReceiverSpec }) {
  const languages: [string, string][] = [
    ["en", "English"],
    ["zh", "中文"],
  ];
  const [language, setLanguage] = useState<string>(spec.language ?? "en");
  return (
    <>
      <AttributeField old={spec} name="on" label={t("Events")} hint={t("Separated by commas.")} />
      <Select
        name="language"
        label={t("Language of the messages")}
        options={languages}
        value={language}
        onChange={(event) => setLanguage(event.currentTarget.value)}
      />
    </>
  );
}

function Fields({ path }: { path: string }) {
  // It is read only once: a newer revision would hide a concurrent change.
  const [answer, setAnswer] = useState<Answer<ReceiverRevision>>({});
  useEffect(() => {
    get<ReceiverRevision>(path).then(
      (data) => setAnswer({ data }),
      (failure: unknown) => setAnswer({ error: asApiError(failure) }),
    );
  }, [path]);
  return (
    <Await of={answer}>
      {(opened) => (
        <>
          <input type="hidden" name="opened" value={JSON.stringify(opened)} />
          <p>{t("Other settings stay as they are. If a job file defines this receiver, applying that file undoes the edit.")}</p>
          <Destination kind={opened.spec.kind} old={opened.spec} />
          {!opened.spec.every && <EventFields spec={opened.spec} />}
        </>
      )}
    </Await>
  );
}

async function save(path: string, form: FormData): Promise<void> {
  if (!form.has("opened")) throw new ApiError(t("The receiver has not been loaded."));
  const { spec, revision } = JSON.parse(field(form, "opened")) as ReceiverRevision;
  const chosen = field(form, "language");
  const language = chosen && chosen !== (spec.language ?? "en") ? chosen : spec.language;
  await send("PUT", path, { revision, spec: { ...spec, ...enteredAttributes(form, spec), language } });
}

export const editReceiver = (name: string, path: string, requires: Right): Action => ({
  verb: t("Edit"),
  body: <Fields path={path} />,
  targets: [{ name, requires, perform: (form) => save(path, form) }],
});
