package cli

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestUntaggedCommitIsAPreRelease(t *testing.T) {
	const commit = "20270105044141-b5316f60302c"
	for recorded, want := range map[string]string{
		"v0.0.0-" + commit:                  sourceVersion + "-0." + commit,
		"v0.0.0-" + commit + "+dirty":       sourceVersion + "-0." + commit + "+dirty",
		"v0.4.1-0." + commit:                sourceVersion + "-0." + commit,
		sourceVersion + "-rc.1.0." + commit: sourceVersion + "-rc.1.0." + commit,
		"v99.0.1-0." + commit:               "v99.0.1-0." + commit,
		"v0.4.0":                            "v0.4.0",
	} {
		if got := asPreRelease(recorded); got != want {
			t.Errorf("asPreRelease(%q) = %q, want %q", recorded, got, want)
		}
	}
}

func TestDocumentsDescribeTheSourceVersion(t *testing.T) {
	version := regexp.QuoteMeta(strings.TrimPrefix(sourceVersion, "v"))
	for file, pattern := range map[string]string{
		"CHANGELOG.md":            `^# Changes\n(?:[^#\n].*\n|\n)*## \[` + version + `\]`,
		"docs/cluster/upgrade.md": fmt.Sprintf(`\n\| %s \|[^|]*\| %d \|`, version, model.Format),
	} {
		text, err := os.ReadFile("../../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		if !regexp.MustCompile(pattern).Match(text) {
			t.Errorf("%s does not describe %s with log format %d: nothing matches %s", file, sourceVersion, model.Format, pattern)
		}
	}
}
