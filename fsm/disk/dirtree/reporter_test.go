package dirtree

import (
	"errors"
	"io/fs"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestMountPointsAreReportedOnceADay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		var r Reporter
		logger := slog.New(slog.NewTextHandler(&log, nil))
		mounts := errors.Join(&MountError{Path: "/a"}, &MountError{Path: "/b"})
		for range 48 {
			must(t, r.Report(logger, mounts))
			if err := r.Report(logger, errors.Join(mounts, fs.ErrPermission)); !errors.Is(err, fs.ErrPermission) {
				t.Fatalf("the other error became %v", err)
			}
			<-time.After(time.Hour)
		}
		if strings.Count(log.String(), "path=/a") != 2 || strings.Count(log.String(), "path=/b") != 2 {
			t.Errorf("the log of two days:\n%s", &log)
		}
	})
}
