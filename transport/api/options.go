package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// laterOptions lists the query parameters that were added to a write after its route was released. A leader refuses an
// unknown field of a body, but ignores an unknown query parameter, and would do something that the caller did not ask for.
var laterOptions = []struct {
	name    string
	feature model.Feature
}{
	{"shadow", model.FeatureDeclarations},
	{"failed", model.FeatureFailedBackfills},
	{"binding", model.FeatureBindingPauses},
	{"for", model.FeatureTimedPauses},
	{"pause_reason", model.FeatureTimedPauses},
	{"undone", model.FeatureHealUndone},
	{"node", model.FeatureHealUndone},
}

// CheckOptions returns an error that wraps [model.ErrFormat] if the query of a write has a parameter that the leader of
// a cluster with these settings might ignore.
func CheckOptions(query url.Values, settings *model.Settings) error {
	for _, option := range laterOptions {
		if !query.Has(option.name) || query.Get(option.name) == "false" {
			continue
		}
		if err := settings.CheckFeature(option.feature); err != nil {
			return fmt.Errorf("option %q: %w", option.name, err)
		}
	}
	return nil
}

// checkOptions refuses a write before it is sent, if the leader might ignore one of its options. The log format never
// decreases, so the result also holds for a later leader.
func (c *Client) checkOptions(ctx context.Context, r request) error {
	if r.method == http.MethodGet || CheckOptions(r.query, &model.Settings{}) == nil {
		return nil
	}
	settings, err := c.Settings(ctx, Read{Consistent: true})
	if err != nil {
		return err
	}
	if err := CheckOptions(r.query, &settings); err != nil {
		message := err.Error() + `; nothing was changed: finish the upgrade ("rota upgrade" shows its state), then repeat the request`
		return &StatusError{Status: http.StatusConflict, Code: CodeUpgrading, Message: message, Err: errors.ErrUnsupported}
	}
	return nil
}
