package model

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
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
	if n.Kind != NotifyWebhook && n.Kind != NotifyExec && n.Kind != NotifyJob {
		v.add(path, `%q: use notify "webhook", "exec" or "job"`, n.Kind)
		return
	}
	v.events(path+" on", s, n.On)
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
		v.add(path, "%s", strings.TrimPrefix(err.Error(), ErrInvalid.Error()+": "))
	}
	for _, text := range append([]string{n.Command, n.SecretFile}, n.Args...) {
		if strings.Contains(text, SecretOpen) {
			v.add(path, "%.64q: %s", text, noSecretHere)
		}
	}
}

func (v *validator) events(path string, s *JobSpec, on []string) {
	if len(on) == 0 {
		v.add(path, "use at least one of %s", strings.Join(EventNames, ", "))
	}
	seen := map[string]bool{}
	for _, e := range on {
		switch {
		case !slices.Contains(EventNames, e):
			v.add(path, "%q: use one of %s", e, strings.Join(EventNames, ", "))
		case seen[e]:
			v.add(path, "names %q twice", e)
		case e == EventSlow && !s.CanBeSlow():
			v.add(path, slowNeeds, e)
		}
		seen[e] = true
	}
}

func (v *validator) webhook(path string, n *Notify) {
	if n.Command != "" || len(n.Args) > 0 || len(n.Env) > 0 || n.User != "" {
		v.add(path, `a webhook does not accept command, args, env or user: those belong to notify "exec"`)
	}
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
	if n.URL != "" || n.Secret != "" || n.SecretFile != "" {
		v.add(path, `notify "exec" does not accept url, secret or secret_file: those belong to notify "webhook"`)
	}
	if n.Command == "" {
		v.add(path+" command", `notify "exec" needs a command`)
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
