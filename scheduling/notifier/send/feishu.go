package send

import (
	"context"
	"strconv"
	"strings"
	"time"
)

// feishuBytes bounds the body of a request. Feishu refuses more than 20 KB.
const feishuBytes = 12_000

var feishuRobot = robot{service: "Feishu", field: "code", oldField: "StatusCode", errors: []robotCode{
	{code: 11232, advice: adviceRate, pause: time.Minute},
	{code: 9499, containing: "too many request", advice: adviceRate, pause: time.Minute},
	{code: 9499, content: true},   // a malformed or too large request
	{code: 11246, content: true},  // an invalid card, also for a mention of an unknown user
	{code: 19036, content: true},  // too large
	{code: 230022, content: true}, // sensitive content
	{code: 230099, content: true}, // the card could not be created
	{code: 19001, advice: adviceURL},
	{code: 19021, advice: adviceSign},
	{code: 19022, advice: adviceAddress},
	{code: 19024, advice: adviceKeyword},
}}

// feishu posts to a custom bot of Feishu or Lark.
func (t *try) feishu(ctx context.Context) error {
	message := feishuCard
	if t.spec.Plain {
		message = feishuText
	}
	var timestamp, signature string
	if secret := t.spec.Secret.Reveal(); secret != "" {
		timestamp = strconv.FormatInt(t.now.Unix(), 10)
		signature = base64MAC(timestamp+"\n"+secret, "")
		t.conceal(signature) // it is good for an hour, and for any message
	}
	body := t.note().within(feishuBytes, func(n *note) string {
		mentions := n.mentions(t)
		if t.withoutDetails() {
			mentions = nil // one unknown user makes the whole card invalid
		}
		m := message(n, mentions)
		if signature != "" {
			m["timestamp"], m["sign"] = timestamp, signature
		}
		return string(marshal(m))
	})
	return feishuRobot.post(ctx, t, t.url, []byte(body))
}

func feishuText(n *note, mentions []string) object {
	text := inert(n.title) + "\n" + n.body(inert)
	if len(mentions) > 0 {
		text += "\n" + strings.Join(each(mentions, "", func(id string) string { return `<at user_id="` + id + `">` + id + `</at>` }), " ")
	}
	return object{"msg_type": "text", "content": object{"text": text}}
}

func feishuCard(n *note, mentions []string) object {
	plain := func(text string) object { return object{"tag": "plain_text", "content": text} }
	elements := []object{}
	for _, lines := range [][]string{n.lines(), n.output} {
		if len(lines) > 0 {
			elements = append(elements, object{"tag": "div", "text": plain(strings.Join(each(lines, "", inert), "\n"))})
		}
	}
	if len(mentions) > 0 {
		tags := each(mentions, "", func(id string) string { return "<at id=" + id + "></at>" })
		elements = append(elements, object{"tag": "div", "text": object{"tag": "lark_md", "content": strings.Join(tags, " ")}})
	}
	if n.link != "" {
		button := object{"tag": "button", "type": "default", "text": plain(n.tr(linkText)), "url": n.link}
		elements = append(elements, object{"tag": "action", "actions": []object{button}})
	}
	colour := "green"
	if n.bad {
		colour = "red"
	}
	return object{"msg_type": "interactive", "card": object{"header": object{"title": plain(inert(n.title)), "template": colour}, "elements": elements}}
}
