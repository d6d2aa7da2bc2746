package e2e

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/test/cluster"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestLogParts asks the node that holds the output, and those that forward.
//
//rota:suite long
func TestLogParts(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t, cluster.Options{})
	put(t, c.Client(0), oneTask("talk", model.Task{Name: "main", Driver: model.DriverShell, Command: "echo one; sleep 0.7; echo two >&2; sleep 0.7; seq 100 199"}))
	id := runJob(t, c.Client(0), "talk")
	for _, n := range c.Nodes {
		waitRun(t, n.Client(), id)
		get := func(path, tag string) (*http.Response, string) { return getUnless(t, n.Addr(c)+path, tag) }
		logs := "/v1/runs/" + id + "/logs?"
		for query, want := range map[string]string{
			"stream=stdout&offset=4&limit=3": "4/404:100", "stream=stdout&tail=4&limit=9": "400/404:199\n", "limit=2": "/408:ontw", "stream=stderr": "/4:two\n",
		} {
			resp, text := get(logs+query, "")
			if got := resp.Header.Get(api.HeaderLogOffset) + "/" + resp.Header.Get(api.HeaderLogSize) + ":" + text; got != want {
				t.Errorf("%s, %s: %q, want %q", n.Name, query, got, want)
			}
		}
		resp, text := get(logs+"format=lines", "")
		var got api.LogLines
		if err := json.Unmarshal([]byte(text), &got); err != nil || len(got.Lines) != 102 || !resp.Uncompressed {
			t.Fatalf("%s: %.300s, gzip %t, %v", n.Name, text, resp.Uncompressed, err)
		}
		if l := got.Lines; l[1].Stream != "stderr" || l[2].Text != "100\n" || l[2].Time.Sub(l[0].Time) < 700*time.Millisecond {
			t.Errorf("%s: %+v", n.Name, l[:3])
		}
		for _, path := range []string{logs + "format=lines", "/v1/runs/" + id + "?consistent"} {
			first, _ := get(path, "")
			if again, text := get(path, first.Header.Get("ETag")); again.StatusCode != http.StatusNotModified {
				t.Errorf("%s, %s: %s %.100s", n.Name, path, again.Status, text)
			}
		}
	}
}

// getUnless gets a URL unless it has that ETag. The body is read and closed.
func getUnless(t *testing.T, url, tag string) (*http.Response, string) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("If-None-Match", tag)
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	var text strings.Builder
	if _, err := io.Copy(&text, resp.Body); err != nil {
		t.Fatal(err)
	}
	return resp, text.String()
}
