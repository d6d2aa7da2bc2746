import type { ComponentChildren } from "preact";
import type { SpecChange } from "../api/schema";
import { t } from "../i18n/i18n";
import { difference } from "./difference";

const maxShown = 500;

/** Describes a change in a sentence, with the values highlighted. */
function Sentence({ change }: { change: SpecChange }) {
  const { kind, old, now } = difference(change);
  const names = { old: "{old}", new: "{new}" };
  const sentences = {
    set: t("is set to {new}", names),
    unset: t("is no longer set; it was {old}", names),
    changed: t("changes from {old} to {new}", names),
    secret: t("has a new secret value"),
    items: !old ? t("gains {new}", names) : !now ? t("loses {old}", names) : t("gains {new} and loses {old}", names),
  };
  const values: Record<string, ComponentChildren> = {
    "{old}": <del class="removed">{old}</del>,
    "{new}": <ins class="added">{now}</ins>,
  };
  return <>{sentences[kind].split(/(\{old\}|\{new\})/).map((part, i) => (i % 2 ? values[part] : part))}</>;
}

/** What differs between two versions of an object, attribute by attribute. */
export function Changes({ changes }: { changes: SpecChange[] }) {
  return (
    <ul class="changes" aria-label={t("Changes")}>
      {changes.slice(0, maxShown).map((change) => (
        <li key={change.path}>
          <code>{difference(change).path}</code> <Sentence change={change} />
        </li>
      ))}
      {changes.length > maxShown && <li>{t("and {n} more", { n: changes.length - maxShown })}</li>}
    </ul>
  );
}
