package needs

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// MissingApprovers returns the approvers of a task if nobody can approve it, and otherwise nil. signInGroups are the groups
// of the server's oidc block. Any person may belong to them.
func MissingApprovers(v *fsm.View, now model.Time, signInGroups []string, run *model.Run, task string) []string {
	t := v.TaskSpec(run, task)
	maySignIn := func(approver string) bool {
		group, isGroup := strings.CutPrefix(approver, model.GroupPrefix)
		return isGroup && slices.Contains(signInGroups, group) || strings.HasPrefix(approver, model.PersonPrefix) && len(signInGroups) > 0
	}
	isAnyName := func(approver string) bool { return !strings.HasPrefix(approver, model.GroupPrefix) }
	whole := v.Whole()
	if len(t.Approvers) == 0 || slices.ContainsFunc(t.Approvers, maySignIn) || !whole.Settings().Secured && slices.ContainsFunc(t.Approvers, isAnyName) {
		return nil
	}
	for token := range whole.Tokens() {
		who := fsm.Decider{Person: model.Person{Name: token.Name, Groups: token.Groups}}
		if token.Live(now) && token.ReadScope().Has(run.Namespace) && t.NamesApprover(who.Person) && fsm.CheckDecider(whole, run, t, who, true) == nil {
			return nil
		}
	}
	return t.Approvers
}
