package model

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// This file reads the messages that released versions have stored without a code. These messages must not be reworded.

// Prefixes of the errors of the autoscaler's steps.
const (
	// ScaleCalledOff begins the error of a step that was cancelled deliberately. Such a step is not a failure.
	ScaleCalledOff = "called off: "
	// ScaleTimedOut begins the error of a step if one of its calls got no response.
	ScaleTimedOut = "a call was not answered in time"
)

// HasError reports whether the step's error has a code, even if it was recorded before log format 9.
func (s *ScaleStep) HasError(code string) bool {
	if s.ErrorCode != "" {
		return s.ErrorCode == code
	}
	prefix, known := map[string]string{ScaleErrorCalledOff: ScaleCalledOff, ScaleErrorTimedOut: ScaleTimedOut}[code]
	return known && strings.HasPrefix(s.Error, prefix)
}

// PollTimedOut begins the reason of a shard whose poll has timed out.
const PollTimedOut = "the poll timed out after "

// PollHasExpired reports whether a failed shard has failed because of its poll's timeout.
func (s *Shard) PollHasExpired() bool {
	return s.PollUntil != 0 && strings.HasPrefix(s.Reason, PollTimedOut)
}

// ExitCodeIn returns the exit code in the reason of a failure, if the reason consists of nothing else.
func ExitCodeIn(reason string) (code string, ok bool) {
	code, ok = strings.CutPrefix(reason, "exit code ")
	return code, ok && strings.Trim(code, "0123456789") == ""
}

// WithoutHolders returns the text of a cause without the list that follows [HeldBy], which changes during a wait.
func WithoutHolders(text string) string {
	obstacle, _, _ := strings.Cut(text, HeldBy)
	return obstacle
}

// storedAdminText matches the message of a problem from the words that introduce admin text to its end. Only records from
// before log format 10 contain admin text, so these are the words of those versions, whatever the messages say today.
var storedAdminText = lazyregexp.New(`(?s)(` + strings.Join([]string{
	`cannot be fenced, so its work waits`,
	`the command of the fence block cannot be run`,
	`reload was refused, so the agent keeps its previous settings`,
	`the latest backup on node \S+ failed`,
	`because node \S+ cannot write a backup`,
	`cannot use the output store, and keeps its copies on its own disk`,
	`(?:the provider is failing|scaling \w+ failed) for request \S+`,
}, "|") + `): .*`)

// HideStoredAdminText returns the message of a problem without the admin text that an old version may have stored in it.
func HideStoredAdminText(message string) string {
	return storedAdminText().ReplaceAllString(message, "$1: "+hiddenAdminText)
}

// IsCancelledOnRequest reports whether a person has cancelled the run, even if that was recorded before log format 11.
// c may be nil.
func (c *Cause) IsCancelledOnRequest() bool {
	return c.Is(CauseCancelled) && (c.OnRequest || strings.HasPrefix(c.Text, "cancelled on request"))
}
