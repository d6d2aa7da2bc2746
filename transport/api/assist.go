package api

import (
	"context"
	"net/http"
)

// AssistRequest asks for help at the cursor in a job file. The file is written in HCL, and may be incomplete.
type AssistRequest struct {
	// Before is the text of the file before the cursor.
	Before string `json:"before,omitempty"`
	// After is the text of the file after the cursor.
	After string `json:"after,omitempty"`
	// Describe requests the description of the word at the cursor instead of completions.
	Describe bool `json:"describe,omitempty"`
}

// Assistance holds the completions at the cursor in a job file, or the description of the word there.
type Assistance struct {
	// Prefix is the part of the word that precedes the cursor. A completion replaces it.
	Prefix string `json:"prefix"`
	// Suffix is the part of the described word that follows the cursor. It is empty in a response with completions.
	Suffix string `json:"suffix"`
	// Completions lists the words that are valid at the cursor and contain the prefix, ignoring case.
	Completions []Completion `json:"completions,omitempty"`
	// Truncated is true if there are too many completions to list. A longer prefix finds the others.
	Truncated bool `json:"truncated,omitempty"`
	// Help describes the word at the cursor. It is omitted unless the request sets describe and the word is known.
	Help *WordHelp `json:"help,omitempty"`
}

// Completion is a word that can be written at the cursor in a job file.
type Completion struct {
	// Label is the word.
	Label string `json:"label"`
	// Insert is the text that replaces the prefix. It can add quotes or an equals sign to the word.
	Insert string `json:"insert"`
	// Help describes the word or, for a value, its attribute. It is omitted for most names that the file declares.
	Help *WordHelp `json:"help,omitempty"`
}

// WordHelp describes a block, an attribute, a function or a reference of the job language, in plain English text.
type WordHelp struct {
	// Path is the full name, such as job.task.retry.
	Path string `json:"path"`
	// Summary explains the meaning in one or two sentences.
	Summary string `json:"summary"`
	// Facts lists properties such as the type and the default. They are meant for display, and their names can change.
	Facts []WordFact `json:"facts"`
	// Example is an example in HCL.
	Example string `json:"example,omitempty"`
}

// WordFact is one property of a word of the job language.
type WordFact struct {
	// Name is the name of the property.
	Name string `json:"name"`
	// Value is the value of the property.
	Value string `json:"value"`
}

// Assist returns the completions or the description at a position in a job file. It changes nothing.
func (c *Client) Assist(ctx context.Context, at AssistRequest) (Assistance, error) {
	return writeJSON[Assistance](ctx, c, request{method: http.MethodPost, path: "/v1/assist"}, at)
}
