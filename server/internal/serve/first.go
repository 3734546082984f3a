package serve

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"phonghop/server/internal/web"
)

// FirstPage waits until somebody at this machine has named the room and its
// first secretary, at the port that the server will have. Other machines do not
// reach it. tell is given its address. It returns when the room is made, or the
// context has ended.
func FirstPage(ctx context.Context, f *Folder, opt Options, tell func(url string)) error {
	s := &Server{folder: f, opt: opt}
	if err := s.identify(); err != nil {
		return fmt.Errorf("the room's certificate: %w", err)
	}
	host, port, err := net.SplitHostPort(opt.Listen)
	if err != nil {
		return fmt.Errorf("listen on %s: %w", opt.Listen, err)
	}
	var lc net.ListenConfig
	if s.listener, err = lc.Listen(ctx, "tcp", net.JoinHostPort("127.0.0.1", port)); err != nil {
		return fmt.Errorf("wait for the room's name: %w", err)
	}
	first := &web.First{Code: s.Fingerprint().Code(), Recovery: recovery{f}, Make: func(ctx context.Context, room, secretary, pin string) error {
		_, err := f.MakeRoom(ctx, FirstStart{Room: room, Secretary: secretary, PIN: pin})
		return err
	}}
	only := net.ParseIP(host)
	if only.IsUnspecified() {
		only = nil
	}
	for _, a := range s.addressesAt(only, s.Port()) {
		first.Addresses = append(first.Addresses, a.URL())
	}
	page, err := web.NewFirst(first, web.Config{Log: opt.Log, TrustedProxies: opt.TrustedProxies})
	if err != nil {
		return errors.Join(err, s.listener.Close())
	}
	h := &http.Server{} //nolint:gosec // bound sets the timeouts
	bound(h, page, opt.Log)
	ended := make(chan error, 1)
	go func() { ended <- h.Serve(s.listener) }()
	tell("http://" + s.listener.Addr().String())
	select {
	case err := <-ended:
		return servedOn(s.listener, err)
	case <-ctx.Done():
	case <-first.Made():
	}
	return end(context.WithoutCancel(ctx), h)
}

// pageWithin is how long the last answer of the first page may take to arrive.
const pageWithin = 5 * time.Second

func end(ctx context.Context, h *http.Server) error {
	ctx, cancel := context.WithTimeout(ctx, pageWithin)
	defer cancel()
	if err := h.Shutdown(ctx); err != nil {
		return h.Close()
	}
	return nil
}
