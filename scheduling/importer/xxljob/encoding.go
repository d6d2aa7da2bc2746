package xxljob

import (
	"errors"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// declaredEncoding matches the statement with which a dump names its encoding.
var declaredEncoding = lazyregexp.New(`(?i)\bSET (?:NAMES|client_encoding =) '?(\w+)`)

var errEncoding = errors.New("the file is not in UTF-8, GBK or Big5, and does not name its encoding: convert it to UTF-8, for example with iconv")

// toUTF8 converts a file to UTF-8. If the file does not name its encoding, guessed is the encoding that was assumed.
// The conversion must come before parsing, because the second byte of a Chinese character can look like a backslash.
func toUTF8(text string) (converted, guessed string, err error) {
	if utf8.ValidString(text) {
		return text, "", nil
	}
	if m := declaredEncoding().FindStringSubmatch(text); m != nil {
		name := strings.ToLower(m[1])
		if strings.HasPrefix(name, "utf8") && isMostlyUTF8(text) {
			return text, "", nil // other tables have binary columns
		}
		if converted, ok := convertFrom(encodingNamed(name), text); ok {
			return converted, "", nil
		}
	}
	// Nearly all characters of a Chinese text are in the part of its encoding that holds the common characters.
	if converted, ok := convertFrom(simplifiedchinese.GB18030, text); ok && mostPairs(text, 0xF7, 0xA1) {
		return converted, "GBK", nil
	}
	if converted, ok := convertFrom(traditionalchinese.Big5, text); ok && mostPairs(text, 0xC6, 0x40) {
		return converted, "Big5", nil
	}
	return "", "", errEncoding
}

// isMostlyUTF8 distinguishes UTF-8 with some binary data from a file that an editor has saved in another encoding.
func isMostlyUTF8(text string) bool {
	valid, invalid := 0, 0
	for line := range strings.Lines(text) {
		if !utf8.ValidString(line) {
			invalid++
		} else if utf8.RuneCountInString(line) < len(line) {
			valid++
		}
	}
	return valid >= invalid
}

// encodingNamed returns the encoding that MySQL or PostgreSQL calls by a name, or nil.
func encodingNamed(name string) encoding.Encoding {
	switch name {
	case "gbk", "gb2312", "euc_cn":
		return simplifiedchinese.GB18030
	case "win1252":
		return charmap.Windows1252
	}
	found, _ := htmlindex.Get(strings.ReplaceAll(name, "_", "-")) // nil for an unknown name
	return found
}

func convertFrom(from encoding.Encoding, text string) (string, bool) {
	if from == nil {
		return "", false
	}
	converted, err := from.NewDecoder().String(text)
	return converted, err == nil && !strings.ContainsRune(converted, utf8.RuneError)
}

// mostPairs reports whether four in five double-byte characters have a first byte from 0xA1 to maxFirst and a second
// byte of at least minSecond.
func mostPairs(text string, maxFirst, minSecond byte) bool {
	common, all := 0, 0
	for i := 0; i+1 < len(text); i++ {
		if first := text[i]; first >= utf8.RuneSelf {
			if all, i = all+1, i+1; first >= 0xA1 && first <= maxFirst && text[i] >= minSecond {
				common++
			}
		}
	}
	return 5*common >= 4*all
}
