import { render } from "preact";
import { get } from "./api/client";
import { identity, isRunner } from "./api/identity";
import type { Identity } from "./api/schema";
import { prefixLinks } from "./base";
import { loadLanguage } from "./i18n/i18n";
import { connect } from "./live/live";
import { startRouter } from "./router";
import { App } from "./shell/App";
import { restoreNamespace } from "./shell/sections";
import { startShortcuts } from "./shell/shortcuts";
import { startTheme } from "./shell/theme";
import { startClock } from "./time/clock";
import "./styles/index.css";

prefixLinks();
startTheme();
startRouter();
// The role determines which requests the page may make. If this request fails, Account repeats it.
[identity.value] = await Promise.all([get<Identity>("/v1/whoami").catch(() => undefined), loadLanguage()]);
startClock();
if (!isRunner()) {
  restoreNamespace();
  startShortcuts();
  connect();
}
render(<App />, document.getElementById("app") ?? document.body);
