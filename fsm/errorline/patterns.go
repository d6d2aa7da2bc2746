package errorline

import "github.com/rota-scheduler/rota/fsm/lazyregexp"

// Lines of stack traces.
var (
	// exception matches the first line of an exception of Java or Node.js.
	exception = lazyregexp.New(`^(Exception in thread ".*?" |Caused by: |(([a-z_$][\w$]*\.)+[A-Z][\w$]*|\w*([eE]rror|Exception)\w*)( \[\w+\])?(:|$))`)
	// exceptionPrefix matches what precedes the class of a Java exception.
	exceptionPrefix = lazyregexp.New(`^(Exception in thread ".*?"|Caused by:) `)
	// crash matches the message with which a runtime or a library ends the process.
	crash = lazyregexp.New(`^(panic|fatal error|FATAL ERROR|Fatal Python error|SIG[A-Z]+|  what\(\)): |^terminate called |^\S+: \S+:\d+: .*Assertion `)
	// frame matches a frame of Java, Node.js or Go, and the first line of a goroutine's stack.
	frame = lazyregexp.New(`^(\s+at \S|\t\S+:\d+( |$)|goroutine \d+ .*\[.*\]:$| ?\d+: 0x[0-9a-f]+ )`)
	// omittedFrames matches a count of frames, such as "... 23 more".
	omittedFrames = lazyregexp.New(`^\s*\.\.\. ?(\d+|additional) (more|common frames|frames|lines matching)\b`)
	// traceFiller matches the other lines of a Go trace that are not indented.
	traceFiller = lazyregexp.New(`^((panic|[\w./%-]+\.\S*)\(.*\)$|created by \S+( in goroutine \d+)?$|runtime stack:$|\w{2,6} +0x[0-9a-f]+$)`)
	// pythonFrame matches a frame of Python. Those of an exception group follow a bar.
	pythonFrame = lazyregexp.New(`^  (\|   )?File ".*", line \d+(,|$)`)
	// pythonException matches the line that follows the frames of Python.
	pythonException = lazyregexp.New(`^(  \| )?([\pL_][\pL\d_.<>]*(: .*|:)?)$`)
)

// errorWords occur in most error messages in English.
var errorWords = []string{
	"error", "exception", "fatal", "fail", "denied", "refused", "rejected", "cannot", "can't", "could not", "unable", "invalid",
	"no such", "no space", "not found", "timed out", "exceeded", "expired", "killed", "aborted",
}

// Other lines.
var (
	// scriptStop matches the message that the default shell prints when a script fails. Package script defines it. After a
	// failed substitution, bash prints it as its own error.
	scriptStop = lazyregexp.New(`(?:\S+: (?:line \d+: )?_)?rota: ((line \d+) of the script failed with status (\d+): (.*))`)
	// ownFinding matches the details of such a message that no command has explained.
	ownFinding = lazyregexp.New(`^(?:its command still runs|the last statement ends)`)
	// unsetVariable matches the error of bash under its option -u, which gives no advice.
	unsetVariable = lazyregexp.New(`: \$?(\S+): unbound variable$`)
	// generic matches progress reports, and what common runtimes and tools print after any failure.
	generic = lazyregexp.New(`^(::progress \d.*|Node\.js v\d.*|exit status \d+|g?make(\[\d+\])?: \*\*\* \[.*|npm (ERR!|error) .*complete log.*|Execution halted)$`)
	// secondary matches the commands that set -x prints, and the lines that tools add to an error message.
	secondary = lazyregexp.New(`^(\s|\++ |\(Use .node --trace|\(Background on this error|\[(SQL|parameters): |(DETAIL|HINT|CONTEXT|LINE \d+): )`)
	// warning matches a warning in lower case.
	warning = lazyregexp.New(`warn(ing)?\b`)
	// routine matches the log records of a program that is working normally.
	routine = lazyregexp.New(`^.{0,60}\b(INFO|DEBUG|level=(info|debug))\b`)
	// noErrors matches a summary that has the words of an error.
	noErrors = lazyregexp.New(`(?i)\b(0|no|without) (error|fail)|(error|fail)\w*[:=] ?0\b`)
	// newMessage matches a line that begins with a time, a log level or the name of a program.
	newMessage = lazyregexp.New(`^(\[?\d+[-/:]\d\d[-/:]\d\d|\[?(ERROR|FATAL|CRITICAL|INFO|Error)\b|[a-z/.][\w/.-]*: |\{"|time=)`)
	// terminalSequence matches the escape sequences that set colors, move the cursor or set the title.
	terminalSequence = lazyregexp.New(`\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b]*(\x07|\x1b\\)`)
)
