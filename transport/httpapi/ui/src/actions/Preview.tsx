import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { asApiError } from "../api/client";
import { Notice } from "../components/Page";
import { t } from "../i18n/i18n";

/** Milliseconds without typing after which a changed form is previewed. */
const typingPause = 250;

/** Shows why a dry run was refused. */
export const refusalOf = (error: unknown) => <Notice tone="warn">{asApiError(error).message}</Notice>;

/** Shows a dry run of the form that contains it, and repeats the dry run when a field changes. */
export function Preview({ dryRun }: { dryRun: (form: FormData) => Promise<ComponentChildren> }) {
  const element = useRef<HTMLDivElement>(null);
  const [shown, setShown] = useState<ComponentChildren>();
  const [busy, setBusy] = useState(true);
  useEffect(() => {
    const form = element.current?.closest("form");
    if (!form) return;
    let [timer, latest] = [0, 0];
    const load = async () => {
      const request = latest;
      const result = !form.checkValidity()
        ? t("Fill in the required fields to see a preview.")
        : await dryRun(new FormData(form)).catch(refusalOf);
      if (request !== latest) return;
      setShown(result);
      setBusy(false);
    };
    const onInput = () => {
      latest++;
      setBusy(true);
      clearTimeout(timer);
      timer = setTimeout(() => void load(), typingPause);
    };
    void load();
    form.addEventListener("input", onInput);
    return () => {
      clearTimeout(timer);
      form.removeEventListener("input", onInput);
    };
  }, [dryRun]);
  // The effect of an answer appears below its question.
  useEffect(() => {
    if (element.current?.querySelector(".question input:checked") && element.current.contains(document.activeElement))
      element.current.scrollIntoView({ block: "nearest" });
  }, [shown]);
  return (
    <div class="preview" ref={element} aria-live="polite" aria-busy={busy}>
      <h3>{t("Preview")}</h3>
      {shown}
    </div>
  );
}
