package importer

import (
	"strconv"
	"strings"
	"testing"
)

const xxlGroups = "INSERT INTO xxl_job_group VALUES (1, 'billing', 'Billing', 0, NULL, NULL), (2, 'manual', 'Manual', 1, 'http://10.0.0.1:9999/', NULL);\f"

func xxlJob(fields string) string {
	return `{"id": 7, "jobGroup": 1, "jobDesc": "a", "scheduleType": "NONE", ` + fields + `}`
}

func xxlHandler(handler, param string) string {
	return xxlGroups + xxlJob(`"glueType": "BEAN", "executorHandler": "`+handler+`", "executorParam": `+strconv.Quote(param))
}

func TestXXLJobFiles(t *testing.T) {
	const insert = "INSERT INTO xxl_job_info (job_desc, glue_type, glue_source) VALUES "
	checkExpectations(t, "xxl-job",
		expect("SET NAMES gbk;\n"+insert+"('\xc7\xe5\xc0\xed', 'GLUE_SHELL', 'x');", `job "清理"`),
		expect(insert+"('\xc7\xe5\xc0\xed', 'GLUE_SHELL', 'x');", "f0: line 1: the text is not UTF-8", "iconv"),
		expect("name,glue_type,glue_source\nclean,GLUE_SHELL,x", `job "clean"`, "!name,"),
		expect(insert+`('a', 'GLUE_SHELL', 'grep \.');`, "paused: the file does not show how it escapes"),
		expect(insert+`('a', 'GLUE_SHELL', 'echo \');`, `content = "echo \\"`, "!paused"),
		expect(insert+"('a', 'GLUE_SHELL', 'x');\nUPDATE xxl_job_info SET glue_source = 'y';", "paused: this statement changes jobs"),
		expect("INSERT INTO XXL_JOB_QRTZ_TRIGGER_INFO (job_cron, glue_type) VALUES ('0 0 0 * * ?', 'GLUE_SHELL');", "paused: the row has no column trigger_status"),
		expect("COPY public.xxl_job_info (id) FROM stdin;\n1\n", "f0: line 2: the rows of COPY do not end"),
		expect("id,glue_type\n1,a\n2,\"b", "f0: line 3: invalid CSV"),
		expect(`{"recordsTotal": 30, "data": [`+xxlJob(`"glueType": "GLUE_SHELL"`)+`]}`, "partial: the response has only 1 of 30 jobs"),
		expect("BEGIN;\n"+insert+"('a', 'GLUE_SHELL', 'x');", `job "a"`),
		expect(strings.TrimSuffix(xxlGroups, "\f")+xxlGroups+xxlJob(`"glueType": "GLUE_SHELL"`), "its executor, which is unknown"),
		expect(xxlGroups, "found nothing to import"),
	)
}

func TestXXLJobScriptsAndBuiltInHandlers(t *testing.T) {
	script := func(glue, source string) string {
		return xxlJob(`"glueType": "` + glue + `", "glueSource": "` + source + `"`)
	}
	checkExpectations(t, "xxl-job",
		expect(xxlGroups+script("GLUE_PYTHON", "import json"), `exec python \"$ROTA_FILES_DIR/script.py\"`, `file "script.py"`, `"label.executor-billing"`, "complete=true"),
		expect(xxlGroups+`{"jobGroup": 1, "glueType": "GLUE_SHELL", "scheduleType": "CRON", "scheduleConf": "0 0 2 * * ?", "triggerStatus": 1}`, `cron = "0 2 * * *"`, "complete=true"),
		expect(script("GLUE_SHELL", "x"), "partial: the job ran on the machines of its executor"),
		expect(xxlGroups+script("GLUE_SHELL", "sh run.sh"), `paused: the path "run.sh"`),
		expect(xxlGroups+script("GLUE_GROOVY", "x"), "left out"),
		expect(xxlHandler("commandJobHandler", "ls -a $HOME"), `command = "ls" args = ["-a", literal("$HOME")]`, "workspace = true", `"label.executor-billing"`, "complete=true"),
		expect(xxlHandler("httpJobHandler", `{"url": "http://a.example/x", "method": "get"}`), `method = "GET" url = "http://a.example/x"`, "!body", "complete=true"),
		expect(xxlHandler("httpJobHandler", "url: http://a.example/\nmethod: get\ndata: b"), `handler = "httpJobHandler"`, "complete=true"),
		expect(xxlHandler("httpJobHandler", "url: http://a.example/\r\nmethod: post\r\ndata: b"), `method = "POST"`, `body = "b"`, `timeout = "8s"`),
		expect(xxlHandler("httpJobHandler", "http://a.example/"), `method = "GET"`),
		expect(xxlGroups+`{"jobGroup": 1, "glueType": "GLUE_SHELL", "scheduleType": "FIX_RATE", "scheduleConf": "3600", "triggerStatus": 1, "triggerNextTime": 1772323204500}`,
			`every = "1h" from = "2026-03-01T00:00:04"`),
	)
}

func TestXXLJobHandlers(t *testing.T) {
	bean := func(fields string) string {
		return xxlJob(`"glueType": "BEAN", "executorHandler": "settle", ` + fields)
	}
	routed := func(strategy string) string { return xxlGroups + bean(`"executorRouteStrategy": "`+strategy+`"`) }
	const child = "\f" + `{"id": 8, "jobGroup": 1, "jobDesc": "b", "glueType": "BEAN", "executorHandler": "report"}`
	checkExpectations(t, "xxl-job",
		expect(xxlGroups+bean(`"executorParam": "d=${day}", "executorTimeout": 60, "executorFailRetryCount": 2, "executorBlockStrategy": "COVER_EARLY"`),
			`driver = "xxl-job" app = "billing" handler = "settle" params = "d=$${day}" routing = "round_robin" timeout = "1m" idempotent = true retry { attempts = 3`,
			`overlap = "replace"`, `xxl_job_id = "7"`, `# executor_app "billing" { # token = secret("xxl-billing")`, "complete=true"),
		expect(routed("FIRST"), `routing = "failover"`, "warning: the routing FIRST", "complete=true"),
		expect(routed("LAST"), `routing = "failover"`, "partial: the routing LAST"),
		expect(routed("BUSYOVER"), `routing = "least_busy"`),
		expect(routed("CONSISTENT_HASH"), `routing = "consistent_hash"`),
		expect(routed("SHARDING_BROADCAST"), `routing = "broadcast"`, "!per_node", "complete=true"),
		expect(routed("NEAREST"), `paused: the routing "NEAREST"`),
		expect(xxlGroups+bean(`"childJobId": "8"`)+child, `after = ["a"]`, "complete=true"),
		expect(xxlGroups+bean(`"childJobId": "8", "executorRouteStrategy": "SHARDING_BROADCAST"`)+child, "partial: XXL-JOB started this job after each"),
		expect(bean(`"author": "li"`), "paused: the executor app of job_group", "paused = true"),
		expect("id,app_name\n1,from-csv\f"+bean(`"author": "li"`), `app = "from-csv"`),
		expect(`{"data": [{"id": 1, "appname": "from-api", "accessToken": "not-to-be-copied"}]}`+"\f"+bean(`"author": "li"`), `app = "from-api"`, "!not-to-be-copied"),
		expect("id,app_name\n1,a b\f"+bean(`"author": "li"`), `paused: the executor's app name "a b"`),
		expect(xxlGroups+bean(`"jobGroup": 2`), "partial: the addresses of the app manual"),
		expect(xxlGroups+`{"name": "a", "jobGroup": 1, "glueType": "BEAN", "executorHandler": "h"}`, "paused: the jobs are from XXL-JOB 3.5"),
		expect(xxlHandler("httpJobHandler", "url: http://127.0.0.1:8080/\nmethod: get"), `handler = "httpJobHandler"`, "complete=true"),
		expect(xxlHandler("httpJobHandler", `{"url": "http://a.example/", "form": {"a": "b"}}`), `handler = "httpJobHandler"`),
		expect(xxlHandler("commandJobHandler", "sh run.sh"), `handler = "commandJobHandler"`),
	)
}

func TestXXLJobRetriesCoverADeadExecutor(t *testing.T) {
	const (
		handler = `"glueType": "BEAN", "executorHandler": "settle"`
		script  = `"glueType": "GLUE_SHELL", "glueSource": "true"`
		retries = `, "executorFailRetryCount": 3`
	)
	checkExpectations(t, "xxl-job",
		expect(xxlGroups+xxlJob(handler+retries), "idempotent = true retry", "complete=true"),
		expect(xxlGroups+xxlJob(handler), "!idempotent"),
		expect(xxlGroups+xxlJob(script+retries), `on_node_loss = "restart"`, "!idempotent"),
		expect(xxlGroups+xxlJob(script), `on_node_loss = "fail"`),
	)
}
