package send

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Schema is the version of the message. A field may be added without a new one.
const Schema = 1

// Message is what a receiver gets, as JSON.
type Message struct {
	Schema int `json:"schema"`
	model.Event
	OutputTail string `json:"output_tail,omitempty"`
	// Link is the path within the API of any node under which there is more.
	Link string `json:"link"`
}

// Encode returns the message of an event.
func Encode(e *model.Event) ([]byte, error) {
	body, err := json.Marshal(messageOf(e))
	if err != nil {
		return nil, fmt.Errorf("encoding event %s: %w", e.ID, err)
	}
	return body, nil
}

func messageOf(e *model.Event) Message {
	return Message{Schema: Schema, Event: *e, OutputTail: strings.ToValidUTF8(string(e.Tail), "\uFFFD"), Link: linkOf(e)}
}

// Bounds of the events in a GroupMessage. With the first message they fit into one variable of a command.
const (
	maxEvents      = 100
	maxEventsBytes = 64 << 10
)

// GroupMessage is what a receiver gets for more than one event: the message of the first, and more.
type GroupMessage struct {
	Message
	// GroupID is the same for two tries only if they stand for the same events.
	GroupID string `json:"group_id"`
	// Summary is a line for people.
	Summary string `json:"summary"`
	// Events are the first 100 at most, without output_tail. EventCount counts all, with their repeats.
	Events     []GroupEvent `json:"events"`
	EventCount int          `json:"event_count"`
	// Omitted counts the notifications that were dropped before these.
	Omitted int `json:"omitted,omitempty"`
}

// GroupEvent is an event of a group.
type GroupEvent struct {
	model.Event
	// Repeats counts the earlier events of the same job and name that it stands for too.
	Repeats int `json:"repeats,omitempty"`
}

// message returns a Message or a GroupMessage, encoded.
func (b *Batch) message() ([]byte, error) {
	first := &b.Items[0].Event
	if b.count() == 1 && b.Omitted == 0 {
		return Encode(first)
	}
	m := GroupMessage{Message: messageOf(first), GroupID: b.id(), Summary: b.note().title, EventCount: b.count(), Omitted: b.Omitted}
	size := 0
	for _, n := range b.Items[:min(len(b.Items), maxEvents)] {
		e := GroupEvent{n.Event, n.Repeats}
		if size += len(marshal(e)); size > maxEventsBytes {
			break
		}
		m.Events = append(m.Events, e)
	}
	return marshal(m), nil
}

func linkOf(e *model.Event) string {
	if e.Problem != nil {
		return "/v1/health"
	}
	if e.Job == "" {
		return "/v1/nodes"
	}
	if e.RunID != "" {
		return "/v1/runs/" + url.PathEscape(e.RunID)
	}
	return "/v1/jobs/" + url.PathEscape(e.Job) + "/fires?namespace=" + url.QueryEscape(e.Namespace)
}
