package main

import (
	"slices"
	"strings"
	"testing"
)

func TestTranslationsAreLoadedWithTheirCode(t *testing.T) {
	b, err := newBundle(sample(t, map[string]string{
		"src/i18n/zh/one.json": `{"First": "甲", "Lazy \"call\"": "乙"}`,
		"src/i18n/zh/two.json": `{"First": "甲", "Lazy title": "丙", "Unused": "丁"}`,
		"src/i18n/i18n.ts":     `export const t = console.log, addChinese = console.info;`,
		"src/main.tsx":         `import "./main.css"; import { t } from "./i18n/i18n"; t("First"); import("./lazy");`,
		"src/lazy.ts":          "import { t } from './i18n/i18n'; t(\n\"Lazy \\\"call\\\"\"); [\"Lazy title\"].map(t);",
	}))
	if err != nil {
		t.Fatal(err)
	}
	for chinese, want := range map[string]string{"甲": "first", "乙": "lazy", "丙": "lazy", "丁": ""} {
		got := ""
		for name, body := range b.files {
			switch {
			case !strings.Contains(string(body), chinese):
			case slices.Contains(b.firstLoad, name):
				got += "first"
			default:
				got += "lazy"
			}
		}
		if got != want {
			t.Errorf("%s is loaded %q, want %q", chinese, got, want)
		}
	}
}

func TestInvalidTranslationsAreRefused(t *testing.T) {
	for want, second := range map[string]string{"another file has": `{"Run": "乙"}`, "line break": `{"a\nb": "乙"}`, "two.json": `{`} {
		_, err := newBundle(sample(t, map[string]string{"src/i18n/zh/one.json": `{"Run": "甲"}`, "src/i18n/zh/two.json": second}))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
}
