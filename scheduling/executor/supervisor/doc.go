// Package supervisor implements the parent process of an agent and its jobs, and the protocol between the two.
//
// `rota agent` runs as two processes. The supervisor, [Run], is small. It is the parent of every job process, manages
// those processes through a proc.Manager, and starts the agent as its child. The agent controls the jobs through a
// [Client], which implements proc.Processes over an inherited socket. An agent can therefore crash, or be replaced by a
// newer version, without affecting jobs.
//
// # States of an agent
//
//	          crashed: restarted, immediately or after a delay
//	        /
//	started --> ready --> handing over --> the program on disk is started
//	   |          |
//	   |           `-----> stopping -----> all jobs have ended, Run returns
//	    `-> refused: Run returns the same exit status, once no job is running
//
// An agent that exits unexpectedly is restarted. The first restart is immediate; if the agent keeps exiting within 30
// s, the delay grows from 100 ms to 5 s. An agent counts as refusing to run if it exits with [StatusUsage] or
// [StatusRefused], or if it fails before any agent of this supervisor has been ready. A restart would not help in those
// cases. For that reason, [Preflight] checks the settings before a working agent is replaced.
//
// # Protocol
//
// The two processes exchange frames over a stream socket. A frame is a four-byte big-endian length followed by a JSON
// object. The agent sends requests with an ID, and the supervisor responds with the same ID, in any order. The
// supervisor also sends notices, which report the end of an attempt or order the agent to stop or hand over. The first
// request is "hello", which exchanges the versions of both sides. JSON keeps different versions compatible and is
// readable in a trace. It adds little to the cost of a start; compare BenchmarkSocket with BenchmarkDirect.
//
// A supervisor outlives its agents, so an agent may be newer than its supervisor. Both sides ignore unknown fields, and
// an unknown request fails with [ErrUnsupported]. An agent refuses to run under a supervisor that is older than
// [MinVersion].
//
// Each agent has its own socket. When an agent exits, its unread requests are discarded. Requests that are in progress
// are completed before the next agent starts, so that the next agent's list of attempts is complete.
//
// # Limits
//
// The size of a frame, the number of concurrent requests and the number of queued notices are bounded. An agent that
// stops reading blocks only its own requests. If a result does not fit in the queue, the client is notified that it has
// missed something, and lists all attempts again.
//
// # Failures
//
//   - If the agent dies, hangs or is stopped by a signal, jobs continue until contact lapses. The Manager then kills
//     them, whether or not an agent is running.
//   - If the supervisor dies, the parent-death signal kills the agent and the jobs. The agent also exits when its
//     socket closes. The next supervisor kills any remaining processes before it starts an agent.
//   - If the socket carries an invalid frame, the supervisor closes it. The agent then exits and is restarted.
//   - If a stop takes too long, the supervisor kills the agent and then stops the jobs itself. A second stop signal
//     does both immediately. In either case, Run returns an error.
package supervisor
