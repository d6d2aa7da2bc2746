// The types of a job while it is being edited.

import type * as api from "../../api/schema";
import type { Editable, FormProps } from "../../edit/kind";

/**
 * `parked` holds the attributes that do not apply to the present choices, such as the script of a task that has become an
 * HTTP request. They return if the person chooses as before, and are not saved.
 */
export type Parkable<T> = T & { parked?: T };

export type Constraint = Editable<api.Constraint>;
export type Param = Parkable<Editable<api.Param>>;
export type Schedule = Parkable<Editable<api.Schedule>>;
export type Subscription = Editable<api.Subscription>;
export type TaskSpec = Parkable<Editable<api.TaskSpec>>;
export type JobSpec = Parkable<
  Omit<Editable<api.JobSpec>, "params" | "schedules" | "tasks"> & { params?: Param[]; schedules?: Schedule[]; tasks?: TaskSpec[] }
>;

export type SectionProps = FormProps<JobSpec>;
