package app

import (
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// NeedsLedger refuses an agent that is too old for a question: it would ignore the filters that it does not know.
func NeedsLedger(ctx context.Context, client *api.Client) error {
	version, err := client.Version(ctx)
	if err == nil && !model.FeatureHistoryQueries.InFormat(version.LogFormat) {
		return fmt.Errorf("the agent runs version %s, which does not support this query: upgrade it, or choose another agent with --addr", version.Version)
	}
	return err
}

// NeedsPipelines refuses an agent that is too old for a flag or a command of the pipeline features. Such an agent would
// refuse the request too, but with an error that does not explain the cause.
func NeedsPipelines(ctx context.Context, client *api.Client, what string) error {
	return NeedsFeature(ctx, client, model.FeaturePipelines, what)
}

// NeedsFeature returns an error if the agent does not know a feature. what names the flags that need it.
func NeedsFeature(ctx context.Context, client *api.Client, feature model.Feature, what string) error {
	version, err := client.Version(ctx)
	if err == nil && !feature.InFormat(version.LogFormat) {
		return fmt.Errorf("the agent runs version %s, which does not support %s: upgrade the cluster; nothing was done", version.Version, what)
	}
	return err
}
