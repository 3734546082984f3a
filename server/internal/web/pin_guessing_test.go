package web_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// tryPIN tries to sign in with a PIN. It returns the server's error code, or "" if the sign-in succeeds.
func (d *testDevice) tryPIN(person, pin, deviceID string) string {
	d.t.Helper()
	var p protocol.Problem
	d.callJSON("POST", "/v1/sessions", protocol.SignInRequest{Person: person, PIN: pin, Device: protocol.Device{ID: deviceID}}, &p)
	return p.Code
}

func TestOwnSignInDoesNotResetGuessLimit(t *testing.T) { // [G4]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	attacker := newSignedInDevice(t, r, "")
	start := r.Now()

	checked := 0
	for i := range 60 {
		id := fmt.Sprintf("attacker-device-%04d", i)
		if code := attacker.tryPIN(servertest.Guest, servertest.PIN, id); code != "" {
			t.Fatal(code)
		}
		if attacker.tryPIN(servertest.Chair, fmt.Sprint(730000+i), id) == protocol.CodeWrongPIN {
			checked++
		}

		if i == 30 {
			r.Stop()
			r.Start()
		}
	}

	if limit := 15 + int(r.Now().Sub(start).Minutes()); checked > limit {
		t.Errorf("%d guesses were checked, want at most %d", checked, limit)
	}
	if got := admin.listSignIns("person=chair"); !bytes.Contains(fmt.Append(nil, got), []byte("guessing")) {
		t.Errorf("the sign-in log has no warning: %+v", got)
	}
	if got := admin.rawGet("/v1/meetings"); !bytes.Contains(got, []byte(`"guessed":["chair"]`)) {
		t.Errorf("administrator gets no guessing alert: %s", got)
	}
	if got := newSignedInDevice(t, r, servertest.Delegate).rawGet("/v1/meetings"); bytes.Contains(got, []byte("guess")) {
		t.Errorf("a delegate is warned: %s", got)
	}
}

func TestPersonIDIsNeverReused(t *testing.T) { // [T1]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	if status := admin.callJSON("DELETE", "/v1/people/"+servertest.Delegate, nil, nil); status != http.StatusNoContent {
		t.Fatal(status)
	}

	for range 2 {
		again := protocol.CreatePersonRequest{Person: roster.Person{ID: servertest.Delegate, Name: "Người khác"}, PIN: "865214"}
		admin.expectError("POST", "/v1/people", again, http.StatusConflict, "id_already_used")
		if code := admin.tryPIN(servertest.Delegate, "865214", "d"); code != protocol.CodeWrongPIN {
			t.Errorf("signing in under the removed id: %q", code)
		}
		r.Stop()
		r.Start()
	}
}

func TestNewPINRevokesCalendarURL(t *testing.T) { // [Z9]
	for _, by := range []string{servertest.Delegate, servertest.Secretary} {
		r := servertest.New(t)
		otherRoom := r.NewRoomSharingAccounts() // the PIN is changed in another room of the installation
		owner := newSignedInDevice(t, r, servertest.Delegate)
		reader := newSignedInDevice(t, r, "")
		var calendar, shown protocol.TaskCalendar
		owner.callJSON("POST", "/v1/task-calendar", nil, &calendar)
		if !bytes.Contains(reader.rawGet(calendar.Path), []byte("VCALENDAR")) {
			t.Fatal("there is no calendar")
		}

		status := newSignedInDevice(t, otherRoom, by).callJSON(
			"PUT",
			"/v1/people/delegate/pin",
			protocol.ChangePINRequest{Old: servertest.PIN, New: "865214"},
			nil,
		)
		if status != http.StatusNoContent {
			t.Fatal(status)
		}
		if bytes.Contains(reader.rawGet(calendar.Path), []byte("VCALENDAR")) {
			t.Fatalf("the address outlives a PIN set by %s", by)
		}

		// This room has not noticed yet that the session has ended.
		owner.expectError("POST", "/v1/task-calendar", nil, http.StatusUnauthorized, protocol.CodeSignInRequired)

		var session protocol.Session
		reader.callJSON(
			"POST",
			"/v1/sessions",
			protocol.SignInRequest{Person: servertest.Delegate, PIN: "865214", Device: protocol.Device{ID: "d"}},
			&session,
		)

		owner.token = session.Token
		owner.callJSON("GET", "/v1/task-calendar", nil, &shown)
		if shown.Path != "" {
			t.Errorf("the ended address is still shown: %s", shown.Path)
		}

		owner.callJSON("POST", "/v1/task-calendar", nil, &calendar)
		if !bytes.Contains(reader.rawGet(calendar.Path), []byte("VCALENDAR")) {
			t.Error("a new address does not work")
		}
	}
}

func TestPINResetIsReportedDespiteAnEarlierSignIn(t *testing.T) { // [G7]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	d := newSignedInDevice(t, r, "")
	admin.callJSON("PUT", "/v1/people/delegate/pin", protocol.ChangePINRequest{New: "865214"}, nil)
	var session struct {
		Token  string
		Resets []struct{ Name string } `json:"pin_resets"`
	}

	// The administrator signs in as the person, and changes the PIN once more.
	d.callJSON(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: servertest.Delegate, PIN: "865214", Device: protocol.Device{ID: "d"}},
		&session,
	)

	d.token = session.Token
	session.Resets = nil
	d.callJSON("PUT", "/v1/people/delegate/pin", protocol.ChangePINRequest{Old: "865214", New: servertest.PIN}, nil)
	r.Stop()
	r.Start()

	d.callJSON(
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: servertest.Delegate, PIN: servertest.PIN, Device: protocol.Device{ID: "d"}},
		&session,
	)

	if len(session.Resets) != 1 || session.Resets[0].Name != "Trần Thu Vân" {
		t.Errorf("resets: %+v", session.Resets)
	}
	if page := d.rawGet("/read"); !bytes.Contains(page, []byte("Trần Thu Vân")) {
		t.Errorf("the page without scripts does not report it: %s", page)
	}
}

func TestSecretaryUnblocksSignInWithoutJavaScript(t *testing.T) { // [G4a]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	browser := newSignedInDevice(t, r, "")

	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}

	submit := func(pin, want string) {
		t.Helper()
		resp := browser.do("POST", "/read/sign-in", strings.NewReader("person=chair&pin="+pin), map[string]string{
			"Content-Type": "application/x-www-form-urlencoded",
		})
		defer func() { _ = resp.Body.Close() }()
		if page, _ := io.ReadAll(resp.Body); !bytes.Contains(page, []byte(want)) {
			t.Fatalf("the page lacks %q: %s", want, page[bytes.Index(page, []byte("<body>")):])
		}
	}

	for range 20 { // without cookies, each request is a new device
		submit("730164", "PIN")
	}

	browser.http.Jar = jar
	submit("730164", "xin thư ký mã mở khóa")

	var admission protocol.SignInUnblockCode
	if status := admin.callJSON("POST", "/v1/people/chair/admission", nil, &admission); status != http.StatusCreated {
		t.Fatal(status)
	}

	submit(admission.Code[:3]+"+"+admission.Code[3:], "Đã nhận mã mở khóa")
	submit(servertest.PIN, "/read/sign-out")

	log := fmt.Sprint(admin.listSignIns("person=chair"))
	for _, want := range []string{" admission chair", " admitted chair", "Trần Thu Vân"} {
		if !strings.Contains(log, want) || strings.Contains(log, admission.Code) {
			t.Errorf("the log lacks %q, or has the code: %s", want, log)
		}
	}
}
