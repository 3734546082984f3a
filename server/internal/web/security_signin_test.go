package web_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func TestRateLimitDoesNotRevealWhichNamesExist(t *testing.T) { // [G4] [G33]
	s := newStrictRoom(t, servertest.New(t), security.Level2)
	attempts := 0
	guess := func(person, name string) string {
		attempts++
		req := signInOn(fmt.Sprint("device-", attempts), person, ownPIN)
		req.Name = name
		var p protocol.Problem
		status := s.anonymous.callJSON("POST", "/v1/sessions", req, &p)
		return fmt.Sprint(status, " ", p.Code, " ", p.What)
	}

	answersFor := func(person, name string) (answers []string) {
		for range 16 {
			answers = append(answers, guess(person, name))
		}
		s.AdvanceClock(time.Minute)
		return append(answers, guess(person, name), guess(person, name))
	}

	known := answersFor("", "Đỗ Khắc Tường")
	for _, unknown := range [][2]string{{"", "Nobody"}, {"nobody", ""}} {
		if got := answersFor(unknown[0], unknown[1]); !slices.Equal(got, known) {
			t.Errorf("%q gets %q, but an existing name gets %q", unknown, got, known)
		}
	}

	// A client that could compute the ID behind an unknown name could block that ID, and then test the name.
	answersFor(fmt.Sprintf("%x", sha256.Sum256([]byte(text.FoldedForm("Somebody")))), "")
	if got := guess("", "Somebody"); got != known[0] {
		t.Errorf("the first guess at a name gets %q", got)
	}
}

func TestStepsOfASignInAreAudited(t *testing.T) { // [G31] [G32]
	r := servertest.New(t)
	log := watchAuditLog(t, r)
	expect := func(want ...string) {
		t.Helper()
		var got []string
		for _, record := range log.newRecords() {
			if record.Category == protocol.AuditSignIns {
				got = append(got, record.What)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("recorded %q, want %q", got, want)
		}
	}

	s := newStrictRoom(t, r, security.Level2)
	expect(protocol.PINChanged, protocol.RecoveryCodesIssued, protocol.SignedIn)
	req := adminSignIn(s.nextCode())
	req.NewPIN = "not needed, and so ignored"
	s.signIn(req)
	expect(protocol.SignedIn)
	s.signIn(adminSignIn(s.recoveryCodes[0]))
	expect("recovery_code_used", protocol.SignedIn)
}

func TestServerLocksIdlePages(t *testing.T) { // [G35]
	r := servertest.New(t)
	_, hash, _ := prepareMeeting(t, r)
	browser := newNoScriptBrowser(t, r)
	app := newSignedInDevice(t, r, servertest.Chair)
	isSignInPage := func(page string) bool { return strings.Contains(page, `action="/read/sign-in"`) }

	expectLockAfter := func(idle time.Duration, path string, want bool) {
		t.Helper()
		r.AdvanceClock(idle)
		if _, page := browser.open(path); isSignInPage(page) != want {
			t.Fatalf("%s after %v is locked: %t", path, idle, !want)
		}
	}

	browser.signIn(servertest.Delegate)
	expectLockAfter(time.Hour, "/read", false)
	newStrictRoom(t, r, security.Level2)
	browser.send(
		"/read/sign-in",
		url.Values{"person": {servertest.Delegate}, "pin": {servertest.PIN}, "new_pin": {ownPIN}, "again": {ownPIN}},
		browser.baseURL,
	)

	expectLockAfter(14*time.Minute, "/read", false)
	expectLockAfter(14*time.Minute, "/read/"+testMeetingID+"/now", false) // it reloads itself, so it is not input
	expectLockAfter(2*time.Minute, "/read", true)
	if status, _ := browser.open(openDocumentPath(hash)); status != http.StatusUnauthorized {
		t.Errorf("the cookie of an idle page gets a document: status %d", status)
	}
	if !isSignInPage(app.readText("GET", "/read", "", nil)) {
		t.Error("the session of an idle app opens the pages")
	}

	browser.send("/read/sign-in", url.Values{"person": {servertest.Delegate}, "pin": {ownPIN}}, browser.baseURL)
	app.unlock(servertest.PIN)
	app.runCommand(testMeetingID, meeting.OpenSitting{})
	expectLockAfter(2*time.Hour, "/read/"+testMeetingID+"/now", false)
	app.runCommand(testMeetingID, meeting.Close{})
	expectLockAfter(time.Minute, "/read", false)
}
