// Package kubernetes reads CronJobs in YAML or JSON, including those in lists and OpenShift templates. Each container
// becomes a task of the podman driver. The data of a ConfigMap is copied into the jobs that use it. The values of a
// Secret are never copied.
package kubernetes

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/dialect"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

const (
	// maxKept bounds the values that Manifests keeps of all its files.
	maxKept = 2_000_000
	// maxValues bounds the values of one CronJob, whose parts are matched with each other.
	maxValues = 10_000
)

// Manifests collects the objects of several files, because a CronJob can refer to objects in other files. The zero
// value is empty. It is not safe for concurrent use.
type Manifests struct {
	entries []entry
	// objects has the ConfigMaps, Secrets and Services.
	objects map[objectKey]*object
	kept    int
}

// entry is an object of the input. Its node is nil unless it is a CronJob.
type entry struct {
	job  *draft.Job
	node *tree.Node
}

type objectKey struct{ kind, namespace, name string }

// object is the data of a ConfigMap, or the keys of a Secret.
type object struct {
	data map[string]string
	// unusable says why the data cannot be copied into a job.
	unusable string
}

// Add reads the objects of a file. The error is draft.ErrTooLarge if all files together have too many.
func (m *Manifests) Add(file draft.File) (err error) {
	var documents []*tree.Node
	if tree.IsJSON(file.Text) {
		documents, err = tree.JSON(file.Text, 1)
	} else {
		documents, err = tree.YAML(file.Text)
	}
	for _, document := range documents {
		if err := m.add(file.Name, document, "", nil); err != nil {
			return err
		}
	}
	return err
}

// add records an object, or the objects of a list or a template. kind applies if the object has none.
func (m *Manifests) add(file string, node *tree.Node, kind string, within *template) error {
	kind = cmp.Or(within.text(node.String("kind")), kind)
	listed, isList := strings.CutSuffix(kind, "List")
	if members := node.List("items", "objects"); isList || kind == "Template" && len(members) > 0 {
		if !isList {
			listed, within = "", readTemplate(node)
		}
		for _, member := range members {
			if err := m.add(file, member, listed, within); err != nil {
				return err
			}
		}
		return nil
	}
	e := entry{job: node.NewJob(file, "kubernetes")}
	if m.kept += within.fill(e.job, node); kind == "CronJob" {
		e.node, m.kept = node, m.kept+node.Count()
	} else {
		m.remember(kind, node, slices.ContainsFunc(e.job.Notes, func(n model.ImportNote) bool { return n.Level != draft.Warning }))
		e.job.Notes, e.job.Source = nil, ""
		e.job.Notef(draft.Remark, "%s %q is not a CronJob", cmp.Or(kind, "the object"), node.Get("metadata").String("name"))
	}
	if m.entries = append(m.entries, e); m.kept > maxKept || len(m.entries) > draft.MaxEntries {
		return draft.ErrTooLarge
	}
	return nil
}

// remember keeps the objects to which a CronJob can refer. unfilled is true if a template parameter has no value.
func (m *Manifests) remember(kind string, node *tree.Node, unfilled bool) {
	if kind != "ConfigMap" && kind != "Secret" && kind != "Service" {
		return
	}
	o := &object{data: map[string]string{}}
	for key, value := range node.Pairs("data", "stringData") {
		if kind == "Secret" {
			value = ""
		}
		o.data[key], unfilled = value, unfilled || helmAction().MatchString(value)
	}
	key := objectKey{kind, namespaceOf(node), node.Get("metadata").String("name")}
	switch {
	case unfilled:
		o.unusable = "has placeholders of a template"
	case node.Skip("binaryData"):
		o.unusable = "has binary data"
	case m.objects[key] != nil && !m.objects[key].equal(o):
		o.unusable = "is defined twice with different data"
	}
	if m.objects == nil {
		m.objects = map[objectKey]*object{}
	}
	m.objects[key], m.kept = o, m.kept+len(o.data)
}

func (o *object) equal(other *object) bool { return o.unusable == "" && maps.Equal(o.data, other.data) }

func namespaceOf(node *tree.Node) string {
	return cmp.Or(node.Get("metadata").String("namespace"), model.DefaultNamespace)
}

// Jobs converts the CronJobs. Other objects become entries without tasks. It may be called only once.
func (m *Manifests) Jobs(opt draft.Options) (jobs []*draft.Job) {
	budget := maxCopied
	for _, e := range m.entries {
		if jobs = append(jobs, e.job); e.node != nil {
			r := &reader{job: e.job, opt: opt, namespace: namespaceOf(e.node), objects: m.objects, budget: &budget}
			r.cronJob(e.node)
		}
	}
	return jobs
}

// reader converts one CronJob.
type reader struct {
	job       *draft.Job
	opt       draft.Options
	namespace string
	objects   map[objectKey]*object
	// budget is the number of bytes that all jobs may still copy from other objects.
	budget *int
	// spec is the spec of the Job, and pod is the spec of its pod.
	spec, pod *tree.Node
}

// note adds a note at the line of a node, or at the job's line if the node is nil.
func (r *reader) note(at *tree.Node, level, format string, args ...any) {
	line := r.job.Line
	if at != nil {
		line = at.Line
	}
	r.job.NoteAt(r.job.File, line, level, format, args...)
}

func (r *reader) cronJob(node *tree.Node) {
	if node.Get("spec").Count() > maxValues {
		r.note(nil, draft.LeftOut, "the CronJob has more than %d values: split it", maxValues)
		return
	}
	job, metadata, spec := r.job, node.Get("metadata"), node.Get("spec")
	template := spec.Get("jobTemplate")
	r.spec = template.Get("spec")
	r.pod = r.spec.Get("template").Get("spec")
	job.Name, job.Paused = metadata.String("name"), spec.Bool(false, "suspend")
	job.Paused = r.spec.Bool(false, "suspend") || job.Paused
	if r.namespace != model.DefaultNamespace {
		job.Namespace = r.namespace
	}
	maps.Insert(job.Labels, metadata.Pairs("labels"))
	job.Overlap = strings.ToLower(cmp.Or(spec.String("concurrencyPolicy"), model.OverlapAllow))
	if job.Overlap == model.OverlapForbid {
		job.Notef(draft.Warning, "after a long run, Kubernetes started the last run that it had skipped, but rota waits for the next scheduled time")
	}
	if job.Paused {
		job.Notef(draft.Warning, "the job was suspended in Kubernetes, so it has paused = true")
	}
	expr, zone := dialect.CutZone(spec.String("schedule"), spec.String("timeZone"))
	dialect.Robfig.Add(job, expr, job.Zone(zone, r.opt), model.MisfireLast)
	for i := range job.Schedules {
		job.Schedules[i].StartDeadline = spec.Seconds("startingDeadlineSeconds")
	}
	r.readPod()
	template.Skip("metadata")
	r.spec.Get("template").Skip("metadata")
	r.spec.Skip("ttlSecondsAfterFinished", "podReplacementPolicy")
	spec.Skip("successfulJobsHistoryLimit", "failedJobsHistoryLimit")
	spec.NoteRest(job)
}
