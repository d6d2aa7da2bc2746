package kubernetes

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// maxContainers bounds the work for one pod.
const maxContainers = 100

// readPod adds a task for each container. Init containers run one after another, before the other containers.
func (r *reader) readPod() {
	inits, mains := r.pod.List("initContainers"), r.pod.List("containers")
	containers := slices.Concat(inits, mains)
	if len(mains) == 0 || len(containers) > maxContainers {
		r.note(nil, draft.LeftOut, "spec.jobTemplate.spec.template.spec must have 1 to %d containers", maxContainers)
		return
	}
	common := r.commonTask()
	for i, container := range containers {
		task := r.container(container, common)
		r.failurePolicy(&task)
		r.job.Tasks = append(r.job.Tasks, task)
		if i >= len(inits) {
			continue
		}
		if container.String("restartPolicy") == "Always" {
			r.note(container, draft.Paused, "%s is a sidecar, and rota does not stop a task when the others end: run it as a service, and remove its task", task.Name)
		} else {
			common.DependsOn = []string{task.Name}
		}
	}
	if len(mains) > 1 && common.Container.Network == "" {
		r.note(mains[1], draft.Paused, "the containers of the pod shared localhost, and tasks do not: check that they do not connect to each other, and that each one ends by itself")
	}
	if len(containers) > 1 && common.Attempts > 1 && r.pod.String("restartPolicy") != "OnFailure" {
		r.note(nil, draft.Warning, "Kubernetes retried the whole pod, but rota retries only the task that failed")
	}
	pinned := r.placement()
	r.volumes(containers, pinned)
	r.podFeatures()
}

// commonTask returns the settings that all containers of the pod share.
func (r *reader) commonTask() draft.Task {
	r.job.Timeout = r.spec.Seconds("activeDeadlineSeconds")
	task := draft.Task{User: r.opt.User, Timeout: r.pod.Seconds("activeDeadlineSeconds")}
	task.KillGrace = time.Duration(max(1, r.pod.Int(30, "terminationGracePeriodSeconds"))) * time.Second
	if r.pod.Bool(false, "hostNetwork") {
		task.Container.Network = "host"
	}
	perIndex, retries := r.spec.Int(-1, "backoffLimitPerIndex"), r.spec.Int(6, "backoffLimit")
	if perIndex >= 0 {
		retries = perIndex
	}
	task.Retry(retries, 10*time.Second)
	task.MaxBackoff = 6 * time.Minute
	parallel := r.spec.Int(1, "parallelism")
	task.Shards, task.MaxParallel = r.spec.Int(parallel, "completions"), parallel
	switch {
	case parallel < 1 || task.Shards < 1:
		r.note(r.spec, draft.Paused, "the job started no pods, because its completions or parallelism was 0")
	case task.Shards > 1 && r.spec.Get("completions") == nil:
		r.note(r.spec, draft.Partial, "the job succeeded if one of its parallel pods did, but rota requires all shards to succeed")
	case task.Shards > 1 && perIndex < 0:
		r.note(r.spec, draft.Warning, "backoffLimit counted the failures of all pods together, but rota counts the attempts of each shard")
	}
	if r.spec.String("completionMode") == "Indexed" {
		task.SetEnvText("JOB_COMPLETION_INDEX", draft.Reference("shard.index"))
	}
	return task
}

// podFeatures notes the settings of the pod that rota does not have.
func (r *reader) podFeatures() {
	pod := r.pod
	if pod.Skip("imagePullSecrets") {
		r.note(pod, draft.Paused, `the pod had credentials for its registry: `+draft.RegistryLogin)
	}
	account := cmp.Or(pod.String("serviceAccountName", "serviceAccount"), "default")
	if pod.Bool(true, "automountServiceAccountToken") && account != "default" {
		r.note(pod, draft.Paused, "the pod had the credentials of the service account %s: if the job uses them, provide others in env or volumes", account)
	}
	for _, key := range []string{"hostPID", "hostIPC", "hostAliases", "dnsConfig", "runtimeClassName", "resourceClaims"} {
		if pod.Skip(key) {
			r.note(pod, draft.Paused, "rota has no equivalent of %s: check that the job works without it", key)
		}
	}
	r.security(pod.Get("securityContext"))
	r.note(nil, draft.Remark, "the containers run in podman, where the names of Kubernetes services do not resolve")
	pod.Skip("restartPolicy", "dnsPolicy", "schedulerName", "enableServiceLinks", "os")
}

// security notes the settings of a security context that rota does not have.
func (r *reader) security(context *tree.Node) {
	capabilities := context.Get("capabilities")
	if added := capabilities.Skip("add"); context.Skip("privileged", "sysctls", "supplementalGroups") || added {
		r.note(context, draft.Paused, "the container had extra privileges, capabilities, groups or sysctls, which rota cannot give it: check that it works without them")
	}
	if dropped, readOnly := capabilities.Skip("drop"), context.Skip("readOnlyRootFilesystem"); dropped || readOnly {
		r.note(context, draft.Partial, "rota cannot drop capabilities or make the root file system read-only, so the container has podman's defaults")
	}
	if profile := context.Get("seccompProfile"); profile != nil && profile.String("type") != "RuntimeDefault" {
		r.note(profile, draft.Partial, "the container now has podman's default seccomp profile")
	}
	// rota makes the volumes that it creates accessible to every user, so they need no fsGroup.
	context.Skip("runAsNonRoot", "fsGroup", "fsGroupChangePolicy", "seccompProfile")
}

// runAs returns the user of a container, from its own security context and that of its pod.
func runAs(own, pod *tree.Node) string {
	user := cmp.Or(own.String("runAsUser"), pod.String("runAsUser"))
	if user == "" {
		return ""
	}
	if group := cmp.Or(own.String("runAsGroup"), pod.String("runAsGroup")); group != "" {
		return user + ":" + group
	}
	return user
}
