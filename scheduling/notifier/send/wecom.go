package send

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of the content of a message, in bytes.
const (
	wecomMarkdown = 4096
	wecomText     = 2048
)

var wecomRobot = robot{service: "WeCom", field: "errcode", errors: []robotCode{
	{code: 45009, advice: adviceRate, pause: time.Minute},
	{code: 45033, advice: adviceRate, pause: time.Minute},
	{code: 40058, content: true}, // an invalid or too long field
	{code: 44004, content: true}, // empty text
	{code: 45002, content: true}, // too long
	{code: 93000, advice: adviceURL},
}}

// wecom posts to a group robot.
func (t *try) wecom(ctx context.Context) error {
	n := t.note()
	return wecomRobot.post(ctx, t, t.url, marshal(wecomMessage(n, n.mentions(t))))
}

// wecomMessage is markdown, unless it mentions everyone or a mobile number: only a text can.
func wecomMessage(n *note, mentions []string) object {
	if !slices.Contains(mentions, model.MentionAll) && !slices.ContainsFunc(mentions, mobileNumber().MatchString) {
		tags := strings.Join(each(mentions, "", func(id string) string { return "<@" + id + ">" }), " ")
		content := n.within(wecomMarkdown, func(n *note) string { return strings.TrimSpace(n.markdown("\n") + "\n" + tags) })
		return object{"msgtype": "markdown", "markdown": object{"content": content}}
	}
	users, mobiles := []string{}, []string{}
	for _, id := range mentions {
		switch {
		case id == model.MentionAll:
			users = append(users, "@all")
		case mobileNumber().MatchString(id):
			mobiles = append(mobiles, id)
		default:
			users = append(users, id)
		}
	}
	content := n.within(wecomText, func(n *note) string { return inert(n.title) + "\n" + n.body(inert) })
	return object{"msgtype": "text", "text": object{"content": content, "mentioned_list": users, "mentioned_mobile_list": mobiles}}
}
