package importer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

func cronJob(spec, container string) string {
	return "kind: CronJob\nmetadata: {name: a}\nspec: {schedule: '@daily', " + spec +
		" jobTemplate: {spec: {template: {spec: {containers: [{image: 'i:1', " + container + "}]}}}}}"
}

func scriptRow(source string) string {
	return "INSERT INTO xxl_job_info (add_time, schedule_type, glue_type, glue_source) VALUES (now(), 'NONE', 'GLUE_SHELL', " + source + ");"
}

// TestCarriedOverOrMarked looks for a text in the job file, or in the error.
func TestCarriedOverOrMarked(t *testing.T) {
	const (
		request  = `{"plugin": "urlplug", "params": {"url": "http://a/", %s}}`
		category = `global/categories/0 - {"items": [{"id": "c", %s}]}` + "\n" +
			`global/schedule/0 - {"items": [{"category": "c", "plugin": "shellplug", "params": {"script": "x"}}]}`
		docker = "job \"a\" {\ntype = \"batch\"\ntask \"t\" {\ndriver = \"docker\"\nuser = \"app\"\nconfig {\nimage = \"i:1\"\n%s\n}\n}\n}"
		timer  = "# /a/x.timer\n[Timer]\n%s\n# /a/x.service\n[Service]\nExecStart=/bin/x\n"
		dkron  = `{"name": "a", "executor": "shell", "executor_config": {"command": "x"}, %s}`
	)
	for _, c := range []struct{ format, text, want string }{
		{Crontab, "@daily nginx -s reload", `command = "nginx -s reload"`},
		{Crontab, "@daily root > /log", `user = "root"`},
		{Crontab, "0 0 L * * x\n@daily true", `command = "true"`},
		{Crontab, "@daily -n true", `command = "true"`},
		{Crontab, "@daily root -n true", `command = "true" user = "root"`},
		{Crontab, "@daily tar cf /b/$(date +%F).tar /etc", "the format of date ends the command"},
		{Crontab, "@daily -q true", "left out"},
		{Systemd, "# /a/x.timer\n[Timer]\n# /b/x.timer\n[Timer]\n", "another unit named x.timer"},
		{Systemd, fmt.Sprintf(timer, "OnBootSec=1min\nOnUnitInactiveSec=1h\nOnUnitInactiveSec=10min"), `trigger "repeat" { delay = "10m" } trigger "boot" { delay = "1m" }`},
		{Systemd, fmt.Sprintf(timer, "OnActiveSec=1\nOnUnitInactiveSec=1h\nRandomizedDelaySec=5"), "does not apply to the repeat trigger"},
		{Systemd, fmt.Sprintf(timer, "OnUnitInactiveSec=1h"), "the timer waited until something else"},
		{Systemd, fmt.Sprintf(timer, "OnUnitInactiveSec=infinity"), "OnUnitInactiveSec=infinity was not converted"},
		{"kubernetes", cronJob("suspend: {{ .Values.off }},", "command: [x]"), "line 3: {{ … }} is a template"},
		{"kubernetes", "a: b\n{{- if .Values.on }}\n", "line 2: {{ … }} is a template"},
		{"kubernetes", cronJob("", "command: [x, '{{ .Values.a }}']"), `args = ["{{ .Values.a }}"]`},
		{"kubernetes", cronJob("", "command: ['$(A)/x'], env: [{name: A, value: /opt}]"), `command = "/opt/x"`},
		{"kubernetes", cronJob("", "command: [x], envFrom: [{secretRef: {name: s}}]"), "paused: the job uses the Secret s"},
		{"kubernetes", cronJob("suspend: true,", "command: [x]"), "the job was suspended"},
		{"kubernetes", cronJob("concurrencyPolicy: Forbid,", "command: [x]"), "started the last run that it had skipped"},
		{"kubernetes", strings.Replace(cronJob("", "command: [x]"), "{template", "{parallelism: 0, template", 1), "parallelism was 0"},
		{"kubernetes", cronJob("", "args: [a]"), `driver = "podman" image = "docker.io/library/i:1" args = ["a"]`},
		{"kubernetes", cronJob("", "image: team/app"), `image = "docker.io/team/app" pull = "always"`},
		{"kubernetes", cronJob("", "image: 'r.example:5000/app', imagePullPolicy: Never"), `image = "r.example:5000/app" pull = "never"`},
		{"kubernetes", cronJob("", "securityContext: {runAsUser: 7, runAsGroup: 8}"), `container_user = "7:8"`},
		{"kubernetes", cronJob("", "resources: {limits: {memory: 8Mi}}"), `memory = "32MiB"`},
		{"kubernetes", cronJob("", "volumeMounts: [{name: v, mountPath: /v}]"), "paused: Kubernetes provided the volume v at /v"},
		{"kubernetes", cronJob("", "volumeMounts: [{name: v, mountPath: /v, readOnly: true}]}], volumes: [{name: v, hostPath: {path: /srv}"), `volumes = ["/srv:/v:ro"]`},
		{"nomad", fmt.Sprintf(docker, `command = "a"`), `image = "docker.io/library/i:1" container_user = "app" args = ["a"]`},
		{"nomad", fmt.Sprintf(docker, "entrypoint = [\"e\", \"-f\"]\ncommand = \"a\""), `command = "e" args = ["-f", "a"]`},
		{"nomad", fmt.Sprintf(docker, "network_mode = \"host\"\nvolumes = [\"/a:/b\"]"), `network = "host" volumes = ["/a:/b"]`},
		{"nomad", fmt.Sprintf(docker, `volumes = ["local/a:/b"]`), `"${tasks.setup.output}/t/local/a:/b"`},
		{"nomad", fmt.Sprintf(docker, `privileged = true`), "no equivalent of privileged"},
		{"cronicle", fmt.Sprintf(request, `"follow": 0`), `expected_status = ["2xx", "3xx"]`},
		{"cronicle", fmt.Sprintf(request, `"headers": "A: [id]"`), "paused: Cronicle replaced the placeholder [id]"},
		{"cronicle", fmt.Sprintf(request, `"success_match": "ok \\d+"`), `expected_body = "ok \\d+"`},
		{"cronicle", fmt.Sprintf(request, `"success_match": "^(?!error)"`), "not compared with success_match"},
		{"cronicle", fmt.Sprintf(request, `"error_match": "error"`), "not compared with error_match"},
		{"dkron", `{"name": "a", "schedule": "@daily", "executor": "http", "executor_config": {"url": "http://a/", "expectBody": "^ok$"}}`, `expected_body = "^ok$"`},
		{"cronicle", fmt.Sprintf(category, `"memory_limit": 1073741824`), `memory = "1GiB"`},
		{"cronicle", fmt.Sprintf(category, `"cpu_limit": 50`), "cpu_limit of its category"},
		{"cronicle", `{"plugin": "shellplug", "target": "maingrp", "params": {"script": "x"}}`, "paused: the target"},
		{"cronicle", `{"plugin": "shellplug", "params": {"script": "#!/bin/python\nos.environ['JOB_NOW']"}}`, "paused: the script reads JOB_NOW"},
		{"cronicle", `global/plugins/0 - {"items": [{"id": "shellplug", "gid": "ops"}]}` + "\n" + fmt.Sprintf(category, `"title": "c"`), "the group ops"},
		{"dkron", fmt.Sprintf(dkron, `"schedule": "0 ~ * * * *"`), `cron = "37 * * * *"`},
		{"dkron", fmt.Sprintf(dkron, `"schedule": "@daily", "tags": {"role": "web:1"}`), "warning: jobs with the tag role=web"},
		{"xxl-job", scriptRow("_utf8mb4 X'707764'"), `content = "pwd"`},
		{"xxl-job", scriptRow("CONCAT('p', 'wd')"), "glue_source is an expression"},
		{"xxl-job", scriptRow("@source"), "glue_source is an expression"},
		{"xxl-job", strings.Replace(scriptRow("'x'"), "SHELL", "PYTHON", 1), "write python3"},
	} {
		result, err := convert(c.format, "f", c.text, optionsFor(c.format))
		got := fmt.Sprint(err)
		if err == nil {
			decoded(t, result)
			got = strings.Join(strings.Fields(result.Parts[0]), " ")
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}

func TestAJobFollowsTheParentInItsOwnFile(t *testing.T) {
	dump := func(name string) draft.File {
		return draft.File{Name: name, Text: `INSERT INTO xxl_job_info (id, job_desc, child_jobid, schedule_type, glue_type)
			VALUES (1, '` + name + `', '2', 'NONE', 'GLUE_SHELL'), (2, 'child', '', 'NONE', 'GLUE_SHELL');`}
	}
	result, err := Convert(draft.Options{}, Input{"xxl-job", []draft.File{dump("a"), dump("b")}})
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(result.Parts[0], `["b"]`) {
		t.Error(result.Parts[0])
	}
}
