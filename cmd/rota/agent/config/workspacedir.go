package config

import (
	"cmp"
	"fmt"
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
		return fmt.Errorf("%w: --workspace-dir: %w", ErrBadConfig, err)
	}
	if info, err := os.Stat(c.WorkspaceDir); err == nil && !info.IsDir() {
		return fmt.Errorf("%w: --workspace-dir %s is a file, but must be a directory", ErrBadConfig, c.WorkspaceDir)
	}
	if strings.HasPrefix(c.DataDir+"/", strings.TrimSuffix(c.WorkspaceDir, "/")+"/") {
		return fmt.Errorf("%w: --workspace-dir %s contains the data directory: use a separate directory", ErrBadConfig, c.WorkspaceDir)
	}
	return nil
}
