// Package expr holds the functions of the job language, and evaluates the expressions whose values are known only when
// a task runs.
//
// Package jobspec reduces such an expression to HCL source that refers only to the run, and stores it in the task. A
// node evaluates it when it starts an attempt. The leader does so for conditions and for the inputs of the drivers job,
// wait and approval. Apply never does.
//
// HCL and cty do the evaluation. This package restricts it:
//
//   - An expression has no loops and at most [MaxNodes] parts. Every intermediate value is limited in size, and all
//     expressions of an attempt share one budget of work.
//   - A secret may be a result, but never an operand. It does not even enter the evaluation: a token stands for it, so no
//     function or error message can reveal it.
//   - The parts of a result that come from parameters and outputs are recorded, so that the rules for an operator's
//     values apply to them.
//
// The package starts no goroutine. An [Evaluator] is for one goroutine; everything else may be used concurrently.
package expr
