package model

import "strings"

// Relay describes the values of less trusted jobs that an output may repeat. rota cannot see what a program does with
// its inputs, so every task after the call of such a job may repeat its output. A higher value is more dangerous.
type Relay uint8

// The kinds of relayed values.
const (
	RelaysNothing Relay = iota
	// RelaysName means that the values are simple names, which are harmless unless they choose a program or a server.
	RelaysName
	// RelaysText means that a value could be a command or an option.
	RelaysText
	// RelaysPath means that a value could also be the path of a script that the other job has written.
	RelaysPath
)

// RelayOf classifies the output of a less trusted job. Apply calls it, so it does not use the Unicode tables.
func RelayOf(output string) Relay {
	const nameBytes = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.+-"
	switch {
	case output == "":
		return RelaysNothing
	case strings.Contains(output, "/"):
		return RelaysPath
	case strings.Trim(output, nameBytes) != "" || output[0] == '-' || strings.Contains(output, ".."):
		return RelaysText
	}
	return RelaysName
}

// refusesRelayed reports whether a text from an output is not allowed in a place. As for a parameter, a harmless
// original value allows whatever the program has added to it. Otherwise the text itself must suit the place. leads is
// set if the text begins the place, where even a name chooses the program or the image.
func (at *place) refusesRelayed(relay Relay, text string, leads bool) bool {
	isName := RelayOf(text) == RelaysName
	switch {
	case relay == RelaysNothing || text == "":
		return false
	case at.hold == holdCode && isName:
		return leads && at.field != "args"
	case at.hold == holdCode && relay == RelaysPath && RelayOf(text) == RelaysPath:
		return true
	case relay == RelaysName:
		text = "name"
	}
	return at.refuses(&Param{}, text, false) != ""
}
