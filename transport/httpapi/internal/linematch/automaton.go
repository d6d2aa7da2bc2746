package linematch

import (
	"bytes"
	"encoding/binary"
	"regexp/syntax"
	"slices"
	"unicode/utf8"
)

// Limits of what an automaton remembers. When one is reached, the rest of the text goes to package regexp unfiltered.
const (
	maxStates    = 1024
	maxWideSteps = 1 << 16
)

// Special entries of an automaton's table. Every other entry is the offset of a state's row.
const (
	unknown  = -1
	accepted = -2
	// hopeless: nothing in the rest of the line can match.
	hopeless = -3
)

// automaton is a filter for any pattern. It is a deterministic automaton that is built as the text needs it: each state
// is a set of instructions of the pattern's program. It assumes that every assertion but ^ holds.
type automaton struct {
	program *syntax.Prog
	text    []byte
	// table has a row of 256 entries for each state, one for each byte. The first row is for the start of a line.
	table []int32
	// wide has the steps for characters outside ASCII, whose entries in the table stay unknown.
	wide  map[[2]int32]int32
	sets  [][]uint32
	rowOf map[string]int32
	// passAll is true if the pattern may match an empty string, or a limit was reached.
	passAll bool
}

func newAutomaton(program *syntax.Prog) *automaton {
	a := &automaton{program: program, wide: map[[2]int32]int32{}, rowOf: map[string]int32{}}
	a.passAll = a.state(nil, true) != 0
	return a
}

func (a *automaton) reset(text []byte) { a.text = text }

func (a *automaton) next(from int) int {
	if a.passAll {
		return from
	}
	text, row := a.text, int32(0)
	for i := from; i < len(text); {
		to := int32(0)
		for table := a.table; i < len(text); i++ {
			if to = table[row+int32(text[i])]; to < 0 {
				break
			}
			row = to
		}
		size := 1
		if to == unknown {
			to, size = a.step(row, text[i:])
		}
		switch {
		case i == len(text):
		case to == accepted:
			return i
		case to == hopeless:
			end := bytes.IndexByte(text[i:], '\n')
			if end < 0 {
				return -1
			}
			row, i = 0, i+end+1
		default:
			row, i = to, i+size
		}
	}
	return -1
}

// step returns the entry for the first character of a text, and the size of that character.
func (a *automaton) step(row int32, text []byte) (to int32, size int) {
	r, size := utf8.DecodeRune(text)
	if to, known := a.wide[[2]int32{row, r}]; known {
		return to, size
	}
	var following []uint32
	for _, pc := range a.sets[row/256] {
		if inst := &a.program.Inst[pc]; inst.Op == syntax.InstRuneAny || inst.Op == syntax.InstRuneAnyNotNL || inst.MatchRune(r) {
			following = append(following, inst.Out)
		}
	}
	if to = a.state(following, false); r < utf8.RuneSelf {
		a.table[row+r] = to
	} else if len(a.wide) < maxWideSteps {
		a.wide[[2]int32{row, r}] = to
	} else {
		to, a.passAll = accepted, true
	}
	return to, size
}

// state returns the entry for the state in which some instructions come next. A match may also begin at any position.
func (a *automaton) state(pending []uint32, lineStart bool) int32 {
	var set []uint32
	seen := make([]bool, len(a.program.Inst))
	for pending = append(pending, uint32(a.program.Start)); len(pending) > 0; { //nolint:gosec // the program is bounded
		pc := pending[len(pending)-1]
		if pending = pending[:len(pending)-1]; seen[pc] {
			continue
		}
		seen[pc] = true
		switch inst := &a.program.Inst[pc]; inst.Op {
		case syntax.InstMatch:
			return accepted
		case syntax.InstFail:
		case syntax.InstAlt, syntax.InstAltMatch:
			pending = append(pending, inst.Out, inst.Arg)
		case syntax.InstEmptyWidth:
			if lineStart || inst.Arg&uint32(syntax.EmptyBeginLine|syntax.EmptyBeginText) == 0 {
				pending = append(pending, inst.Out)
			}
		case syntax.InstCapture, syntax.InstNop:
			pending = append(pending, inst.Out)
		default:
			set = append(set, pc)
		}
	}
	if len(set) == 0 && !lineStart {
		return hopeless
	}
	return a.intern(set)
}

// intern returns the row of a set of instructions, and adds that row if it is new.
func (a *automaton) intern(set []uint32) int32 {
	slices.Sort(set)
	var key []byte
	for _, pc := range set {
		key = binary.LittleEndian.AppendUint32(key, pc)
	}
	if row, known := a.rowOf[string(key)]; known {
		return row
	}
	if len(a.sets) == maxStates {
		a.passAll = true
		return accepted
	}
	row := int32(len(a.table)) //nolint:gosec // maxStates bounds it
	a.rowOf[string(key)], a.sets = row, append(a.sets, set)
	a.table = append(a.table, slices.Repeat([]int32{unknown}, 256)...)
	a.table[row+'\n'] = 0
	return row
}
