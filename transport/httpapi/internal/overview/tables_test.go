package overview

import (
	"math"
	"regexp"
	"strconv"
	"testing"
)

// TestTablesHaveContrast holds each colour against the background before it, by the formula of WCAG 2.
func TestTablesHaveContrast(t *testing.T) {
	colours := regexp.MustCompile(`--(\w+): #(\w\w)(\w\w)(\w\w);`).FindAllStringSubmatch(tablesCSS, -1)
	if len(colours) < 14 {
		t.Fatalf("only %d colours were found", len(colours))
	}
	var back float64
	for _, colour := range colours {
		light := 0.05
		for i, weight := range []float64{0.2126, 0.7152, 0.0722} {
			n, _ := strconv.ParseUint(colour[2+i], 16, 8)
			c := float64(n) / 255
			if c > 0.04045 {
				light += weight * math.Pow((c+0.055)/1.055, 2.4)
			} else {
				light += weight * c / 12.92
			}
		}
		if colour[1] == "back" {
			back = light
		} else if contrast := max(light, back) / min(light, back); contrast < 4.5 {
			t.Errorf("%s has a contrast of %.1f", colour[0], contrast)
		}
	}
}
