package transport

import (
	"crypto/tls"
	"net"
	"net/http"

	"github.com/rota-scheduler/rota/transport/clusterkey"
)

// WorkerHandler serves the connections that workers make to the HTTP port. They use TLS, but not HTTP.
type WorkerHandler interface {
	// ServeWorker serves a connection whose handshake is complete, and returns when it has ended. Until the handler calls
	// admitted, the connection counts against the server's limit for connecting workers. After that, the
	// handler must limit such connections itself, and close them before the server shuts down.
	ServeWorker(conn *tls.Conn, admitted func())
	// ForeignWorker is called when a worker expects another cluster. The worker will abort the handshake.
	ForeignWorker(remote net.Addr)
}

// workerAccess holds the fingerprint (pin) of the key that is presented to workers, and its TLS configuration.
type workerAccess struct {
	pin    string
	config *tls.Config
}

// forWorker returns the configuration for a worker's handshake.
func (l *Link) forWorker(hello *tls.ClientHelloInfo, workers WorkerHandler) *tls.Config {
	access := l.workers.Load()
	if access == nil {
		// This server has not read the cluster's key yet. Without a certificate, the handshake fails with an error that the
		// worker does not mistake for having reached the wrong cluster.
		return &tls.Config{MinVersion: tls.VersionTLS13}
	}
	if clusterkey.ExpectedPin(hello.ServerName) != access.pin {
		workers.ForeignWorker(hello.Conn.RemoteAddr())
	}
	return access.config
}

func (s *HTTPServer) serveWorker(_ *http.Server, conn *tls.Conn, _ http.Handler) {
	s.cfg.Workers.ServeWorker(conn, func() { s.set.remove(acceptedConn(conn)) })
}
