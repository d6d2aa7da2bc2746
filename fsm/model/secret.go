package model

import (
	"fmt"
	"slices"
	"strings"
)

// StoredSecret is a value that the jobs of its namespace may use. The cluster stores it encrypted, and decrypting it
// requires the key file.
type StoredSecret struct {
	// Namespace is the namespace of the secret.
	Namespace string `codec:"ns" json:"namespace"`
	// Name is the name of the secret.
	Name string `codec:"n" json:"name"`
	// Sealed is the value, sealed for SecretPurpose.
	Sealed []byte `codec:"s" json:"-"`
	// SetAt is the time at which the value was last set.
	SetAt Time `codec:"sa" json:"set_at"`
	// SetBy identifies who last set the value.
	SetBy string `codec:"sb,omitempty" json:"set_by,omitempty"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
}

// Limits of secrets. Every server holds all secrets in memory.
const (
	MaxSecrets = 10_000
	// MaxSecretBytes is the maximum size of one value, and MaxAllSecretBytes is the maximum total size.
	MaxSecretBytes    = 64 << 10
	MaxAllSecretBytes = 64 << 20
)

// SecretPurpose returns the purpose for which a secret is sealed. It includes the name, so a sealed value cannot be
// opened under another name.
func SecretPurpose(namespace, name string) string {
	return "secret " + namespace + "\x00" + name // no name holds a zero byte
}

// NoSecret returns an error that names a missing secret and explains how to create it.
func NoSecret(namespace, name string) error {
	flag := ""
	if namespace != DefaultNamespace {
		flag = "--namespace " + namespace + " "
	}
	return fmt.Errorf(`secret %s: %w in the namespace %s: create it with "rota secret put %s%s"`, name, ErrNotFound, namespace, flag, name)
}

// A text may refer to a secret of its job's namespace: "${secrets.NAME}" stands where a job file says
// secret("NAME"). Texts of a task hold other references too, see ScanText; in those of a notify block
// everything else means itself, and "$${secrets." is "${secrets." itself.

// SecretOpen is the prefix of a reference to a secret.
const SecretOpen = "${" + secretRoot

const secretRoot = "secrets."

// secretFields are the texts of a task that may refer to secrets.
var secretFields = TaskTexts(TakesSecrets)

// noSecretHere says why a secret cannot stand in a text of a task.
const noSecretHere = "a secret cannot be used here, because every user of the machine could read it in the process list: " +
	"put it into env, and have the program read the variable"

// SecretReference returns the secret that a reference names.
func SecretReference(name string) (string, bool) {
	s, ok := strings.CutPrefix(name, secretRoot)
	return s, ok && s != ""
}

// EscapeSecrets escapes s for use in a notify block, so that it expands to itself.
func EscapeSecrets(s string) string { return strings.ReplaceAll(s, SecretOpen, "$"+SecretOpen) }

// expandSecrets replaces the references in a text of a notify block.
func expandSecrets(s string, value func(name string) (string, error)) (string, error) {
	var b strings.Builder
	for {
		before, rest, found := strings.Cut(s, SecretOpen)
		if !found {
			b.WriteString(s)
			return b.String(), nil
		}
		if literal, ok := strings.CutSuffix(before, "$"); ok {
			b.WriteString(literal + SecretOpen)
			s = rest
			continue
		}
		name, after, closed := strings.Cut(rest, "}")
		if !closed || !referenceForm(name) {
			return "", fmt.Errorf("%w: %q: use ${secrets.NAME}, or $${secrets. for the text itself", ErrInvalid, Clip(SecretOpen+rest, 64))
		}
		secret, err := value(name)
		if err != nil {
			return "", err
		}
		b.WriteString(before + secret)
		s = after
	}
}

// ExpandSecrets returns the block with references to secrets replaced by their values. It stops at the first error that
// the function value returns.
func (n *Notify) ExpandSecrets(value func(name string) (string, error)) (*Notify, error) {
	return n.mapTexts(func(_, text string) (string, error) { return expandSecrets(text, value) })
}

// NotifySecretAttributes returns the attributes of a notify block that can refer to secrets.
func NotifySecretAttributes() []string { return []string{"url", "secret", "env"} }

// mapTexts returns a copy of the block in which f has replaced every text that may refer to secrets.
func (n *Notify) mapTexts(f func(field, text string) (string, error)) (*Notify, error) {
	m := textMapper{f: f}
	out := *n
	out.URL = m.text("url", n.URL)
	out.Secret = Secret(m.text("secret", n.Secret.Reveal()))
	out.Env = m.table("env", n.Env)
	return &out, m.err
}

// Secrets returns the names of the secrets that the block refers to.
func (n *Notify) Secrets() []string {
	var found []string
	_, _ = n.ExpandSecrets(func(name string) (string, error) { // what is wrong is reported elsewhere
		found = append(found, name)
		return "", nil
	})
	return found
}

// Secrets returns the names of the secrets that the job refers to, sorted.
func (s *JobSpec) Secrets() []string {
	var found []string
	for i := range s.Tasks {
		for _, name := range s.Tasks[i].References() {
			if secret, ok := SecretReference(name); ok {
				found = append(found, secret)
			}
		}
	}
	for i := range s.Notify {
		found = append(found, s.Notify[i].Secrets()...)
	}
	if name := s.CallSecret(); name != "" {
		found = append(found, name)
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// ValueKey is a random key that seals the values of runs which contain secrets. It is itself sealed with the key file,
// so replacing the cluster's key rewrites only the value keys, and no runs.
type ValueKey struct {
	ID     string `codec:"i"`
	Sealed []byte `codec:"s"`
}

// MaxValueKeys is how many value keys a cluster keeps. Each replacement of the cluster's key adds one, and so may a restore.
const MaxValueKeys = 256
