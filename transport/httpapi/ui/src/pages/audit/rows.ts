// Reads the subjects of the audit log, which fsm/auditsubject.go writes.

import type { AuditRow } from "../../api/schema";

type Row = Pick<AuditRow, "command" | "subject">;

export interface AuditedObject {
  kind: string;
  /** As the subject spells it. An object of the default namespace may lack its namespace. */
  name: string;
}

/** The objects stand at the beginning, so that free text such as the reason for a pause is never taken for one. */
const leadingObject = /^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;

/**
 * Gives each object of an apply or a backfill a row of its own, so that long names stay readable. If some of the objects
 * match the filter, it omits the others.
 */
export function rowPerObject<T extends Row>(row: T, filter: string): T[] {
  if (!`${commands.applied} ${commands.backfilled}`.split(" ").includes(row.command)) return [row];
  const [, names = "", details = ""] = /^([^:]*)(.*)$/s.exec(row.subject ?? "") ?? [];
  const all = names.split(", ").map((name) => name + details);
  const matching = all.filter((subject) => subject.includes(filter));
  return (matching.length > 0 ? matching : all).map((subject) => ({ ...row, subject }));
}

/** Splits a subject into the objects that it names, and the remaining text. */
export function parseSubject({ command, subject = "" }: Row): { objects: AuditedObject[]; rest: string } {
  const objects: AuditedObject[] = [];
  let rest = subject;
  for (let match = leadingObject.exec(rest); match; match = leadingObject.exec(rest)) {
    const [whole, kind = "", name = ""] = match;
    objects.push({ kind, name });
    rest = rest.slice(whole.length);
  }
  const silence = command.endsWith("_silence") ? /: silence (\w+)/.exec(rest) : null;
  if (silence) {
    objects.push({ kind: "silence", name: silence[1] ?? "" });
    rest = rest.replace(silence[0], "");
  }
  return { objects, rest: rest.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/, "").replace(/^[,:]? /, "") };
}

/** The commands for each verb. The verbs are words of the glossary. */
const commands = {
  applied: "put_jobs apply_file apply_receivers apply_declared",
  deleted: "delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",
  activated: "release_job",
  started: "start_run run_command",
  cancelled: "cancel_run abort_run",
  retried: "retry_run retry_run_with retry_shards",
  modified: "set_parallel update_run put_settings set_node_status set_node_labels advance_scaling",
  backfilled: "queue_backfills",
  backfills_cancelled: "cancel_backfills",
  drained: "drain_node",
  confirmed_dead: "confirm_dead",
  paused: "pause_handover",
  secured: "secure_cluster",
  set: "put_secret put_quota set_clock",
  released: "release_times",
  dismissed: "dismiss_failures",
  erased: "erase_history",
  created: "put_token",
  revoked: "delete_token",
  ended: "end_sessions expire_silence",
  silenced: "put_silence",
  enrolled: "register_worker",
  backup_restored: "restore_backup",
};

/** What was done, as a word of the glossary. It is the command's name if this version does not know the command. */
export function verbOf({ command, subject = "" }: Row): string {
  if (command === "set_paused" || command === "pause_many")
    return /^(?!.*, reason: ).*: resume$/.test(subject) ? "resumed" : "paused";
  if (command === "decide_approval") return subject.endsWith(": approved") ? "approved" : "rejected";
  if (command === "queue_backfills" && subject.endsWith(": heal")) return "healed";
  return Object.entries(commands).find(([, names]) => names.split(" ").includes(command))?.[0] ?? command;
}
