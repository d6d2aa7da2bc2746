package model

import (
	"cmp"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base32"
	"fmt"
	"slices"
	"strings"
)

// Token is a credential for the API. The cluster stores only a hash of its secret.
type Token struct {
	// ID is the ID of the token, which is part of the token's text.
	ID string `codec:"id" json:"id"`
	// Name is the name of the token, which appears in the audit log.
	Name string `codec:"n" json:"name"`
	// Role is the role of the token. A join token has the role worker.
	Role string `codec:"r" json:"role"`
	// Namespaces lists the namespaces in which an operator may make changes, that an isolated token may read, or whose
	// jobs the workers of a join token may run. "*" means all namespaces.
	Namespaces []string `codec:"ns,omitempty" json:"namespaces,omitempty"`
	// Isolated limits the reads of a viewer or an operator to its namespaces.
	Isolated bool `codec:"is,omitempty" json:"isolated,omitempty"`
	// Rate is the number of requests per second that each node accepts with this token. 0 means the cluster's token_rate.
	Rate int `codec:"rt,omitempty" json:"rate,omitempty"`
	// Users lists the users as which the jobs that an operator applies may run. An operator without any users cannot
	// apply jobs.
	Users []string `codec:"u,omitempty" json:"as,omitempty"`
	// Job is the only job that a token of the role caller may start.
	Job *JobKey `codec:"j,omitempty" json:"job,omitempty"`
	// Jobs lists the jobs that a token of the role runner may see and start.
	Jobs []JobKey `codec:"js,omitempty" json:"jobs,omitempty"`
	// Groups lists the groups through which the holder can be an approver.
	Groups []string `codec:"g,omitempty" json:"groups,omitempty"`
	// Place is the region, zone and labels of the workers that enroll with a join token.
	Place *WorkerPlace `codec:"pl,omitempty" json:"place,omitempty"`
	// Digest is the TokenDigest of the token's secret.
	Digest []byte `codec:"d" json:"-"`
	// CreatedAt is the time at which the token was created.
	CreatedAt Time `codec:"ca" json:"created_at"`
	// CreatedBy identifies who created the token.
	CreatedBy string `codec:"cb,omitempty" json:"created_by,omitempty"`
	// ExpiresAt is the time at which the token expires. It is omitted if the token is valid until it is revoked.
	ExpiresAt Time `codec:"e,omitempty" json:"expires_at,omitzero"`
	// RevokedAt is the time at which the token was revoked, if it was.
	RevokedAt Time `codec:"ra,omitempty" json:"revoked_at,omitzero"`
	// RevokedBy identifies who revoked the token.
	RevokedBy string `codec:"rb,omitempty" json:"revoked_by,omitempty"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
	// LastUsedAt is when the token was last used. It can be up to five minutes behind.
	LastUsedAt Time `codec:"lu,omitempty" json:"last_used_at,omitzero"`
}

// Roles of tokens.
const (
	// RoleRunner can start some jobs, and read and cancel its own runs. It requires FeatureRunners.
	RoleRunner   = "runner"
	RoleViewer   = "viewer"
	RoleOperator = "operator"
	RoleAdmin    = "admin"
	// RoleCaller can start one job through its call trigger, and cannot read anything. It requires FeatureTriggers.Format().
	RoleCaller = "caller"
)

// Roles lists the roles of users, from the fewest rights to the most.
var Roles = []string{RoleRunner, RoleViewer, RoleOperator, RoleAdmin}

// AllNamespaces, in a token's list of namespaces, means every namespace.
const AllNamespaces = "*"

// Limits of tokens.
const (
	MaxTokens         = 10_000
	MaxTokenScopes    = 100       // each of namespaces, users, jobs and groups
	MaxTokenRate      = 1_000_000 // requests per second
	tokenDigestLength = 32
)

// Live reports whether the token is valid at the given time.
func (t *Token) Live(now Time) bool {
	return t.RevokedAt == 0 && (t.ExpiresAt == 0 || now < t.ExpiresAt)
}

// Covers reports whether an operator's token applies to a namespace.
func (t *Token) Covers(namespace string) bool {
	return slices.Contains(t.Namespaces, namespace) || slices.Contains(t.Namespaces, AllNamespaces)
}

// Validate checks a token before it is written to the log.
func (t *Token) Validate() error { return t.ValidateLogged(CheckName) }

// ValidateLogged is like Validate, but checks a token in a log entry, using the log's rule for names.
func (t *Token) ValidateLogged(checkName func(string) error) error {
	invalid := func(format string, args ...any) error {
		return fmt.Errorf("%w: %w", ErrInvalid, &FieldError{Path: "token " + Clip(t.Name, MaxNameLength), Message: fmt.Sprintf(format, args...)})
	}
	if err := cmp.Or(CheckID(t.ID), checkName(t.Name)); err != nil {
		return fmt.Errorf("token: %w", err)
	}
	switch {
	case t.Job != nil && t.Role != RoleCaller:
		return invalid("a token for one job has the role %s, not %s", RoleCaller, Clip(t.Role, 40))
	case t.Job != nil && cmp.Or(checkName(t.Job.Namespace), checkName(t.Job.Name)) != nil:
		return invalid("%q is not a valid job name", Clip(t.Job.String(), MaxNameLength))
	case t.Job == nil && t.Role != RoleWorker && !slices.Contains(Roles, t.Role):
		return invalid("role %q: use one of runner, viewer, operator, admin, worker", Clip(t.Role, 40))
	case len(t.Digest) != tokenDigestLength:
		return invalid("the digest of its secret has %d bytes, but SHA-256 has %d", len(t.Digest), tokenDigestLength)
	case t.Rate < 0 || t.Rate > MaxTokenRate:
		return invalid("rate %d: use 1 to %d requests per second, or 0 for the cluster's default", t.Rate, MaxTokenRate)
	}
	if problem := cmp.Or(t.workerProblem(checkName), t.runnerProblem(checkName)); problem != "" {
		return invalid("%s", problem)
	}
	return t.validateRights(checkName, invalid)
}

// workerProblem explains why the fields that concern workers are invalid. It returns "" if they are valid.
func (t *Token) workerProblem(checkName func(string) error) string {
	switch {
	case t.Role != RoleWorker && t.Place != nil:
		return "a region, a zone and labels are only for the role worker"
	case t.Role != RoleWorker:
		return ""
	case len(t.Namespaces) == 0:
		return fmt.Sprintf("a join token needs the namespaces whose jobs its workers may run: name each, or %q for all", AllNamespaces)
	case t.Rate != 0 || len(t.Users) > 0:
		return "a join token gives no access to the API, so it has no rate and no users"
	}
	return t.Place.validate(checkName)
}

// runnerProblem explains why the jobs or the groups of a token are invalid. It returns "" if they are valid.
func (t *Token) runnerProblem(checkName func(string) error) string {
	switch {
	case t.Role == RoleRunner && len(t.Jobs) == 0:
		return "a runner needs the jobs that it may start"
	case t.Role == RoleRunner && (t.Isolated || len(t.Namespaces) > 0):
		return "a runner sees only its jobs, so it has no namespaces and needs no isolation: write each job as NAMESPACE/JOB"
	case t.Role != RoleRunner && len(t.Jobs) > 0:
		return "a list of jobs is only for the role runner"
	case len(t.Groups) > 0 && !slices.Contains(Roles, t.Role):
		return "a token of the role " + t.Role + " cannot approve anything, so it has no groups"
	case len(t.Jobs) > MaxTokenScopes || len(t.Groups) > MaxTokenScopes:
		return fmt.Sprintf("%d jobs and %d groups, at most %d of each", len(t.Jobs), len(t.Groups), MaxTokenScopes)
	case slices.ContainsFunc(t.Groups, func(group string) bool {
		return group == "" || len(group) > MaxConstraintValue || strings.HasPrefix(group, GroupPrefix)
	}):
		return fmt.Sprintf("the name of a group must have 1 to %d bytes, and is written without %q", MaxConstraintValue, GroupPrefix)
	}
	for _, job := range t.Jobs {
		if cmp.Or(checkName(job.Namespace), checkName(job.Name)) != nil {
			return fmt.Sprintf("%q is not a valid job name", Clip(job.String(), MaxNameLength))
		}
	}
	return ""
}

// JobNames returns the names of a runner's jobs.
func (t *Token) JobNames() (names []string) {
	for _, job := range t.Jobs {
		names = append(names, job.String())
	}
	return names
}

// validateRights checks the namespaces and users of a token whose role is valid.
func (t *Token) validateRights(checkName func(string) error, invalid func(format string, args ...any) error) error {
	switch {
	case t.Isolated && t.Role != RoleViewer && t.Role != RoleOperator:
		return invalid("only a viewer or an operator can be isolated")
	case t.Isolated && len(t.Namespaces) == 0:
		return invalid("an isolated token needs the namespaces that it may read")
	case t.Role != RoleOperator && t.Role != RoleWorker && !t.Isolated && len(t.Namespaces) > 0:
		return invalid("namespaces are for operators and isolated viewers: other viewers read all namespaces, and admins may change all")
	case t.Role != RoleOperator && len(t.Users) > 0:
		return invalid("only operators have users to run jobs as: a viewer cannot apply jobs, and an admin's jobs may run as any user")
	case t.Role == RoleOperator && len(t.Namespaces) == 0:
		return invalid("an operator needs the namespaces in which it may act: name each, or %q for all", AllNamespaces)
	case len(t.Namespaces) > MaxTokenScopes || len(t.Users) > MaxTokenScopes:
		return invalid("%d namespaces and %d users, at most %d of each", len(t.Namespaces), len(t.Users), MaxTokenScopes)
	}
	for _, ns := range t.Namespaces {
		if ns != AllNamespaces && checkName(ns) != nil {
			return invalid("namespace: %s", checkName(ns))
		}
	}
	for _, user := range t.Users {
		if user == "" || badUser(user) {
			return invalid("user %q: %s", Clip(user, 64), wantUser)
		}
	}
	return nil
}

// CheckFormat refuses a token with limits that the log format lacks.
func (t *Token) CheckFormat(s *Settings) error {
	if t.Role == RoleWorker {
		return s.CheckFeature(FeatureWorkers)
	}
	if len(t.Jobs)+len(t.Groups) > 0 {
		return s.CheckFeature(FeatureRunners)
	}
	if !t.Isolated && t.Rate == 0 {
		return nil
	}
	return s.CheckFeature(FeatureTokenLimits)
}

// TokenText is a token in the form that its holder has: "rota_PIN_ID_SECRET".
type TokenText struct {
	// Pin identifies the TLS key that the cluster's nodes present to clients.
	Pin string
	// ID is the key by which the cluster looks up the token.
	ID     string
	Secret string
}

// tokenPrefix begins every token, so that people and programs that look for leaked secrets
// know what they see.
const tokenPrefix = "rota_"

// Lengths of a token's parts, in characters.
const (
	tokenPinLength    = 26
	tokenIDBytes      = 10
	tokenIDLength     = 16
	tokenSecretBytes  = 32
	tokenSecretLength = 52
)

const tokenLetters = "abcdefghijklmnopqrstuvwxyz234567"

var tokenEncoding = base32.NewEncoding(tokenLetters).WithPadding(base32.NoPadding)

// TokenIDBytes and TokenSecretBytes are the numbers of random bytes in the ID and the secret of a new token.
const (
	TokenIDBytes     = tokenIDBytes
	TokenSecretBytes = tokenSecretBytes
)

// TokenPart encodes random bytes as a part of a token.
func TokenPart(random []byte) string { return tokenEncoding.EncodeToString(random) }

// String returns the token's text.
func (t TokenText) String() string { return tokenPrefix + t.Pin + "_" + t.ID + "_" + t.Secret }

// ParseToken parses the text of a token. Its errors never quote that text.
func ParseToken(text string) (TokenText, error) {
	rest, ok := strings.CutPrefix(text, tokenPrefix)
	parts := strings.Split(rest, "_")
	if !ok || len(parts) != 3 {
		return TokenText{}, fmt.Errorf(`%w: use a token such as "rota token create" prints: %sPIN_ID_SECRET`, ErrInvalid, tokenPrefix)
	}
	for i, want := range []int{tokenPinLength, tokenIDLength, tokenSecretLength} {
		if len(parts[i]) != want || strings.Trim(parts[i], tokenLetters) != "" {
			return TokenText{}, fmt.Errorf("%w: the token is incomplete: part %d of 3 has %d characters, but must have %d, all from a to z and 2 to 7",
				ErrInvalid, i+1, len(parts[i]), want)
		}
	}
	return TokenText{Pin: parts[0], ID: parts[1], Secret: parts[2]}, nil
}

// TokenDigest returns the digest that the cluster stores instead of a token's secret. One round of hashing is enough,
// because the secret is random.
func TokenDigest(secret string) []byte {
	sum := sha256.Sum256([]byte(secret))
	return sum[:]
}

// HasSecret reports, in constant time, whether a secret belongs to the token.
func (t *Token) HasSecret(secret string) bool {
	return subtle.ConstantTimeCompare(t.Digest, TokenDigest(secret)) == 1
}
