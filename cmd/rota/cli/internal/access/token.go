package access

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func tokenCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "token",
		Short: "Create, list and revoke access tokens",
		Example: `  rota token create grafana --role viewer
  rota token list`,
	}
	cmd.AddCommand(createTokenCommand(a), a.WithWatch(listTokensCommand(a)), revokeTokenCommand(a))
	return cmd
}

func createTokenCommand(a *app.App) *cobra.Command {
	var t api.CreateToken
	var jobs []string
	var place model.WorkerPlace
	cmd := &cobra.Command{
		Use:   "create NAME --role ROLE|--job JOB",
		Short: "Create a token and print it once",
		Long: `Create a token and print it to standard output. The token is shown only once, because the
cluster stores only its hash. To use it, set ROTA_TOKEN to the token and ROTA_ADDR to the
address of an agent.

A viewer can read everything except tokens, secret values, backups and agent logs. An operator
can also run, pause, cancel and retry jobs in its namespaces. With --as, an operator can apply
and delete jobs there, and their tasks must run as one of the listed users. An admin can do
everything.

With --isolated, a viewer or an operator sees only its own namespaces, and an operator with --as
also manages their secrets.

A runner can see and start the jobs that --job names, and read and cancel its own runs.

With --job and no role, the token is a caller token: it can start that job through its "call"
trigger, and cannot read anything.

With --role worker, the token is a join token: it lets machines enroll as workers, and gives no
access to the API. The workers run only jobs of the token's namespaces, and get their region,
zone and labels from the token. Workers require a secured cluster.`,
		Example: `  rota token create grafana --role viewer
  rota token create ci --role operator --namespace web --as deploy --expires 90d
  rota token create web-team --role operator --namespace web --as www-data --isolated --rate 50
  rota token create sam --role runner --job web/restart --job web/clear-cache
  rota token create github --job deploy --namespace web
  rota token create gpu-farm --role worker --namespace ml --region eu --label gpu=yes --expires 1d`,
		Args: cobra.ExactArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			return cmp.Or(checkNewToken(cmd, &t, jobs), setWorkerPlace(cmd, &t, &place))
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			t.Name = args[0]
			return createToken(a, cmd, client, t, jobs)
		}),
	}
	flags := cmd.Flags()
	flags.StringVar(&t.Role, "role", "", "role of the token: "+strings.Join(TokenRoles(), ", "))
	flags.StringArrayVar(&jobs, "job", nil, "`JOB` or NAMESPACE/JOB that a runner may start; may be repeated. Without --role, create a token that can only call this job")
	flags.StringArrayVar(&t.Groups, "group", nil, "`GROUP` through which the token can be an approver; may be repeated")
	flags.StringArrayVar(&t.Namespaces, "namespace", nil,
		"`NAMESPACE` in which an operator may act, that an isolated token may read, or whose jobs a worker may run; * for all; may be repeated. With --job, the job's namespace")
	flags.StringArrayVar(&t.Users, "as", nil, "`USER` that the operator's jobs may run as; may be repeated")
	flags.BoolVar(&t.Isolated, "isolated", false, "let the token read only its own namespaces")
	flags.IntVar(&t.Rate, "rate", 0, "accept at most `N` requests per second with this token on each node (default: the cluster's token-rate)")
	flags.Var((*input.DurationFlag)(&t.ExpiresIn), "expires", "lifetime of the token, such as 90d (default: valid until revoked)")
	flags.StringVar(&place.Region, "region", "", "`REGION` of the workers that enroll with the token")
	flags.StringVar(&place.Zone, "zone", "", "`ZONE` of the workers that enroll with the token")
	flags.StringToStringVar(&place.Labels, "label", nil, "label of the workers that enroll with the token, as `KEY=VALUE`; may be repeated")
	return cmd
}

// TokenRoles returns the values of --role.
func TokenRoles() []string { return append(slices.Clone(model.Roles), model.RoleWorker) }

func createToken(a *app.App, cmd *cobra.Command, client *api.Client, t api.CreateToken, jobs []string) error {
	use := "set ROTA_TOKEN to it."
	for _, job := range jobs {
		t.Jobs = append(t.Jobs, model.KeyIn(append(t.Namespaces, a.Namespace)[0], input.Name(job)))
	}
	if len(jobs) > 0 {
		t.Namespaces = nil
	}
	if t.Role == "" {
		key := t.Jobs[0]
		t.Role, t.Job, t.Jobs = model.RoleCaller, &key, nil
		use = fmt.Sprintf("send it as a bearer token with POST /v1/jobs/%s/call?namespace=%s.", url.PathEscape(key.Name), url.QueryEscape(key.Namespace))
	}
	made, err := client.CreateToken(cmd.Context(), t)
	if t.Job != nil && api.ErrorCode(err) == api.CodeNotFound {
		return app.WithSimilarJob(cmd.Context(), client, *t.Job, err)
	}
	if err != nil {
		return err
	}
	if t.Role == model.RoleWorker {
		use = "save it in a file on each machine, and run these commands there as root:\n" +
			"  rota init --worker --token-file FILE --join SERVER:" + serverPort(client) + "\n  systemctl enable --now rota"
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "Token %s: %s. It is shown only once; %s\n", render.Clean(made.Name), render.Clean(rightsOf(a, &made.Token)), use)
	return a.Say(cmd, made, "%s", made.Text)
}

// serverPort returns the port of the server that the client has used, or the default port if its address names none. The
// host is of no use to other machines, because it is often a loopback address.
func serverPort(client *api.Client) string {
	if u, err := url.Parse(client.Addr()); err == nil && u.Port() != "" {
		return u.Port()
	}
	return api.DefaultPort
}

// setWorkerPlace checks --region, --zone and --label, and adds them to the request if any is given.
func setWorkerPlace(cmd *cobra.Command, t *api.CreateToken, place *model.WorkerPlace) error {
	switch text := place.String(); {
	case text == "":
		return nil
	case t.Role != model.RoleWorker:
		return app.Usagef(cmd, "--region, --zone and --label are only for --role worker")
	case !utf8.ValidString(text):
		return app.Usagef(cmd, "%q is not UTF-8: give --region, --zone and --label in UTF-8", text)
	}
	t.Place = place
	return nil
}

func checkNewToken(cmd *cobra.Command, t *api.CreateToken, jobs []string) error {
	switch {
	case len(jobs) > 0 && (t.Role != "" && t.Role != model.RoleRunner || len(t.Users) > 0 || len(t.Namespaces) > 1):
		return app.Usagef(cmd, "--job is for a runner or a caller token: use --role runner or no role, omit --as, and specify at most one --namespace")
	case len(jobs) > 1 && t.Role == "":
		return app.Usagef(cmd, "a caller token is for a single job: give --job once, or add --role runner")
	case len(jobs) == 0 && t.Role == model.RoleRunner:
		return app.Usagef(cmd, "--role runner requires --job, once for each job that the token may start")
	case len(jobs) == 0 && t.Role == "":
		return app.Usagef(cmd, "--role is required, and must be one of %s", strings.Join(TokenRoles(), ", "))
	}
	if t.ExpiresIn < 0 || t.ExpiresIn == 0 && cmd.Flags().Changed("expires") {
		return app.Usagef(cmd, "--expires %s: must be positive; omit it for a token that is valid until it is revoked", time.Duration(t.ExpiresIn))
	}
	return cliflag.CheckChoice(cmd, "role", TokenRoles())
}

// roleOf returns a token's role, with its isolation, jobs, groups and rate.
func roleOf(t *model.Token) string {
	role := t.Role
	if t.Isolated {
		role = "isolated " + role
	}
	if t.Job != nil {
		role += " of " + t.Job.String()
	}
	if len(t.Jobs) > 0 && t.Role != model.RoleRunner {
		role += ", runner"
	}
	if len(t.Jobs) > 0 {
		role += " of " + describe.Few(t.JobNames())
	}
	if len(t.Groups) > 0 {
		role += " (groups: " + describe.Few(t.Groups) + ")"
	}
	if place := t.Place.String(); place != "" {
		role += " (" + place + ")"
	}
	if t.Rate != 0 {
		role += fmt.Sprintf(" (%d/s)", t.Rate)
	}
	return role
}

// rightsOf says in a line what a token is good for.
func rightsOf(a *app.App, t *model.Token) string {
	rights := roleOf(t)
	if len(t.Namespaces) > 0 {
		rights += " in " + strings.Join(t.Namespaces, ", ")
	}
	if len(t.Users) > 0 {
		rights += ", applies jobs as " + strings.Join(t.Users, ", ")
	}
	if t.ExpiresAt != 0 {
		rights += ", until " + a.FormatTime(t.ExpiresAt)
	}
	return rights
}

func listTokensCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls"},
		Short:   "List tokens, including recently revoked tokens",
		Example: `  rota token list`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			return app.Listing[model.Token]{Table: tokensTable, Fetch: app.Pages(cmd.Context(), client.Tokens, api.Read{}), Empty: "There are no tokens."}.Show(a, cmd)
		}),
	}
}

func tokensTable(tokens []model.Token, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "TOKEN", Name: true}, {Title: "ROLE", Flexible: true}, {Title: "NAMESPACES", Flexible: true}, {Title: "AS", Flexible: true, Optional: 4},
		{Title: "CREATED", Optional: 2}, {Title: "BY", Flexible: true, Optional: 1}, {Title: "EXPIRES", Optional: 5},
		{Title: "STATUS"}, {Title: "LAST USED", Optional: 3},
	}}
	for i := range tokens {
		tok := &tokens[i]
		status := "good"
		if !tok.Live(model.At(now)) {
			status = "expired"
		}
		if tok.RevokedAt != 0 {
			status = "revoked"
		}
		t.Add(render.Text(tok.Name), render.Text(roleOf(tok)), render.Text(strings.Join(tok.Namespaces, ", ")), render.Text(strings.Join(tok.Users, ", ")),
			render.TimeCell(tok.CreatedAt, now), render.Text(tok.CreatedBy), render.TimeCell(tok.ExpiresAt, now), render.Text(status), render.TimeCell(tok.LastUsedAt, now))
	}
	return t
}

func revokeTokenCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "revoke NAME",
		Short: "Revoke a token and close its open streams",
		Long: `Revoke a token, and end the log and event streams that were opened with it.

Revoking a join token keeps new workers from enrolling. Workers that have already enrolled keep
running jobs: use "rota node remove" to revoke their access.`,
		Example: `  rota token revoke grafana`,
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			revoked, err := client.RevokeTokenWithDetails(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			if revoked.Workers > 0 {
				return a.Say(cmd, revoked, "Revoked token %s. This does not affect the workers that enrolled with it (%d): remove a worker with \"rota node remove NODE\".",
					revoked.Name, revoked.Workers)
			}
			return a.Say(cmd, revoked, "Revoked token %s.", revoked.Name)
		}),
	}
}

func auditCommand(a *app.App) *cobra.Command {
	var limit int
	var filter api.AuditFilter
	cmd := &cobra.Command{
		Use:   "audit",
		Short: "Show the audit log of changes, newest first",
		Long: `List the changes that users and their programs have made, newest first. Memory holds the
last 10,000 of each kind, and the archive older ones. The kinds are changes to the cluster, changes
to jobs, requests for runs, and enrollments of workers. The scheduler's own actions are not listed.
With --namespace, the list has only the changes that have affected that namespace.

A name that is marked as claimed was supplied by the caller and not verified, because the caller
used the key file or no credential.`,
		Example: `  rota audit --since 24h
  rota audit --principal ci --subject backup`,
		Args:    cobra.NoArgs,
		PreRunE: func(cmd *cobra.Command, _ []string) error { return cliflag.CheckLimit(cmd, limit) },
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			if cmd.Flags().Changed("namespace") {
				filter.Namespace = a.Namespace
			}
			fetch := app.PagesOf(cmd.Context(), client.Audit, filter, api.Read{})
			return app.Listing[model.AuditRow]{Limit: limit, Table: auditTable, Empty: "No changes match.", Records: "changes", Fetch: fetch}.Show(a, cmd)
		}),
	}
	cliflag.Limit(cmd, &limit, cliflag.HistoryLimit)
	cmd.Flags().StringVar(&filter.Since, "since", "", "only changes since this `TIME`, as RFC 3339 or a duration such as 2h")
	cmd.Flags().StringVar(&filter.Principal, "principal", "", "only changes by this token or user, or by a kind of caller: token, key_file, anonymous")
	cmd.Flags().StringVar(&filter.Subject, "subject", "", "only changes whose subject contains this string, such as a job's name")
	return a.WithWatch(cmd)
}

func auditTable(rows []model.AuditRow, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "WHEN"}, {Title: "WHO", Flexible: true}, {Title: "BY", Optional: 2}, {Title: "FROM", Optional: 1}, {Title: "CHANGE"}, {Title: "SUBJECT", Whole: true},
	}}
	for i := range rows {
		row := &rows[i]
		name := cmp.Or(row.Name, "unknown")
		if row.Claimed {
			name += " (claimed)"
		}
		t.Add(render.TimeCell(row.At, now), render.Text(name), render.Text(strings.ReplaceAll(row.Kind, "_", " ")),
			render.Text(row.Address), render.Text(row.Command), render.TextWithRunIDs(row.Subject))
	}
	return t
}
