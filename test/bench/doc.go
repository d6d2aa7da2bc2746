// Package bench measures clusters of real agents.
//
// The speed of a machine varies, so every figure has a reference that is measured in the same run. One reference is
// the previous release, which is built from the git history and measured with the same code. The other is the floor:
// how fast this machine starts a program without a scheduler.
//
// `make bench` runs the tests at full size (ROTA_BENCH=full), and ends with a table of every figure beside that of the
// previous release. An ordinary test run measures only this tree, at a size that shows that the tests work. No test
// fails because of a time.
//
// `make bench-peers` runs TestPeers, whose reference is Nomad.
//
// CI passes -short, which leaves three measurements: TestTriggers exercises the code that most others share, and
// TestSimulatedWorkers and TestWeek check behavior that needs their fixtures. Any behavior that another measurement
// checks must also have a test that CI runs, for example in test/e2e/bulk_test.go. After you change this package, run
// it without -short.
package bench
