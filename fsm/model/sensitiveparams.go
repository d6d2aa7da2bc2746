package model

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/mask"
)

// This file holds the rules for sensitive parameters. A run gets their values only from a request, and treats them like
// secrets from then on.

// HasSensitiveParams reports whether one of the job's parameters is sensitive.
func (s *JobSpec) HasSensitiveParams() bool {
	return slices.ContainsFunc(s.Params, func(p Param) bool { return p.Sensitive })
}

// MaskSensitive returns the masked form of the given parameters, with the values of the sensitive ones added to the
// secrets that masked has found. masked and the result may be nil.
func (s *JobSpec) MaskSensitive(given map[string]string, masked *MaskedParams) *MaskedParams {
	var values []string
	for i := range s.Params {
		if p := &s.Params[i]; p.Sensitive && given[p.Name] != "" {
			values = append(values, given[p.Name])
		}
	}
	if len(values) == 0 {
		return masked
	}
	if masked != nil {
		values = append(values, masked.Secrets...)
	}
	slices.Sort(values)
	values = slices.Compact(values)
	result := &MaskedParams{Exact: map[string]string{}, Shown: map[string]string{}, Secrets: values}
	secrets := mask.New(values)
	for i := range s.Params {
		name := s.Params[i].Name
		shown := secrets.Text(given[name])
		if s.Params[i].Sensitive && given[name] != "" {
			shown = mask.Marker
		}
		if shown != given[name] {
			result.Exact[name], result.Shown[name] = given[name], shown
		}
	}
	return result
}

// UnmaskedSensitive returns the name of a sensitive parameter whose value a run of another version shows, or "".
func (s *JobSpec) UnmaskedSensitive(r *Run) string {
	for i := range s.Params {
		if p := &s.Params[i]; p.Sensitive && r.Params[p.Name] != "" && r.Params[p.Name] != mask.Marker {
			return p.Name
		}
	}
	return ""
}

// CheckNoSensitive refuses the values of sensitive parameters, for a request that would store them unsealed.
func (s *JobSpec) CheckNoSensitive(given map[string]string) error {
	for i := range s.Params {
		if p := &s.Params[i]; p.Sensitive && given[p.Name] != "" {
			return Reason("param_sensitive").Errorf(`%w: param %q of job %s is sensitive, and a backfill cannot keep its value sealed: start each time with "rota run %s --time TIME", `+
				"or let the job read a secret", ErrInvalid, p.Name, s.Key(), s.Name)
		}
	}
	return nil
}

// quote returns a value of the parameter for an error message.
func (p *Param) quote(value string) string {
	if p.Sensitive {
		return "the value"
	}
	return strconv.Quote(value)
}

// checkMaskable refuses a value that could not be hidden in the output of a task.
func (p *Param) checkMaskable(value string) error {
	if p.Sensitive && value != "" && len(value) < mask.MinLength {
		return Reason("param_too_short").Wrap(fmt.Errorf("it is sensitive, and a value of fewer than %d bytes cannot be masked in output", mask.MinLength), p.Name, mask.MinLength)
	}
	return nil
}

// sensitiveParam refuses the attributes that would reveal the value of a sensitive parameter.
func (v *validator) sensitiveParam(path string, s *JobSpec, p *Param) {
	const public = "every viewer can read the job, so "
	switch {
	case !p.Sensitive:
	case p.Default != nil && *p.Default != "":
		v.add(path+" default", public+`a sensitive param can only have the default "": store a fixed value as a secret instead`)
	case len(p.OneOf) > 0:
		v.add(path+" one_of", public+"a sensitive param cannot list its values")
	case p.Type == ParamBool:
		v.add(path+" type", "a sensitive param cannot be a bool, because true and false cannot be masked")
	case slices.Contains(s.OverlapBy, p.Name):
		v.add("overlap_by", "param %q is sensitive, and the groups of overlap_by are not sealed", p.Name)
	case slices.ContainsFunc(s.Schedules, func(schedule Schedule) bool { return schedule.Params[p.Name] != "" }):
		v.add(path+" sensitive", public+"a schedule cannot set a sensitive param: store a fixed value as a secret instead")
	}
}
