package install

import (
	"bytes"
	"debug/buildinfo"
	"os/exec"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// TestLicensesMatchProgram checks that the licenses in an archive cover every module that its program contains.
//
//rota:suite long
func TestLicensesMatchProgram(t *testing.T) {
	t.Parallel()
	archive := cluster.OnlyFile(t, olderRelease(t).dir, "*.tar.gz")
	extract := func(name string) []byte {
		content, err := exec.CommandContext(t.Context(), "tar", "-xzOf", archive, "--wildcards", "--no-wildcards-match-slash", "*/"+name).Output()
		if err != nil {
			t.Fatalf("extracting %s: %v", name, err)
		}
		return content
	}
	info, err := buildinfo.Read(bytes.NewReader(extract("rota")))
	if err != nil {
		t.Fatal(err)
	}
	titles := []string{"Go standard library " + info.GoVersion}
	for _, module := range info.Deps {
		titles = append(titles, module.Path+" "+module.Version)
	}
	licenses := string(extract("go-licenses.txt"))
	for _, title := range titles {
		if n := strings.Count(licenses, "======== "+title+" ========"); n != 1 {
			t.Errorf("go-licenses.txt has %d sections for %s, want 1", n, title)
		}
	}
}
