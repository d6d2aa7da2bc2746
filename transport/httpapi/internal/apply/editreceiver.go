package apply

import (
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"sync"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// receiverEdits detects concurrent changes of receivers on the leader. The log cannot do that: it has no condition for
// receivers, and their modify index also changes with each delivery. The zero value is ready to use.
type receiverEdits struct {
	// writing is held during each write to receivers, so that none comes between the check of a revision and its edit.
	writing sync.Mutex
	once    sync.Once
	key     string
}

// revision identifies a definition, including its secrets. The random key prevents a reader from testing guesses of
// them. Another leader has another key, so it refuses an edit that began before the election.
func (e *receiverEdits) revision(spec *model.ReceiverSpec) string {
	e.once.Do(func() { e.key = rand.Text() })
	mac := hmac.New(sha256.New, []byte(e.key))
	mac.Write(model.Marshal(spec))
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// WritingReceivers runs a handler that changes receivers, while no other such handler runs.
func (a *API) WritingReceivers(h respond.Handler) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		return a.exclusively(func() error { return h(w, r) })
	}
}

func (a *API) exclusively(write func() error) error {
	a.edits.writing.Lock()
	defer a.edits.writing.Unlock()
	return write()
}

func (a *API) storedReceiver(r *http.Request, key model.JobKey) (*model.ReceiverSpec, error) {
	found := a.View(r).Receiver(key)
	if found == nil {
		return nil, fmt.Errorf("receiver %s: %w in the namespace %s: \"rota receivers\" lists them", key.Name, model.ErrNotFound, key.Namespace)
	}
	return &found.Spec, nil
}

// GetReceiver serves GET /v1/receivers/{name}, on the leader.
func (a *API) GetReceiver(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	spec, err := a.storedReceiver(r, key)
	if err != nil {
		return err
	}
	return respond.JSONAt(w, http.StatusOK, a.Store.Index(), api.ReceiverRevision{Spec: *spec.Explicit().Redacted(), Revision: a.edits.revision(spec)})
}

// EditReceiver serves PUT /v1/receivers/{name}.
func (a *API) EditReceiver(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	var edit api.ReceiverRevision
	if err := decode.Body(r, &edit); err != nil {
		return err
	}
	edit.Spec.Complete(key.Namespace)
	if edit.Spec.Key() != key || edit.Revision == "" {
		return respond.BadRequest("the body needs the spec and the revision of receiver %s: get them with a GET of this path", key)
	}
	return a.exclusively(func() error {
		spec, err := a.editedReceiver(r, &edit)
		if err != nil {
			return err
		}
		_, answer, err := a.applyPut(w, r, &api.PutJobs{Receivers: []model.ReceiverSpec{spec}}, authorOf(r), false)
		if err != nil {
			return err
		}
		return respond.JSON(w, http.StatusOK, answer.Receivers[0])
	})
}

// editedReceiver checks an edit, and returns its definition with the secrets that it keeps.
func (a *API) editedReceiver(r *http.Request, edit *api.ReceiverRevision) (model.ReceiverSpec, error) {
	caller := auth.CallerOf(r)
	stored, missing := a.storedReceiver(r, edit.Spec.Key())
	if err := cmp.Or(caller.MayUse(&edit.Spec), missing); err != nil {
		return model.ReceiverSpec{}, err
	}
	if edit.Revision != a.edits.revision(stored) {
		return model.ReceiverSpec{}, fmt.Errorf("%w: receiver %s or the cluster's leader has changed since you opened the receiver: open it again, and repeat your edit",
			model.ErrConflict, stored.Key())
	}
	spec := unmasked(edit.Spec, stored)
	kept := spec.ChangesFrom(&edit.Spec)
	redirected := slices.DeleteFunc(spec.ChangesFrom(stored), keepsDestination)
	if len(kept) > 0 && len(redirected) > 0 && !caller.IsAdmin() {
		return model.ReceiverSpec{}, respond.Forbidden("%s is an operator, and only an admin may keep the stored secrets of a receiver while changing %s: "+
			"enter %s again, or apply the receiver from a job file",
			caller.Subject(), respond.Few(redirected), respond.Few(kept))
	}
	return spec, nil
}

// keepsDestination reports whether an attribute has no effect on who gets the secrets, the links or the output that a
// receiver sends. An attribute that is added later is assumed to have one.
func keepsDestination(attribute string) bool {
	return slices.Contains([]string{
		"on", "except", "after_failures", "group_for", "quiet", "timeout", "repeat_interval", "language", "timezone",
		"mention", "plain", "labels", "secret", "routing_key", "password",
	}, attribute)
}

// unmasked replaces each mask by the stored value of the same attribute. A mask without one stays, and fails validation.
func unmasked(spec model.ReceiverSpec, stored *model.ReceiverSpec) model.ReceiverSpec {
	spec.URL, spec.Secret = unmask(spec.URL, stored.URL), unmask(spec.Secret, stored.Secret)
	spec.RoutingKey, spec.Password = unmask(spec.RoutingKey, stored.RoutingKey), unmask(spec.Password, stored.Password)
	spec.Headers, spec.Env = unmaskAll(spec.Headers, stored.Headers), unmaskAll(spec.Env, stored.Env)
	return spec
}

func unmask[T ~string](sent, stored T) T {
	if sent == model.RedactedSecret {
		return cmp.Or(stored, sent)
	}
	return sent
}

func unmaskAll(sent, stored map[string]string) map[string]string {
	values := maps.Clone(sent)
	for name, value := range sent {
		values[name] = unmask(value, stored[name])
	}
	return values
}
