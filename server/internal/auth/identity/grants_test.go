package identity_test

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// isSignedInAfter advances the clock, has the room check the provider, and reports whether a device's session still works.
func (r room) isSignedInAfter(d time.Duration, device *client) bool {
	r.t.Helper()
	r.AdvanceClock(d)
	r.provider("POST", "/check", nil)
	status, _ := device.do("GET", "/v1/me", nil)
	return status == http.StatusOK
}

func (p *fakeProvider) answerRefreshesWith(status int, code string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refreshStatus = status
	p.refreshError = code
}

func TestSessionsEndWhenTheProviderRefusesTheToken(t *testing.T) { // [G26]
	r, p := newRoomWithFakeProvider(t)
	p.answerRefreshesWith(http.StatusOK, "")
	device := r.signIn(servertest.Chair, p.visit(r, nil), "")
	withPIN := newClient(t, r.URL)
	withPIN.token = r.SignIn(servertest.Chair)

	for range 2 { // the provider accepts each token once
		if !r.isSignedInAfter(8*24*time.Hour, device) {
			t.Fatal("the session ends although the provider confirms it")
		}
		r.Stop()
		r.Start()
	}

	for status, code := range map[int]string{http.StatusUnauthorized: "invalid_client", http.StatusBadGateway: ""} {
		p.answerRefreshesWith(status, code)
		if !r.isSignedInAfter(24*time.Hour, device) {
			t.Fatalf("status %d ends the session", status)
		}
	}

	p.answerRefreshesWith(http.StatusBadRequest, "invalid_grant")
	if r.isSignedInAfter(5*time.Minute, device) || !r.isSignedInAfter(0, withPIN) {
		t.Error("a refusal must end the session from the provider, and no other")
	}
}

func TestSessionWithoutRefreshTokenEndsUnlessTheProviderIsDown(t *testing.T) { // [G26]
	r, p := newRoomWithFakeProvider(t)
	device := r.signIn(servertest.Chair, p.visit(r, nil), "")
	if !r.isSignedInAfter(11*time.Hour, device) || r.isSignedInAfter(time.Hour, device) {
		t.Error("the session must last 12 hours")
	}

	device = r.signIn(servertest.Chair, p.visit(r, nil), "")
	p.Close()
	if !r.isSignedInAfter(10*24*time.Hour, device) {
		t.Error("an outage ends the session")
	}
}

func TestSessionEndsAfterAWeekOfServerErrors(t *testing.T) { // [G26]
	r, p := newRoomWithFakeProvider(t)
	p.answerRefreshesWith(http.StatusInternalServerError, "")
	device := r.signIn(servertest.Chair, p.visit(r, nil), "")
	if !r.isSignedInAfter(6*24*time.Hour, device) || r.isSignedInAfter(24*time.Hour, device) {
		t.Error("the session must last 7 days")
	}
}

func TestRefreshTokenIsEncryptedAndGoesOnlyToItsClient(t *testing.T) { // [G26]
	const firstToken = 918273645
	r, p := newRoomWithFakeProvider(t)
	p.lastToken = firstToken
	p.answerRefreshesWith(http.StatusOK, "")
	device := r.signIn(servertest.Chair, p.visit(r, nil), "")

	files, _ := filepath.Glob(filepath.Join(r.Dir(), "phonghop.db*"))
	if len(files) == 0 || slices.ContainsFunc(files, func(file string) bool {
		data, _ := os.ReadFile(file)
		return bytes.Contains(data, []byte(strconv.Itoa(firstToken)))
	}) {
		t.Errorf("the token is readable in one of %q", files)
	}

	settings := r.provider("GET", "", nil).Settings
	settings.OIDC.ClientID = "another"
	settings.OIDC.ClientSecret = "secret"
	r.provider("PUT", "", settings)
	r.isSignedInAfter(time.Hour, device)
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.lastToken != firstToken {
		t.Error("the token was used for another client")
	}
}

func TestRefusedTokenInterruptsNoSitting(t *testing.T) { // [G26]
	r, p := newRoomWithFakeProvider(t)
	p.answerRefreshesWith(http.StatusBadRequest, "invalid_grant")
	device := r.signIn(servertest.Chair, p.visit(r, nil), "")

	run := func(c *client, command meeting.Command) {
		body, err := meeting.EncodeCommand(command)
		must(t, err)
		c.call(
			"POST",
			"/v1/meetings/m/commands",
			protocol.CommandRequest{Client: "c", Command: command.Kind()[len(command.Kind())-3:], Body: body},
			nil,
		)
	}

	run(r.client, meeting.Create{Description: meeting.Description{Title: "Họp", Starts: r.Now()}})
	run(r.client, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Member: true, Roles: []meeting.Role{meeting.Chair}},
	})
	run(r.client, meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	run(r.client, meeting.Publish{})
	run(device, meeting.OpenSitting{})
	if !r.isSignedInAfter(23*time.Hour, device) || r.isSignedInAfter(time.Hour, device) {
		t.Fatal("in a sitting, the session must last 24 hours")
	}

	device = r.signIn(servertest.Chair, p.visit(r, nil), "")
	if !r.isSignedInAfter(time.Hour, device) {
		t.Fatal("the session ends during the sitting")
	}

	run(device, meeting.Close{})
	if r.isSignedInAfter(0, device) {
		t.Error("the session outlasts the sitting")
	}
}
