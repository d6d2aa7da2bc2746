package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

const licensesHeader = `The rota program contains the Go standard library and the Go modules that are
listed below. They are not modified. To get the source code of a module, follow
its link or run "go mod download MODULE@VERSION".

The container image also contains Mozilla's root certificates, in
/etc/ssl/certs/ca-certificates.crt. They are subject to the Mozilla Public
License 2.0 (https://mozilla.org/MPL/2.0/). Their source is the file
lib/ckfw/builtins/certdata.txt of NSS (https://hg.mozilla.org/projects/nss/).
`

const goSource = "https://go.dev/dl/"

var errNoLicense = errors.New("no file LICENSE or COPYING, and its code cannot be released without a license")

var (
	licenseName = regexp.MustCompile(`(?i)^(licen[cs]e|copying)\b`)
	noticeName  = regexp.MustCompile(`(?i)^(notice|patents)\b`)
)

// listedPackage has the necessary fields of the output of "go list -json".
type listedPackage struct {
	ImportPath, Dir, Root string
	Standard              bool
	Module                *struct {
		Path, Version, Dir string
		Main               bool
	}
}

// component is a module or the standard library. root is its directory on this machine.
type component struct{ title, source, root string }

// writeLicenses reads the output of "go list -deps -json" for a program, and writes the licenses and
// notices of its dependencies. It fails if a dependency has no license.
func writeLicenses(w io.Writer, list io.Reader) error {
	components, err := readComponents(list)
	if err != nil {
		return fmt.Errorf("reading the list of packages: %w", err)
	}
	text := []byte(licensesHeader)
	byTitle := func(a, b component) int { return strings.Compare(a.title, b.title) }
	for _, c := range slices.SortedFunc(maps.Keys(components), byTitle) {
		files, err := readLicenses(c.root, components[c])
		if errors.Is(err, errNoLicense) && c.source == goSource {
			files, err = readGoLicense(components)
		}
		if err != nil {
			return fmt.Errorf("the license of %s: %w", c.title, err)
		}
		text = fmt.Appendf(text, "\n======== %s ========\n\nSource: %s\n%s", c.title, c.source, files)
	}
	_, err = w.Write(text)
	return err
}

// readComponents returns each component with the directories whose licenses apply, relative to its
// root. These are the directories of the listed packages and their parents, because a module may
// contain copied code that has its own license.
func readComponents(list io.Reader) (map[component][]string, error) {
	components := map[component][]string{}
	for decoder := json.NewDecoder(list); ; {
		var p listedPackage
		if err := decoder.Decode(&p); errors.Is(err, io.EOF) {
			return components, nil
		} else if err != nil {
			return nil, err
		}
		switch m := p.Module; {
		case p.ImportPath == "runtime":
			components[component{"Go standard library " + runtime.Version(), goSource, p.Root}] = []string{"."}
		case p.Standard:
			// Every program has the runtime, whose Root is GOROOT. Vendored packages may report another Root.
		case m == nil:
			return nil, fmt.Errorf("package %s belongs to no module", p.ImportPath)
		case !m.Main:
			dir, err := filepath.Rel(m.Dir, p.Dir)
			if err != nil {
				return nil, err
			}
			c := component{m.Path + " " + m.Version, "https://pkg.go.dev/" + m.Path + "@" + m.Version, m.Dir}
			for ; dir != "."; dir = filepath.Dir(dir) {
				components[c] = append(components[c], dir)
			}
			components[c] = append(components[c], ".")
		}
	}
}

// readGoLicense returns the license of the standard library for an installation of Go that lacks it, as the packages of
// some distributions do. The Go project publishes golang.org/x/sys under the same texts.
func readGoLicense(components map[component][]string) ([]byte, error) {
	for c := range components {
		if strings.HasPrefix(c.title, "golang.org/x/sys ") {
			return readLicenses(c.root, []string{"."})
		}
	}
	return nil, fmt.Errorf("this installation of Go has %w: use Go from go.dev", errNoLicense)
}

// readLicenses returns the names and texts of the licenses and notices in the given directories of root.
func readLicenses(root string, dirs []string) ([]byte, error) {
	var text []byte
	licensed := false
	for _, dir := range slices.Compact(slices.Sorted(slices.Values(dirs))) {
		files, err := os.ReadDir(filepath.Join(root, dir))
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			name := file.Name()
			isLicense := licenseName.MatchString(name)
			if file.IsDir() || path.Ext(name) == ".go" || !isLicense && !noticeName.MatchString(name) {
				continue
			}
			content, err := os.ReadFile(filepath.Join(root, dir, name))
			if err != nil {
				return nil, err
			}
			licensed = licensed || isLicense && dir == "."
			text = fmt.Appendf(text, "\n---- %s ----\n\n%s\n", path.Join(dir, name), strings.TrimRight(string(content), "\r\n"))
		}
	}
	if !licensed {
		return nil, fmt.Errorf("%s has %w", root, errNoLicense)
	}
	return text, nil
}
