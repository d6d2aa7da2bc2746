package model

import "testing"

func TestSecretInAQueryGuardsTheHost(t *testing.T) {
	task := Task{Name: "t", Driver: DriverHTTP, HTTP: &HTTPCall{URL: "https://example.com", Query: map[string]string{"key": "${secrets.key}"}}}
	spec := JobSpec{Namespace: DefaultNamespace, Name: "a", Tasks: []Task{task}}
	if err := spec.Validate(); err != nil || !task.sendsSecret() {
		t.Errorf("sendsSecret is %v: %v", task.sendsSecret(), err)
	}
	task.HTTP.Query[""] = "x"
	if spec.Validate() == nil {
		t.Error("a parameter without a name is accepted")
	}
}

func TestResponseAsAListNeedsItsFormat(t *testing.T) {
	spec := JobSpec{Namespace: DefaultNamespace, Name: "a", Tasks: []Task{
		{Name: "list", Driver: DriverHTTP, HTTP: &HTTPCall{URL: "https://example.com"}},
		{Name: "each", Command: "x", DependsOn: []string{"list"}, Shards: &Shards{ItemsFrom: "list"}},
	}}
	if err := spec.Validate(); err != nil || !FeatureResponseItems.InFormat(spec.Format()) {
		t.Errorf("format %d: %v", spec.Format(), err)
	}
}
