package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/app/demodata"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// testCluster is a PostgreSQL database and the cluster nodes that use it. The nodes listen on 127.0.0.1 and 127.0.0.2.
type testCluster struct {
	t                    *testing.T
	db                   *pgtest.Server
	sharedPort, peerPort string
}

func newTestCluster(t *testing.T) *testCluster {
	if runtime.GOOS != "linux" {
		t.Skip("each node needs its own loopback address")
	}

	c := &testCluster{t: t, db: pgtest.Start(t), sharedPort: freePortOnBothIPs(t), peerPort: freePortOnBothIPs(t)}
	t.Setenv("PHONGHOP_SECRET_KEY", testSecretKey)
	t.Setenv("PHONGHOP_DATABASE", c.db.Database(t))
	t.Setenv("PHONGHOP_LISTEN", ":"+c.sharedPort)
	t.Setenv("PHONGHOP_CLUSTER_LEASE", "6s") // the machine may be busy
	t.Setenv("PHONGHOP_CLUSTER_TIMEOUT", "4s")

	return c
}

func (c *testCluster) runCommand(args ...string) string {
	c.t.Helper()
	out, err := serverCommand(c.t, args...).CombinedOutput()
	if err != nil {
		c.t.Fatalf("%s: %v\n%s", args[0], err, out)
	}
	return string(out)
}

func (c *testCluster) addRoom(name, secretary string, flags ...string) string {
	return c.runCommand(append([]string{"add-room", name, "--room", name, "--secretary", secretary, "--pin", firstPIN}, flags...)...)
}

func (c *testCluster) startNode(ip string) {
	go launchServer(c.t, c.t.TempDir(), "--cluster", ip+":"+c.peerPort, "--listen", ip+":"+c.sharedPort, "--name", "all.test").wait()
}

// newClientDialingIP returns a client for which every host name resolves to ip.
func newClientDialingIP(ip, url string, config *tls.Config) *apiClient {
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		_, port, _ := net.SplitHostPort(address)
		return new(net.Dialer).DialContext(ctx, network, net.JoinHostPort(ip, port))
	}
	const timeout = 3 * time.Minute // a server's first upload can take a minute under the race detector on a busy machine

	return &apiClient{
		url: url,
		http: &http.Client{
			Timeout:   timeout,
			Transport: &http.Transport{DialContext: dial, TLSClientConfig: config, DisableKeepAlives: true},
		},
	}
}

func nativeClientTLSConfig() *tls.Config {
	return keypin.ClientConfig(keypin.New(keypin.Fingerprint{}))
}

func waitUntil(t *testing.T, description string, done func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !done(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("timed out waiting for", description)
		}
	}
}

// fetch sends a GET request. If the request fails, fetch returns status 0 and the error text as the body.
func (a *apiClient) fetch(t *testing.T, path string, edits ...func(*http.Request)) (status int, body string) {
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, a.url+path, nil)
	if err != nil {
		t.Fatal(err)
	}
	if a.token != "" {
		req.Header.Set("Authorization", "Bearer "+a.token)
	}

	for _, edit := range edits {
		edit(req)
	}

	resp, err := a.http.Do(req)
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = resp.Body.Close() }()

	data, _ := io.ReadAll(resp.Body) // callers check the body
	return resp.StatusCode, string(data)
}

func (a *apiClient) waitAndSignIn(t *testing.T, person string) *apiClient {
	t.Helper()
	waitUntil(t, a.url, func() bool {
		status, _ := a.fetch(t, "/healthz")
		return status == http.StatusOK
	})
	var s protocol.Session

	status, err := a.call(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: person, PIN: firstPIN, Device: protocol.Device{ID: "d"}},
		&s,
	)
	if status != http.StatusCreated {
		t.Fatal("sign-in:", status, err)
	}

	a.token = s.Token
	return a
}

// openSocket opens a WebSocket and returns it with the server's welcome message. It returns nil if the server refuses
// the connection.
func (a *apiClient) openSocket(t *testing.T, header http.Header) (ws *websocket.Conn, welcome protocol.Message) {
	tr, _ := a.http.Transport.(*http.Transport)
	header.Set("Authorization", "Bearer "+a.token)
	d := websocket.Dialer{NetDialContext: tr.DialContext, TLSClientConfig: tr.TLSClientConfig}

	ws, resp, err := d.DialContext(t.Context(), "wss"+strings.TrimPrefix(a.url, "https")+"/v1/socket", header)
	if err != nil {
		return nil, welcome
	}

	t.Cleanup(func() {
		_ = resp.Body.Close()
		_ = ws.Close()
	})

	if ws.WriteJSON(protocol.Message{Type: protocol.TypeHello, Version: protocol.Version, ClientID: "c"}) != nil ||
		ws.ReadJSON(&welcome) != nil {
		return nil, welcome
	}

	return ws, welcome
}

// attachDocument creates a meeting with ID "m" and an agenda item with ID "i", and attaches a PDF. The padding argument
// is the number of extra bytes in the PDF. It returns the document's path.
func (a *apiClient) attachDocument(t *testing.T, padding int) string {
	t.Helper()
	var file bytes.Buffer
	if err := demodata.Documents()[0].WritePDF(&file); err != nil {
		t.Fatal(err)
	}

	trailer := bytes.Clone(file.Bytes()[bytes.LastIndex(file.Bytes(), []byte("startxref")):])
	file.WriteString(strings.Repeat("% padding\n", padding/10))
	file.Write(trailer)

	var up protocol.UploadResponse
	if status, err := a.send("POST", "/v1/documents?name=a.pdf", "application/pdf", &file, &up); status != http.StatusCreated {
		t.Fatal("upload:", status, err)
	}

	mustSubmitCommand(t, a, "a", meeting.Create{Description: meeting.Description{Title: "Họp"}})
	mustSubmitCommand(t, a, "b", meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	mustSubmitCommand(t, a, "c", meeting.AttachDocument{Item: "i", Document: "d", Title: "T", Hash: up.Hash, Name: up.Name})
	return "/v1/meetings/m/items/i/documents/" + up.Hash
}

func TestExpiredLeaseServesOnlyDocuments(t *testing.T) {
	c := newTestCluster(t)
	c.addRoom("a", firstSecretary, "--host", "a.test")
	c.startNode("127.0.0.1")
	a := newClientDialingIP("127.0.0.1", "https://a.test:"+c.sharedPort, nativeClientTLSConfig()).waitAndSignIn(t, firstSecretaryID)
	document := a.attachDocument(t, 0)

	ws, _ := a.openSocket(t, http.Header{})
	if status, _ := a.fetch(t, document); status != http.StatusOK || ws == nil {
		t.Fatal("before the outage:", status, ws)
	}

	c.db.Kill()
	closed := make(chan struct{})
	go func() {
		for err := error(nil); err == nil; _, _, err = ws.ReadMessage() {
		}
		close(closed)
	}()

	select {
	case <-closed:
	case <-time.After(time.Minute):
		t.Fatal("the socket stays open without a lease")
	}

	for path, want := range map[string]int{
		document: 200, document + "/info": 200, document + "/pages/1?width=1600": 200,
		document + "/annotated": 503, "/v1/meetings/m": 503, "/read/m/now": 503, "/healthz": 503,
	} {
		if status, body := a.fetch(t, path); status != want {
			t.Errorf("%s: %d, want %d: %.100q", path, status, want, body)
		}
	}

	if status, _ := newClientDialingIP("127.0.0.1", a.url, nativeClientTLSConfig()).fetch(t, document); status != http.StatusUnauthorized {
		t.Errorf("a document without a session: %d", status)
	}
	if ws, _ := a.openSocket(t, http.Header{}); ws != nil {
		t.Error("a socket opens without a lease")
	}

	if err := c.db.Run(); err != nil {
		t.Fatal(err)
	}

	waitUntil(t, "a write", func() bool {
		_, status, _ := a.runCommand("d", meeting.Describe{Description: meeting.Description{Title: "Họp tiếp"}})
		return status == http.StatusOK
	})
}

func TestRoomsShareOnePort(t *testing.T) {
	c := newTestCluster(t)
	urlOf := func(host string) string { return "https://" + host + ":" + c.sharedPort }
	ownPort := freePortOnBothIPs(t)
	if out := c.addRoom("a", firstSecretary, "--host", "A.test"); !strings.Contains(out, urlOf("a.test")+"/join?fp=") {
		t.Errorf("add-room prints %s", out)
	}

	c.addRoom("b", "Binh", "--port", ownPort)
	c.startNode("127.0.0.1")
	c.startNode("127.0.0.2")
	a := newClientDialingIP("127.0.0.1", urlOf("a.test"), nativeClientTLSConfig()).waitAndSignIn(t, firstSecretaryID)
	b := newClientDialingIP("127.0.0.2", "https://all.test:"+ownPort, nativeClientTLSConfig()).waitAndSignIn(t, "binh")
	if _, welcome := a.openSocket(t, http.Header{}); welcome.Address != "a.test:"+c.sharedPort || welcome.StandbyAddress != "" {
		t.Errorf("the QR code would show %q, and the fallback is %q", welcome.Address, welcome.StandbyAddress)
	}

	if status, err := b.call("PUT", "/v1/directory/"+firstSecretaryID+"/request", roster.Person{}, nil); status != http.StatusNoContent {
		t.Fatal("ask a person of the other room:", status, err)
	}
	if status, err := a.call("PUT", "/v1/room-requests/b", nil, nil); status != http.StatusNoContent {
		t.Fatal("agree:", status, err)
	}

	waitUntil(t, "the person is added", func() bool {
		_, body := b.fetch(t, "/v1/room")
		return strings.Contains(body, firstSecretaryID)
	})
	mustSubmitCommand(t, b, "a", meeting.Create{Description: meeting.Description{Title: "Họp", Starts: time.Now().Add(time.Hour)}})
	mustSubmitCommand(t, b, "b", meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	mustSubmitCommand(t, b, "c", meeting.SetParticipant{
		Participant: meeting.Participant{Person: firstSecretaryID, Roles: []meeting.Role{meeting.Secretary}},
	})

	waitForLink := func(link string) {
		waitUntil(t, link, func() bool {
			_, body := a.fetch(t, "/v1/meetings")
			return strings.Contains(body, link)
		})
	}

	waitForLink(`"host":"all.test","host_port":` + ownPort)
	c.runCommand("set-host", "b", "b.test")
	waitForLink(`"host":"b.test","host_port":` + c.sharedPort)

	for _, ip := range []string{"127.0.0.1", "127.0.0.2"} {
		for _, room := range []string{"a", "b"} {
			checkBrowserCanConnect(t, ip, room, urlOf(room+".test"))
		}
	}

	waitUntil(t, "the dedicated port", func() bool {
		status, _ := b.fetch(t, "/v1/me")
		return status == http.StatusOK
	})
	if status, _ := a.fetch(t, "/v1/room", func(r *http.Request) { r.Host = "b.test" }); status != http.StatusMisdirectedRequest {
		t.Errorf("a connection reused for another room: %d", status)
	}

	checkUnknownHost(t, "c.test:"+c.sharedPort)
	checkUnknownHost(t, "127.0.0.1:"+c.sharedPort)
}

// checkBrowserCanConnect connects as a browser does: it trusts the room's CA, follows the redirect from plain HTTP,
// and verifies the certificate's host name.
func checkBrowserCanConnect(t *testing.T, ip, room, url string) {
	t.Helper()
	roots := x509.NewCertPool()
	browser := newClientDialingIP(ip, strings.Replace(url, "https", "http", 1), &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12})

	waitUntil(t, url+" at "+ip, func() bool {
		_, authority := browser.fetch(t, "/authority.pem")
		roots.AppendCertsFromPEM([]byte(authority))
		status, body := browser.fetch(t, "/v1/room")
		return status == http.StatusOK && strings.Contains(body, `"name":"`+room+`"`)
	})
}

func checkUnknownHost(t *testing.T, address string) {
	t.Helper()
	for _, scheme := range []string{"http://", "https://"} {
		browser := newClientDialingIP("127.0.0.1", scheme+address, &tls.Config{InsecureSkipVerify: true}) //nolint:gosec // the user accepts the warning
		status, body := browser.fetch(t, "/")
		if status != http.StatusNotFound || !strings.Contains(body, "no meeting room at this address") {
			t.Errorf("%s%s: %d %s", scheme, address, status, body)
		}
	}

	_, body := newClientDialingIP("127.0.0.1", "https://"+address, nativeClientTLSConfig()).fetch(t, "/")
	if !strings.Contains(body, "unrecognized name") {
		t.Errorf("a native client at %s gets %s", address, body)
	}
}

func TestClusterFlagsAreValidated(t *testing.T) {
	t.Setenv("PHONGHOP_SECRET_KEY", testSecretKey)
	t.Setenv("PHONGHOP_DATABASE", "postgres://unused")
	for want, args := range map[string][]string{
		"--cluster-lease": {"serve", "--data", t.TempDir(), "--cluster", "127.0.0.1:1", "--cluster-lease", "1s"},
		"--host":          {"add-room", "a"},
		"--listen":        {"add-room", "a", "--host", "a.test", "--listen", ":0"},
	} {
		if out, err := serverCommand(t, args...).CombinedOutput(); err == nil || !strings.Contains(string(out), want) {
			t.Errorf("%v: %v\n%s", args, err, out)
		}
	}
}

func TestImportedRoomKeepsItsSecrets(t *testing.T) {
	dir, totpSecret, _ := newRoomWithSecrets(t)
	c := newTestCluster(t)
	c.runCommand("add-room", "a", "--host", "a.test", "--from", dir)

	for key, want := range map[string]string{"short": "openssl rand", testSecretKey + "2": "another secret key"} {
		out, _ := serverCommand(t, "serve", "--data", t.TempDir(), "--cluster", "127.0.0.2:"+c.peerPort, "--secret-key", key).
			CombinedOutput()
		checkTextContains(t, string(out), want)
	}

	c.startNode("127.0.0.1")
	admin := newClientDialingIP("127.0.0.1", "https://a.test:"+c.sharedPort, nativeClientTLSConfig())
	waitUntil(t, "the room", func() bool {
		status, _ := admin.fetch(t, "/v1/room")
		return status == http.StatusOK
	})
	admin.checkSecretsWork(t, totpSecret)

	var before, after protocol.Backups
	_, _ = admin.call("GET", "/v1/backups", nil, &before)
	c.runCommand("record-backup")

	_, err := admin.call("GET", "/v1/backups", nil, &after)
	if !before.Postgres || !before.Last.IsZero() || time.Since(after.Last) > time.Hour {
		t.Errorf("backups before and after record-backup: %+v, %+v, %v", before, after, err)
	}
}
