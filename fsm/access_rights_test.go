package fsm

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestCheckUsers(t *testing.T) {
	exec := func(user string) model.Task {
		return model.Task{Name: "t", Driver: model.DriverExec, Command: "true", User: user}
	}
	for name, c := range map[string]struct {
		spec model.JobSpec
		want string
	}{
		"its user":        {spec("a", 0, exec("www")), ""},
		"another's":       {spec("a", 0, exec("root")), `task "t" runs as root: write user = "www", or one of 33:33`},
		"none":            {spec("a", 0, exec("")), "names no user"},
		"a group more":    {spec("a", 0, exec("www:0")), "runs as www:0"},
		"the second":      {spec("a", 0, exec("www"), model.Task{Name: "u", Command: "true"}), `task "u" names no user`},
		"a shell":         {spec("a", 0, model.Task{Name: "t", Driver: model.DriverShell, Command: "true"}), "names no user"},
		"no process":      {spec("a", 0, task("t"), model.Task{Name: "h", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: "http://x"}}), ""},
		"a hook":          {model.JobSpec{Name: "a", Notify: []model.Notify{{Kind: model.NotifyExec, Command: "tell"}}}, "notify[0], an exec, names no user"},
		"a hook as it":    {model.JobSpec{Name: "a", Notify: []model.Notify{{Kind: model.NotifyExec, Command: "tell", User: "33:33"}}}, ""},
		"a webhook":       {model.JobSpec{Name: "a", Notify: []model.Notify{{Kind: model.NotifyWebhook, URL: "http://x", Secret: "s"}}}, ""},
		"a secret file":   {model.JobSpec{Name: "a", Notify: []model.Notify{{Kind: model.NotifyWebhook, URL: "http://x", SecretFile: "/etc/x"}}}, "secret_file is read as"},
		"a path, no user": {model.JobSpec{Name: "a", Tasks: []model.Task{task("t")}, Triggers: []model.Trigger{{Kind: model.TriggerPath, Path: "/root"}}}, "watched as the agent's user"},
		"unknown driver":  {spec("a", 0, model.Task{Name: "t", Driver: "new"}), "names no user"},
	} {
		err := c.spec.CheckUsers([]string{"www", "33:33"})
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

func TestCheckCode(t *testing.T) {
	shell := func(command string) model.Task {
		return model.Task{Name: "t", Driver: model.DriverShell, Command: command}
	}
	bash := func(script string) model.Task {
		return model.Task{Name: "t", Driver: model.DriverShell, Shell: model.DefaultShell, Command: script}
	}
	greet := shell("greet ${params.who}")
	run := func(command string, args ...string) model.Task {
		return model.Task{Name: "t", Driver: model.DriverExec, Command: command, Args: args}
	}
	in := func(t model.Task, dir string, env ...string) model.Task {
		t.Dir = dir
		if len(env) > 0 {
			t.Env = map[string]string{env[0]: env[1]}
		}
		return t
	}
	image := func(name string, volumes []string, args ...string) model.Task {
		return model.Task{Name: "t", Driver: model.DriverPodman, Args: args, Container: &model.Container{Image: name, Volumes: volumes}}
	}
	const code, word, found = "may run commands in it", "only a word", "decides what programs are found"
	for name, c := range map[string]struct {
		task  model.Task
		param model.Param
		value string
		want  string
	}{
		"any text":                     {greet, model.Param{}, "x; id", `param "who" of job a becomes a part of the command of task "t", where programs such as ssh`},
		"bash arithmetic":              {bash(`f() { echo $(($1 * 24)); }; f "$ROTA_PARAM_WHO"`), model.Param{}, "a[$(id)]", "in the arithmetic of task"},
		"a numeric test":               {bash(`[[ $ROTA_PARAM_WHO -gt 1 ]]`), model.Param{}, "a[`id`]", "arithmetic"},
		"an offset":                    {bash(`echo "$${PWD:0:ROTA_PARAM_WHO}"`), model.Param{}, "a[$B]", "arithmetic"},
		"an index":                     {bash(`echo "$${a[$ROTA_PARAM_WHO]}"`), model.Param{}, "$(id)]", "arithmetic"},
		"a price beside arithmetic":    {bash(`echo $((1 + 1)) "$ROTA_PARAM_WHO"`), model.Param{}, "$120", ""},
		"bash without arithmetic":      {bash(`[[ -n $${ROTA_PARAM_WHO:-} ]] && echo "$${a[@]}"`), model.Param{}, "a[$(id)]", ""},
		"dash arithmetic":              {shell(`echo $((ROTA_PARAM_WHO))`), model.Param{}, "a[$(id)]", ""},
		"a harmless text":              {greet, model.Param{}, "ann", `give the param one_of, or have the program read "$ROTA_PARAM_WHO"`},
		"the default":                  {greet, model.Param{Default: new("ann -x")}, "ann -x", ""},
		"a number":                     {greet, model.Param{Type: model.ParamNumber}, "-7", ""},
		"a choice":                     {greet, model.Param{OneOf: []string{"a b", "c"}}, "a b", ""},
		"a narrow pattern":             {greet, model.Param{Pattern: "[a-z]+"}, "ann", ""},
		"a wide pattern":               {greet, model.Param{Pattern: ".*"}, "x; id", word},
		"a word of a wide one":         {greet, model.Param{Pattern: "[^;]*"}, "日期-٣/हिन्दी_1.5", ""},
		"two words":                    {shell("tar -xf ${params.who}"), model.Param{Pattern: ".+"}, "/tmp/a.tar --to-command=/tmp/mine", word},
		"a variable":                   {shell(`greet "$ROTA_PARAM_WHO"`), model.Param{}, "x; id", ""},
		"an argument":                  {run("/bin/echo", "${params.who}"), model.Param{}, "ann@example.org", ""},
		"several in an argument":       {run("/bin/echo", "to ${params.who}"), model.Param{}, "x; id", word},
		"an assignment":                {run("/bin/dd", "${params.who}"), model.Param{}, "of=/etc/passwd", word},
		"an option":                    {run("/bin/tar", "${params.who}"), model.Param{}, "--to-command", word},
		"up and away":                  {run("/bin/cat", "/srv/${params.who}"), model.Param{}, "../etc/shadow", word},
		"nothing":                      {run("/bin/rm", "-r", "/srv/${params.who}"), model.Param{}, "", word},
		"a script's argument":          {run("sh", "greet.sh", "${params.who}"), model.Param{}, "ann", ""},
		"the script itself":            {run("python3.13", "${params.who}"), model.Param{}, "/tmp/mine.py", code},
		"a shell's text":               {run("/bin/sh", "-ec", "greet ${params.who}"), model.Param{}, "x", code},
		"a shell within":               {run("docker", "exec", "web", "bash", "-c", "greet ${params.who}"), model.Param{}, "x", code},
		"bash -euo pipefail -c":        {run("bash", "-euo", "pipefail", "-c", "greet ${params.who}"), model.Param{}, "x", code},
		"sh -cx":                       {run("sh", "-cx", "greet ${params.who}"), model.Param{}, "x", code},
		"sh -c -e":                     {run("sh", "-c", "-e", "greet ${params.who}"), model.Param{}, "x", code},
		"bash --rcfile":                {run("bash", "--rcfile", "/dev/null", "-c", "greet ${params.who}"), model.Param{}, "x", code},
		"mksh":                         {run("mksh", "-c", "greet ${params.who}"), model.Param{}, "x", code},
		"su -c":                        {run("su", "www", "-c", "greet ${params.who}"), model.Param{}, "x", code},
		"ssh":                          {run("ssh", "host", "greet ${params.who}"), model.Param{}, "x", code},
		"env -S":                       {run("env", "-S", "sh -c 'greet ${params.who}'"), model.Param{}, "x", code},
		"an unknown shell":             {run("newsh", "-c", "greet ${params.who}"), model.Param{}, "x; id", word},
		"the program itself":           {run("/opt/${params.who}"), model.Param{}, "../bin/sh", code},
		"a folder with the program":    {in(run("./deploy"), "/srv/${params.who}"), model.Param{}, "../tmp/mine", word},
		"a folder elsewhere":           {in(run("./deploy"), "${params.who}"), model.Param{}, "/tmp/mine", found},
		"a folder below":               {in(run("./deploy"), "/srv/${params.who}"), model.Param{}, "shop/2", ""},
		"a folder of a pattern":        {in(run("./deploy"), "${params.who}"), model.Param{Pattern: "/srv/[a-z]+"}, "/srv/shop", ""},
		"a shell in such a folder":     {in(shell("./deploy"), "/srv/${params.who}"), model.Param{}, "../tmp/mine", word},
		"PATH":                         {in(run("deploy"), "", "PATH", "/opt/${params.who}/bin:/bin"), model.Param{}, "../tmp/mine", "a part of env PATH of task"},
		"one more folder in PATH":      {in(run("deploy"), "", "PATH", "/opt/${params.who}:/bin"), model.Param{}, "x:/tmp/mine", found},
		"a version in PATH":            {in(run("deploy"), "", "PATH", "/opt/${params.who}/bin:/bin"), model.Param{}, "v1.2", ""},
		"a library":                    {in(run("deploy"), "", "LD_PRELOAD", "${params.who}"), model.Param{}, "/tmp/mine.so", found},
		"options of an interpreter":    {in(run("deploy"), "", "PERL5OPT", "${params.who}"), model.Param{}, "-Mmine", word},
		"an image":                     {image("${params.who}", nil), model.Param{}, "mine", "a part of the image"},
		"a tag of a pattern":           {image("app:${params.who}", nil), model.Param{Pattern: "v[0-9]+"}, "v2", ""},
		"a volume":                     {image("app", []string{"${params.who}:/v"}), model.Param{}, "/", "a part of volumes"},
		"a volume above":               {image("app", []string{"/srv/${params.who}:/v"}), model.Param{Pattern: ".*"}, "../etc", word},
		"arguments of an image":        {image("app", nil, "${params.who}"), model.Param{}, "reboot", code},
		"a variable that is only data": {in(run("deploy"), "", "TEXT", "${params.who}"), model.Param{}, "x; id", ""},
	} {
		s := spec("a", 0, c.task)
		c.param.Name = "who"
		s.Params = []model.Param{c.param}
		err := s.CheckCode(map[string]string{"who": c.value})
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

// TestOutputBecomesCode: what a run is given can reach a command by the output of another task.
func TestOutputBecomesCode(t *testing.T) {
	for name, next := range map[string]model.Task{
		"a script":    {Driver: model.DriverShell, Command: "greet ${tasks.pick.output}"},
		"an argument": {Driver: model.DriverExec, Command: "greet", Args: []string{"${tasks.pick.output}"}},
		"items":       {Driver: model.DriverExec, Command: "greet", Args: []string{"${shard.items}"}, Shards: &model.Shards{ItemsFrom: "pick"}},
	} {
		next.Name, next.DependsOn = "greet", []string{"pick"}
		s := spec("a", 0, model.Task{Name: "pick", Driver: model.DriverShell, Command: `echo "$ROTA_PARAM_WHO"`}, next)
		s.Params = []model.Param{{Name: "who"}}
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
		call  model.HTTPCall
		param model.Param
		ok    bool
	}{
		"the host":              {model.HTTPCall{URL: "https://${params.to}/x", Headers: secret}, model.Param{}, false},
		"its end":               {model.HTTPCall{URL: "https://api${params.to}", Headers: secret}, model.Param{}, false},
		"the port":              {model.HTTPCall{URL: "https://api:${params.to}/", Headers: secret}, model.Param{Type: model.ParamNumber}, false},
		"all of it":             {model.HTTPCall{URL: "${params.to}/x", Body: "${secrets.deploy}"}, model.Param{}, false},
		"a secret in the path":  {model.HTTPCall{URL: "https://${params.to}/${secrets.deploy}"}, model.Param{Pattern: "[a-z.]+"}, false},
		"the host in a header":  {model.HTTPCall{URL: "https://api/", Headers: map[string]string{"host": "${params.to}", "X-Key": "${secrets.deploy}"}}, model.Param{}, false},
		"by an output":          {model.HTTPCall{URL: "https://${tasks.pick.output}/", Headers: secret}, model.Param{}, false},
		"one of the job's":      {model.HTTPCall{URL: "https://${params.to}/x", Headers: secret}, model.Param{OneOf: []string{"1", "2"}}, true},
		"the path":              {model.HTTPCall{URL: "https://api/${params.to}?to=${params.to}", Headers: secret, Body: "${params.to}"}, model.Param{}, true},
		"a request without one": {model.HTTPCall{URL: "https://${params.to}/x"}, model.Param{}, true},
	} {
		s := spec("a", 0, model.Task{Name: "t", Driver: model.DriverHTTP, HTTP: &c.call})
		c.param.Name = "to"
		s.Params = []model.Param{c.param}
		err := s.CheckCode(map[string]string{"to": "1"})
		if (err == nil) != c.ok || err != nil && !strings.Contains(err.Error(), "who gets the secrets of the request: give the param one_of") {
			t.Errorf("%s: %v", name, err)
		}
	}
}
