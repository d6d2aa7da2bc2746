package datadir

import (
	"testing"
	"testing/fstest"
)

func TestHardware(t *testing.T) {
	machine := func(uuid, mac string) string {
		return Hardware(fstest.MapFS{
			"class/dmi/id/product_uuid": {Data: []byte(uuid + "\n")},
			"class/net/eth0/device":     {},
			"class/net/eth0/address":    {Data: []byte(mac + "\n")},
			"class/net/veth7/address":   {Data: []byte("00:00:5e:00:53:07\n")},
		})
	}
	const uuid, local, global = "6f1d0a9b-e2c7-4d55-8a10-3c9e7b21f004", "52:54:00:12:34:56", "00:00:5e:00:53:01"
	seen := map[string]bool{"": true}
	for _, id := range []string{machine(uuid, local), machine(uuid, global), machine("", global), machine("7"+uuid[1:], local)} {
		if seen[id] {
			t.Errorf("%q is empty, or the same for two machines", id)
		}
		seen[id] = true
	}
	for _, id := range []string{machine("", local), machine("00000000-0000-0000-0000-000000000000", "00:00:00:00:00:00"), Hardware(fstest.MapFS{})} {
		if id != "" {
			t.Errorf("a machine with nothing unique is identified as %q", id)
		}
	}
}
