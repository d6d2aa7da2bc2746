package arch

import "testing"

// The package comments are the only list of the packages.
func TestEveryPackageDescribesItself(t *testing.T) {
	for _, p := range packages(t) {
		if path := p.path(); path != "" && !isTest(path) && p.Name != "" && p.Doc == "" {
			t.Errorf("package %s has no package comment", path)
		}
	}
}
