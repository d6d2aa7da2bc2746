import { render } from "preact";
import { prefixLinks } from "./base";
import { loadLanguage } from "./i18n/i18n";
import { connect } from "./live/live";
import { startRouter } from "./router";
import { App } from "./shell/App";
import { startShortcuts } from "./shell/shortcuts";
import { startTheme } from "./shell/theme";
import { startClock } from "./time/clock";
import "./styles/index.css";

prefixLinks();
startTheme();
startRouter();
startShortcuts();
startClock();
connect();
await loadLanguage();
render(<App />, document.getElementById("app") ?? document.body);
