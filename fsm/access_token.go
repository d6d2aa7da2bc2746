package fsm

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// PutToken makes a token. Repeated, it changes nothing.
type PutToken struct {
	At    model.Time  `codec:"at"`
	Token model.Token `codec:"t"`
}

// DeleteToken revokes the tokens of a name. Their rows stay until there is no room for them.
type DeleteToken struct {
	At   model.Time `codec:"at"`
	By   string     `codec:"by,omitempty"`
	Name string     `codec:"n"`
}

func applyPutToken(c *change, cmd *PutToken) (any, error) {
	t := cmd.Token
	if old := c.token(t.ID); old != nil {
		if old.Name == t.Name && slices.Equal(old.Digest, t.Digest) {
			return old, nil
		}
		return nil, fmt.Errorf("%w: there is a token with the ID %s: repeat the request", model.ErrConflict, t.ID)
	}
	if err := cmp.Or(t.ValidateLogged(c.checkName), t.CheckFormat(c.Settings())); err != nil {
		return nil, err
	}
	if t.ExpiresAt != 0 && t.ExpiresAt <= cmd.At {
		return nil, fmt.Errorf("%w: token %s would have expired at %s", model.ErrInvalid, t.Name, t.ExpiresAt)
	}
	if c.liveToken(t.Name, cmd.At) != nil {
		return nil, model.Reason("token_exists").Errorf("%w: there is a token %s: revoke it first, or take another name", model.ErrConflict, t.Name)
	}
	if err := makeTokenRoom(c, cmd.At); err != nil {
		return nil, err
	}
	t.CreatedAt, t.CreatedBy = cmd.At, model.Clip(t.CreatedBy, model.MaxStatusBy)
	t.RevokedAt, t.RevokedBy = 0, ""
	c.putToken(&t)
	return &t, nil
}

// makeTokenRoom forgets the oldest token that cannot be used any more, if there is no room
// for another one.
func makeTokenRoom(c *change, now model.Time) error {
	n := 0
	var oldest *model.Token
	for t := range c.Tokens() {
		n++
		if !t.Live(now) && (oldest == nil || t.CreatedAt < oldest.CreatedAt) {
			oldest = t
		}
	}
	switch {
	case n < model.MaxTokens:
		return nil
	case oldest == nil:
		return fmt.Errorf("%w: there are %d tokens, which is as many as there may be: revoke one first", model.ErrConflict, n)
	}
	c.remove(tableTokens, oldest)
	return nil
}

func applyDeleteToken(c *change, cmd *DeleteToken) (any, error) {
	var revoked *model.Token
	for _, old := range slices.Collect(c.tokensOf(cmd.Name)) {
		if old.RevokedAt != 0 {
			continue
		}
		t := *old
		t.RevokedAt, t.RevokedBy = cmd.At, model.Clip(cmd.By, model.MaxStatusBy)
		c.putToken(&t)
		revoked = &t
	}
	if revoked == nil {
		return nil, model.Reason("no_token").Errorf("token %s: %w", model.Clip(cmd.Name, model.MaxNameLength), model.ErrNotFound)
	}
	return revoked, nil
}

func (c *change) putToken(t *model.Token) {
	t.ModifyIndex = c.index
	c.put(tableTokens, t)
}

func (v *View) token(id string) *model.Token {
	return get[model.Token](v, tableTokens, rowkey.Text(id))
}

func (v *View) tokensOf(name string) iter.Seq[*model.Token] {
	return scan[model.Token](v, tableTokens, byName, rowkey.Text(name))
}

// liveToken returns the token of a name that may be used, or nil.
func (v *View) liveToken(name string, now model.Time) *model.Token {
	for t := range v.tokensOf(name) {
		if t.Live(now) {
			return t
		}
	}
	return nil
}

// Token returns the token of that ID, revoked or not, or nil.
func (v *View) Token(id string) *model.Token { return v.token(id) }

// Tokens yields every token, those that were revoked not long ago among them.
func (v *View) Tokens() iter.Seq[*model.Token] {
	return scan[model.Token](v, tableTokens, indexID, nil)
}
