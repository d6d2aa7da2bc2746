// Passes the draft of the form to the editor.

import type { JobId } from "../../urls";

/** The name under which the form stores its draft of a job. The job is empty if it is new. */
export const formDraftName = (job: JobId) => `form ${job}`;

/** A job file that the form has generated, and the version of the job that it is based on. */
interface FormText {
  text: string;
  base?: number;
}

// It is passed in memory, because the browser's storage may be full or switched off.
let passed: FormText | undefined;

export function passToEditor(draft: FormText): void {
  passed = draft;
}

/** Returns the passed draft only once. */
export function takeFromForm(): FormText | undefined {
  const draft = passed;
  passed = undefined;
  return draft;
}
