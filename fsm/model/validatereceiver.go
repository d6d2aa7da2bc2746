package model

import (
	"bytes"
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// maxRecipients bounds the addresses of a mail.
const maxRecipients = 100

// Complete prepares a receiver for being applied: it sets the default events and normalizes the names. A receiver
// without a namespace gets the given namespace, and the heartbeat gets the default namespace.
func (r *ReceiverSpec) Complete(namespace string) {
	if r.IsHeartbeat() {
		namespace = DefaultNamespace
	}
	if mapped, err := r.mapTexts(normalSecrets); err == nil { // else it is reported elsewhere
		*r = *mapped
	}
	r.Namespace, r.Name = input.Name(cmp.Or(r.Namespace, namespace)), input.Name(r.Name)
	if r.On == nil && !r.IsHeartbeat() {
		r.On = slices.Clone(ReceiverKindOf(r.Kind).Default)
	}
}

// Attributes returns the attributes that a receiver of this kind accepts. If heartbeat is true, it returns those that
// the heartbeat accepts.
func (k *ReceiverKind) Attributes(heartbeat bool) []string {
	if !heartbeat {
		common := []string{"on", "except", "after_failures", "timeout", "link", "no_output", "namespace", "all_namespaces", "language", "timezone"}
		if !k.Incidents && !k.Latest { // those services send their own reminders
			common = append(common, "repeat_interval")
		}
		return slices.Concat(k.Required, k.Optional, common)
	}
	aboutEvents := func(name string) bool { return name == "group_for" || name == "quiet" || name == "per_job" }
	return slices.DeleteFunc(slices.Concat(k.Required, k.Optional, []string{"every", "timeout"}), aboutEvents)
}

// ChangesFrom returns the attributes in which the receiver differs from an older version.
func (r *ReceiverSpec) ChangesFrom(old *ReceiverSpec) (names []string) {
	is, was := reflect.ValueOf(*r), reflect.ValueOf(*old)
	for i := range is.NumField() {
		a, b := is.Field(i), was.Field(i)
		empty := (a.Kind() == reflect.Slice || a.Kind() == reflect.Map) && a.Len()+b.Len() == 0
		if !empty && !bytes.Equal(Marshal(a.Interface()), Marshal(b.Interface())) {
			name, _, _ := strings.Cut(is.Type().Field(i).Tag.Get("json"), ",")
			names = append(names, name)
		}
	}
	return names
}

// Validate checks a completed receiver before it is written to the log, and returns all errors. The path of an error is
// an attribute or is empty, and errors never contain secrets. It does not check templates, addresses or time zones,
// because those checks need libraries.
func (r *ReceiverSpec) Validate() []*FieldError {
	v := &validator{enters: true, parses: true, checkName: CheckName}
	if v.receiver(r) {
		v.receiverAttributes(r)
		v.receiverTarget(r)
		v.receiverTiming(r)
	}
	return v.errs
}

// ValidateLogged checks the properties that Apply relies on, using the log's rule for names.
func (r *ReceiverSpec) ValidateLogged(checkName func(string) error) []*FieldError {
	v := &validator{checkName: checkName}
	v.receiver(r)
	return v.errs
}

// receiver checks names and bounds, and reports whether the kind is known.
func (v *validator) receiver(r *ReceiverSpec) bool {
	v.name("namespace", r.Namespace)
	v.name("name", r.Name)
	if size := len(Marshal(r)); size > MaxReceiverBytes {
		v.add("", "the block takes %d bytes, at most %d are allowed", size, MaxReceiverBytes)
	}
	v.duration("group_for", r.GroupFor)
	v.duration("every", r.Every)
	v.duration("repeat_interval", r.RepeatInterval)
	kind := ReceiverKindOf(r.Kind)
	switch own := r.Key() == (JobKey{DefaultNamespace, HeartbeatName}); {
	case kind.Name == "":
		v.add("kind", "%.64q: use one of %s", r.Kind, strings.Join(ReceiverKinds(), ", "))
		return false
	case r.IsHeartbeat() && !kind.Heartbeat:
		v.add("kind", "%q is not a kind of heartbeat: use healthchecks, webhook or command", r.Kind)
		return false
	case r.IsHeartbeat() && !own:
		v.add("every", "is for the cluster's heartbeat, which has the name %q and the namespace %q", HeartbeatName, DefaultNamespace)
	case r.AllNamespaces && r.Namespace != DefaultNamespace:
		v.add("all_namespaces", "a receiver for all namespaces must be in the namespace %[1]q: set namespace = %[1]q", DefaultNamespace)
	case !r.IsHeartbeat() && r.Name == HeartbeatName:
		v.add("name", "%q is the name of the cluster's heartbeat: choose another", r.Name)
	}
	return true
}

// receiverAttributes checks that it has those that its kind needs, and none of another kind.
func (v *validator) receiverAttributes(r *ReceiverSpec) {
	kind := ReceiverKindOf(r.Kind)
	set, taken := r.ChangesFrom(&ReceiverSpec{Namespace: r.Namespace, Name: r.Name, Kind: r.Kind}), kind.Attributes(r.IsHeartbeat())
	for _, name := range set {
		if !slices.Contains(taken, name) {
			v.add(name, "the kind %s does not accept this attribute; it accepts %s", r.Kind, strings.Join(taken, ", "))
		}
	}
	for _, name := range kind.Required {
		if !slices.Contains(set, name) {
			v.add(name, "the kind %s requires this attribute", r.Kind)
		}
	}
	v.receiverEvents(r)
	v.choice("language", r.Language)
	v.between("after_failures", int64(r.AfterFailures), 0, MaxAfterFailures)
	v.between("to", int64(len(r.To)), 0, maxRecipients)
}

// receiverTarget checks where it sends to, and with which credentials.
func (v *validator) receiverTarget(r *ReceiverSpec) {
	_, _ = r.mapTexts(func(field, text string) (string, error) { // errors are added here
		if text == RedactedSecret {
			v.add(field, "%s", maskedSecretProblem)
		} else if _, err := expandSecrets(text, func(name string) (string, error) { return "", CheckName(name) }); err != nil {
			v.add(field, "it refers to a secret by an invalid name: use ${secrets.NAME}")
		}
		return text, nil
	})
	if url := r.URL.Reveal(); url != "" && url != RedactedSecret && !strings.Contains(url, SecretOpen) && !v.webURL(url) {
		v.add("url", "use a form such as https://host/path")
	}
	if r.Link != "" && (!v.webURL(r.Link) || strings.ContainsAny(r.Link, "@?# ")) {
		v.add("link", "use the address of the web UI, such as https://rota.example.com:7700")
	}
	v.choice("tls", r.TLS)
	if (r.Username == "") != (r.Password == "") {
		v.add("password", "username and password must be set together")
	}
	v.user("user", r.User)
	for _, text := range append([]string{r.Command}, r.Args...) {
		if strings.Contains(text, SecretOpen) || strings.ContainsRune(text, 0) {
			v.add("args", "a command line cannot contain a zero byte or a secret: put the secret into env")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.Env)) {
		if name == "" || strings.ContainsAny(name, "=\x00") || strings.ContainsRune(r.Env[name], 0) {
			v.add("env", "%q is not a valid name of an environment variable, or its value contains a zero byte", name)
		}
	}
}

// receiverTiming checks when it sends.
func (v *validator) receiverTiming(r *ReceiverSpec) {
	if least := ReceiverKindOf(r.Kind).MinGroupFor; r.GroupFor > 0 && (r.GroupFor < least || r.GroupFor > MaxGroupFor) {
		v.add("group_for", "%s is outside %s to %s: the minimum keeps within the rate limit of the service", r.GroupFor, least, MaxGroupFor)
	}
	if r.Every > 0 && (r.Every < MinHeartbeatEvery || r.Every > Day) {
		v.add("every", "%s is outside %s to %s", r.Every, MinHeartbeatEvery, Day)
	}
	if r.RepeatInterval > 0 && (r.RepeatInterval < MinRepeatInterval || r.RepeatInterval > MaxRepeatInterval) {
		v.add("repeat_interval", "%s is outside %s to %s", r.RepeatInterval, MinRepeatInterval, MaxRepeatInterval)
	}
	if r.Timeout < 0 || r.Timeout > MaxNotifyTimeout {
		v.add("timeout", "%s is outside 0s to %s", r.Timeout, MaxNotifyTimeout)
	}
	v.between("quiet", int64(len(r.Quiet)), 0, MaxQuietHours)
	for i := range r.Quiet {
		v.hours(indexed("quiet", i), &r.Quiet[i])
	}
}

// hours checks all but the zone.
func (v *validator) hours(path string, q *Hours) {
	from, isFrom := MinuteOfDay(q.From)
	to, isTo := MinuteOfDay(q.To)
	switch {
	case !isFrom || from == minutesOfDay:
		v.add(path+" from", `%.16q: use a time of day such as "22:00"`, q.From)
	case !isTo:
		v.add(path+" to", `%.16q: use a time of day such as "07:00"`, q.To)
	case from == to:
		v.add(path+" to", "it equals from: for a whole day write from = \"00:00\" and to = \"24:00\"")
	}
	v.someOf(path+" days", q.Days, Weekdays())
}
