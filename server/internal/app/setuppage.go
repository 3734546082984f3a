package app

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	"phonghop/server/internal/web"
	"phonghop/server/internal/web/pages"
)

// RunSetupPage serves the first-run page on the server's port, on loopback only, and passes its URL to onReady. It
// returns when the room has been created or ctx ends.
func RunSetupPage(ctx context.Context, dataDir *DataDir, options Options, onReady func(url string)) error {
	s := &Server{dataDir: dataDir, options: options}
	if err := s.loadTLSIdentity(); err != nil {
		return fmt.Errorf("the room's certificate: %w", err)
	}

	host, port, err := net.SplitHostPort(options.ListenAddr)
	if err != nil {
		return fmt.Errorf("listen on %s: %w", options.ListenAddr, err)
	}

	var lc net.ListenConfig
	if s.listener, err = lc.Listen(ctx, "tcp", net.JoinHostPort("127.0.0.1", port)); err != nil {
		return fmt.Errorf("listen for the setup page: %w", err)
	}

	first := &pages.Setup{
		Code:     s.Fingerprint().ShortCode(),
		Recovery: recoverySheetProvider{dataDir},
		CreateRoom: func(ctx context.Context, room, secretary, pin string) error {
			_, err := dataDir.CreateRoom(ctx, RoomSetup{RoomName: room, SecretaryName: secretary, PIN: pin})
			return err
		},
	}

	bindIP := net.ParseIP(host)
	if bindIP.IsUnspecified() {
		bindIP = nil
	}

	for _, a := range s.addressesForBindIP(bindIP, s.Port()) {
		first.Addresses = append(first.Addresses, a.URL())
	}

	page, err := web.NewSetupHandler(first, web.Config{Log: options.Log, TrustedProxies: options.TrustedProxies})
	if err != nil {
		return errors.Join(err, s.listener.Close())
	}

	h := &http.Server{} //nolint:gosec // configureHTTP sets the timeouts
	configureHTTP(h, page, options.Log)
	ended := make(chan error, 1)
	go func() { ended <- h.Serve(s.listener) }()
	onReady("http://" + s.listener.Addr().String())

	select {
	case err := <-ended:
		return wrapServeError(s.listener, err)
	case <-ctx.Done():
	case <-first.Done():
	}

	return shutdownSetupPage(context.WithoutCancel(ctx), h)
}

// setupShutdownTimeout is how long the setup page's last response may take.
const setupShutdownTimeout = 5 * time.Second

func shutdownSetupPage(ctx context.Context, h *http.Server) error {
	ctx, cancel := context.WithTimeout(ctx, setupShutdownTimeout)
	defer cancel()
	if err := h.Shutdown(ctx); err != nil {
		return h.Close()
	}
	return nil
}
