package api_test

import (
	"crypto/tls"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// securedAgent serves what each request has shown, with TLS.
func securedAgent(t *testing.T, config *tls.Config) (addr string, seen *[]string) {
	t.Helper()
	seen = new([]string)
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		*seen = append(*seen, r.Header.Get("Authorization"))
		io.WriteString(w, `{"version":"1"}`)
	}))
	s.TLS = config
	if config != nil {
		s.StartTLS()
	} else {
		s.Start()
	}
	t.Cleanup(s.Close)
	return s.Listener.Addr().String(), seen
}

func clientWith(t *testing.T, addr string, credential api.Credential) *api.Client {
	t.Helper()
	c, err := api.NewClient(addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	if err := c.SetCredential(credential); err != nil {
		t.Fatal(err)
	}
	return c
}

func newKeys(t *testing.T) *clusterkey.Ring {
	t.Helper()
	keys, err := clusterkey.Parse([]byte(clusterkey.NewLine()))
	if err != nil {
		t.Fatal(err)
	}
	return keys
}

func newToken(pin string) string {
	return model.TokenText{
		Pin: pin, ID: model.TokenPart(make([]byte, model.TokenIDBytes)), Secret: model.TokenPart(make([]byte, model.TokenSecretBytes)),
	}.String()
}

func TestTokenGoesToItsClusterAlone(t *testing.T) {
	key, err := clusterkey.NewPublicKey()
	if err != nil {
		t.Fatal(err)
	}
	token := newToken(key.Pin())
	addr, seen := securedAgent(t, key.Server())
	if _, err := clientWith(t, "http://"+addr, api.Credential{Token: token}).Version(t.Context()); err != nil {
		t.Fatal(err)
	}
	if len(*seen) != 1 || (*seen)[0] != "Bearer "+token {
		t.Errorf("the agent saw %q", *seen)
	}

	other, err := clusterkey.NewPublicKey()
	if err != nil {
		t.Fatal(err)
	}
	addr, seen = securedAgent(t, other.Server())
	if _, err := clientWith(t, addr, api.Credential{Token: token}).Version(t.Context()); !errors.Is(err, clusterkey.ErrOtherCluster) || len(*seen) > 0 {
		t.Errorf("another cluster: %v; it saw %q", err, *seen)
	}
	ring, err := clusterkey.Parse([]byte(clusterkey.NewLine()))
	if err != nil {
		t.Fatal(err)
	}
	addr, seen = securedAgent(t, ring.People())
	if _, err := clientWith(t, addr, api.Credential{Token: token}).Version(t.Context()); !errors.Is(err, clusterkey.ErrNotReady) || len(*seen) > 0 {
		t.Errorf("a server that has not had a leader: %v; it saw %q", err, *seen)
	}
	addr, seen = securedAgent(t, nil)
	if _, err := clientWith(t, addr, api.Credential{Token: token}).Version(t.Context()); err == nil || !strings.Contains(err.Error(), "does not use TLS") || len(*seen) > 0 {
		t.Errorf("an agent in plain: %v; it saw %q", err, *seen)
	}
	if err := clientWith(t, addr, api.Credential{}).SetCredential(api.Credential{Token: "rota_x"}); !errors.Is(err, model.ErrInvalid) {
		t.Errorf("half a token: %v", err)
	}
}

func TestKeyFileIsNotSentInPlain(t *testing.T) {
	keys := newKeys(t)
	addr, seen := securedAgent(t, keys.Server())
	if _, err := clientWith(t, addr, api.Credential{Keys: keys}).Version(t.Context()); err != nil {
		t.Fatal(err)
	}
	if len(*seen) != 1 || !keys.IsAdmin(strings.TrimPrefix((*seen)[0], "Bearer ")) {
		t.Errorf("the agent saw %q", *seen)
	}
	if _, err := clientWith(t, addr, api.Credential{Keys: newKeys(t)}).Version(t.Context()); err == nil || !strings.Contains(err.Error(), "has another key") {
		t.Errorf("another key: %v", err)
	}
	// An open cluster goes on to work for whoever has the key file already, without it.
	addr, seen = securedAgent(t, nil)
	c := clientWith(t, addr, api.Credential{Keys: keys})
	for range 2 {
		if _, err := c.Version(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if len(*seen) != 2 || strings.Join(*seen, "") != "" {
		t.Errorf("the agent saw %q", *seen)
	}
	if _, err := clientWith(t, "https://"+addr, api.Credential{Keys: keys}).Version(t.Context()); err == nil {
		t.Error("an address with https was called in plain")
	}
}

func TestSeveralAgentsWithACredential(t *testing.T) {
	keys := newKeys(t)
	plain, _ := securedAgent(t, nil)
	secured, _ := securedAgent(t, keys.Server())
	for _, list := range []string{plain + "," + secured, "127.0.0.1:1," + plain, "127.0.0.1:1," + secured} {
		if _, err := clientWith(t, list, api.Credential{Keys: keys}).Version(t.Context()); err != nil {
			t.Errorf("%s: %v", list, err)
		}
	}
}

// TestSecretsAreNeverSentInPlain: neither without a credential, nor to an agent that speaks no TLS.
// The client only asks whether the agent belongs to "rota dev".
func TestSecretsAreNeverSentInPlain(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet || r.URL.Path != "/v1/secure" || r.Header.Get("Authorization") != "" {
			t.Errorf("%s %s arrived, with the headers %v", r.Method, r.URL, r.Header)
		}
		io.WriteString(w, `{"secured":false}`)
	}))
	defer server.Close()
	addr := server.Listener.Addr().String()
	for says, credential := range map[string]api.Credential{"set ROTA_TOKEN": {}, "has no key file": {Keys: newKeys(t)}} {
		if _, err := clientWith(t, "http://"+addr, credential).PutSecret(t.Context(), "default", "db", "s3cret"); !errors.Is(err, api.ErrPlain) || !strings.Contains(err.Error(), says) {
			t.Errorf("%v, want %q", err, says)
		}
	}
}

// TestPlainAgentsVouchForNothing: with the key file a client takes neither the pin of a new token nor a
// certificate from an agent that speaks no TLS, since that may be any program. The rest still works, as in
// a cluster that is still open.
func TestPlainAgentsVouchForNothing(t *testing.T) {
	var asked []string
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked = append(asked, r.Method+" "+r.URL.Path)
		io.WriteString(w, `{"id":"aaaaaaaaaaaaaaaa","pin":"mmmmmmmmmmmmmmmmmmmmmmmmmm","certificate":"mine","nodes":[{"name":"n1"}]}`)
	}))
	defer s.Close()
	for _, credential := range []api.Credential{{Keys: newKeys(t)}, {}} {
		keyed := credential.Keys != nil
		c := clientWith(t, s.Listener.Addr().String(), credential)
		asked = nil
		if made, err := c.CreateToken(t.Context(), api.CreateToken{Name: "ci", Role: "admin"}); errors.Is(err, api.ErrUnproven) != keyed || len(asked) == 0 != keyed {
			t.Errorf("key file %t: a token with pin %q, %v; %q arrived", keyed, made.Pin, err, asked)
		}
		if got, err := c.Security(t.Context()); err != nil || (got.Certificate == "") != keyed || (got.Pin == "") != keyed || len(got.Nodes) != 1 {
			t.Errorf("key file %t: %+v, %v", keyed, got, err)
		}
	}
}

// TestNodeWithoutTheFirstKey: such a node refuses the certificate of who shows that key. Of one address and
// of several, the error names each once.
func TestNodeWithoutTheFirstKey(t *testing.T) {
	known := clusterkey.NewLine()
	theirs, err := clusterkey.Parse([]byte(known))
	if err != nil {
		t.Fatal(err)
	}
	ours, err := clusterkey.Parse([]byte(clusterkey.NewLine() + "\n" + known))
	if err != nil {
		t.Fatal(err)
	}
	first, _ := securedAgent(t, theirs.Server())
	second, _ := securedAgent(t, theirs.Server())
	for _, addrs := range [][]string{{first}, {first, second}} {
		c := clientWith(t, strings.Join(addrs, ","), api.Credential{Keys: ours})
		_, err := c.CreateToken(t.Context(), api.CreateToken{Name: "ci", Role: "admin"})
		if err == nil {
			t.Fatal("it is let in")
		}
		for _, addr := range addrs {
			if strings.Count(err.Error(), addr) != 1 || strings.Count(err.Error(), ": the node does not know the first key of this key file") != 1 {
				t.Errorf("%v", err)
			}
		}
	}
}
