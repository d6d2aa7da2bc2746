import type { SpecChange } from "../api/schema";
import { t } from "../i18n/i18n";

const maxShown = 500;

const valueText = (value: unknown) => (value === undefined ? "" : JSON.stringify(value));

/** What differs between two versions of a job, attribute by attribute. */
export function Changes({ changes }: { changes: SpecChange[] }) {
  return (
    <table class="changes" aria-label={t("Changes")}>
      <thead>
        <tr>
          <th scope="col">{t("Attribute")}</th>
          <th scope="col">{t("Before")}</th>
          <th scope="col">{t("After")}</th>
        </tr>
      </thead>
      <tbody>
        {changes.slice(0, maxShown).map((change) => (
          <tr key={change.path}>
            <th scope="row">{change.path}</th>
            <td class={change.old === undefined ? "" : "removed"}>{valueText(change.old)}</td>
            <td class={change.new === undefined ? "" : "added"}>{valueText(change.new)}</td>
          </tr>
        ))}
        {changes.length > maxShown && (
          <tr>
            <td colSpan={3}>{t("and {n} more", { n: changes.length - maxShown })}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
