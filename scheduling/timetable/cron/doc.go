// Package cron parses schedules and computes the times at which they are due. The scheduler, the validation of job
// files and the `rota cron` command all use this package, so the times that users see are the times that fire.
//
// The package reads no clock and starts no goroutines. Its only state is its caches of time zones and of the days that
// L, W and # select. [Expr] and [Schedule] are immutable, and everything is safe for concurrent use.
//
// # Expressions
//
// [Parse] accepts five fields (minute, hour, day of month, month, day of week), six fields with seconds first, or seven
// fields with seconds first and the year last. It also accepts @hourly, @daily, @midnight, @weekly, @monthly, @yearly
// and @annually. A field is a comma-separated list of these forms:
//
//	a       one value            a-b     a range
//	*       every value          a-b/n   every n-th value of a range
//	*/n     every n-th value     a/n     every n-th value from a to the field's end
//
// Months and weekdays can be given by name (JAN-DEC and SUN-SAT, case-insensitive). Both 0 and 7 mean Sunday. Days
// follow Vixie cron: if both day fields are restricted, a day is due when it matches either field. If one of them
// begins with "*", as "*/2" does, a day must match both. An expression that can never be due, such as "0 0 30 2 *", is
// rejected.
//
// In a day field, "?" is the same as "*". The day of month accepts L, L-3, LW, L-3W and 15W, and the day of week
// accepts 5L and 5#2. These work as in Quartz, but with cron's weekday numbers. H, H(a-b), ~ and a~b stand for one
// value, which is derived from a hash of the name passed to [ParseFor]. With a step, they determine the first of
// several values.
//
// # Daylight saving time
//
// A schedule whose minute or hour field begins with "*" follows elapsed time. It is due whenever the wall clock
// matches, which is twice in a repeated hour and never in a skipped hour.
//
// Any other schedule has fixed times. All matches in a skipped period become one scheduled time at the end of the gap;
// GapSkip drops them instead. Matches in a repeated period are due in its first pass; RepeatBoth makes them due in
// both. These rules apply to every change of a zone's offset, even to a gap of a whole day, as in Apia in 2011.
//
// # Schedules
//
// [Compile] creates a [Schedule] from an expression, an interval (`every`) or a list of times (`at`). The times of an
// interval are whole multiples of it, counted from From or from the Unix epoch, so every node computes the same times.
// [Schedule.Next] iterates over a schedule. The other settings apply as follows:
//
//   - Jitter shifts every time of the schedule by the same amount, which is a hash of the seed. The spacing is
//     preserved, and the amount is the same after a restart.
//   - NotBefore and NotAfter, which are both inclusive, and blackout windows apply to the time after jitter, because
//     that is when the work would start.
//   - A time inside a blackout window is still due, and Next returns it. [Schedule.Blackout] identifies such a time, so
//     that the caller can record the fire as skipped instead of leaving it unexplained.
//   - A time on a day that OnlyOn excludes is also still due, unless Otherwise moves it. [Schedule.Excluded] identifies
//     such a time. Both settings use the day before jitter is applied.
//
// # Limits and failures
//
// Scheduled times lie between the years 1970 and 2200; outside that range, a schedule is exhausted. No call scans every
// time. Next takes about a microsecond, or tens of microseconds if the next date is decades away, and Between computes
// the number of times that it does not list. Next verifies its own result, and returns [ErrStalled] instead of a time
// that is not after its argument.
//
// Time zones come from the machine's zone database or, if there is none, from a copy in the binary. [RefreshZones] picks up
// an upgrade of the database, and [Schedule.Locate] translates a stored next time to the new rules.
package cron
