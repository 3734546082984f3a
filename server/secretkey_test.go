package main

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"phonghop/server/internal/auth/secretkey"
	"phonghop/shared/protocol"
)

const (
	testSecretKey = "the secret key of a cluster under test"
	secretMarker  = "zqpassword7hx3"
	adminPassword = "mùa xuân 4938"
)

// signInWithTOTP tries the first secretary's password with the code of a time step. It returns the status.
func (a *apiClient) signInWithTOTP(t *testing.T, secret string, step time.Duration, request protocol.SignInRequest) int {
	t.Helper()
	code, err := totp.GenerateCode(secret, time.Now().Add(step*30*time.Second))
	if err != nil {
		t.Fatal(err)
	}

	request.Person = firstSecretaryID
	request.Device = protocol.Device{ID: "d"}
	request.SecondFactor = true
	request.Code = code
	var session protocol.Session
	status, _ := a.call("POST", "/v1/sessions", request, &session)
	a.token = session.Token

	return status
}

// newRoomWithSecrets returns a stopped room that has every kind of secret, and the TOTP secret among them.
func newRoomWithSecrets(t *testing.T) (dir, totpSecret string, secrets []string) {
	dir, p := newRoom(t)
	admin := &apiClient{http: p.anonymousClient(), url: p.url}
	request := protocol.SignInRequest{
		Person:       firstSecretaryID,
		Device:       protocol.Device{ID: "d"},
		PIN:          firstPIN,
		NewPIN:       adminPassword,
		SecondFactor: true,
	}

	body, _ := json.Marshal(request)
	response, err := admin.http.Post(admin.url+"/v1/sessions", "application/json", bytes.NewReader(body)) //nolint:noctx // the client has a timeout
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()

	var offer protocol.Problem
	_ = json.NewDecoder(response.Body).Decode(&offer)
	uri, _ := url.Parse(offer.What)

	totpSecret = uri.Query().Get("secret")
	if status := admin.signInWithTOTP(t, totpSecret, 0, request); status != http.StatusCreated {
		t.Fatalf("setting up TOTP: status %d", status)
	}

	var hooks protocol.Integrations
	for path, settings := range map[string]any{
		"/v1/mail": protocol.MailSettings{
			Host:     "127.0.0.1",
			Port:     1,
			From:     "vp@ubnd.test",
			User:     "vp",
			Password: secretMarker,
		},
		"/v1/identity-provider": protocol.IdentitySettings{
			LDAP: protocol.LDAPSettings{URL: "ldaps://127.0.0.1:1", User: "u", Password: secretMarker, BaseDN: "DC=test"},
		},
		"/v1/webhooks/w": protocol.WebhookSettings{
			URL:    "https://127.0.0.1:1/" + secretMarker,
			Events: []protocol.WebhookEventType{protocol.EventMeetingPublished},
		},
	} {
		if status, err := admin.call("PUT", path, settings, &struct{ Secret *string }{&hooks.Secret}); status != http.StatusOK {
			t.Fatal(path, status, err)
		}
	}

	if err := p.cmd.Process.Signal(os.Interrupt); err != nil {
		t.Skipf("this system cannot interrupt a process: %v", err)
	}

	p.wait()
	_, encoded, _ := strings.Cut(hooks.Secret, "_")
	return dir, totpSecret, []string{secretMarker, encoded, totpSecret, base64.StdEncoding.EncodeToString([]byte(totpSecret))}
}

func (a *apiClient) checkSecretsWork(t *testing.T, totpSecret string) {
	t.Helper()
	if status := a.signInWithTOTP(t, totpSecret, 1, protocol.SignInRequest{PIN: adminPassword}); status != http.StatusCreated {
		t.Fatalf("the TOTP code is refused: status %d", status)
	}

	for path, want := range map[string]string{
		"/v1/mail":              "vp@ubnd.test",
		"/v1/identity-provider": "DC=test",
		"/v1/integrations":      secretMarker,
	} {
		var reply json.RawMessage
		_, _ = a.call("GET", path, nil, &reply)
		checkTextContains(t, string(reply), want)
	}
}

func TestDatabaseHoldsNoReadableSecret(t *testing.T) {
	dir, totpSecret, secrets := newRoomWithSecrets(t)
	files, _ := filepath.Glob(filepath.Join(dir, "phonghop.db*"))
	for _, file := range files {
		data, _ := os.ReadFile(file)
		for _, secret := range secrets {
			if bytes.Contains(data, []byte(secret)) {
				t.Errorf("%s has the secret %q", filepath.Base(file), secret)
			}
		}
	}

	key := recoveryKeyPattern.FindString(runCLI(t, 0, "backup-key", "show", "--data", dir))
	restored := filepath.Join(t.TempDir(), "data")
	runCLI(t, 0, "restore", "--data", restored, "--recovery-key", key, filepath.Join(dir, "backups"))
	p := startServer(t, restored)
	(&apiClient{http: p.anonymousClient(), url: p.url}).checkSecretsWork(t, totpSecret)

	if err := os.Remove(filepath.Join(dir, secretkey.FileName)); err != nil {
		t.Fatal(err)
	}

	admin := startServer(t, dir).signIn(firstSecretaryID, adminPassword) // the room works without its key
	var mail protocol.MailSettings
	if _, err := admin.call("GET", "/v1/mail", nil, &mail); err != nil || mail.Host != "" {
		t.Errorf("mail settings without the key: %+v, %v", mail, err)
	}

	for _, secret := range []string{totpSecret, ""} {
		if status := admin.signInWithTOTP(t, secret, 1, protocol.SignInRequest{PIN: adminPassword}); status != http.StatusForbidden {
			t.Errorf("the code of the secret %q without the key: status %d", secret, status)
		}
	}
}
