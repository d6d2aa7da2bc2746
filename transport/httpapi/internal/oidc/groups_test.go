package oidc

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestRightsOfSeveralGroups(t *testing.T) {
	list := strings.Fields
	restart := []model.JobKey{{Namespace: "web", Name: "restart"}}
	groups := []Group{
		{Name: "staff", Role: model.RoleViewer},
		{Name: "audit", Role: model.RoleViewer, Namespaces: list("pay"), Isolated: true},
		{Name: "web", Role: model.RoleOperator, Namespaces: list("web"), Users: list("www"), Isolated: true},
		{Name: "shop", Role: model.RoleOperator, Namespaces: list("shop web"), Users: list("www shop"), Isolated: true},
		{Name: "db", Role: model.RoleOperator, Namespaces: list("db"), Users: list("postgres"), Isolated: true},
		{Name: "platform", Role: model.RoleAdmin},
		{Name: "support", Role: model.RoleRunner, Jobs: restart},
	}
	for memberOf, want := range map[string]*model.Token{
		"other":        nil,
		"audit":        {Role: model.RoleViewer, Namespaces: list("pay"), Isolated: true},
		"audit staff":  {Role: model.RoleViewer},
		"audit web":    {Role: model.RoleOperator, Namespaces: list("web"), Users: list("www"), Isolated: true},
		"staff web":    {Role: model.RoleOperator, Namespaces: list("web"), Users: list("www")},
		"shop web":     {Role: model.RoleOperator, Namespaces: list("shop web"), Users: list("www"), Isolated: true},
		"db web":       {Role: model.RoleOperator, Namespaces: list("web"), Users: list("www"), Isolated: true},
		"web platform": {Role: model.RoleAdmin},

		"support":       {Role: model.RoleRunner, Jobs: restart},
		"staff support": {Role: model.RoleViewer, Jobs: restart},
		"db support":    {Role: model.RoleOperator, Namespaces: list("db"), Users: list("postgres"), Isolated: true, Jobs: restart},
	} {
		if want != nil {
			want.Groups = slices.Sorted(slices.Values(list(memberOf)))
		}
		if diff := cmp.Diff(want, rightsOf(groups, list(memberOf))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", memberOf, diff)
		}
	}
}

func TestNestedClaims(t *testing.T) {
	got := claims{"realm_access": map[string]any{"roles": []any{"a", 1, "b"}}, "https://example.com/groups": "c"}
	for name, want := range map[string][]string{"realm_access.roles": {"a", "b"}, "https://example.com/groups": {"c"}, "realm_access": nil, "none.x": nil} {
		if diff := cmp.Diff(want, got.list(name)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
