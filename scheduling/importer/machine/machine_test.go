package machine

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/scheduling/importer"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// tree makes a file system. A text that begins with "-> " makes a link, and one with "#!" a program.
func tree(t *testing.T, files map[string]string) *Machine {
	t.Helper()
	root := t.TempDir()
	for name, text := range files {
		path, mode := filepath.Join(root, name), os.FileMode(0o644)
		if strings.HasPrefix(text, "#!") {
			mode = 0o755
		}
		err := os.MkdirAll(filepath.Dir(path), 0o755)
		if target, isLink := strings.CutPrefix(text, "-> "); err == nil && isLink {
			err = os.Symlink(target, path)
		} else if err == nil {
			err = os.WriteFile(path, []byte(text), mode)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return &Machine{Root: root}
}

func TestAWholeMachine(t *testing.T) {
	const wants = "etc/systemd/system/timers.target.wants/"
	m := tree(t, map[string]string{
		"etc/hostname": "web1\n", "etc/localtime": "-> ../usr/share/zoneinfo/Asia/Tokyo", "etc/debian_version": "12",
		"etc/crontab":         "CRON_TZ=UTC\n17 * * * * root run-parts /etc/cron.hourly\n",
		"etc/cron.hourly/a":   "#!/bin/sh",
		"etc/cron.daily/b":    "#!/bin/sh",
		"etc/cron.daily/c":    "not executable",
		"etc/cron.d/linked":   "-> /opt/app/cron",
		"etc/cron.d/dangling": "-> /nothing",
		"opt/app/cron":        "@daily app /opt/app/run\n",

		"var/spool/cron/crontabs/bob": "@daily /home/bob/run\n",

		wants + "dump@a.timer": "-> /lib/systemd/system/dump@.timer",
		wants + "masked.timer": "-> /lib/systemd/system/masked.timer",
		"lib":                  "-> usr/lib",

		"usr/lib/systemd/system/dump@.timer":            "[Timer]\nOnCalendar=daily",
		"usr/lib/systemd/system/dump@.service":          "[Service]\nExecStart=/bin/dump %i",
		"usr/lib/systemd/system/dump@.service.d/u.conf": "[Service]\nUser=overridden",
		"etc/systemd/system/dump@.service.d/u.conf":     "[Service]\nUser=db-%i",
		"usr/lib/systemd/system/disabled.timer":         "[Timer]\nOnCalendar=daily",
		"usr/lib/systemd/system/masked.timer":           "[Timer]\nOnCalendar=daily",
		"etc/systemd/system/masked.timer":               "-> /dev/null",
	})
	crontabs, errCrontabs := m.Crontabs()
	timers, errTimers := m.Timers()
	result, err := importer.Convert(draft.Options{Node: m.Name(), Timezone: m.Timezone(), Cron: m.Cron()},
		importer.Input{Format: importer.Crontab, Files: crontabs}, importer.Input{Format: importer.Systemd, Files: timers})
	if errCrontabs != nil || errTimers != nil || err != nil {
		t.Fatal(errCrontabs, errTimers, err)
	}
	var got []string
	for _, m := range regexp.MustCompile(`(?s)job "web1-(\S+?)(?:-[0-9a-f]{6})?" (.*?)user += "(\S+)"`).FindAllStringSubmatch(result.Parts[0], -1) {
		if got = append(got, m[1]+" as "+m[3]); strings.Contains(m[2], "paused") {
			got = append(got, "paused")
		}
	}
	want := []string{"run-parts as root", "run as app", "run as bob", "cron.daily-b as root", "cron.daily-c as root", "paused", "dump-a as db-a"}
	if diff := cmp.Diff(want, got); diff != "" || strings.Count(result.Parts[0], "Asia/Tokyo") != result.Jobs || strings.Contains(result.Parts[0], "left out") {
		t.Error(diff, result.Parts[0])
	}
}

func TestServicesThatStartWithAServiceAreNamed(t *testing.T) {
	for _, folder := range []string{"snap@a.service.wants", "snap@.service.requires", "snap@a.service.upholds"} {
		const units = "etc/systemd/system/"
		timers, err := tree(t, map[string]string{
			units + "timers.target.wants/snap@a.timer": "-> ../snap@.timer",
			units + "snap@.timer":                      "[Timer]\nOnCalendar=daily",
			units + "snap@.service":                    "[Service]\nExecStart=/bin/snap",
			units + folder + "/prune.service":          "-> ../prune.service",
		}).Timers()
		if err != nil {
			t.Fatal(err)
		}
		result, err := importer.Convert(draft.Options{Node: "web1", Timezone: "UTC"}, importer.Input{Format: importer.Systemd, Files: timers})
		if err != nil || !strings.Contains(result.Parts[0], "also started prune.service") {
			t.Errorf("%s: %v\n%+v", folder, err, result)
		}
	}
}
