package config

import (
	"fmt"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// CheckAccess refuses settings that expose the cluster or the machine only because something was left out. hasKey reports
// whether [Config.Keys] has found a key, and isRoot whether the agent runs as root. before-install.sh in cmd/rota/dist makes
// the same decision for the package.
func (c *Config) CheckAccess(hasKey, isRoot bool) error {
	if isRoot && c.JobUser == "" && (hasKey || c.Worker) {
		return fmt.Errorf("%w: job_user is not set, so tasks that name no user would run as root, and could read this node's keys: "+
			`%s ("useradd --system --create-home rota" creates that user), or name root instead if you intend that`,
			ErrBadConfig, c.howToSet(`job_user = "rota"`, "--job-user rota"))
	}
	path, isNamed := clusterkey.Path(c.KeyFile)
	if isOpenOnPurpose := isNamed && path == ""; !hasKey && !isOpenOnPurpose && !c.Worker && !c.Loopback() {
		return fmt.Errorf("%w: there is no key file, so anyone who can reach %s could run programs on this machine: "+
			`copy the cluster's key to %s, or create the first one with "rota keygen"; to run an open cluster, %s`,
			ErrBadConfig, c.Bind, clusterkey.DefaultPath, c.howToSet(`key_file = "none"`, "--key-file none"))
	}
	return nil
}

// howToSet tells the user to add a setting to the configuration file, or a flag if there is no file.
func (c *Config) howToSet(setting, flag string) string {
	if c.File == "" {
		return "add " + flag
	}
	return fmt.Sprintf("add %s to %s", setting, c.File)
}
