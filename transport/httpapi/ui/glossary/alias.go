// Package glossary keeps the released import path of the Chinese glossary.
//
// Deprecated: Use package github.com/rota-scheduler/rota/transport/api/glossary.
package glossary

import "github.com/rota-scheduler/rota/transport/api/glossary"

// Chinese is [glossary.Chinese].
var Chinese = glossary.Chinese
