package clusterkey

import "slices"

// wrapPurpose returns the purpose for which the encryption key with the given ID is sealed.
func wrapPurpose(id string) string { return "retired key " + id }

// opener returns the key of the file, or the retired key, with the given ID. It returns nil if there is none.
func (r *Ring) opener(id string) *key {
	for _, k := range slices.Concat(r.keys, r.retired) {
		if k.id == id {
			return k
		}
	}
	return nil
}

// Opens reports whether the ring can decrypt what the key with the given ID has sealed.
func (r *Ring) Opens(id string) bool { return r.opener(id) != nil }

// Wrap seals the part of one key that decrypts data with another key of the file. The result gives no access to a
// cluster. Wrap returns [ErrSealed] if the ring lacks either key.
func (r *Ring) Wrap(id, with string) ([]byte, error) {
	if !r.Opens(id) || !r.Has(with) {
		return nil, ErrSealed
	}
	wrapper := Ring{keys: []*key{r.opener(with)}}
	return wrapper.Seal(wrapPurpose(id), r.opener(id).seal)
}

// WithRetired returns a ring that can also decrypt with a key that [Ring.Wrap] has sealed. It uses that key for nothing
// else. If the ring has the key already, or cannot open wrapped, WithRetired returns r.
func (r *Ring) WithRetired(id string, wrapped []byte) *Ring {
	seal, err := r.Open(wrapPurpose(id), wrapped)
	if err != nil || r.Opens(id) {
		return r
	}
	return &Ring{keys: r.keys, retired: append(slices.Clone(r.retired), &key{id: id, seal: seal})}
}
