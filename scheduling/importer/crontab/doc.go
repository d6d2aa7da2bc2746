// Package crontab reads user and system crontabs, anacrontabs, and the scripts in run-parts directories, following the
// rules of Debian's cron and of cronie.
//
// Each line becomes a job with one task, which runs as the line's user. The command that Split returns becomes either
// the script of the shell driver or the task's last argument. CommandOf extracts it from such a task.
package crontab
