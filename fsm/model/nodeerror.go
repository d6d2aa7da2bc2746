package model

import (
	"fmt"
	"time"
)

// Kinds of lasting errors that a node reports.
const (
	// NodeErrorPathTrigger means that a path trigger cannot read its directory or cannot submit its runs.
	NodeErrorPathTrigger = "path_trigger"
	// NodeErrorBootTrigger means that a boot trigger cannot identify the boot or cannot submit its run.
	NodeErrorBootTrigger = "boot_trigger"
	// NodeErrorReload means that the latest reload of the configuration was refused.
	NodeErrorReload = "reload"
	// NodeErrorSchedule means that the leader cannot work out when a job is due.
	NodeErrorSchedule = "schedule"
	// NodeErrorCallRefused means that calls to a job are refused because of their token or their parameters.
	NodeErrorCallRefused = "call_refused"
	// NodeErrorWorkerRefused means that a worker is refused, for example because its join token has expired.
	NodeErrorWorkerRefused = "worker_refused"
	// NodeErrorSnapshot means that the node cannot write snapshots of the state.
	NodeErrorSnapshot = "snapshot"
	// NodeErrorSetting means that a setting of the agent names something that the machine lacks.
	NodeErrorSetting = "setting"
	// NodeErrorKeyFile means that the node's key file lacks a key that the cluster's secrets or tokens need.
	NodeErrorKeyFile = "key_file"
	// NodeErrorStorage means that the node cannot store the files of attempts, or has lost them.
	NodeErrorStorage = "storage"
	// NodeErrorFence means that the leader cannot fence a lost node.
	NodeErrorFence = "fence"
	// NodeErrorGossip means that a server's gossip does not reach other servers, although they are running.
	NodeErrorGossip = "gossip"
	// NodeErrorArchiveGap means that a server lacks archived records, and is trying to fetch them. Unlike the other
	// kinds, it is only a warning.
	NodeErrorArchiveGap = "archive_gap"
	// NodeErrorArchiveLoss means that a server has found within [LossReportedFor] that no server has some archived records.
	NodeErrorArchiveLoss = "archive_loss"
)

// LossReportedFor is how long a loss of output or of archived records degrades the cluster's health. It may be impossible
// to undo, and must not hide later problems.
const LossReportedFor = 24 * time.Hour

// NodeErrorKinds returns the kinds of lasting errors, except for [ProblemUpgrade], which other problems have too.
func NodeErrorKinds() []string {
	return []string{
		NodeErrorPathTrigger, NodeErrorBootTrigger, NodeErrorReload, NodeErrorSchedule, NodeErrorCallRefused, NodeErrorWorkerRefused,
		NodeErrorSnapshot, NodeErrorSetting, NodeErrorKeyFile, NodeErrorStorage, NodeErrorFence, NodeErrorGossip, NodeErrorArchiveGap,
		NodeErrorArchiveLoss,
	}
}

// NodeError is a lasting error of a component on a node. It is reported until it is fixed.
type NodeError struct {
	// Kind identifies the component that fails.
	Kind string `json:"kind"`
	// Namespace is the namespace of the job that the error concerns, if any.
	Namespace string `json:"namespace,omitempty"`
	// Job is the name of that job.
	Job string `json:"job,omitempty"`
	// Subject is the path, file, setting or token that the error concerns, if any.
	Subject string `json:"subject,omitempty"`
	// Text says in English what failed, and why unless admin_detail does. It does not name the node.
	Text string `json:"text"`
	// AdminDetail is the cause, if that comes from an admin's commands or settings. It may contain passwords, so only
	// admins get it.
	AdminDetail string `json:"admin_detail,omitempty"`
	// Fix says in English what to do.
	Fix string `json:"fix"`
	// Since is the cluster time at which the node's current agent first saw the error.
	Since Time `json:"since"`
	// More is the number of further errors of this kind that the node has left out of its report.
	More int `json:"more,omitempty"`
}

// Message returns the text of the error, followed by any admin detail.
func (e *NodeError) Message() string {
	if e.AdminDetail == "" {
		return e.Text
	}
	return e.Text + ": " + e.AdminDetail
}

// Kinds of things on a node that expire.
const (
	// ValidityHTTPCertificate is the certificate in the file http_cert.
	ValidityHTTPCertificate = "http_certificate"
	// ValidityOIDCAuthority is the certificate in the ca_file of the oidc block.
	ValidityOIDCAuthority = "oidc_ca_certificate"
)

// Validity is the period in which something on a node is valid that rota does not renew, such as a certificate.
type Validity struct {
	// Kind is the kind of the item that expires.
	Kind string `json:"kind"`
	// Subject identifies it, for example by its file.
	Subject string `json:"subject"`
	// From is the time at which it becomes valid.
	From Time `json:"from"`
	// Until is the time at which it expires.
	Until Time `json:"until"`
}

// Check returns an error if now is outside the period.
func (v Validity) Check(now Time) error {
	switch {
	case now > v.Until:
		return fmt.Errorf("it expired at %s", v.Until.Seconds())
	case now < v.From:
		return fmt.Errorf("it is not valid before %s", v.From.Seconds())
	}
	return nil
}

// NodeFindings holds the lasting errors of a node, and the things on it that expire.
//
// It must not be changed once it is part of a NodeLoad.
type NodeFindings struct {
	// Errors lists the lasting errors.
	Errors []NodeError `json:"errors,omitempty"`
	// Expiries lists the things that expire, however distant their expiry is.
	Expiries []Validity `json:"expiries,omitempty"`
}

// Errors returns the lasting errors of the node. l may be nil.
func (l *NodeLoad) Errors() []NodeError {
	if l == nil || l.Findings == nil {
		return nil
	}
	return l.Findings.Errors
}

// Expiries returns the things on the node that expire. l may be nil.
func (l *NodeLoad) Expiries() []Validity {
	if l == nil || l.Findings == nil {
		return nil
	}
	return l.Findings.Expiries
}

// Within returns the findings without the errors about other namespaces and about join tokens. f may be nil.
func (f *NodeFindings) Within(scope Scope) *NodeFindings {
	if f == nil || scope == nil {
		return f
	}
	shown := &NodeFindings{Expiries: f.Expiries}
	for _, e := range f.Errors {
		if e.Kind != NodeErrorWorkerRefused && (e.Namespace == "" || scope.Has(e.Namespace)) {
			e.More = 0 // it counts the errors of all namespaces
			shown.Errors = append(shown.Errors, e)
		}
	}
	return shown
}
