package xxljob

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// script is the value that each of the exports holds.
const script = "grep '\\.log$' \\\n\t日志"

var exports = map[string]string{
	"mysqldump":      "INSERT INTO `xxl_job_info` (`id`, `glue_source`) VALUES (1,'grep \\'\\\\.log$\\' \\\\\\n\\t日志');",
	"Navicat":        `INSERT INTO "public"."xxl_job_info" ("id", "glue_source") VALUES (1, 'grep ''\.log$'' \` + "\n\t日志');",
	"escape string":  `INSERT INTO public.xxl_job_info (id, glue_source) OVERRIDING SYSTEM VALUE VALUES (1, E'grep \'\\.log$\' \\\n\011\u65e5志'::text);`,
	"Unicode string": `INSERT INTO public.xxl_job_info (id, glue_source) VALUES (1, U&'grep ''\\.log$'' \\\000a\0009\65e5志');`,
	"pg_dump": "CREATE FUNCTION f() AS $body$ it's $body$;\nCOPY public.xxl_job_user (name) FROM stdin;\no'neil\n\\.\n" +
		"COPY public.xxl_job_info (id, author, glue_source) FROM stdin;\n1\t\\N\tgrep '\\\\.log$' \\\\\\n\\t日志\n\\.\n",
	"SQL Server": "CREATE TABLE [dbo].[xxl_job_info] ([id] int, [add_time] datetime2(7), [glue_source] nvarchar(max), CONSTRAINT [k] PRIMARY KEY ([id]))\nGO\n" +
		"SET IDENTITY_INSERT [dbo].[xxl_job_info] ON\nINSERT [dbo].[xxl_job_info] VALUES (1, CAST(N'2026-01-01' AS DateTime), N'grep ''\\.log$'' \\' + CHAR(10) + N'\t日志')\nGO",
	"Oracle": `INSERT INTO "APP"."XXL_JOB_INFO" ("ID", "ADD_TIME", "AUTHOR", "GLUE_SOURCE") VALUES ('1', SYSDATE, EMPTY_CLOB(), TO_CLOB('grep ''\.log$'' \') || chr(10) || '` + "\t日志');",
	"SQLite": "PRAGMA foreign_keys=OFF;\nCREATE TABLE xxl_job_info (id, glue_source);\n" + `INSERT INTO xxl_job_info VALUES(1,replace('grep ''\.log$'' \\n` + "\t" + `日志','\n',char(10)));`,
	"CSV":    "id,glue_type,author,glue_source\n1,,NULL,\"grep '\\.log$' \\\n\t日志\"\n",
	"Excel":  "sep=;\n\"ID\";\"GLUE_TYPE\";\"GLUE_SOURCE\"\n1;;\"grep '\\.log$' \\\n\t日志\"",
	"batch":  "id\tglue_type\tauthor\tglue_source\n1\t\tNULL\tgrep '\\\\.log$' \\\\\\n\\t日志\n",
	"JSON":   `{"code": 200, "data": {"total": 1, "data": [{"id": 1, "glueType": "", "glueSource": "grep '\\.log$' \\\n\t日志"}]}}`,
}

func TestEachExportKeepsItsValues(t *testing.T) {
	for name, text := range exports {
		var got []string
		err := readRows(text, func(r *row) {
			got = append(got, string(r.table), r.String("id"), r.String("author"), r.String("glue_source"), r.computed)
			if r.ambiguous != (name == "batch") {
				t.Errorf("%s: ambiguous is %t", name, r.ambiguous)
			}
		})
		if diff := cmp.Diff([]string{"xxl_job_info", "1", "", script, ""}, got); err != nil || diff != "" {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}

func TestCharacterSets(t *testing.T) {
	job := func(name string) string {
		return "\nINSERT INTO xxl_job_info (job_desc, glue_type) VALUES ('" + name + "', 'BEAN');"
	}
	const binary = "\nINSERT INTO other VALUES ('\xac\xed');"
	for _, c := range []struct{ text, want string }{
		{job("清理"), "清理"},
		{"SET NAMES gbk;" + job("\xd5\x5c"), "誠"},
		{"SET NAMES gbk;" + job("清理"), "清理"},
		{"SET NAMES big5;" + job("\xa6\xa8\xa5\x5c"), "成功"},
		{"SET NAMES latin1;" + job("caf\xe9"), "café"},
		{"SET client_encoding = 'EUC_CN';" + job("\xc7\xe5"), "清"},
		{"SET NAMES utf8mb4;" + binary + job("清"), "清"},
		{"SET NAMES utf8mb4;" + job("\xc7\xe5"), "line 2: the row is not in the character set utf8mb4, which the file declares: convert the file to UTF-8 with iconv"},
		{"SET NAMES unknown;" + job("\xc7\xe5"), "convert it with iconv"},
		{job("\xc7\xe5\xc0\xed"), "convert it with iconv"},
	} {
		var got string
		if err := readFile(c.text, func(r *row) { got += r.String("job_desc") }); err != nil {
			got = err.Error()
		}
		if !strings.HasSuffix(got, c.want) {
			t.Errorf("%q: got %q, want %q", c.text, got, c.want)
		}
	}
}

func TestReadTriggers(t *testing.T) {
	const log = `job_id,executor_sharding_param,trigger_time,trigger_msg
1,,2026-03-01 08:00:00,任务触发类型：Cron触发<br>执行器-注册方式：手动录入
1,0/2,2026/3/1 8:00:01.5,
1,1/2,2026-03-01 08:00:02+08,
2,,2026-03-01T00:00:03.000+00:00,任务触发类型：失败重试触发<br>
2,,1772323204000,Job trigger type：Manual trigger<br>
2,,yesterday,
`
	var got []string
	err := ReadTriggers(log, time.FixedZone("", 8*3600), func(t Trigger) {
		got = append(got, fmt.Sprint(t.JobID, t.Time.UTC().Format(" 06 15:04:05 "), t.Scheduled))
	})
	want := []string{"1 26 00:00:00 true", "1 26 00:00:01 true", "1 26 00:00:02 false", "2 26 00:00:03 false", "2 26 00:00:04 false", "2 01 00:00:00 true"}
	if diff := cmp.Diff(want, got); err != nil || diff != "" {
		t.Error(err, diff)
	}
}

// FuzzRead checks that no file causes a panic, and that the lines of jobs lie within the file.
func FuzzRead(f *testing.F) {
	for _, text := range exports {
		f.Add(text)
		f.Add(text[:len(text)-5])
	}
	f.Fuzz(func(t *testing.T, text string) {
		jobs, _ := ReadAll([]draft.File{{Text: text}}, draft.Options{}) // most inputs are invalid
		for _, job := range jobs {
			if job.Line > 1+strings.Count(text, "\n") {
				t.Errorf("a job is at line %d", job.Line)
			}
		}
	})
}

// FuzzQuoting checks that a string survives the quoting of both kinds of databases.
func FuzzQuoting(f *testing.F) {
	f.Add(script)
	f.Add(`\''); -- "`)
	f.Fuzz(func(t *testing.T, value string) {
		for _, text := range []string{
			"INSERT INTO `xxl_job_info` (a) VALUES ('" + strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace(value) + "');",
			`INSERT INTO "xxl_job_info" (a) VALUES ('` + strings.ReplaceAll(value, `'`, `''`) + "');",
		} {
			var got []string
			if err := readRows(text, func(r *row) { got = append(got, r.String("a")) }); err != nil || len(got) != 1 || got[0] != value {
				t.Errorf("%q: got %q, %v", text, got, err)
			}
		}
	})
}
