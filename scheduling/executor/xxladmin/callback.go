package xxladmin

import (
	"context"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
)

// callBack records the results of handlers. A callback that no attempt awaits is a success with an explanation, as in
// XXL-JOB: after a failure, Java executors repeat a callback forever, and the Node.js executor exits.
func (l *Listener) callBack(ctx context.Context, apps []*model.ExecutorApp, callbacks []xxljob.Callback) (string, error) {
	if len(callbacks) > maxCallbacks {
		return "", fmt.Errorf("the request has %d callbacks, but at most %d are allowed; none was recorded", len(callbacks), maxCallbacks)
	}
	req := &Request{Callbacks: make([]fsm.Callback, len(callbacks))}
	for _, app := range apps {
		req.Apps = append(req.Apps, app.Key())
	}
	for i, c := range callbacks {
		code, text := c.Result()
		id, err := c.LogID.Int64()
		if err != nil || code == nil {
			return "", fmt.Errorf("callback %d of the request needs a logId and a handleCode; none was recorded", i+1)
		}
		message := xxljob.WithoutWrappers(xxljob.Text(text))
		req.Callbacks[i] = fsm.Callback{
			LogID: id, Code: *code, Message: model.ClipWhole(message, model.MaxHandlerMessage), Clipped: len(message) > model.MaxHandlerMessage,
		}
	}
	resp, err := l.submit(ctx, req, callbackTimeout)
	if err != nil || len(resp.Ignored) == 0 {
		return "", err
	}
	return fmt.Sprintf("rota: ignored %d of %d callbacks, such as logId %d: the attempt is unknown, has ended, or already has its result",
		len(resp.Ignored), len(callbacks), resp.Ignored[0]), nil
}
