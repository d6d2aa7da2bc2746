package access

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

func TestKeyStatusNamesTheNextStep(t *testing.T) {
	for _, tc := range []struct {
		n1, n2 string
		data   api.KeyUse
		want   string
	}{
		{"aaaa+bbbb", "aaaa", api.KeyUse{Key: "aaaa"}, "Finish the current step"},
		{"aaaa+bbbb", "aaaa+bbbb", api.KeyUse{Key: "aaaa"}, "also accept bbbb"},
		{"bbbb+aaaa", "aaaa", api.KeyUse{Key: "aaaa"}, "Key bbbb, which n1 uses, is missing on n2"},
		{"bbbb", "bbbb", api.KeyUse{Key: "aaaa"}, "re-encrypting"},
		{"bbbb", "bbbb", api.KeyUse{Key: "aaaa", Missing: true}, "Put its line back"},
		{"bbbb", "bbbb", api.KeyUse{Key: "bbbb"}, "only key bbbb"},
	} {
		status := keyStatus{Servers: []api.NodeKey{{Name: "n1", Key: tc.n1}, {Name: "n2", Key: tc.n2}}, Keys: []api.KeyUse{tc.data}}
		summary, complete := status.judge()
		if !strings.Contains(summary, tc.want) || complete != strings.HasPrefix(tc.want, "only") {
			t.Errorf("%+v: %q, complete: %t", tc, summary, complete)
		}
	}
}
