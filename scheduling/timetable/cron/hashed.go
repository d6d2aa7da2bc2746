package cron

import (
	"crypto/sha256"
	"encoding/binary"
	"strings"
)

// lastSureDay is the last day that every month has.
const lastSureDay = 28

// isHashed reports whether what stands before a step is one of the forms of H and ~.
func isHashed(base string) bool {
	return strings.EqualFold(base, "H") || strings.HasPrefix(strings.ToUpper(base), "H(") || strings.Contains(base, "~")
}

// parseHashed reads H, H(a-b), ~, a~, ~b and a~b. With a step the name picks where the steps begin, without
// one it picks the value.
func (p *fieldParser) parseHashed(base, stepText token, stepped bool) (values, error) {
	if p.name == yearField.name {
		return values{}, p.errorf(base, "cannot pick a year: use %s", p.accepts)
	}
	low, high, err := p.parseHashedRange(base)
	if err != nil {
		return values{}, err
	}
	size := high - low + 1
	p.hashed = true
	if !stepped {
		value := low + p.pick(size)
		return values{value, value, 1}, nil
	}
	step, err := p.parseStep(stepText, size)
	if err != nil {
		return values{}, err
	}
	return values{low + p.pick(step), high, step}, nil
}

func (p *fieldParser) parseHashedRange(base token) (low, high int, err error) {
	from, to, tilde := base.cut("~")
	if !tilde {
		from, to = token{}, token{}
	}
	if !tilde && len(base.text) > 1 {
		inner, closed := strings.CutSuffix(base.text[2:], ")")
		from, to, _ = token{inner, base.offset + 2}.cut("-")
		if !closed || from.text == "" || to.text == "" {
			return 0, 0, p.errorf(base, "is not a range to pick from: write H(a-b) with values %s", p.accepts)
		}
	}
	low, high = p.min, p.max
	if from.text != "" {
		if low, err = p.parseValue(from); err != nil {
			return 0, 0, err
		}
	}
	if p.name == dayOfMonthField.name && low <= lastSureDay {
		high = lastSureDay
	}
	if high = max(high, low); to.text != "" {
		if high, err = p.parseValue(to); err != nil {
			return 0, 0, err
		}
	}
	if low > high {
		return 0, 0, p.errorf(base, "is a range that runs backwards: write the smaller value first")
	}
	return low, high, nil
}

// pick returns a number below n. The hash is part of what an expression means: another one, or another name
// of a field, would move every job with H or ~ at the next release.
func (p *fieldParser) pick(n int) int {
	sum := sha256.Sum256([]byte(p.seed + "\x00" + p.name))
	return int(binary.BigEndian.Uint64(sum[:]) % uint64(n))
}
