package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	esbuild "github.com/evanw/esbuild/pkg/api"
)

// translations maps English messages to Chinese messages.
type translations map[string]string

// readTranslations merges the files in src/i18n/zh. Two files may have the same message only if they agree.
func readTranslations(root string) (translations, error) {
	files, err := filepath.Glob(filepath.Join(root, "src", "i18n", "zh", "*.json"))
	if err != nil {
		return nil, err
	}
	all := translations{}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		var area translations
		if err := json.Unmarshal(data, &area); err != nil {
			return nil, fmt.Errorf("reading %s: %w", file, err)
		}
		for english, chinese := range area {
			if other, found := all[english]; found && other != chinese {
				return nil, fmt.Errorf("%s translates %q as %q, but another file has %q: remove one of them", file, english, chinese, other)
			}
			if strings.Contains(english+chinese, "\n") {
				return nil, fmt.Errorf("%s: the message %q must not contain a line break", file, english)
			}
			all[english] = chinese
		}
	}
	return all, nil
}

// plugin copies each translation into the modules that contain its English message. The translation is then in the
// same chunk as its code, so the first load has no messages of the pages that are loaded on demand.
func (tr translations) plugin(root string) esbuild.Plugin {
	src := filepath.Join(root, "src")
	load := func(args esbuild.OnLoadArgs) (esbuild.OnLoadResult, error) {
		source, err := os.ReadFile(args.Path)
		code := tr.embed(string(source), filepath.Join(src, "i18n", "i18n"))
		return esbuild.OnLoadResult{Contents: &code, Loader: esbuild.LoaderDefault}, err
	}
	return esbuild.Plugin{Name: "translations", Setup: func(build esbuild.PluginBuild) {
		build.OnLoad(esbuild.OnLoadOptions{Filter: "^" + regexp.QuoteMeta(src) + `/.*\.tsx?$`}, load)
	}}
}

// directCall matches a call of t with a literal message.
var directCall = regexp.MustCompile(`(^|[^\w.$]|\.\.\.)(t\(\s*)("(?:[^"\\\n]|\\.)*")`)

// embed adds translations to the source of a module, without moving its lines. In a direct call, the translation is
// appended to the message, which avoids a second copy of the English text. A message that appears anywhere else, such
// as in a table of titles, is registered with addChinese, which the module runtime exports.
func (tr translations) embed(source, runtime string) string {
	source = directCall.ReplaceAllStringFunc(source, func(call string) string {
		parts := directCall.FindStringSubmatch(call)
		english, _ := strconv.Unquote(parts[3])
		if chinese, found := tr[english]; found {
			return parts[1] + parts[2] + quote(english+"\n"+chinese)
		}
		return call
	})
	var pairs []string
	for english, chinese := range tr {
		if strings.Contains(source, `"`+english+`"`) || strings.Contains(source, `'`+english+`'`) {
			pairs = append(pairs, "["+quote(english)+","+quote(chinese)+"]")
		}
	}
	if len(pairs) == 0 {
		return source
	}
	slices.Sort(pairs)
	return fmt.Sprintf("import { addChinese as __addChinese } from %s; __addChinese(%s); %s", quote(runtime), strings.Join(pairs, ","), source)
}

// quote returns a JavaScript string literal.
func quote(text string) string {
	literal, _ := json.Marshal(text) // a string cannot fail
	return string(literal)
}
