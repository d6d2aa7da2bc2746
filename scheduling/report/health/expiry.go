package health

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/transport/api"
)

// warnAhead is how long before an expiry its warning begins.
const warnAhead = 14 * model.Day

// lastQuarter returns the start of the last quarter of a period.
func lastQuarter(from, until model.Time) model.Time { return until - (until/4 - from/4) }

// warningFrom returns the start of the warning about something that is valid for a period. Short-lived things are
// renewed late, so the warning never begins before the last quarter.
func warningFrom(from, until model.Time) model.Time {
	return max(until.Add(-warnAhead), lastQuarter(from, until))
}

// checkExpiry reports the certificates and tokens that have expired or will expire soon.
func (h *Health) checkExpiry() api.Finding {
	c := h.collector()
	h.addCertificates(c)
	h.addTokens(c)
	return c.finding(h.text("no certificate or token expires soon"))
}

// addCertificates reports each certificate once, even if several nodes use it.
func (h *Health) addCertificates(c *collector) {
	var due []model.Validity
	nodes := map[model.Validity][]string{}
	for i := range h.Nodes {
		for _, v := range h.Nodes[i].Measured.Expiries() {
			if h.Now >= v.From && h.Now < warningFrom(v.From, v.Until) {
				continue
			}
			if nodes[v] == nil {
				due = append(due, v)
			}
			nodes[v] = append(nodes[v], h.Nodes[i].Name)
		}
	}
	for _, v := range due {
		p := api.Problem{Kind: model.ProblemCertificate, Subject: v.Subject, Node: onlyOne(nodes[v]), Fix: h.text("replace the certificate, and reload the agent")}
		name, severity := h.text("the certificate %s on %s", v.Subject, model.Few(nodes[v], namedNodes)), model.SeverityDegraded
		switch {
		case h.Now < v.From:
			p.Text = h.text("%s is not valid before %s", name, v.From.Seconds())
		case h.Now < v.Until:
			p.Since, p.Text, severity = warningFrom(v.From, v.Until), h.text("%s expires at %s", name, v.Until.Seconds()), model.SeverityWarning
		default:
			p.Since, p.Text = v.Until, h.text("%s expired at %s", name, v.Until.Seconds())
		}
		c.add(severity, func() api.Problem { return p })
	}
}

// addTokens reports the tokens that work depends on, unless they have been replaced or expired long ago.
func (h *Health) addTokens(c *collector) {
	var due []*model.Token
	byPurpose := map[string][]*model.Token{}
	for t := range h.View.Whole().Tokens() {
		if t.RevokedAt != 0 {
			continue
		}
		byPurpose[purposeOf(t)] = append(byPurpose[purposeOf(t)], t)
		if t.ExpiresAt != 0 && h.Now >= warningFrom(t.CreatedAt, t.ExpiresAt) && h.Now < t.ExpiresAt.Add(warnAhead) {
			due = append(due, t)
		}
	}
	for _, t := range due {
		since := warningFrom(t.CreatedAt, t.ExpiresAt)
		p, needed := h.describeToken(t)
		if !needed || slices.ContainsFunc(byPurpose[purposeOf(t)], func(other *model.Token) bool { return isReplacedBy(t, other) }) {
			continue
		}
		p.Kind, p.Subject, p.Since = model.ProblemToken, t.Name, since
		p.Fix = h.text(`give a new token to the program that uses it; if it is no longer needed, run "rota token revoke %s"`, t.Name)
		severity := model.SeverityWarning
		if t.Live(h.Now) {
			p.Text = h.text("%s expires at %s", p.Text, t.ExpiresAt.Seconds())
		} else {
			p.Text = h.text("%s expired at %s", p.Text, t.ExpiresAt.Seconds())
			if t.Role == model.RoleWorker || t.Job != nil && t.LastUsedAt != 0 {
				severity = model.SeverityDegraded
			}
		}
		c.add(severity, func() api.Problem { return p })
	}
}

// purposeOf returns a key that a token shares with its replacements.
func purposeOf(t *model.Token) string {
	if t.Job != nil {
		return t.Job.Namespace + "/" + t.Job.Name
	}
	return t.Name
}

func isLongLived(t *model.Token) bool { return t.ExpiresAt > t.CreatedAt.Add(warnAhead) }

// isReplacedBy reports whether another token with the same purpose makes the expiry of a token harmless. The other must
// last longer, and must be newer than the token's last use, unless the token was issued for at most a day.
func isReplacedBy(t, other *model.Token) bool {
	lastsLonger := other.ExpiresAt == 0 || other.ExpiresAt > t.ExpiresAt
	temporary := t.ExpiresAt <= t.CreatedAt.Add(model.Day)
	return lastsLonger && (temporary || other.CreatedAt >= max(t.CreatedAt, t.LastUsedAt))
}

// describeToken names a token, and reports whether work that the reader has asked about depends on it. A worker needs
// its join token only once, so only the autoscaler's join tokens matter. Short-lived tokens of users are meant to expire.
func (h *Health) describeToken(t *model.Token) (p api.Problem, needed bool) {
	if t.Job != nil {
		job := h.View.Job(*t.Job)
		p = api.Problem{Namespace: t.Job.Namespace, Job: t.Job.Name, Text: h.text("the token %s for calls of job %s", t.Name, *t.Job)}
		return p, job != nil && !job.Idle() && !job.Deleting && scan.JobChooser(h.View, h.Jobs)(*t.Job)
	}
	p.Namespace = model.AllNamespaces
	if t.Role == model.RoleWorker {
		scaling := &h.View.Settings().Autoscale
		p.Text, needed = h.text("the autoscaler's join token %s", t.Name), scaling.On() && slices.Contains(scaling.WorkerTokens, t.Name)
	} else {
		inUse := t.LastUsedAt > t.ExpiresAt.Add(-2*warnAhead)
		p.Text, needed = h.text("the token %s, which was last used at %s,", t.Name, t.LastUsedAt.Seconds()), isLongLived(t) && inUse
	}
	return p, needed && h.shows(p.Namespace)
}
