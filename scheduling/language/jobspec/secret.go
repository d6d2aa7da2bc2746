package jobspec

import (
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// secretFunction stands for a secret of the job's namespace. Its value is deferred, like a reference to a run.
const secretFunction = expr.SecretFunction

// secretTexts are the attributes of a task that may hold secrets.
var secretTexts = model.TaskTexts(model.TakesSecrets)

const secretNotAllowed = "Secret not allowed"

var whereSecretsStand = fmt.Sprintf("A secret can be used in a task (%s), a notify block (%s), a receiver (%s), as the secret of a call trigger, and as the token of an executor_app. ",
	strings.Join(secretTexts, ", "), strings.Join(model.NotifySecretAttributes(), ", "), strings.Join(model.ReceiverSecretAttributes(), ", ")) +
	"Other users could read it anywhere else, such as in the process list. Put the secret into env, and have the program read the variable."

// newSecretRefs is for a block whose attributes of those names may hold secrets, and no references to a run.
func newSecretRefs(attributes []string) *runRefs {
	return &runRefs{texts: attributes, onlySecrets: true, escape: model.EscapeSecrets}
}

// secretCall prepares a call of the function secret.
func (p *preparer) secretCall(n *hclsyntax.FunctionCallExpr) hclsyntax.Expression {
	switch {
	case p.refs == nil || !p.refs.takesSecrets():
		stop(n.NameRange, secretNotAllowed, "%s", whereSecretsStand)
	case len(n.Args) != 1 || n.ExpandFinal:
		stop(n.NameRange, "Wrong arguments", `secret takes the name of one secret, as in secret("NAME").`)
	}
	name := p.known(p.textual(p.expr(n.Args[0]), cty.String), "The name of a secret must be known when the job is applied. A condition can choose between secrets.")
	p.mayDefer = true
	return p.made(&secret{n, p.env, name})
}

// secret is a call of the function secret.
type secret struct {
	hclsyntax.Expression
	env  *env
	name hclsyntax.Expression
}

func (n *secret) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := n.name.Value(ctx)
	if diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	text, err := convert.Convert(v, cty.String)
	if err != nil || text.IsNull() {
		stop(n.name.Range(), wrongType, "The name of a secret must be a string, but this is %s.", typeName(v))
	}
	name := input.Name(text.AsString())
	if problem := model.SecretNameProblem(name); problem != "" {
		stop(n.Range(), invalidReference, "%s", sentence(problem))
	}
	return n.env.markReference("secrets."+name, n.Range()), nil
}
