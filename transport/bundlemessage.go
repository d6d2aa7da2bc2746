package transport

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
)

// message is a request or an answer in a bundle. On the wire it is its length and then texts, each behind its own
// length: the body, the head, and name and value of each header. Lengths are four bytes, the highest first.
type message struct {
	// head is method, URI and host of a request. Of an answer it is the number of its request, from 0, and
	// the status: 0 if the answer was broken off.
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

// encode appends the message.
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
	return append(binary.BigEndian.AppendUint32(b, uint32(len(text))), text...) //nolint:gosec // as above
}

// readMessage reads a message of at most limit bytes whose head has so many texts. The error is io.EOF if there is none.
func readMessage(in *bufio.Reader, head int, limit uint32) (*message, error) {
	var length [lengthBytes]byte
	if _, err := io.ReadFull(in, length[:]); err != nil {
		return nil, err
	}
	size := binary.BigEndian.Uint32(length[:])
	if size > limit {
		return nil, fmt.Errorf("%w: a message of %d bytes, at most %d", errBadMessage, size, limit)
	}
	data := make([]byte, size)
	if _, err := io.ReadFull(in, data); err != nil {
		return nil, fmt.Errorf("%w: %v", errBadMessage, err) //nolint:errorlint // an end here is no io.EOF
	}
	var texts [][]byte
	for len(data) > 0 {
		if len(data) < lengthBytes || uint64(binary.BigEndian.Uint32(data)) > uint64(len(data)-lengthBytes) {
			return nil, fmt.Errorf("%w: a text ends behind its message", errBadMessage)
		}
		end := lengthBytes + int(binary.BigEndian.Uint32(data))
		texts, data = append(texts, data[lengthBytes:end]), data[end:]
	}
	if len(texts) <= head || (len(texts)-1-head)%2 != 0 {
		return nil, fmt.Errorf("%w: a message of %d texts", errBadMessage, len(texts))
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
