package transport

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
)

// message is a request or a response in a bundle. It is encoded as its total length, followed by length-prefixed
// strings: the body, the elements of head, and the name and value of each header. Lengths are 32-bit big-endian.
type message struct {
	// head holds the method, URI and host of a request. For a response, it holds the zero-based index of the request and
	// the HTTP status, which is 0 if the response was aborted.
	head   []string
	header http.Header
	body   []byte
}

const (
	requestHead = 3
	answerHead  = 2
	lengthBytes = 4
)

var errBadMessage = errors.New("malformed bundle")

// encode appends the encoded message to b.
func (m *message) encode(b []byte) []byte {
	start := len(b)
	b = appendText(append(b, 0, 0, 0, 0), m.body)
	for _, text := range m.head {
		b = appendText(b, text)
	}
	for name, values := range m.header {
		for _, value := range values {
			b = appendText(appendText(b, name), value)
		}
	}
	binary.BigEndian.PutUint32(b[start:], uint32(len(b)-start-lengthBytes)) //nolint:gosec // bodies and headers are bounded
	return b
}

func appendText[T string | []byte](b []byte, text T) []byte {
	return append(binary.BigEndian.AppendUint32(b, uint32(len(text))), text...) //nolint:gosec // bodies and headers are bounded
}

// readMessage reads a message of at most limit bytes, whose head has the given number of elements. It returns io.EOF
// if no message is left.
func readMessage(in *bufio.Reader, head int, limit uint32) (*message, error) {
	var length [lengthBytes]byte
	if _, err := io.ReadFull(in, length[:]); err != nil {
		return nil, err
	}
	size := binary.BigEndian.Uint32(length[:])
	if size > limit {
		return nil, fmt.Errorf("%w: a message has %d bytes, but the limit is %d", errBadMessage, size, limit)
	}
	data := make([]byte, size)
	if _, err := io.ReadFull(in, data); err != nil {
		return nil, fmt.Errorf("%w: %v", errBadMessage, err) //nolint:errorlint // a truncated message must not match io.EOF
	}
	var texts [][]byte
	for len(data) > 0 {
		if len(data) < lengthBytes || uint64(binary.BigEndian.Uint32(data)) > uint64(len(data)-lengthBytes) {
			return nil, fmt.Errorf("%w: a field extends past the end of its message", errBadMessage)
		}
		end := lengthBytes + int(binary.BigEndian.Uint32(data))
		texts, data = append(texts, data[lengthBytes:end]), data[end:]
	}
	if len(texts) <= head || (len(texts)-1-head)%2 != 0 {
		return nil, fmt.Errorf("%w: a message has an invalid number of fields (%d)", errBadMessage, len(texts))
	}
	m := &message{body: texts[0], head: make([]string, head), header: http.Header{}}
	for i := range m.head {
		m.head[i] = string(texts[1+i])
	}
	for pairs := texts[1+head:]; len(pairs) > 0; pairs = pairs[2:] {
		m.header.Add(string(pairs[0]), string(pairs[1]))
	}
	return m, nil
}
