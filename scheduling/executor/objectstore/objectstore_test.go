package objectstore

import (
	"bytes"
	"context"
	"crypto/md5"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"
)

// fakeBucket holds one object, and rejects chunked signing and uploads without a correct checksum.
type fakeBucket struct {
	// refusals has an error code for each method that fails.
	refusals map[string]string

	mu      sync.Mutex
	written string // the host and the path of the last upload
	object  []byte
}

func (b *fakeBucket) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case b.refusals[r.Method] != "":
		http.Error(w, "<Error><Code>"+b.refusals[r.Method]+"</Code></Error>", http.StatusForbidden)
	case strings.HasPrefix(r.Header.Get("X-Amz-Content-Sha256"), "STREAMING"):
		http.Error(w, "<Error><Code>NotImplemented</Code></Error>", http.StatusBadRequest)
	case r.Method == http.MethodPut:
		b.written = r.Host + r.URL.Path
		b.object, _ = io.ReadAll(r.Body)
		if sum := md5.Sum(b.object); r.Header.Get("Content-MD5") != base64.StdEncoding.EncodeToString(sum[:]) {
			http.Error(w, "<Error><Code>BadDigest</Code></Error>", http.StatusBadRequest)
		}
	case r.Method == http.MethodDelete:
		b.object = nil
		w.WriteHeader(http.StatusNoContent)
	case r.URL.Query().Has("list-type"):
		fmt.Fprint(w, "<ListBucketResult/>")
	default:
		http.ServeContent(w, r, "", time.Now(), bytes.NewReader(b.object))
	}
}

// check runs Check with a dialer that connects every host to the fake.
func (b *fakeBucket) check(t *testing.T, settings Settings) error {
	t.Helper()
	server := httptest.NewServer(b)
	defer server.Close()
	settings.AccessKey, settings.SecretKey = "key", "secret"
	store, err := New(settings)
	if err != nil {
		return err
	}
	defer store.Close()
	store.transport.DialContext = func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, server.Listener.Addr().String())
	}
	return store.Check(t.Context())
}

func TestTheConfiguredEndpointIsUsed(t *testing.T) {
	for want, settings := range map[string]Settings{
		"store.test:9000/logs/a/b/":                  {URL: "http://store.test:9000/logs/a/b"},
		"logs-1.store.test:9000/a/b/":                {URL: "http://logs-1.store.test:9000/a/b", VirtualHosted: true},
		"logs.s3.eu-west-1.amazonaws.com/":           {URL: "http://s3.eu-west-1.amazonaws.com/logs"},
		"logs.s3.eu-west-2.amazonaws.com/":           {URL: "http://logs.s3.eu-west-2.amazonaws.com", VirtualHosted: true},
		"logs.s3.eu-west-3.amazonaws.com/":           {URL: "http://s3.amazonaws.com/logs", Region: "eu-west-3"},
		"logs.s3.xx-new-1.amazonaws.com/":            {URL: "http://s3.xx-new-1.amazonaws.com/logs"},
		"my.logs.s3.eu-west-1.amazonaws.com/":        {URL: "http://s3.eu-west-1.amazonaws.com/my.logs"},
		"logs.s3.dualstack.eu-west-1.amazonaws.com/": {URL: "http://s3.dualstack.eu-west-1.amazonaws.com/logs"},
		"logs.oss-cn-hangzhou.aliyuncs.com/":         {URL: "http://oss-cn-hangzhou.aliyuncs.com/logs"},
	} {
		var bucket fakeBucket
		if err := bucket.check(t, settings); err != nil || !strings.HasPrefix(bucket.written, want+"-check-") || bucket.object != nil {
			t.Errorf("%s: wrote to %q, want %s, and left %q: %v", settings.URL, bucket.written, want, bucket.object, err)
		}
	}
}

func TestCheckReportsRefusals(t *testing.T) {
	for want, refusals := range map[string]map[string]string{
		"writing to":         {http.MethodPut: "AccessDenied"},
		"set virtual_hosted": {http.MethodGet: "PathStyleDomainForbidden"},
		"<nil>":              {http.MethodDelete: "AccessDenied"},
	} {
		bucket := fakeBucket{refusals: refusals}
		if err := bucket.check(t, Settings{URL: "http://store.test/logs"}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%v: got %v, want %s", refusals, err, want)
		}
	}
}
