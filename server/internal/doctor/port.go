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

	"phonghop/shared/pin"
	"phonghop/shared/protocol"
)

// answer is what is found at the server's port on this machine.
type answer struct {
	at     string // host:port
	server protocol.Health
	chain  []*x509.Certificate // that it shows

	waits  bool // a server for which no room was named yet
	free   bool // nobody listens
	denied bool // nobody listens, and this user may not
}

// ours says whether a room's server has answered.
func (a answer) ours() bool { return a.server.Room != "" }

// answerWithin is how long a server on this machine may take.
const answerWithin = 3 * time.Second

// here is the server's address for programs on this machine.
func here(listen string) (string, error) {
	host, port, err := net.SplitHostPort(listen)
	if ip := net.ParseIP(host); host == "" || ip != nil && ip.IsUnspecified() {
		host = "127.0.0.1"
	}
	if err != nil {
		return listen, err
	}
	return net.JoinHostPort(host, port), nil
}

// ask finds out who is at the server's port. It believes any certificate, and
// sends nothing of the room.
func ask(ctx context.Context, listen string) answer {
	at, err := here(listen)
	a := answer{at: at}
	if err != nil {
		return a
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	status, body, chain := get(ctx, "https://"+at+"/healthz")
	if a.chain = chain; status == http.StatusOK && json.Unmarshal(body, &a.server) == nil && a.ours() {
		return a
	}
	a.server = protocol.Health{}
	if chain == nil { // the first page says in a terminal nothing until there is a room
		status, body, _ = get(ctx, "http://"+at+"/")
		if a.waits = status == http.StatusOK && len(body) == 0; a.waits {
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

const maxAnswer = 64 << 10

// get asks for something; status 0 says that there was no answer.
func get(ctx context.Context, url string) (status int, body []byte, chain []*x509.Certificate) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return 0, nil, nil
	}
	req.Header.Set("Accept", "text/plain")
	client := http.Client{
		Transport:     &http.Transport{TLSClientConfig: pin.ClientConfig(pin.New(pin.Fingerprint{}))},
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
	body, err = io.ReadAll(io.LimitReader(resp.Body, maxAnswer))
	if err != nil {
		return 0, nil, chain
	}
	return resp.StatusCode, body, chain
}

func port(a answer) Finding {
	const id = "port"
	_, number, err := net.SplitHostPort(a.at)
	switch {
	case err != nil || number == "":
		return bad(id, "invalid", a.at)
	case a.ours():
		return good(id, "answers", a.server.Name, number)
	case a.waits:
		return warning(id, "waits", "http://"+a.at)
	case a.free:
		return warning(id, "free", number)
	case a.denied:
		return bad(id, "denied", number)
	}
	return bad(id, "taken", number)
}

func version(program string, a answer) Finding {
	if a.ours() && a.server.Program != program {
		return warning("version", "other", a.server.Program, program)
	}
	return good("version", "same", program)
}
