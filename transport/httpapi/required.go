package httpapi

// requiredInRequests lists the fields without which the server always rejects a request, by the key of their type in
// fieldtexts.json. A field that is required only in some cases says so in its description instead. Many of these
// types also appear in responses, so a listed field must not be omitted when it is empty.
var requiredInRequests = map[string][]string{
	"api.CreateSilence":    {"for"},
	"api.CreateToken":      {"name", "role", "digest"},
	"api.ExpectedVersion":  {"job"},
	"api.ImportRequest":    {"format", "files"},
	"api.NodeStatus":       {"status"},
	"api.PlanRequest":      {"files"},
	"api.PutSecret":        {"value"},
	"api.ReceiverRevision": {"spec", "revision"},
	"api.SetParallel":      {"max_parallel"},

	"model.Constraint":    {"attribute"},
	"model.Container":     {"image"},
	"model.DaySpan":       {"from"},
	"model.Expr":          {"source"},
	"model.File":          {"name"},
	"model.HTTPCall":      {"url"},
	"model.Hours":         {"from", "to"},
	"model.JobKey":        {"namespace", "name"},
	"model.JobSpec":       {"name", "tasks"},
	"model.Notify":        {"kind", "on"},
	"model.ObjectKey":     {"kind", "name"},
	"model.OtherJob":      {"job"},
	"model.Param":         {"name"},
	"model.Poll":          {"every", "timeout"},
	"model.PoolUse":       {"name", "weight"},
	"model.PutPool":       {"name", "limit"},
	"model.ReceiverSpec":  {"name", "kind"},
	"model.RegionLatency": {"regions", "rtt"},
	"model.ScaleHours":    {"min", "max"},
	"model.Spread":        {"attribute"},
	"model.Subscription":  {"name"},
	"model.Task":          {"name"},
	"model.Trigger":       {"kind"},
	"model.ExecutorApp":   {"name", "token_secret", "networks"},
	"model.Handler":       {"app", "name"},
	"model.WorkCalendar":  {"name"},
}

// requiredParameters lists the keys of the query parameters without which the server rejects a request.
var requiredParameters = []string{"expr", "from:heal", "grep:run", "namespace:pause"}
