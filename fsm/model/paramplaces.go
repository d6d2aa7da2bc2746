package model

import (
	"iter"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// hold is the rule that a place in a task applies to the values that an operator gives. The forms of a command line
// that run code cannot be listed, so the rule depends on the place, whatever the program is.
type hold int

const (
	// holdWord is for one argument, which must not become an option or several arguments.
	holdWord hold = iota
	// holdPath is for a path at which programs, settings or items are found.
	holdPath
	// holdTop is for the first component of such a path, where even a word can lead to any directory.
	holdTop
	// holdCode is for a place where a word may be a command by itself.
	holdCode
	// holdTarget is for the server of a request that has secrets.
	holdTarget
	// holdSource is for the server of a request whose response may become code.
	holdSource
	// holdURLPath and holdURLQuery are for the rest of the URL of a request that has secrets.
	holdURLPath
	holdURLQuery
)

// place is a text of a task in which values are more than data.
type place struct {
	field, text string
	hold        hold
}

// places returns the texts of a task in which values are more than data.
func (t *Task) places() []place { return t.placesFor(t, false) }

// placesFor is like places, but it also examines the task as it is after its strings are expanded. sensitive is set
// if its request gets a secret from another task.
func (t *Task) placesFor(expanded *Task, sensitive bool) (places []place) {
	if t.HTTP != nil && (sensitive || t.sendsSecret()) {
		_, path, query := splitURL(t.HTTP.URL)
		places = append(t.HTTP.serverPlaces(holdTarget), place{"the path in url", path, holdURLPath}, place{"the query in url", query, holdURLQuery})
	}
	if h := t.Handler; h != nil && h.runsItsParams() { // for other handlers they are data, like the body of a request
		return []place{{"the params of " + h.Name, h.Params, holdCode}}
	}
	if !t.DriverKind().Process {
		return places
	}
	if t.Container != nil {
		places = append(places, t.Container.places()...)
	}
	places = append(places, place{"the command", t.Command, holdCode})
	places = append(places, pathPlaces("dir", t.Dir, "")...)
	if t.readsItemsFile() {
		places = append(places, pathPlaces("items_file", t.Args[1], t.Dir)...)
	}
	args := holdWord
	if t.takesCode() || expanded != t && expanded.takesCode() {
		args = holdCode
	}
	for _, arg := range t.Args {
		places = append(places, place{"args", arg, args})
	}
	for _, name := range slices.Sorted(maps.Keys(t.Env)) {
		if steers(name) && pathVariable().MatchString(name) {
			places = append(places, pathPlaces("env "+name, t.Env[name], t.Dir)...)
		} else if steers(name) {
			places = append(places, place{"env " + name, t.Env[name], holdPath})
		}
	}
	return places
}

// pathVariable matches those of the steering variables that hold paths.
var pathVariable = lazyregexp.New(`^(BASH_)?ENV$|^LD_|^TE?MP$|^SHELL$|PATH|HOME|ROOT|DIR|FILE|CONF|LIB|STARTUP|RC$`)

// ListSuffix ends the name of the task that items_file or items_command adds to a job.
const ListSuffix = ".items"

// readsItemsFile reports whether the task is one that items_file has added.
func (t *Task) readsItemsFile() bool {
	return strings.HasSuffix(t.Name, ListSuffix) && t.Command == "cat" && len(t.Args) == 2 && t.Args[0] == "--"
}

// pathPlaces returns the places of a path, or of a list of paths with colons between them. A relative path is below dir.
func pathPlaces(field, text, dir string) []place {
	var top strings.Builder
	belowDir := strings.Trim(dir, "/") != ""
	// fixed is true once the first component is complete, and named once it has begun.
	fixed, named, atStart := belowDir, false, true
	for span := range spansOf(text) {
		if span.Ref {
			if !fixed {
				top.WriteString("${" + span.Text + "}")
			}
			named, atStart = true, false
			continue
		}
		for _, c := range span.Text {
			switch {
			case c == ':':
				fixed, named = belowDir, false
			case c == '/':
				fixed = !atStart && (fixed || named)
			case c != '.':
				named = true
			}
			atStart = c == ':'
		}
	}
	return []place{{field, text, holdPath}, {field, top.String(), holdTop}}
}

// spansOf yields the pieces of a text that has been validated.
func spansOf(text string) iter.Seq[Span] {
	spans, _ := ScanText(text)
	return slices.Values(spans)
}

// sendsSecret reports whether the request of an http task may contain a secret.
func (t *Task) sendsSecret() bool {
	texts := slices.Concat(slices.Sorted(maps.Values(t.HTTP.Headers)), slices.Sorted(maps.Values(t.HTTP.Query)), []string{t.HTTP.URL, t.HTTP.Body})
	return slices.ContainsFunc(texts, t.HasSecretIn)
}

// sendsOutputOf reports whether the request of an http task may contain the output or an item of one of the given tasks.
// It reports false if only those tasks choose the server, as with a signed link.
func (t *Task) sendsOutputOf(tasks map[string]bool) bool {
	if t.HTTP == nil || len(tasks) == 0 {
		return false
	}
	fromTasks := func(name string) bool {
		source, ok := TaskReference(name)
		return ok && tasks[source] || t.ListedVariable(name) != "" && tasks[t.Shards.ItemsFrom]
	}
	server, _, _ := splitURL(t.HTTP.URL)
	choosers := t.CopiedInto(server)
	isLink := len(choosers) > 0 && len(slices.DeleteFunc(choosers, fromTasks)) == 0
	return !isLink && slices.ContainsFunc(t.References(), fromTasks)
}

// HasSecretIn reports whether one of the task's texts refers to a secret, directly or through an expression.
func (t *Task) HasSecretIn(text string) bool {
	return slices.ContainsFunc(t.ReferencesIn(text), func(name string) bool { return strings.HasPrefix(name, secretRoot) })
}

// serverPlaces returns the texts that decide which server gets a request.
func (c *HTTPCall) serverPlaces(rule hold) []place {
	server, _, _ := splitURL(c.URL)
	places := []place{{"the host in url", server, rule}}
	for _, name := range slices.Sorted(maps.Keys(c.Headers)) {
		if strings.ToLower(name) == "host" { // proxies route by it
			places = append(places, place{"the header Host", c.Headers[name], rule})
		}
	}
	return places
}

// splitURL returns the references before a URL's path, in its path, and after its path. Even a reference that ends the
// host, or follows the port, can lead to another server.
func splitURL(url string) (server, path, query string) {
	const inServer, inPath, inQuery = 0, 1, 2
	var refs [3]string
	part, afterScheme := inServer, false
	for span := range spansOf(url) {
		text := span.Text
		if span.Ref {
			refs[part] += "${" + text + "}"
			continue
		}
		if !afterScheme {
			if _, text, afterScheme = strings.Cut(text, "://"); !afterScheme {
				continue
			}
		}
		if strings.ContainsAny(text, "?#") {
			part = inQuery
		} else if strings.ContainsAny(text, `/\`) {
			part = max(part, inPath)
		}
	}
	return refs[inServer], refs[inPath], refs[inQuery]
}

// scripted are the programs that run the file which is their first argument, and commands are
// those that run, here or elsewhere, what their arguments say.
var (
	scripted = append([]string{"mksh", "fish", "csh", "tcsh", "python", "pypy", "perl", "ruby", "node", "php", "lua", "tclsh", "Rscript"}, shells...)
	commands = []string{
		"awk", "gawk", "mawk", "nawk", "sed", "busybox", "toybox", "expect", "deno", "bun", "su", "sudo", "doas", "runuser", "pkexec", "ssh", "env", "xargs",
		"parallel", "watch", "script", "timeout", "nice", "ionice", "nohup", "setsid", "stdbuf", "chroot", "unshare", "nsenter", "flock", "systemd-run", "at",
	}
)

// takesCode reports whether a process may take its arguments for code, or for the name of a
// program. Those behind the file of a script are the script's.
func (t *Task) takesCode() bool {
	program := interpreter(t.Command)
	switch {
	case t.DriverKind().Script, strings.Contains(program, "}"), slices.Contains(commands, program):
		return true
	case t.DriverKind().Image && t.Command == "": // the image may run its arguments
		return true
	case slices.Contains(scripted, program):
		return len(t.Args) == 0 || t.Args[0] == "" || strings.ContainsAny(t.Args[0][:1], "-+") || strings.Contains(t.Args[0], "${")
	}
	// Another program may start a shell: docker exec web sh -c …
	return slices.ContainsFunc(t.Args, func(arg string) bool { return slices.Contains(shells, interpreter(arg)) })
}

// interpreter returns the name of a program without its version: python for /usr/bin/python3.13.
func interpreter(program string) string {
	return strings.TrimRight(path.Base(program), "0123456789.-")
}

// steering are the variables, and with * the beginnings of such, by which programs find others,
// their own parts and their settings.
var steering = []string{
	"PATH", "IFS", "ENV", "HOME", "TMPDIR", "TMP", "TEMP", "SHELL", "SHELLOPTS", "BASHOPTS", "BASH_*", "PS4", "CDPATH", "ZDOTDIR", "PROMPT_COMMAND",
	"LD_*", "DYLD_*", "GCONV_PATH", "LOCPATH", "NLSPATH", "MALLOC_*", "GLIBC_*", "XDG_*",
	"PYTHON*", "PERL*", "RUBY*", "GEM_*", "BUNDLE_*", "NODE_*", "NPM_*", "PHPRC", "PHP_INI*", "LUA_*", "TCLLIBPATH", "R_*",
	"JAVA_*", "JDK_*", "_JAVA_OPTIONS", "CLASSPATH", "MAVEN_*", "GRADLE_*", "GOFLAGS", "GOPATH", "GOROOT", "CARGO_*", "RUSTC*",
	"GIT_*", "SSH_*", "SUDO_*", "RSYNC_*", "TAR_OPTIONS", "MAKEFLAGS", "MAKEFILES", "CC", "CXX", "CFLAGS", "LDFLAGS",
	"EDITOR", "VISUAL", "PAGER", "MANPAGER", "BROWSER", "LESS*", "OPENSSL_*", "SSL_CERT_*", "CURL_HOME", "WGETRC",
	"HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "http_proxy", "https_proxy", "all_proxy", "npm_*",
	"PSQLRC", "PGSERVICEFILE", "PGSYSCONFDIR", "MYSQL_HOME", "DOCKER_*", "KUBECONFIG", "ANSIBLE_*", "AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE",
}

// steers reports whether the value of an environment variable is more than data.
func steers(name string) bool {
	return slices.ContainsFunc(steering, func(known string) bool {
		start, many := strings.CutSuffix(known, "*")
		return name == known || many && strings.HasPrefix(name, start)
	})
}

// shells are the programs whose argument after -c is a script.
var shells = []string{"sh", "bash", "dash", "ash", "zsh", "ksh"}

// IsShell reports whether a program is a POSIX shell.
func IsShell(program string) bool { return slices.Contains(shells, path.Base(program)) }
