package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	// packageDir matches the folder of the innermost npm package in a path.
	packageDir  = regexp.MustCompile(`^(.*/)?node_modules/(@[^/]+/)?[^/]+`)
	licenseName = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice)\b`)
)

// addLicenses collects the licences of the packages that have code in the bundle.
func (b *bundle) addLicenses() error {
	dirs := map[string]bool{}
	for _, out := range b.outputs {
		for input, share := range out.Inputs {
			if dir := packageDir.FindString(input); dir != "" && share.BytesInOutput > 0 {
				dirs[dir] = true
			}
		}
	}
	text := []byte("The web page of rota contains these libraries.\n")
	for _, dir := range slices.Sorted(maps.Keys(dirs)) {
		section, err := licenseOf(filepath.Join(b.root, dir))
		if err != nil {
			return fmt.Errorf("the licence of %s: %w", dir, err)
		}
		text = append(text, section...)
	}
	b.files[licenses] = text
	return nil
}

// licenseOf returns a package's section of licenses.txt.
func licenseOf(dir string) (string, error) {
	manifest, err := os.ReadFile(filepath.Join(dir, "package.json"))
	if err != nil {
		return "", err
	}
	var p struct{ Name, Version string }
	if err := json.Unmarshal(manifest, &p); err != nil {
		return "", err
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}
	var texts []string
	for _, entry := range entries {
		if entry.IsDir() || !licenseName.MatchString(entry.Name()) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return "", err
		}
		texts = append(texts, strings.ReplaceAll(string(bytes.TrimSpace(text)), "\r\n", "\n"))
	}
	if len(texts) == 0 {
		return "", fmt.Errorf("%s has no file LICENSE, and may not be shipped without one", p.Name)
	}
	return fmt.Sprintf("\n======== %s %s ========\n\n%s\n", p.Name, p.Version, strings.Join(texts, "\n\n")), nil
}
