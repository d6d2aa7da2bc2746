package jobspec

import (
	"cmp"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// appBlock declares an application whose XXL-JOB executors may register.
const appBlock = "executor_app"

// executorApp reads an executor_app block of a file.
func (d *decoder) executorApp(file *fields, block *hcl.Block) {
	f := file.child(block)
	f.refs = newSecretRefs([]string{"token"})
	app := model.ExecutorApp{Namespace: input.Name(cmp.Or(f.text("namespace"), d.namespace)), Name: block.Labels[0], Networks: f.textOrTexts("networks")}
	if token := f.text("token"); token != "" {
		reference, _ := model.OnlyReference(token)
		name, isSecret := model.SecretReference(reference)
		if app.TokenSecret = name; !isSecret {
			f.errorf("token", invalidValue, `The token must be one secret of the cluster, because it allows running scripts on the executors. `+
				`Store it with "rota secret put NAME", and write token = secret("NAME").`)
		}
	}
	for _, e := range app.Validate() {
		switch {
		case e.Path == "name":
			f.errorAt(e.Path, block.LabelRanges[0], "Invalid name", "%s", sentence(e.Message))
		case !f.failed[e.Path] && (f.has(e.Path) || !f.failed[""]):
			f.errorf(e.Path, "Invalid "+appBlock, "%s: %s.", e.Path, e.Message)
		}
	}
	d.addApp(&app, block.DefRange)
}

// jsonApp checks an app as the API does, and adds it.
func (d *decoder) jsonApp(app *model.ExecutorApp, at hcl.Range) {
	app.Namespace = input.Name(cmp.Or(app.Namespace, d.namespace))
	for _, e := range app.Validate() {
		d.report.errorf(at, invalidValue, "Executor app %s: %s.", app.Key(), e)
	}
	d.addApp(app, at)
}

func (d *decoder) addApp(app *model.ExecutorApp, at hcl.Range) {
	if d.register(appBlock, app.Key().String(), app, model.MaxExecutorApps, at) {
		d.content.Apps = append(d.content.Apps, *app)
	}
}
