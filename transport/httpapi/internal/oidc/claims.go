package oidc

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/rota-scheduler/rota/fsm/model"
)

// DeniedError means that the provider has identified a person who may not sign in. Its message is for that person.
type DeniedError struct {
	reason string
	// Groups and Claims are the groups and the names of the claims that the provider has sent, for the agent's log.
	Groups, Claims []string
}

func (e *DeniedError) Error() string { return e.reason }

// claims are the claims of an ID token or of a UserInfo response.
type claims map[string]any

// find returns the claim with that name, or else the nested claim that a name such as realm_access.roles denotes.
func (c claims) find(name string) any {
	if value, ok := c[name]; ok {
		return value
	}
	outer, rest, _ := strings.Cut(name, ".")
	if inner, ok := c[outer].(map[string]any); ok {
		return claims(inner).find(rest)
	}
	return nil
}

// list returns a claim that is a string, a list of strings, or an object with a member for each role.
func (c claims) list(name string) []string {
	value := c.find(name)
	if object, ok := value.(map[string]any); ok {
		return grantedRoles(object)
	}
	items, ok := value.([]any)
	if !ok {
		items = []any{value}
	}
	var list []string
	for _, item := range items {
		if s, ok := item.(string); ok {
			list = append(list, s)
		}
	}
	return list
}

// grantedRoles returns the names of the members that are true, or that describe a grant in an object, as Zitadel's do.
func grantedRoles(object map[string]any) (names []string) {
	for name, value := range object {
		if grant, _ := value.(map[string]any); len(grant) > 0 || value == true {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// explainNoGroups returns the reason why a claim names no groups for a person, and the fix.
func (c claims) explainNoGroups(claim, person string) string {
	elsewhere, _ := c["_claim_names"].(map[string]any)
	object, _ := c.find(claim).(map[string]any)
	items, _ := c.find(claim).([]any)
	switch {
	case elsewhere[claim] != nil || claim == "groups" && c["hasgroups"] == true:
		return fmt.Sprintf("the provider left out the groups of %s, as Entra ID does for a member of more than 200 groups: "+
			`an admin must make it send only the groups that are assigned to the application, or use app roles with groups_claim = "roles"`, person)
	case len(object) > 0:
		return fmt.Sprintf("the claim %q is an object that grants no role: if one of its members lists the groups, an admin must name it in groups_claim, as in %.100q",
			claim, claim+"."+slices.Min(slices.Collect(maps.Keys(object))))
	case len(items) > 0:
		return fmt.Sprintf("the claim %q is not a list of strings: an admin must make the provider send the names of the groups, or change groups_claim", claim)
	}
	return fmt.Sprintf("%s is in no group, or the provider did not send the groups in the claim %q: "+
		"ask an admin for access, or to check scopes and groups_claim in the agent's configuration", person, claim)
}

func (c *Config) usernameClaim() string { return cmp.Or(c.UsernameClaim, "email") }
func (c *Config) groupsClaim() string   { return cmp.Or(c.GroupsClaim, "groups") }

// personOf returns the name and the rights of a person, in the form of a token that is not stored.
func (c *Config) personOf(got claims) (*model.Token, error) {
	claim := c.usernameClaim()
	name, _ := got.find(claim).(string)
	groups := got.list(c.groupsClaim())
	denied := func(format string, args ...any) error {
		return &DeniedError{reason: fmt.Sprintf(format, args...), Groups: groups, Claims: slices.Sorted(maps.Keys(got))}
	}
	verified, stated := got["email_verified"]
	unverified := stated && verified != true && verified != "true"
	switch {
	case name == "":
		return nil, model.Reason("no_name_claim").Wrap(denied("the provider did not send the claim %q: an admin must add its scope to scopes, or change username_claim", claim), claim)
	case len(model.PersonPrefix+name) > model.MaxStatusBy || strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsPrint(r) }):
		return nil, model.Reason("invalid_name_claim").Wrap(denied("the claim %q is longer than %d bytes or has unprintable characters: an admin must change it, or change username_claim",
			claim, model.MaxStatusBy-len(model.PersonPrefix)), claim)
	case unverified && c.groupsClaim() == "email":
		return nil, model.Reason("unverified_address").Wrap(
			denied("the provider has not verified the address of %s, which determines the role: verify it there, or ask an admin to change groups_claim", name), name)
	case unverified && claim == "email":
		return nil, model.Reason("unverified_address").Wrap(denied("the provider has not verified the address %s: verify it there. If the provider sends email_verified = false for everyone, "+
			`as Authentik does, an admin must set username_claim to a claim that users cannot edit there, such as "preferred_username"`, name), name)
	}
	person := rightsOf(c.Groups, groups)
	if person == nil && len(groups) == 0 {
		return nil, model.Reason("no_groups").Wrap(denied("%s", got.explainNoGroups(c.groupsClaim(), name)), name)
	}
	if person == nil {
		return nil, model.Reason("no_role").Wrap(denied("%s is in no group that has a role in this cluster: ask an admin for access. The agent's log lists the groups that the provider sent; "+
			"if one is missing, the admin should check scopes and groups_claim in the agent's configuration", name), name)
	}
	person.ID, person.Name = model.PersonPrefix+name, model.PersonPrefix+name
	return person, nil
}
