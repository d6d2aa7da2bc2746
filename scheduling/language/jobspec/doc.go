// Package jobspec parses and validates job files. [Decode] turns HCL, or the JSON that the API accepts, into job specs
// and the other objects that a file can declare. It reports each problem as an HCL diagnostic with a file, a line and a
// column.
//
// # Guarantees
//
//   - Decode returns either all objects of all sources, or no objects and at least one error.
//   - The returned jobs are valid. Names, graphs and limits have passed model.JobSpec.Validate, and every schedule has
//     passed cron.Compile, which the scheduler also uses.
//   - Nothing in a file is ignored. A name that package joblang does not describe is rejected with a suggestion.
//   - Untrusted input is safe. Sizes, nesting, numbers and the number of problems are bounded before the text reaches
//     the recursive HCL parser. The evaluation of expressions has a budget, so nested loops and exponentially growing
//     values result in an error. A panic in the HCL library becomes a diagnostic.
//   - A file has the same meaning on any machine and at any time, because no function reads the clock or the
//     environment. External values come only from Options.Inputs, and external files from Options.Include and
//     Options.ReadFile.
//
// # Stages
//
// Each file passes through these stages. A file with an error does not proceed to the next stage, but the other files
// do, so one call reports as many problems as possible. For the same reason, the decoder reads on after the mistakes that
// users of other tools make; see intent.go and further.go.
//
//	limits -> lexical guard -> HCL syntax -> variables -> local values -> task templates
//	-> blocks and attributes -> validation
//
// # References and defaults
//
// Values that are known only at run time, such as run.id, shard.start and params.x, remain in the strings of the spec
// as references like "${run.id}". The node that starts an attempt expands them. A literal "${" is stored as "$${". A
// computation with such values is reduced to an expression, which is stored in the task and referenced as "${expr.0}";
// see deferred.go and package expr.
//
// An omitted attribute remains zero in the spec, which means the default. The exceptions are the namespace, the driver,
// and values that are inherited, for example from a defaults block. An attribute rejects an explicit zero if that would
// be mistaken for the default.
//
// The package keeps no state and starts no goroutines. Its functions are safe for concurrent use.
package jobspec
