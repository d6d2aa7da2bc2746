// Package glossary holds the Chinese names of rota's states, reasons, kinds and concepts. The server and the web UI both
// read zh.json, and a test checks that translated sentences, including those of notifications, use its terms.
package glossary

import (
	_ "embed"
	"encoding/json"
	"maps"
	"sync"
)

//go:embed zh.json
var file []byte

// Chinese returns the translation of each term. It is safe for concurrent use; the caller must not modify the result.
var Chinese = sync.OnceValue(func() map[string]string {
	var sections map[string]map[string]string
	_ = json.Unmarshal(file, &sections) // a test checks the file
	terms := map[string]string{}
	for _, section := range sections {
		maps.Copy(terms, section)
	}
	return terms
})
