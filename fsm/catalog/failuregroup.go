package catalog

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// FailureGroup returns an ID that failed runs with the same cause have in common. It returns "" for any other run.
//
// Programs that exit with the same error line form one group, whatever their job, and so do the runs that were lost with
// the same node. Other failures say too little to be compared between jobs, so they are grouped by task.
func FailureGroup(r *model.Run) string {
	if !r.IsFailure() {
		return ""
	}
	cause := cmp.Or(r.Failure, &model.Cause{})
	parts := []string{cause.Kind}
	switch {
	case cause.Kind == model.CauseExit && r.ErrorLine != "":
		parts = append(parts, withoutVariableWords(r.ErrorLine))
	case cause.Kind == model.CauseNodeLost && cause.Node != "":
		parts = append(parts, cause.Node)
	default:
		parts = append(parts, r.Namespace, r.Job, cause.Task, strconv.Itoa(cause.ExitCode))
	}
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:8])
}

// variableDigits is the number of digits from which a word is taken for a time or an ID. Status codes, and names such as
// db-2, have fewer.
const variableDigits = 4

// withoutVariableWords removes the digits of the words that differ between two occurrences of the same error. It removes
// the hexadecimal letters too, because they are a part of many IDs.
func withoutVariableWords(line string) string {
	words := strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(` "'=()[]{}`, r) })
	for i, word := range words {
		if len(word)-len(without(word, "0123456789")) >= variableDigits {
			words[i] = without(word, "0123456789abcdefABCDEF")
		}
	}
	return strings.Join(words, " ")
}

func without(text, characters string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(characters, r) {
			return -1
		}
		return r
	}, text)
}
