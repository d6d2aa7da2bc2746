package jobspec

import (
	"fmt"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclwrite"
)

// Format returns a job file in HCL's canonical layout, with standard indentation, spacing and aligned equals signs. It
// checks only the syntax, and returns diagnostics if the file does not parse.
func Format(src Source) (formatted []byte, diags hcl.Diagnostics) {
	defer func() {
		if fault := recover(); fault != nil { // a fault in the HCL library
			formatted, diags = nil, unformattable(src, fmt.Sprintf("Formatting this file failed inside the HCL library: %v.", fault))
		}
	}()
	if isJSON(src) {
		return nil, unformattable(src, "This file is JSON, which cannot be formatted: do not pass it to this command.")
	}
	if _, diags = Parse(src); diags.HasErrors() {
		return nil, diags
	}
	formatted = hclwrite.Format(src.Bytes)
	// The file will be overwritten: make sure that it still reads.
	if _, after := wholeOf(Source{Name: src.Name, Bytes: formatted}).parseSyntax(longStringPieces); after.HasErrors() {
		return nil, unformattable(src, "Formatting would make this file invalid, so it was not changed.")
	}
	return formatted, diags
}

func unformattable(src Source, detail string) hcl.Diagnostics {
	return hcl.Diagnostics{{
		Severity: hcl.DiagError, Summary: "File not formatted", Detail: detail, Subject: fileStart(src).Ptr(),
	}}
}
