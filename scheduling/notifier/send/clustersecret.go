package send

import (
	"fmt"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
)

// open returns a notification with the secrets of the cluster that its block refers to, and their values,
// which no error may show.
func (s *Sender) open(n *model.Notification) (opened *model.Notification, values []string, err error) {
	target, err := n.Target.ExpandSecrets(func(name string) (string, error) {
		value, err := s.cfg.Secret(n.Namespace, name)
		values = append(values, value)
		return value, err
	})
	if err != nil || len(values) == 0 {
		return n, nil, err
	}
	if target.URL != n.Target.URL {
		u, err := url.Parse(target.URL)
		if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
			return nil, nil, fmt.Errorf("the url %s is not valid after its secrets are inserted: use a form such as https://host/path", n.Target.URL)
		}
		values = append(values, mask.New(values).URLParts(target.URL)...)
		values = append(values, u.RequestURI(), u.Path)
		if target.To() != n.Target.To() {
			values = append(values, u.Hostname())
		}
	}
	out := *n
	out.Target = target
	return &out, values, nil
}
