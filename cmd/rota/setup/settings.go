package setup

import (
	"bytes"
	"cmp"
	_ "embed" // for the template
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// Settings is the configuration file with every setting explained, and next to none in force.
//
//go:embed agent.hcl
var Settings []byte

// existing is the configuration file that a machine has before it is set up.
type existing struct {
	document
	// raw is nil if there is no file, or if the file is this version's template.
	raw []byte
	// valid is false if the file cannot be parsed. isTemplate is true if it has the settings of the template.
	valid, isTemplate bool
}

// readExisting reads a configuration file, which may be missing.
func readExisting(path string) (existing, error) {
	raw, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) || path == "" {
		raw, err = Settings, nil
	}
	if err != nil {
		return existing{}, fmt.Errorf("reading the settings: %w", rights(err))
	}
	var old existing
	old.document, old.valid = parseDocument(raw)
	template, _ := parseDocument(Settings)
	old.isTemplate = len(old.changesTo(template)) == 0
	if !bytes.Equal(raw, Settings) {
		old.raw = raw
	}
	return old, nil
}

// address returns the address at which other nodes reach the node of the existing file, or "" if it sets none.
func (e existing) address() string { return cmp.Or(e.textOf("advertise"), e.textOf("bind")) }

// base returns the document to edit. That is the existing file, unless it has no settings of its own or is for another
// role, whose settings the agent would refuse.
func (p *plan) base() document {
	isEmpty := len(p.old.body.Attributes)+len(p.old.body.Blocks) == 0
	if !p.old.isTemplate && !isEmpty && p.old.isTrue("worker") == (p.tokenFile != "") {
		return p.old.document
	}
	d, _ := parseDocument(Settings)
	return d
}

// settings returns the configuration file of the plan. It keeps the existing settings that the plan does not decide.
func (p *plan) settings() document {
	quoted := make([]string, len(p.join))
	for i, m := range p.join {
		quoted[i] = quote(m)
	}
	d := p.base().with("join", "["+strings.Join(quoted, ", ")+"]").withText("name", p.name).withText("job_user", p.jobUser)
	if p.name == "" {
		d = d.without("name")
	}
	if p.tokenFile != "" {
		return d.with("worker", "true").withText("token_file", p.tokenFile)
	}
	if p.address() != p.old.address() || d.textOf("bind") == "" {
		d = d.without("advertise").withText("bind", p.bind).withText("advertise", p.advertise)
	}
	d = d.withText("region", p.region).withText("zone", p.zone)
	if p.expect > 0 {
		d = d.with("bootstrap_expect", strconv.Itoa(p.expect))
	} else {
		d = d.without("bootstrap_expect")
	}
	if p.noJobs {
		d = d.with("no_jobs", "true")
	} else if d.isTrue("no_jobs") {
		d = d.without("no_jobs")
	}
	if p.keyFile != clusterkey.DefaultPath {
		return d.withText("key_file", cmp.Or(p.keyFile, clusterkey.None))
	}
	if d.textOf("key_file") != clusterkey.DefaultPath {
		d = d.without("key_file")
	}
	return d
}

// changes describes what the plan changes in the existing file.
func (p *plan) changes() []string {
	if !p.old.valid {
		return []string{"replaces all settings, because the file is not valid HCL"}
	}
	return p.old.changesTo(p.settings())
}

// checkChanges refuses to change settings that someone has made, unless force is set.
func (p *plan) checkChanges(force bool) error {
	changes := p.changes()
	if force || p.old.isTemplate || len(changes) == 0 {
		return nil
	}
	return fmt.Errorf("%w: %s already exists with different settings: edit it, or add --force, which %s", ErrUsage, p.file, strings.Join(changes, "; "))
}

// explainChanges lists the changes of settings that someone had made.
func (p *plan) explainChanges(b *strings.Builder) {
	if p.old.isTemplate {
		return
	}
	fmt.Fprintf(b, "The previous file is kept as %s.old. Compared with it, the new file:\n", p.file)
	for _, change := range p.changes() {
		fmt.Fprintf(b, "  %s\n", change)
	}
}
