// Package workdays divides days into working days and days off, by a model.WorkCalendar, and reads the files
// in which such days are published: iCalendar, and the JSON of the project holiday-cn.
//
// Days here have no zone: a day is its midnight in UTC. The package reads no clock and no file. The holidays
// of countries are those of github.com/rickar/cal, so nodes of different versions may differ in them, as they
// may in their zone databases.
package workdays
