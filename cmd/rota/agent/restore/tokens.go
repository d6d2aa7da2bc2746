package restore

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Limits of the list in a refusal.
const (
	namedTokens  = 100
	namedWorkers = 10 // workers listed for each token
)

// revokesTokens decides whether a restore revokes the tokens that exist only in the backup. The cluster cannot tell which of
// them were revoked after the backup, so it returns an error if there are any and opt makes no choice. pin is the result
// of Config.OpensPin.
func revokesTokens(settings *model.Settings, opt model.RestoreOptions, tried *model.RestoreResult, pin string) (bool, error) {
	canUseKey := pin != "" || tried.Backup.Pin == settings.Pin
	switch {
	case opt.KeepTokens:
		return false, nil
	case !canUseKey || len(tried.Revived)+tried.RevokedTokens == 0:
		// Revoking also covers a token that becomes restorable between the trial and the restore.
		return settings.Supports(model.FeatureRestoreRevokesTokens), nil
	case opt.RevokeTokens:
		if err := settings.CheckFeature(model.FeatureRestoreRevokesTokens); err != nil {
			return false, fmt.Errorf("revoking the backup's tokens: %w", err)
		}
		return true, nil
	}
	return false, fmt.Errorf("%w: the restore would make these tokens valid, even if they were revoked after the backup: %s. "+
		"Repeat it with --revoke-tokens and create new tokens, or with --keep-tokens if all of them are still trusted", model.ErrConflict, describe(tried.Revived))
}

// describe lists tokens with their roles and workers. Admins come first, because the list may be cut short.
func describe(tokens []model.RevivedToken) string {
	var admins, others []string
	slices.SortFunc(tokens, func(a, b model.RevivedToken) int { return strings.Compare(a.Name, b.Name) })
	for _, t := range tokens {
		switch {
		case t.Role == model.RoleAdmin:
			admins = append(admins, t.Name+" (admin)")
		case t.Role == model.RoleWorker && len(t.Workers) > 0:
			others = append(others, t.Name+" (join token of "+model.Few(t.Workers, namedWorkers)+")")
		default:
			others = append(others, t.Name+" ("+t.Role+")")
		}
	}
	return model.Few(append(admins, others...), namedTokens)
}
