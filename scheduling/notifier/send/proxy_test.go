package send

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/notifier/send/sendtest"
)

// TestProxy uses a host that the sender cannot dial, so a message arrives only through the proxy.
func TestProxy(t *testing.T) {
	service := sendtest.New("webhook", sendtest.Options{})
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodConnect || r.Header.Get("Proxy-Authorization") == "" {
			w.WriteHeader(http.StatusProxyAuthRequired)
			return
		}
		service.ServeHTTP(w, r)
	}))
	defer proxy.Close()
	address, _ := url.Parse(proxy.URL)
	address.User = url.UserPassword("me", "hunter2")
	r := newRig(t, "webhook")
	r.sender = New(Config{Wall: r.now, Dial: dialLoopback, Proxy: http.ProxyURL(address)})
	defer r.sender.Close()

	target := "http://hooks.invalid" + service.Path()
	r.spec.URL = model.Secret(target)
	block := failure("nightly")
	block.Kind, block.Target = model.NotifyWebhook, &model.Notify{Kind: model.NotifyWebhook, URL: target}
	if errReceiver, errBlock := r.send(failure("nightly")), r.sender.Notify(t.Context(), block); len(service.Messages()) != 2 {
		t.Fatalf("%d messages arrived; errors: %v, %v", len(service.Messages()), errReceiver, errBlock)
	}

	r.spec.URL = "https://hooks.invalid/x"
	err := r.send(failure("nightly"))
	fails(t, err, "the proxy "+address.Host+" refused", "407")
	if strings.Contains(err.Error(), "hunter2") {
		t.Errorf("the error shows the proxy's password: %v", err)
	}
}
