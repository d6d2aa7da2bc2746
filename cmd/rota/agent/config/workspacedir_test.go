package config

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestWorkspaceDir(t *testing.T) {
	root := t.TempDir()
	t.Chdir(root)
	if err := os.WriteFile("file", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	const containsData = "contains the data directory"
	for dir, refusal := range map[string]string{
		"work": "", "rota/data/work": "", "rota/data-work": "", "rota/dat": "",
		"file": "is a file", "rota/data": containsData, "rota/": containsData, "work/..": containsData, "/": containsData,
	} {
		c := valid()
		c.DataDir, c.WorkspaceDir = "rota/data", dir
		switch err := c.Complete(); {
		case refusal == "" && (err != nil || c.Workspaces() != filepath.Join(root, dir)):
			t.Errorf("%s: got %s, %v; want its absolute path", dir, c.Workspaces(), err)
		case refusal != "" && (!errors.Is(err, ErrBadConfig) || !strings.Contains(err.Error(), refusal)):
			t.Errorf("%s: got %v, want an error with %q", dir, err, refusal)
		}
	}
}
