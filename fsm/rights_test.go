package fsm

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestCheckUsers(t *testing.T) {
	exec := func(user string) Task { return Task{Name: "t", Driver: DriverExec, Command: "true", User: user} }
	for name, c := range map[string]struct {
		spec JobSpec
		want string
	}{
		"its user":       {spec("a", 0, exec("www")), ""},
		"another's":      {spec("a", 0, exec("root")), `task "t" runs as root: write user = "www", or one of 33:33`},
		"none":           {spec("a", 0, exec("")), "names no user"},
		"a group more":   {spec("a", 0, exec("www:0")), "runs as www:0"},
		"the second":     {spec("a", 0, exec("www"), Task{Name: "u", Command: "true"}), `task "u" names no user`},
		"a shell":        {spec("a", 0, Task{Name: "t", Driver: DriverShell, Command: "true"}), "names no user"},
		"no process":     {spec("a", 0, task("t"), Task{Name: "h", Driver: DriverHTTP, HTTP: &HTTPCall{URL: "http://x"}}), ""},
		"a hook":         {JobSpec{Name: "a", Notify: []Notify{{Kind: NotifyExec, Command: "tell"}}}, "notify[0], an exec, names no user"},
		"a hook as it":   {JobSpec{Name: "a", Notify: []Notify{{Kind: NotifyExec, Command: "tell", User: "33:33"}}}, ""},
		"a webhook":      {JobSpec{Name: "a", Notify: []Notify{{Kind: NotifyWebhook, URL: "http://x", Secret: "s"}}}, ""},
		"a secret file":  {JobSpec{Name: "a", Notify: []Notify{{Kind: NotifyWebhook, URL: "http://x", SecretFile: "/etc/x"}}}, "secret_file is read as"},
		"unknown driver": {spec("a", 0, Task{Name: "t", Driver: "new"}), "names no user"},
	} {
		err := c.spec.CheckUsers([]string{"www", "33:33"})
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

func TestCheckCode(t *testing.T) {
	shell := func(command string) Task { return Task{Name: "t", Driver: DriverShell, Command: command} }
	greet := shell("greet ${params.who}")
	run := func(command string, args ...string) Task {
		return Task{Name: "t", Driver: DriverExec, Command: command, Args: args}
	}
	in := func(t Task, dir string, env ...string) Task {
		t.Dir = dir
		if len(env) > 0 {
			t.Env = map[string]string{env[0]: env[1]}
		}
		return t
	}
	image := func(name string, volumes []string, args ...string) Task {
		return Task{Name: "t", Driver: model.DriverPodman, Args: args, Container: &model.Container{Image: name, Volumes: volumes}}
	}
	const code, word, found = "whatever commands are in it are run", "only a word", "decides what programs are found"
	for name, c := range map[string]struct {
		task  Task
		param Param
		value string
		want  string
	}{
		"any text":                     {greet, Param{}, "x; id", `param "who" of job a becomes a part of the command of task "t", and whatever commands`},
		"a harmless text":              {greet, Param{}, "ann", `give the param one_of, or have the program read "$ROTA_PARAM_WHO"`},
		"the default":                  {greet, Param{Default: new("ann -x")}, "ann -x", ""},
		"a number":                     {greet, Param{Type: ParamNumber}, "-7", ""},
		"a choice":                     {greet, Param{OneOf: []string{"a b", "c"}}, "a b", ""},
		"a narrow pattern":             {greet, Param{Pattern: "[a-z]+"}, "ann", ""},
		"a wide pattern":               {greet, Param{Pattern: ".*"}, "x; id", word},
		"a word of a wide one":         {greet, Param{Pattern: "[^;]*"}, "日期-٣/हिन्दी_1.5", ""},
		"two words":                    {shell("tar -xf ${params.who}"), Param{Pattern: ".+"}, "/tmp/a.tar --to-command=/tmp/mine", word},
		"a variable":                   {shell(`greet "$ROTA_PARAM_WHO"`), Param{}, "x; id", ""},
		"an argument":                  {run("/bin/echo", "${params.who}"), Param{}, "ann@example.org", ""},
		"several in an argument":       {run("/bin/echo", "to ${params.who}"), Param{}, "x; id", word},
		"an assignment":                {run("/bin/dd", "${params.who}"), Param{}, "of=/etc/passwd", word},
		"an option":                    {run("/bin/tar", "${params.who}"), Param{}, "--to-command", word},
		"up and away":                  {run("/bin/cat", "/srv/${params.who}"), Param{}, "../etc/shadow", word},
		"nothing":                      {run("/bin/rm", "-r", "/srv/${params.who}"), Param{}, "", word},
		"a script's argument":          {run("sh", "greet.sh", "${params.who}"), Param{}, "ann", ""},
		"the script itself":            {run("python3.13", "${params.who}"), Param{}, "/tmp/mine.py", code},
		"a shell's text":               {run("/bin/sh", "-ec", "greet ${params.who}"), Param{}, "x", code},
		"a shell within":               {run("docker", "exec", "web", "bash", "-c", "greet ${params.who}"), Param{}, "x", code},
		"bash -euo pipefail -c":        {run("bash", "-euo", "pipefail", "-c", "greet ${params.who}"), Param{}, "x", code},
		"sh -cx":                       {run("sh", "-cx", "greet ${params.who}"), Param{}, "x", code},
		"sh -c -e":                     {run("sh", "-c", "-e", "greet ${params.who}"), Param{}, "x", code},
		"bash --rcfile":                {run("bash", "--rcfile", "/dev/null", "-c", "greet ${params.who}"), Param{}, "x", code},
		"mksh":                         {run("mksh", "-c", "greet ${params.who}"), Param{}, "x", code},
		"su -c":                        {run("su", "www", "-c", "greet ${params.who}"), Param{}, "x", code},
		"ssh":                          {run("ssh", "host", "greet ${params.who}"), Param{}, "x", code},
		"env -S":                       {run("env", "-S", "sh -c 'greet ${params.who}'"), Param{}, "x", code},
		"an unknown shell":             {run("newsh", "-c", "greet ${params.who}"), Param{}, "x; id", word},
		"the program itself":           {run("/opt/${params.who}"), Param{}, "../bin/sh", code},
		"a folder with the program":    {in(run("./deploy"), "/srv/${params.who}"), Param{}, "../tmp/mine", word},
		"a folder elsewhere":           {in(run("./deploy"), "${params.who}"), Param{}, "/tmp/mine", found},
		"a folder below":               {in(run("./deploy"), "/srv/${params.who}"), Param{}, "shop/2", ""},
		"a folder of a pattern":        {in(run("./deploy"), "${params.who}"), Param{Pattern: "/srv/[a-z]+"}, "/srv/shop", ""},
		"a shell in such a folder":     {in(shell("./deploy"), "/srv/${params.who}"), Param{}, "../tmp/mine", word},
		"PATH":                         {in(run("deploy"), "", "PATH", "/opt/${params.who}/bin:/bin"), Param{}, "../tmp/mine", "a part of env PATH of task"},
		"one more folder in PATH":      {in(run("deploy"), "", "PATH", "/opt/${params.who}:/bin"), Param{}, "x:/tmp/mine", found},
		"a version in PATH":            {in(run("deploy"), "", "PATH", "/opt/${params.who}/bin:/bin"), Param{}, "v1.2", ""},
		"a library":                    {in(run("deploy"), "", "LD_PRELOAD", "${params.who}"), Param{}, "/tmp/mine.so", found},
		"options of an interpreter":    {in(run("deploy"), "", "PERL5OPT", "${params.who}"), Param{}, "-Mmine", word},
		"an image":                     {image("${params.who}", nil), Param{}, "mine", "a part of the image"},
		"a tag of a pattern":           {image("app:${params.who}", nil), Param{Pattern: "v[0-9]+"}, "v2", ""},
		"a volume":                     {image("app", []string{"${params.who}:/v"}), Param{}, "/", "a part of volumes"},
		"a volume above":               {image("app", []string{"/srv/${params.who}:/v"}), Param{Pattern: ".*"}, "../etc", word},
		"arguments of an image":        {image("app", nil, "${params.who}"), Param{}, "reboot", code},
		"a variable that is only data": {in(run("deploy"), "", "TEXT", "${params.who}"), Param{}, "x; id", ""},
	} {
		s := spec("a", 0, c.task)
		c.param.Name = "who"
		s.Params = []Param{c.param}
		err := s.CheckCode(map[string]string{"who": c.value})
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

// TestOutputBecomesCode: what a run is given can reach a command by the output of another task.
func TestOutputBecomesCode(t *testing.T) {
	for name, next := range map[string]Task{
		"a script":    {Driver: DriverShell, Command: "greet ${tasks.pick.output}"},
		"an argument": {Driver: DriverExec, Command: "greet", Args: []string{"${tasks.pick.output}"}},
		"items":       {Driver: DriverExec, Command: "greet", Args: []string{"${shard.items}"}, Shards: &Shards{ItemsFrom: "pick"}},
	} {
		next.Name, next.DependsOn = "greet", []string{"pick"}
		s := spec("a", 0, Task{Name: "pick", Driver: DriverShell, Command: `echo "$ROTA_PARAM_WHO"`}, next)
		s.Params = []Param{{Name: "who"}}
		if err := s.CheckCode(map[string]string{"who": "x; id"}); err == nil || !strings.Contains(err.Error(), `by the output of another task, a part of`) {
			t.Errorf("%s: %v", name, err)
		}
		if err := s.CheckCode(map[string]string{"who": "ann"}); err != nil {
			t.Errorf("%s: a word: %v", name, err)
		}
	}
}

// TestParamsKeepSecretsWhereTheyGo: who may only run a job does not choose who gets its secrets.
func TestParamsKeepSecretsWhereTheyGo(t *testing.T) {
	secret := map[string]string{"Authorization": "Bearer ${secrets.deploy}"}
	for name, c := range map[string]struct {
		call  HTTPCall
		param Param
		ok    bool
	}{
		"the host":              {HTTPCall{URL: "https://${params.to}/x", Headers: secret}, Param{}, false},
		"its end":               {HTTPCall{URL: "https://api${params.to}", Headers: secret}, Param{}, false},
		"the port":              {HTTPCall{URL: "https://api:${params.to}/", Headers: secret}, Param{Type: ParamNumber}, false},
		"all of it":             {HTTPCall{URL: "${params.to}/x", Body: "${secrets.deploy}"}, Param{}, false},
		"a secret in the path":  {HTTPCall{URL: "https://${params.to}/${secrets.deploy}"}, Param{Pattern: "[a-z.]+"}, false},
		"the host in a header":  {HTTPCall{URL: "https://api/", Headers: map[string]string{"host": "${params.to}", "X-Key": "${secrets.deploy}"}}, Param{}, false},
		"by an output":          {HTTPCall{URL: "https://${tasks.pick.output}/", Headers: secret}, Param{}, false},
		"one of the job's":      {HTTPCall{URL: "https://${params.to}/x", Headers: secret}, Param{OneOf: []string{"1", "2"}}, true},
		"the path":              {HTTPCall{URL: "https://api/${params.to}?to=${params.to}", Headers: secret, Body: "${params.to}"}, Param{}, true},
		"a request without one": {HTTPCall{URL: "https://${params.to}/x"}, Param{}, true},
	} {
		s := spec("a", 0, Task{Name: "t", Driver: DriverHTTP, HTTP: &c.call})
		c.param.Name = "to"
		s.Params = []Param{c.param}
		err := s.CheckCode(map[string]string{"to": "1"})
		if (err == nil) != c.ok || err != nil && !strings.Contains(err.Error(), "who gets the secrets of the request: give the param one_of") {
			t.Errorf("%s: %v", name, err)
		}
	}
}
