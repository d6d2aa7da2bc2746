package apply

import (
	"fmt"
	"net/netip"
	"net/url"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// checkApps refuses executor apps that are about to enter the cluster and break a rule.
func checkApps(v *fsm.View, apps []model.ExecutorApp) error {
	if len(apps) == 0 {
		return nil
	}
	var wrong []api.Diagnostic
	for i := 0; i < len(apps) && len(wrong) < maxDiagnostics; i++ {
		for _, e := range apps[i].Validate() {
			wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf("executor app %.300s: %s", apps[i].Key(), e)})
		}
	}
	return respond.Refused(wrong)
}

// appWarnings describes what keeps the apps of a request, and the jobs that call apps, from working. before is the state
// from before the request.
func appWarnings(before *fsm.View, put *api.PutJobs) (warnings []string) {
	const maxWarnings = 20
	known, tokens := map[model.JobKey]bool{}, map[model.JobKey]string{}
	for app := range before.ExecutorApps() {
		known[app.Key()], tokens[model.JobKey{Namespace: app.Namespace, Name: app.TokenSecret}] = true, app.Name
	}
	for i := range put.Apps {
		app := &put.Apps[i]
		known[app.Key()], tokens[model.JobKey{Namespace: app.Namespace, Name: app.TokenSecret}] = true, app.Name
		warnings = append(warnings, warningsOfApp(before, app)...)
	}
	for i := range put.Jobs {
		job := &put.Jobs[i]
		for _, name := range job.Apps() {
			if key := (model.JobKey{Namespace: job.Namespace, Name: name}); !known[key] {
				known[key] = true
				warnings = append(warnings, fmt.Sprintf("job %s: its runs will wait, because %s", job.Key(), query.NoExecutorCause(before, key)))
			}
		}
		if len(tokens) == 0 {
			continue
		}
		for _, name := range job.Secrets() {
			if app := tokens[model.JobKey{Namespace: job.Namespace, Name: name}]; app != "" {
				warnings = append(warnings, fmt.Sprintf("job %s: its tasks cannot read secret %s, which is the token of executor app %s: use another secret", job.Key(), name, app))
			}
		}
	}
	return warnings[:min(len(warnings), maxWarnings)]
}

func warningsOfApp(before *fsm.View, app *model.ExecutorApp) (warnings []string) {
	add := func(format string, args ...any) {
		warnings = append(warnings, "executor app "+app.Key().String()+": "+fmt.Sprintf(format, args...))
	}
	if before.Secret(app.Namespace, app.TokenSecret) == nil {
		add("its executors cannot register: %s", model.NoSecret(app.Namespace, app.TokenSecret))
	}
	old := before.ExecutorApp(app.Key())
	if old != nil && old.TokenSecret != app.TokenSecret {
		add("its token changes from secret %s to %s; executors with the old token can no longer be called or report results", old.TokenSecret, app.TokenSecret)
	}
	if old == nil || slices.Equal(old.Networks, app.Networks) {
		return warnings
	}
	add("its networks change from %s to %s", respond.Few(old.Networks), respond.Few(app.Networks))
	for e := range before.ExecutorsOf(app.Key()) {
		if ip, ok := ipOf(e.Address); ok && !app.Allows(ip) {
			add("executor %s is outside the new networks, and can no longer be called", e.Address)
			break
		}
	}
	return warnings
}

// ipOf returns the host of a URL if it is an IP address.
func ipOf(address string) (netip.Addr, bool) {
	u, err := url.Parse(address)
	if err != nil {
		return netip.Addr{}, false
	}
	ip, err := netip.ParseAddr(u.Hostname())
	return ip, err == nil
}
