// Turns the files of another scheduler into a job file for the editor. It changes nothing in the cluster.

import { useRef, useState } from "preact/hooks";
import { field } from "../../actions/ActionDialog";
import { Field, Select } from "../../actions/fields";
import { ApiError, asApiError, send } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Imported, ImportNote, JobFile, NodeList } from "../../api/schema";
import { Dialog } from "../../components/Dialog";
import { Notice } from "../../components/Page";
import { t } from "../../i18n/i18n";
import { url } from "../../urls";
import { readFile } from "./readFile";

const formats = {
  crontab: "crontab",
  systemd: "systemd",
  dkron: "Dkron",
  nomad: "Nomad",
  "xxl-job": "XXL-JOB",
  cronicle: "Cronicle",
  kubernetes: "Kubernetes",
};

/** The entries of these formats belong to one machine. */
const ofMachine = (format: string) => format === "crontab" || format === "systemd";

/** No node has this name. */
const anyNode = "*";

interface Result {
  name: string;
  text: string;
  notes: ImportNote[];
}

async function convert(form: FormData, chosen: JobFile[]): Promise<Result> {
  const names = ["format", "node", "timezone", "user", "smtp", "kind", "cron"];
  const { format = "", node, ...options } = Object.fromEntries(names.map((name) => [name, field(form, name).trim()]));
  const text = field(form, "text");
  const files = text.trim() ? [...chosen, { name: format, text }] : chosen;
  const place = node === anyNode ? { anywhere: true } : { node };
  const { parts, notes } = await send<Imported>("POST", "/v1/import", { format, files, ...place, ...options });
  if (parts.length > 1) throw new ApiError(t("These jobs do not fit into one file. Import fewer, or use rota import --out."));
  return { name: `${format}.hcl`, text: parts[0] ?? "", notes };
}

/** Offers all nodes, or a search if there are more than fit on one page. */
function NodeChoice() {
  const [text, setText] = useState("");
  const list = useQuery<NodeList>(url("/v1/nodes", { q: text.trim() })).data;
  const names = (list?.items ?? []).filter(({ status }) => status !== "left").map(({ name }): [string, string] => [name, name]);
  const [searches, setSearches] = useState(false);
  if (list?.next_page_token && !searches) setSearches(true);
  return (
    <>
      {searches && (
        <Field label={t("Filter by name")} type="search" value={text} onInput={(event) => setText(event.currentTarget.value)} />
      )}
      <Select key={names.join()} name="node" label={t("Node")} options={[...names, [anyNode, t("Any node")]]} />
    </>
  );
}

/** What the files do not say themselves. */
function Options({ format }: { format: string }) {
  return (
    <>
      {ofMachine(format) && <NodeChoice />}
      <Field label={t("Time zone")} name="timezone" placeholder="UTC" />
      <Field label={t("Default user")} name="user" />
      <Field label={t("Mail server")} name="smtp" placeholder="localhost:25" />
      {format === "crontab" && (
        <>
          <Select
            name="kind"
            label={t("Crontab type")}
            options={[
              ["", t("Detect automatically")],
              ["user", t("User crontab")],
              ["system", t("System crontab")],
              ["anacron", "anacron"],
            ]}
          />
          <Select
            name="cron"
            label={t("Cron implementation")}
            options={[
              ["", t("Unknown")],
              ["debian", "Debian"],
              ["cronie", "cronie"],
            ]}
          />
        </>
      )}
    </>
  );
}

export function ImportDialog({ onImported, onClose }: { onImported: (result: Result) => void; onClose: () => void }) {
  const [format, setFormat] = useState("crontab");
  const [files, setFiles] = useState<JobFile[]>([]);
  const [pasted, setPasted] = useState(false);
  const [state, setState] = useState<{ busy?: boolean; error?: string }>({});
  const chooser = useRef<HTMLInputElement>(null);
  const fail = (failure: unknown) => setState({ error: asApiError(failure).message });
  const take = (list?: FileList | null) => {
    setState({});
    Promise.all(Array.from(list ?? [], async (file) => ({ name: file.name, text: await readFile(file) }))).then(
      (read) => setFiles((old) => [...old.filter(({ name }) => !read.some((file) => file.name === name)), ...read]),
      fail,
    );
  };
  const drop = (event: DragEvent) => {
    if (!event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    if (event.type === "drop") take(event.dataTransfer.files);
  };
  const submit = (event: Event & { currentTarget: HTMLFormElement }) => {
    event.preventDefault();
    setState({ busy: true });
    convert(new FormData(event.currentTarget), files).then(onImported).then(onClose, fail);
  };
  return (
    <Dialog wide title={t("Import from another scheduler")} onClose={onClose}>
      <form class="import" onSubmit={submit} onDragOver={drop} onDrop={drop}>
        <div class="options">
          <Select
            name="format"
            label={t("Format")}
            options={Object.entries(formats)}
            value={format}
            onChange={(event) => setFormat(event.currentTarget.value)}
          />
          <Options format={format} />
        </div>
        <label class="field">
          {t("Paste the text, or drop files here")}
          <textarea
            name="text"
            class="mono"

            wrap="off"
            spellcheck={false}
            onInput={(event) => setPasted(event.currentTarget.value.trim() !== "")}
          />
        </label>
        {files.length > 0 && (
          <div class="targets">
            {files.map(({ name }) => (
              <span key={name} class="tag">
                {name}
              </span>
            ))}
            <button type="button" class="link" onClick={() => setFiles([])}>
              {t("Remove the files")}
            </button>
          </div>
        )}
        {state.error && <Notice tone="bad">{state.error}</Notice>}
        <div class="ends">
          <button type="button" onClick={() => chooser.current?.click()}>
            {t("Open a file")}
          </button>
          <input
            type="file"
            multiple
            hidden
            ref={chooser}
            onChange={({ currentTarget: input }) => {
              take(input.files);
              input.value = "";
            }}
          />
          <button type="submit" class="primary" disabled={state.busy === true || (!pasted && files.length === 0)}>
            {t("Open in the editor")}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
