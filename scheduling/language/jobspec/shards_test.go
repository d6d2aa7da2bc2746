package jobspec

import (
	"fmt"
	"testing"
)

// The program that prints a file is not the user's, so that their PATH need not have it.
func TestPathOfAListTask(t *testing.T) {
	for attribute, want := range map[string]string{"items_file": "", "items_command": "/opt/app"} {
		text := fmt.Sprintf("job \"j\" {\n task \"t\" {\n command = \"x\"\n env = { PATH = \"/opt/app\" }\n shards { %s = \"/list\" }\n}\n}\n", attribute)
		content, diags := Decode([]Source{{Bytes: []byte(text)}}, Options{})
		if diags.HasErrors() {
			t.Fatal(diags)
		}
		if job := &content.Jobs[0]; job.Task("t.items").Env["PATH"] != want || job.Task("t").Env["PATH"] != "/opt/app" {
			t.Errorf("%s: %+v", attribute, job.Tasks)
		}
	}
}
