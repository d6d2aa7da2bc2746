package runs

import (
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxPrintedQuestions is the number of jobs whose questions a heal prints.
const maxPrintedQuestions = 10

// answerFlags adds the flags with which heal and backfill answer a question.
func answerFlags(cmd *cobra.Command, answer *model.Answer) {
	cmd.Flags().BoolVar(&answer.Keep, "keep", false, "answer a question: keep what has succeeded, and run only the rest")
	cmd.Flags().StringArrayVar(&answer.FromTasks, "from-task", nil, "repeat this `TASK` and the tasks that follow it, and keep other work that has succeeded; may be repeated")
	cmd.Flags().BoolVar(&answer.Done, "mark-done", false, "mark the times as done and run nothing, because their work has been done in another way")
}

// marksDone reports whether a command with answerFlags marks its times as done.
func marksDone(cmd *cobra.Command) bool {
	done, _ := cmd.Flags().GetBool("mark-done")
	return done
}

// checkAnswer refuses flags that contradict each other. allowsPart is set if --again and --from-task may repeat a part together.
func checkAnswer(cmd *cobra.Command, answer model.Answer, again, allowsPart bool) error {
	switch {
	case slices.Contains(answer.FromTasks, ""):
		return app.Usagef(cmd, "--from-task requires the name of a task")
	case answer.Done && (again || answer.Keep || len(answer.FromTasks) > 0):
		return app.Usagef(cmd, "--mark-done runs nothing, so it cannot be combined with --again, --keep or --from-task")
	case again && !answer.IsZero() && (!allowsPart || len(answer.FromTasks) == 0):
		return app.Usagef(cmd, "--again repeats everything, so it cannot be combined with --keep or --from-task")
	}
	return nil
}

// writeQuestions prints the first questions, each after an empty line.
func writeQuestions(w io.Writer, questions ...*model.Question) {
	for _, q := range questions[:min(len(questions), maxPrintedQuestions)] {
		fmt.Fprintln(w)
		for _, line := range q.Lines() {
			fmt.Fprintln(w, render.Clean(line))
		}
	}
	if more := len(questions) - maxPrintedQuestions; more > 0 {
		fmt.Fprintf(w, "\nThere are questions for %s. Name a job to see its question, or use -o json.\n", render.Count(more, "more job"))
	}
}
