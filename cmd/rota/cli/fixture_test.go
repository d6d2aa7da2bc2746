package cli

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// at is an instant that long before or after the present.
func at(d time.Duration) model.Time { return model.At(present.Add(d)) }

const (
	failedID  = "01KJM0FAILED0000000000000A"
	waitingID = "01KJM0WAITING000000000000B"
)

func someJobs() []api.Job {
	return []api.Job{
		{
			Job:         model.Job{Namespace: "default", Name: "nightly", Version: 3, UpdatedAt: at(-48 * time.Hour)},
			Description: "extract,\n\x1b[31mcrunch\x1b[0m, publish 报告", Labels: map[string]string{"team": "data", "area": "x"},
			Schedules: []string{"0 2 * * * Asia/Shanghai"}, FollowedBy: []string{"report"}, Next: at(6 * time.Hour),
			Running:   1,
			LastRun:   &model.Run{ID: waitingID, Namespace: "default", Job: "nightly", State: model.RunPending, ScheduledAt: at(3 * time.Second)},
			LastEnded: &model.Run{ID: failedID, Namespace: "default", Job: "nightly", State: model.RunFailed, ScheduledAt: at(-3 * time.Minute), EndedAt: at(-time.Minute)},
			Stats:     &model.JobStats{Ran: 12, FailedInRow: 4, Skipped: map[string]uint64{"overlap": 2, "missed": 1}},
			Spec: &model.JobSpec{Tasks: []model.Task{
				{Name: "extract", Driver: model.DriverExec, Command: "/bin/extract", Args: []string{"--day", "x"}, Timeout: model.Duration(30 * time.Minute), Weight: 10},
				{Name: "crunch", Driver: model.DriverShell, Command: "crunch", DependsOn: []string{"extract"}},
			}},
		},
		{Job: model.Job{Namespace: "default", Name: "paused-one", Version: 1, Paused: true, PausedAt: at(-time.Hour)}, Schedules: []string{"every 30s"}},
		{Job: model.Job{Namespace: "ops", Name: "by-hand", Version: 1}, After: []string{"extract", "load"}},
	}
}

func someRuns() []model.Run {
	return []model.Run{
		{ID: waitingID, Namespace: "default", Job: "nightly", Version: 3, State: model.RunPending, Trigger: model.TriggerSchedule, ScheduledAt: at(3 * time.Second), TasksTotal: 2},
		{ID: "01KJM0RUNNING000000000000C", Namespace: "default", Job: "tick", Version: 1, State: model.RunRunning, Trigger: model.TriggerManual, CreatedAt: at(-95 * time.Second), StartedAt: at(-94 * time.Second), TasksTotal: 1},
		{ID: failedID, Namespace: "ops", Job: "nightly", Version: 3, State: model.RunFailed, Trigger: model.TriggerSchedule, ScheduledAt: at(-3 * time.Minute), StartedAt: at(-3*time.Minute + 1200*time.Microsecond), EndedAt: at(-time.Minute), TasksDone: 2, TasksTotal: 2, Reason: "task crunch failed"},
	}
}

func someFires() []model.Fire {
	return []model.Fire{
		{Job: "nightly", ScheduledAt: at(3 * time.Second), Version: 3, RunID: waitingID},
		{Job: "nightly", ScheduledAt: at(-time.Minute), Version: 3, Outcome: model.OutcomeSkipped, Reason: model.ReasonOverlap},
		{Job: "nightly", ScheduledAt: at(-3 * time.Minute), Version: 3, Outcome: model.OutcomeRan, RunID: failedID},
		{Job: "nightly", ScheduledAt: at(-72 * time.Hour), Until: at(-48 * time.Hour), Count: 1440, Version: 2, Outcome: model.OutcomeSkipped, Reason: model.ReasonMissed},
	}
}

func someNotifications() []model.Notification {
	return []model.Notification{
		{Seq: 9, Event: model.Event{Name: model.EventFailure, Namespace: "default", Job: "nightly", RunID: failedID, OccurredAt: at(-3 * time.Minute)}, Kind: model.NotifyWebhook, To: "https://alerts.example.com", Status: model.NotificationPending, Tries: 3, NextAt: at(8 * time.Second), LastError: `answered 503: "later"`},
		{Seq: 4, Event: model.Event{Name: model.EventMissed, Namespace: "default", Job: "nightly", OccurredAt: at(-25 * time.Hour)}, Kind: model.NotifyExec, To: "/usr/local/bin/page", Status: model.NotificationFailed, Tries: 150, LastError: "exit code 1: no route"},
		{Seq: 2, Event: model.Event{Name: model.EventRetry, Namespace: "ops", Job: "loud", RunID: waitingID, OccurredAt: at(-26 * time.Hour)}, Kind: model.NotifyWebhook, To: "http://10.0.0.9:8080", Status: model.NotificationDropped, LastError: "more than 200 notifications of its job waited"},
	}
}

func someTokens() []model.Token {
	return []model.Token{
		{ID: "a", Name: "ci", Role: model.RoleOperator, Namespaces: []string{"web", "ops"}, Users: []string{"deploy"}, CreatedAt: at(-time.Hour), CreatedBy: "ann@ops1", ExpiresAt: at(90 * 24 * time.Hour)},
		{ID: "b", Name: "old", Role: model.RoleViewer, CreatedAt: at(-72 * time.Hour), ExpiresAt: at(-time.Hour)},
		{ID: "c", Name: "leaked", Role: model.RoleAdmin, CreatedAt: at(-72 * time.Hour), RevokedAt: at(-time.Minute), RevokedBy: "ann@ops1"},
	}
}

func someAudit() []model.AuditRow {
	return []model.AuditRow{
		{Seq: 3, Actor: model.Actor{Kind: model.ActorToken, Name: "ci", Address: "10.0.0.9", At: at(-time.Minute)}, Command: "put_jobs", Subject: "job web/deploy"},
		{Seq: 2, Actor: model.Actor{Kind: model.ActorKeyFile, Name: "ann@ops1", Claimed: true, Address: "10.0.0.1", At: at(-time.Hour)}, Command: "put_token", Subject: "token ci: operator"},
		{Seq: 1, Actor: model.Actor{Kind: model.ActorAnonymous, Address: "10.0.0.7", At: at(-2 * time.Hour)}, Command: "set_paused", Subject: "job tick: pause"},
	}
}

func someNodes() []api.Node {
	return []api.Node{
		{Node: model.Node{ID: "id1", Name: "n1", Status: model.NodeReady, HTTPAddr: "10.0.0.1:7700", Region: "cn-east", Zone: "a", Capacity: 100, Version: "1.2.3"}, Leader: true, Voter: true, Gossip: "alive", Running: 2, Armed: 1, Load: 11,
			Measured: &api.NodeLoad{Average: 1.25, Cores: 4, MemoryTotal: 8 << 30, MemoryAvailable: 5 << 30, Weight: 11,
				DiskTotal: 100 << 30, DiskAvailable: 60 << 30, InodesTotal: 1000, InodesAvailable: 900}},
		{Node: model.Node{ID: "id2", Name: "n2", Status: model.NodeDraining, StatusSetBy: "ann@ops1", StatusSetAt: at(-4 * time.Minute), EvictAt: at(6 * time.Minute), HTTPAddr: "10.0.0.2:7700", Capacity: 100}, SetStatus: model.NodeDraining, Voter: true, Gossip: "suspect", Namesakes: []string{"10.0.0.9:7700"}, Running: 3,
			Measured: &api.NodeLoad{DiskTotal: 100 << 20, DiskAvailable: 20 << 20, InodesTotal: 1000, InodesAvailable: 100, DiskNearlyFull: true, OutputCut: true}},
		{Node: model.Node{ID: "id3", Name: "n3", Status: model.NodeDown, HTTPAddr: "10.0.0.3:7700", Capacity: 50}, SetStatus: model.NodeDraining},
	}
}

func someRTT() api.RTT {
	return api.RTT{
		Nodes: []string{"n1", "n2"}, Milliseconds: [][]*float64{{new(0.0), new(5.04)}, {new(5.04), nil}},
		Regions: []api.RegionRTT{{Regions: [2]string{"cn-east", "us"}, Milliseconds: 120, Source: "declared"}},
	}
}

func someScaling() api.Autoscale {
	return api.Autoscale{
		Settings: model.Autoscale{Provider: model.ProviderExec, Min: 2, Max: 9, Command: []string{"/usr/local/bin/machines"}}.WithDefaults(),
		Events: []model.ScaleEvent{
			{Index: 90, Kind: model.ScaleDown, At: at(-time.Minute), Nodes: 4, Want: 3, Load: 0.12, Running: 48, Capacity: 400, Reason: "load 0.12 over 2m0s is at most 0.30",
				Steps: []model.ScaleStep{{Request: "scale-90-0", Name: "n4", State: model.ScaleDraining}}},
			{Index: 70, Kind: model.ScaleUp, At: at(-time.Hour), EndedAt: at(-59 * time.Minute), Nodes: 3, Want: 4, Load: 0.9, Running: 250, Waiting: 20, Capacity: 300, Reason: "load 0.90 over 2m0s is at least 0.80",
				Steps: []model.ScaleStep{{Request: "scale-70-0", State: model.ScaleFailed, Tries: 10, Error: "quota exceeded"}}},
		},
	}
}

func someSettings() model.Settings {
	return model.Settings{
		Format: 2, SetBy: "ann@ops1", SetAt: at(-time.Hour), ModifyIndex: 7,
		ClusterSettings: model.ClusterSettings{RegionLatency: []model.RegionLatency{{Regions: [2]string{"cn-east", "us"}, RTT: model.Duration(120 * time.Millisecond)}}},
	}
}

// failedRun has a retry, a failure with output, and a task that never started.
func failedRun() api.Run {
	run := someRuns()[2]
	run.Reason = ""
	first := model.Attempt{Number: 1, Node: "id2", StartedAt: at(-3 * time.Minute), EndedAt: at(-2 * time.Minute), ExitResult: model.ExitResult{Outcome: model.AttemptLost}, Error: "the node was lost"}
	second := model.Attempt{Number: 2, Node: "id1", StartedAt: at(-90 * time.Second), EndedAt: at(-60 * time.Second), ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 3, OutputError: "disk full", Note: "left 2 processes behind"}, Tail: []byte("line one\nline \x1b]0;two\x07\n")}
	return api.Run{Run: run, Tasks: []api.Task{
		{RunTask: model.RunTask{Name: "crunch", State: model.TaskFailed, Reason: "exit code 3"}, Items: []api.Shard{{
			Shard:    model.Shard{RunID: run.ID, Task: "crunch", State: model.ShardFailed, Reason: "exit code 3", Current: second, Past: []model.Attempt{first}},
			NodeName: "n1",
		}}},
		{RunTask: model.RunTask{Name: "notify", State: model.TaskFailed, Reason: "status 503"}, Items: []api.Shard{{
			Shard: model.Shard{RunID: run.ID, Task: "notify", State: model.ShardFailed, Reason: "status 503", Current: called(5, -1, "status 503"), Past: []model.Attempt{
				called(1, 2, ""), called(2, 0, "status 500"), {Number: 3, Node: "id1", ExitResult: model.ExitResult{Outcome: model.AttemptTimeout, ExitCode: -1, Signal: "SIGKILL"}},
				{Number: 4, Node: "id1", ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: -1, Signal: "SIGSEGV"}},
			}},
		}}},
		{RunTask: model.RunTask{Name: "publish", State: model.TaskUpstreamFailed, Reason: "task crunch failed"}, DependsOn: []string{"crunch"}},
	}}
}

// called is an attempt that failed; an older node says 0 where a call has no code.
func called(number, code int, text string) model.Attempt {
	return model.Attempt{Number: number, Node: "id1", ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: code}, Error: text}
}

// waitingRun waits at every level.
func waitingRun() api.Run {
	run := someRuns()[0]
	run.Overlap, run.Condition = model.OverlapForbid, []string{failedID}
	run.NotBefore = at(3 * time.Second)
	shard := func(i int, s model.Shard) api.Shard {
		s.RunID, s.Task, s.Index = run.ID, "crunch", i
		return api.Shard{Shard: s}
	}
	return api.Run{Run: run, Tasks: []api.Task{
		{RunTask: model.RunTask{Name: "crunch", State: model.TaskPending}, Items: []api.Shard{
			shard(0, model.Shard{State: model.ShardPending, Reason: "no node has room for weight 40"}),
			shard(1, model.Shard{State: model.ShardArmed, Current: model.Attempt{Number: 1, Node: "id1"}}),
			shard(2, model.Shard{State: model.ShardRetracting, Why: model.WhyPause, Current: model.Attempt{Number: 2, Node: "id2"}}),
			shard(3, model.Shard{State: model.ShardPending, Maybe: true, Current: model.Attempt{Number: 1}, Past: []model.Attempt{{Number: 1, Node: "gone", ExitResult: model.ExitResult{Outcome: model.AttemptLost}}}}),
			shard(4, model.Shard{State: model.ShardPending}),
		}},
		{RunTask: model.RunTask{Name: "publish", State: model.TaskWaiting}, DependsOn: []string{"crunch"}, Waiting: "waiting for task crunch"},
		{RunTask: model.RunTask{Name: "clean", State: model.TaskWaiting}},
	}}
}
