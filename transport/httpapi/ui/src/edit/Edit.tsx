import { owner } from "../api/owner";
import { Loading, Page } from "../components/Page";
import { toast } from "../components/Toasts";
import { t } from "../i18n/i18n";
import { receiverKind } from "../pages/alerts/ReceiverForm";
import { calendarKind } from "../pages/definitions/CalendarForm";
import { poolKind } from "../pages/definitions/PoolForm";
import { jobKind } from "../pages/form/JobForm";
import { OriginNotice } from "../pages/form/OriginNotice";
import { param, withParams } from "../router";
import { jobLabel } from "../urls";
import { Editor } from "./Editor";
import { invalidInputs } from "./fields";
import type { Kind, Named } from "./kind";
import { keyOf } from "./objects";

/** A value that an input has not accepted is not part of the draft, so it would be lost in the other view. */
function stayIfInvalid(event: MouseEvent): void {
  if (invalidInputs.value === 0) return;
  event.preventDefault();
  toast(t("Correct the marked fields."));
}

function EditPage<Spec extends Named>({ kind }: { kind: Kind<Spec> }) {
  const id = param(kind.name);
  const asText = param("view") === "hcl";
  const otherView = (
    <a class="button" href={withParams({ view: asText ? "" : "hcl" })} onClick={stayIfInvalid}>
      {asText ? t("Use the form") : t("Edit as HCL")}
    </a>
  );
  return (
    <Page title={kind.title(jobLabel(id))} actions={otherView} fill={asText}>
      {kind.name === "job" && <OriginNotice job={id} form={!asText} />}
      {owner.value ? (
        <Editor
          key={[owner.value, kind.name, id].join()}
          kind={kind}
          edited={id ? keyOf(kind.name, id) : undefined}
          asText={asText}
        />
      ) : (
        <Loading />
      )}
    </Page>
  );
}

/** Edits the `job`, `receiver`, `pool` or `calendar` in the address, or creates an object of the kind `new`, by default a job. */
export function Edit() {
  const isAbout = (kind: string) => param(kind) !== "" || param("new") === kind;
  if (param("receiver")) return <EditPage kind={receiverKind} />;
  if (isAbout("pool")) return <EditPage kind={poolKind} />;
  if (isAbout("calendar")) return <EditPage kind={calendarKind} />;
  return <EditPage kind={jobKind} />;
}
