package apply

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// defaultFilename stands in diagnostics for a file without a name.
const defaultFilename = "jobs.hcl"

// PutJobs serves PUT /v1/jobs: all that the body has, or nothing.
func (a *API) PutJobs(w http.ResponseWriter, r *http.Request) error {
	dry, err := decode.FlagOf(r.URL.Query(), "dry_run")
	if err != nil {
		return err
	}
	return a.put(w, r, dry)
}

// DryRun serves POST /v1/dry-run, which is a dry run of PUT /v1/jobs that also viewers may use.
func (a *API) DryRun(w http.ResponseWriter, r *http.Request) error { return a.put(w, r, true) }

func (a *API) put(w http.ResponseWriter, r *http.Request, dry bool) error {
	shadow, badFlag := decode.FlagOf(r.URL.Query(), "shadow")
	put, err := a.bodyOf(r)
	if err = cmp.Or(badFlag, err); err != nil {
		return err
	}
	if put.MinFormat > model.Format {
		return fmt.Errorf("%w: %s", model.ErrConflict, api.OlderLeaderAdvice)
	}
	if put.Empty() && (!dry || len(put.Deleting) == 0) {
		return respond.BadRequest("the body has no job; send at least one")
	}
	if put.RightsOf != nil && !dry {
		return respond.BadRequest("rights_of is only for a dry run: remove it, or use POST /v1/dry-run")
	}
	put.Shadow = put.Shadow || shadow
	a.dropUnchanged(r, &put)
	return withFreshPins(func() error {
		_, answer, err := a.applyPut(w, r, &put, authorOf(r), dry)
		if err != nil {
			return err
		}
		return respond.JSON(w, http.StatusOK, answer)
	})
}

// preparePut checks a request and the caller's rights, and returns the command for its jobs. A caller that cannot apply
// jobs reaches it only for a dry run, and needs only the right to read.
func (a *API) preparePut(r *http.Request, sent *api.PutJobs) (*prepared, error) {
	v, caller := a.Store.Read(), auth.CallerOf(r)
	readOnly, authorize := !caller.IsApplier(), func(put *api.PutJobs) error { return caller.MayDeclare(v, put) }
	if readOnly {
		authorize = caller.MayPlan
	}
	if err := cmp.Or(checkCounts(sent), authorize(sent)); err != nil {
		return nil, err
	}
	put, err := checkedObjects(caller, v, *sent)
	if err != nil {
		return nil, err
	}
	jobs, err := withDefaults(caller, v, put)
	if err != nil {
		return nil, err
	}
	leaveToLog(v, put)
	keepJobSecrets(v, put, jobs, readOnly)
	keepOmittedDrivers(v, jobs)
	if err := fillAfterTimezones(v, jobs); err != nil {
		return nil, err
	}
	changed, inheritsZone := keepStored(v, jobs)
	whole := *put
	whole.Jobs, whole.Sources = jobs, append(make([]model.JobSource, 0, len(jobs)), put.Sources...)[:len(jobs)]
	others := dependents(v, put)
	for _, version := range others {
		source := *cmp.Or(version.Source, &model.JobSource{})
		source.RollbackOf = 0
		whole.Jobs, whole.Sources = append(whole.Jobs, *version.Spec()), append(whole.Sources, source)
	}
	command, err := a.commandFor(r, v, &whole)
	if err != nil {
		return nil, err
	}
	for i := range jobs {
		command.Jobs[i].InheritsZone = inheritsZone[i]
	}
	if err := cmp.Or(checkRefusals(changed), checkSharedLastSuccess(v, whole.Jobs[:len(jobs)])); err != nil {
		return nil, err
	}
	for i, version := range others {
		command.Jobs[len(jobs)+i].Version = version.Version // a change since then is not overwritten unseen
	}
	visible := a.View(r)
	command.deleted = slices.Compact(slices.SortedFunc(slices.Values(put.Deleting), catalog.CompareKeys))
	command.deleted = slices.DeleteFunc(command.deleted, func(key model.JobKey) bool { return visible.Job(key) == nil })
	command.request, command.readOnly = *put, readOnly
	command.warnings = append(command.warnings, appWarnings(v, put)...)
	return command, expectVersions(v, command.Jobs[:len(jobs)], put.Expect)
}

// checkedObjects returns a copy of a request with the stored secrets that it keeps. It checks the request's edits, and its
// objects other than jobs.
func checkedObjects(caller *auth.Caller, v *fsm.View, put api.PutJobs) (*api.PutJobs, error) {
	if err := checkEdits(v, &put); err != nil {
		return nil, err
	}
	if err := keepEditedSecrets(caller, v, &put); err != nil {
		return nil, err
	}
	put = withStoredSecrets(v, put, !caller.IsApplier())
	return &put, cmp.Or(checkReceivers(put.Receivers), checkDeclared(v, &put), checkApps(v, put.Apps))
}

// checkCounts refuses a request with more declarations than a cluster can have, or with a job that appears twice,
// before any work depends on their number.
func checkCounts(put *api.PutJobs) error {
	for _, c := range []struct {
		noun         string
		count, limit int
	}{
		{"receivers", len(put.Receivers), model.MaxReceivers}, {"calendars", len(put.Calendars), model.MaxCalendars},
		{"defaults", len(put.Defaults), model.MaxNamespaceDefaults}, {"pools", len(put.Pools), model.MaxPools},
		{"executor apps", len(put.Apps), model.MaxExecutorApps},
	} {
		if c.count > c.limit {
			return fmt.Errorf("%w: %d %s in one request, at most %d", model.ErrInvalid, c.count, c.noun, c.limit)
		}
	}
	seen := make(map[model.JobKey]bool, len(put.Jobs))
	for i := range put.Jobs {
		key := put.Jobs[i].Key()
		if seen[key] {
			return fmt.Errorf("%w: job %.300s appears twice in one request", model.ErrInvalid, key)
		}
		seen[key] = true
	}
	return nil
}

// commandFor gives jobs that are whole but for their calendars those, checks them, and returns their command.
func (a *API) commandFor(r *http.Request, v *fsm.View, put *api.PutJobs) (*prepared, error) {
	if err := withCalendars(v, put.Jobs, put.Calendars); err != nil {
		return nil, err
	}
	logBytes := put.LogBytes()
	jobs, err := a.compile(r, put.Jobs, logBytes)
	if err != nil {
		return nil, err
	}
	command := &prepared{PutJobs: jobs, before: a.Store.Read()}
	for i := range command.Jobs {
		command.Jobs[i].Shadow = put.Shadow
	}
	room := model.MaxCommandBytes - logBytes
	if room < 0 {
		return nil, fmt.Errorf("%w: %w", model.ErrTooLarge, put.CheckSize())
	}
	pins, err := pinMovedTimes(command)
	if err != nil {
		return nil, err
	}
	if room -= pins; room < 0 {
		return nil, fmt.Errorf("%w: with the times that the change of a calendar moves, the jobs take more than %d bytes: change fewer days or jobs at once",
			model.ErrTooLarge, model.MaxCommandBytes)
	}
	attachSources(command.Jobs, put.Sources, room-actorRoom)
	return command, nil
}

// actorRoom is more than the bytes that the caller's name and address add to an entry.
const actorRoom = 4 * fsm.MaxActorText

// attachSources gives the jobs their sources, masked, within so many bytes.
func attachSources(jobs []model.PutJob, sources []model.JobSource, room int) {
	sources = model.FitSources(sources, room)
	for i := range sources {
		if s := &sources[i]; s.Text != "" {
			s.Text = jobspec.MaskSource(s.Text, &jobs[i].Spec)
		}
	}
	for i, s := range model.FitSources(sources, room) { // a mask may be longer than its secret
		if s != (model.JobSource{}) {
			jobs[i].Source = &s
		}
	}
}

// commitPut writes the jobs, with all else that put has; a dry run only tries to.
func (a *API) commitPut(r *http.Request, jobs *model.PutJobs, put *api.PutJobs, dry bool) (model.ApplyResult, uint64, error) {
	op, command := put.Command(jobs)
	commit := a.Propose
	if dry {
		commit = func(_ *http.Request, op model.Opcode, command any) (any, uint64, error) {
			return a.Try(op, command)
		}
	}
	value, index, err := commit(r, op, command)
	if err != nil {
		return model.ApplyResult{}, 0, err
	}
	switch results := value.(type) {
	case []model.PutResult:
		return model.ApplyResult{Jobs: results}, index, nil
	case model.ApplyResult:
		return results, index, nil
	}
	return model.ApplyResult{}, 0, fmt.Errorf("opcode %d answered %T", op, value)
}

// applyPut prepares and commits a request. It sets the index of the response, and returns the command and the body.
// author supports the features that are known to the program that has produced put.
func (a *API) applyPut(w http.ResponseWriter, r *http.Request, put *api.PutJobs, author *model.Settings, dry bool) (*prepared, api.PutAnswer, error) {
	jobs, err := a.preparePut(r, put)
	if err == nil {
		err = checkNothingDropped(a.View(r), author, jobs)
	}
	if err == nil && put.RightsOf != nil {
		err = a.checkRightsOf(r, put, jobs)
	}
	if err != nil {
		return nil, api.PutAnswer{}, err
	}
	results, index, err := a.commitPut(r, jobs.PutJobs, &jobs.request, dry)
	if err != nil {
		return nil, api.PutAnswer{}, err
	}
	respond.SetIndex(w, index)
	v := a.Store.Read()
	answer := api.PutAnswer{Pools: results.Pools, Receivers: results.Receivers, Declared: results.Declared}
	if dry {
		answer.Completed, answer.Upcoming = completedSpecs(put.Jobs, jobs.PutJobs), pinnedTimes(jobs)
	}
	answer.Items, answer.Index = results.Jobs, index
	answer.TimeChanges, answer.Warnings = a.review(jobs, results)
	answer.WaitingRuns = waitingRuns(jobs, results)
	answer.Warnings = slices.Concat(answer.Warnings, receiverWarnings(v, put.Receivers), unwatched(v, put, results.Jobs),
		declaredWarnings(v, put, jobs.PutJobs, results), quotaWarnings(v, jobs.Jobs))
	if jobs.readOnly {
		hideSecretChanges(v, put, &answer)
	}
	return jobs, answer, nil
}

// bodyOf reads the body: JSON if it says so, otherwise a job file.
func (a *API) bodyOf(r *http.Request) (put api.PutJobs, err error) {
	ns, err := decode.NamespaceOf(r.URL.Query())
	if err != nil {
		return put, err
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return put, decode.BodyError(err)
	}
	if decode.IsJSON(r) {
		return bodyOfJSON(body, ns)
	}
	var diagnostics []api.Diagnostic
	if err := a.Parsing(r, func() { put, diagnostics = parseFile(a.View(r), filenameOf(r), body, ns) }); err != nil {
		return put, err
	}
	if r.Header.Get(api.HeaderFilename) == "" {
		for i := range put.Sources {
			put.Sources[i].File = "" // the name is made up
		}
	}
	return put, respond.Refused(diagnostics)
}

func bodyOfJSON(body []byte, ns string) (put api.PutJobs, err error) {
	if len(bytes.TrimSpace(body)) == 0 {
		return put, nil
	}
	if err := decode.JSON(body, &put); err != nil {
		return put, err
	}
	jobspec.KeepWrittenFalse(body, put.Jobs)
	if n := len(put.Sources); n != 0 && n != len(put.Jobs) {
		return put, respond.BadRequest("%d sources for %d jobs: send one for each job, or none", n, len(put.Jobs))
	}
	for i := range put.Jobs {
		put.Jobs[i].Namespace = cmp.Or(put.Jobs[i].Namespace, ns)
	}
	for i := range put.Receivers {
		put.Receivers[i].Complete(ns)
	}
	for i := range put.Calendars {
		put.Calendars[i].Namespace = cmp.Or(put.Calendars[i].Namespace, ns)
	}
	for i := range put.Defaults {
		put.Defaults[i].Namespace = cmp.Or(put.Defaults[i].Namespace, ns)
	}
	for i := range put.Deleting {
		put.Deleting[i].Namespace = cmp.Or(put.Deleting[i].Namespace, ns)
	}
	for i := range put.Apps {
		put.Apps[i].Namespace = cmp.Or(put.Apps[i].Namespace, ns)
	}
	return put, checkPools(put.Pools)
}

// filenameOf is the name that diagnostics show. A header cannot carry every
// name as it is: it is escaped as in a URL.
func filenameOf(r *http.Request) string {
	name := r.Header.Get(api.HeaderFilename)
	if plain, err := url.PathUnescape(name); err == nil {
		name = plain
	}
	return cmp.Or(name, defaultFilename)
}

// maxDiagnostics is the number of problems after which the rest of a request is not checked.
const maxDiagnostics = 100

// compile checks the specs and computes what the command needs. logBytes is the encoded size of the whole request.
func (a *API) compile(r *http.Request, specs []model.JobSpec, logBytes int) (*model.PutJobs, error) {
	var wrong []api.Diagnostic
	command := &model.PutJobs{At: a.Clock(), Jobs: make([]model.PutJob, len(specs))}
	settings := a.Store.Read().Settings()
	for i := 0; i < len(specs) && len(wrong) < maxDiagnostics; i++ {
		spec := &specs[i]
		if err := errors.Join(r.Context().Err(), settings.CheckSpec(spec)); err != nil {
			return nil, err
		}
		errs := spec.ValidateWithin(logBytes)
		if len(errs) == 0 {
			errs = jobspec.CheckJob(spec)
		}
		for _, e := range errs[:min(len(errs), maxDiagnostics)] {
			wrong = append(wrong, api.Diagnostic{Summary: fmt.Sprintf("job %s: %s", spec.Key(), e)})
		}
		if len(errs) > 0 {
			continue
		}
		next, err := leader.FirstInstants(spec, command.At)
		if err != nil {
			wrong = append(wrong, api.Diagnostic{Summary: err.Error()}) // it names the job
			continue
		}
		command.Jobs[i] = model.PutJob{Spec: *spec, Next: next}
	}
	if len(wrong) > 0 {
		return nil, respond.Refused(wrong)
	}
	return command, nil
}

// checkDeclared checks the objects of a request other than its jobs.
func checkDeclared(v *fsm.View, put *api.PutJobs) error {
	var wrong []api.Diagnostic
	note := func(what string, err error) {
		if err != nil && len(wrong) < maxDiagnostics {
			wrong = append(wrong, api.Diagnostic{Summary: what + err.Error()})
		}
	}
	for _, problem := range changedDeclarations(v, put).DeclarationProblems() {
		note("", errors.New(problem))
	}
	for i := range put.Calendars {
		note("", cronspec.CheckCalendar(&put.Calendars[i])) // it names the calendar
	}
	for i := range put.Defaults {
		d := &put.Defaults[i]
		note("defaults of namespace "+d.Namespace+": ", cmp.Or(model.CheckName(d.Namespace), jobspec.CheckDefaults(&d.Defaults)))
	}
	return respond.Refused(wrong)
}

// completedSpecs returns, without their secrets, the jobs of a command that are not as they were sent.
func completedSpecs(sent []model.JobSpec, command *model.PutJobs) (specs []model.JobSpec) {
	for i := range command.Jobs {
		// Comparing secrets would tell a read-only caller whether it has guessed one.
		if spec := command.Jobs[i].Spec.Explicit(command.Jobs[i].InheritsZone).Redacted(); i >= len(sent) || !bytes.Equal(model.Marshal(spec), model.Marshal(sent[i].Redacted())) {
			specs = append(specs, *spec)
		}
	}
	return specs
}

// checkPools checks pools that are about to enter the cluster.
func checkPools(pools []model.PutPool) error {
	for i := range pools {
		if err := pools[i].Validate(); err != nil {
			return err
		}
	}
	return nil
}
