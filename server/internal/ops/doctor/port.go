package doctor

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"time"

	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// portProbe describes what listens on the server's port on this host.
type portProbe struct {
	addr   string // host:port
	server protocol.Health
	chain  []*x509.Certificate // the certificates it presented

	awaitingSetup bool // a server that is waiting for first-time setup
	free          bool // nothing listens
	denied        bool // nothing listens, and this user may not bind the port
}

// isRoomServer reports whether a phonghop server answered.
func (a portProbe) isRoomServer() bool { return a.server.Room != "" }

// probeTimeout is how long a local server may take to respond.
const probeTimeout = 3 * time.Second

// localAddr converts a listen address to one that local programs can dial.
func localAddr(listen string) (string, error) {
	host, port, err := net.SplitHostPort(listen)
	if ip := net.ParseIP(host); host == "" || ip != nil && ip.IsUnspecified() {
		host = "127.0.0.1"
	}
	if err != nil {
		return listen, err
	}
	return net.JoinHostPort(host, port), nil
}

// probePort finds out what listens on the server's port. It accepts any certificate and sends no room data.
func probePort(ctx context.Context, listen string) portProbe {
	at, err := localAddr(listen)
	a := portProbe{addr: at}
	if err != nil {
		return a
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	status, body, chain := get(ctx, "https://"+at+"/healthz")
	if a.chain = chain; status == http.StatusOK && json.Unmarshal(body, &a.server) == nil && a.isRoomServer() {
		return a
	}
	a.server = protocol.Health{}
	if chain == nil { // before setup, the server answers plain HTTP with an empty body
		status, body, _ = get(ctx, "http://"+at+"/")
		if a.awaitingSetup = status == http.StatusOK && len(body) == 0; a.awaitingSetup {
			return a
		}
	}
	if c, err := (&net.Dialer{}).DialContext(ctx, "tcp", at); err == nil {
		_ = c.Close()
		return a
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", at)
	if err == nil {
		_ = l.Close()
	}
	a.free, a.denied = err == nil, errors.Is(err, os.ErrPermission)
	return a
}

const maxResponseBytes = 64 << 10

// get sends a GET request. The status is 0 if it failed.
func get(ctx context.Context, url string) (status int, body []byte, chain []*x509.Certificate) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return 0, nil, nil
	}
	req.Header.Set("Accept", "text/plain")
	client := http.Client{
		Transport:     &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(keypin.Fingerprint{}))},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	defer client.CloseIdleConnections()
	resp, err := client.Do(req)
	if err != nil {
		return 0, nil, nil
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.TLS != nil {
		chain = resp.TLS.PeerCertificates
	}
	body, err = io.ReadAll(io.LimitReader(resp.Body, maxResponseBytes))
	if err != nil {
		return 0, nil, chain
	}
	return resp.StatusCode, body, chain
}

func checkPort(a portProbe) Finding {
	const id = "port"
	_, number, err := net.SplitHostPort(a.addr)
	switch {
	case err != nil || number == "":
		return bad(id, "invalid", a.addr)
	case a.isRoomServer():
		return good(id, "answers", a.server.Name, number)
	case a.awaitingSetup:
		return warning(id, "waits", "http://"+a.addr)
	case a.free:
		return warning(id, "free", number)
	case a.denied:
		return bad(id, "denied", number)
	}
	return bad(id, "taken", number)
}

func checkVersion(program string, a portProbe) Finding {
	if a.isRoomServer() && a.server.Program != program {
		return warning("version", "other", a.server.Program, program)
	}
	return good("version", "same", program)
}
