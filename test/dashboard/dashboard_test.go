// Package dashboard validates the Grafana dashboard. It is separate from test/e2e, so that "make test" does not
// compile Grafana's large SDK.
package dashboard

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/grafana/grafana-foundation-sdk/go/cog/plugins"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
)

//lint:ignore SA1019 this is the form that old and new versions of Grafana import
type classicDashboard = dashboard.Dashboard //nolint:staticcheck // as above

// TestMonitoringDashboard holds the dashboard against Grafana's schema, with the options and queries of its panels.
func TestMonitoringDashboard(t *testing.T) {
	plugins.RegisterDefaultPlugins()
	text, err := os.ReadFile("../../docs/monitoring/dashboard.json")
	if err != nil {
		t.Fatal(err)
	}
	// Without findings it returns an empty list of errors, not nil.
	if err := new(classicDashboard).UnmarshalJSONStrict(text); err != nil && err.Error() != "" {
		t.Error(err)
	}
	var d classicDashboard
	if err := json.Unmarshal(text, &d); err != nil {
		t.Fatal(err)
	}
	if err := d.Validate(); err != nil {
		t.Error(err)
	}
}
