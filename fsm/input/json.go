package input

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
)

// strict decodes like encoding/json, but refuses what that package would drop or change, and reports where errors are.
var strict = jsonv2.JoinOptions(json.DefaultOptionsV1(), json.ReportErrorsWithLegacySemantics(false),
	jsonv2.RejectUnknownMembers(true), jsontext.AllowDuplicateNames(false), jsontext.AllowInvalidUTF8(false))

// JSON decodes a text that holds one JSON value. It refuses unknown fields, repeated keys, and halves of surrogate pairs.
// Its error is an *Error that names the field, or wraps [ErrTooManyValues].
func JSON(text []byte, into any) error {
	text, err := Text(text)
	if err != nil {
		return err
	}
	if err := CheckJSONSize(text, into); err != nil {
		return err
	}
	if !json.Valid(text) { // such a text has not been weighed, so no part of it may be decoded
		return explainSyntax(text)
	}
	err = jsonv2.Unmarshal(text, into, strict)
	if semantic, ok := errors.AsType[*jsonv2.SemanticError](err); ok {
		return explainValue(text, semantic)
	}
	if syntactic, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		return explainStrictness(text, syntactic)
	}
	return err
}

// lenientDecoder returns a decoder that accepts the same texts as encoding/json. It does not copy the text.
func lenientDecoder(text []byte) *jsontext.Decoder {
	return jsontext.NewDecoder(bytes.NewBuffer(text), json.DefaultOptionsV1())
}
