package clusterkey

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/hkdf"
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
)

// Ring holds the keys of a file.
type Ring struct {
	keys []*key
	// retired holds keys that were deleted from the file. They only decrypt.
	retired []*key
}

// key is what one line opens.
type key struct {
	id     string // names the key to people: four digits of its public part's hash
	cert   tls.Certificate
	public *ecdsa.PublicKey
	gossip []byte
	admin  string
	seal   []byte
	// sessions takes the place of seal in [Ring.ForSessions].
	sessions []byte
}

// AdminPrefix begins an admin's credential that is made of a key.
const AdminPrefix = "rotaadmin_"

func derive(secret []byte) (*key, error) {
	private, err := derivePrivate(secret)
	if err != nil {
		return nil, err
	}
	k := &key{public: &private.PublicKey}
	if k.cert, err = selfSigned(private); err != nil {
		return nil, err
	}
	if k.id, err = idOf(k.public); err != nil {
		return nil, err
	}
	admin, err := expand(secret, "admin")
	if err != nil {
		return nil, err
	}
	k.admin = AdminPrefix + encode(admin)
	if k.gossip, err = expand(secret, "gossip"); err != nil {
		return nil, err
	}
	if k.sessions, err = expand(secret, "sessions"); err != nil {
		return nil, err
	}
	k.seal, err = expand(secret, "secrets")
	return k, err
}

// expand makes a key of 32 bytes for one purpose.
func expand(secret []byte, purpose string) ([]byte, error) {
	return hkdf.Key(sha256.New, secret, nil, "rota "+purpose, 32)
}

// derivePrivate makes the key for TLS. One number of 2^32 is none that the curve has; the next is
// taken then.
func derivePrivate(secret []byte) (*ecdsa.PrivateKey, error) {
	for i := 0; ; i++ {
		scalar, err := expand(secret, fmt.Sprintf("tls %d", i))
		if err != nil {
			return nil, err
		}
		if private, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), scalar); err == nil || i == 100 {
			return private, err
		}
	}
}

// idOf returns the four hexadecimal digits that people know a key by.
func idOf(public *ecdsa.PublicKey) (string, error) {
	der, err := x509.MarshalPKIXPublicKey(public)
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256(der)
	return hex.EncodeToString(sum[:2]), nil
}

// ID names the key that is used, by four digits that give nothing of it away.
func (r *Ring) ID() string { return r.keys[0].id }

// Has reports whether the key with an ID is among them.
func (r *Ring) Has(id string) bool {
	return slices.ContainsFunc(r.keys, func(k *key) bool { return k.id == id })
}

// IDs names all keys, the one that is used first, with a plus between them.
func (r *Ring) IDs() string {
	ids := make([]string, len(r.keys))
	for i, k := range r.keys {
		ids[i] = k.id
	}
	return strings.Join(ids, "+")
}

// Gossip returns the keys for gossip, 32 bytes each; the first is used.
func (r *Ring) Gossip() [][]byte {
	keys := make([][]byte, len(r.keys))
	for i, k := range r.keys {
		keys[i] = k.gossip
	}
	return keys
}

// Admin returns the credential of those who hold the file.
func (r *Ring) Admin() string { return r.keys[0].admin }

// IsAdmin reports whether a credential is made of one of the keys.
func (r *Ring) IsAdmin(credential string) bool {
	is := 0
	for _, k := range r.keys {
		is |= subtle.ConstantTimeCompare([]byte(credential), []byte(k.admin))
	}
	return is == 1
}

// holds reports whether a public key belongs to one of the keys.
func (r *Ring) holds(public any) bool {
	return slices.ContainsFunc(r.keys, func(k *key) bool { return k.public.Equal(public) })
}
