package arch

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// onlyIn fails for each match of a pattern in product code outside the given files and directories.
func onlyIn(t *testing.T, pattern, advice string, allowed ...string) {
	t.Helper()
	re := regexp.MustCompile(pattern)
	for _, file := range programFiles(t) {
		if slices.ContainsFunc(allowed, func(path string) bool { return strings.Contains(file, path) }) {
			continue
		}
		for _, match := range re.FindAllString(read(t, file), -1) {
			t.Errorf("%s has %q: %s", file, match, advice)
		}
	}
}

func TestZonesAreLoadedInOnePlace(t *testing.T) {
	onlyIn(t, `time\.LoadLocation`, "use cron.LoadZone", "scheduling/timetable/cron/")
}

func TestDriversAreNotComparedByName(t *testing.T) {
	const name = `(model\.)?Driver(Exec|Shell|Noop|HTTP|Podman|XXLJob|Job|Wait|Approval)\b`
	onlyIn(t, `([!=]= |case )`+name+`|\.Driver(Name\(\))? [!=]= "\w`, "ask for a capability of model.Driver",
		"scheduling/importer/", // importers choose the drivers of their drafts
		"fsm/model/format.go",  // a new driver needs a feature
	)
}

func TestTextIsDecodedInOnePlace(t *testing.T) {
	onlyIn(t, `(?i)\\ufeff|0xfeff|\\xef\\xbb|\\xff\\xfe|\\xfe\\xff`, "use input.Text or input.Decode where the bytes enter",
		"fsm/input/",
		"scheduling/executor/proc/explain.go",    // explains why the kernel refuses a script
		"scheduling/language/expr/source.go",     // the HCL scanner would drop a leading mark
		"scheduling/language/jobspec/section.go", // likewise
	)
	onlyIn(t, `"golang\.org/x/text/encoding`, "use input.Text, and do not guess encodings",
		"fsm/input/text.go",
		"scheduling/importer/xxljob/encoding.go", // a dump declares its character set
	)
}

func TestShellWordsAreQuotedInOnePlace(t *testing.T) {
	onlyIn(t, `ReplaceAll\(.*, "'", .*'\\+''|'"'"'|syntax\.Quote`, "use input.ShellWords or input.ShellQuote",
		"fsm/input/shell.go",
		"fsm/mask/forms.go", // imitates how other programs print a secret
	)
}

func TestSizesAreFormattedInOnePlace(t *testing.T) {
	onlyIn(t, `"[KMGT]iB"|%[\d.]*[df] KiB"|%[\d.]*f [MG]iB|go-humanize`, "use input.FormatSize or input.RoundedSize", "fsm/input/size.go")
}

func TestWidthIsMeasuredInOnePlace(t *testing.T) {
	onlyIn(t, `rivo/uniseg|x/text/width|go-runewidth`, "use render.Width", "cmd/rota/internal/render/")
}

func TestScriptsAreParsedInOnePlace(t *testing.T) {
	onlyIn(t, `syntax\.NewParser`, "use script.Parse, which bounds the depth", "scheduling/language/script/")
}
