package send

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

// robot describes the answers of DingTalk, Feishu or WeCom, which have a code in their body, also with the status 200.
type robot struct {
	service string
	// field is the name of the code. 0 means success.
	field string
	// oldField is the name that older servers use instead, if any.
	oldField string
	errors   []robotCode
}

// robotCode is an error of a robot, and what to do about it.
type robotCode struct {
	code int64
	// containing tells errors apart that share a code.
	containing string
	advice     string
	pause      time.Duration
	// content is true if the robot rejects this message, and not the sender.
	content bool
}

// Advice that several robots share.
const (
	adviceURL     = "the robot is unknown or disabled: copy its address from the chat into url"
	adviceSign    = "set secret to the robot's signing secret, and check the clock of the leading node"
	adviceKeyword = `add the keyword "rota" to the robot's security settings`
	adviceAddress = "allow the address of every node that may lead in the robot's security settings"
	adviceContent = "the chat does not accept this content; if that happens often, set no_output"
	adviceRate    = "too many messages: raise group_for, and share the robot with no other sender"
)

// post sends a message, and returns nil if the robot confirms it.
func (r *robot) post(ctx context.Context, t *try, to *url.URL, message []byte) error {
	a, err := t.post(ctx, to, jsonType, message)
	if err != nil {
		return err
	}
	var said map[string]json.RawMessage
	_ = json.Unmarshal(a.body, &said) // then there is no code
	value := said[r.field]
	if value == nil && r.oldField != "" {
		value = said[r.oldField]
	}
	code, err := strconv.ParseInt(strings.Trim(string(value), `"`), 10, 64)
	switch {
	case err != nil, code == 0 && a.status != http.StatusOK:
		return a.unexpected(r.service)
	case code == 0:
		return nil
	}
	known := r.lookUp(code, a)
	switch {
	case known == nil:
		return a.refusal("look up this "+r.field+" in the documentation of "+r.service, 0)
	case known.content && a.isOverloaded():
		return a.refusal("", 0)
	case known.content:
		return a.refusedContent(adviceContent)
	}
	err = a.refusal(known.advice, known.pause)
	if suspect, ok := errors.AsType[suspectError](err); ok {
		return suspect.error // the code explains the failure
	}
	return err
}

// lookUp returns the description of an error code, or nil.
func (r *robot) lookUp(code int64, a *answer) *robotCode {
	for i, known := range r.errors {
		if known.code == code && strings.Contains(strings.ToLower(a.text()), known.containing) {
			return &r.errors[i]
		}
	}
	return nil
}
