package cluster

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"syscall"
	"testing"
)

// s3Identities lets one key do everything. Anonymous clients may create and list buckets, so that tests need no client
// library, but may neither read nor write objects.
const s3Identities = `{"identities": [
  {"name": "rota", "credentials": [{"accessKey": "test-key", "secretKey": "test-secret"}], "actions": ["Admin", "Read", "Write", "List"]},
  {"name": "anonymous", "actions": ["List"]}
]}`

// S3 is a real S3-compatible server, SeaweedFS, on 127.0.0.1. It has one empty bucket.
type S3 struct {
	// URL is that of the bucket, and Credentials a file with a key for it.
	URL, Credentials string

	t   testing.TB
	cmd *exec.Cmd
}

// StartS3 runs the server until the test ends, and returns when it has its bucket.
func StartS3(t testing.TB) *S3 {
	t.Helper()
	dir, ports := t.TempDir(), freePorts(t, 8)
	s := &S3{t: t, URL: "http://127.0.0.1:" + ports[6] + "/output", Credentials: filepath.Join(dir, "credentials")}
	for name, text := range map[string]string{"s3.json": s3Identities, "credentials": "[default]\naws_access_key_id = test-key\naws_secret_access_key = test-secret\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	log, err := os.Create(filepath.Join(t.ArtifactDir(), "seaweedfs.log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	s.cmd = exec.Command(Tool(t, "weed"), "-logtostderr", "server", "-dir", dir, "-ip", "127.0.0.1", "-ip.bind", "127.0.0.1", "-master.telemetry=false",
		"-master.peers", "none", "-master.volumeSizeLimitMB", "64", "-volume.max", "32", "-volume.minFreeSpace", "0",
		"-master.port", ports[0], "-master.port.grpc", ports[1], "-volume.port", ports[2], "-volume.port.grpc", ports[3],
		"-filer", "-filer.port", ports[4], "-filer.port.grpc", ports[5], "-filer.localSocket", filepath.Join(dir, "f"),
		"-s3", "-s3.port", ports[6], "-s3.port.grpc", ports[7], "-s3.port.iceberg", "0", "-s3.localSocket", filepath.Join(dir, "s"), "-s3.config", filepath.Join(dir, "s3.json"))
	s.cmd.Dir, s.cmd.Stdout, s.cmd.Stderr = dir, log, log
	if err := newSpawner(t).start(s.cmd); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_, _ = s.cmd.Process.Kill(), s.cmd.Wait() // they report the kill
	})
	Eventually(t, settleWithin, "SeaweedFS to create a bucket", func() error {
		// A directory below /buckets of the filer is a bucket.
		_, _ = s.request(http.MethodPost, "http://127.0.0.1:"+ports[4]+"/buckets/output/")
		_, err := s.Keys()
		return err
	})
	return s
}

// freePorts returns distinct ports that are unused now. They are below the range from which the kernel assigns ports.
func freePorts(t testing.TB, n int) (ports []string) {
	t.Helper()
	for port := 20000 + os.Getpid()%1000*10; len(ports) < n; port++ {
		if port > 32000 {
			t.Fatal("no free ports")
		}
		if l, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(port)); err == nil {
			l.Close()
			ports = append(ports, strconv.Itoa(port))
		}
	}
	return ports
}

func (s *S3) request(method, url string) ([]byte, error) {
	req, err := http.NewRequestWithContext(s.t.Context(), method, url, http.NoBody)
	if err != nil {
		return nil, err
	}
	resp, err := (&http.Client{Timeout: settleWithin, Transport: &http.Transport{DisableKeepAlives: true}}).Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: %s %s", method, url, resp.Status, body)
	}
	return body, err
}

// Keys returns the keys of the first thousand objects.
func (s *S3) Keys() (keys []string, err error) {
	body, err := s.request(http.MethodGet, s.URL+"?list-type=2")
	for _, match := range regexp.MustCompile(`<Key>([^<]*)</Key>`).FindAllSubmatch(body, -1) {
		keys = append(keys, string(match[1]))
	}
	return keys, err
}

// Settings returns the block of an agent's settings that uses the bucket.
func (s *S3) Settings() string {
	return fmt.Sprintf("output_store {\n  url = %q\n  credentials_file = %q\n}\n", s.URL+"/rota", s.Credentials)
}

// Freeze stops the server's process, so that connections are accepted but get no response.
func (s *S3) Freeze() { s.signal(syscall.SIGSTOP) }

// Thaw ends a Freeze.
func (s *S3) Thaw() { s.signal(syscall.SIGCONT) }

func (s *S3) signal(sig syscall.Signal) {
	if err := s.cmd.Process.Signal(sig); err != nil {
		s.t.Fatal(err)
	}
}
