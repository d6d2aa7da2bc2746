package oidc

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Group grants rights to the members of a group of the provider. Its fields mean the same as those of a token.
type Group struct {
	Name       string
	Role       string
	Namespaces []string
	Users      []string
	Isolated   bool
	Jobs       []model.JobKey
}

// validate applies the rules for tokens.
func (g *Group) validate() error {
	if !slices.Contains(roles, g.Role) {
		return fmt.Errorf("group %q: role %q: use one of %s", g.Name, model.Clip(g.Role, 40), strings.Join(model.Roles, ", "))
	}
	const name = "group"
	token := model.Token{
		ID: name, Name: name, Digest: model.TokenDigest(""), Role: g.Role, Namespaces: g.Namespaces, Users: g.Users, Isolated: g.Isolated, Jobs: g.Jobs,
	}
	err := token.Validate()
	if bad, ok := errors.AsType[*model.FieldError](err); ok {
		return fmt.Errorf("group %q: %s", g.Name, bad.Message)
	}
	return err
}

// roles lists the roles of people, from the most rights to the fewest.
var roles = []string{model.RoleAdmin, model.RoleOperator, model.RoleViewer, model.RoleRunner}

// rightsOf combines the rights of a person's groups, or returns nil if none of them has a role.
//
// The result never allows an action that no single group allows. It has the highest role and the users of the first
// group with that role. Another group with that role adds its namespaces only if it allows all those users. The jobs of
// all runner groups are added, whatever the role is.
func rightsOf(configured []Group, memberOf []string) *model.Token {
	groups := slices.DeleteFunc(slices.Clone(configured), func(g Group) bool { return !slices.Contains(memberOf, g.Name) })
	if len(groups) == 0 {
		return nil
	}
	slices.SortStableFunc(groups, func(a, b Group) int { return slices.Index(roles, a.Role) - slices.Index(roles, b.Role) })
	rights := &model.Token{Role: groups[0].Role, Users: groups[0].Users, Isolated: groups[0].Role != model.RoleRunner}
	for _, g := range groups {
		rights.Isolated = rights.Isolated && (g.Isolated || g.Role == model.RoleRunner)
		rights.Groups = append(rights.Groups, g.Name)
		for _, job := range g.Jobs {
			if !slices.Contains(rights.Jobs, job) {
				rights.Jobs = append(rights.Jobs, job)
			}
		}
		lacksUser := slices.ContainsFunc(rights.Users, func(user string) bool { return !slices.Contains(g.Users, user) })
		if g.Role == rights.Role && !lacksUser {
			rights.Namespaces = append(rights.Namespaces, g.Namespaces...)
		}
	}
	slices.Sort(rights.Groups)
	slices.Sort(rights.Namespaces)
	rights.Namespaces = slices.Compact(rights.Namespaces)
	if rights.Role == model.RoleViewer && !rights.Isolated {
		rights.Namespaces = nil
	}
	return rights
}
