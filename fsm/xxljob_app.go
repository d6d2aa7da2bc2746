package fsm

import (
	"fmt"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// The log records only changes to the set of executors. Their renewals stay in the leader's memory.

// DeleteExecutorApp removes an app that no job calls, with its executors.
type DeleteExecutorApp struct {
	At  model.Time   `codec:"at"`
	App model.JobKey `codec:"a"`
}

// ChangeExecutors registers and removes executors. The result has one error for each change, at the same index.
type ChangeExecutors struct {
	At      model.Time             `codec:"at"`
	Changes []ExecutorRegistration `codec:"c"`
}

// ExecutorRegistration registers or removes one executor. Repeating it changes nothing.
type ExecutorRegistration struct {
	App     model.JobKey `codec:"a" json:"app"`
	Address string       `codec:"u" json:"address"`
	Remove  bool         `codec:"r,omitempty" json:"remove,omitempty"`
}

// putExecutorApps is the part of ApplyDeclared that concerns apps. results has one entry for each app.
func putExecutorApps(c *change, apps []model.ExecutorApp, results []model.DeclaredResult) error {
	if len(apps) == 0 {
		return nil
	}
	if err := c.Settings().CheckFeature(model.FeatureHandlers); err != nil {
		return fmt.Errorf("executor apps: %w", err)
	}
	tooMany := fmt.Errorf("%w: a cluster has at most %d executor apps", model.ErrInvalid, model.MaxExecutorApps)
	if len(apps) > model.MaxExecutorApps {
		return tooMany
	}
	for i := range apps {
		row, r := &apps[i], &results[i]
		if errs := row.ValidateLogged(c.checkName); len(errs) > 0 {
			return fmt.Errorf("%s: %w", r, errs[0])
		}
		old := c.ExecutorApp(row.Key())
		if r.Created, r.Changed = old == nil, !sameEncoding(old, row); r.Changed {
			c.put(tableExecutorApps, row)
		}
	}
	if count(c.ExecutorApps()) > model.MaxExecutorApps {
		return tooMany
	}
	return nil
}

func applyDeleteExecutorApp(c *change, cmd *DeleteExecutorApp) (any, error) {
	app := c.ExecutorApp(cmd.App)
	if app == nil {
		return nil, fmt.Errorf("executor app %s: %w", cmd.App, model.ErrNotFound)
	}
	var users []string
	for version := range c.versionsMentioning(app.Namespace, app.Name) {
		if slices.Contains(version.Spec().Apps(), app.Name) {
			users = append(users, version.Name)
		}
	}
	if len(users) > 0 {
		return nil, model.Reason("app_in_use").Errorf("%w: executor app %s is called by the jobs %s: change or delete them first", model.ErrConflict, cmd.App, few(users))
	}
	if run := c.runCalling(cmd.App); run != nil {
		return nil, model.Reason("app_running").Errorf("%w: run %s calls executor app %s: wait for its end, or cancel it", model.ErrConflict, run.ID, cmd.App)
	}
	for _, e := range slices.Collect(c.ExecutorsOf(cmd.App)) {
		c.remove(tableExecutors, e)
	}
	if generations := c.jobGenerations(cmd.App); generations != nil {
		c.remove(tableJobGenerations, generations)
	}
	c.remove(tableExecutorApps, app)
	return nil, nil
}

// runCalling returns an active run whose version calls an app, or nil.
func (v *View) runCalling(app model.JobKey) *model.Run {
	for version := range scan[model.JobVersion](v, tableVersions, indexID, rowkey.Text(app.Namespace)) {
		if !version.Mentions(model.DriverXXLJob) || !slices.Contains(version.Spec().Apps(), app.Name) {
			continue
		}
		for run := range v.ActiveRuns(version.JobKey()) {
			if run.Version == version.Version {
				return run
			}
		}
	}
	return nil
}

func applyChangeExecutors(c *change, cmd *ChangeExecutors) (any, error) {
	return eachItem(c, cmd.Changes, func(change *ExecutorRegistration) error { return changeExecutor(c, change, cmd.At) }), nil
}

func changeExecutor(c *change, change *ExecutorRegistration, at model.Time) error {
	old := c.Executor(change.App, change.Address)
	switch {
	case change.Remove && old != nil:
		c.remove(tableExecutors, old)
	case change.Remove || old != nil:
	case c.ExecutorApp(change.App) == nil:
		return fmt.Errorf("executor app %s: %w", change.App, model.ErrNotFound)
	case change.Address == "" || len(change.Address) > model.MaxExecutorAddress:
		return fmt.Errorf("%w: the address of an executor must have 1 to %d bytes", model.ErrInvalid, model.MaxExecutorAddress)
	default:
		if err := c.CheckRoomForExecutor(change.App); err != nil {
			return err
		}
		c.put(tableExecutors, &model.Executor{Namespace: change.App.Namespace, App: change.App.Name, Address: change.Address, RegisteredAt: at})
	}
	return nil
}

// CheckRoomForExecutor returns an error if no further executor of an app can register.
func (v *View) CheckRoomForExecutor(app model.JobKey) error {
	if v.CountExecutors(app) >= model.MaxAppExecutors || v.counted(tableExecutors, executorCount, executorCountKey) >= model.MaxExecutors {
		return fmt.Errorf("%w: too many executors: an app can have at most %d, and a cluster %d", model.ErrInvalid, model.MaxAppExecutors, model.MaxExecutors)
	}
	return nil
}

// ExecutorApp returns an app, or nil.
func (v *View) ExecutorApp(key model.JobKey) *model.ExecutorApp {
	return get[model.ExecutorApp](v, tableExecutorApps, rowkey.Job(key))
}

// ExecutorApps yields all apps, by namespace and name.
func (v *View) ExecutorApps() iter.Seq[*model.ExecutorApp] {
	return scan[model.ExecutorApp](v, tableExecutorApps, indexID, nil)
}

// AppWithToken returns an app whose access token is the given secret, or nil.
func (v *View) AppWithToken(namespace, secret string) *model.ExecutorApp {
	for app := range scan[model.ExecutorApp](v, tableExecutorApps, indexID, rowkey.Text(namespace)) {
		if app.TokenSecret == secret {
			return app
		}
	}
	return nil
}

// Executor returns a registered executor, or nil.
func (v *View) Executor(app model.JobKey, address string) *model.Executor {
	return get[model.Executor](v, tableExecutors, executorKey(app, address))
}

// Executors yields all registered executors, by namespace, app and address.
func (v *View) Executors() iter.Seq[*model.Executor] {
	return scan[model.Executor](v, tableExecutors, indexID, nil)
}

// ExecutorsOf yields the registered executors of an app, by address.
func (v *View) ExecutorsOf(app model.JobKey) iter.Seq[*model.Executor] {
	return scan[model.Executor](v, tableExecutors, indexID, rowkey.Job(app))
}

// ExecutorAddresses returns the sorted addresses of an app's executors.
func (v *View) ExecutorAddresses(app model.JobKey) (addresses []string) {
	for e := range v.ExecutorsOf(app) {
		addresses = append(addresses, e.Address)
	}
	return addresses
}

// CountExecutors returns the number of an app's registered executors.
func (v *View) CountExecutors(app model.JobKey) int {
	return v.counted(tableExecutors, appCount, rowkey.Job(app))
}

// LacksExecutor reports whether a shard calls an app that has no registered executor.
func (v *View) LacksExecutor(s *model.Shard) bool {
	return s.App != "" && v.CountExecutors(model.JobKey{Namespace: s.Namespace, Name: s.App}) == 0
}

func executorKey(app model.JobKey, address string) []byte {
	return rowkey.AppendText(rowkey.Job(app), address)
}
