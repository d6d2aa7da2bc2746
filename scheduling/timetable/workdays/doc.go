// Package workdays classifies days as working days or days off according to a model.WorkCalendar. It also parses the
// formats in which such days are published: iCalendar, and the JSON of the holiday-cn project.
//
// Days have no time zone; each is represented by its midnight in UTC. The package reads no clock and opens no files.
// Public holidays come from github.com/rickar/cal, so they may differ between versions of rota, as time zone rules may.
package workdays
