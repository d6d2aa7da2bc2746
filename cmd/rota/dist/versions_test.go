package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestUsersReadVersions checks that only the table of versions names the released commits. Design documents are exempt.
func TestUsersReadVersions(t *testing.T) {
	read := func(file string) string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	rows := regexp.MustCompile("(?m)^\\| ([\\d.]+) \\| `([0-9a-f]{7})[0-9a-f]*`.*$").FindAllStringSubmatch(read(repository+"/docs/cluster/upgrade.md"), -1)
	if len(rows) < 4 {
		t.Fatalf("the table of versions has %d commits, want at least 4", len(rows))
	}
	for _, file := range append(documents(t), repository+"/CHANGELOG.md") {
		if strings.Contains(file, "/design/") || strings.Contains(file, "/adr/") {
			continue
		}
		text := read(file)
		for _, row := range rows {
			line, version, commit := row[0], row[1], row[2]
			if strings.Contains(strings.Replace(text, line, "", 1), commit) {
				t.Errorf("%s names the commit %s; write %s instead", file, commit, version)
			}
		}
	}
}

// TestOnlyUpgradePageNamesVersions checks that the other pages for users describe only the current product.
func TestOnlyUpgradePageNamesVersions(t *testing.T) {
	version := regexp.MustCompile(`(?i)(?:^|[^\w.])v?0\.[1-9]\d*\.0\b|log format \d+`)
	upgrade := readPage(t, "cluster/upgrade.md")
	if !version.MatchString(upgrade) {
		t.Fatal("the upgrade page names no version")
	}
	for _, page := range append(userPages(t), readPage(t, "../README.md")) {
		found := version.FindString(page)
		if page != upgrade && found != "" {
			title, _, _ := strings.Cut(page, "\n")
			t.Errorf("the page %q mentions %q; move that to the upgrade page or the changelog", title, found)
		}
	}
}
