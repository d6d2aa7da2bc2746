package datadir

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"net"
	"strings"
)

// Hardware returns a string that is the same after a reboot of this machine, and differs on a clone of it. It returns
// "" if the machine has nothing that is known to be unique. sys is the directory /sys.
//
// It uses the UUID of the firmware, which hypervisors change when they clone a machine, and the MAC addresses of the
// network devices. A locally administered MAC address alone is not enough, because some platforms give the same one to
// every virtual machine. /etc/machine-id is of no use: it is copied with the disk.
func Hardware(sys fs.FS) string {
	uuid, _ := fs.ReadFile(sys, "class/dmi/id/product_uuid") // only root may read it
	parts := []string{strings.TrimSpace(string(uuid))}
	unique := strings.Trim(parts[0], "0fF-") != ""
	devices, _ := fs.Glob(sys, "class/net/*/device") // the pattern is valid
	for _, device := range devices {
		text, _ := fs.ReadFile(sys, strings.TrimSuffix(device, "device")+"address")
		if mac, err := net.ParseMAC(strings.TrimSpace(string(text))); err == nil {
			parts = append(parts, mac.String())
			unique = unique || mac[0]&0x02 == 0 && strings.Trim(mac.String(), "0:") != ""
		}
	}
	if !unique {
		return ""
	}
	return fmt.Sprintf("%.12x", sha256.Sum256([]byte(strings.Join(parts, " "))))
}
