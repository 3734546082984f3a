package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"
)

type healthCommand struct {
	ListenAddr string `name:"listen" help:"The server's listen address." default:":8443" placeholder:"ADDR" env:"PHONGHOP_LISTEN"`
}

// healthTimeout is how long the server may take to respond.
const healthTimeout = 5 * time.Second

var errUnhealthy = errors.New("the server is unhealthy")

// Run checks that the local server responds. A server that is still waiting for its first-time setup also counts as
// healthy. Such a server listens only on the loopback address.
func (c healthCommand) Run(ctx context.Context, out io.Writer) error {
	host, port, err := net.SplitHostPort(c.ListenAddr)
	if err != nil {
		return fmt.Errorf("listen on %s: %w", c.ListenAddr, err)
	}

	ctx, cancel := context.WithTimeout(ctx, healthTimeout)
	defer cancel()

	output, err := checkHealth(ctx, net.JoinHostPort("127.0.0.1", port))
	if ip := net.ParseIP(host); err != nil && host != "" && !ip.IsUnspecified() {
		output, err = checkHealth(ctx, c.ListenAddr)
	}
	if err != nil {
		return err
	}

	_, err = fmt.Fprintln(out, output)
	return err
}

// checkHealth requests /healthz over plain HTTP. The setup page answers directly, and a running room redirects to
// HTTPS.
func checkHealth(ctx context.Context, address string) (output string, err error) {
	// Skip certificate verification. The request contains nothing secret, and the certificate may not be valid for the
	// host name used here.
	client := http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}} //nolint:gosec // see above
	defer client.CloseIdleConnections()

	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+"/healthz", nil)
	if err != nil {
		return "", err
	}

	resp, err := client.Do(req)
	if err != nil {
		return "", errors.Join(errUnhealthy, err)
	}
	defer func() { _ = resp.Body.Close() }()

	switch {
	case resp.StatusCode != http.StatusOK:
		return "", fmt.Errorf("%w: status %s", errUnhealthy, resp.Status)
	case resp.TLS == nil:
		return "the server is waiting for setup", nil
	}

	return "the room is open", nil
}
