// Package language has no code. Its packages implement the language of job files:
//
//   - joblang describes every block and attribute, for the parser, "rota explain" and the editors.
//   - jobspec parses HCL and JSON into jobs.
//   - script decides how a script runs, and how it gets the values of its references.
//   - lint refuses the certain mistakes of a job, and warns about probable ones.
//   - expr evaluates references and conditions when a run needs them.
//   - match evaluates the constraints that select nodes.
//   - jobprint prints a stored job as HCL, with the help of hclwriter.
//   - jobedit provides completion and help at a position in a file.
//
// The types of a job, and the validation that HCL and JSON share, are in fsm/model.
package language
