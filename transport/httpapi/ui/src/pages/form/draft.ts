// The types of a job while it is being edited. Any field may still be missing, and a choice holds the string of its
// form control. The node validates the job before it is applied.

import type * as api from "../../api/schema";

type Draft<T> = T extends string
  ? string
  : T extends (infer Item)[]
    ? Draft<Item>[]
    : T extends object
      ? string extends keyof T
        ? T
        : { [Field in keyof T]?: Draft<T[Field]> }
      : T;

export type Constraint = Draft<api.Constraint>;
export type JobSpec = Draft<api.JobSpec>;
export type Param = Draft<api.Param>;
export type Schedule = Draft<api.Schedule>;
export type Subscription = Draft<api.Subscription>;
export type TaskSpec = Draft<api.TaskSpec>;
