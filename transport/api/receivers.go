package api

import (
	"context"
	"net/http"
	"net/url"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Receiver is a receiver of alerts, without its secrets, and the status of the deliveries to it.
type Receiver struct {
	// Spec is the definition of the receiver. Secrets are replaced by "(redacted)", and on names every event that it gets.
	Spec model.ReceiverSpec `json:"spec"`
	// To is the destination of the messages: the scheme and host of the URL, the mail server, or the command.
	To string `json:"to"`
	// Accepts lists the events that a receiver of this kind can get. It is omitted if the kind accepts all events.
	Accepts []string `json:"accepts,omitempty"`
	model.ReceiverStatus
}

// ReceiverTest is the result of sending a test message to a receiver.
type ReceiverTest struct {
	// Namespace is the namespace of the receiver.
	Namespace string `json:"namespace"`
	// Name is the name of the receiver.
	Name string `json:"name"`
	// Kind is the kind of the receiver, such as slack or email.
	Kind string `json:"kind"`
	// To is the destination of the message: the scheme and host of the URL, the mail server, or the command.
	To string `json:"to"`
	// Node is the name of the node that sent the message, which is the leader.
	Node string `json:"node"`
	// Delivered is true if the destination accepted the message.
	Delivered bool `json:"delivered"`
	// Error explains why the message was not delivered.
	Error string `json:"error,omitempty"`
}

// ReceiverRevision is the definition of a receiver while it is being edited.
type ReceiverRevision struct {
	// Spec is the whole definition of the receiver. "(redacted)" stands for the stored value of a secret.
	Spec model.ReceiverSpec `json:"spec"`
	// Revision identifies the stored definition on which the edit is based. The edit fails with a conflict if that
	// definition has changed since.
	Revision string `json:"revision"`
}

func receiverPath(name string) string { return "/v1/receivers/" + url.PathEscape(name) }

// Receivers lists the receivers of a namespace, or of [AllNamespaces]. The heartbeat is listed as a receiver of the
// default namespace.
func (c *Client) Receivers(ctx context.Context, namespace string, page Page, opt Read) (List[Receiver], error) {
	return readList[Receiver](ctx, c, "/v1/receivers", queryOf("namespace", namespace), page, opt)
}

// DeleteReceiver removes a receiver and its pending notifications. It fails with CodeConflict if jobs refer to the
// receiver.
func (c *Client) DeleteReceiver(ctx context.Context, namespace, name string) error {
	return c.exec(ctx, request{method: http.MethodDelete, path: receiverPath(name), query: queryOf("namespace", namespace)})
}

// TestReceiver makes the leader send a test message. A failed delivery is reported in the result and is not returned as
// an error.
func (c *Client) TestReceiver(ctx context.Context, namespace, name string) (ReceiverTest, error) {
	return writeJSON[ReceiverTest](ctx, c, request{
		method: http.MethodPost, path: receiverPath(name) + "/test", query: queryOf("namespace", namespace), wait: time.Duration(model.MaxNotifyTimeout),
	}, Empty{})
}

// ReceiverRevision returns the definition of a receiver, for [Client.EditReceiver].
func (c *Client) ReceiverRevision(ctx context.Context, key model.JobKey) (ReceiverRevision, error) {
	return readOne[ReceiverRevision](ctx, c, receiverPath(key.Name), jobQuery(key), Read{})
}

// EditReceiver changes a receiver and keeps the secrets that are masked in the edit. It fails with CodeConflict if the
// revision is outdated.
func (c *Client) EditReceiver(ctx context.Context, edit ReceiverRevision) (model.ReceiverResult, error) {
	return writeJSON[model.ReceiverResult](ctx, c, request{method: http.MethodPut, path: receiverPath(edit.Spec.Name), query: jobQuery(edit.Spec.Key())}, edit)
}
