// Package shadow compares the ledger of jobs in shadow mode with the logs of cron, systemd and XXL-JOB.
//
// A [Log] collects the starts that are recorded in any number of files from any number of machines. [Compare] matches
// them with the scheduled times of jobs, either by machine, user and command, or by the ID that a job had in XXL-JOB.
// An unmatched time counts as a difference only if the other scheduler would have recorded it. A job with no matches
// and no differences is reported as not compared, never as agreeing.
//
// Times have a resolution of one second. Strings from a log are returned unchanged, so sanitize them before you print
// them to a terminal.
package shadow
