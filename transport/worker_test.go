package transport

import (
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// unadmitted echoes what workers send, and never admits them.
type unadmitted struct{}

func (unadmitted) ServeWorker(conn *tls.Conn, _ func()) { _, _ = io.Copy(conn, conn) }
func (unadmitted) ForeignWorker(net.Addr)               {}

func echoes(conn net.Conn) bool {
	_, _ = conn.Write([]byte{1})
	_, err := conn.Read(make([]byte, 1))
	return err == nil
}

func TestConnectingWorkersHaveTheirOwnLimit(t *testing.T) {
	const limit = 4
	public, err := clusterkey.NewPublicKey()
	if err != nil {
		t.Fatal(err)
	}
	key, err := clusterkey.NewWorkerKey()
	if err != nil {
		t.Fatal(err)
	}
	link := NewLink(newRing(t), nil)
	link.ShowPeople(public)
	_, addr := serveHTTP(t, HTTPConfig{Link: link, Handler: sayWho, Workers: unadmitted{}, MaxConns: limit, ReadHeaderTimeout: time.Minute})
	s := &crowdedServer{t, addr}
	client := s.dial("127.0.0.2")
	status(client, "/")

	var workers []net.Conn
	for i := range workerLimit(limit).all + 1 {
		conn := tls.Client(s.dial(net.IPv4(127, 0, 1, byte(1+i)).String()), key.Client(public.Pin()))
		if !echoes(conn) {
			t.Fatalf("worker %d cannot connect", i)
		}
		workers = append(workers, conn)
	}
	for i, conn := range workers {
		if open := echoes(conn); open != (i > 0) {
			t.Errorf("the connection of worker %d is open: %t; only the oldest should have made room", i, open)
		}
	}
	if got := status(client, "/"); got != http.StatusOK {
		t.Errorf("a client that connected before the workers got %d", got)
	}
}
