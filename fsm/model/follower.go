package model

import (
	"bytes"
	"cmp"
	"fmt"
)

// CheckAfterWhen returns an error if the job omits after_when although no default would be right for all schedules.
// Stored jobs may omit it, so this is not part of Validate.
func (s *JobSpec) CheckAfterWhen() []*FieldError {
	if !s.lacksAfterWhen() {
		return nil
	}
	message := fmt.Sprintf(`a job that follows several jobs must set after_when: %q runs once for each day on which all of them have succeeded, `+
		`and is right for daily jobs; %q runs when each has succeeded since the last run, for whatever day; %q runs after every success`,
		AfterSameDay, AfterAll, AfterAny)
	if len(s.Schedules) > 0 {
		waits := `the schedule does not wait for the jobs in after, but starts runs of its own. To wait for them, replace after with tasks that have driver = "wait". `
		if len(s.After) == 1 {
			message = fmt.Sprintf("set after_when = %q", AfterAny)
		}
		message = waits + "To run on both occasions, " + message
	}
	return []*FieldError{{Path: "after", Message: message, Summary: "Missing after_when"}}
}

func (s *JobSpec) lacksAfterWhen() bool {
	return s.AfterWhen == "" && (len(s.After) > 1 || len(s.After) == 1 && len(s.Schedules) > 0)
}

// LacksZone reports whether neither a timezone nor a schedule gives the job a time zone.
func (s *JobSpec) LacksZone() bool { return s.Timezone == "" && len(s.Schedules) == 0 }

// ZoneOfRun returns the name of the time zone of a run's run.time. Empty means UTC.
func (s *JobSpec) ZoneOfRun(r *Run) string {
	name, _ := s.Zone()
	return cmp.Or(name, r.InheritedZone)
}

func (s *JobSpec) spellOutFollower(inheritsZone bool) {
	if s.lacksAfterWhen() {
		s.AfterWhen = AfterAll
	}
	if s.AfterWhen == AfterSameDay {
		s.AfterTimezone = cmp.Or(s.AfterTimezone, "UTC")
	}
	if !inheritsZone && s.LacksZone() && (len(s.After) > 0 || s.usesZone() || s.mentionsRunTimeVariable()) {
		s.Timezone = "UTC"
	}
}

func (s *JobSpec) mentionsRunTimeVariable() bool {
	encoded := Marshal(s)
	return bytes.Contains(encoded, []byte("ROTA_RUN_TIME")) || bytes.Contains(encoded, []byte("ROTA_RUN_ORIGINAL_TIME"))
}
