// Package clustermark records next to a server's configuration file that the machine belongs to a cluster. The record
// is outside the data directory, so that a server whose data disk is missing does not create a second, empty cluster.
//
// The mark is a file that "rota init" and the packages create empty, and that the agent fills with the ID of its
// cluster. A configuration file without a mark is not protected.
package clustermark

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
)

// Path returns the path of the mark that belongs to a configuration file.
func Path(configFile string) string { return configFile + ".cluster" }

// Read returns the recorded ID, which is empty if the machine may create a cluster, and whether there is a mark.
// configFile is empty for an agent that has none.
func Read(configFile string) (cluster string, exists bool, err error) {
	if configFile == "" {
		return "", false, nil
	}
	data, err := os.ReadFile(Path(configFile))
	if errors.Is(err, fs.ErrNotExist) {
		return "", false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("checking whether this machine has belonged to a cluster: %w", err)
	}
	return strings.TrimSpace(string(data)), true, nil
}

// Create writes an empty mark, which allows the machine to create one cluster.
func Create(configFile string) error { return write(configFile, "") }

// Record stores the ID of a cluster in the mark. It does nothing if there is no mark.
func Record(configFile, cluster string) error {
	recorded, exists, err := Read(configFile)
	if !exists || recorded == cluster {
		return err
	}
	return write(configFile, cluster+"\n")
}

func write(configFile, text string) error {
	return atomicfile.Write(Path(configFile), []byte(text), atomicfile.Options{Perm: 0o644, OptionalDirSync: true})
}
