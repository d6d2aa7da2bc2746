// Package dialect translates the time expressions of other schedulers into schedules of rota
// with the same fire times.
//
//	         fields        weekdays  both day fields restricted        backward range
//	Vixie    5             0-7       either, unless one begins with *  matches nothing
//	Robfig   5 or 6        0-6       either, unless one is *           refused
//	Cronexpr 5, 6 or 7     0-7       either, unless one is *           matches nothing
//	Quartz   6 or 7        1-7       refused                           wraps around
//	systemd  OnCalendar=   names     both                              refused
//
// A field that has the same meaning in rota is copied unchanged. The package keeps no state.
package dialect
