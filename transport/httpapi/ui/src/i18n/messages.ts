// The type of the messages that have a translation. Each file of messages in zh must be listed here.

import type access from "./zh/access.json";
import type actions from "./zh/actions.json";
import type alerts from "./zh/alerts.json";
import type apply from "./zh/apply.json";
import type cluster from "./zh/cluster.json";
import type common from "./zh/common.json";
import type edit from "./zh/edit.json";
import type executors from "./zh/executors.json";
import type form from "./zh/form.json";
import type jobs from "./zh/jobs.json";
import type lists from "./zh/lists.json";
import type overview from "./zh/overview.json";
import type runs from "./zh/runs.json";
import type selfservice from "./zh/selfservice.json";
import type timeline from "./zh/timeline.json";
import type trends from "./zh/trends.json";

export type Text =
  | keyof typeof access
  | keyof typeof actions
  | keyof typeof alerts
  | keyof typeof apply
  | keyof typeof cluster
  | keyof typeof common
  | keyof typeof edit
  | keyof typeof executors
  | keyof typeof form
  | keyof typeof jobs
  | keyof typeof lists
  | keyof typeof overview
  | keyof typeof runs
  | keyof typeof selfservice
  | keyof typeof timeline
  | keyof typeof trends;
