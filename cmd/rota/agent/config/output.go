package config

import (
	"cmp"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// How much output a node keeps by default, and the least that can be
// asked for: less would go before anybody has read it.
const (
	defaultOutputAge  = 7 * 24 * time.Hour
	defaultOutputSize = 10 << 30
	minOutputAge      = time.Minute
	minOutputSize     = 1 << 20
)

// completeOutput fills in what a program that makes a Config leaves out.
func (c *Config) completeOutput() error {
	if c.OutputMaxAge == 0 {
		c.OutputMaxAge, c.OutputAgeUnset = defaultOutputAge, true
	}
	c.OutputMaxSize = cmp.Or(c.OutputMaxSize, defaultOutputSize)
	c.CopiesMaxSize, c.CopiesRate = cmp.Or(c.CopiesMaxSize, defaultCopiesSize), cmp.Or(c.CopiesRate, defaultCopiesRate)
	c.completeHistory()
	return c.CheckOutputBounds()
}

// CheckOutputBounds refuses bounds that keep nothing. The flags have defaults: a zero in
// them was asked for.
func (c *Config) CheckOutputBounds() error {
	if c.OutputMaxAge < minOutputAge {
		return c.blameFile(badFlag("--output-max-age", "%s is too short: use %s or more", c.OutputMaxAge, minOutputAge))
	}
	if c.OutputMaxSize < minOutputSize {
		return c.blameFile(badFlag("--output-max-size", "%d bytes is too small: use %d or more, such as 10GiB", c.OutputMaxSize, minOutputSize))
	}
	return c.blameFile(cmp.Or(c.checkCopiesBounds(), c.checkHistoryBounds()))
}

// KeepsNewestOutput reports whether the output of each job's newest runs is exempt from OutputMaxAge.
func (c *Config) KeepsNewestOutput() bool {
	return c.OutputAgeUnset && c.OutputMaxAge == defaultOutputAge
}

// outputAgeFlag records that output_max_age was set, even to its default.
type outputAgeFlag struct {
	*input.DurationFlag
	unset *bool
}

// Set reads the flag.
func (f outputAgeFlag) Set(text string) error {
	*f.unset = false
	return f.DurationFlag.Set(text)
}

// sizeFlag is a flag in the words of job files.
type sizeFlag int64

// Set reads the flag.
func (s *sizeFlag) Set(text string) error {
	n, err := jobspec.ParseSize(text)
	*s = sizeFlag(n)
	return err
}

// String returns the size in the form that Set reads.
func (s *sizeFlag) String() string { return input.FormatSize(int64(*s)) }

// Type names what the flag takes.
func (s *sizeFlag) Type() string { return "size" }
