package browser

import (
	"context"
	_ "embed" // for the scripts
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/chromedp/chromedp"

	"github.com/rota-scheduler/rota/test/cluster"
)

// axePath is relative to this package, where its tests run.
const axePath = "../../transport/httpapi/ui/node_modules/axe-core/axe.min.js"

//go:embed elements.js
var elementsScript string

// evaluate runs a script in a block, so that its constants do not outlive it.
func evaluate[T any](ctx context.Context, script string) (T, error) {
	result, err := chromedp.Run(ctx, chromedp.Evaluate[T]("{\n"+script+"\n}", chromedp.EvalAwaitPromise))
	if thrown, ok := errors.AsType[*chromedp.ExceptionError](err); ok {
		err = errors.New(describeException(thrown.ExceptionDetails))
	}
	return result, err
}

// Eval runs a script in the page, whatever its Content-Security-Policy is. It returns the value of the last
// statement, decoded as JSON is; a promise is awaited. An object literal needs parentheses.
func Eval[T any](tab *Tab, script string) T {
	tab.t.Helper()
	return step(tab, fmt.Sprintf("evaluating %.300s", script), func(ctx context.Context, _ *chromedp.Target) (T, error) {
		return evaluate[T](ctx, script)
	})
}

// Run is [Eval] without a result.
func (tab *Tab) Run(script string) {
	tab.t.Helper()
	Eval[chromedp.Void](tab, script)
}

// poll tries until there is no error, or ends the test with the last one.
func (tab *Tab) poll(what string, try func(context.Context) error) {
	tab.t.Helper()
	ctx, cancel := context.WithTimeout(tab.ctx, tab.timeout)
	defer cancel()
	var last error
	if cluster.Poll(ctx, func() error {
		err := try(ctx)
		if last == nil || ctx.Err() == nil { // a try that the deadline cuts short explains nothing
			last = err
		}
		return err
	}) != nil {
		tab.Fatalf("not within %s: %s: %v", tab.timeout, what, last)
	}
}

// WaitFor waits until an expression is truthy, or gives a promise of that. Exceptions and navigations count as false.
func (tab *Tab) WaitFor(what, condition string) {
	tab.t.Helper()
	tab.poll(what, func(ctx context.Context) error {
		holds, err := evaluate[bool](ctx, "(async () => Boolean(await (\n"+condition+"\n)))()")
		if err == nil && !holds {
			return fmt.Errorf("false: %s", condition)
		}
		return err
	})
}

// elements calls a function of elements.js.
func elements[T any](ctx context.Context, function string, args ...any) (T, error) {
	list, _ := json.Marshal(args) // strings and numbers
	return evaluate[T](ctx, fmt.Sprintf("%s\n%s(...%s)", elementsScript, function, list))
}

// Text waits for an element, and returns the text that the first one shows, or its value if it is a field.
func (tab *Tab) Text(selector string) string {
	tab.t.Helper()
	var texts []string
	tab.poll(selector, func(ctx context.Context) (err error) {
		if texts, err = elements[[]string](ctx, "texts", selector); err == nil && len(texts) == 0 {
			return errors.New("no such element is visible")
		}
		return err
	})
	return texts[0]
}

// WaitText waits until one of the elements shows a text that contains substring.
func (tab *Tab) WaitText(selector, substring string) {
	tab.t.Helper()
	tab.poll(fmt.Sprintf("%q in %s", substring, selector), func(ctx context.Context) error {
		texts, err := elements[[]string](ctx, "texts", selector)
		if err != nil {
			return err
		}
		for _, text := range texts {
			if strings.Contains(text, substring) {
				return nil
			}
		}
		return fmt.Errorf("%d visible: %.200q", len(texts), texts[:min(len(texts), 10)])
	})
}

// Axe returns the page's violations of accessibility whose impact is serious or critical, one for each element.
func (tab *Tab) Axe() []string {
	tab.t.Helper()
	source, err := os.ReadFile(axePath)
	needTool(tab.t, "axe-core", err)
	if !Eval[bool](tab, `"axe" in window`) {
		step(tab, "loading axe", chromedp.Evaluate[chromedp.Void](string(source)))
	}
	// With preload it would make requests of its own.
	return Eval[[]string](tab.Within(4*tab.timeout), `axe.run({ preload: false, resultTypes: ["violations"] }).then(({ violations }) =>
		violations.flatMap((rule) => rule.nodes.filter((node) => ["serious", "critical"].includes(node.impact)).map((node) =>
			[rule.id + " (" + node.impact + "): " + rule.help, node.target.join(" "), node.html.slice(0, 200), node.failureSummary].join("\n  "))))`)
}
