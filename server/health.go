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
	Listen string `help:"The server's listen address." default:":8443" placeholder:"ADDR" env:"PHONGHOP_LISTEN"`
}

// healthWithin is how long the server may take to answer.
const healthWithin = 5 * time.Second

var errNoHealth = errors.New("the server is not well")

// Run implements the command. A server that waits for its room's name is well, too; it listens at this machine alone.
func (c healthCommand) Run(ctx context.Context, out io.Writer) error {
	host, port, err := net.SplitHostPort(c.Listen)
	if err != nil {
		return fmt.Errorf("listen on %s: %w", c.Listen, err)
	}
	ctx, cancel := context.WithTimeout(ctx, healthWithin)
	defer cancel()
	said, err := health(ctx, net.JoinHostPort("127.0.0.1", port))
	if ip := net.ParseIP(host); err != nil && host != "" && !ip.IsUnspecified() {
		said, err = health(ctx, c.Listen)
	}
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(out, said)
	return err
}

// health asks without encryption: the first page answers so, and the room's port leads to the encrypted answer.
func health(ctx context.Context, address string) (said string, err error) {
	// Nothing is sent that another one could use, and the certificate has no name of this machine.
	client := http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}} //nolint:gosec // as said
	defer client.CloseIdleConnections()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+"/healthz", nil)
	if err != nil {
		return "", err
	}
	resp, err := client.Do(req)
	if err != nil {
		return "", errors.Join(errNoHealth, err)
	}
	defer func() { _ = resp.Body.Close() }()
	switch {
	case resp.StatusCode != http.StatusOK:
		return "", fmt.Errorf("%w: it answers %s", errNoHealth, resp.Status)
	case resp.TLS == nil:
		return "the server waits for its room's name", nil
	}
	return "the room is open", nil
}
