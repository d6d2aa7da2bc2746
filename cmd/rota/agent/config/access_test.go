package config

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

func TestCheckAccess(t *testing.T) {
	const local, public = "127.0.0.1", "192.0.2.11"
	for name, c := range map[string]struct {
		cfg            Config
		hasKey, isRoot bool
		variable, want string
	}{
		"root with a key":               {cfg: Config{Bind: local}, hasKey: true, isRoot: true, want: "--job-user rota"},
		"root server without jobs":      {cfg: Config{Bind: local, NoJobs: true}, hasKey: true, isRoot: true, want: "job_user"},
		"root worker":                   {cfg: Config{Worker: true, File: "a.hcl"}, isRoot: true, want: `add job_user = "rota" to a.hcl`},
		"root on purpose":               {cfg: Config{Bind: public, JobUser: "root"}, hasKey: true, isRoot: true},
		"root without a key":            {cfg: Config{Bind: local}, isRoot: true},
		"other user":                    {cfg: Config{Bind: public}, hasKey: true},
		"other user's worker":           {cfg: Config{Worker: true, Bind: public}},
		"open to the network":           {cfg: Config{Bind: public}, want: "--key-file none"},
		"open on all interfaces":        {cfg: Config{Bind: "::", Dev: true}, want: "no key file"},
		"a key that --dev ignores":      {cfg: Config{Bind: public, Dev: true}, variable: "/key", want: "no key file"},
		"open on purpose":               {cfg: Config{Bind: public, KeyFile: clusterkey.None}, isRoot: true},
		"open through the environment":  {cfg: Config{Bind: public}, variable: clusterkey.None},
		"open on the loopback for IPv6": {cfg: Config{Bind: "::1"}},
	} {
		t.Setenv(clusterkey.PathVariable, c.variable)
		err := c.cfg.CheckAccess(c.hasKey, c.isRoot)
		if (err != nil) != (c.want != "") || err != nil && (!errors.Is(err, ErrBadConfig) || !strings.Contains(err.Error(), c.want)) {
			t.Errorf("%s: error %v, want %q", name, err, c.want)
		}
	}
}
