package tokenuse

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestUseIsRecordedOnceInAWhile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := fsmtest.New(t)
		s.Do(model.OpPutToken, fsm.PutToken{Token: model.Token{ID: "a", Name: "ci", Role: model.RoleViewer, Digest: model.TokenDigest("s")}})
		now := func() model.Time { return model.At(time.Now()) }
		tries, reports := 0, make(chan model.Time, 100)
		r := New(s.Store, now, func(_ context.Context, ids []string) error {
			if tries++; tries == 1 {
				return errors.New("no leader")
			}
			s.Do(model.OpNoteTokenUse, fsm.NoteTokenUse{At: now(), IDs: ids})
			reports <- now()
			return nil
		})
		go func() { _ = r.Run(t.Context()) }()
		for range 11 * 6 { // eleven minutes of virtual time
			r.Used(s.Store.Read().Token("a"))
			r.Used(&model.Token{ID: "not in the state"})
			time.Sleep(10 * time.Second) //nolint:forbidigo // virtual time
		}
		if n, last := len(reports), s.Store.Read().Token("a").LastUsedAt; n != 3 || now().Sub(last) > resolution {
			t.Errorf("%d reports, want 3; the last use is %s ago", n, now().Sub(last))
		}
	})
}
