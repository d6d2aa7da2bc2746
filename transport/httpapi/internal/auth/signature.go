package auth

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Bounds of a body that is read before its signature can be verified.
const (
	maxSignedBody = 4 << 20
	// signedBodyWait is as long as GitHub waits for a response.
	signedBodyWait = 10 * time.Second
)

const (
	// HubSignatureHeader holds the signature of GitHub and Gitea.
	HubSignatureHeader = "X-Hub-Signature-256"
	// gitLabSignatureHeader holds the signatures of GitLab, as the Standard Webhooks specification defines them.
	gitLabSignatureHeader = "Webhook-Signature"
	// gitLabIDHeader identifies an event of GitLab. It is signed, and stays the same when the event is sent again.
	gitLabIDHeader = "Webhook-Id"
	// signedTimeTolerance is how far the time in a signature of GitLab may be from cluster time.
	signedTimeTolerance = 5 * time.Minute
)

// ErrSignature refuses a signed call. It is the same whether the signature is wrong, the job has no secret, or there is no such job.
var ErrSignature = respond.Unauthorized(`the signature of the call is not accepted: check the job's name and namespace in the URL, ` +
	`and that the webhook has the same secret as the job's trigger "call"; GitLab's clock must also be right within five minutes`)

// hubSignatureOf returns the HMAC-SHA256 that a request claims for its body, or nil. Gitea sends both headers, but its old
// versions send only its own.
func hubSignatureOf(r *http.Request) []byte {
	text := cmp.Or(strings.TrimPrefix(r.Header.Get(HubSignatureHeader), "sha256="), r.Header.Get("X-Gitea-Signature"))
	if signature, err := hex.DecodeString(text); err == nil && len(signature) == sha256.Size {
		return signature
	}
	return nil
}

// hasValidSignature reports whether a request is signed with a secret. It also computes the signature for an empty secret,
// so that the response time does not reveal whether the job has one.
func hasValidSignature(r *http.Request, body []byte, secret string, now time.Time) bool {
	if signature := hubSignatureOf(r); signature != nil {
		return hmac.Equal(sign([]byte(secret), "", body), signature) && secret != ""
	}
	key, badKey := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	timestamp := r.Header.Get("Webhook-Timestamp")
	seconds, badTime := strconv.ParseInt(timestamp, 10, 64)
	want := []byte("v1," + base64.StdEncoding.EncodeToString(sign(key, r.Header.Get(gitLabIDHeader)+"."+timestamp+".", body)))
	matches := slices.ContainsFunc(strings.Fields(r.Header.Get(gitLabSignatureHeader)), func(got string) bool { return hmac.Equal([]byte(got), want) })
	return matches && len(key) > 0 && cmp.Or(badKey, badTime) == nil && now.Sub(time.Unix(seconds, 0)).Abs() <= signedTimeTolerance
}

// SignedEventID returns the event ID that the signature of an admitted call covers, or "". GitHub and Gitea sign only the body.
func SignedEventID(r *http.Request) string {
	if CallerOf(r).Kind != model.ActorSignature || hubSignatureOf(r) != nil {
		return ""
	}
	return r.Header.Get(gitLabIDHeader)
}

func sign(key []byte, prefix string, body []byte) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(prefix))
	mac.Write(body)
	return mac.Sum(nil)
}

// IsSigned reports whether a call has a signature in place of a credential, so that [Guard.AdmitSigned] must decide about it.
func (a *Guard) IsSigned(r *http.Request) bool {
	credential := credentialOf(r)
	hasCredential := isOwnCredential(credential) || credential != "" && a.Access.IsAdmin(credential)
	return a.Access.Required() && !hasCredential && (hubSignatureOf(r) != nil || r.Header.Get(gitLabSignatureHeader) != "")
}

// AdmitSigned admits a call whose body is signed with the secret of its job's trigger. The caller gets the rights of a
// token for that job.
func (a *Guard) AdmitSigned(w http.ResponseWriter, r *http.Request) (*http.Request, error) {
	if err := cmp.Or(a.CheckSite(r), a.Replayed(r.Context())); err != nil {
		return nil, err
	}
	transport.MarkRequest(r, false)
	body, err := a.readUnverified(w, r)
	if err != nil {
		return nil, err
	}
	job := model.JobKey{Namespace: input.Name(cmp.Or(r.URL.Query().Get("namespace"), model.DefaultNamespace)), Name: input.Name(r.PathValue("name"))}
	if !hasValidSignature(r, body, a.callKey(job), a.Clock().Time()) {
		return nil, ErrSignature
	}
	c := &Caller{Actor: model.Actor{Address: a.AddressOf(r), At: a.Clock()}}
	c.present(&model.Token{Name: "webhook:" + job.String(), Role: model.RoleCaller, Job: &job}, false)
	c.Kind = model.ActorSignature
	r = r.WithContext(context.WithValue(r.Context(), callerKey{}, c))
	r.Body = io.NopCloser(bytes.NewReader(body))
	return r, nil
}

// readUnverified reads the body of an unknown caller. A body that may be large first waits for a slot.
func (a *Guard) readUnverified(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	if r.ContentLength > maxSignedBody {
		return nil, fmt.Errorf("%w: a signed call may have at most %d bytes; a call with a token may have more", model.ErrTooLarge, maxSignedBody)
	}
	if r.ContentLength < 0 || r.ContentLength > limits.SmallBody {
		release, err := a.Limits.Unverified.Await(r.Context(), a.AddressOf(r), transport.FromNode(r), signedBodyWait)
		if err != nil {
			return nil, err
		}
		defer release()
	}
	controller := http.NewResponseController(w)
	_ = controller.SetReadDeadline(time.Now().Add(signedBodyWait)) // a request in a bundle has no connection of its own
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxSignedBody))
	if err != nil {
		return nil, decode.BodyError(err)
	}
	_ = controller.SetReadDeadline(time.Time{})
	return body, nil
}

// callKey returns the key with which calls to a job are signed, or "". The cluster's health reports a missing secret.
func (a *Guard) callKey(job model.JobKey) string {
	v := a.Store.Read()
	row := v.Job(job)
	if row == nil || row.Deleting || a.OpenSecret == nil {
		return ""
	}
	version := v.Version(job, row.Version)
	if len(version.Secrets()) == 0 {
		return ""
	}
	key, _ := a.OpenSecret(v, job.Namespace, version.Spec().CallSecret())
	return key
}
