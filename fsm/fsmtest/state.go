// Package fsmtest builds cluster states for the tests of packages that read them.
package fsmtest

import (
	"sync"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// State is a store and the log that it is made of. Its methods may be called concurrently.
type State struct {
	Store *fsm.Store

	tb    testing.TB
	mu    sync.Mutex
	index uint64
}

// New returns an empty state of the newest log format.
func New(tb testing.TB) *State { return NewOf(tb, model.Format) }

// NewOf returns an empty state of a log format.
func NewOf(tb testing.TB, format int) *State {
	s := &State{tb: tb, Store: fsm.NewStore(func(err error) { tb.Errorf("the store stopped: %v", err) })}
	s.Do(model.OpRaiseFormat, fsm.RaiseFormat{Format: format})
	return s
}

// Entry puts a command into the log, and returns its answer and its index.
func (s *State) Entry(op model.Opcode, command any) (fsm.Result, uint64) {
	return s.apply(fsm.Encode(op, command))
}

// DoBy puts a command of a token into the log that must not be refused.
func (s *State) DoBy(token string, op model.Opcode, command any) {
	s.tb.Helper()
	if result, _ := s.apply(fsm.EncodeBy(&model.Actor{Kind: model.ActorToken, Name: token}, op, command)); result.Err != nil {
		s.tb.Errorf("opcode %d: %v", op, result.Err)
	}
}

func (s *State) apply(data []byte) (fsm.Result, uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.index++
	fsm.Stamp(data, s.Store.Clock())
	return s.Store.Apply(&raft.Log{Index: s.index, Type: raft.LogCommand, Data: data}).(fsm.Result), s.index
}

// Do puts a command into the log that must not be refused, and returns its value.
func (s *State) Do(op model.Opcode, command any) any {
	s.tb.Helper()
	result, _ := s.Entry(op, command)
	if result.Err != nil {
		s.tb.Errorf("opcode %d: %v", op, result.Err)
	}
	return result.Value
}

// Register makes a node whose name is its ID.
func (s *State) Register(at model.Time, id string, incarnation uint64, capacity int) {
	s.tb.Helper()
	s.Do(model.OpRegisterNode, fsm.RegisterNode{At: at, Node: model.Node{
		ID: id, Name: id, HTTPAddr: id + ":7700", Incarnation: incarnation, Capacity: capacity,
	}})
}

// Enroll makes a worker whose name is its ID, with a join token of the same name. It has a capacity of 100.
func (s *State) Enroll(at model.Time, id string, format int, namespaces ...string) {
	s.tb.Helper()
	s.Do(model.OpPutToken, fsm.PutToken{At: at, Token: model.Token{
		ID: id, Name: id, Role: model.RoleWorker, Namespaces: namespaces, Digest: model.TokenDigest(id),
	}})
	s.Do(model.OpRegisterWorker, fsm.RegisterWorker{At: at, ID: id, Token: id, Worker: model.WorkerDescription{
		Name: id, Incarnation: 1, Host: id, Capacity: 100, Format: format,
	}})
}

// Put applies jobs. Their schedules have the form every.
func (s *State) Put(at model.Time, specs ...model.JobSpec) {
	s.tb.Helper()
	put := model.PutJobs{At: at}
	for _, spec := range specs {
		next := make([]model.Time, len(spec.Schedules))
		for i := range next {
			next[i] = at.Add(spec.Schedules[i].Every)
		}
		put.Jobs = append(put.Jobs, model.PutJob{Spec: spec, Next: next})
	}
	s.PutJobs(put)
}

// PutJobs applies the command, and before it the calendars of which its jobs have copies.
func (s *State) PutJobs(put model.PutJobs) {
	s.tb.Helper()
	for _, job := range put.Jobs {
		for _, schedule := range job.Spec.Schedules {
			if schedule.Calendar != nil {
				s.Do(model.OpApplyDeclared, model.ApplyDeclared{Calendars: []model.WorkCalendar{*schedule.Calendar}})
			}
		}
	}
	s.Do(model.OpPutJobs, put)
}

// Key returns the key of a job of the default namespace.
func Key(name string) model.JobKey {
	return model.JobKey{Namespace: model.DefaultNamespace, Name: name}
}

// Spec returns a job of one task, "main", which has no process.
func Spec(name string, schedules ...model.Schedule) model.JobSpec {
	return model.JobSpec{
		Namespace: model.DefaultNamespace, Name: name, Schedules: schedules, History: model.History{Runs: 10_000},
		Tasks: []model.Task{{Name: "main", Driver: model.DriverNoop}},
	}
}
