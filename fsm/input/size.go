package input

import (
	"strconv"
	"strings"

	"github.com/dustin/go-humanize"
)

// sizeUnits are in the order in which a suffix is looked for: B ends all of them.
var sizeUnits = []struct {
	suffix string
	bytes  int64
}{
	{"KiB", 1 << 10}, {"MiB", 1 << 20}, {"GiB", 1 << 30},
	{"KB", 1e3}, {"MB", 1e6}, {"GB", 1e9}, {"B", 1},
}

// Size reads a number of bytes with its unit, such as "10MiB". It returns false for what is
// no size. One that does not fit in an int64 comes out as -1, which no limit allows.
func Size(s string) (bytes int64, ok bool) {
	for _, u := range sizeUnits {
		digits, found := strings.CutSuffix(s, u.suffix)
		if !found {
			continue
		}
		if digits == "" || strings.Trim(digits, "0123456789") != "" {
			return 0, false
		}
		n, err := strconv.ParseInt(digits, 10, 64)
		if err != nil || n > (1<<62)/u.bytes {
			return -1, true
		}
		return n * u.bytes, true
	}
	return 0, false
}

// FormatSize returns a size exactly, in the form that [Size] reads and in the largest binary unit that divides it.
func FormatSize(bytes int64) string {
	units := []string{"B", "KiB", "MiB", "GiB"}
	for len(units) > 1 && bytes != 0 && bytes%1024 == 0 {
		bytes, units = bytes/1024, units[1:]
	}
	return strconv.FormatInt(bytes, 10) + units[0]
}

// RoundedSize returns a size for a message, such as "1.5 GiB" or "16 MiB".
func RoundedSize(bytes int64) string { return humanize.IBytes(uint64(max(bytes, 0))) }
