package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	versionPath = "/v1/version"
	// nodeHeader is on every response of an agent, of any version. A proxy's own responses lack it.
	nodeHeader = "X-Rota-Node"
)

// ErrOldAgent means that the agent's version is too old for this client. Such an agent would ignore filters and options
// that it does not know, so the client uses none of its responses and sends it no changes.
var ErrOldAgent = errors.New("the agent is too old")

// AllowOldAgents turns off the check that returns [ErrOldAgent], for tools that inspect an agent before its upgrade. Call
// it before any other method.
func (c *Client) AllowOldAgents() { c.accepted.Store(true) }

// checkBeforeWrite has the agent's version checked if the first request of a client is a change. The probe needs no
// credential, and does not count against the rate of a token.
func (c *Client) checkBeforeWrite(ctx context.Context, r request) error {
	if r.method == http.MethodGet || c.accepted.Load() {
		return nil
	}
	_, err := c.call(ctx, request{method: http.MethodGet, path: "/healthz", onlyTLS: r.onlyTLS, onlyLoopback: r.onlyLoopback, checked: r.checked}, nil)
	if errors.Is(err, ErrOldAgent) || errors.Is(err, ErrNoServer) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return nil // the request itself meets any other problem, and reports it
}

// checkAgent checks the version of the agent that has sent a response. If its HeaderAgentFormat is missing or too
// old, the agent is asked for its version.
func (c *Client) checkAgent(ctx context.Context, r request, response http.Header) error {
	if c.accepted.Load() || r.path == versionPath || response.Get(nodeHeader) == "" {
		return nil
	}
	if format, _ := strconv.Atoi(response.Get(HeaderAgentFormat)); format < model.MinFormat { // 0 without the header
		switch v, err := c.Version(ctx); {
		case ErrorCode(err) == CodeForbidden: // the token may only start a job, which every version does correctly
		case err != nil:
			return nil // the next response is checked again
		case v.LogFormat < model.MinFormat:
			return fmt.Errorf("%w: %s runs version %s, but this program works only with version %s or later: "+
				"use the program of the agent's version until the cluster is upgraded", ErrOldAgent, c.Addr(), v.Version, model.MinVersion)
		}
	}
	c.accepted.Store(true)
	return nil
}
