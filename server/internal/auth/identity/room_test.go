package identity_test

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
	"phonghop/test/spec"
)

const providerPath = "/v1/identity-provider"

// client is a device or a browser. It accepts any certificate, keeps cookies and follows redirects.
type client struct {
	t     *testing.T
	http  *http.Client
	base  string
	token string
}

func newClient(t *testing.T, base string) *client {
	jar, _ := cookiejar.New(nil)
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true} //nolint:gosec // test servers on loopback
	return &client{t: t, http: &http.Client{Jar: jar, Transport: transport}, base: base}
}

// do sends body, unless it is nil, as JSON. target is a URL, or a path below the client's base.
func (c *client) do(method, target string, body any) (status int, reply string) {
	c.t.Helper()
	var data []byte
	if body != nil {
		data, _ = json.Marshal(body)
	}
	if strings.HasPrefix(target, "/") {
		target = c.base + target
	}

	req, err := http.NewRequestWithContext(c.t.Context(), method, target, bytes.NewReader(data))
	must(c.t, err)
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if c.token != "" {
		req.Header.Set("Authorization", "Bearer "+c.token)
	}

	resp, err := c.http.Do(req)
	must(c.t, err)
	defer resp.Body.Close()

	data, err = io.ReadAll(resp.Body)
	must(c.t, err)
	return resp.StatusCode, string(data)
}

// call is like do, but the request must succeed. out may be nil.
func (c *client) call(method, target string, body, out any) {
	c.t.Helper()
	status, reply := c.do(method, target, body)
	if status >= http.StatusMultipleChoices {
		c.t.Fatalf("%s %s: %d %s", method, target, status, reply)
	}
	if out != nil {
		must(c.t, json.Unmarshal([]byte(reply), out))
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// room is a complete server and its administrator's client.
type room struct {
	*servertest.Room
	*client
}

func newRoom(t *testing.T) room {
	r := servertest.New(t)
	admin := newClient(t, r.URL)
	admin.token = r.SignIn(servertest.Secretary)
	return room{r, admin}
}

// provider sends a request to a route of the identity provider.
func (r room) provider(method, suffix string, body any) (out protocol.IdentityProvider) {
	r.t.Helper()
	r.call(method, providerPath+suffix, body, &out)
	return out
}

// configure saves the settings, and pins the certificates as an administrator would.
func (r room) configure(settings protocol.IdentitySettings) protocol.IdentityProvider {
	r.t.Helper()
	state := r.provider("PUT", "", settings)
	if cmp.Or(state.LDAPCheck.Problem, state.OIDCCheck.Problem) != protocol.IdentityUntrusted {
		r.t.Fatalf("a self-signed certificate gives %+v", state)
	}

	state.Settings.LDAP.Certificate = state.LDAPCheck.Certificate
	state.Settings.OIDC.Certificate = state.OIDCCheck.Certificate

	state = r.provider("PUT", "", state.Settings)
	if state.LDAPCheck.Problem+state.OIDCCheck.Problem != "" {
		r.t.Fatalf("a pinned certificate gives %+v", state)
	}

	return state
}

// signIn signs in with an office account from a new device, and checks the error code, which is "" for success.
func (r room) signIn(person, secret, wantCode string) *client {
	r.t.Helper()
	device := newClient(r.t, r.URL)
	_, reply := device.do("POST", "/v1/sessions", protocol.SignInRequest{
		Person:   person,
		PIN:      secret,
		External: true,
		Device:   protocol.Device{ID: rand.Text()},
	})

	var got struct{ Token, Code string }
	must(r.t, json.Unmarshal([]byte(reply), &got))
	if got.Code != wantCode {
		r.t.Fatalf("sign-in of %s: %s, want the code %q", person, reply, wantCode)
	}

	device.token = got.Token
	return device
}

// startProgram starts a server that is killed when the test ends or stop is called, and waits until isReady.
func startProgram(t *testing.T, isReady func() bool, name string, args ...string) (stop func()) {
	t.Helper()
	log, err := os.Create(filepath.Join(t.TempDir(), "output"))
	must(t, err)
	cmd := exec.CommandContext(t.Context(), name, args...)
	exited := make(chan struct{})
	cmd.Stdout, cmd.Stderr = log, log
	must(t, cmd.Start())
	go func() {
		_ = cmd.Wait()
		_ = log.Close()
		close(exited)
	}()

	stop = func() {
		_ = cmd.Process.Kill()
		<-exited
	}
	t.Cleanup(stop)

	for !isReady() {
		select {
		case <-exited:
			output, _ := os.ReadFile(log.Name())
			t.Fatalf("%s exited: %s", name, output)
		case <-time.After(100 * time.Millisecond):
		}
	}

	return stop
}

func TestSpecExamplesAreAccepted(t *testing.T) { // [G22] [G23]
	example := func(label string) json.RawMessage {
		body := regexp.MustCompile("```json " + label + "\n(.*)\n").FindSubmatch([]byte(spec.Text(t)))[1]
		return bytes.ReplaceAll(body, []byte("dc1.hailam.gov.vn"), []byte("127.0.0.1:1"))
	}
	r := newRoom(t)

	got := r.provider("PUT", "", example("IdentitySettings"))
	if got.LDAPCheck.Problem != protocol.IdentityUnreachable || got.Settings.LDAP.Password != "" {
		t.Errorf("response %+v", got)
	}

	status, reply := r.do("POST", providerPath+"/links", example("IdentityLinks"))
	if status != http.StatusNotFound || !strings.Contains(reply, `"account"`) {
		t.Errorf("linking an unknown account: %d %s", status, reply)
	}

	r.Stop()
	r.Start()
	var info protocol.RoomInfo
	r.call("GET", "/v1/room", nil, &info)
	if info.Identity.Kind != protocol.IdentityLDAP {
		t.Errorf("after a restart the room offers %+v", info.Identity)
	}
}
