package e2e

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// gitDelivery is a request of a Git service, and the status that it should get.
type gitDelivery struct {
	event, body string
	status      int
}

// gitService has the events of a service. Its first one is a push to main, and the only one that may be deployed.
type gitService struct {
	name       string
	headers    func(secret string, d gitDelivery) []string
	deliveries []gitDelivery
}

func hmacOf(key []byte, text string) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(text))
	return mac.Sum(nil)
}

func gitHubHeaders(secret string, d gitDelivery) []string {
	return []string{"X-GitHub-Event: " + d.event, "X-Hub-Signature-256: sha256=" + hex.EncodeToString(hmacOf([]byte(secret), d.body))}
}

func giteaHeaders(secret string, d gitDelivery) []string {
	return append(gitHubHeaders(secret, d), "X-Gitea-Event: "+d.event, "X-Gitea-Signature: "+hex.EncodeToString(hmacOf([]byte(secret), d.body)))
}

func gitLabHeaders(secret string, d gitDelivery) []string {
	key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	id, now := hex.EncodeToString(hmacOf(nil, d.body)), strconv.FormatInt(time.Now().Unix(), 10)
	return []string{
		"X-Gitlab-Event: " + d.event, "Idempotency-Key: " + id, "webhook-id: " + id, "webhook-timestamp: " + now,
		"webhook-signature: v1," + base64.StdEncoding.EncodeToString(hmacOf(key, id+"."+now+"."+d.body)),
	}
}

// gitServices returns events with the top-level fields that the services send. Nested objects are shortened.
func gitServices() []gitService {
	const hub, lab = `"repository": {"full_name": "shop/site"}, "sender": {"login": "ann"}}`, `"project": {"id": 7}, "user_username": "ann"}`
	zeros := strings.Repeat("0", 40)
	push := func(ref, before, after string) string {
		return fmt.Sprintf(`"ref": "refs/%s", "before": %q, "after": %q, "commits": [], `, ref, before, after)
	}
	return []gitService{
		{"github", gitHubHeaders, []gitDelivery{
			{"push", `{"deleted": false, ` + push("heads/main", "a0", "github") + hub, 201},
			{"ping", `{"zen": "Be brief.", "hook_id": 1, "hook": {"events": ["*"]}, ` + hub, 200},
			{"push", `{"deleted": false, ` + push("heads/fix/#12", "a0", "b1") + hub, 201},
			{"push", `{"created": true, "base_ref": "refs/heads/main", ` + push("tags/v2", zeros, "b2") + hub, 201},
			{"push", `{"deleted": true, ` + push("heads/main", "a0", zeros) + hub, 200},
			{"create", `{"ref": "v2", "ref_type": "tag", "master_branch": "main", ` + hub, 200},
			{"pull_request", `{"action": "synchronize", "number": 4, "before": "b0", "after": "b3", "pull_request": {"number": 4}, ` + hub, 200},
			{"issue_comment", `{"action": "created", "issue": {"number": 4}, "comment": {"body": "LGTM"}, ` + hub, 200},
			{"release", `{"action": "published", "release": {"tag_name": "v2"}, ` + hub, 200},
			{"workflow_dispatch", `{"ref": "refs/heads/main", "inputs": null, "workflow": "ci.yml", ` + hub, 200},
		}},
		{"gitea", giteaHeaders, []gitDelivery{
			{"push", `{"total_commits": 1, ` + push("heads/main", "a0", "gitea") + hub, 201},
			{"push", `{"total_commits": 1, ` + push("heads/main", "c1", "c1") + hub, 200}, // Test Delivery
			{"push", `{"total_commits": 0, ` + push("tags/v2", zeros, "c2") + hub, 201},
			{"delete", `{"ref": "old", "ref_type": "branch", "pusher_type": "user", ` + hub, 200},
			{"pull_request", `{"action": "synchronized", "number": 4, "commit_id": "", "pull_request": {"number": 4}, ` + hub, 200},
			{"issue_comment", `{"action": "created", "is_pull": true, "issue": {"number": 4}, "comment": {"body": "LGTM"}, ` + hub, 200},
			{"release", `{"action": "published", "release": {"tag_name": "v3"}, ` + hub, 200},
		}},
		{"gitlab", gitLabHeaders, []gitDelivery{
			{"Push Hook", `{"object_kind": "push", "event_name": "push", ` + push("heads/main", "a0", "gitlab") + lab, 201},
			{"Tag Push Hook", `{"object_kind": "tag_push", "event_name": "tag_push", ` + push("tags/v2", zeros, "d1") + lab, 201},
			{"Push Hook", `{"object_kind": "push", "checkout_sha": null, ` + push("heads/main", "a0", zeros) + lab, 200},
			{"Merge Request Hook", `{"object_kind": "merge_request", "object_attributes": {"target_branch": "main"}, ` + lab, 200},
			{"Note Hook", `{"object_kind": "note", "object_attributes": {"note": "LGTM"}, "merge_request": {"iid": 4}, ` + lab, 200},
			{"Job Hook", `{"object_kind": "build", "ref": "main", "before_sha": "a0", "sha": "d2", ` + lab, 200},
			{"Release Hook", `{"object_kind": "release", "action": "create", "tag": "v2", ` + lab, 200},
		}},
	}
}

// gitPushes follows the recipe for each Git service, through a follower. Another team has a job of the same name.
func (b *recipeBench) gitPushes() {
	b.apply("deploy-main")
	b.write(b.path("team.hcl"), b.block(`job "deploy-main"`))
	b.shell("echo whsec_b3RoZXI= | rota secret put deploy-hook --namespace team; rota apply --namespace team team.hcl")
	b.shell("rota key cert > git.pem\n" + b.block("rota secret put deploy-hook"))
	secret, follower := strings.TrimSpace(b.shell("cat hook.key")), b.c.Followers()[0].Addr(b.c)
	send := func(s gitService, d gitDelivery, namespace string) {
		b.t.Helper()
		b.write(b.path("event.json"), d.body)
		b.write(b.path("event.headers"), strings.Join(s.headers(secret, d), "\n"))
		got := b.shell(fmt.Sprintf(`curl -sS --cacert git.pem -w '%%{http_code}' -H @event.headers --json @event.json 'https://%s/v1/jobs/deploy-main/call?namespace=%s'`,
			strings.TrimPrefix(follower, "http://"), namespace))
		if !strings.HasSuffix(got, strconv.Itoa(d.status)) {
			b.t.Errorf("%s, %s %s: want status %d, got %s", s.name, d.event, d.body, d.status, got)
		}
	}
	for _, s := range gitServices() {
		for _, d := range s.deliveries {
			send(s, d, "default")
		}
	}
	for _, s := range gitServices() {
		push := s.deliveries[0]
		send(s, gitDelivery{push.event, push.body, 200}, "default")
		send(s, gitDelivery{push.event, push.body, 401}, "team")
	}
	for _, run := range b.runs("deploy-main") {
		awaitSuccess(b.t, b.c, run.ID)
	}
	if got := b.shell("cat deploy-site.args"); got != "github\ngitea\ngitlab\n" {
		b.t.Errorf("the deployed commits are %q", got)
	}
	b.awaitText("has already started run", "why", "deploy-main")
	b.awaitText("its signature is not valid", "why", "deploy-main", "--namespace", "team")
}
