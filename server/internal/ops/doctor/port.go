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

// portProbeResult describes what listens on the server's port on this host.
type portProbeResult struct {
	addr      string // host:port
	server    protocol.Health
	certChain []*x509.Certificate // the certificates it presented

	awaitingSetup bool // a server that is waiting for first-time setup
	isFree        bool // nothing listens
	bindDenied    bool // nothing listens, and this user may not bind the port
}

// isRoomServer reports whether a phonghop server answered.
func (probe portProbeResult) isRoomServer() bool { return probe.server.Room != "" }

// probeTimeout is how long a local server may take to respond.
const probeTimeout = 3 * time.Second

// localAddr converts a listen address to one that local programs can dial.
func localAddr(listen string) (string, error) {
	host, port, err := net.SplitHostPort(listen)
	if ip := net.ParseIP(host); host == "" || (ip != nil && ip.IsUnspecified()) {
		host = "127.0.0.1"
	}
	if err != nil {
		return listen, err
	}
	return net.JoinHostPort(host, port), nil
}

// probePort finds out what listens on the server's port. It accepts any certificate and sends no room data.
func probePort(ctx context.Context, listen string) portProbeResult {
	addr, err := localAddr(listen)
	probe := portProbeResult{addr: addr}
	if err != nil {
		return probe
	}

	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()

	status, body, chain := httpGet(ctx, "https://"+addr+"/healthz")
	probe.certChain = chain
	if status == http.StatusOK && json.Unmarshal(body, &probe.server) == nil && probe.isRoomServer() {
		return probe
	}

	probe.server = protocol.Health{}
	if chain == nil { // before setup, the server answers plain HTTP with an empty body
		status, body, _ = httpGet(ctx, "http://"+addr+"/")
		probe.awaitingSetup = status == http.StatusOK && len(body) == 0
		if probe.awaitingSetup {
			return probe
		}
	}

	if c, err := (&net.Dialer{}).DialContext(ctx, "tcp", addr); err == nil {
		_ = c.Close()
		return probe
	}

	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", addr)
	if err == nil {
		_ = l.Close()
	}

	probe.isFree = err == nil
	probe.bindDenied = errors.Is(err, os.ErrPermission)
	return probe
}

const maxResponseBytes = 64 << 10

// httpGet sends a GET request. The status is 0 if it failed.
func httpGet(ctx context.Context, url string) (status int, body []byte, chain []*x509.Certificate) {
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

func checkPort(probe portProbeResult) Finding {
	const id = "port"
	_, port, err := net.SplitHostPort(probe.addr)
	switch {
	case err != nil || port == "":
		return failedFinding(id, "invalid", probe.addr)
	case probe.isRoomServer():
		return okFinding(id, "answers", probe.server.Name, port)
	case probe.awaitingSetup:
		return warningFinding(id, "waits", "http://"+probe.addr)
	case probe.isFree:
		return warningFinding(id, "free", port)
	case probe.bindDenied:
		return failedFinding(id, "denied", port)
	}

	return failedFinding(id, "taken", port)
}

func checkVersion(program string, probe portProbeResult) Finding {
	if probe.isRoomServer() && probe.server.Program != program {
		return warningFinding("version", "other", probe.server.Program, program)
	}
	return okFinding("version", "same", program)
}
