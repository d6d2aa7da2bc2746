import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Diagnostic } from "../../api/schema";
import { Loading, Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import type { CodeView } from "./codeview";

interface Props {
  label: string;
  text: string;
  /** Without it the text can only be read. */
  onChange?: (text: string) => void;
  diagnostics?: Diagnostic[];
  /** Each new value puts the cursor there. */
  reveal?: { line: number; column: number };
}

/** A job file in CodeMirror, which is fetched when it is first needed. */
export function Editor({ label, text, onChange, diagnostics, reveal }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<CodeView | "failed">();
  const latest = useRef({ label, text, onChange });
  latest.current = { label, text, onChange };
  useEffect(() => {
    let made: CodeView | undefined;
    import("./codeview").then(
      ({ CodeView }) => {
        const { label, text, onChange } = latest.current;
        const changed = onChange && ((typed: string) => latest.current.onChange?.(typed));
        if (host.current) setView((made = new CodeView(host.current, label, text, changed)));
      },
      () => setView("failed"),
    );
    return () => made?.destroy();
  }, []);
  const ready = view === "failed" ? undefined : view;
  // At once: a frame later the editor may have had another key.
  useLayoutEffect(() => ready?.setText(text), [ready, text]);
  useEffect(() => ready?.mark(diagnostics ?? []), [ready, diagnostics]);
  useEffect(() => reveal && ready?.reveal(reveal), [ready, reveal]);
  return (
    <>
      {!view && <Loading />}
      {view === "failed" && <Notice tone="bad">{t("This part of the page could not be loaded. Reload it.")}</Notice>}
      <div class="editor" ref={host} hidden={!ready} />
    </>
  );
}
