package operations

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
)

// hoursFlags are --hours and --timezone.
type hoursFlags struct {
	texts []string
	zone  string
	hours []model.ScaleHours
}

func (f *hoursFlags) parse(cmd *cobra.Command) error {
	for _, text := range f.texts {
		if text == "none" {
			continue
		}
		h, err := parseHours(text)
		if err != nil {
			return app.Usagef(cmd, `--hours %q: %s, as in "mon-fri 08:00-19:00 6-20"`, text, err)
		}
		f.hours = append(f.hours, h)
	}
	return nil
}

// merge changes what was given. New hours keep the zone of the old ones.
func (f *hoursFlags) merge(s *model.Autoscale) {
	zone := f.zone
	if len(s.Hours) > 0 {
		zone = cmp.Or(zone, s.Hours[0].Timezone)
	}
	if f.texts != nil {
		s.Hours = f.hours
	}
	for i := range s.Hours {
		if f.texts != nil || f.zone != "" {
			s.Hours[i].Timezone = zone
		}
	}
}

// parseHours reads "[DAYS] FROM-TO MIN-MAX". The values are checked by the cluster.
func parseHours(text string) (h model.ScaleHours, err error) {
	words := strings.Fields(strings.ToLower(text))
	if len(words) == 3 {
		if h.Days, err = parseDays(words[0]); err != nil {
			return h, err
		}
		words = words[1:]
	}
	if len(words) != 2 {
		return h, errors.New("expected optional days, a time range and the bounds")
	}
	h.From, h.To, _ = strings.Cut(words[0], "-")
	least, most, _ := strings.Cut(words[1], "-")
	var badMin, badMax error
	h.Min, badMin = strconv.Atoi(least)
	h.Max, badMax = strconv.Atoi(most)
	if _, isTime := model.MinuteOfDay(h.From); !isTime || badMin != nil || badMax != nil {
		return h, errors.New("expected a time range, then the minimum and maximum number of nodes")
	}
	return h, nil
}

// parseDays reads "mon-fri,sun". A range may pass the end of the week.
func parseDays(text string) (days []string, _ error) {
	week := model.Weekdays()
	for part := range strings.SplitSeq(text, ",") {
		first, last, isRange := strings.Cut(part, "-")
		if !isRange {
			last = first
		}
		from, to := slices.Index(week, first), slices.Index(week, last)
		if from < 0 || to < 0 {
			return nil, fmt.Errorf("%q is not a day or a range of days (%s)", part, strings.Join(week, ", "))
		}
		for n := range (to-from+len(week))%len(week) + 1 {
			if day := week[(from+n)%len(week)]; !slices.Contains(days, day) {
				days = append(days, day)
			}
		}
	}
	return days, nil
}
