package send

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	slackHeader = 150 // characters
	// slackBytes is ours. Slack refuses blocks of about 13,000 characters in all.
	slackBytes = 8 << 10
)

// slackContentErrors are the responses that are about one message. Others with the status 400 are about the webhook.
var slackContentErrors = []string{"invalid_payload", "invalid_blocks", "invalid_blocks_format", "no_text", "msg_too_long", "msg_blocks_too_long"}

var slackEscaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")

// slack posts to an incoming webhook.
func (t *try) slack(ctx context.Context) error {
	body := t.note().within(slackBytes, func(n *note) string { return string(marshal(slackMessage(n, n.mentions(t)))) })
	a, err := t.post(ctx, t.url, jsonType, []byte(body))
	switch {
	case err != nil:
		return err
	case a.status == http.StatusOK && a.text() == "ok":
		return nil
	case a.status == http.StatusTooManyRequests:
		return a.refusal("Slack takes one message a second: raise group_for", time.Second)
	case a.status == http.StatusBadRequest && slices.Contains(slackContentErrors, a.text()):
		return a.refusedContent(adviceContent)
	case a.status == http.StatusForbidden, a.status == http.StatusNotFound, a.status == http.StatusGone:
		return a.refusal("the webhook or its channel is gone or restricted: make a new webhook in Slack, and set url", 0)
	}
	return a.unexpected("Slack")
}

// slackMessage has users' text in elements of rich text, which Slack does not parse.
func slackMessage(n *note, mentions []string) object {
	title := inert(n.title)
	header := title
	if runes := []rune(title); len(runes) > slackHeader {
		header = string(runes[:slackHeader-1]) + "…"
	}
	blocks := []object{{"type": "header", "text": object{"type": "plain_text", "text": header, "emoji": false}}}
	var rich []object
	add := func(kind string, lines []string) {
		if len(lines) > 0 {
			rich = append(rich, object{"type": kind, "elements": []object{{"type": "text", "text": strings.Join(lines, "\n")}}})
		}
	}
	add("rich_text_section", n.lines())
	add("rich_text_preformatted", n.output)
	if len(rich) > 0 {
		blocks = append(blocks, object{"type": "rich_text", "elements": rich})
	}
	last := each(mentions, "", slackMention)
	if n.link != "" {
		last = append(last, "<"+slackEscaper.Replace(n.link)+"|"+n.tr(linkText)+">")
	}
	if len(last) > 0 {
		blocks = append(blocks, object{"type": "section", "text": object{"type": "mrkdwn", "text": strings.Join(last, " "), "verbatim": true}})
	}
	return object{"text": slackEscaper.Replace(title), "blocks": blocks, "unfurl_links": false}
}

func slackMention(id string) string {
	switch {
	case id == model.MentionAll:
		return "<!channel>"
	case id == "here":
		return "<!here>"
	case strings.HasPrefix(id, "S"): // a user group
		return "<!subteam^" + id + ">"
	}
	return "<@" + id + ">"
}
