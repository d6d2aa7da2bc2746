// Package keyrecord keeps a change of the key file from making a server's stored data unreadable.
//
// The leader re-encrypts the data a moment after the first key of the file has changed, but an operator may delete the
// old key before that. The data directory therefore has a record of the keys that the data needs. It also holds the part
// of each older key that decrypts data, sealed with the keys that were added later. A deleted key thus remains usable for
// decryption until nothing needs it. The record reveals nothing to someone who lacks the key file.
package keyrecord

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/disk/atomicfile"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

const fileName = "keys.json"

// Record describes the keys of a server as its agent last knew them. The zero value describes a server without keys.
type Record struct {
	// InFile lists the IDs of the keys in the key file. The first one is in use.
	InFile []string `json:"in_file"`
	// Needed lists the IDs of the keys with which stored data is sealed.
	Needed []string `json:"needed"`
	// Keys lists the keys that are in the file or needed, oldest first.
	Keys []entry `json:"keys"`
}

type entry struct {
	ID string `json:"id"`
	// Wrapped has a result of clusterkey.Ring.Wrap for each newer key of the file.
	Wrapped [][]byte `json:"wrapped,omitempty"`
}

// Read returns the record of a data directory. The record is empty unless the server belongs to a secured cluster.
func Read(dataDir string) (Record, error) {
	secured, err := os.ReadFile(filepath.Join(dataDir, datadir.SecuredFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Record{}, fmt.Errorf("reading which key this node uses: %w", err)
	}
	inUse := strings.TrimSpace(string(secured))
	if inUse == "" {
		return Record{}, nil
	}
	data, err := os.ReadFile(filepath.Join(dataDir, fileName))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Record{}, fmt.Errorf("reading which keys this node needs: %w", err)
	}
	var r Record
	if json.Unmarshal(data, &r) != nil || slices.Index(r.InFile, inUse) != 0 {
		// An older version has run last. It keeps only the ID of the key in use.
		r = Record{InFile: []string{inUse}, Needed: []string{inUse}, Keys: []entry{{ID: inUse}}}
	}
	return r, nil
}

// Write stores the record in a data directory.
func (r *Record) Write(dataDir string) error {
	data, err := json.Marshal(r)
	if err == nil {
		err = atomicfile.Write(filepath.Join(dataDir, fileName), data, atomicfile.Options{Perm: 0o600, SingleWriter: true})
	}
	if err != nil {
		return fmt.Errorf("recording which keys this node needs: %w", err)
	}
	return nil
}

// Complete returns the keys of a file, together with the deleted keys that they can recover from the record.
func (r *Record) Complete(file *clusterkey.Ring) *clusterkey.Ring {
	for _, e := range slices.Backward(r.Keys) {
		for _, wrapped := range e.Wrapped {
			file = file.WithRetired(e.ID, wrapped)
		}
	}
	return file
}

// Missing returns the IDs of the needed keys that neither the key file nor the record provides.
func (r *Record) Missing(file *clusterkey.Ring) []string {
	return slices.DeleteFunc(slices.Clone(r.Needed), r.Complete(file).Opens)
}

// Updated returns the record for an agent that has the given keys, which must be complete, and whose data needs the keys
// with the given IDs.
func (r *Record) Updated(keys *clusterkey.Ring, needed []string) (Record, error) {
	next := Record{InFile: strings.Split(keys.IDs(), "+"), Needed: needed}
	next.Keys = slices.DeleteFunc(slices.Clone(r.Keys), func(e entry) bool { return !keys.Has(e.ID) && !slices.Contains(needed, e.ID) })
	for _, id := range next.InFile {
		switch {
		case slices.ContainsFunc(next.Keys, func(e entry) bool { return e.ID == id }):
		case slices.Contains(r.Needed, id): // it belongs to a restored backup
			next.Keys = slices.Insert(next.Keys, 0, entry{ID: id})
		default:
			next.Keys = append(next.Keys, entry{ID: id})
		}
	}
	for i := range next.Keys {
		e := &next.Keys[i]
		if !keys.Opens(e.ID) {
			continue // the right key file may come back, and then opens what is stored
		}
		e.Wrapped = nil
		for _, newer := range next.Keys[i+1:] {
			if !keys.Has(newer.ID) {
				continue
			}
			wrapped, err := keys.Wrap(e.ID, newer.ID)
			if err != nil {
				return Record{}, fmt.Errorf("sealing key %s with key %s: %w", e.ID, newer.ID, err)
			}
			e.Wrapped = append(e.Wrapped, wrapped)
		}
	}
	return next, nil
}
