package browser

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/page"
)

// trust adds certificate authorities to the database that Chromium reads in a home directory.
func trust(t testing.TB, home string, authorities [][]byte) error {
	if len(authorities) == 0 {
		return nil
	}
	database := filepath.Join(home, ".pki", "nssdb")
	if err := os.MkdirAll(database, 0o700); err != nil {
		return err
	}
	if err := certutil(t.Context(), database, nil, "-N", "--empty-password"); err != nil {
		return err
	}
	for i, authority := range authorities {
		if err := certutil(t.Context(), database, authority, "-A", "-a", "-t", "C,,", "-n", fmt.Sprint("authority ", i)); err != nil {
			return err
		}
	}
	return nil
}

func certutil(ctx context.Context, database string, stdin []byte, args ...string) error {
	cmd := exec.CommandContext(ctx, "certutil", append(args, "-d", "sql:"+database)...)
	cmd.Stdin = bytes.NewReader(stdin)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("certutil %s: %w: %s", args[0], err, out)
	}
	return nil
}

// OpenDespiteWarning loads a URL whose certificate the browser does not trust, and accepts the warning as a user would.
func (tab *Tab) OpenDespiteWarning(url string) {
	tab.t.Helper()
	tab.browser.Allow(url)
	send(tab, page.Navigate, page.NavigateParams{URL: url})
	tab.Click("#details-button")
	tab.WaitText("#proceed-link", "Proceed")
	tab.Run(`document.querySelector("#proceed-link").click()`)
}
