package joblang

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

const alertsPage = "reference/receivers.md"

func receiverBlock() *Entry {
	return block(`receiver "slack" "ops"`, `url = secret("slack-url")`, alertsPage, "Sends the alerts of all jobs in its namespace to a chat, a mailbox or another service.",
		receiverContent(model.ReceiverKinds(), false)...,
	).kinds(model.ReceiverKinds(), "name").elsewhere("notifier contact_point")
}

func heartbeatBlock() *Entry {
	kinds := slices.DeleteFunc(model.ReceiverKinds(), func(kind string) bool { return !model.ReceiverKindOf(kind).Heartbeat })
	return block(`heartbeat "healthchecks"`, `url = secret("heartbeat-url")`, "runs/alerts.md", "Pings a service that raises an alarm when the cluster stops.",
		receiverContent(kinds, true)...,
	).kinds(kinds)
}

// receiverContent returns the attributes of all receivers and of the heartbeat, each with those of the kinds that
// accept it. The decoder can thus explain an attribute of another kind, instead of reporting it as unknown.
func receiverContent(kinds []string, heartbeat bool) []*Entry {
	entries := onPage(alertsPage, slices.Concat(commonReceiverAttributes(), receiverKindAttributes())...)
	entries = append(entries, onPage("runs/alerts.md", attr("every", Duration, `"5m"`, "The time between the pings of the heartbeat.").byDefault(`"1m"`))...)
	for _, e := range entries {
		e.OnlyFor = slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool {
			return !slices.Contains(model.ReceiverKindOf(kind).Attributes(heartbeat), e.Name)
		})
		e.refused = len(e.OnlyFor) == 0
		if len(e.OnlyFor) == len(kinds) {
			e.OnlyFor = nil
		}
	}
	return entries
}

func commonReceiverAttributes() []*Entry {
	return []*Entry{
		attr("on", List, `["failure", "recovered"]`, "The events to send.").oneOf(slices.Concat(model.JobEvents(), model.ClusterEvents())...).
			byDefault("the usual problems and their ends").elsewhere("events"),
		attr("except", List, `["approval"]`, "Turns off events that the receiver would get although on does not name them.").oneOf(model.ImpliedEvents()...),
		attr("after_failures", Number, `3`, "Consecutive failed runs of a job before failure is sent.").byDefault("1"),
		attr("group_for", Duration, `"5m"`, "The minimum time between messages. The default is 10 s for pagerduty and alertmanager, and none for webhook and command.").
			byDefault(`"1m"`).elsewhere("group_interval group_wait"),
		attr("repeat_interval", Duration, `"4h"`, "How often a lasting problem is reported."),
		attr("language", String, `"zh"`, `"zh" selects Chinese.`).byDefault(`"en"`),
		attr("timezone", String, `"Europe/Berlin"`, "The zone of times in messages.").byDefault(`"UTC"`),
		attr("timeout", Duration, `"30s"`, "The limit for each try.").byDefault(`"10s"`),
		attr("link", String, `"https://rota.example.com"`, "The address of the web UI in messages.").byDefault("the sending node"),
		attr("no_output", Bool, `true`, "Omits the job's last lines of output.").byDefault("false"),
		namespaceAttribute(),
		attr("all_namespaces", Bool, `true`, "If true, the receiver gets the events of all namespaces, and only an admin can change it.").byDefault("false"),
		block("quiet", `from = "22:00"; to = "07:00"`, "", "A period of the day in which messages are held back.",
			attr("from", String, `"22:00"`, "The time of day at which the period begins.").enforce(),
			attr("to", String, `"07:00"`, "The time of day at which it ends. A time before from is on the next day.").enforce(),
			attr("days", List, `["sat", "sun"]`, "The days on which the period begins.").byDefault("all"),
			attr("timezone", String, `"Europe/Berlin"`, "The zone of these times.").byDefault(`"UTC"`),
		),
	}
}

func receiverKindAttributes() []*Entry {
	return []*Entry{
		attr("url", String, `secret("hook-url")`, "The address to which messages are sent.").elsewhere("webhook webhook_url api_url channel"),
		attr("secret", String, `secret("hook-key")`, "The key with which messages are signed."),
		attr("headers", Map, `{ Authorization = secret("hook-token") }`, "Further headers of each request."),
		attr("template", String, `"{\"text\": {{json .Title}}}"`, "A Go template that replaces the body.").elsewhere("body"),
		attr("mention", OneOrList, `["all"]`, "The people to notify of unresolved problems."),
		attr("plain", Bool, `true`, "Sends text instead of a card.").byDefault("false"),
		attr("routing_key", String, `secret("pagerduty-key")`, "The key of an Events API v2 integration.").required().elsewhere("service_key integration_key"),
		attr("labels", Map, `{ team = "data" }`, "Further labels of each alert."),
		attr("per_job", Bool, `true`, "Each job pings a check of its own.").byDefault("false"),
		attr("server", String, `"smtp.example.com:587"`, "The mail server and its port.").required().elsewhere("smarthost host smtp_host"),
		attr("from", String, `"rota@example.com"`, "The sender of the mail.").required(),
		attr("to", OneOrList, `["data@example.com"]`, "The recipients of the mail.").required().elsewhere("recipients"),
		attr("tls", String, `"implicit"`, "How the connection to the mail server is encrypted.").
			byDefault(`"implicit" on port 465, and otherwise "starttls"`),
		attr("username", String, `"rota"`, "The user for the mail server."),
		attr("password", String, `secret("smtp-password")`, "The password for the mail server."),
		attr("command", String, `"/usr/local/bin/page"`, "The program that the leader runs for each message.").required(),
		attr("args", List, `["--urgent"]`, "The program's arguments."),
		attr("env", Map, `{ TOKEN = secret("pager") }`, "Further environment variables of the program."),
		attr("user", String, `"pager"`, "The user of the program."),
	}
}

func subscriptionBlock() *Entry {
	return block(`receiver "ops"`, `add = ["success"]`, "runs/alerts.md", "Changes which events of this job a receiver gets. The receiver itself is declared beside the job.",
		attr("add", OneOrList, `["success"]`, "Additional events to send for this job.").oneOf(model.JobEvents()...).elsewhere("on"),
		attr("mute", OneOrList, `["late"]`, `Events not to send. ["all"] mutes everything except add.`).oneOf(append(model.JobEvents(), "all")...),
		attr("after_failures", Number, `3`, "Overrides the receiver's value."),
	).names("receiver")
}

func notifyBlock() *Entry {
	const webhook, exec, job = model.NotifyWebhook, model.NotifyExec, model.NotifyJob
	return block(`notify "webhook"`, `on = ["failure"]; url = secret("hook-url")`, alertsPage, "Sends a request, runs a program or starts another job after an event.",
		attr("on", List, `["failure"]`, "The events to act on.").required().oneOf(model.EventNames...).elsewhere("events when"),
		attr("timeout", Duration, `"30s"`, "The limit for each try.").byDefault(`"10s"`),
		attr("url", String, `secret("hook-url")`, "The address to which the event is posted.").onlyFor(webhook),
		attr("secret", String, `secret("hook-key")`, "The key with which requests are signed.").onlyFor(webhook),
		attr("secret_file", String, `"/etc/rota/hook.key"`, "The path of a file with that key, on every server.").onlyFor(webhook),
		attr("command", String, `"/usr/local/bin/page"`, "The program that the leader runs.").onlyFor(exec),
		attr("args", List, `["--urgent"]`, "The program's arguments.").onlyFor(exec),
		attr("env", Map, `{ TOKEN = secret("pager") }`, "Further environment variables of the program.").onlyFor(exec),
		attr("user", String, `"pager"`, "The user of the program.").onlyFor(exec),
		attr("job", String, `"cleanup"`, "The job to start.").onlyFor(job).names("job"),
		attr("params", Map, `{ day = "2026-03-01" }`, "The parameters of that job.").onlyFor(job),
		attr("params_from", String, `"main"`, "A task whose last line is a JSON object of further parameters.").onlyFor(job).names("task"),
	).kinds([]string{webhook, exec, job}).elsewhere("notification notifications alert alerts on_success callback")
}
