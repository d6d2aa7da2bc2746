// Package kubernetes reads CronJobs in YAML or JSON. Each container becomes a task of the podman driver.
// Other objects, Secrets among them, are named and never copied.
package kubernetes

import (
	"cmp"
	"errors"
	"math"
	"path"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// Read returns a job for each CronJob of a file, those in lists included.
func Read(file draft.File, opt draft.Options) (jobs []*draft.Job, err error) {
	var documents []*tree.Node
	if tree.IsJSON(file.Text) {
		documents, err = tree.JSON(file.Text, 1)
	} else {
		documents, err = tree.YAML(file.Text)
	}
	for _, document := range documents {
		objects := []*tree.Node{document}
		listed, isList := strings.CutSuffix(document.String("kind"), "List")
		if isList {
			objects = document.List("items")
		}
		for _, object := range objects {
			job := object.NewJob(file.Name, "kubernetes")
			kind := cmp.Or(object.String("kind"), listed)
			if jobs = append(jobs, job); kind == "CronJob" {
				readJob(job, object, opt)
			} else {
				job.Notef(draft.Remark, "%s %q is no CronJob", cmp.Or(kind, "this"), object.Get("metadata").String("name"))
			}
		}
	}
	return jobs, err
}

func readJob(job *draft.Job, object *tree.Node, opt draft.Options) {
	metadata, spec := object.Get("metadata"), object.Get("spec")
	job.Name, job.Paused = metadata.String("name"), spec.Bool(false, "suspend")
	if namespace := metadata.String("namespace"); namespace != model.DefaultNamespace {
		job.Namespace = namespace
	}
	for key, value := range metadata.Pairs("labels") {
		job.Labels[key] = value
	}
	job.Overlap = strings.ToLower(cmp.Or(spec.String("concurrencyPolicy"), model.OverlapAllow))
	if job.Overlap == model.OverlapForbid {
		job.Notef(draft.Warning, "Kubernetes made up for the last skipped time when a long run had ended, and rota waits for the next")
	}
	if job.Paused {
		job.Notef(draft.Warning, "it was suspended in Kubernetes: keep paused = true if it should stay so")
	}
	expr, zone := dialect.CutZone(spec.String("schedule"), spec.String("timeZone"))
	dialect.Robfig.Add(job, expr, job.Zone(zone, opt), model.MisfireLast)
	for i := range job.Schedules {
		job.Schedules[i].StartDeadline = spec.Seconds("startingDeadlineSeconds")
	}
	template := spec.Get("jobTemplate")
	readPod(job, template.Get("spec"), opt)
	template.Skip("metadata")
	spec.Skip("successfulJobsHistoryLimit", "failedJobsHistoryLimit")
	spec.NoteRest(job)
}

// readPod reads the spec of a Job, with its pod.
func readPod(job *draft.Job, spec *tree.Node, opt draft.Options) {
	pod := spec.Get("template").Get("spec")
	job.Timeout = spec.Seconds("activeDeadlineSeconds")
	common := draft.Task{Timeout: pod.Seconds("activeDeadlineSeconds")}
	common.KillGrace = cmp.Or(pod.Seconds("terminationGracePeriodSeconds"), 30*time.Second)
	common.User = opt.User
	if pod.Bool(false, "hostNetwork") {
		common.Container.Network = "host"
	}
	if pod.Skip("imagePullSecrets") {
		job.Notef(draft.Paused, "it had a login for its registry: run \"podman login\" on the nodes")
	}
	common.Retry(spec.Int(6, "backoffLimit"), 10*time.Second)
	common.MaxBackoff = 6 * time.Minute
	for _, container := range pod.List("initContainers") {
		task := readContainer(job, pod, container, common)
		job.Tasks, common.DependsOn = append(job.Tasks, task), []string{task.Name}
	}
	parallel := spec.Int(1, "parallelism")
	if parallel < 1 {
		job.Notef(draft.Paused, "its parallelism was 0, so it started nothing")
	}
	common.Shards, common.MaxParallel = spec.Int(parallel, "completions"), parallel
	indexed := spec.String("completionMode") == "Indexed"
	for _, container := range pod.List("containers") {
		if indexed {
			common.Env = map[string]draft.Text{"JOB_COMPLETION_INDEX": draft.Reference("shard.index")}
		}
		job.Tasks = append(job.Tasks, readContainer(job, pod, container, common))
	}
	if len(job.Tasks) == 0 {
		job.Notef(draft.LeftOut, "it has no container in spec.jobTemplate.spec.template.spec")
	}
	for key, value := range pod.Pairs("nodeSelector") {
		job.Constraints = append(job.Constraints, draft.Constraint{Attribute: cmp.Or(wellKnownLabels[key], "label."+key), Value: value})
	}
	job.Notef(draft.Remark, "its containers run by podman, where the names of Kubernetes' services do not resolve")
	spec.Skip("ttlSecondsAfterFinished")
	spec.Get("template").Skip("metadata")
	pod.Skip("restartPolicy", "dnsPolicy", "schedulerName", "volumes")
}

var wellKnownLabels = map[string]string{
	"kubernetes.io/hostname": "name", "kubernetes.io/os": "os", "kubernetes.io/arch": "arch",
	"topology.kubernetes.io/zone": "zone", "topology.kubernetes.io/region": "region",
}

func readContainer(job *draft.Job, pod, container *tree.Node, task draft.Task) draft.Task {
	task.Name, task.Dir = cmp.Or(container.String("name"), "main"), container.String("workingDir")
	for _, variable := range container.List("env") {
		readVariable(job, &task, variable)
	}
	if container.Skip("envFrom") {
		job.NoteAt(job.File, container.Line, draft.Paused, "it had more variables from envFrom: add them to env")
	}
	args := container.Strings("args")
	if command := container.Strings("command"); len(command) > 0 {
		task.Command, args = command[0], append(command[1:], args...)
		if program := expand(job, command[0], task.Env); len(program) == 1 {
			task.Command = program[0]
		}
	}
	for _, arg := range args {
		task.Args = append(task.Args, expand(job, arg, task.Env))
	}
	limits, security := container.Get("resources").Get("limits"), container.Get("securityContext")
	task.CPU, task.Memory = tree.Parse(limits, quantity, 0, "cpu"), int64(tree.Parse(limits, quantity, 0, "memory"))
	task.NoNewPrivs = !security.Bool(true, "allowPrivilegeEscalation")
	job.RunImage(&task, draft.Plain(container.String("image")), container.Line)
	task.Container.Pull = cmp.Or(pullPolicies[container.String("imagePullPolicy")], task.Container.Pull)
	task.Container.User = runAs(security, pod.Get("securityContext"))
	task.Container.Volumes = readMounts(job, pod, container)
	container.Skip("terminationMessagePath", "terminationMessagePolicy")
	return task
}

var pullPolicies = map[string]string{"Always": model.PullAlways, "IfNotPresent": model.PullMissing, "Never": model.PullNever}

// runAs returns the user in the container, by its security context and that of its pod.
func runAs(own, pod *tree.Node) string {
	user := cmp.Or(own.String("runAsUser"), pod.String("runAsUser"))
	if user == "" {
		return ""
	}
	return strings.TrimSuffix(user+":"+cmp.Or(own.String("runAsGroup"), pod.String("runAsGroup")), ":")
}

// readMounts returns the volumes that are paths of the node. Any other pauses the job.
func readMounts(job *draft.Job, pod, container *tree.Node) (volumes []string) {
	paths := map[string]string{}
	for _, volume := range pod.List("volumes") {
		paths[volume.String("name")] = volume.Get("hostPath").String("path")
	}
	for _, mount := range container.List("volumeMounts") {
		name, at := mount.String("name"), mount.String("mountPath")
		volume := path.Join(paths[name], mount.String("subPath")) + ":" + at
		if mount.Bool(false, "readOnly") {
			volume += ":ro"
		}
		if paths[name] == "" {
			job.NoteAt(job.File, mount.Line, draft.Paused, "Kubernetes gave it the volume %s at %s: add a path of the node to volumes", name, at)
			continue
		}
		volumes = append(volumes, volume)
	}
	return volumes
}

func readVariable(job *draft.Job, task *draft.Task, variable *tree.Node) {
	name, from := variable.String("name"), variable.Get("valueFrom")
	switch ref := from.Get("secretKeyRef"); {
	case ref != nil:
		secret := draft.Slug(ref.String("name")+"."+ref.String("key"), model.MaxNameLength)
		task.SetEnvText(name, draft.Secret(secret))
		job.NoteAt(job.File, variable.Line, draft.Paused, "%s is a secret: store its value with \"rota secret put %s\"", name, secret)
	case from != nil:
		job.NoteAt(job.File, variable.Line, draft.Paused, "%s had its value from Kubernetes: add it to env", name)
	default:
		task.SetEnvText(name, expand(job, variable.String("value"), task.Env))
	}
	variable.Skip("valueFrom")
}

var reference = regexp.MustCompile(`\$\$|\$\([^)]*\)`)

// expand puts in the variables of $(NAME), and $ for $$. Unknown names stay as they are.
func expand(job *draft.Job, text string, env map[string]draft.Text) draft.Text {
	return job.Expand(text, reference, func(match string) (draft.Text, bool) {
		if match == "$$" {
			return draft.Plain("$"), true
		}
		value, known := env[match[2:len(match)-1]]
		return value, known
	})
}

var suffixes = map[string]float64{
	"m": 1e-3, "": 1, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12, "Ki": 1 << 10, "Mi": 1 << 20, "Gi": 1 << 30, "Ti": 1 << 40,
}

// quantity reads 500m, 1.5Gi or 1e9.
func quantity(text string) (float64, error) {
	digits := strings.TrimRight(text, "mkKMGTi")
	n, err := strconv.ParseFloat(digits, 64)
	if n *= suffixes[text[len(digits):]]; err != nil || !(n > 0 && n < 1<<60) {
		return 0, errors.New("no quantity")
	}
	return math.Round(n*1000) / 1000, nil
}
