package main

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"embed"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/test/harness"
)

//go:embed peer_*
var comparisonServerSources embed.FS

// Versions of the compared programs.
const (
	centrifugeVersion = "v0.40.1"
	socketIOVersion   = "4.8.4"
	yWebsocketVersion = "1.5.4"
	wsVersion         = "8.18.0"
)

// comparisonServer is a third-party or baseline broadcast server that our server is compared with. Like our server, it
// uses TLS.
type comparisonServer struct {
	name                       string
	webSocketPath              string                   // URL path of the peer's WebSocket endpoint
	helloMessage               string                   // the client's first message, if any
	connectionConfirmationText string                   // substring of the message that confirms the connection
	encode                     func(payload []byte) any // returns the message that broadcasts the payload: a string or bytes
	commandLine                func(address string) (program string, args []string)

	address string
	process *harness.Process
}

// comparisonServerSet installs and runs the compared programs in one directory.
type comparisonServerSet struct {
	dir     string
	env     *harness.Env
	rootCAs *x509.CertPool
}

// newBaselineServerSpec describes the baseline server. For each message, that server does one synced disk write and one
// broadcast, using only gorilla/websocket and TLS.
func newBaselineServerSpec(folder string) *comparisonServer {
	program, _ := os.Executable()
	return &comparisonServer{
		name:                       "baseline (one durable write and a broadcast)",
		webSocketPath:              "/",
		connectionConfirmationText: "ready",
		encode:                     func(p []byte) any { return string(p) },
		commandLine:                func(address string) (string, []string) { return program, []string{"-bare", address, folder} },
	}
}

// centrifugeServer describes the comparison server built on https://github.com/centrifugal/centrifuge. That server
// does not store messages.
func (t *comparisonServerSet) centrifugeServer() *comparisonServer {
	return &comparisonServer{
		name:                       "centrifuge, not durable",
		webSocketPath:              "/",
		helloMessage:               `{"id":1,"connect":{}}`,
		connectionConfirmationText: `"connect"`,
		encode:                     func(p []byte) any { return `{"id":2,"publish":{"channel":"room","data":` + string(p) + `}}` },
		commandLine: func(address string) (string, []string) {
			return filepath.Join(t.dir, "centrifuge", "peer"), []string{address, t.dir}
		},
	}
}

// socketIOServer describes the comparison server built on https://socket.io. That server does not store messages.
func (t *comparisonServerSet) socketIOServer() *comparisonServer {
	return &comparisonServer{
		name:                       "socket.io, not durable",
		webSocketPath:              "/socket.io/?EIO=4&transport=websocket",
		helloMessage:               "40",
		connectionConfirmationText: `40{`,
		encode:                     func(p []byte) any { return `42["event",` + string(p) + `]` },
		commandLine:                func(address string) (string, []string) { return "node", []string{"peer_socketio.js", address, t.dir} },
	}
}

// yjsServer describes the comparison server y-websocket (https://yjs.dev). All its clients share one document.
func (t *comparisonServerSet) yjsServer() *comparisonServer {
	clock := 0
	return &comparisonServer{
		name:                       "y-websocket, not durable",
		webSocketPath:              "/page",
		connectionConfirmationText: "\x00\x00",
		encode: func(p []byte) any {
			clock++
			return encodeYjsUpdate(7, clock-1, p)
		},
		commandLine: func(address string) (string, []string) { return "node", []string{"peer_yjs.js", address, t.dir} },
	}
}

// encodeYjsUpdate returns the y-websocket message that inserts content into a shared list, as a Yjs v1 update with the
// given client ID and clock.
func encodeYjsUpdate(client, clock int, content []byte) []byte {
	number := func(to []byte, n int) []byte {
		for ; n > 127; n >>= 7 {
			to = append(to, byte(n)|128)
		}
		return append(to, byte(n))
	}

	text := func(to, s []byte) []byte { return append(number(to, len(s)), s...) }
	const binary, ofRoot = 3, 1
	var u []byte
	for _, n := range []int{1, 1, client, clock, binary, ofRoot} { // one client, one item
		u = number(u, n)
	}

	u = append(text(text(u, []byte("strokes")), content), 0) // an empty delete set
	return text([]byte{0, 2}, u)
}

// install installs the compared programs and reports which are unavailable.
func (t *comparisonServerSet) install(ctx context.Context, logf func(string, ...any)) (installed map[string]bool, missing []string) {
	installed = map[string]bool{}
	try := func(name string, steps ...[]string) {
		logf("installing %s", name)
		for _, s := range steps {
			cmd := exec.CommandContext(ctx, s[0], s[1:]...) //nolint:gosec // a fixed set of programs
			cmd.Dir = filepath.Join(t.dir, name)
			cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
			if out, err := cmd.CombinedOutput(); err != nil {
				missing = append(missing, fmt.Sprintf("%s: %s: %v: %.300s", name, strings.Join(s, " "), err, lastLine(out)))
				return
			}
		}

		installed[name] = true
	}

	for file, folder := range map[string]string{
		"peer_centrifuge.go": "centrifuge",
		"peer_sqlite.go":     "sqlite",
		"peer_socketio.js":   "node",
		"peer_yjs.js":        "node",
	} {
		data, err := comparisonServerSources.ReadFile(file)
		at := filepath.Join(t.dir, folder)
		if err = errors.Join(
			err,
			os.MkdirAll(at, 0o700),
			os.WriteFile(filepath.Join(at, file), data, 0o600),
		); err != nil { //nolint:gosec // inside its own temporary directory
			return installed, []string{err.Error()}
		}
	}

	try(
		"centrifuge",
		[]string{"go", "mod", "init", "peer"},
		[]string{"go", "get", "github.com/centrifugal/centrifuge@" + centrifugeVersion},
		[]string{"go", "build", "-o", "peer", "peer_centrifuge.go"},
	)

	try(
		"sqlite",
		[]string{"go", "mod", "init", "peer"},
		[]string{"go", "get", "modernc.org/sqlite@" + moduleVersion(ctx, "modernc.org/sqlite")},
		[]string{"go", "build", "-o", "peer", "peer_sqlite.go"},
	)

	try("node", []string{
		"npm",
		"install",
		"--silent",
		"--no-audit",
		"--no-fund",
		"socket.io@" + socketIOVersion,
		"y-websocket@" + yWebsocketVersion,
		"ws@" + wsVersion,
	})

	return installed, missing
}

func lastLine(out []byte) string {
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	return lines[len(lines)-1]
}

// createCertificate creates the TLS certificate that all comparison servers use.
func (t *comparisonServerSet) createCertificate() error {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}

	c := &x509.Certificate{
		SerialNumber:          big.NewInt(1),
		NotAfter:              time.Now().Add(48 * time.Hour),
		IPAddresses:           []net.IP{net.IPv4(127, 0, 0, 1)},
		IsCA:                  true,
		BasicConstraintsValid: true,
	}

	der, err := x509.CreateCertificate(rand.Reader, c, c, key.Public(), key)
	if err != nil {
		return err
	}

	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return err
	}

	chain := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	t.rootCAs = x509.NewCertPool()
	t.rootCAs.AppendCertsFromPEM(chain)
	return errors.Join(os.WriteFile(filepath.Join(t.dir, "cert.pem"), chain, 0o600),
		os.WriteFile(filepath.Join(t.dir, "key.pem"), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}), 0o600))
}

// start starts a comparison server on a free port and waits until that server answers.
func (t *comparisonServerSet) start(ctx context.Context, p *comparisonServer) error {
	var lc net.ListenConfig
	l, err := lc.Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}

	p.address = l.Addr().String()
	if err := l.Close(); err != nil {
		return err
	}

	program, args := p.commandLine(p.address)
	if program == "node" {
		args[0] = filepath.Join(t.dir, "node", args[0])
	}
	if p.process, err = t.env.Start(strings.Fields(p.name)[0], program, args, os.Environ()); err != nil {
		return err
	}

	return t.env.WaitFor(ctx, p.name+" is ready", func(ctx context.Context) (bool, error) {
		ws, err := t.dial(ctx, p)
		if err != nil {
			return false, nil //nolint:nilerr // not yet
		}
		return true, ws.Close()
	})
}

func (t *comparisonServerSet) dial(ctx context.Context, p *comparisonServer) (*websocket.Conn, error) {
	d := websocket.Dialer{TLSClientConfig: &tls.Config{RootCAs: t.rootCAs, MinVersion: tls.VersionTLS12}, HandshakeTimeout: stepTimeout}
	ws, resp, err := d.DialContext(ctx, "wss://"+p.address+p.webSocketPath, nil)
	if err != nil {
		return nil, err
	}

	_ = resp.Body.Close()
	if p.helloMessage != "" {
		err = ws.WriteMessage(websocket.TextMessage, []byte(p.helloMessage))
	}

	for err == nil {
		var data []byte
		if _, data, err = ws.ReadMessage(); err == nil && bytes.Contains(data, []byte(p.connectionConfirmationText)) {
			return ws, nil
		}
	}

	return nil, errors.Join(err, ws.Close())
}

// residentBytes returns the resident memory of the comparison server's process in bytes, or 0 if it is unknown.
func (p *comparisonServer) residentBytes() float64 {
	data, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.process.PID()))
	if err != nil {
		return 0
	}

	for line := range strings.Lines(string(data)) {
		if rest, ok := strings.CutPrefix(line, "VmRSS:"); ok {
			kb, _ := strconv.ParseFloat(strings.Fields(rest)[0], 64)
			return kb * 1024
		}
	}

	return 0
}
