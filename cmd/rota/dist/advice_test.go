package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// TestRecommendedCommands checks every "rota ..." in a message against the command tree. If a message only names a
// command or its flags, they must exist. If it gives a whole command line, that line must not be a usage error.
func TestRecommendedCommands(t *testing.T) {
	messages := productMessages(t)
	c := newAdviceChecker(t)
	for _, m := range messages {
		if err := c.checkText(m.text); err != nil {
			t.Errorf("%s: %v", m.place, err)
		}
	}
	t.Logf("found %d different commands, and ran %d", len(c.results), c.ran)
	if len(c.results) < 150 || c.ran < 50 {
		t.Error("the test overlooks most commands")
	}
}

func TestWrongAdviceIsDetected(t *testing.T) {
	c := newAdviceChecker(t)
	for code, want := range map[string]string{
		"f(`%s was skipped: run \"rota heal %s\", then retry`, a, b)": "--since",
		"f(`run \"rota heal %s --since %s\"`, a, b)":                  "",
		"f(`\"rota heal\" runs the skipped times`)":                   "",
		"f(`run \"rota heal\"`)":                                      "--since",
		"f(`请运行“rota heal %[2]s”`)":                                   "--since",
		"f(`请使用 rota import --into。`)":                                "unknown flag",
		"f(`see \"rota node empty\"`)":                                "unknown command",
		"f(`see \"rota jbos\"`)":                                      "unknown command",
		"f(`rota runs jobs, and rota was restarted`)":                 "",
		"f(`fix it with rota why ` + a + ` ` + b + ` first`)":         "accepts 1 arg",
		"c := `rota run ` + job; c += ` --folow`":                     "unknown flag",
		"v := `pause`; v = `unpause`; f(`\"rota %s %s\"`, v, job)":    "unknown command",
	} {
		var err error
		for _, m := range goMessages(t, "x.go", "package x; func _() {"+code+"}") {
			err = errors.Join(err, c.checkText(m.text))
		}
		if !strings.Contains(fmt.Sprint(err), cmp.Or(want, "<nil>")) {
			t.Errorf("%s: got %v, want %q", code, err, want)
		}
	}
}

// advice is a command line in a message, without the word "rota".
type advice struct {
	line string
	// quoted is false if the line may continue with prose. imperative is true after the word "run".
	quoted, imperative bool
}

type adviceChecker struct {
	t       *testing.T
	root    *cobra.Command
	server  string
	results map[advice]error
	ran     int
}

// newAdviceChecker isolates the test from the user's settings, and starts an agent that refuses every request.
func newAdviceChecker(t *testing.T) *adviceChecker {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
		json.NewEncoder(w).Encode(api.Error{Error: api.ErrorBody{Code: api.CodeForbidden, Message: "refused"}})
	}))
	t.Cleanup(server.Close)
	t.Chdir(t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	t.Setenv(clusterkey.PathVariable, clusterkey.None)
	for _, name := range []string{"ROTA_TOKEN", "ROTA_CA_FILE", "ROTA_TZ"} {
		t.Setenv(name, "")
	}
	return &adviceChecker{t: t, root: commands(), server: server.URL, results: map[advice]error{}}
}

var (
	adviceStart = regexp.MustCompile("(\\b[Rr]un:? |运行 ?|执行 ?)?([\"“`]?)(?:sudo )?\\brota\\s")
	quotedEnd   = regexp.MustCompile("[\"”`]")
	unquotedEnd = regexp.MustCompile("[,.:;]([\\s\"]|$)|  |[\"`()]|[^ -~]")
	placeholder = regexp.MustCompile(`[A-Z]{2}|^[A-Z]$|^\.\.\.$|^…$`)
)

func (c *adviceChecker) checkText(text string) (all error) {
	text = formatVerb.ReplaceAllString(text, unknown) // translations are not next to their arguments
	for _, at := range adviceStart.FindAllStringSubmatchIndex(text, -1) {
		a, end := advice{imperative: at[2] >= 0, quoted: at[5] > at[4]}, unquotedEnd
		if a.quoted {
			end = quotedEnd
		}
		a.line = end.Split(text[at[1]:], 2)[0]
		if _, done := c.results[a]; !done {
			c.results[a] = c.check(a)
		}
		if err := c.results[a]; err != nil {
			all = errors.Join(all, fmt.Errorf("rota %s: %w", a.line, err))
		}
	}
	return all
}

func (c *adviceChecker) check(a advice) error {
	cmd, words, _ := c.root.Find(rotaCalls("rota " + a.line)[0])
	if cmd == c.root && !a.quoted {
		return nil // prose about rota
	}
	call, err := sampleCall(cmd, words, a.quoted)
	if err != nil {
		return err
	}
	needsOperands := cmd.ValidateArgs(nil) != nil
	isMention := len(call.operands) == 0 && (needsOperands || len(call.flags) == 0 && !a.imperative)
	if isMention || call.partial {
		return nil
	}
	args := slices.Concat(strings.Fields(cmd.CommandPath())[1:], call.flags, call.operands)
	if err := parses(args); err != nil || cmd == c.root || slices.Contains(localCommands, args[0]) {
		return err
	}
	return c.run(args)
}

// localCommands read or change this machine, so they are only parsed.
var localCommands = []string{"agent", "dev", "try", "init", "doctor", "recover", "keygen", "login", "import", "shadow", "upgrade", "lsp"}

// run returns the usage error that a command reports without the help of a server.
func (c *adviceChecker) run(args []string) error {
	c.ran++
	ctx, cancel := context.WithTimeout(c.t.Context(), 10*time.Second)
	defer cancel()
	var stderr strings.Builder
	root := cli.New(cli.Options{NoCompletion: true})
	cli.Main(ctx, root, append(args, "--addr", c.server), strings.NewReader("input"), io.Discard, &stderr)
	if strings.Contains(stderr.String(), `--help" for usage`) {
		return errors.New(strings.TrimSpace(stderr.String()))
	}
	return nil
}

// call is a command line whose placeholders have been replaced.
type call struct {
	flags, operands []string
	// partial is true if the line cannot be run as it stands: it names a flag without its value, for example.
	partial bool
}

// sampleCall checks that the flags among the words exist, and replaces the placeholders. Without quotes, the call ends
// at the first word of prose.
func sampleCall(cmd *cobra.Command, words []string, quoted bool) (c call, err error) {
	for i := 0; i < len(words); i++ {
		word := words[i]
		name, value, hasValue := strings.Cut(word, "=")
		flag := findFlag(cmd, strings.ReplaceAll(name, unknown, "")) // more flags may be appended to a flag
		switch {
		case slices.Contains([]string{"--help", "--", "...", "…"}, word):
			return call{partial: true}, nil
		case flag != nil && flag.NoOptDefVal != "":
			c.flags = append(c.flags, "--"+flag.Name)
		case flag != nil && hasValue:
			c.flags = append(c.flags, "--"+flag.Name, sampleValue(flag, value))
		case flag != nil && i+1 < len(words):
			i++
			c.flags = append(c.flags, "--"+flag.Name, sampleValue(flag, words[i]))
		case flag != nil:
			c.partial = true
		case len(word) > 1 && word[0] == '-':
			return c, fmt.Errorf("unknown flag %s", name)
		case !quoted && !placeholder.MatchString(word):
			return c, nil
		case cmd.HasSubCommands() && !strings.Contains(cmd.Use, " "):
			if placeholder.MatchString(word) {
				return call{partial: true}, nil
			}
			return c, fmt.Errorf("unknown command %q", word)
		default:
			c.operands = append(c.operands, sample(word, cmd.Name()))
		}
	}
	return c, nil
}

func findFlag(cmd *cobra.Command, word string) *pflag.Flag {
	if name, ok := strings.CutPrefix(word, "--"); ok {
		return cmd.Flag(name)
	}
	if len(word) == 2 && word[0] == '-' {
		return cmp.Or(cmd.Flags().ShorthandLookup(word[1:]), cmd.InheritedFlags().ShorthandLookup(word[1:]))
	}
	return nil
}

// samples holds valid values by the name of a flag, the type of a flag, or the name of a command. The default is "1".
// Add an entry if a command refuses that.
var samples = map[string]string{
	"TIME": "1h", "duration": "1h", "--at": "1h", "--time": "1h", "--param": "key=value", "--label": "key=value", "--role": "viewer",
}

func sampleValue(flag *pflag.Flag, word string) string {
	if samples["--"+flag.Name] != "" {
		return sample(word, "--"+flag.Name)
	}
	return sample(word, flag.Value.Type())
}

// sample returns the word itself, or a value of the given kind if the word is a placeholder.
func sample(word, kind string) string {
	if !placeholder.MatchString(word) {
		return word
	}
	return cmp.Or(samples[kind], "1")
}
