package model

import (
	"testing"
)

// The messages in this test are those that releases have stored. Do not change them.
func TestStoredMessagesAreRecognized(t *testing.T) {
	failed := Attempt{ExitResult: ExitResult{Outcome: AttemptFailed, ExitCode: 3}}
	code, isExit := ExitCodeIn(failed.Failure())
	for name, recognized := range map[string]bool{
		"called off":  (&ScaleStep{Error: "called off: autoscaling was turned off"}).HasError(ScaleErrorCalledOff),
		"timed out":   (&ScaleStep{Error: "a call was not answered in time, then: 500"}).HasError(ScaleErrorTimedOut),
		"other error": !(&ScaleStep{Error: "500"}).HasError(ScaleErrorTimedOut),
		"code":        (&ScaleStep{Error: "reworded", ErrorCode: "timed_out"}).HasError(ScaleErrorTimedOut),
		"poll":        (&Shard{PollUntil: 1, Reason: "the poll timed out after 1h (exit code 75)"}).PollHasExpired(),
		"exit code":   isExit && code == "3",
		"holders":     WithoutHolders("the pool is full; held by a (run 1)") == "the pool is full",
	} {
		if !recognized {
			t.Errorf("%s is not recognized", name)
		}
	}
}

// The web UI reads these descriptions, in components/ScheduleWords.tsx.
func TestDescriptionsKeepTheirForm(t *testing.T) {
	for want, got := range map[string]string{
		"every 5s":             (&Schedule{Every: 5e9}).Describe(),
		"at 2 instants":        (&Schedule{At: []Time{1, 2}}).Describe(),
		"@daily Europe/Berlin": (&Schedule{Cron: "@daily", Timezone: "Europe/Berlin"}).Describe(),
		"path /in":             Trigger{Kind: TriggerPath, Path: "/in"}.String(),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
