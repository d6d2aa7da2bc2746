package model

import "cmp"

// AuditRow is a change that somebody has made.
type AuditRow struct {
	// Seq counts the rows.
	Seq uint64 `codec:"s" json:"seq"`
	// Index is that of the change in the log.
	Index uint64 `codec:"i" json:"index"`
	Actor
	// Command is its name in the log, Subject what it was about.
	Command string `codec:"co" json:"command"`
	Subject string `codec:"su,omitempty" json:"subject,omitempty"`
	// Namespaces lists the namespaces that the change affected, separated by commas. "*" means all. It is absent for a change to the cluster itself.
	Namespaces string `codec:"ns,omitempty" json:"namespaces,omitempty"`
}

// Actor is who asked for a change: it stands in the change's entry of the log, between
// the envelope and the body. What the scheduler does itself has none.
type Actor struct {
	// Kind is "token", "oidc", "key_file" or "anonymous".
	Kind string `codec:"k" json:"kind"`
	// Name is that of the token. Claimed: it is only what the caller says of itself.
	Name    string `codec:"n,omitempty" json:"principal,omitempty"`
	Claimed bool   `codec:"c,omitempty" json:"claimed,omitempty"`
	Address string `codec:"a,omitempty" json:"address,omitempty"`
	At      Time   `codec:"t" json:"time"`
}

// Kinds of actors, by what they have shown.
const (
	ActorToken     = "token"
	ActorOIDC      = "oidc"
	ActorKeyFile   = "key_file"
	ActorAnonymous = "anonymous"
)

// String names the actor in a sentence; "" of nil.
func (a *Actor) String() string {
	switch {
	case a == nil:
		return ""
	case a.Claimed && a.Name != "":
		return a.Name + " (unverified)"
	case a.Name == "" && a.Kind == ActorKeyFile:
		return "a holder of the key file"
	}
	return cmp.Or(a.Name, a.Kind)
}

// By returns " by who" for a sentence; "" if that is not known.
func By(who string) string {
	if who == "" {
		return ""
	}
	return " by " + who
}
