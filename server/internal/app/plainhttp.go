package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strconv"
	"time"
)

// plainHTTPServer is an HTTP server without TLS.
type plainHTTPServer struct {
	http.Server
	listener net.Listener
}

// listenPlainHTTP opens the configured non-TLS listeners: for devices, metrics and ACME challenges.
func (s *Server) listenPlainHTTP(ctx context.Context) (err error) {
	handler := s.web.PlainHTTPHandler()
	if s.acmeRenewer != nil {
		handler = s.acmeRenewer.HTTPHandler(handler)
	}
	if s.plainHTTP, err = s.newPlainServer(ctx, s.options.PlainHTTPAddr, handler); err != nil {
		return fmt.Errorf("listen for plain HTTP on %s: %w", s.options.PlainHTTPAddr, err)
	}

	if s.plainHTTP != nil {
		s.options.Log.Warn("also serving plain HTTP: anyone on this network can read all traffic, including PINs",
			"at", s.plainHTTP.listener.Addr().String(),
		)
	}

	if s.metrics, err = s.newPlainServer(ctx, s.options.MetricsAddr, s.web.Metrics()); err != nil {
		err = fmt.Errorf("serve metrics on %s: %w", s.options.MetricsAddr, err)
		if s.plainHTTP != nil {
			err = errors.Join(err, s.plainHTTP.listener.Close())
		}
		return err
	}

	if s.metrics != nil {
		s.options.Log.Info("metrics served", "at", s.metrics.listener.Addr().String())
	}

	s.listenACME(ctx)
	return nil
}

// listenACME listens for ACME HTTP challenges and redirects all other requests to the room. A failure to listen is not
// fatal, because the certificate authority can also validate the host name on port 443.
func (s *Server) listenACME(ctx context.Context) {
	if s.acmeRenewer == nil || s.options.ACMEListenAddr == "" || s.options.ACMEListenAddr == s.options.PlainHTTPAddr {
		return
	}

	room := "https://" + net.JoinHostPort(s.options.ACME.HostName, strconv.Itoa(s.Port())) + "/"
	var err error

	s.acme, err = s.newPlainServer(
		ctx,
		s.options.ACMEListenAddr,
		s.acmeRenewer.HTTPHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, room, http.StatusTemporaryRedirect)
		})),
	)
	if err != nil {
		s.options.Log.Warn("cannot listen for ACME HTTP challenges; the CA must reach the room on port 443", "err", err)
	}
}

func (s *Server) newPlainServer(ctx context.Context, address string, handler http.Handler) (*plainHTTPServer, error) {
	if address == "" {
		return nil, nil //nolint:nilnil // not configured
	}

	var lc net.ListenConfig
	l, err := lc.Listen(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}

	p := &plainHTTPServer{listener: l}
	configureHTTP(&p.Server, handler, s.options.Log)
	return p, nil
}

// PlainHTTPPort returns the plain HTTP port, or 0 if it is disabled.
func (s *Server) PlainHTTPPort() int {
	if s.plainHTTP == nil {
		return 0
	}
	if a, ok := s.plainHTTP.listener.Addr().(*net.TCPAddr); ok {
		return a.Port
	}
	return 0
}

// configureHTTP sets a server's handler, timeouts and header limit.
func configureHTTP(s *http.Server, handler http.Handler, log *slog.Logger) {
	s.Handler = closeCancelledConnections(handler)
	s.ReadHeaderTimeout = 10 * time.Second
	s.IdleTimeout = 2 * time.Minute
	s.MaxHeaderBytes = 32 << 10
	// Log the HTTP server's errors at debug level only. Devices that do not trust the certificate yet cause TLS
	// handshake errors all the time.
	s.ErrorLog = slog.NewLogLogger(log.Handler(), slog.LevelDebug)
}

// closeCancelledConnections closes a connection instead of serving a request that is cancelled from the start. That happens
// to every request after one that outlasted its read deadline. The client must repeat the request on a new connection.
func closeCancelledConnections(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Context().Err() != nil {
			panic(http.ErrAbortHandler)
		}
		next.ServeHTTP(w, r)
	})
}
