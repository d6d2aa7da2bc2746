package agent

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport"
)

// dialBack answers a machine that wants to know whether this node can connect to it.
func (s *nodeService) dialBack() http.HandlerFunc {
	dialer := transport.NewBackDialer(s.dial)
	return func(w http.ResponseWriter, r *http.Request) {
		var q transport.DialBack
		r.Body = http.MaxBytesReader(w, r.Body, maxDialBackBody)
		answerJSON(w, r, &q, func() (any, error) {
			answer, err := dialer.Try(r.Context(), r.RemoteAddr, q)
			if errors.Is(err, transport.ErrDialBack) {
				err = fmt.Errorf("%w: %w", model.ErrInvalid, err)
			}
			answer.Node, answer.Zones = s.self.Name, cron.ZonesInUse()
			return answer, err
		})
	}
}

const maxDialBackBody = 4 << 10
