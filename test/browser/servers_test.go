package browser

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/test/cluster"
)

// server is a program that runs until its test ends.
type server struct {
	logPath string
	stop    func()
}

func startServer(t *testing.T, program string, args ...string) *server {
	t.Helper()
	path, err := exec.LookPath(program)
	needTool(t, program, err)
	s := &server{logPath: filepath.Join(t.TempDir(), "log")}
	log, err := os.Create(s.logPath)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	cmd := exec.CommandContext(t.Context(), path, args...)
	cmd.Stdout, cmd.Stderr = log, log
	cluster.StartProcess(t, cmd)
	s.stop = sync.OnceFunc(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	t.Cleanup(func() {
		if s.stop(); t.Failed() {
			t.Logf("%s:\n%s", program, s.log())
		}
	})
	return s
}

func (s *server) log() string {
	text, _ := os.ReadFile(s.logPath)
	return string(text)
}

// awaitMatch waits until a growing text matches a pattern, and returns the pattern's first group.
func awaitMatch(t *testing.T, text func() string, pattern string) (found string) {
	t.Helper()
	cluster.Eventually(t, startWithin, pattern, func() error {
		match := regexp.MustCompile(pattern).FindStringSubmatch(text())
		if match == nil {
			return errors.New(text())
		}
		found = match[1]
		return nil
	})
	return found
}

// startProvider starts npm's oidc-provider, and returns it with its issuer. groups is a JSON object.
func startProvider(t *testing.T, redirect, secret, groups string) (*server, string) {
	t.Helper()
	_, err := os.Stat("../../transport/httpapi/ui/node_modules/oidc-provider")
	needTool(t, "oidc-provider", err)
	s := startServer(t, "node", "testdata/provider.mjs", fmt.Sprintf(`{"redirect": %q, "secret": %q, "groups": %s}`, redirect, secret, groups))
	return s, awaitMatch(t, s.log, `issuer (\S+)\n`)
}

// example returns the code block of a language in the manual's page on signing in.
func example(t *testing.T, language string) string {
	t.Helper()
	page, err := os.ReadFile("../../docs/cluster/sign-in.md")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, found := strings.Cut(string(page), "```"+language+"\n")
	if !found {
		t.Fatalf("the manual has no %s example", language)
	}
	block, _, _ := strings.Cut(rest, "```")
	return block
}

func writeFile(t *testing.T, path string, content []byte) string {
	t.Helper()
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// proxy is nginx with the configuration of the manual.
type proxy struct {
	dir string
	// reserved holds the address until nginx starts.
	reserved net.Listener
	// url is where the cluster is served; caFile and authority hold the proxy's certificate.
	url, caFile string
	authority   []byte
}

// newProxy chooses the address and the certificate, which the cluster's configuration needs before nginx can start.
func newProxy(t *testing.T) *proxy {
	t.Helper()
	reserved, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { reserved.Close() })
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "proxy"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true,
	}
	der, errCert := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	private, errKey := x509.MarshalPKCS8PrivateKey(key)
	if err := errors.Join(errCert, errKey); err != nil {
		t.Fatal(err)
	}
	p := &proxy{dir: t.TempDir(), reserved: reserved, url: "https://" + reserved.Addr().String() + "/rota"}
	p.authority = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	p.caFile = writeFile(t, filepath.Join(p.dir, "ops.pem"), p.authority)
	writeFile(t, filepath.Join(p.dir, "ops-key.pem"), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}))
	return p
}

// start runs nginx in front of three nodes. It sends consecutive requests to different nodes.
func (p *proxy) start(t *testing.T, c *cluster.Cluster, clusterAuthority []byte) {
	t.Helper()
	writeFile(t, filepath.Join(p.dir, "rota-ca.pem"), clusterAuthority)
	address := p.reserved.Addr().String()
	replacements := []string{"/etc/nginx", p.dir, "443 ssl", address + " ssl"}
	for i, n := range c.Nodes {
		replacements = append(replacements, fmt.Sprintf("192.0.2.1%d:7700", i+1), strings.TrimPrefix(n.Addr(c), "http://"))
	}
	config := "daemon off; master_process off; pid nginx.pid; events {}\nhttp {\naccess_log off;\n"
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		config += kind + "_temp_path " + kind + ";\n"
	}
	config += strings.NewReplacer(replacements...).Replace(example(t, "nginx")) + "}\n"
	p.reserved.Close()
	startServer(t, "nginx", "-e", "stderr", "-p", p.dir, "-c", writeFile(t, filepath.Join(p.dir, "nginx.conf"), []byte(config)))
	cluster.Eventually(t, stepWithin, "nginx listens", func() error {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})
}
