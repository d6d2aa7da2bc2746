package config

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
)

// DefaultWorkspaceDir returns the workspace directory of a node with the given data directory. An agent that runs as
// root starts tasks as other users, who cannot enter the data directory, so its workspaces are next to that directory.
func DefaultWorkspaceDir(dataDir string) string {
	if os.Geteuid() == 0 {
		return filepath.Clean(dataDir) + "-workspaces"
	}
	return filepath.Join(dataDir, "workspaces")
}

// Workspaces returns the directory for the workspaces of runs.
func (c *Config) Workspaces() string { return cmp.Or(c.WorkspaceDir, DefaultWorkspaceDir(c.DataDir)) }

func (c *Config) checkWorkspaceDir() (err error) {
	if c.WorkspaceDir == "" {
		return nil
	}
	if c.WorkspaceDir, err = filepath.Abs(c.WorkspaceDir); err != nil {
		return badFlag("--workspace-dir", ": %w", err)
	}
	if info, err := os.Stat(c.WorkspaceDir); err == nil && !info.IsDir() {
		return badFlag("--workspace-dir", "%s is a file, but must be a directory", c.WorkspaceDir)
	}
	if strings.HasPrefix(c.DataDir+"/", strings.TrimSuffix(c.WorkspaceDir, "/")+"/") {
		return badFlag("--workspace-dir", "%s contains the data directory: use a separate directory", c.WorkspaceDir)
	}
	return nil
}
