package jobspec

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/input"
)

// suggest returns a sentence that proposes the most similar known name, or "" if there is none.
func suggest(unknown string, known []string) string {
	if best := input.Nearest(unknown, known); best != "" {
		return fmt.Sprintf(" Did you mean %q?", best)
	}
	return ""
}
