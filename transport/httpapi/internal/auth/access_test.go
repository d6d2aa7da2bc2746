package auth

import (
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestUnknownRoleHasNoRights: it may be one of a later version.
func TestUnknownRoleHasNoRights(t *testing.T) {
	c := &Caller{role: Admins}
	c.present(&model.Token{Name: "x", Role: "auditor"}, false)
	if c.role >= Viewers {
		t.Errorf("it has role %d", c.role)
	}
	if err := c.lacks(httptest.NewRequest("GET", "/v1/jobs", nil), Viewers); !strings.Contains(err.Error(), `the role "auditor"`) {
		t.Error(err)
	}
}
