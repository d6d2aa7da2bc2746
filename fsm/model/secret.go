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

// Bounds of secrets. Every node holds all of them in memory.
const (
	MaxSecrets = 10_000
	// MaxSecretBytes bounds a value, MaxAllSecretBytes all of them together.
	MaxSecretBytes    = 64 << 10
	MaxAllSecretBytes = 64 << 20
)

// SecretPurpose is what a secret is sealed for. One that was moved to another name cannot be opened.
func SecretPurpose(namespace, name string) string {
	return "secret " + namespace + "\x00" + name // no name holds a zero byte
}

// NoSecret says that a secret is not there, and how to make it.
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

// SecretOpen begins a reference to a secret.
const SecretOpen = "${" + secretRoot

const secretRoot = "secrets."

// secretFields are the texts of a task that may refer to secrets.
var secretFields = []string{"env", "url", "headers", "body"}

// noSecretHere says why a secret cannot stand in a text of a task.
const noSecretHere = "a secret cannot be used here, because every user of the machine could read it in the process list: " +
	"put it into env, and have the program read the variable"

// SecretReference returns the secret that a reference names.
func SecretReference(name string) (string, bool) {
	s, ok := strings.CutPrefix(name, secretRoot)
	return s, ok && s != ""
}

// EscapeSecrets returns the text of a notify block that stands for s itself.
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

// ExpandSecrets returns the block with the values of the secrets that it refers to. It stops at the first
// error of value.
func (n *Notify) ExpandSecrets(value func(name string) (string, error)) (*Notify, error) {
	return n.mapTexts(func(_, text string) (string, error) { return expandSecrets(text, value) })
}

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
	slices.Sort(found)
	return slices.Compact(found)
}

// HideValues returns a text in which none of the values stands, but for those of a few letters, which say
// nothing. It finds only exact matches; rota itself uses package mask.
func HideValues(text string, values []string) string {
	const few = 3
	// A shorter one may be a part of a longer one, whose rest would stay.
	longest := slices.SortedFunc(slices.Values(values), func(a, b string) int { return len(b) - len(a) })
	for _, value := range longest {
		if len(value) > few {
			text = strings.ReplaceAll(text, value, RedactedSecret)
		}
	}
	return text
}
