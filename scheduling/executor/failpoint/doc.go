// Package failpoint defines named points in the code at which a test can kill the program. They are active only in
// builds with the tag failpoints, and cost nothing in other builds.
//
// The environment variable ROTA_FAILPOINT names a file that contains the name of a point. The first process to reach
// that point removes the file and kills itself with SIGKILL. A test can therefore tell from the missing file that the
// kill has happened.
package failpoint

// The points, in the order in which an attempt reaches them.
const (
	StartDecided  = "start-decided"  // decided, not sent to the supervisor
	StartSent     = "start-sent"     // sent, not answered
	StartAnswered = "start-answered" // answered, not reported
	Ended         = "ended"          // its result has arrived, not reported
	ReportDecided = "report-decided" // about to be reported
	ReportSent    = "report-sent"    // with the leader, not in the log
	ReportLogged  = "report-logged"  // in the log; the agent does not know it
	ForgetDecided = "forget-decided" // the log has it, the supervisor still too
	Forgotten     = "forgotten"      // gone from the supervisor
	TombstoneSent = "decline-sent"   // a tombstone (a decision not to start), not answered
	Tombstoned    = "declined"       // recorded by the supervisor, not reported
)

// All returns every point.
func All() []string {
	return []string{
		StartDecided, StartSent, StartAnswered, Ended, ReportDecided, ReportSent, ReportLogged,
		ForgetDecided, Forgotten, TombstoneSent, Tombstoned,
	}
}
