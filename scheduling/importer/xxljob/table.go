package xxljob

import (
	"errors"
	"strings"

	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// table is one of XXL-JOB's tables.
type table string

const (
	otherTable table = ""
	jobTable   table = "xxl_job_info"
	groupTable table = "xxl_job_group"
	logTable   table = "xxl_job_log"
	// jobChange marks a row without columns that stands for an UPDATE or DELETE of jobs.
	jobChange table = "change"
)

// tablesByName also has the names that the tables had before version 2.1.
var tablesByName = map[string]table{
	string(jobTable): jobTable, string(groupTable): groupTable, string(logTable): logTable,
	"xxl_job_qrtz_trigger_info": jobTable, "xxl_job_qrtz_trigger_group": groupTable, "xxl_job_qrtz_trigger_log": logTable,
}

// row is a row of a table. Its children are its columns.
type row struct {
	*tree.Node
	table table
	// file is the name of the file that has the row.
	file string
	// computed names a column whose value is an expression that only a database can evaluate.
	computed string
	// ambiguous is set if the values depend on a guess about how the file escapes characters.
	ambiguous bool
	// listed is the number of jobs that exist according to the API response that has the row, or 0.
	listed int
}

func newRow(t table, line int) *row { return &row{Node: &tree.Node{Line: line}, table: t} }

func (r *row) set(columns, values []string) {
	for i, value := range values {
		r.Children = append(r.Children, &tree.Node{Key: columns[i], Text: value})
	}
}

// tableWith recognizes a table by its columns.
func tableWith(columns *tree.Node) table {
	switch {
	case columns.Has("job_id") && columns.Has("trigger_time"):
		return logTable
	case columns.Has("job_id"): // the history of scripts
		return otherTable
	case columns.Has("glue_type") || columns.Has("job_desc") || columns.Has("executor_handler"):
		return jobTable
	case columns.Has("app_name"):
		return groupTable
	}
	return otherTable
}

// usualColumns returns the columns of a row in a dump that names none, as far as its values show the version.
func usualColumns(t table, values []string) []string {
	const execution = ` executor_route_strategy executor_handler executor_param executor_block_strategy executor_timeout executor_fail_retry_count
		glue_type glue_source glue_remark glue_updatetime child_jobid trigger_status trigger_last_time trigger_next_time`
	switch {
	case t == logTable:
		return strings.Fields(`id job_group job_id executor_address executor_handler executor_param executor_sharding_param
			executor_fail_retry_count trigger_time trigger_code trigger_msg handle_time handle_code handle_msg alarm_status`)
	case t == jobTable && len(values) == 22: // versions 2.1 and 2.2
		return strings.Fields(`id job_group job_cron job_desc add_time update_time author alarm_email` + execution)
	case t == jobTable:
		return strings.Fields(`id job_group job_desc add_time update_time author alarm_email schedule_type schedule_conf misfire_strategy` + execution)
	case len(values) == 5:
		return strings.Fields(`id app_name title address_type address_list`)
	case len(values) == 6 && (values[4] == "0" || values[4] == "1"):
		return strings.Fields(`id app_name title order address_type address_list`)
	}
	return strings.Fields(`id app_name title address_type address_list update_time`)
}

// readRows visits the rows of a file in UTF-8, which may be SQL, CSV or JSON.
func readRows(text string, visit func(*row)) error {
	if tree.IsJSON(text) {
		values, err := tree.JSON(text, 1)
		visitJSON(values, 0, visit)
		return err
	}
	if err := readCSV(text, visit); !errors.Is(err, errNotCSV) {
		return err
	}
	return readDump(text, visit)
}

// visitJSON finds rows at any depth, because each version of the API and each database client wraps them differently.
func visitJSON(values []*tree.Node, listed int, visit func(*row)) {
	for _, value := range values {
		if t := tableWith(value); t != otherTable {
			visit(&row{Node: value, table: t, listed: listed})
		} else {
			visitJSON(value.Children, value.Int(listed, "recordsTotal", "total", "totalCount"), visit)
		}
	}
}
