package jobspec

import (
	"bytes"
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
	"github.com/rota-scheduler/rota/scheduling/timetable/workdays"
)

// MaxJobs is the largest number of jobs in one call.
const MaxJobs = 10_000

// Options are the options of Decode. The zero value selects the defaults.
type Options struct {
	// Namespace is the namespace of jobs that do not specify one. Empty means model.DefaultNamespace.
	Namespace string
	// Inputs set the values of variables. If several set the same variable, the last one wins.
	Inputs []Input
	// NoInputs indicates that the caller cannot supply values for variables, as for a file in an API request. It only
	// changes the error message for a variable without a value.
	NoInputs bool
	// IsStored reports whether the cluster already has exactly this job, which is then exempt from [Refusals]. It is
	// called only for jobs that would be refused, and gets only the defaults of the job's file. If it is nil, no job is exempt.
	IsStored func(*model.JobSpec) bool
	// ReadFile reads a file that a calendar in the named source refers to; see ReadBeside. If it is nil, as on a
	// server, such a calendar is rejected.
	ReadFile func(source, path string) ([]byte, error)
	// Include returns a file that the function file names in the source of that name: see ReadBelow. If it is nil, as in a
	// server, the function is refused.
	Include func(source, path string) ([]byte, error)
	// Limits are the additional limits of a server.
	Limits Limits
	// Go, if set, calls a function in another goroutine. Decode then parses the next few files while it decodes one,
	// which takes more memory. The result is the same. Go is ignored if Limits.HeldTokens is set.
	Go func(func())
}

// Decode parses all objects in the sources, in order. The sources share their variables, local values and task
// templates. If the diagnostics include an error, no content is returned. The problems of all sources are reported
// together, up to about a hundred.
func Decode(sources []Source, opt Options) (Content, hcl.Diagnostics) {
	return decode(sources, opt, maxWork)
}

// decode is Decode with a limit of the work that expressions do.
func decode(sources []Source, opt Options, work int) (Content, hcl.Diagnostics) {
	return newDecoder(opt, work).run(sources, opt.Inputs)
}

func newDecoder(opt Options, work int) *decoder {
	report := &reporter{detach: opt.Limits.HeldTokens > 0}
	d := &decoder{
		isStored:  opt.IsStored,
		namespace: cmp.Or(opt.Namespace, model.DefaultNamespace),
		seen:      make(map[model.JobKey]hcl.Range),
		declared:  make(map[string]map[string]hcl.Range),
		readFile:  opt.ReadFile,
		dayFiles:  make(map[[2]string]func() (*workdays.File, error)),
		limits:    opt.Limits,
		report:    report,
		env:       newEnv(report, work),
	}
	d.calendarBytes = map[model.JobKey]int{}
	d.env.noInputs, d.env.memory.limit, d.env.include = opt.NoInputs, opt.Limits.HeldTokens, opt.Include
	if opt.Limits.HeldTokens == 0 {
		d.spawn = opt.Go
	}
	d.sectionTokens = max(opt.Limits.HeldTokens/sectionsInLimit, 1)
	return d
}

func (d *decoder) run(sources []Source, inputs []Input) (Content, hcl.Diagnostics) {
	if d.checkTotal(sources, inputs) && d.checkTokens(sources, inputs) {
		d.decode(sources, inputs)
	}
	for _, input := range inputs {
		sources = append(slices.Clip(sources), input.Source)
	}
	diags := d.report.result(sources)
	if diags.HasErrors() {
		return Content{}, diags
	}
	return d.content, diags
}

// decoder is the state of one call.
type decoder struct {
	namespace string
	isStored  func(*model.JobSpec) bool // Options.IsStored
	report    *reporter
	env       *env
	files     []file // those whose syntax is right
	content   Content
	jobs      int                             // job blocks so far, the wrong ones too
	allBytes  int                             // the stored size of the objects so far
	textBytes int                             // the size of the jobs' source texts
	seen      map[model.JobKey]hcl.Range      // headers of the jobs so far
	declared  map[string]map[string]hcl.Range // headers of the other objects, by kind and name
	readFile  func(source, path string) ([]byte, error)
	dayFiles  map[[2]string]func() (*workdays.File, error) // the files of calendars, by source and path
	// calendarBytes has the stored size of each calendar so far.
	calendarBytes map[model.JobKey]int

	spawn          func(func()) // Options.Go
	limits         Limits
	inSections     bool // whether the files are read in two passes; see file.go
	sectionTokens  int  // the usual size of a section
	generatedAtTop int  // the top-level blocks that dynamic blocks have generated in the current file
}

// decode reads the sources in order. Syntax takes far more memory than jobs do, so only the sources that may declare something
// for the others are parsed in advance.
func (d *decoder) decode(sources []Source, inputs []Input) {
	var declaring, plain []Source
	declares := make([]bool, len(sources))
	for i, src := range sources {
		if declares[i] = mayDeclare(src); declares[i] {
			declaring = append(declaring, src)
		} else {
			plain = append(plain, src)
		}
	}
	var opened [][]file // for each declaring source, its file or none
	for src, syntax := range parseAhead(declaring, d.spawn) {
		before := len(d.files)
		d.guard(src, func() { d.open(src, syntax) })
		opened = append(opened, slices.Clone(d.files[before:]))
	}
	if d.env.memory.reported { // Files were left out, so references to their declarations would fail.
		return
	}
	d.variables(inputs)
	d.localValues()
	for _, f := range d.files {
		d.guard(f.src, func() { d.env.declareTemplates(f.src.Bytes, f.body, true) })
	}
	d.files = nil
	nextPlain, stop := iter.Pull2(parseAhead(plain, d.spawn))
	defer stop()
	for i := 0; i < len(sources) && !d.env.memory.reported; i++ {
		if declares[i] {
			d.files, opened[0], opened = opened[0], nil, opened[1:]
		} else {
			src, syntax, _ := nextPlain()
			d.guard(src, func() { d.open(src, syntax) })
		}
		d.readAll()
	}
	d.checkJobs(sources)
	d.checkPools()
	d.content.resolveCalendars()
}

// mayDeclare reports whether a source may hold a declaration.
func mayDeclare(src Source) bool {
	return slices.ContainsFunc(declarations, func(word string) bool { return bytes.Contains(src.Bytes, []byte(word)) })
}

// readAll reads the jobs of the files that are open, and lets go of them.
func (d *decoder) readAll() {
	for _, file := range d.files {
		d.guard(file.src, func() { d.read(file) })
	}
	d.files = nil
}

func (d *decoder) checkTotal(sources []Source, inputs []Input) bool {
	total := 0
	for _, src := range sources {
		total += len(src.Bytes)
	}
	for _, input := range inputs {
		total += len(input.Source.Bytes)
	}
	switch {
	case len(sources) == 0:
		d.refuseAll(noJobs, "No job file is given.")
	case len(sources) > MaxFiles, len(inputs) > MaxFiles:
		d.refuseAll("Too many files", fmt.Sprintf("There are %d files: use at most %d in one call.", max(len(sources), len(inputs)), MaxFiles))
	case total > MaxTotalBytes:
		d.refuseAll("Files too large", fmt.Sprintf("The files have %d bytes: use at most %d in one call.", total, MaxTotalBytes))
	default:
		return true
	}
	return false
}

// refuseAll reports what is wrong with the call and stands in no file.
func (d *decoder) refuseAll(summary, detail string) {
	d.report.add(&hcl.Diagnostic{Severity: hcl.DiagError, Summary: summary, Detail: detail})
}

// declarations are the blocks of a file that are no jobs.
var declarations = []string{"variable", "locals", templateBlock}

// guard does one step about one source. A panic below it is a fault in the HCL
// library; it must not end a server that was sent the text.
func (d *decoder) guard(src Source, step func()) {
	defer func() {
		if fault := recover(); fault != nil {
			d.report.errorf(fileStart(src), unreadable, "Reading this file failed inside the HCL library: %v.", fault)
		}
	}()
	step()
}

const unreadable, noJobs = "Unreadable file", "No jobs"

// read reads the jobs of one source.
func (d *decoder) read(f file) {
	d.env.memory.generated, d.generatedAtTop = 0, 0
	if isJSON(f.src) {
		d.readJSON(f.src)
		return
	}
	start := fileStart(f.src)
	top := openBody(d.env, d.env.root, f.src.Bytes, joblang.File(), f.body, start)
	if len(f.body.Blocks) == 0 && top.ok() {
		d.reportNoJobs(start, "in this file")
	}
	defaults := defaultsIn(top)
	if unused := top.blocks.OfType(defaultsBlock); len(unused) > 0 && len(top.blocks.OfType("job")) == 0 && top.ok() {
		d.report.errorf(unused[0].DefRange, "Defaults without jobs", "A defaults block applies to the jobs of its own file, and this file has no jobs. "+
			`For all jobs of a namespace, put them into a block: namespace %q { defaults { … } }.`, d.namespace)
	}
	d.generatedAtTop = d.env.memory.generated
	for _, block := range top.blocks {
		if d.env.memory.reported {
			return
		}
		d.env.memory.generated = d.generatedAtTop
		switch block = d.load(f, block); block.Type {
		case namespaceBlock:
			d.namespaceDefaults(top, block)
		case "pool":
			d.pool(top, block)
		case "calendar":
			d.calendar(top, block)
		case appBlock:
			d.executorApp(top, block)
		case receiverBlock, heartbeatBlock:
			d.receiver(top, block)
		case "job":
			if !d.countJob(block.DefRange) {
				return
			}
			d.job(top, block, &defaults)
		}
	}
}

// countJob returns false if no further job may be decoded.
func (d *decoder) countJob(at hcl.Range) bool {
	if d.env.memory.reported {
		return false
	}
	if d.jobs++; d.jobs > MaxJobs {
		d.report.errorf(at, "Too many jobs", "Use at most %d jobs in one call.", MaxJobs)
		return false
	}
	return true
}

// checkJobs reports files that hold variables and the like, and no job.
func (d *decoder) checkJobs(sources []Source) {
	if d.jobs+len(d.declared) == 0 && len(d.report.diags) == 0 {
		d.reportNoJobs(fileStart(sources[0]), "in the files")
	}
}

func (d *decoder) reportNoJobs(at hcl.Range, where string) {
	d.report.errorf(at, noJobs, "There is no job %s, so there is nothing to apply. "+
		`A job is a block that begins with: job "name" {`, where)
}

// job reads one job block and adds it to the specs.
func (d *decoder) job(file *fields, block *hcl.Block, defaults *fileDefaults) {
	shared := len(d.env.marks.values) // the later ones belong to this job alone
	defer func() { d.env.marks.values = slices.Delete(d.env.marks.values, shared, len(d.env.marks.values)) }()
	file, forget := d.enterJob(file, block)
	defer forget()
	j := decodeJob(file, block, d.namespace)
	if d.env.memory.reported {
		return
	}
	if j.isTooLarge() || !defaults.Empty() && defaults.Fill(&j.spec) != nil {
		d.refuseLargeJob(block.DefRange)
		return
	}
	j.validate(d)
	if d.report.diags.HasErrors() {
		j.reportEarlyWarnings()
	}
	d.countTasks(len(j.spec.Tasks), block.DefRange)
	if !d.claim(j.spec.Key(), block.DefRange) {
		return
	}
	d.content.Jobs = append(d.content.Jobs, j.spec)
	d.content.Sources = append(d.content.Sources, d.sourceOfJob(j, block, defaults))
	d.notePools(j)
}

// claim notes the name of a job. It returns false if there is one of that name.
func (d *decoder) claim(key model.JobKey, at hcl.Range) bool {
	if first, twice := d.seen[key]; twice {
		d.report.errorf(at, "Duplicate job",
			"There is already a job %q, at %s. Job names must be unique across all files that are applied together.",
			key.String(), place(first))
		return false
	}
	d.seen[key] = at
	return true
}

// register records an object other than a job. If its name is taken, or if there are too many objects of its kind, it
// reports that and returns false.
func (d *decoder) register(kind, name string, object any, limit int, at hcl.Range) bool {
	if d.declared[kind] == nil {
		d.declared[kind] = map[string]hcl.Range{}
	}
	switch first, twice := d.declared[kind][name]; {
	case twice && kind == receiverBlock && name == model.HeartbeatName:
		d.report.errorf(at, "Duplicate heartbeat", "A cluster has one heartbeat. The first is at %s.", place(first))
	case twice:
		d.report.errorf(at, "Duplicate "+kind, "The %s %q is already declared, at %s.", kind, name, place(first))
	case len(d.declared[kind]) >= limit:
		d.report.errorf(at, "Too many "+kind+"s", "Use at most %d %ss.", limit, kind)
	default:
		d.declared[kind][name] = at
		return d.addBytes(model.SizeUpTo(object, model.MaxCommandBytes), at)
	}
	return false
}

// fileStart is where a problem of a whole file stands.
func fileStart(src Source) hcl.Range {
	return hcl.Range{Filename: src.Name, Start: hcl.InitialPos, End: hcl.InitialPos}
}

// place spells where something begins.
func place(r hcl.Range) string {
	return fmt.Sprintf("%s:%d,%d", r.Filename, r.Start.Line, r.Start.Column)
}
