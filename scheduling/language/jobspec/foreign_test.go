package jobspec

import (
	"fmt"
	"strings"
	"testing"
)

func TestFilesOfOthersNameTheImport(t *testing.T) {
	for _, c := range [][2]string{
		{"crontab", "MAILTO=root\n*/5 * * * * /bin/true\n"},
		{"systemd", "[Unit]\n\n[Timer]\nOnCalendar=daily\n"},
		{"dkron", `{"name": "a", "schedule": "0 0 * * * *"}`},
		{"nomad", `{"Job": {}}`},
		{"nomad", "job \"a\" {\n  group \"g\" {}\n}"},
		{"xxl-job", "INSERT INTO `xxl_job_info` VALUES (1);"},
		{"cronicle", "global/schedule/0 - {}"},
		{"kubernetes", "apiVersion: batch/v1\nkind: CronJob\n"},
		{"kubernetes", `{"kind": "CronJob", "spec": {"schedule": "@daily"}}`},
	} {
		_, diags := Decode([]Source{{Name: "f", Bytes: []byte(c[1])}}, Options{})
		if !strings.Contains(fmt.Sprint(Problems(diags)), `"rota import `+c[0]+` FILE"`) {
			t.Errorf("%s: %v", c[1], diags)
		}
	}
}
