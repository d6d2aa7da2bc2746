// Package e2e tests rota as users run it, with real agents on loopback addresses, the real command line, and jobs whose
// processes record when they ran.
//
// Tests that saturate the processors or assert a tight time limit run one at a time. All others
// call t.Parallel, because they mostly wait.
package e2e

import (
	"os"
	"testing"

	"github.com/rota-scheduler/rota/test/cluster"
)

func TestMain(m *testing.M) { os.Exit(cluster.Main(m)) }
