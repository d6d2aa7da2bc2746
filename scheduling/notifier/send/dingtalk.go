package send

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// dingtalkBytes bounds the body of a request. DingTalk refuses more than 20,000.
const dingtalkBytes = 12_000

var dingtalkRobot = robot{service: "DingTalk", field: "errcode", errors: []robotCode{
	{code: 410100, advice: adviceRate, pause: maxBusy},
	{code: 130101, advice: adviceRate, pause: maxBusy}, // its earlier number
	{code: 660026, advice: adviceRate, pause: maxBusy},
	{code: 90030, advice: "the quota of calls is used up: raise group_for, or the quota in DingTalk", pause: maxBusy},
	{code: 430101, content: true}, // an unsafe link
	{code: 430102, content: true}, // unsuitable text
	{code: 430103, content: true}, // an unsuitable image
	{code: 430104, content: true}, // other unsuitable content
	{code: 460101, content: true}, // too long
	{code: 310000, containing: "keywords", advice: adviceKeyword},
	{code: 310000, containing: "whitelist", advice: adviceAddress},
	{code: 310000, containing: "sign", advice: adviceSign},
	{code: 310000, containing: "timestamp", advice: adviceSign},
	{code: 310000, advice: `check the robot's security settings: secret, the keyword "rota", allowed addresses`},
	{code: 300005, advice: adviceURL},
	{code: 400013, advice: adviceURL},
	{code: 400101, advice: adviceURL},
	{code: 400102, advice: adviceURL},
	{code: 400106, advice: adviceURL},
}}

// mobileNumber is one of mainland China, or any with its country code. IDs of users may be digits too.
var mobileNumber = lazyregexp.New(`^(1\d{10}|\+[\d-]+)$`)

// dingtalk posts to a custom robot.
func (t *try) dingtalk(ctx context.Context) error {
	to := *t.url
	if secret := t.spec.Secret.Reveal(); secret != "" {
		timestamp := strconv.FormatInt(t.now.UnixMilli(), 10)
		signature := base64MAC(secret, timestamp+"\n"+secret)
		t.conceal(signature) // it is good for an hour, and for any message
		query := to.Query()
		query.Set("timestamp", timestamp)
		query.Set("sign", signature)
		to.RawQuery = query.Encode()
	}
	body := t.note().within(dingtalkBytes, func(n *note) string { return string(marshal(dingtalkMessage(n, n.mentions(t)))) })
	return dingtalkRobot.post(ctx, t, &to, []byte(body))
}

func dingtalkMessage(n *note, mentions []string) object {
	all, mobiles, users := false, []string{}, []string{}
	var named []string // a mention counts only if the text has it too
	for _, id := range mentions {
		switch {
		case id == model.MentionAll:
			all = true
			continue
		case mobileNumber().MatchString(id):
			mobiles = append(mobiles, id)
		default:
			users = append(users, id)
		}
		named = append(named, "@"+id)
	}
	text := n.markdown("  \n")
	if len(named) > 0 {
		text += "\n\n" + strings.Join(named, " ")
	}
	return object{
		"msgtype": "markdown", "markdown": object{"title": inert(n.title), "text": text},
		"at": object{"isAtAll": all, "atMobiles": mobiles, "atUserIds": users},
	}
}

func base64MAC(key, message string) string {
	mac := hmac.New(sha256.New, []byte(key))
	mac.Write([]byte(message))
	return base64.StdEncoding.EncodeToString(mac.Sum(nil))
}
