package check

import (
	"testing"

	"github.com/anishathalye/porcupine"
)

// TestModel: histories that a single machine could have given, and ones that none
// could.
func TestModel(t *testing.T) {
	call := func(began, ended int64, op Op, mark string, out jobAnswer) porcupine.Operation {
		return porcupine.Operation{Input: jobRequest{"job", op, mark}, Call: began, Output: out, Return: ended}
	}
	first := call(1, 2, Apply, "a", jobAnswer{Found: true, Version: 1})
	for name, tc := range map[string]struct {
		history []porcupine.Operation
		want    bool
	}{
		"what was put is read": {[]porcupine.Operation{first, call(3, 4, read, "", jobAnswer{Found: true, Version: 1, Mark: "a"})}, true},
		"a stale read":         {[]porcupine.Operation{first, call(3, 4, read, "", jobAnswer{})}, false},
		"a read meanwhile":     {[]porcupine.Operation{first, call(1, 4, read, "", jobAnswer{})}, true},
		"a lost put": {[]porcupine.Operation{
			first, call(3, 4, Apply, "b", jobAnswer{Found: true, Version: 2}), call(5, 6, read, "", jobAnswer{Found: true, Version: 1, Mark: "a"}),
		}, false},
		"an unknown put that came late": {[]porcupine.Operation{
			call(1, 99, Apply, "b", jobAnswer{Unknown: true}), first, call(3, 4, read, "", jobAnswer{Found: true, Version: 1, Mark: "a"}),
			call(5, 6, read, "", jobAnswer{Found: true, Version: 2, Mark: "b"}),
		}, true},
		"a pause outlives a version, not a deletion": {[]porcupine.Operation{
			first, call(3, 4, Pause, "", jobAnswer{Found: true}), call(5, 6, Apply, "b", jobAnswer{Found: true, Version: 2}),
			call(7, 8, read, "", jobAnswer{Found: true, Version: 2, Mark: "b", Paused: true}), call(9, 10, Delete, "", jobAnswer{Found: true}),
			call(11, 12, Resume, "", jobAnswer{}), call(13, 14, Apply, "c", jobAnswer{Found: true, Version: 3}),
			call(15, 16, read, "", jobAnswer{Found: true, Version: 3, Mark: "c"}),
		}, true},
		"a forgotten pause": {[]porcupine.Operation{
			first, call(3, 4, Pause, "", jobAnswer{Found: true}), call(5, 6, read, "", jobAnswer{Found: true, Version: 1, Mark: "a"}),
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			if got := porcupine.CheckOperations(sharedJobs, tc.history); got != tc.want {
				t.Errorf("linearizable: %v, want %v", got, tc.want)
			}
		})
	}
}
