package model

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// notify checks whom a job tells of what.
func (v *validator) notify(s *JobSpec) {
	v.duration("expected_duration", s.ExpectedDuration)
	if own := len(s.NotifyOf(false)); own > MaxNotifyBlocks {
		v.add("notify", "at most %d notify blocks, found %d", MaxNotifyBlocks, own)
	} else if len(s.Notify) > MaxAllNotifyBlocks {
		v.add("notify", "at most %d notify blocks with those of the tasks, found %d", MaxAllNotifyBlocks, len(s.Notify))
		return
	}
	for i := range s.Notify {
		v.notifyBlock(fmt.Sprintf("notify[%d]", i), s, &s.Notify[i])
	}
	if slices.ContainsFunc(s.Notify, Notify.isCallback) {
		v.callbacks(s)
	}
}

func (v *validator) notifyBlock(path string, s *JobSpec, n *Notify) {
	v.events(path+" on", s, n.On)
	if n.Kind != NotifyWebhook && n.Kind != NotifyExec && n.Kind != NotifyJob {
		hint := ""
		if ReceiverKindOf(n.Kind).Name != "" {
			hint = fmt.Sprintf(`, or declare a receiver beside the jobs: receiver %q "NAME" { … }`, n.Kind)
		}
		v.addTitled("Unknown kind of notification", path+" kind", 0, `there is no notify %q: use notify "webhook", "exec" or "job"%s`, n.Kind, hint)
		return
	}
	v.notifyAttributes(path, n)
	if n.Timeout < 0 || n.Timeout > MaxNotifyTimeout {
		v.add(path+" timeout", "%s is outside 0s to %s", n.Timeout, MaxNotifyTimeout)
	}
	if size := len(Marshal(n)); size > MaxNotifyBytes {
		v.add(path, "the block takes %d bytes, at most %d are allowed", size, MaxNotifyBytes)
	}
	if v.enters {
		v.notifySecrets(path, n)
	}
	switch n.Kind {
	case NotifyWebhook:
		v.webhook(path, n)
	case NotifyExec:
		v.notifyExec(path, n)
	}
}

// notifySecrets checks how a block refers to secrets.
func (v *validator) notifySecrets(path string, n *Notify) {
	if _, err := n.ExpandSecrets(func(name string) (string, error) { return "", CheckName(name) }); err != nil {
		v.add(path, "%s", ProblemOf(err))
	}
	for _, text := range append([]string{n.Command, n.SecretFile}, n.Args...) {
		if strings.Contains(text, SecretOpen) {
			v.add(path, "%.64q: %s", text, noSecretHere)
		}
	}
}

// notifyAttributes refuses the attributes that belong to another kind of notify block.
func (v *validator) notifyAttributes(path string, n *Notify) {
	for _, a := range []struct {
		kind, name string
		set        bool
	}{
		{NotifyWebhook, "url", n.URL != ""}, {NotifyWebhook, "secret", n.Secret != ""}, {NotifyWebhook, "secret_file", n.SecretFile != ""},
		{NotifyExec, "command", n.Command != ""}, {NotifyExec, "args", len(n.Args) > 0}, {NotifyExec, "env", len(n.Env) > 0}, {NotifyExec, "user", n.User != ""},
		{NotifyJob, "job", n.Job != ""}, {NotifyJob, "params", len(n.Params) > 0}, {NotifyJob, "params_from", n.ParamsFrom != ""},
	} {
		if a.set && a.kind != n.Kind {
			v.addTitled("Wrong attribute", path+" "+a.name, 0, "%q belongs to notify %q: remove it from this notify %q block", a.name, a.kind, n.Kind)
		}
	}
}

func (v *validator) events(path string, s *JobSpec, on []string) {
	if len(on) == 0 {
		v.addTitled("Missing events", path, 0, "list at least one event, as in on = [%q]. The events are: %s", EventFailure, strings.Join(EventNames, ", "))
	}
	seen := map[string]bool{}
	for i, e := range on {
		switch known := slices.Contains(EventNames, e); {
		case !known && slices.Contains(slices.Concat(JobEvents(), ClusterEvents()), e):
			v.addTitled("Unknown event", path, i+1, `only receivers get %q. Declare one beside the jobs: receiver "webhook" "NAME" { url = … }`, e)
		case !known:
			v.addTitled("Unknown event", path, i+1, "there is no event %q.%s The events are: %s", e, input.Suggest(e, EventNames), strings.Join(EventNames, ", "))
		case seen[e]:
			v.addTitled("Duplicate event", path, i+1, "the list names %q twice", e)
		case e == EventSlow && !s.CanBeSlow():
			v.addTitled("Missing expectation", path, i+1, slowNeeds, e)
		}
		seen[e] = true
	}
}

func (v *validator) webhook(path string, n *Notify) {
	switch {
	case n.URL == "":
		v.add(path+" url", "a webhook needs a url")
	case v.enters && strings.Contains(n.URL, SecretOpen): // what it comes to is not known here
	case !v.webURL(n.URL):
		v.add(path+" url", "use a form such as https://host/path")
	}
	switch {
	case n.Secret != "" && n.SecretFile != "":
		v.add(path+" secret_file", "secret and secret_file cannot be combined")
	case n.Secret == RedactedSecret:
		v.add(path+" secret", "%s", maskedSecretProblem)
	}
	if n.SecretFile != "" && (!isAbsolute(n.SecretFile)) {
		v.add(path+" secret_file", "%q: use an absolute path", n.SecretFile)
	}
}

func isAbsolute(p string) bool { return path.IsAbs(p) && !strings.ContainsRune(p, 0) }

func (v *validator) notifyExec(path string, n *Notify) {
	if n.Command == "" {
		v.addTitled("Missing command", path+" command", 0, `notify "exec" needs a command`)
	}
	if slices.ContainsFunc(append([]string{n.Command}, n.Args...), func(s string) bool { return strings.ContainsRune(s, 0) }) {
		v.add(path+" args", "a command line cannot contain a zero byte")
	}
	v.user(path+" user", n.User)
	for _, name := range slices.Sorted(maps.Keys(n.Env)) {
		if name == "" || strings.ContainsAny(name, "=\x00") || strings.ContainsRune(n.Env[name], 0) {
			v.add(path+" env", "%q is not a valid name of an environment variable, or its value contains a zero byte", name)
		}
	}
}
