package fsm

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
)

// toySealer hides values from a search. Like real encryption, it never gives the same result twice.
type toySealer struct {
	count   byte
	lostKey bool
}

func (*toySealer) Seals() bool                            { return true }
func (*toySealer) Derive([]model.ValueKey, string) []byte { return nil }

func (s *toySealer) Seal(_ []model.ValueKey, value []byte) ([]byte, error) {
	s.count++
	sealed := slices.Clone(value)
	slices.Reverse(sealed)
	return append(sealed, s.count), nil
}

func (s *toySealer) Open(_ []model.ValueKey, sealed []byte) ([]byte, error) {
	if s.lostKey {
		return nil, errors.New("the key is lost")
	}
	value := slices.Clone(sealed[:len(sealed)-1])
	slices.Reverse(value)
	return value, nil
}

func sensitiveReport(ref model.AttemptRef, output string, at model.Time) AttemptReport {
	return AttemptReport{
		AttemptRef: ref, Kind: ReportEnded, StartedAt: at, EndedAt: at, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded},
		Output: output, Masked: &model.MaskedOutput{Output: mask.Marker, OutputSecrets: []string{output}},
	}
}

// callWithSecret lets the task "call" of run "r" pass a secret in the param "pin", and returns the child.
func (l *lab) callWithSecret(secret string) *model.Run {
	l.t.Helper()
	v := l.view()
	s, params := v.Shard("r", "call", 0), map[string]string{"pin": secret}
	earlier, err := v.ChildToResume(s, params)
	l.took(err)
	d := v.decisionOn(s, WaitCall)
	d.Params, d.Masked = params, model.MaskParams(params, mask.New([]string{secret}))
	l.took(v.SealCall(&d, key("child"), earlier))
	if bytes.Contains(model.Marshal(&d), []byte(secret)) {
		l.t.Errorf("the command has the secret: %+v", d)
	}
	l.took(l.one(model.OpDecideWaits, DecideWaits{At: l.now, Decisions: []WaitDecision{d}}))
	return l.view().Run(l.view().Task("r", "call").Child)
}

// sealedCallLab is a callLab whose child takes a number that is secret, and has an overlap group for each value.
func sealedCallLab(t *testing.T) (*lab, *toySealer) {
	l, sealer := callLab(t, func(call *model.Task, child *model.JobSpec) {
		call.Other.Params = map[string]string{"pin": "1"}
		child.Params, child.OverlapBy = []model.Param{{Name: "pin", Type: model.ParamNumber, Required: true}}, []string{"pin"}
		child.RunOverlap = model.OverlapQueue
		child.Task("first").Env = map[string]string{"SINCE": "${" + model.TaskLastSuccessReference + "}"}
	}), new(toySealer)
	l.store.SetSealer(sealer)
	return l, sealer
}

func TestSealedParamsCountWithTheirExactValues(t *testing.T) {
	l, _ := sealedCallLab(t)
	child := l.callWithSecret("471108")
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "plain", Job: key("child"), Params: map[string]string{"pin": "471108"}})
	if plain := l.view().Run("plain"); child.OverlapGroup != plain.OverlapGroup || !bytes.Equal(paramsDigest(child), paramsDigest(plain)) {
		t.Errorf("a run with the same value in clear has another overlap group or other successes: %+v", child.Masked)
	}
	if opened, err := l.view().OpenRun(child); err != nil || opened.ExactParams()["pin"] != "471108" || child.Params["pin"] != mask.Marker {
		t.Errorf("the params are %v, and opened %+v, %v", child.Params, opened, err)
	}
}

func TestACallResumesItsChildOnlyWithTheSameSealedParams(t *testing.T) {
	l, _ := sealedCallLab(t)
	retryWith := func(child *model.Run, secret string) *model.Run {
		l.exit(child.ID, "first", "n1", 1)
		l.took(l.decideWait("r", "call", WaitCollect))
		l.took(l.resumeWith("r", false))
		return l.callWithSecret(secret)
	}
	first := l.callWithSecret("471108")
	if again := retryWith(first, "471108"); again.ID != first.ID {
		t.Error("the same value has started a new run")
	}
	if other := retryWith(first, "990011"); other.ID == first.ID || sameParams(first, other) {
		t.Error("another value counts as the same")
	}
}

func TestAnUpdateChecksSealedParams(t *testing.T) {
	l, sealer := sealedCallLab(t)
	child := l.callWithSecret("471108")
	next := *l.view().Spec(child)
	next.Params = []model.Param{{Name: "pin", Type: model.ParamBool, Required: true}}
	if err := l.view().CheckChildUpdate(child, &next); err == nil || strings.Contains(err.Error(), "471108") {
		t.Errorf("a version that refuses the value: %v", err)
	}
	next.Params = []model.Param{{Name: "pin", Required: true, OneOf: []string{"471108"}}}
	l.took(l.view().CheckChildUpdate(child, &next))
	l.must(model.OpUpdateRun, UpdateRun{l.now, child.ID, l.put(next).Version})
	child = l.view().Run(child.ID)
	if opened, err := l.view().OpenRun(child); err != nil || opened.ExactParams()["pin"] != "471108" || child.ParamsChanged {
		t.Errorf("after the update: %+v, %v", opened, err)
	}
	sealer.lostKey = true
	l.wantRefusal(l.view().CheckChildUpdate(child, &next), "cannot be decrypted")
}

func TestASealedResultIsStillLessTrusted(t *testing.T) {
	child := spec("child", 0, process("t"))
	child.OutputFrom, child.Tasks[0].User = "t", "nobody"
	job := spec("j", 0, calling("call", "child"), process("use", "call"))
	job.Task("use").Env = map[string]string{"V": "${tasks.call.output}"}
	l := pipelineLab(t, job, child)
	l.store.SetSealer(new(toySealer))
	l.open("r")
	report := sensitiveReport(l.armed(l.call(), "t", "n1").Ref(), "/tmp/script", l.now)
	l.took(l.view().SealReport(&report))
	l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{report}}))
	l.took(l.decideWait("r", "call", WaitCollect))
	if relays := l.view().Task("r", "use").Relays; relays != model.RelaysPath {
		t.Errorf("the result is relayed as %d", relays)
	}
	if output, secrets, err := l.view().OpenOutput("r", "call"); output != "/tmp/script" || len(secrets) != 1 || err != nil {
		t.Errorf("the result is %q with the secrets %q, %v", output, secrets, err)
	}
	if bytes.Contains(model.Marshal(l.view().Task("r", "call")), []byte("/tmp/script")) {
		t.Error("the result is stored in clear")
	}
}

func TestNothingIsSealedDuringAnUpgradeOrWithoutAKey(t *testing.T) {
	upgrading := emptyLab(t)
	upgrading.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureSealedValues.Format() - 1})
	upgrading.store.SetSealer(new(toySealer))
	for _, l := range []*lab{upgrading, newLab(t)} {
		report := sensitiveReport(model.AttemptRef{}, "token", l.now)
		report.Masked.SealedOutput, report.Masked.SealedItems = []byte("from a backup"), []byte("from a backup")
		l.took(l.view().SealReport(&report))
		if report.Output != "token" || report.Masked.SealedOutput != nil || report.Masked.SealedItems != nil {
			t.Errorf("the report has %q and %+v", report.Output, report.Masked)
		}
	}
}

func TestValueKeysAreNeverReplacedBlindly(t *testing.T) {
	l, first := newLab(t), []model.ValueKey{{ID: "a"}}
	l.must(model.OpSetValueKeys, SetValueKeys{Keys: first})
	if err := l.apply(model.OpSetValueKeys, SetValueKeys{Keys: []model.ValueKey{{ID: "b"}}}).Err; !errors.Is(err, model.ErrStale) {
		t.Errorf("a late command: %v", err)
	}
	restored := restoredSettings(l.view().Settings(), &model.Settings{ValueKeys: []model.ValueKey{{ID: "a"}, {ID: "old"}}}, l.now, 1)
	if keys := restored.ValueKeys; len(keys) != 2 || keys[1].ID != "a" {
		t.Errorf("after a restore the keys are %+v, and the cluster's own must come last", keys)
	}
}

func TestASealedListIsOpenedOnceForAllShards(t *testing.T) {
	each := process("each", "list")
	each.Shards = &model.Shards{ItemsFrom: "list"}
	l, sealer := pipelineLab(t, spec("j", 0, process("list"), each)), new(toySealer)
	l.store.SetSealer(sealer)
	items := []string{"first", "second"}
	report := sensitiveReport(l.armed("r", "list", "n1").Ref(), "", l.now)
	report.Items, report.Listed = items, true
	report.Masked = &model.MaskedOutput{Items: []string{mask.Marker, mask.Marker}, ItemSecrets: items}
	l.took(l.view().SealReport(&report))
	l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{report}}))
	for i := range items {
		slice, secrets, err := l.view().OpenSlice(l.view().Shard("r", "each", i))
		if want := items[i : i+1]; err != nil || !slices.Equal(slice.Items, want) || !slices.Equal(secrets, want) {
			t.Errorf("shard %d has %q with the secrets %q, %v", i, slice.Items, secrets, err)
		}
		sealer.lostKey = true // opening the list again would fail
	}
}

// TestRecordedSealedValuesDecode pins the content of a sealed value as log format 11 has it.
func TestRecordedSealedValuesDecode(t *testing.T) {
	const recorded = "\x84\xa1i\x91\xa4item\xa1o\xa3out\xa1p\x81\xa4name\xa5value\xa1s\x91\xa6secret"
	var got sealedValues
	if err := model.Unmarshal([]byte(recorded), &got); err != nil {
		t.Fatal(err)
	}
	want := sealedValues{Output: "out", Items: []string{"item"}, Params: map[string]string{"name": "value"}, Secrets: []string{"secret"}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
