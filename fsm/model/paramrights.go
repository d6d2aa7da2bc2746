package model

import (
	"fmt"
	"iter"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// hold is how strictly a place in a task takes what an operator gives for a param. Which forms of
// a command line run code cannot be listed, so it goes by the place, whatever the program is.
type hold int

const (
	// holdWord: one argument, which must not become an option or several.
	holdWord hold = iota
	// holdPath: it says where programs and their settings are found.
	holdPath
	// holdCode: a word may be a command by itself.
	holdCode
	// holdTarget: it says who gets a secret.
	holdTarget
)

// place is a text of a task in which values are more than data.
type place struct {
	field, text string
	hold        hold
}

// CheckCode refuses values of a run's params by which an operator could have a job run something
// else than it says, or send its secrets elsewhere. The values are accepted ones.
func (s *JobSpec) CheckCode(given map[string]string) error {
	for i := range s.Tasks {
		t := &s.Tasks[i]
		for at := range t.places() {
			if err := s.checkPlace(t, at, given); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *JobSpec) checkPlace(t *Task, at *place, given map[string]string) error {
	refs, _ := References(at.text) // it was checked before
	byOutput := slices.ContainsFunc(refs, t.isOutput)
	for _, name := range slices.Sorted(maps.Keys(given)) {
		p, direct := s.Param(name), slices.Contains(refs, "params."+name)
		if p == nil || !direct && !byOutput {
			continue
		}
		why := at.refuses(p, given[name], direct)
		if why == "" {
			continue
		}
		becomes := "becomes"
		if !direct {
			becomes = "may become, by the output of another task,"
		}
		return fmt.Errorf("param %q of job %s %s a part of %s of task %q, %s; an admin may run it as it is", name, s.Key(), becomes, at.field, t.Name, why)
	}
	return nil
}

// isOutput reports whether a reference stands for what another task has printed.
func (t *Task) isOutput(ref string) bool {
	_, ok := OutputReference(ref)
	return ok || t.listedVariable(ref) != ""
}

// listedVariable returns the variable with the value of a reference that stands for items which another task has
// printed; "" for other references.
func (t *Task) listedVariable(ref string) string {
	if t.Shards == nil || t.Shards.ItemsFrom == "" {
		return ""
	}
	return map[string]string{"shard.items": "ROTA_SHARD_ITEMS", "shard.item": "ROTA_SHARD_ITEM", "shard.name": "ROTA_SHARD_NAME"}[ref]
}

// refuses returns why a value may not stand in a place, and what to do; "" if it may. What comes
// by an output is not taken for code as such: the job's author has let a program make it.
func (at *place) refuses(p *Param, value string, direct bool) string {
	cure := fmt.Sprintf("give the param one_of, or have the program read \"$%s\"", ParamVariable(p.Name))
	switch {
	case len(p.OneOf) > 0, p.Default != nil && *p.Default == value:
		return ""
	case at.hold == holdTarget:
		return "and so decides who gets the secrets of the request: give the param one_of"
	case p.Type == ParamNumber, p.Type == ParamBool:
		return ""
	case at.hold == holdCode && direct && p.Pattern == "":
		return `and whatever commands are in it are run: ` + cure + `, or give it a pattern such as "[A-Za-z0-9_.]+"`
	case !isPlainWord(value):
		return "where an operator may give only a word (letters, digits and _.:/@%+,- without - in front and without ..): " + cure
	case at.hold == holdPath && p.Pattern == "" && (value[0] == '/' || strings.Contains(value, ":")):
		return "which decides what programs are found, so that an operator may give only a name or a path below: " + cure
	}
	return ""
}

// isPlainWord reports whether a value stays one word, and no option, whatever reads it.
func isPlainWord(value string) bool {
	if value == "" || value[0] == '-' || slices.Contains(strings.Split(value, "/"), "..") {
		return false
	}
	letters := strings.FieldsFunc(value, func(r rune) bool { return strings.ContainsRune("_.:/@%+,-", r) })
	return !slices.ContainsFunc(letters, func(s string) bool { return input.CheckName(input.Name(s), 2*MaxParamValue) != nil })
}

// places yields the texts of a task in which values are more than data.
func (t *Task) places() iter.Seq[*place] {
	return func(yield func(*place) bool) {
		if t.HTTP != nil {
			t.HTTP.targets(yield)
		}
		if !t.DriverKind().Process || t.Container != nil && !t.Container.places(yield) {
			return
		}
		args := holdWord
		if t.takesCode() {
			args = holdCode
		}
		if !yield(&place{"the command", t.Command, holdCode}) || !yield(&place{"dir", t.Dir, holdPath}) {
			return
		}
		for _, arg := range t.Args {
			if !yield(&place{"args", arg, args}) {
				return
			}
		}
		for _, name := range slices.Sorted(maps.Keys(t.Env)) {
			if steers(name) && !yield(&place{"env " + name, t.Env[name], holdPath}) {
				return
			}
		}
	}
}

// targets yields what decides where a request goes, if it holds a secret.
func (c *HTTPCall) targets(yield func(*place) bool) {
	texts := append(slices.Sorted(maps.Values(c.Headers)), c.URL, c.Body)
	if !slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, SecretOpen) }) {
		return
	}
	if !yield(&place{"the host in url", beforePath(c.URL), holdTarget}) {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(c.Headers)) {
		// Proxies pass a request on by it.
		if strings.ToLower(name) == "host" && !yield(&place{"the header Host", c.Headers[name], holdTarget}) {
			return
		}
	}
}

// beforePath returns the references in front of a URL's path: even one that ends the host, or
// follows its port, can lead to another.
func beforePath(url string) string {
	var front strings.Builder
	spans, _ := ScanText(url) // it was checked before
	authority := false
	for _, span := range spans {
		if span.Ref {
			front.WriteString("${" + span.Text + "}")
			continue
		}
		text := span.Text
		if !authority {
			_, behind, found := strings.Cut(text, "://")
			if !found {
				continue
			}
			authority, text = true, behind
		}
		if strings.ContainsAny(text, `/?#\`) {
			break
		}
	}
	return front.String()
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
