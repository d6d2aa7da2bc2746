package proc

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
)

// maxMarkLine is an upper bound for the length of a line in a segment's timestamp file.
const maxMarkLine = 48

// beginPack makes the output start in a single pack file instead of a directory. Call it before the first write.
func (o *output) beginPack() {
	if o.dir != "" {
		o.pack = &outputfs.Writer{Dir: o.dir}
	}
}

// unpack moves the output from the single pack file to separate files in its directory, and reopens unfinished segments.
func (o *output) unpack() error {
	const bytes, inodes = outputfs.MaxPack + newBytes, newInodes + 2*segmentsPerAttempt
	if err := o.room.take(bytes, inodes); err != nil {
		return err
	}
	defer o.room.done(bytes, inodes)
	if err := o.pack.Unpack(); err != nil {
		return err
	}
	o.pack = nil
	for _, s := range []*streamFiles{&o.out, &o.errs} {
		if s.room == 0 {
			continue
		}
		file, err := os.OpenFile(filepath.Join(o.dir, s.current().Name()), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o640)
		if err != nil {
			o.endSegment(&o.out)
			o.endSegment(&o.errs)
			return err
		}
		s.f = file
	}
	return nil
}

// WritePack combines the finished output files of dir into a single pack file, and deletes the originals. data maps
// each file name to its content. WritePack returns an error if the files exceed about 32 KiB in total.
func WritePack(dir string, files []OutputFile, data map[string][]byte) error {
	var pack outputfs.Pack
	for _, f := range files {
		pack.Files = append(pack.Files, outputfs.File{Segment: f.segment(), Data: data[f.Name], Modified: f.Modified})
	}
	if err := pack.Write(dir); err != nil {
		return fmt.Errorf("pack output: %w", err)
	}
	return nil
}
