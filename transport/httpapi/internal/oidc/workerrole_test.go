package oidc

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestGroupCannotHaveTheRoleWorker(t *testing.T) {
	g := Group{Name: "ops", Role: model.RoleWorker, Namespaces: []string{"*"}}
	if err := g.validate(); err == nil || !strings.HasSuffix(err.Error(), "use one of runner, viewer, operator, admin") {
		t.Errorf("got %v, want the role to be refused", err)
	}
}
