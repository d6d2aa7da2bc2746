package doctor

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// checkCertificates has a finding for each certificate file that the settings name. An invalid certificate is only a
// warning, because the agent starts and runs jobs with it.
func checkCertificates(_ context.Context, m *machine) []Finding {
	var found []Finding
	for _, c := range m.cfg.Certificates() {
		if err := c.Check(model.At(time.Now())); err != nil {
			found = append(found, warn("replace "+c.Subject+", then systemctl reload rota", "%s: %v", c.Subject, err))
		} else {
			found = append(found, ok("%s is valid until %s", c.Subject, c.Until.Seconds()))
		}
	}
	if len(found) == 0 {
		return []Finding{ok("the settings name no certificate files")}
	}
	return found
}
