import { t } from "../../i18n/i18n";

/** Describes the events of jobs that most people choose from. */
export const commonEvents = (): Record<string, string> => ({
  failure: t("A run fails"),
  recovered: t("The job recovers"),
  missed: t("A run is missed"),
  late: t("A run is late"),
  success: t("A run succeeds"),
});

/** Describes every event that a receiver can get. */
export const allEvents = (): Record<string, string> => ({
  ...commonEvents(),
  slow: t("A run is slow"),
  lost: t("An attempt is lost"),
  retry: t("An attempt is retried"),
  start: t("A run starts"),
  approval: t("A task waits for approval"),
  problem: t("Any other problem arises"),
  deleted: t("A job is deleted"),
  node_lost: t("A node is unreachable"),
  node_faulty: t("A node cannot start work"),
  scaling_stuck: t("Autoscaling is stuck"),
  no_leader: t("There is no leader"),
  clock_off: t("A clock is wrong"),
  disk_full: t("A disk is nearly full"),
  receiver_failing: t("Another receiver is failing"),
});
