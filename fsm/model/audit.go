package model

import "cmp"

// AuditRow is an entry of the audit log: a change that a user or a program made.
type AuditRow struct {
	// Seq is the sequence number of the entry.
	Seq uint64 `codec:"s" json:"seq"`
	// Index is the log index of the change.
	Index uint64 `codec:"i" json:"index"`
	Actor
	// Command is the name of the command that made the change.
	Command string `codec:"co" json:"command"`
	// Subject describes the object that was changed, such as the name of a job.
	Subject string `codec:"su,omitempty" json:"subject,omitempty"`
	// Namespaces lists the namespaces that the change affected, separated by commas. "*" means all. It is absent for a change to the cluster itself.
	Namespaces string `codec:"ns,omitempty" json:"namespaces,omitempty"`
	// Archived is true if the entry was read from the archive.
	Archived bool `codec:"-" json:"archived,omitempty"`
}

// Actor identifies who requested a change. Changes that the scheduler makes by itself have no actor.
//
// It is encoded in the change's log entry, between the envelope and the body.
type Actor struct {
	// Kind is the way in which the caller was authenticated: token, oidc, key_file, signature or anonymous.
	Kind string `codec:"k" json:"kind"`
	// Name is the name of the token or the person.
	Name string `codec:"n,omitempty" json:"principal,omitempty"`
	// Claimed is true if the caller supplied the name itself, so that it is not verified.
	Claimed bool `codec:"c,omitempty" json:"claimed,omitempty"`
	// Address is the network address from which the request came.
	Address string `codec:"a,omitempty" json:"address,omitempty"`
	// At is the time of the request.
	At Time `codec:"t" json:"time"`
}

// Kinds of actors, according to the credential that they presented.
const (
	ActorToken     = "token"
	ActorOIDC      = "oidc"
	ActorKeyFile   = "key_file"
	ActorAnonymous = "anonymous"
	// ActorSignature is a webhook that has signed its call with the secret of the job's trigger.
	ActorSignature = "signature"
)

// Unverified follows the name of an actor that has supplied the name itself.
const Unverified = " (unverified)"

// String returns the actor's name for use in a sentence, or "" if the actor is nil.
func (a *Actor) String() string {
	switch {
	case a == nil:
		return ""
	case a.Claimed && a.Name != "":
		return a.Name + Unverified
	case a.Name == "" && a.Kind == ActorKeyFile:
		return "a holder of the key file"
	}
	return cmp.Or(a.Name, a.Kind)
}

// By returns " by NAME" for use in a sentence, or "" if the actor is unknown.
func By(who string) string {
	if who == "" {
		return ""
	}
	return " by " + who
}
