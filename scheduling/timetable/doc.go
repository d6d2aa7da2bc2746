// Package timetable has no code. Its packages compute the times at which a job is due:
//
//   - cron parses cron expressions, and evaluates them in a time zone.
//   - workdays decides which days a calendar includes.
//   - cronspec combines a job's schedules and calendars into one timetable.
//
// Firing and every prediction use cronspec, so they always agree.
package timetable
