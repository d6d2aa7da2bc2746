package kubernetes

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// maxCopied bounds the bytes that all jobs together copy from other objects. Each key counts as keyCost bytes more.
const (
	maxCopied = 16 << 20
	keyCost   = 64
)

// lookUp returns the data of a ConfigMap, or the keys of a Secret. If the import does not have them, it pauses the job.
func (r *reader) lookUp(at *tree.Node, kind, name string) (data map[string]string, found bool) {
	o := r.objects[objectKey{kind, r.namespace, name}]
	switch {
	case o == nil:
		r.note(at, draft.Paused, "the job uses the %s %s, which is not in the imported files: import both together", kind, name)
	case o.unusable != "":
		r.note(at, draft.Paused, "the job uses the %s %s, which %s: add its data to the job", kind, name, o.unusable)
	case *r.budget < 0:
		r.note(at, draft.LeftOut, "the jobs use more than %d MiB of data from other objects: import the files in parts", maxCopied>>20)
	default:
		for key, value := range o.data {
			*r.budget -= keyCost + len(key) + len(value)
		}
		return o.data, true
	}
	return nil, false
}

// environment sets the variables of a container. Those in env take precedence over those in envFrom.
func (r *reader) environment(task *draft.Task, container *tree.Node) {
	for _, source := range container.List("envFrom") {
		kind, ref, prefix := "ConfigMap", source.Get("configMapRef"), source.String("prefix")
		if ref == nil {
			kind, ref = "Secret", source.Get("secretRef")
		}
		data, _ := r.lookUp(source, kind, ref.String("name"))
		for _, key := range slices.Sorted(maps.Keys(data)) {
			if kind == "Secret" {
				r.secret(task, source, prefix+key, ref.String("name"), key)
			} else {
				task.SetEnv(prefix+key, data[key])
			}
		}
	}
	for _, variable := range container.List("env") {
		r.variable(task, variable)
	}
	container.Skip("env", "envFrom")
}

func (r *reader) variable(task *draft.Task, variable *tree.Node) {
	name, from := variable.String("name"), variable.Get("valueFrom")
	secret, config := from.Get("secretKeyRef"), from.Get("configMapKeyRef")
	switch {
	case from == nil:
		task.SetEnvText(name, r.expand(variable.String("value"), task.Env))
	case secret != nil:
		r.secret(task, variable, name, secret.String("name"), secret.String("key"))
	case config != nil:
		data, found := r.lookUp(variable, "ConfigMap", config.String("name"))
		if value, ok := data[config.String("key")]; ok {
			task.SetEnv(name, value)
		} else if found && !config.Bool(false, "optional") {
			r.note(variable, draft.Paused, "the ConfigMap %s has no key %s: add %s to env", config.String("name"), config.String("key"), name)
		}
	default:
		if value := r.field(task, from.Get("fieldRef").String("fieldPath")); value != nil {
			task.SetEnvText(name, value)
		} else {
			r.note(variable, draft.Paused, "%s had a value that only Kubernetes provides: add it to env", name)
		}
	}
}

func (r *reader) secret(task *draft.Task, at *tree.Node, variable, name, key string) {
	secret := draft.Slug(name+"."+key, model.MaxNameLength)
	task.SetEnvText(variable, draft.Secret(secret))
	r.note(at, draft.Paused, `%s is a secret: store its value with "rota secret put %s"`, variable, secret)
}

var metadataField = lazyregexp.New(`^metadata\.(labels|annotations)\['(.+)'\]$`)

// field returns the value of a field of the pod, or nil if rota has no equivalent.
func (r *reader) field(task *draft.Task, path string) draft.Text {
	id := draft.Reference("run.id")
	if task.Shards > 1 {
		id = draft.Join(id, draft.Plain("-"), draft.Reference("shard.index"))
	}
	switch path {
	case "metadata.namespace":
		return draft.Plain(r.namespace)
	case "metadata.name":
		return draft.Join(draft.Plain(r.job.Name+"-"), id)
	case "metadata.uid":
		return id
	case "spec.nodeName":
		return draft.Reference("node.name")
	}
	match := metadataField().FindStringSubmatch(path)
	if match == nil {
		return nil
	} else if strings.HasSuffix(match[2], "/job-completion-index") {
		return draft.Reference("shard.index")
	}
	for key, value := range r.spec.Get("template").Get("metadata").Pairs(match[1]) {
		if key == match[2] {
			return draft.Plain(value)
		}
	}
	return nil
}

var reference = lazyregexp.New(`\$\$|\$\([^)]*\)`)

// expand replaces $(NAME) with the variable's value, and $$ with $. Unknown names remain, as in Kubernetes.
func (r *reader) expand(text string, env map[string]draft.Text) draft.Text {
	return r.job.Expand(text, reference(), func(match string) (draft.Text, bool) {
		if match == "$$" {
			return draft.Plain("$"), true
		}
		value, known := env[match[2:len(match)-1]]
		return value, known
	})
}
