package importer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// podOf returns a CronJob. job has attributes of the Job's spec, each followed by a comma, and pod those of the pod.
func podOf(job, pod string) string {
	return "kind: CronJob\nmetadata: {name: a}\nspec: {schedule: '@daily', jobTemplate: {spec: {" + job + " template: {spec: {" + pod + "}}}}}\n"
}

// conversion is an input, whether it is imported completely, and strings of the result with single spaces.
type conversion struct {
	name, text string
	complete   bool
	want       []string
}

func checkConversions(t *testing.T, format string, cases []conversion) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			result, _ := imported(t, format, "f", c.text, optionsFor(format))
			got := strings.Join(strings.Fields(result.Parts[0]), " ")
			if result.Complete != c.complete {
				t.Errorf("complete is %v:\n%s", result.Complete, result.Parts[0])
			}
			for _, want := range c.want {
				if unwanted, negated := strings.CutPrefix(want, "!"); strings.Contains(got, unwanted) == negated {
					t.Errorf("want %s in:\n%s", want, result.Parts[0])
				}
			}
		})
	}
}

func TestKubernetesPods(t *testing.T) {
	const (
		one     = "containers: [{name: a, image: busybox}]"
		mount   = "volumeMounts: [{name: v, mountPath: /v}]"
		two     = "initContainers: [{name: i, image: busybox, " + mount + "}], containers: [{name: a, image: busybox, " + mount + "}], "
		onNode  = "volumes: [{name: v, hostPath: {path: /srv}}]"
		scratch = "volumes: [{name: v, emptyDir: {}}]"
	)
	checkConversions(t, "kubernetes", []conversion{
		{"shared host path", podOf("", two+onNode), true, []string{"workspace = true", `depends_on = ["i"]`, `dir = "/"`}},
		{"node name", podOf("", two+onNode+", nodeName: db1"), true, []string{`attribute = "name" value = "db1"`, "!workspace"}},
		{"shared emptyDir", podOf("", two+scratch), true, []string{"workspace = true", `volumes = ["${tasks.setup.output}/volumes/v:/v"]`}},
		{"emptyDir for each pod", podOf("completions: 2,", two+scratch), false, []string{"paused: each pod had its own"}},
		{"emptyDir at /tmp", podOf("", "containers: [{image: own, volumeMounts: [{name: v, mountPath: /tmp}]}], "+scratch), true, []string{"!workspace"}},
		{"unknown working directory", podOf("", "containers: [{image: own, "+mount+"}], "+scratch), false, []string{"paused: task main uses the workspace"}},
		{"working directory", podOf("", "containers: [{image: own, workingDir: /app, "+mount+"}], "+scratch), true, []string{`dir = "/app"`}},
		{"subPath outside", podOf("", "containers: [{image: busybox, volumeMounts: [{name: v, mountPath: /v, subPath: ../..}]}], "+scratch), false, []string{"paused: the mount"}},
		{"native sidecar", podOf("", "initContainers: [{name: s, image: p, restartPolicy: Always}], "+one), false, []string{"paused: s is a sidecar", "!depends_on"}},
		{"two containers", podOf("", "containers: [{name: a, image: i}, {name: b, image: i}]"), false, []string{"paused: the containers of the pod shared localhost"}},
		{"service account", podOf("", one+", serviceAccountName: ops"), false, []string{"paused: the pod had the credentials"}},
		{"host aliases", podOf("", one+", hostAliases: [{ip: 10.0.0.1}]"), false, []string{"paused: rota has no equivalent of hostAliases"}},
		{"node affinity", podOf("", one+", affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "+
			"{nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}}}"), true, []string{`"label.disk" operator = "in" values = ["ssd"]`}},
		{"deadline with little cpu", podOf("activeDeadlineSeconds: 30,", "containers: [{image: i, resources: {limits: {cpu: 10m}}}]"), false, []string{"within its deadline"}},
		{"suspended Job", podOf("suspend: true,", one), true, []string{"paused = true"}},
		{"no completions", podOf("completions: 0,", one), false, []string{"paused = true"}},
		{"limit for each index", podOf("backoffLimitPerIndex: 1, completions: 3, completionMode: Indexed,", one), true, []string{"attempts = 2", "count = 3"}},
		{"failure policy", podOf("podFailurePolicy: {rules: [{action: Count, onExitCodes: {operator: In, values: [3]}}, "+
			"{action: FailJob, onExitCodes: {operator: In, values: [3, 42]}}, {action: FailJob, onExitCodes: {containerName: b, operator: In, values: [9]}}, "+
			"{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]},", one), true, []string{"no_retry = [42]"}},
		{"no code is retried", podOf("podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: NotIn, values: [0]}}]},", one), true, []string{"!retry"}},
	})
}

func TestKubernetesContainers(t *testing.T) {
	const (
		config   = "---\nkind: ConfigMap\nmetadata: {name: c}\ndata: {MODE: full}\n"
		template = "kind: Template\nparameters: [{name: TAG, %s}, {name: RETRIES, value: '1'}]\nobjects:\n- kind: CronJob\n  metadata: {name: a}\n" +
			"  spec: {schedule: '@daily', jobTemplate: {spec: {backoffLimit: '${{RETRIES}}', template: {spec: {containers: [{image: 'i:${TAG}', args: ['${HOME}']}]}}}}}"
	)
	checkConversions(t, "kubernetes", []conversion{
		{"small cpu", cronJob("", "resources: {limits: {cpu: 5m}, requests: {cpu: 1m, memory: 1Gi}}"), true, []string{"cpu = 0.01"}},
		{"huge", cronJob("", "args: ["+strings.Repeat("a,", 10_000)+"]"), false, []string{"left out: the CronJob has more than"}},
		{"gpu", cronJob("", "resources: {limits: {nvidia.com/gpu: 1}}"), false, []string{"paused: rota cannot give a container the device"}},
		{"privileged", cronJob("", "securityContext: {privileged: true}"), false, []string{"paused = true"}},
		{"kubectl", cronJob("", "command: [sh, -c, 'kubectl get pods']"), false, []string{"paused: the container uses the Kubernetes API"}},
		{"ConfigMap", cronJob("", "envFrom: [{prefix: X_, configMapRef: {name: c}}], args: [$(X_MODE)]") + "\n" + config, true, []string{`args = ["full"]`}},
		{"ConfigMap of another namespace", cronJob("", "envFrom: [{configMapRef: {name: c}}]") + "\n" + strings.Replace(config, "c}", "c, namespace: n}", 1), false, []string{"!full"}},
		{"Secret", cronJob("", "envFrom: [{secretRef: {name: c}}]") + "\n" + strings.Replace(config, "ConfigMap", "Secret", 1), false, []string{`secret("c.MODE")`, "!full"}},
		{"field", cronJob("", "env: [{name: N, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]"), true, []string{`N = "${node.name}"`}},
		{"placeholder in the image", cronJob("", "image: 'r.example/${APP}'"), false, []string{"paused: the image"}},
		{"template", fmt.Sprintf(template, "value: v1"), true, []string{`image = "docker.io/library/i:v1" args = [literal("$${HOME}")]`, "attempts = 2"}},
		{"template without a value", fmt.Sprintf(template, "required: true"), false, []string{"paused: the template parameter TAG"}},
	})
}

func TestNamesThatResolveOnlyInKubernetes(t *testing.T) {
	for container, inCluster := range map[string]bool{
		"args: ['http://web.shop.svc.cluster.local/cron']": true,
		"args: ['web.shop.svc:80']":                        true,
		"args: ['http://web:8000/']":                       true,
		"args: ['http://web.shop/']":                       true,
		"command: [psql, -h, db]":                          true,
		"env: [{name: DB_HOST, value: db}]":                true,
		"env: [{name: A, value: 'postgres://u:p@db/x'}]":   true,
		"args: ['$(WEB_SERVICE_HOST)']":                    true,
		"args: ['https://api.svc.example.com/']":           false,
		"args: ['https://example.de', 's3://bucket/a']":    false,
		"args: ['http://localhost:80', 'http://10.0.0.1']": false,
		"env: [{name: START_SERVER, value: 'false'}]":      false,
		"args: ['https://example.online/']":                false,
		"command: [du, -h, data]":                          false,
	} {
		if result, jobs := imported(t, "kubernetes", "f", cronJob("", container), optionsFor("kubernetes")); jobs[0].Paused != inCluster {
			t.Errorf("%s: %v", container, result.Notes)
		}
	}
}

func TestSetupTaskProvidesConfigMaps(t *testing.T) {
	pod := podOf("", "containers: [{image: busybox, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, configMap: {name: c, defaultMode: 0755}}]")
	result, err := Convert(optionsFor("kubernetes"), Input{"kubernetes", []draft.File{
		{Name: "job.yaml", Text: pod}, {Name: "config.yaml", Text: "kind: ConfigMap\nmetadata: {name: c}\ndata: {run: 'echo \"${1}\"'}"},
	}})
	if err != nil || !result.Complete {
		t.Fatal(err, result)
	}
	job, workspace := decoded(t, result)[0], t.TempDir()
	source, _, _ := strings.Cut(job.Tasks[1].Container.Volumes[0], ":")
	source = strings.Replace(source, "${tasks.setup.output}", strings.TrimSpace(runInWorkspace(t, &job.Tasks[0], workspace, nil)), 1)
	if got := runInWorkspace(t, &model.Task{Command: "/bin/sh", Args: []string{"-c", source + "/run mounted"}}, workspace, nil); got != "mounted\n" {
		t.Errorf("got %q", got)
	}
}

func TestUnreadableFilesDoNotStopAnImport(t *testing.T) {
	good := draft.File{Name: "good.yaml", Text: cronJob("", "args: [a]")}
	for text, complete := range map[string]bool{"{{- if .Values.on }}\nkind: CronJob\n": false, "{{- if .Values.on }}\nkind: Service\n": true, "\x00": true} {
		result, err := Convert(optionsFor("kubernetes"), Input{"kubernetes", []draft.File{{Name: "bad", Text: text}, good}})
		if err != nil || result.Jobs != 1 || result.Complete != complete || result.Notes[0].File != "bad" {
			t.Errorf("%q: %v, %+v", text, err, result)
		}
	}
}

func TestKubernetesBooleans(t *testing.T) {
	suspend := func(value string) string {
		return strings.Replace(podOf("", "containers: [{name: c, image: docker.io/library/alpine}]"), "schedule:", "suspend: "+value+", schedule:", 1)
	}
	checkExpectations(t, formatKubernetes,
		expect(suspend("yes"), "paused = true", "was suspended"),
		expect(suspend("On"), "paused = true", "was suspended"),
		expect(suspend("no"), "!paused = true", "!not imported"),
		expect(suspend("perhaps"), "paused = true", `suspend is "perhaps"`),
	)
}
