package resources

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func calendarsCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "calendars",
		Short: "List the calendars of working days",
		Long: `List the calendars of working days, with the last date that their lists of holidays and workdays
cover. "rota calendars show" lists the days of one calendar.`,
		Example: `  rota calendars
  rota calendars -A`,
		Args: cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			empty := "There are no calendars in " + a.Scope() + "."
			elsewhere := app.ElsewhereOf(client.Calendars, api.AllNamespaces, func(c *api.ListedCalendar) string { return c.Key().Namespace })
			return app.Listing[api.ListedCalendar]{Table: calendarsTable, Empty: empty, Elsewhere: elsewhere, Fetch: func(page api.Page) (api.List[api.ListedCalendar], error) {
				list, err := client.Calendars(cmd.Context(), a.Namespace, page, api.Read{})
				for i := range list.Items {
					if text := list.Items[i].Warning; text != "" {
						app.Warn(cmd.ErrOrStderr(), []string{text})
					}
				}
				return list, err
			}}.Show(a, cmd)
		}),
	}
	cmd.AddCommand(showCalendarCommand(a), &cobra.Command{
		Use:     "delete CALENDAR",
		Short:   "Delete a calendar that no job uses",
		Example: `  rota calendars delete office`,
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			key := a.JobKey(args[0])
			if err := client.DeleteCalendar(cmd.Context(), key); err != nil {
				return err
			}
			return a.Say(cmd, deletedCalendar{key, true}, "Deleted calendar %s.", key)
		}),
	})
	return a.NamespacedList(cmd)
}

// deletedCalendar is the JSON of a calendar's deletion.
type deletedCalendar struct {
	Calendar model.JobKey `json:"calendar"`
	Deleted  bool         `json:"deleted"`
}

func calendarsTable(calendars []api.ListedCalendar, _ time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "CALENDAR", Name: true}, {Title: "COUNTRY"}, {Title: "WEEKEND"}, {Title: "HOLIDAYS"}, {Title: "WORKDAYS"}}}
	for i := range calendars {
		c := &calendars[i]
		t.Add(render.Text(c.Key().String()), render.Text(c.Country), render.Text(cmp.Or(strings.Join(c.Weekend, ", "), "sat, sun")),
			render.Text(listedDays(c.Holidays)), render.Text(listedDays(c.Workdays)))
	}
	return t
}

// listedDays counts the entries of a list, and names its last day.
func listedDays(days []model.DaySpan) string {
	last := ""
	for _, d := range days {
		if end := cmp.Or(d.To, d.From); len(end) == len(time.DateOnly) {
			last = max(last, end)
		}
	}
	switch {
	case len(days) == 0:
		return ""
	case last == "":
		return fmt.Sprint(len(days))
	}
	return fmt.Sprintf("%d, until %s", len(days), last)
}
