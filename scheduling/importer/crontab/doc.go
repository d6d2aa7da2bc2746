// Package crontab reads crontabs of users and of the system, anacrontabs, and the scripts of
// run-parts folders, as Debian's cron and cronie do.
//
// The job of a line has one task, whose user is the line's. Its command, as Split returns it, is the
// script of the shell driver or else the last of the args: CommandOf finds it there.
package crontab
