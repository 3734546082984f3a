package identity_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/json"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"
	"golang.org/x/oauth2"

	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

const chairMail = "tuong@ubnd.test"

// fakeProvider signs in every visitor, and lets a test falsify the ID token.
type fakeProvider struct {
	*httptest.Server
	mu      sync.Mutex
	request url.Values     // the last authorization request
	claims  map[string]any // replace the correct claims
	key     *ecdsa.PrivateKey

	// The provider issues refresh tokens if refreshStatus is not 0, and answers their use with that status.
	refreshStatus, lastToken int
	refreshError             string
}

func newKey() *ecdsa.PrivateKey {
	key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	return key
}

func newTLSServer(t *testing.T, handler http.Handler) *httptest.Server {
	s := httptest.NewUnstartedServer(handler)
	s.Config.ErrorLog = log.New(io.Discard, "", 0) // the room rejects the certificate until it is pinned
	t.Cleanup(s.Close)
	return s
}

func newRoomWithFakeProvider(t *testing.T) (room, *fakeProvider) {
	p := &fakeProvider{key: newKey()}
	mux := http.NewServeMux()
	metadata := &oidctest.Server{
		PublicKeys: []oidctest.PublicKey{{PublicKey: p.key.Public(), KeyID: "k", Algorithm: oidc.ES256}},
		Algorithms: []string{oidc.ES256},
	}
	mux.Handle("/", metadata)
	mux.HandleFunc("/auth", p.authorize)
	mux.HandleFunc("/token", p.issueToken)
	p.Server = newTLSServer(t, mux)
	metadata.SetIssuer("https://" + p.Listener.Addr().String())
	p.StartTLS()
	r := newRoom(t)
	r.call("PUT", "/v1/people/chair/contact", roster.Contact{Mail: chairMail}, nil)
	r.configure(protocol.IdentitySettings{
		OIDC: protocol.OIDCSettings{Issuer: p.URL, ClientID: "room", ClientSecret: "secret", RoomURL: r.URL},
	})

	return r, p
}

func (p *fakeProvider) authorize(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.request = r.URL.Query()
	http.Redirect(w, r, p.request.Get("redirect_uri")+"?code=c&state="+p.request.Get("state"), http.StatusFound)
}

func (p *fakeProvider) issueToken(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()

	w.Header().Set("Content-Type", "application/json")
	if _, _, isInHeader := r.BasicAuth(); r.FormValue("grant_type") == "refresh_token" {
		status := p.refreshStatus
		code := p.refreshError
		if !isInHeader {
			status = http.StatusUnauthorized
			code = "invalid_client"
		} else if r.FormValue("refresh_token") != strconv.Itoa(p.lastToken) {
			status = http.StatusBadRequest
			code = "invalid_grant"
		}

		w.WriteHeader(status)
		if status == http.StatusOK {
			p.lastToken++
		}

		_ = json.NewEncoder(w).Encode(map[string]string{"error": code, "access_token": "a", "refresh_token": strconv.Itoa(p.lastToken)})
		return
	}

	if oauth2.S256ChallengeFromVerifier(r.FormValue("code_verifier")) != p.request.Get("code_challenge") {
		http.Error(w, "wrong verifier", http.StatusBadRequest)
		return
	}

	claims := map[string]any{
		"iss":            p.URL,
		"aud":            "room",
		"sub":            "1",
		"exp":            time.Now().Add(time.Hour).Unix(),
		"nonce":          p.request.Get("nonce"),
		"email":          chairMail,
		"email_verified": true,
	}

	maps.Copy(claims, p.claims)
	payload, _ := json.Marshal(claims)

	tokens := map[string]string{"access_token": "a", "id_token": oidctest.SignIDToken(p.key, "k", oidc.ES256, string(payload))}
	if p.refreshStatus != 0 {
		tokens["refresh_token"] = strconv.Itoa(p.lastToken)
	}

	_ = json.NewEncoder(w).Encode(tokens)
}

// visit signs in with a new browser, and returns the code that the page shows, or "".
func (p *fakeProvider) visit(r room, claims map[string]any) string {
	p.mu.Lock()
	p.claims = claims
	p.mu.Unlock()
	_, page := newClient(r.t, r.URL).do("GET", protocol.OIDCStartPath, nil)
	return codeOnPage(page)
}

func codeOnPage(page string) string {
	if m := regexp.MustCompile(`<code>(\d{4} \d{4})</code>`).FindStringSubmatch(page); m != nil {
		return m[1]
	}
	return ""
}

func TestCodeIsForOnePersonOneSessionAndThreeMinutes(t *testing.T) { // [G21]
	r, p := newRoomWithFakeProvider(t)
	r.signIn(servertest.Chair, "", protocol.CodeWrongPIN)
	code := p.visit(r, nil)
	r.signIn(servertest.Delegate, code, protocol.CodeWrongPIN)
	device := r.signIn(servertest.Chair, code, "")
	r.signIn(servertest.Chair, code, protocol.CodeWrongPIN)

	code = p.visit(r, nil)
	r.AdvanceClock(3 * time.Minute)
	r.signIn(servertest.Chair, code, protocol.CodeWrongPIN)

	p.Close()
	if got := r.provider("POST", "/check", nil); got.OIDCCheck.Problem != protocol.IdentityUnreachable {
		t.Errorf("check during an outage: %+v", got.OIDCCheck)
	}

	device.call("GET", "/v1/meetings", nil, nil)
}

func TestInvalidIDTokensGiveNoCode(t *testing.T) { // [G21]
	r, p := newRoomWithFakeProvider(t)
	for _, claims := range []map[string]any{{"iss": "https://other.test"}, {"aud": "other"}, {"exp": 1}, {"nonce": "other"}, {"sub": ""},
		{"email_verified": false}, {"email_verified": nil}, {"email": "other@ubnd.test"}} {
		if p.visit(r, claims) != "" {
			t.Errorf("a token with %v is accepted", claims)
		}
	}

	if p.visit(r, nil) == "" {
		t.Fatal("a valid token is refused")
	}

	p.mu.Lock()
	callback := protocol.OIDCCallbackPath + "?code=c&state=" + p.request.Get("state")
	p.mu.Unlock()
	if _, page := newClient(t, r.URL).do("GET", callback, nil); codeOnPage(page) != "" {
		t.Error("another browser can use the callback")
	}

	p.mu.Lock()
	p.key = newKey()
	p.mu.Unlock()
	if p.visit(r, nil) != "" {
		t.Error("a token with a wrong signature is accepted")
	}
}

func TestAddressLinksOnlyTheFirstSubject(t *testing.T) { // [G21]
	r, p := newRoomWithFakeProvider(t)
	p.visit(r, nil)
	r.signIn(servertest.Chair, p.visit(r, map[string]any{"email": "new@ubnd.test"}), "")

	successor := map[string]any{"sub": "2"}
	if p.visit(r, successor) != "" {
		t.Error("a second account with the same address is accepted")
	}

	r.provider("POST", "/links", protocol.IdentityLinks{Links: []protocol.IdentityLink{{Person: servertest.Chair}}})
	r.call("PUT", "/v1/people/guest/contact", roster.Contact{Mail: chairMail}, nil)
	if p.visit(r, successor) != "" {
		t.Error("an address that two people share is accepted")
	}

	r.call("PUT", "/v1/people/guest/contact", roster.Contact{}, nil)
	r.signIn(servertest.Chair, p.visit(r, successor), "")
}

func TestStricterProfileAsksForNoNewPINButForTheAdministratorsSecondFactor(t *testing.T) { // [G21]
	r, p := newRoomWithFakeProvider(t)
	r.call("PUT", "/v1/people/secretary/contact", roster.Contact{Mail: "van@ubnd.test"}, nil)
	must(t, r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetProfile{Profile: security.Level2}))
	r.signIn(servertest.Chair, p.visit(r, nil), "").call("GET", "/v1/meetings", nil, nil)
	r.signIn(servertest.Secretary, p.visit(r, map[string]any{"sub": "2", "email": "van@ubnd.test"}), protocol.CodeTOTPSetup)
}

func TestLevel3RefusesPINOfLinkedPersonUnlessProviderIsDown(t *testing.T) { // [G25]
	r, p := newRoomWithFakeProvider(t)
	r.call("PUT", "/v1/people/secretary/contact", roster.Contact{Mail: "van@ubnd.test"}, nil)
	p.visit(r, nil)
	p.visit(r, map[string]any{"sub": "2", "email": "van@ubnd.test"})

	expect := func(profile security.Profile, person, pin, wantCode string) {
		t.Helper()
		must(t, r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetProfile{Profile: profile}))
		_, reply := newClient(t, r.URL).do("POST", "/v1/sessions", protocol.SignInRequest{
			Person: person,
			PIN:    pin,
			Device: protocol.Device{ID: "tablet"},
		})

		var got protocol.Problem
		must(t, json.Unmarshal([]byte(reply), &got))
		if got.Code != wantCode {
			t.Errorf("%s in the profile %q: %s, want the code %q", person, profile, reply, wantCode)
		}
	}

	expect(security.Standard, servertest.Chair, servertest.PIN, "")
	expect(security.Level2, servertest.Chair, servertest.PIN, protocol.CodeNewPINRequired)
	expect(security.Level3, servertest.Chair, servertest.PIN, "office_account_required")
	expect(security.Level3, servertest.Chair, "730164", protocol.CodeWrongPIN)
	expect(security.Level3, servertest.Delegate, servertest.PIN, protocol.CodeDevicePending)  // not linked
	expect(security.Level3, servertest.Secretary, servertest.PIN, protocol.CodeDevicePending) // an administrator
	r.signIn(servertest.Chair, p.visit(r, nil), protocol.CodeDevicePending)
	p.Close()
	expect(security.Standard, servertest.Chair, servertest.PIN, "") // the administrator's session has no second factor
	r.provider("POST", "/check", nil)
	expect(security.Level3, servertest.Chair, servertest.PIN, protocol.CodeDevicePending)
}
