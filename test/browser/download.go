package browser

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	cdpbrowser "github.com/chromedp/cdproto/browser"
)

// download is a file that the browser saves, under the name of its id.
type download struct {
	id, url, name string
	state         cdpbrowser.DownloadProgressState
	// taken is set once WaitDownload has returned it.
	taken bool
}

func (b *Browser) beginDownload(e *cdpbrowser.EventDownloadWillBegin) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.downloads = append(b.downloads, &download{
		id: e.GUID, url: e.URL, name: e.SuggestedFilename, state: cdpbrowser.DownloadProgressStateInProgress,
	})
}

func (b *Browser) advanceDownload(e *cdpbrowser.EventDownloadProgress) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, d := range b.downloads {
		if d.id == e.GUID {
			d.state = e.State
		}
	}
}

// takeDownload returns the oldest download that was not taken, if it is complete.
func (b *Browser) takeDownload() (download, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, d := range b.downloads {
		if d.taken {
			continue
		}
		if d.state != cdpbrowser.DownloadProgressStateCompleted {
			return download{}, fmt.Errorf("%s is %s", d.url, d.state)
		}
		d.taken = true
		return *d, nil
	}
	return download{}, errors.New("none has begun")
}

// WaitDownload waits for the browser's next download, which may have begun before the call.
func (tab *Tab) WaitDownload() (name string, content []byte) {
	tab.t.Helper()
	var d download
	tab.poll("a download", func(context.Context) (err error) {
		d, err = tab.browser.takeDownload()
		return err
	})
	content, err := os.ReadFile(filepath.Join(tab.browser.dir, d.id))
	if err != nil {
		tab.t.Fatal(err)
	}
	return d.name, content
}
