package kubernetes

import (
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// maxMatches bounds the host names that are examined in one string.
const maxMatches = 200

var (
	serviceName     = lazyregexp.New(`[\w.-]*\.(svc|cluster\.local)\b(\.cluster\.local)?([^\w.-]|\.?$)`)
	serviceVariable = lazyregexp.New(`\b[A-Z0-9_]+_SERVICE_(HOST|PORT)\b`)
	apiClient       = lazyregexp.New(`(^|[\s/;&|(])(kubectl|oc|helm)(\s|:|$)|/secrets/kubernetes\.io/`)
	// hostPatterns match places that hold a host name, which is their last group.
	hostPatterns = []lazyregexp.Regexp{
		lazyregexp.New(`\b(?:https?|wss?|grpc|tcp|ftp|postgres(?:ql)?|mysql|mariadb|mongodb|rediss?|amqps?|nats|smtp|ldap)(?:\+\w+)?://(?:[^\s/@]*@)?([a-z][a-z0-9.-]*)(?:[\s:/?"']|$)`),
		lazyregexp.New(`(?:--host[= ]|\b(?:psql|pg_\w+|mysql\w*|mariadb\S*|mongo\w*|redis-cli)\b[^\n;|&]* -h ?)([a-z][a-z0-9.-]*)(?:[\s:"']|$)`),
		lazyregexp.New(`\b(?:curl|wget|nc|ping|nslookup)(?: -\w+)* ([a-z][a-z0-9.-]*)(?::\d| \d|$)`),
		lazyregexp.New(`^\w*(?:HOST|HOSTNAME|SERVERS?|ADDR|ADDRESS|ENDPOINT|BROKERS?)=([a-z][a-z0-9.-]*)(?:[:,]|$)`),
	}
	hostAndPort = lazyregexp.New(`\b([a-z][a-z0-9-]*):\d`)
	// publicSuffix matches the last label of a name that is more likely a domain than a namespace.
	publicSuffix = lazyregexp.New(`^([a-z]{2}|com|net|org|edu|gov|info|biz|xyz|app|dev|cloud|online|site|top|example|test|local|lan|internal)$`)
	// notHosts are words that are not services, although a variable such as START_SERVER may hold them.
	notHosts = []string{"localhost", "true", "false", "yes", "no", "on", "off", "none"}
)

// clusterUse pauses the job if a container appears to need its cluster, or has placeholders of a template.
func (r *reader) clusterUse(container *tree.Node, task *draft.Task) {
	words := []string{task.Command}
	for _, arg := range task.Args {
		words = append(words, strings.Join(arg, "$"))
	}
	r.clusterCode(container, task, strings.Join(words, " "))
	for _, name := range slices.Sorted(maps.Keys(task.Env)) {
		r.clusterNames(container, name+"="+strings.Join(task.Env[name], "$"))
	}
}

// clusterCode examines the command line of a task, or a file that is mounted into its container.
func (r *reader) clusterCode(container *tree.Node, task *draft.Task, code string) {
	if apiClient().MatchString(code) || apiClient().MatchString(task.Container.Image[0]) {
		r.note(container, draft.Paused, "the container uses the Kubernetes API, for which rota provides no credentials: mount a kubeconfig in volumes")
	}
	for _, name := range serviceVariable().FindAllString(code, maxMatches) {
		if task.Env[name] == nil {
			r.note(container, draft.Paused, "Kubernetes set the variable %s: add it to env", name)
		}
	}
	r.clusterNames(container, code)
}

// clusterNames pauses the job if a string has a host name that resolves only in the cluster, or an action of Helm.
func (r *reader) clusterNames(at *tree.Node, text string) {
	if helmAction().MatchString(text) {
		r.note(at, draft.Paused, `the container has a {{ … }} template that has not been rendered: import the output of "helm template" instead`)
	}
	if host := r.clusterHost(text); host != "" {
		r.note(at, draft.Paused, "%s looks like the name of a Kubernetes service, which does not resolve outside the cluster: use an address that the nodes can reach", host)
	}
}

func (r *reader) clusterHost(text string) string {
	if match := serviceName().FindStringSubmatch(text); match != nil {
		return strings.TrimSuffix(match[0], match[3])
	}
	for _, pattern := range hostPatterns {
		for _, match := range pattern().FindAllStringSubmatch(text, maxMatches) {
			if r.isService(match[1]) {
				return match[1]
			}
		}
	}
	for _, match := range hostAndPort().FindAllStringSubmatch(text, maxMatches) {
		if r.objects[objectKey{"Service", r.namespace, match[1]}] != nil {
			return match[1]
		}
	}
	return ""
}

// isService reports whether a host name has the form SERVICE or SERVICE.NAMESPACE.
func (r *reader) isService(host string) bool {
	name, rest, _ := strings.Cut(host, ".")
	if rest == "" {
		return !slices.Contains(notHosts, name)
	}
	known := rest == r.namespace || r.objects[objectKey{"Service", rest, name}] != nil
	return known || !strings.Contains(rest, ".") && !publicSuffix().MatchString(rest)
}
