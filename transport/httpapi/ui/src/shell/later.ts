// Pages and dialogs that are a bundle of their own, fetched when the first of them is opened. That keeps the first load small.

export { bulkRetry } from "../actions/retryPlan";
export { Edit } from "../edit/Edit";
export { Secrets } from "../pages/access/Secrets";
export { Tokens } from "../pages/access/Tokens";
export { Receivers } from "../pages/alerts/Receivers";
export { Silences } from "../pages/alerts/Silences";
export { Apply } from "../pages/apply/Apply";
export { Audit } from "../pages/Audit";
export { Autoscale } from "../pages/Autoscale";
export { Cron } from "../pages/Cron";
export { Calendar, Calendars } from "../pages/definitions/Calendars";
export { Pool, Pools } from "../pages/definitions/Pools";
export { Events } from "../pages/Events";
export { Executors } from "../pages/Executors";
export { Failures } from "../pages/failures/Failures";
export { Job } from "../pages/job/Job";
export { Ledger } from "../pages/ledger/Ledger";
export { MyJobs } from "../pages/MyJobs";
export { Node } from "../pages/nodes/Node";
export { Nodes } from "../pages/nodes/Nodes";
export { Run } from "../pages/run/Run";
export { Runs } from "../pages/Runs";
export { Slowdowns } from "../pages/trends/Slowdowns";
export { Tasks } from "../pages/Tasks";
