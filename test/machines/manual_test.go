package machines

import (
	"path/filepath"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

// manual returns the code blocks of a section in a page of the manual; see [cluster.CodeBlocks].
func manual(t *testing.T, page, heading string, count int) []string {
	t.Helper()
	return cluster.CodeBlocks(t, filepath.Join(root, "docs", page), heading, count)
}
