package mask

import (
	"encoding/json"
	"strings"
)

// Derived returns those of the values that must be masked as well, because they were computed from a text with
// secrets. A value is exempt if the masked text shows it anyway.
func (s *Set) Derived(text string, values ...string) (secrets []string) {
	shown := s.Text(text)
	if shown == text {
		return nil
	}
	for _, value := range values {
		if len(value) >= MinLength && !strings.Contains(shown, s.Text(value)) {
			secrets = append(secrets, value)
		}
	}
	return secrets
}

// Limits of Fields. Shorter strings are mostly ordinary words, such as "Bearer".
const (
	minFieldLength = 8
	maxFields      = 256
)

// Fields returns the first string values of a JSON text that are long enough to be credentials. It returns nil for
// other texts.
func Fields(text string) (fields []string) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	for len(fields) < maxFields {
		token, err := decoder.Token()
		if err != nil {
			break
		}
		isKey := strings.HasPrefix(strings.TrimLeft(text[decoder.InputOffset():], " \t\r\n"), ":")
		if value, ok := token.(string); ok && !isKey && len(value) >= minFieldLength {
			fields = append(fields, value)
		}
	}
	return fields
}
