package joblang

import (
	"strings"
	"sync"
)

// Functions returns the functions that an expression can call.
func Functions() []*Entry { return functions() }

// References returns the values of a run that an expression can read. NAME and KEY stand for any name.
func References() []*Entry { return references() }

func function(example, summary string) *Entry {
	name, _, _ := strings.Cut(example, "(")
	return &Entry{Name: name, Type: Function, Summary: summary, Example: example, Page: "reference/expressions.md"}
}

func reference(name, summary string) *Entry {
	return &Entry{Name: name, Type: Reference, Summary: summary, Page: "reference/environment.md"}
}

var functions = sync.OnceValue(func() []*Entry {
	return []*Entry{
		function(`abs(-1)`, "Returns a number without its sign."),
		function(`ceil(1.2)`, "Rounds a number up."),
		function(`chomp("a\n")`, "Removes the line breaks at the end of a string."),
		function(`coalesce("", "all")`, "Returns the first argument that is neither null nor empty. The last one may be empty."),
		function(`concat(["a"], ["b"])`, "Joins lists."),
		function(`contains(["a", "b"], "a")`, "Reports whether a list has an element."),
		function(`dateadd(run.time, -1, "day")`, "Adds days, weeks, months, quarters or years, and keeps the local time of day."),
		function(`datefloor(run.time, "month")`, "Returns the start of the local minute, hour, day, week, month, quarter or year."),
		function(`distinct(["a", "a"])`, "Removes the repeated elements of a list."),
		function(`element(["a", "b"], 1)`, "Returns an element of a list. The index wraps around."),
		function(`file("scripts/load.py")`, "Returns the text of a file below the job file's directory."),
		function(`flatten([["a"], ["b"]])`, "Replaces the lists inside a list with their elements."),
		function(`floor(1.8)`, "Rounds a number down."),
		function(`format("%03d", 7)`, "Formats values as printf does."),
		function(`formatdate("YYYY-MM-DD", run.time)`, "Formats a time. The codes include YYYY, MM, DD, hh, mm and ss."),
		function(`join(",", ["a", "b"])`, "Joins the strings of a list with a separator."),
		function(`jsondecode("[1]")`, "Parses JSON, such as the output of a task."),
		function(`jsonencode({ text = "done" })`, "Returns a value as JSON."),
		function(`keys({ a = 1 })`, "Returns the sorted keys of a map."),
		function(`length(["a", "b"])`, "Returns the number of elements of a list or a map."),
		function(`literal("*.log")`, "Passes a string to a program although it looks like the syntax of a shell."),
		function(`lookup({ a = 1 }, "b", 0)`, "Returns the value of a key in a map, or a default."),
		function(`lower("A")`, "Converts a string to lower case."),
		function(`max(1, 2)`, "Returns the greatest number."),
		function(`merge({ a = 1 }, { b = 2 })`, "Joins maps. Later keys take precedence."),
		function(`min(1, 2)`, "Returns the smallest number."),
		function(`range(3)`, "Returns a list of at most 1,024 consecutive numbers."),
		function(`replace("a-b", "-", "_")`, "Replaces every occurrence of a string. It takes no regular expression."),
		function(`reverse(["a", "b"])`, "Reverses a list."),
		function(`secret("db")`, `Stands for a secret of the cluster, which "rota secret put" stores.`),
		function(`slice(["a", "b", "c"], 0, 2)`, "Returns the elements of a list from one index up to another."),
		function(`sort(["b", "a"])`, "Sorts a list of strings."),
		function(`split(",", "a,b")`, "Divides a string at a separator."),
		function(`substr("abcdef", 0, 3)`, "Returns the part of a string that has the given offset and length."),
		function(`timeadd(run.time, "-90m")`, "Adds elapsed time."),
		function(`tobool("true")`, "Converts a string to a bool."),
		function(`tonumber("42")`, "Converts a string, such as the output of a task, to a number."),
		function(`toset(["b", "a"])`, "Converts a list of strings to a set."),
		function(`tostring(42)`, "Converts a number or a bool to a string."),
		function(`trim("/a/", "/")`, "Removes the given characters from both ends of a string."),
		function(`trimprefix("refs/tags/v1", "refs/tags/")`, "Removes a prefix from a string."),
		function(`trimspace(" a ")`, "Removes the white space from both ends of a string."),
		function(`trimsuffix("a.csv", ".csv")`, "Removes a suffix from a string."),
		function(`unixtime(run.time)`, "Returns a time as seconds since 1970."),
		function(`upper("a")`, "Converts a string to upper case."),
		function(`urlencode("a b")`, "Escapes a string for a URL."),
		function(`values({ a = 1 })`, "Returns the values of a map, in the order of their keys."),
		function(`zipmap(["a"], [1])`, "Builds a map from a list of keys and a list of values."),
	}
})

var references = sync.OnceValue(func() []*Entry {
	return []*Entry{
		reference("run.id", "The ID of the run."),
		reference("run.job", "The name of the job."),
		reference("run.namespace", "The namespace of the job."),
		reference("run.version", "The version of the job that the run uses."),
		reference("run.time", "The time that the run is for, as an RFC 3339 string in the job's timezone."),
		reference("run.original_time", "The time that the run is for, before a calendar moved it."),
		reference("run.last_success", "The time of the job's latest earlier success."),
		reference("run.task_last_success", "The run.time of the latest earlier run in which this task succeeded with the same params, or empty."),
		reference("run.scheduled_at", "The scheduled time with its jitter, if the run has one."),
		reference("run.trigger", "What started the run."),
		reference("run.upstream_id", "The run that started this run."),
		reference("run.upstream_day", `The day of after_when = "same_day".`),
		reference("run.attempt", "The number of the attempt."),
		reference("run.workspace", "The path of the workspace."),
		reference("shard.index", "The number of the shard, from 0."),
		reference("shard.count", "The number of shards."),
		reference("shard.start", "The start of the shard's part of range."),
		reference("shard.end", "The end of the shard's part of range, which is not included."),
		reference("shard.items", "The shard's items as a JSON list."),
		reference("shard.item", "The shard's item, if each shard has exactly one."),
		reference("shard.name", "The shard's name, or its number."),
		reference("node.name", "The name of the node that runs the attempt."),
		reference("node.id", "The ID of the node."),
		reference("node.region", "The region of the node."),
		reference("node.zone", "The zone of the node."),
		reference("node.labels.KEY", "A label of the node."),
		reference("params.NAME", "The value of a parameter."),
		reference("tasks.NAME.output", "The last line that an earlier task printed on standard output."),
		reference("tasks.NAME.body", "The response that an earlier http task received."),
	}
})
