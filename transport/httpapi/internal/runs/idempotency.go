package runs

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"slices"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// IdempotencyHeader makes a request for a run safe to repeat. The same key gives the same run for model.KeyLifetime, and
// after that for as long as the run is in memory.
const IdempotencyHeader = "Idempotency-Key"

const maxIdempotencyKey = 256

// keyHash identifies a key of a job. The keys of calls are separate from those of people.
func keyHash(job model.JobKey, key string, call bool) model.KeyHash {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s\x00%t\x00%s", job.Name, call, key))
	return model.KeyHash(sum[:])
}

// digest returns the digest of a request that gives these params. A sensitive value enters it only together with a secret
// of the cluster, so that a reader of a backup cannot test guesses.
func (req *runRequest) digest(v *fsm.View, spec *model.JobSpec, given map[string]string) [8]byte {
	params := maps.Clone(given)
	if len(given) == 0 || req.RetryOf != "" { // the params of a retry come from the run that it repeats
		params = nil
	}
	for name, value := range params {
		if p := spec.Param(name); p != nil && p.Sensitive {
			mac := hmac.New(sha256.New, v.DeriveKey("idempotency"))
			mac.Write([]byte(value))
			params[name] = string(mac.Sum(nil))
		}
	}
	var part *model.RunPart
	if req.part != nil {
		part = &req.part.RunPart
	}
	sum := sha256.Sum256(model.Marshal([]any{req.key, req.RetryOf, req.runTime, req.startAt, req.Again, req.nodes, part, params}))
	return [8]byte(sum[:])
}

// addKey lets a checked command store the key of the request. It fails if the namespace has no room for another key.
func (req *runRequest) addKey(v *fsm.View, cmd *fsm.StartRun, limit int) error {
	if req.key == "" || cmd.Version == uncheckedVersion || !v.Settings().Supports(model.FeatureLastingKeys) {
		return nil
	}
	use := model.KeyUse{Key: keyHash(cmd.Job, req.key, cmd.Call), Run: ulid.MustParse(cmd.ID), At: cmd.At}
	use.Request = req.digest(v, v.Version(cmd.Job, cmd.Version).Spec(), cmd.Params)
	cmd.Key = &fsm.StartKey{Use: use, Replaces: req.refusedAt}
	keys := 0
	for page := range v.KeyPages(cmd.Job.Namespace) {
		keys += page.Len()
	}
	if keys >= limit && req.refusedAt == 0 {
		return fmt.Errorf("%w: namespace %s has used %d idempotency keys within a day, which is the limit; no run was started: "+
			"repeat the request when older keys have expired, or move busy jobs to another namespace", model.ErrQuota, cmd.Job.Namespace, limit)
	}
	return nil
}

// keyedRun is the run that an idempotency key has started.
type keyedRun struct {
	// id is empty if the key is unknown, and run is nil if neither memory nor the archive has the run.
	id  string
	run *model.Run
	// view has the run.
	view *fsm.View
	// use is zero if only the run's ID shows that the key was used.
	use model.KeyUse
	// isCurrent is true if the run is in memory with its version, and a new request would get its ID.
	isCurrent bool
}

func (a *API) runOfKey(v *fsm.View, job *model.Job, key string, call bool) keyedRun {
	use := v.KeyUse(job.Namespace, keyHash(job.Key(), key, call))
	id, _ := manualRunID(job, key, call, 0) // proposeRun reports a key that is too long
	if run := v.Run(id); run != nil {
		return keyedRun{id, run, v, use, v.Spec(run) != nil}
	}
	if use.At == 0 {
		return keyedRun{}
	}
	id = ulid.ULID(use.Run).String()
	v = a.Lookup.State(v).WithRun(id).View
	return keyedRun{id, v.Run(id), v, use, false}
}

// recallRun answers a repeated request whose run has left memory. For any other request, the result is not repeated, and the log
// decides whether the request starts a run.
func (a *API) recallRun(req *runRequest, params paramSource) (startedRun, error) {
	v := a.Store.Read()
	job := v.Job(req.Job)
	if req.key == "" || job == nil {
		return startedRun{}, nil
	}
	earlier := a.runOfKey(v, job, req.key, req.Call)
	if earlier.run != nil && earlier.run.Refused() {
		req.refusedAt = earlier.use.At
	}
	if earlier.use.At == 0 || req.refusedAt != 0 || earlier.isCurrent {
		return startedRun{}, nil
	}
	spec := v.Version(req.Job, job.Version).Spec()
	given, err := params(spec)
	switch {
	case err != nil:
		return startedRun{}, err
	case req.digest(v, spec, given) != earlier.use.Request:
		return startedRun{}, reusedKey(earlier.id, "was started by a different request")
	case earlier.run == nil:
		return startedRun{}, respond.NewError(http.StatusConflict, api.CodeEnded, fmt.Sprintf(
			"the idempotency key belongs to run %s, which is no longer in the history, so its result is unknown; no new run was started", earlier.id))
	}
	return startedRun{Run: earlier.run, index: v.Index(), repeated: true, archive: earlier.view}, nil
}

func reusedKey(run, how string) error {
	return model.Reason(api.ReasonKeyReused).Errorf("%w: the idempotency key belongs to run %s, which %s; nothing was started: use a new key only if you want another run", model.ErrInvalid, run, how)
}

// checkSameRequest refuses a request that has the idempotency key of a run, but asks for other work. The error quotes no
// value, because the caller may not be allowed to read the run.
func checkSameRequest(v *fsm.View, run *model.Run, cmd *runRequest, params paramSource) error {
	reused := func(how string) error { return reusedKey(run.ID, how) }
	if run.RetryOf != cmd.RetryOf {
		return reused("was started by another kind of request")
	}
	if cmd.RetryOf != "" || v.Spec(run) == nil { // there are no params to compare
		return nil
	}
	if !cmd.nodes.Equal(run.Selection.Chosen()) {
		return reused("is for other nodes")
	}
	if !cmd.part.isThatOf(run) {
		return reused("is for other tasks")
	}
	if !cmd.hasTimesOf(v, run) {
		return reused("is for another time, or has another start")
	}
	if cmd.Again != run.Again && v.Settings().Supports(model.FeatureWholeLoads) {
		return reused("has another value for again")
	}
	run, err := v.OpenRun(run)
	if err != nil {
		return err
	}
	spec := v.Spec(run)
	given, err := params(spec)
	if err != nil {
		return err
	}
	wanted, err := spec.ResolveParams(given)
	if err != nil {
		return reused("has other params")
	}
	actual := run.ExactParams()
	for i := range spec.Params {
		name := spec.Params[i].Name
		_, isGiven := given[name]
		if (isGiven || !slices.Contains(run.Defaulted, name)) && wanted[name] != actual[name] {
			return reused(fmt.Sprintf("has another value for the param %q", name))
		}
	}
	return nil
}

// manualRunID returns the ID for a requested run of a job, which may be nil. With an idempotency key, the ID is derived from
// that key, so that the log refuses a second run. It also depends on the creation of the job, so that a late report about a
// run of a deleted job cannot affect a run of its successor.
func manualRunID(job *model.Job, key string, call bool, at model.Time) (string, error) {
	if len(key) > maxIdempotencyKey {
		return "", respond.BadRequest("%s has %d bytes; at most %d", IdempotencyHeader, len(key), maxIdempotencyKey)
	}
	var id ulid.ULID
	if key != "" && job != nil {
		if call {
			key = "\x00" + key // no header has that: a caller cannot take the key of a person's run
		}
		sum := sha256.Sum256(fmt.Appendf(nil, "%s\x00%s\x00%d\x00%s", job.Namespace, job.Name, job.CreateIndex, key))
		copy(id[:], sum[:])
		return id.String(), nil
	}
	if err := id.SetTime(ulid.Timestamp(at.Time())); err != nil {
		return "", fmt.Errorf("cluster time %s: %w", at, err)
	}
	_, _ = rand.Read(id[6:]) // it never fails
	return id.String(), nil
}
