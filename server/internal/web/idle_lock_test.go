package web_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

const idleLockPath = "/v1/sessions/current/idle-lock"

func (d *testDevice) unlock(pin string) {
	d.t.Helper()
	if status := d.callJSON("POST", "/v1/sessions/current/unlock", protocol.UnlockRequest{PIN: pin}, nil); status != http.StatusNoContent {
		d.t.Fatalf("unlock: status %d", status)
	}
}

func (d *testDevice) postponeLock(by time.Duration, key string) (status int) {
	return d.callJSON("PUT", idleLockPath, protocol.IdleLockRequest{Seconds: int(by.Seconds()), Key: key}, nil)
}

func TestLockedSessionIsRefusedOnEveryRoute(t *testing.T) { // [G35]
	r := servertest.New(t)
	prepareMeeting(t, r)
	app := newSignedInDevice(t, r, servertest.Chair)
	newStrictRoom(t, r, security.Level2)
	socket := app.connect()

	for range 3 { // requests are no input
		r.AdvanceClock(2 * time.Minute)
		app.isSignedIn()
	}

	for _, route := range serverRoutes(r) {
		pattern := route.Template.Pattern()
		method, path, _ := strings.Cut(regexp.MustCompile(`\{[^}]*\}`).ReplaceAllString(pattern, "x"), " ")
		if strings.HasPrefix(path, "/v1/") && !route.Public && !route.WhileLocked && pattern != protocol.SignOut.Pattern() {
			if status := app.callJSON(method, path, struct{}{}, nil); status != http.StatusLocked {
				t.Errorf("%s: status %d", pattern, status)
			}
		}
	}

	socket.send(protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: []protocol.Position{{Stream: protocol.RoomStream}}})
	if code := socket.waitForClose(); code != protocol.CloseSessionLocked {
		t.Errorf("the socket was closed with %d", code)
	}

	app.expectError("PUT", idleLockPath, protocol.IdleLockRequest{Seconds: 60}, http.StatusLocked, protocol.CodeSessionLocked)
	app.expectError(
		"POST",
		"/v1/sessions/current/unlock",
		protocol.UnlockRequest{PIN: ownPIN},
		http.StatusUnauthorized,
		protocol.CodeWrongPIN,
	)

	app.unlock(servertest.PIN)
	if !app.isSignedIn() {
		t.Error("the PIN does not unlock the session")
	}

	r.AdvanceClock(time.Hour)
	if status := app.callJSON("DELETE", "/v1/sessions/current", nil, nil); status != http.StatusNoContent {
		t.Errorf("a locked app cannot sign out: status %d", status)
	}
}

func TestIdleDeadlineAndKeyOutlastARestart(t *testing.T) { // [G35]
	r := servertest.New(t)
	app := newSignedInDevice(t, r, servertest.Chair)
	newStrictRoom(t, r, security.Level2)
	restartAfter := func(d time.Duration) {
		r.AdvanceClock(d)
		r.Stop()
		r.Start()
	}

	app.postponeLock(24*time.Hour, "key")
	restartAfter(14 * time.Minute)
	if !app.isSignedIn() {
		t.Error("the session is locked before its deadline")
	}

	restartAfter(2 * time.Minute)
	if app.isSignedIn() {
		t.Error("the session is open for more than 15 minutes")
	}

	if app.postponeLock(time.Minute, "other") != http.StatusLocked ||
		app.postponeLock(time.Minute, "key") != http.StatusNoContent ||
		!app.isSignedIn() {
		t.Error("only the app's key must lift the lock")
	}

	r.AdvanceClock(2 * time.Minute)
	if app.isSignedIn() {
		t.Error("the key opens the session for longer than the app asked")
	}
}

func TestCorrectingTheClockLiftsNoLock(t *testing.T) { // [G35]
	r := servertest.New(t)
	app := newSignedInDevice(t, r, servertest.Chair)
	strict := newStrictRoom(t, r, security.Level2)
	app.postponeLock(time.Minute, "key")
	r.AdvanceClock(time.Hour)
	strict.admin.unlock(adminPassword)
	strict.admin.setClock(r.Now().Add(-time.Hour))
	if app.isSignedIn() {
		t.Error("the session is open again")
	}
}

func TestSittingDoesNotLiftAnEarlierLock(t *testing.T) { // [G35]
	r := servertest.New(t)
	prepareMeeting(t, r)
	chair := newSignedInDevice(t, r, servertest.Chair)
	absent := newSignedInDevice(t, r, servertest.Delegate)
	newStrictRoom(t, r, security.Level2)
	r.AdvanceClock(10 * time.Minute)
	chair.unlock(servertest.PIN)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	r.AdvanceClock(3 * time.Hour)

	if !chair.isSignedIn() || absent.isSignedIn() {
		t.Errorf("in the sitting, the chair's session works: %t; the one that was locked before: %t",
			chair.isSignedIn(), absent.isSignedIn())
	}
}
