package main

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
	"phonghop/test/prereq"
)

const (
	nginxPath = "/usr/sbin/nginx"
	// nginxMainConfig stands in for Debian's nginx.conf, with a more verbose error log.
	nginxMainConfig = `daemon off; master_process off; pid nginx.pid; error_log error.log info; events {}
		http { access_log access.log; gzip on; client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp;
		uwsgi_temp_path tmp; scgi_temp_path tmp; include phonghop.conf; }`
	// remoteIP is the address from which the test's clients reach nginx.
	remoteIP = "127.0.0.77"
)

// nginx is a test nginx process. It uses the configuration file that is shipped with the server, with only the ports
// and paths changed.
type nginx struct {
	t         *testing.T
	dir, port string
	stop      func()
}

func newNginx(t *testing.T) *nginx {
	if runtime.GOOS != "linux" {
		t.Skip("needs several loopback addresses")
	}

	prereq.SkipInQuickTier(t, "nginx")
	prereq.RequirePrograms(t, nginxPath)
	n := &nginx{t: t, dir: t.TempDir(), port: freePortOnBothIPs(t)}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	n.failOnError(err)
	template := &x509.Certificate{
		DNSNames:  []string{"hop.example.vn"},
		NotBefore: time.Now().Add(-time.Hour),
		NotAfter:  time.Now().AddDate(1, 0, 0),
	}

	cert, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	n.failOnError(err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	n.failOnError(err)
	n.writeFile("fullchain.pem", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert}))
	n.writeFile("key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}))

	return n
}

func (n *nginx) failOnError(err error) {
	n.t.Helper()
	if err != nil {
		n.t.Fatal(err)
	}
}

func (n *nginx) writeFile(name string, data []byte) {
	n.failOnError(os.WriteFile(filepath.Join(n.dir, name), data, 0o600))
}

// start starts nginx with the shipped configuration. edits are pairs of old and new text to replace in that
// configuration.
func (n *nginx) start(upstream string, edits ...string) {
	shipped, err := os.ReadFile("../packaging/nginx/phonghop.conf")
	n.failOnError(err)

	config := string(shipped)
	edits = append(edits, "listen 443", "listen 127.0.0.1:"+n.port, "/etc/phonghop/tls", n.dir, "https://127.0.0.1:8443", upstream)
	for i := 0; i < len(edits); i += 2 {
		if !strings.Contains(config, edits[i]) {
			n.t.Fatalf("the configuration has no %q", edits[i])
		}
		config = strings.ReplaceAll(config, edits[i], edits[i+1])
	}

	n.writeFile("phonghop.conf", []byte(config))
	n.writeFile("nginx.conf", []byte(nginxMainConfig))
	cmd := exec.Command(nginxPath, "-p", n.dir, "-c", "nginx.conf", "-e", "error.log") //nolint:gosec,noctx // stopped below
	n.failOnError(cmd.Start())
	n.stop = sync.OnceFunc(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
	})
	n.t.Cleanup(n.stop)

	waitUntil(n.t, "nginx", func() bool {
		if log := n.readLog("error.log"); strings.Contains(log, "[emerg]") {
			n.t.Fatal(log)
		}
		status, _ := n.newClient("hop.example.vn").fetch(n.t, "/healthz")
		return status != 0
	})
}

func (n *nginx) readLog(name string) string {
	data, _ := os.ReadFile(filepath.Join(n.dir, name)) //nolint:gosec // a missing log is empty
	return string(data)
}

func (n *nginx) newClient(host string) *apiClient {
	v := newClientDialingIP("127.0.0.1", "https://"+host+":"+n.port, nativeClientTLSConfig())
	tr, _ := v.http.Transport.(*http.Transport)
	tr.DialContext = func(ctx context.Context, network, _ string) (net.Conn, error) {
		return (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(remoteIP)}}).DialContext(ctx, network, "127.0.0.1:"+n.port)
	}
	return v
}

// startServer starts a room server with the command-line flags that the shipped nginx configuration requires.
func (n *nginx) startServer(flags ...string) *process {
	return startServer(n.t, n.t.TempDir(), append(flags, "--room", "R", "--secretary", firstSecretary, "--pin", firstPIN,
		"--cert", filepath.Join(n.dir, "fullchain.pem"), "--key", filepath.Join(n.dir, "key.pem"))...)
}

// checkLocalOnlyPathsAreDenied checks that requests through nginx cannot reach the local-only paths, even with forged
// headers.
func (n *nginx) checkLocalOnlyPathsAreDenied(paths ...string) {
	n.t.Helper()
	forge := func(r *http.Request) {
		r.Host = "localhost"
		r.Header.Set("X-Forwarded-For", "127.0.0.1")
	}
	for _, path := range paths {
		for _, edit := range []func(*http.Request){func(*http.Request) {}, func(r *http.Request) { r.Host = "localhost" }, forge} {
			if status, _ := n.newClient("hop.example.vn").fetch(n.t, path, edit); status < 401 || status > 404 {
				n.t.Errorf("%s through the proxy: %d", path, status)
			}
		}
	}
}

// obtainSignedBallot opens a secret vote in the meeting that attachDocument created, and returns a signed ballot for
// that vote.
func (a *apiClient) obtainSignedBallot(t *testing.T) protocol.SecretBallot {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	for i, c := range []meeting.Command{
		meeting.SetParticipant{
			Participant: meeting.Participant{
				Person:   firstSecretaryID,
				Member:   true,
				Chairman: true,
				Roles:    []meeting.Role{meeting.Chair, meeting.Secretary},
			},
		},
		meeting.Publish{}, meeting.OpenSitting{}, meeting.SetItemState{Item: "i", To: meeting.Running},
		meeting.PrepareVote{Item: "i", Vote: "v", Plan: meeting.VotePlan{
			Question: "Thông qua?",
			Electors: meeting.Members,
			Poll: poll.Poll{
				Method:  poll.Approve,
				Mode:    poll.Secret,
				Options: poll.StandardAnswers(poll.AnswerSetLaw, false),
				Rule:    rule,
			},
		}},
		meeting.OpenVote{Item: "i", Vote: "v"},
	} {
		mustSubmitCommand(t, a, fmt.Sprint("vote-", i), c)
	}

	var view protocol.MeetingView
	_, _ = a.call("GET", "/v1/meetings/m", nil, &view) // without it there is no key below

	var state meeting.State
	for _, s := range view.Streams {
		if s.Stream == protocol.ItemStream("m", "i") {
			state, _ = state.Restore(meeting.ItemStream("i"), s.Snapshot)
		}
	}

	vote, _ := state.Contents["i"].FindVote("v")
	key, _ := base64.StdEncoding.DecodeString(vote.Key)

	request, err := secretballot.NewBlindSignatureRequest("m/i/v", key, bytes.Repeat([]byte{1}, secretballot.SeedSize))
	if err != nil {
		t.Fatal(err)
	}

	var answer protocol.CredentialResponse
	status, _ := a.call(
		"POST",
		"/v1/meetings/m/items/i/votes/v/credential",
		protocol.CredentialRequest{Blinded: request.BlindedToken()},
		&answer,
	)

	signature, err := request.UnblindSignature(answer.Signature)
	if err != nil {
		t.Fatal("credential:", status, err)
	}

	token := request.Token()
	return protocol.SecretBallot{Vote: "m/i/v", Token: hex.EncodeToString(token[:]), Signature: signature, Marks: []int{0}}
}

func TestShippedNginxConfig(t *testing.T) {
	n := newNginx(t)
	p := n.startServer("--trusted-proxy", "127.0.0.2")
	n.start(p.url)
	a := n.newClient("hop.example.vn").waitAndSignIn(t, firstSecretaryID)

	status, body := (&apiClient{http: p.anonymousClient(), url: "https://127.0.0.1:" + n.port}).fetch(t, "/healthz")
	if status != http.StatusOK {
		t.Errorf("a client that pins the room's printed key: %s", body)
	}
	if ws, welcome := a.openSocket(t, http.Header{"Origin": {a.url}}); ws == nil || "https://"+welcome.Address != a.url {
		t.Errorf("socket: %t; the QR code would show %q", ws != nil, welcome.Address)
	}

	const size = 30 << 20
	if status, body := a.fetch(t, a.attachDocument(t, size)); status != http.StatusOK || len(body) < size {
		t.Errorf("download: %d, %d bytes", status, len(body))
	}

	n.checkLocalOnlyPathsAreDenied("/metrics", "/v1/health-report")
	if status, _ := p.signIn(firstSecretaryID, firstPIN).fetch(t, "/metrics"); status != http.StatusOK {
		t.Errorf("metrics for a local program: %d", status)
	}

	signed := a.obtainSignedBallot(t)
	anonymous := n.newClient("hop.example.vn")
	if status, err := anonymous.call("POST", "/v1/ballots", signed, nil); status != http.StatusOK {
		t.Error("ballot:", status, err)
	}

	p.kill()
	if status, err := anonymous.call("POST", "/v1/ballots", signed, nil); status != http.StatusBadGateway {
		t.Error("ballot without a server:", status, err)
	}

	anonymous.fetch(t, "/v1/room")
	n.stop()
	if log := n.readLog("error.log"); !strings.Contains(log, "/v1/room") {
		t.Errorf("other failures must be logged:\n%s", log)
	}

	for name, log := range map[string]string{
		"access": n.readLog("access.log"),
		"error":  n.readLog("error.log"),
		"server": p.stderr.String(),
	} {
		if strings.Contains(log, "ballot") || strings.Contains(log, "proxy_set_header") {
			t.Errorf("the %s log has:\n%s", name, log)
		}
	}
}

func TestMisconfiguredNginxProducesHint(t *testing.T) {
	const host, address = "proxy_set_header Host ", "proxy_set_header X-Forwarded-For"
	for name, c := range map[string]struct {
		edits []string
		hint  string
	}{
		"no Host":           {[]string{host, "#", address, "#"}, "proxy_set_header Host $http_host"},
		"Host without port": {[]string{"$http_host;", "$host;", address, "#"}, "proxy_set_header Host $http_host"},
		"only proxy_pass":   {[]string{"proxy_set_header", "#", "proxy_http_version", "#"}, "proxy_set_header Upgrade"},
		"always upgrades":   {[]string{host, "#", address, "#", "$phonghop_connection;", "upgrade;"}, "proxy_set_header Host $http_host"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNginx(t)
			p := n.startServer()
			n.start(p.url, append(c.edits, "proxy_bind", "#")...)

			a := n.newClient("hop.example.vn").waitAndSignIn(t, firstSecretaryID)
			for range 3 {
				if ws, _ := a.openSocket(t, http.Header{"Origin": {a.url}}); ws != nil {
					t.Fatal("the socket opens")
				}
			}

			n.checkLocalOnlyPathsAreDenied("/metrics", "/v1/health-report")
			p.kill()
			if log := p.stderr.String(); strings.Count(log, c.hint) != 1 {
				t.Errorf("want %q once in the log:\n%s", c.hint, log)
			}
		})
	}
}

func TestNginxCannotReachTheSetupPage(t *testing.T) {
	for name, edits := range map[string][]string{
		"only proxy_pass": {"proxy_set_header", "#", "proxy_http_version", "#", "proxy_bind", "#"},
		// In this case nginx sends no proxy headers, so only --trusted-proxy lets the server recognize the proxy.
		"no trace": {"proxy_set_header Host ", "#", "proxy_set_header X-Forwarded-For", "#", "$phonghop_connection;", `"";`},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNginx(t)
			at := "127.0.0.1:" + freePortOnBothIPs(t)
			go launchServer(t, t.TempDir(), "--first-page", "--listen", at, "--trusted-proxy", "127.0.0.2").wait()
			local := &apiClient{http: http.DefaultClient, url: "http://" + at}
			waitUntil(t, "the setup page", func() bool {
				status, _ := local.fetch(t, "/")
				return status == http.StatusOK
			})
			n.start(local.url, edits...)
			n.checkLocalOnlyPathsAreDenied("/")
		})
	}
}

func TestNginxInFrontOfACluster(t *testing.T) {
	n := newNginx(t)
	c := newTestCluster(t)
	c.addRoom("a", firstSecretary, "--host", "a.test")
	c.addRoom("b", "Binh", "--host", "b.test")
	t.Setenv("PHONGHOP_TRUSTED_PROXY", "127.0.0.2")
	c.startNode("127.0.0.1")
	n.start("https://127.0.0.1:" + c.sharedPort)

	for host, person := range map[string]string{"a.test": firstSecretaryID, "b.test": "binh"} {
		a := n.newClient(host).waitAndSignIn(t, person)
		if ws, welcome := a.openSocket(t, http.Header{"Origin": {a.url}}); ws == nil || "https://"+welcome.Address != a.url {
			t.Errorf("socket at %s: %t, %q", host, ws != nil, welcome.Address)
		}
	}
}

func TestParseTrustedProxies(t *testing.T) {
	for value, want := range map[string]string{
		"127.0.0.2": "[127.0.0.2/32]", "::ffff:10.0.0.1": "[10.0.0.1/32]", "fd00::/64": "[fd00::/64]",
		"0.0.0.0/0": "[]", "::/0": "[]", "proxy.example.vn": "[]", "10.0.0.1:443": "[]", "::ffff:10.0.0.0/120": "[]",
	} {
		if got, err := parseTrustedProxies([]string{value}); fmt.Sprint(got) != want || (err != nil) != (want == "[]") {
			t.Errorf("%s: %v, %v", value, got, err)
		}
	}
}
