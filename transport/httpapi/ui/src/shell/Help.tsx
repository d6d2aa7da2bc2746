import { Dialog } from "../components/Dialog";
import { t } from "../i18n/i18n";
import { isOffered, sections } from "./sections";
import { overlay } from "./shortcuts";

function Keys({ rows }: { rows: [keys: string, meaning: string][] }) {
  return (
    <dl class="keys">
      {rows.map(([keys, meaning]) => (
        <div key={keys}>
          <dt>
            {keys.split(" ").map((key) => (
              <kbd key={key}>{key}</kbd>
            ))}
          </dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Help() {
  return (
    <Dialog title={t("Keyboard shortcuts")} wide onClose={() => (overlay.value = null)}>
      <div class="columns">
        <Keys rows={sections.filter(isOffered).map(({ key, title }) => [`g ${key}`, t(title)])} />
        <Keys
          rows={[
            ["Ctrl K", t("Go to a job, run, node or page")],
            ["/", t("Filter")],
            ["j k", t("Next and previous row")],
            ["Enter", t("Open the row")],
            ["x", t("Select the row")],
            ["r", t("Run or retry")],
            ["+ -", t("Zoom the timeline or the graph")],
            ["0 1", t("Fit the graph, or restore its size")],
            ["← →", t("Move the timeline")],
            ["Esc", t("Close, or leave a field")],
            ["?", t("Show this list")],
          ]}
        />
      </div>
      <p>
        <a href="/ui/tables" target="_self">
          {t("Version without JavaScript")}
        </a>
        {" · "}
        <a href="/ui/licenses.txt" target="_self">
          {t("Licences")}
        </a>
      </p>
    </Dialog>
  );
}
