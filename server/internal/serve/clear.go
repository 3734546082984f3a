package serve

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

// plainServer serves without encryption.
type plainServer struct {
	http.Server
	listener net.Listener
}

// openPlain listens for connections without encryption as well, where the
// operator asked for that: of devices, and of Prometheus.
func (s *Server) openPlain(ctx context.Context) (err error) {
	inClear := s.door.InClear()
	if s.renewal != nil {
		inClear = s.renewal.HTTPHandler(inClear)
	}
	if s.clear, err = s.plainAt(ctx, s.opt.Clear, inClear); err != nil {
		return fmt.Errorf("listen without encryption on %s: %w", s.opt.Clear, err)
	}
	if s.clear != nil {
		s.opt.Log.Warn("served without encryption too: whoever listens on this network reads everything, PINs included", "at", s.clear.listener.Addr().String())
	}
	if s.metrics, err = s.plainAt(ctx, s.opt.Metrics, s.door.Metrics()); err != nil {
		err = fmt.Errorf("serve metrics on %s: %w", s.opt.Metrics, err)
		if s.clear != nil {
			err = errors.Join(err, s.clear.listener.Close())
		}
		return err
	}
	if s.metrics != nil {
		s.opt.Log.Info("metrics served", "at", s.metrics.listener.Addr().String())
	}
	s.openAnswers(ctx)
	return nil
}

// openAnswers listens where the institution's authority finds out whether the
// room has its name, and leads browsers that come there to the room. It may ask
// at port 443 instead: a port that is taken, or not allowed, ends nothing.
func (s *Server) openAnswers(ctx context.Context) {
	if s.renewal == nil || s.opt.AnswerAt == "" || s.opt.AnswerAt == s.opt.Clear {
		return
	}
	room := "https://" + net.JoinHostPort(s.opt.Issuer.Name, strconv.Itoa(s.Port())) + "/"
	var err error
	s.answers, err = s.plainAt(ctx, s.opt.AnswerAt, s.renewal.HTTPHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, room, http.StatusTemporaryRedirect)
	})))
	if err != nil {
		s.opt.Log.Warn("the institution's authority cannot ask here whether the room has its name; it must reach the room at port 443", "err", err)
	}
}

func (s *Server) plainAt(ctx context.Context, address string, door http.Handler) (*plainServer, error) {
	if address == "" {
		return nil, nil //nolint:nilnil // none is asked for
	}
	var lc net.ListenConfig
	l, err := lc.Listen(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	p := &plainServer{listener: l}
	bound(&p.Server, door, s.opt.Log)
	return p, nil
}

// ClearPort is where the server listens without encryption, 0: nowhere.
func (s *Server) ClearPort() int {
	if s.clear == nil {
		return 0
	}
	if a, ok := s.clear.listener.Addr().(*net.TCPAddr); ok {
		return a.Port
	}
	return 0
}

// bound sets the bounds of an HTTP server's connections.
func bound(s *http.Server, door http.Handler, log *slog.Logger) {
	s.Handler, s.ReadHeaderTimeout, s.IdleTimeout, s.MaxHeaderBytes = door, 10*time.Second, 2*time.Minute, 32<<10
	// Devices that do not trust the certificate yet break off: no news.
	s.ErrorLog = slog.NewLogLogger(log.Handler(), slog.LevelDebug)
}
