package model

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"
)

// Types of a parameter.
const (
	ParamString = "string"
	ParamNumber = "number"
	ParamBool   = "bool"
)

// Param declares a parameter of a job. A parameter without a default must be given for each run, so a job with such a
// parameter cannot have a schedule or follow another job.
type Param struct {
	// Name is the name of the parameter.
	Name string `codec:"n" json:"name"`
	// Type is the type of the value: string (the default), number or bool.
	Type string `codec:"t,omitempty" json:"type,omitempty"`
	// Description is a description of the parameter for people.
	Description string `codec:"de,omitempty" json:"description,omitempty"`
	// Default is the value to use if a run is given none, written as a string.
	Default *string `codec:"d,omitempty" json:"default,omitempty"`
	// Required declares that every run must be given a value. It cannot be combined with default.
	Required bool `codec:"r,omitempty" json:"required,omitempty"`
	// OneOf lists the accepted values. By default any value is accepted.
	OneOf []string `codec:"o,omitempty" json:"one_of,omitempty"`
	// Pattern is a regular expression (RE2) that the whole value must match.
	Pattern string `codec:"p,omitempty" json:"pattern,omitempty"`
	// FreeText lets operators and other jobs give any value where the parameter becomes one argument of a program.
	FreeText bool `codec:"ft,omitempty" json:"free_text,omitempty"`
	// Sensitive treats the value like a secret: it is sealed in the cluster, and masked wherever it would be shown.
	Sensitive bool `codec:"sn,omitempty" json:"sensitive,omitempty"`
}

// Limits of parameters.
const (
	MaxParams = 64
	// MaxParamValue is the maximum size of a default or a choice. A run may be given a value of this size for each
	// parameter, or longer values if all its values together have at most MaxRunParamBytes.
	MaxParamValue    = 4 << 10
	MaxRunParamBytes = 128 << 10
	MaxParamChoices  = 100
)

// paramVariable begins the environment variables that hold parameters.
const paramVariable = "ROTA_PARAM_"

// ParamVariable returns the name of the environment variable that holds a parameter. Shells accept only A to Z, digits
// and '_' in such a name, so every other character is written as U followed by its hexadecimal code point. For example,
// 日期 becomes ROTA_PARAM_U65E5U671F.
func ParamVariable(name string) string {
	var b strings.Builder
	b.WriteString(paramVariable)
	for _, r := range name {
		switch {
		case r >= utf8.RuneSelf:
			fmt.Fprintf(&b, "U%04X", r)
		case r >= 'a' && r <= 'z':
			b.WriteRune(r - 'a' + 'A')
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// ResolveParams returns the value of each of the job's parameters, which is the given value or the default. It returns
// ErrInvalid if a parameter is missing, unknown or invalid.
func (s *JobSpec) ResolveParams(given map[string]string) (map[string]string, error) {
	return s.resolveParams(given, func(p *Param, value string) error {
		if value == "" && p.Required && p.Pattern == "" && len(p.OneOf) == 0 {
			return Reason("param_empty").Wrap(errors.New("it is required, but its value is empty"), p.Name)
		}
		return cmp.Or(p.Check(value), p.checkMaskable(value))
	})
}

// ResolveLoggedParams is like ResolveParams, but for a run in a log entry. It does not check patterns, because they
// were checked before the entry was written.
func (s *JobSpec) ResolveLoggedParams(given map[string]string) (map[string]string, error) {
	return s.ResolveSealedParams(given, nil)
}

func (s *JobSpec) resolveParams(given map[string]string, check func(*Param, string) error) (map[string]string, error) {
	for _, name := range slices.Sorted(maps.Keys(given)) {
		if s.Param(name) == nil {
			return nil, Reason("unknown_param").Errorf("%w: job %s has no param %q", ErrInvalid, s.Key(), Clip(name, MaxNameLength))
		}
	}
	if size, long := ParamBytes(given); long && size > MaxRunParamBytes {
		return nil, fmt.Errorf("%w: the params of job %s have %d bytes, and at most %d are allowed: write the data to a file, and pass its name",
			ErrInvalid, s.Key(), size, MaxRunParamBytes)
	}
	var values map[string]string
	for i := range s.Params {
		p := &s.Params[i]
		value, ok := given[p.Name]
		switch {
		case ok:
			if err := check(p, value); err != nil {
				return nil, fmt.Errorf("%w: param %q of job %s: %w", ErrInvalid, p.Name, s.Key(), err)
			}
		case p.Default != nil:
			value = *p.Default
		default:
			return nil, fmt.Errorf("%w: %w", ErrInvalid, &MissingParamError{s.Key(), p.Name})
		}
		if values == nil {
			values = make(map[string]string, len(s.Params))
		}
		values[p.Name] = value
	}
	return values, nil
}

// ResolveSealedParams is like ResolveLoggedParams, but it does not check the values that masked has sealed. They were
// checked before they were sealed. masked may be nil.
func (s *JobSpec) ResolveSealedParams(given map[string]string, masked *MaskedParams) (map[string]string, error) {
	return s.resolveParams(given, func(p *Param, value string) error {
		if masked.seals(p.Name, value) {
			return nil
		}
		return p.checkChoice(value)
	})
}

// ParamBytes returns the total size of the values, and reports whether one of them exceeds MaxParamValue.
func ParamBytes(params map[string]string) (size int, long bool) {
	for _, value := range params { // order does not matter: the results are a sum and a disjunction
		size, long = size+len(value), long || len(value) > MaxParamValue
	}
	return size, long
}

// CheckParamSize refuses values that are too long for the cluster's log format.
func (s *Settings) CheckParamSize(params map[string]string) error {
	if _, long := ParamBytes(params); long && !s.Supports(FeatureLongParams) {
		return fmt.Errorf("a param has more than %d bytes: %w", MaxParamValue, s.CheckFeature(FeatureLongParams))
	}
	return nil
}
