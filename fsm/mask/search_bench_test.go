package mask

import (
	"crypto/rand"
	"fmt"
	"testing"
)

// BenchmarkStream measures the search alone, for pieces of the size of a pipe's buffer.
func BenchmarkStream(b *testing.B) {
	var text []byte
	for i := 0; len(text) < 64<<10; i++ {
		text = fmt.Appendf(text, "2026-03-01T10:%02d:00Z INFO copied row %d of table orders to %s\n", i%60, i, rand.Text())
	}
	for _, length := range []int{4, 6, 8, 12, 20} {
		b.Run(fmt.Sprintf("three secrets of %d bytes", length), func(b *testing.B) {
			stream := New([]string{rand.Text()[:length], rand.Text()[:length], rand.Text()[:length]}).Stream()
			b.SetBytes(int64(len(text)))
			for b.Loop() {
				stream.Write(text, func([]byte) {})
			}
		})
	}
}
