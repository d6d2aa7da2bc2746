package model

import (
	"bytes"
	"slices"
)

// A job file that was exported from a cluster has RedactedSecret in place of each secret that is written into a notify
// block or a receiver. When the file is applied, such a block keeps its stored secrets, but only if nothing else in the
// block has changed. Otherwise a caller could send a secret that it cannot read to another destination.

// maskedSecretProblem is the message for a RedactedSecret that no stored secret replaces.
const maskedSecretProblem = `"` + RedactedSecret + `" keeps a stored secret only while the cluster has the same block without any other change: ` +
	`write the secret itself, or store it with "rota secret put NAME" and write secret("NAME")`

// standInSecret is a valid value for every attribute that can be masked.
const standInSecret = SecretOpen + "stored}"

// KeepSecrets returns the blocks with the secrets of the stored blocks that they otherwise equal. It replaces only
// masked secrets, or all secrets if all is set. It does not modify its arguments.
func KeepSecrets(blocks, stored []Notify, all bool) []Notify {
	masked := func(n Notify) string {
		n.Secret = Secret(n.Secret.String())
		return string(Marshal(&n))
	}
	secrets := map[string][]Secret{} // equal blocks get their secrets in order
	for _, n := range stored {
		key := masked(n)
		secrets[key] = append(secrets[key], n.Secret)
	}
	blocks = slices.Clone(blocks)
	for i := range blocks {
		if secret := blocks[i].Secret; secret != RedactedSecret && (!all || secret.String() != RedactedSecret) {
			continue
		}
		if key := masked(blocks[i]); len(secrets[key]) > 0 {
			blocks[i].Secret, secrets[key] = secrets[key][0], secrets[key][1:]
		}
	}
	return blocks
}

// KeepSecrets returns the stored receiver if r equals it except for masked secrets, or except for any secrets if all is
// set. Otherwise it returns r. stored may be nil.
func (r *ReceiverSpec) KeepSecrets(stored *ReceiverSpec, all bool) *ReceiverSpec {
	if stored == nil {
		return r
	}
	compared := r
	if all {
		compared = r.Redacted()
	}
	sameHost := !all || r.URL == RedactedSecret || r.Destination() == stored.Destination() // the host is not a secret
	if sameHost && len(compared.ChangesFrom(stored.Redacted())) == 0 {
		return stored
	}
	return r
}

// WithoutMasks returns a copy in which a valid value replaces each masked secret, so that the receiver can be
// validated without the cluster.
func (r *ReceiverSpec) WithoutMasks() *ReceiverSpec {
	out, _ := r.mapTexts(func(_, text string) (string, error) { return withoutMask(text), nil }) // the function cannot fail
	return out
}

// WithoutMasks is like [ReceiverSpec.WithoutMasks] for a job.
func (s *JobSpec) WithoutMasks() *JobSpec {
	out := *s
	out.Notify = notifyWithoutMasks(s.Notify)
	return &out
}

// WithoutMasks is like [ReceiverSpec.WithoutMasks] for defaults.
func (d *Defaults) WithoutMasks() *Defaults {
	out := *d
	out.Notify = notifyWithoutMasks(d.Notify)
	return &out
}

func notifyWithoutMasks(blocks []Notify) []Notify {
	blocks = slices.Clone(blocks)
	for i := range blocks {
		blocks[i].Secret = Secret(withoutMask(blocks[i].Secret.Reveal()))
	}
	return blocks
}

func withoutMask(text string) string {
	if text == RedactedSecret {
		return standInSecret
	}
	return text
}

// WithoutInherited returns a stored job without the notify blocks that it would get from these defaults. It returns
// the job itself if its blocks are its own.
func (d *Defaults) WithoutInherited(stored *JobSpec) *JobSpec {
	bare := *stored
	bare.Notify = stored.NotifyOf(true)
	filled, withoutEnv := bare, *d
	withoutEnv.Env = nil
	withoutEnv.fill(&filled)
	if len(bare.Notify) < len(stored.Notify) && bytes.Equal(Marshal(filled.Notify), Marshal(stored.Notify)) {
		return &bare
	}
	return stored
}
