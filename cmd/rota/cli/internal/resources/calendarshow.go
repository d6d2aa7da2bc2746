package resources

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/workdays"
	"github.com/rota-scheduler/rota/transport/api"
)

// calendarDays is the JSON of "rota calendars show".
type calendarDays struct {
	Calendar model.JobKey  `json:"calendar"`
	Year     int           `json:"year"`
	Items    []calendarDay `json:"items"`
}

type calendarDay struct {
	Date    string `json:"date"`
	Weekday string `json:"weekday"`
	Working bool   `json:"working"`
	Source  string `json:"source"`
}

func showCalendarCommand(a *app.App) *cobra.Command {
	var year int
	cmd := &cobra.Command{
		Use:   "show CALENDAR",
		Short: "List the holidays and extra working days of a calendar",
		Long: `List the holidays and extra working days of a calendar in one year. The source of a day is the
title of its event in a published file, the name of its entry in holidays or workdays, or the
name of the country's holiday. Ordinary weekends are not listed.`,
		Example: `  rota calendars show office
  rota calendars show cn --year 2027`,
		Args: cobra.ExactArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("year") && (year < model.MinCalendarYear || year > model.MaxCalendarYear) {
				return app.Usagef(cmd, "--year %d: must be from %d to %d", year, model.MinCalendarYear, model.MaxCalendarYear)
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			key := a.JobKey(args[0])
			list, err := app.Collect(0, app.PagesOf(cmd.Context(), client.Calendars, key.Namespace, api.Read{}))
			if err != nil {
				return err
			}
			i := slices.IndexFunc(list.Items, func(c api.ListedCalendar) bool { return c.Key() == key })
			if i < 0 {
				return fmt.Errorf(`calendar %s does not exist: "rota calendars" lists the calendars; declare an iCalendar file with a calendar block first`, key)
			}
			days, err := daysOfCalendar(&list.Items[i].WorkCalendar, cmp.Or(year, a.Now().In(a.Zone()).Year()))
			if err != nil {
				return err
			}
			if len(days.Items) == 0 && !a.JSON() {
				fmt.Fprintf(cmd.ErrOrStderr(), "The calendar has no holidays or extra working days in %d.\n", days.Year)
			}
			return a.ShowTable(cmd, days, days.table)
		}),
	}
	cmd.Flags().IntVar(&year, "year", 0, "`YEAR` to show (default: the current year)")
	return cmd
}

func daysOfCalendar(spec *model.WorkCalendar, year int) (calendarDays, error) {
	days := calendarDays{Calendar: spec.Key(), Year: year, Items: []calendarDay{}}
	calendar, err := workdays.Compile(spec)
	if err != nil {
		return days, err
	}
	for _, day := range calendar.Days(year) {
		days.Items = append(days.Items, calendarDay{day.Date.Format(time.DateOnly), day.Date.Format("Mon"), day.Working, day.Name})
	}
	return days, nil
}

func (c calendarDays) table() *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "DATE"}, {Title: "WEEKDAY"}, {Title: "KIND"}, {Title: "SOURCE", Whole: true}}}
	for _, day := range c.Items {
		kind := "day off"
		if day.Working {
			kind = "working day"
		}
		t.Add(render.Text(day.Date), render.Text(day.Weekday), render.Text(kind), render.Text(day.Source))
	}
	return t
}
