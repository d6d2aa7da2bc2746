import { useQuery } from "../../api/query";
import type { VersionSource } from "../../api/schema";
import { Choice } from "../../components/Choice";
import { Await, Card, Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { navigate, numberParam, param, withParams } from "../../router";
import { jobApi } from "../../urls";
import { Editor } from "../apply/Editor";
import type { TabProps } from "./Job";

/** A version as it was applied, or as what runs. */
export function Source({ id }: TabProps) {
  const form = param("form") === "json" ? "json" : "hcl";
  const answer = useQuery<VersionSource>(jobApi(id, "/source", { version: numberParam("version") || null, form }), {
    on: ["job"],
    job: id,
  });
  const source = answer.data;
  const forms = [
    ["hcl", t("Original source")],
    ["json", t("Effective settings")],
  ] as const;
  return (
    <Card
      title={
        source
          ? [t("Version {version}", { version: String(source.version) }), source.file].filter(Boolean).join(" · ")
          : t("Source")
      }
      actions={
        <Choice label={t("Source")} value={form} options={forms} onChange={(chosen) => navigate(withParams({ form: chosen }))} />
      }
      class="source"
    >
      <Await of={answer}>
        {({ text, verified }) => (
          <>
            {!verified && (
              <Notice tone="info">
                {t(
                  "This source does not define the job by itself, for example because it uses variables or a default has changed.",
                )}
              </Notice>
            )}
            <Editor label={t("Source")} text={text} />
          </>
        )}
      </Await>
    </Card>
  );
}
