package fsm

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// RegisterWorker enrolls a worker, or records a new incarnation of one. It is safe to repeat. The proposer has checked
// that the worker holds the key from which its ID is derived, and the secret of the token.
type RegisterWorker struct {
	At     model.Time              `codec:"at"`
	ID     string                  `codec:"id"`
	Worker model.WorkerDescription `codec:"w"`
	// Token is the ID of a join token. It is ignored for a worker that is already enrolled.
	Token string `codec:"t,omitempty"`
	// Replaces is the registered host, if the worker has another. The proposer has checked that it has no lease (rule W8).
	Replaces string `codec:"r,omitempty"`
}

// registerWorkerName is the name of the command, which also identifies enrollments in the audit.
const registerWorkerName = "register_worker"

func applyRegisterWorker(c *change, cmd *RegisterWorker) (any, error) {
	d := &cmd.Worker
	if err := cmp.Or(d.Validate(), c.checkName(d.Name)); err != nil {
		return nil, err
	}
	n := model.Node{
		ID: cmd.ID, Name: d.Name, Incarnation: d.Incarnation, Worker: true, Capacity: d.Capacity, OS: d.OS, Arch: d.Arch,
		Version: d.Version, Format: d.Format, Limits: d.Limits, Isolation: d.Isolation, Podman: d.Podman, StopAfterGrows: d.StopAfterGrows,
		JobUser: d.JobUser,
	}
	var enrollment model.Enrollment
	var checkedToken string
	old := c.Node(cmd.ID)
	if old != nil {
		if err := CheckReturningWorker(old, d); err != nil {
			return nil, err
		}
		if host := old.Enrollment.Host; host != d.Host && (host != cmd.Replaces || c.HoldsAny(old.ID) && !model.Rebooted(host, d.Host)) {
			return nil, fmt.Errorf("%w: another host of worker %s may still be running", model.ErrStale, old.Name)
		}
		enrollment, n.Region, n.Zone, n.Labels = *old.Enrollment, old.Region, old.Zone, old.Labels
	} else {
		token, err := c.joinToken(cmd.Token, cmd.At)
		if err != nil {
			return nil, err
		}
		checkedToken = token.Name
		if _, err := applyNoteTokenUse(c, &NoteTokenUse{At: cmd.At, IDs: []string{token.ID}}); err != nil {
			return nil, err
		}
		place := cmp.Or(token.Place, &model.WorkerPlace{})
		enrollment, n.Region, n.Zone, n.Labels = model.Enrollment{Token: token.Name, Namespaces: token.Namespaces}, place.Region, place.Zone, place.Labels
	}
	enrollment.Host, n.Enrollment = d.Host, &enrollment
	if err := c.CheckWorkerName(n.ID, n.Name, checkedToken); err != nil {
		return nil, err
	}
	if _, err := applyRegisterNode(c, &RegisterNode{At: cmd.At, Node: n, Crashed: d.Crashed}); err != nil {
		return nil, err
	}
	if old == nil {
		auditEnrollment(c, &n, cmd.At)
	}
	return nil, nil
}

// auditEnrollment records a new worker in the audit, as a change that its join token has made.
func auditEnrollment(c *change, n *model.Node, at model.Time) {
	actor := model.Actor{Kind: model.ActorToken, Name: n.Enrollment.Token, At: at}
	if c.actor != nil {
		actor.Address = c.actor.Address
	}
	c.addAudit(&model.AuditRow{Index: c.index, Actor: actor, Command: registerWorkerName, Subject: "worker " + n.Name})
}

// CheckReturningWorker returns an error that wraps [model.ErrConflict] if a worker can never register under the
// identity of the given row.
func CheckReturningWorker(row *model.Node, d *model.WorkerDescription) error {
	switch {
	case row.Enrollment == nil:
		return fmt.Errorf("%w: node %s is not a worker", model.ErrConflict, row.Name)
	case row.Removed():
		return fmt.Errorf("%w: worker %s was removed from the cluster, or replaced by a worker of the same name: "+
			"to join again, empty its data directory and start it with a valid token", model.ErrConflict, d.Name)
	case d.Incarnation < row.Incarnation || d.Incarnation == row.Incarnation && d.Host != row.Enrollment.Host:
		return fmt.Errorf("%w: the data directory of this worker is a copy of the directory of worker %s, which has been started since: "+
			"empty the directory, so that this worker joins with an identity of its own", model.ErrConflict, row.Name)
	}
	return nil
}

// joinToken returns the token with which a new worker may enroll.
func (c *change) joinToken(id string, now model.Time) (*model.Token, error) {
	token := c.token(id)
	if err := CheckJoinToken(token, now); err != nil {
		return nil, err
	}
	if c.CountWorkers() >= model.MaxWorkers {
		return nil, model.ErrTooManyWorkers
	}
	return token, nil
}

// CountWorkers returns how many workers the cluster knows, whatever their status. It does not visit them.
func (v *View) CountWorkers() int { return v.counted(tableNodes, workerCount, workerCountKey) }

// CheckJoinToken returns an error that wraps [model.ErrConflict] unless a worker may enroll with the token, which may
// be nil.
func CheckJoinToken(t *model.Token, now model.Time) error {
	const fix = `create one with "rota token create NAME --role worker --namespace NAMESPACE"`
	switch {
	case t == nil:
		return fmt.Errorf("%w: the cluster does not know this worker or its join token: check that the whole token was copied, or %s", model.ErrConflict, fix)
	case t.Role != model.RoleWorker:
		return fmt.Errorf("%w: token %s has the role %s, and a worker needs a join token: %s", model.ErrConflict, t.Name, t.Role, fix)
	case t.RevokedAt != 0:
		return fmt.Errorf("%w: join token %s was revoked at %s: %s", model.ErrConflict, t.Name, t.RevokedAt, fix)
	case !t.Live(now):
		return fmt.Errorf("%w: join token %s expired at %s: %s", model.ErrConflict, t.Name, t.ExpiresAt, fix)
	}
	return nil
}

// CheckWorkerName returns an error that wraps [model.ErrConflict] if the worker with the given ID may not take a name.
// Taking the name of another node would retire that node and attract the jobs that name it. A worker that the
// autoscaler has stopped keeps its name, because it keeps its access.
//
// A reinstalled machine may replace a worker that joined with a token of the same name. token is the name of the join
// token of a new worker. It is empty for an enrolled worker, whose token is no longer checked.
func (v *View) CheckWorkerName(id, name, token string) error {
	for other := range v.nodesNamed(name) {
		taken := other.Status != model.NodeLeft || other.Worker && !other.Removed()
		replaces := token != "" && other.Enrollment != nil && other.Enrollment.Token == token
		if other.ID != id && taken && !replaces {
			return fmt.Errorf(`%w: the name %s belongs to another node: start this worker with another --name, or run "rota node remove %[2]s" if that node is gone`,
				model.ErrConflict, name)
		}
	}
	return nil
}

// MayRun reports whether a node may be given a version of a job, apart from the job's constraints: the node accepts the
// job's namespace and understands its spec.
func (v *View) MayRun(n *model.Node, job model.JobKey, version uint64) bool {
	if !n.Accepts(job.Namespace) {
		return false
	}
	if !n.Worker || n.Understands(v.Settings().Format) { // no job has a newer format, so the spec need not be decoded
		return true
	}
	content := v.Version(job, version)
	return content != nil && n.Understands(content.Spec().Format())
}
