package nomad

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

const (
	// maxVariables bounds the keys of meta, and those of env.
	maxVariables = 1000
	// maxMatches bounds the names that are examined in one string.
	maxMatches = 100
)

var (
	dirVariables = []string{"NOMAD_ALLOC_DIR", "NOMAD_TASK_DIR", "NOMAD_SECRETS_DIR"}
	// hostVariables are the variables that a process gets from the Nomad client, and also from rota's agent.
	hostVariables = []string{"PATH", "HOME", "USER", "LOGNAME", "SHELL", "LANG", "LC_ALL", "TZ", "TMPDIR"}

	interpolation  = lazyregexp.New(`\$\{[\w.-]+\}`)
	escapeOrName   = lazyregexp.New(`\$\$\{|` + interpolation().String())
	notInMetaName  = lazyregexp.New(`[^\w.]`)
	onlyInNomad    = lazyregexp.New(`\bNOMAD_((PORT|IP|ADDR|HOST|UPSTREAM|ALLOC_(PORT|IP|ADDR|INTERFACE))_\w+|(DC|CPU_CORES|PARENT_CGROUP|UNIX_ADDR)\b)|\$\{(attr|node|meta|env)[.\[][^}]*\}`)
	absoluteDir    = lazyregexp.New(`(^|[\s"'=:<>])/(local|secrets|alloc)(/|[\s"';]|$)`)
	dirName        = lazyregexp.New(`\bNOMAD_(ALLOC|TASK|SECRETS)_DIR\b`)
	consulHostName = lazyregexp.New(`\.(service|node|query)\.([\w-]+\.)?consul\b`)
)

// variables sets the environment of the task. It sets all of Nomad's variables, because a program on the node or in
// the image may read any of them. dirs are the values of dirVariables.
func (t *taskReader) variables(dirs ...draft.Text) {
	t.values = map[string]draft.Text{
		"node.unique.name": draft.Reference("node.name"), "attr.unique.hostname": draft.Reference("node.name"),
		"node.unique.id": draft.Reference("node.id"), "attr.kernel.name": draft.Plain("linux"),
	}
	for i, name := range dirVariables {
		t.set(name, dirs[i])
	}
	t.identity()
	meta := map[string]string{}
	for _, owner := range t.owners() {
		maps.Insert(meta, owner.Pairs("meta"))
	}
	env := maps.Collect(t.node.Pairs("env"))
	if len(meta)+len(t.params) > maxVariables || len(env) > maxVariables {
		t.note(t.node, draft.LeftOut, "the task has more than %d keys in meta or env", maxVariables)
		return
	}
	for _, key := range slices.Sorted(maps.Keys(meta)) {
		t.setMeta(key, t.job.Expand(meta[key], interpolation(), t.interpolate))
	}
	for _, key := range slices.Sorted(maps.Keys(t.params)) {
		t.setMeta(key, draft.Reference("params."+t.params[key]))
	}
	for _, name := range slices.Sorted(maps.Keys(env)) {
		t.setEnv(name, env)
	}
}

func (t *taskReader) set(name string, value draft.Text) {
	t.values[name] = value
	t.task.SetEnvText(name, value)
}

// setMeta sets the variable for a key of meta, which Nomad provides as written and in upper case.
func (t *taskReader) setMeta(key string, value draft.Text) {
	name := "NOMAD_META_" + notInMetaName().ReplaceAllString(key, "_")
	t.set(name, value)
	t.set(strings.ToUpper(name), value)
	t.values["NOMAD_META_"+key] = value
}

// setEnv sets a variable of the env block after the other variables to which it refers, and removes it from pending.
func (t *taskReader) setEnv(name string, pending map[string]string) {
	text, isPending := pending[name]
	if !isPending {
		return
	}
	delete(pending, name)
	for _, match := range interpolation().FindAllString(text, maxMatches) {
		t.setEnv(match[2:len(match)-1], pending)
	}
	t.set(name, t.expand(text, interpolation()))
}

// identity sets the variables that describe the job, the allocation and the task.
func (t *taskReader) identity() {
	job, group := draft.Plain(t.job.Name), t.alloc.group.String("name")
	id, index := draft.Reference("run.id"), draft.Plain("0")
	if t.child != "" { // Nomad runs a child job with a unique name
		t.set("NOMAD_JOB_PARENT_ID", job)
		job = draft.Join(job, draft.Plain("/"+t.child+"-"), id)
	}
	if t.task.Shards > 1 {
		index = draft.Reference("shard.index")
	}
	if t.alloc.prefix != "" {
		id = draft.Join(id, draft.Plain("-"+strings.TrimSuffix(t.alloc.prefix, "-")))
	}
	if t.task.Shards > 1 || t.task.PerNode {
		id = draft.Join(id, draft.Plain("-"), draft.Reference("shard.index"))
	}
	t.set("NOMAD_JOB_ID", job)
	t.set("NOMAD_JOB_NAME", job)
	t.set("NOMAD_GROUP_NAME", draft.Plain(group))
	t.set("NOMAD_TASK_NAME", draft.Plain(t.node.String("name")))
	t.set("NOMAD_NAMESPACE", draft.Reference("run.namespace"))
	t.set("NOMAD_ALLOC_ID", id)
	t.set("NOMAD_SHORT_ALLOC_ID", id) // a prefix of it would not be unique
	t.set("NOMAD_ALLOC_INDEX", index)
	t.set("NOMAD_ALLOC_NAME", draft.Join(job, draft.Plain("."+group+"["), index, draft.Plain("]")))
	t.set("NOMAD_REGION", draft.Plain(cmp.Or(t.entry.String("region"), "global")))
	t.values["node.region"] = t.values["NOMAD_REGION"]
	if list := t.entry.Strings("datacenters"); len(list) == 1 && !strings.Contains(list[0], "*") {
		t.set("NOMAD_DC", draft.Plain(list[0]))
		t.values["node.datacenter"] = t.values["NOMAD_DC"]
	}
	resources := t.node.Get("resources")
	t.set("NOMAD_CPU_LIMIT", draft.Plain(strconv.Itoa(resources.Int(100, "cpu"))))
	t.set("NOMAD_MEMORY_LIMIT", draft.Plain(strconv.Itoa(resources.Int(300, "memory", "MemoryMB"))))
	if most := resources.Int(0, "memory_max", "MemoryMaxMB"); most > 0 {
		t.set("NOMAD_MEMORY_MAX_LIMIT", draft.Plain(strconv.Itoa(most)))
	}
}

// lookUp returns the value of a variable or of an attribute of the node.
func (t *taskReader) lookUp(name string) (draft.Text, bool) {
	t.usesDirs = t.usesDirs || slices.Contains(dirVariables, name)
	if value, known := t.values[name]; known {
		return value, true
	}
	if key, isMeta := strings.CutPrefix(name, "meta."); isMeta && shellName().MatchString(key) {
		t.note(nil, draft.Warning, "the job uses the node's meta.%s: give rota's nodes the label %[1]s", key)
		return draft.Reference("node.labels." + key), true
	}
	if slices.Contains(hostVariables, name) && !isContainer(t.node) {
		return draft.Variable(name), true
	}
	return nil, false
}

// interpolate returns the value for a match of interpolation or escapeOrName.
func (t *taskReader) interpolate(match string) (draft.Text, bool) {
	if match == "$${" {
		return draft.Plain("${"), true
	}
	return t.lookUp(match[2 : len(match)-1])
}

// expandConfig expands a string of the driver's config, in which $${ stands for ${.
func (t *taskReader) expandConfig(text string) draft.Text { return t.expand(text, escapeOrName()) }

// expand fills in ${NAME}. An unknown name remains, as in Nomad.
func (t *taskReader) expand(text string, pattern *regexp.Regexp) draft.Text {
	if t.node.String("driver") == "exec" { // these paths existed in the chroot
		for i, dir := range []string{"/alloc/", "/local/", "/secrets/"} {
			if rest, found := strings.CutPrefix(text, dir); found {
				text = "${" + dirVariables[i] + "}/" + rest
			}
		}
	}
	checked := 0
	out := t.job.Expand(text, pattern, func(match string) (draft.Text, bool) {
		value, known := t.interpolate(match)
		if !known && checked < maxMatches {
			checked++
			t.checkUnknown(match[2:len(match)-1], text)
		}
		return value, known
	})
	t.checkUses(out)
	return out
}

// checkUnknown pauses the job if a name may have come from the environment of the Nomad client. That is unlikely if
// the same string also has the name without a dollar sign, as a script does that assigns the variable.
func (t *taskReader) checkUnknown(name, text string) {
	if isContainer(t.node) || !shellName().MatchString(name) || strings.HasPrefix(name, "NOMAD_") {
		return
	}
	if !regexp.MustCompile(`(^|[\s;(&|])` + name + `(=|\s|;)`).MatchString(text) {
		t.note(t.node, draft.Paused, "${%s} is not set in the job, so it came from the environment of the Nomad client: replace it with its value", name)
	}
}

// checkUses examines a command, a value or a template for things that only Nomad provides.
func (t *taskReader) checkUses(text draft.Text) {
	plain := strings.Join(text, "_") // the separator keeps a path after a reference from looking absolute
	for _, name := range onlyInNomad().FindAllString(plain, maxMatches) {
		if t.values[name] == nil {
			t.note(t.node, draft.Paused, "the task uses %s, which only Nomad provides: replace it with a value", name)
		}
	}
	absolute := absoluteDir().MatchString(plain)
	t.usesDirs = t.usesDirs || absolute || relativeDir().MatchString(plain) || dirName().MatchString(plain)
	if absolute && t.node.String("driver") == "exec" {
		t.note(t.node, draft.Paused, "the task uses /local, /alloc or /secrets, which existed only in the chroot: use NOMAD_TASK_DIR, NOMAD_ALLOC_DIR or NOMAD_SECRETS_DIR")
	}
	if consulHostName().MatchString(plain) {
		t.note(t.node, draft.Warning, "the task uses a host name of Consul, which resolves only if the node's DNS forwards to Consul")
	}
}
