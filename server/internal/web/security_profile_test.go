package web_test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"phonghop/server/internal/app"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

const (
	adminPassword = "mùa xuân 4938"
	ownPIN        = "493817"
	oneDay        = 24 * time.Hour
)

// strictRoom is a room whose administrator has set up TOTP.
type strictRoom struct {
	*servertest.Room
	t                *testing.T
	admin, anonymous *testDevice
	totpSecret       string
	recoveryCodes    []string
}

func signInOn(device, person, pin string) protocol.SignInRequest {
	return protocol.SignInRequest{Person: person, PIN: pin, Device: protocol.Device{ID: device}, DeviceKey: "key-of-" + device}
}

func newStrictRoom(t *testing.T, r *servertest.Room, profile security.Profile) *strictRoom {
	t.Helper()
	s := &strictRoom{Room: r, t: t, anonymous: newSignedInDevice(t, r, "")}
	req := signInOn("office", servertest.Secretary, servertest.PIN)
	req.SecondFactor = true
	s.setUpSecondFactor(req, adminPassword)
	s.setProfile(profile)
	return s
}

func (s *strictRoom) setUpSecondFactor(req protocol.SignInRequest, password string) {
	s.t.Helper()
	s.refuse(req, protocol.CodeNewPasswordRequired)
	req.NewPIN = password

	uri, err := url.Parse(s.refuse(req, protocol.CodeTOTPSetup))
	if err != nil || uri.Scheme != "otpauth" {
		s.t.Fatalf("TOTP URI %v: %v", uri, err)
	}

	s.totpSecret = uri.Query().Get("secret")
	req.Code = s.nextCode()
	var session protocol.Session
	s.admin, session = s.signIn(req)

	s.recoveryCodes = session.RecoveryCodes
	if len(s.recoveryCodes) != 10 {
		s.t.Fatalf("recovery codes: %q", s.recoveryCodes)
	}
}

func (s *strictRoom) setProfile(profile security.Profile) {
	s.t.Helper()
	var got protocol.Security
	status := s.admin.callJSON("PUT", "/v1/security", roster.SetProfile{Profile: profile}, &got)
	if status != http.StatusOK || got.Profile != profile {
		s.t.Fatalf("set profile %q: %d %+v", profile, status, got)
	}
}

// nextCode advances the server's clock by one time step, and returns the TOTP code of that step.
func (s *strictRoom) nextCode() string {
	s.t.Helper()
	s.AdvanceClock(30 * time.Second)
	code, err := totp.GenerateCode(s.totpSecret, s.Now())
	if err != nil {
		s.t.Fatal(err)
	}
	return code
}

func adminSignIn(code string) protocol.SignInRequest {
	req := signInOn("laptop", servertest.Secretary, adminPassword)
	req.Code = code
	return req
}

// refuse checks that a sign-in is refused with the given code, and returns the problem's detail.
func (s *strictRoom) refuse(req protocol.SignInRequest, code string) string {
	s.t.Helper()
	var p protocol.Problem
	if status := s.anonymous.callJSON("POST", "/v1/sessions", req, &p); p.Code != code || p.Message == "" {
		s.t.Fatalf("sign-in %+v: %d %+v, want %s", req, status, p, code)
	}
	return p.What
}

func (s *strictRoom) signIn(req protocol.SignInRequest) (*testDevice, protocol.Session) {
	s.t.Helper()
	var session protocol.Session
	if status := s.anonymous.callJSON("POST", "/v1/sessions", req, &session); status != http.StatusCreated {
		s.t.Fatalf("sign-in %+v: status %d", req, status)
	}
	return &testDevice{t: s.t, room: s.Room, http: s.anonymous.http, token: session.Token}, session
}

func (d *testDevice) readText(method, path, body string, header map[string]string) string {
	d.t.Helper()
	resp := d.do(method, path, strings.NewReader(body), header)
	defer func() { _ = resp.Body.Close() }()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		d.t.Fatal(err)
	}
	return string(data)
}

func (d *testDevice) isSignedIn() bool { return d.callJSON("GET", "/v1/me", nil, nil) == http.StatusOK }

func TestRoomInfoRevealsNoRoles(t *testing.T) { // [G1]
	r := servertest.New(t)
	auditor := roster.Person{ID: "auditor", Name: "Lê Văn Soát"}.WithRoles(roster.Auditor)
	if err := r.Services().AddPerson(t.Context(), auditor, servertest.PIN); err != nil {
		t.Fatal(err)
	}

	body := newSignedInDevice(t, r, "").readText("GET", "/v1/room", "", nil)
	if !strings.Contains(body, auditor.Name) || strings.Contains(body, `"desk"`) || strings.Contains(body, `"roles"`) {
		t.Error(body)
	}
}

func TestStricterProfileNeedsWorkingSecondFactor(t *testing.T) { // [G30] [G32]
	r := servertest.New(t)
	pinOnly, _, _ := prepareMeeting(t, r)
	level3 := roster.SetProfile{Profile: security.Level3}
	pinOnly.expectError("PUT", "/v1/security", level3, http.StatusForbidden, protocol.CodeSecondFactorRequired)
	pinOnly.expectError("PUT", "/v1/security", roster.SetProfile{Profile: "level9"}, http.StatusBadRequest, protocol.CodeInvalid)

	s := newStrictRoom(t, r, security.Standard)
	chair := newSignedInDevice(t, r, servertest.Chair)
	chair.runCommand(testMeetingID, meeting.OpenSitting{})
	s.admin.expectError("PUT", "/v1/security", level3, http.StatusConflict, protocol.CodeSittingInProgress)
	chair.runCommand(testMeetingID, meeting.Close{})

	withoutCode, _ := s.signIn(adminSignIn("")) // the default profile asks for none
	socket := withoutCode.connect()
	s.setProfile(security.Level3)
	socket.waitForClose()

	if withoutCode.isSignedIn() || !s.admin.isSignedIn() || !chair.isSignedIn() {
		t.Errorf("signed in: administrator without code %t, with code %t, chair %t",
			withoutCode.isSignedIn(), s.admin.isSignedIn(), chair.isSignedIn())
	}

	s.setProfile(security.Standard)
	newSignedInDevice(t, r, servertest.Delegate)
}

func TestTOTPAndRecoveryCodesWorkOnce(t *testing.T) { // [G32]
	s := newStrictRoom(t, servertest.New(t), security.Level2)
	s.refuse(adminSignIn(""), protocol.CodeTOTPRequired)
	code := s.nextCode()
	wrongPassword := adminSignIn(code)
	wrongPassword.PIN = servertest.PIN
	s.refuse(wrongPassword, protocol.CodeWrongPIN)
	s.signIn(adminSignIn(code))
	s.Stop()
	s.Start()

	for range 5 {
		s.refuse(adminSignIn(code), protocol.CodeWrongTOTP)
	}

	s.refuse(adminSignIn(s.nextCode()), protocol.CodeTooManyAttempts)
	s.signIn(adminSignIn(strings.ToLower(s.recoveryCodes[0])))
	s.AdvanceClock(time.Hour)
	s.refuse(adminSignIn(s.recoveryCodes[0]), protocol.CodeWrongTOTP)

	var renewed protocol.Security
	s.admin.unlock(adminPassword)
	s.admin.callJSON("POST", "/v1/security/recovery-codes", nil, &renewed)
	s.refuse(adminSignIn(s.recoveryCodes[1]), protocol.CodeWrongTOTP)
	s.signIn(adminSignIn(renewed.RecoveryCodes[0]))

	log := s.admin.readText("GET", "/v1/audit?category=sign_in", "", nil)
	if !strings.Contains(log, protocol.CodeWrongTOTP) || strings.Contains(log, s.totpSecret) {
		t.Error(log)
	}
}

func TestServerAcceptsCodeFromOathtool(t *testing.T) { // [G32]
	prereq.RequirePrograms(t, "oathtool")
	s := newStrictRoom(t, servertest.New(t), security.Level2)
	s.AdvanceClock(time.Hour)

	code, err := exec.CommandContext(
		t.Context(),
		"oathtool",
		"--totp",
		"--base32",
		"--now",
		"@"+strconv.FormatInt(s.Now().Unix(), 10),
		s.totpSecret,
	).Output()
	if err != nil {
		t.Fatal(err)
	}

	s.signIn(adminSignIn(strings.TrimSpace(string(code))))
}

func TestAdministratorPasswordExpires(t *testing.T) { // [G31] [G32]
	s := newStrictRoom(t, servertest.New(t), security.Level2)
	s.admin.expectError(
		"PUT",
		"/v1/people/secretary/pin",
		protocol.ChangePINRequest{Old: adminPassword, New: "49381720"},
		http.StatusForbidden,
		protocol.CodeWeakPassword,
	)

	s.AdvanceClock(58 * oneDay)
	late, _ := s.signIn(adminSignIn(s.nextCode()))
	s.AdvanceClock(3 * oneDay)
	if late.isSignedIn() {
		t.Error("a session has outlived the password")
	}

	req := adminSignIn(s.nextCode())
	s.refuse(req, protocol.CodeNewPasswordRequired)
	for _, req.NewPIN = range []string{adminPassword, "49381720", "short"} {
		s.refuse(req, protocol.CodeWeakPassword)
	}

	req.NewPIN = "mùa thu 4938"
	withoutCode := req
	withoutCode.Code = ""
	s.refuse(withoutCode, protocol.CodeTOTPRequired) // and the password is unchanged
	s.signIn(req)
}

func TestSessionWithoutSecondFactorGivesNoAdministration(t *testing.T) { // [G32]
	r := servertest.New(t)
	other := r.NewRoomSharingAccounts()
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	s := newStrictRoom(t, r, security.Level2)
	socket := delegate.connect()
	promoted := r.Services().Registry.Roster().State().People[servertest.Delegate]
	promoted.Admin = true
	s.admin.callJSON("PUT", "/v1/people/delegate", promoted, nil)
	if socket.waitForClose() != protocol.CloseSignInRequired || delegate.isSignedIn() {
		t.Error("a new administrator keeps a session without a second factor")
	}

	var elsewhere protocol.Session
	status := newSignedInDevice(t, other, "").callJSON("POST", "/v1/sessions", adminSignIn(""), &elsewhere)
	if status != http.StatusCreated {
		t.Fatal(status)
	}

	delegate.token = elsewhere.Token
	if delegate.isSignedIn() {
		t.Error("a session from a room with the default profile is accepted")
	}
}

func TestIssuedPINMustBeChanged(t *testing.T) { // [G31]
	s := newStrictRoom(t, servertest.New(t), security.Level2)
	s.signIn(signInOn("wall", servertest.Screen, servertest.PIN))
	req := signInOn("tablet", servertest.Chair, servertest.PIN)
	s.refuse(req, protocol.CodeNewPINRequired)

	for _, req.NewPIN = range []string{servertest.PIN, "300475"} {
		s.refuse(req, protocol.CodeWeakPIN)
	}

	req.NewPIN = ownPIN
	s.signIn(req)
	s.refuse(req, protocol.CodeWrongPIN)
	s.signIn(signInOn("tablet", servertest.Chair, ownPIN))

	s.admin.callJSON("PUT", "/v1/people/chair/pin", protocol.ChangePINRequest{New: "730164"}, nil)
	s.refuse(signInOn("tablet", servertest.Chair, "730164"), protocol.CodeNewPINRequired)
}

func TestNamesAreHiddenFromUnapprovedDevices(t *testing.T) { // [G33]
	s := newStrictRoom(t, servertest.New(t), security.Level2)
	const name = "Đỗ Khắc Tường"
	key := map[string]string{protocol.DeviceKeyHeader: "key-of-tablet"}
	for _, path := range []string{"/v1/room", "/healthz", "/", "/join?meeting=m1&person=chair", "/help", "/read", "/certificate"} {
		if body := s.anonymous.readText("GET", path, "", key); strings.Contains(body, name) || strings.Contains(body, "Chủ tịch") {
			t.Errorf("%s shows a name: %s", path, body)
		}
	}

	if err := s.Services().AddPerson(t.Context(), roster.Person{ID: "a-namesake", Name: name}, "730164"); err != nil {
		t.Fatal(err)
	}

	req := signInOn("tablet", "", servertest.PIN)
	req.Name, req.NewPIN = "Nobody", ownPIN
	s.refuse(req, protocol.CodeWrongPIN)
	req.Name = " do khac  tuong"
	if _, session := s.signIn(req); session.Person.ID != servertest.Chair {
		t.Errorf("signed in as %s", session.Person.ID)
	}
	if body := s.anonymous.readText("GET", "/v1/room", "", key); !strings.Contains(body, name) {
		t.Errorf("an approved device gets %s", body)
	}
}

func TestLevel3NeedsDeviceApproval(t *testing.T) { // [G33]
	s := newStrictRoom(t, servertest.New(t), security.Level3)
	req := signInOn("tablet", servertest.Chair, servertest.PIN)
	req.NewPIN = ownPIN
	code := s.refuse(req, protocol.CodeDevicePending)
	var list protocol.Security
	s.admin.callJSON("GET", "/v1/security", nil, &list)
	if d := list.Devices[0]; d.Code != code || d.Approved || d.Person != servertest.Chair {
		t.Fatalf("device code %s, list %+v", code, list.Devices)
	}

	path := "/v1/security/devices/" + list.Devices[0].ID
	s.admin.callJSON("PUT", path, nil, nil)
	s.Stop()
	s.Start()
	impostor := req
	impostor.DeviceKey = "another key"
	s.refuse(impostor, protocol.CodeDevicePending)
	chair, _ := s.signIn(req)
	socket := chair.connect()
	s.admin.callJSON("DELETE", path, nil, nil)
	if socket.waitForClose() != protocol.CloseSignInRequired || chair.isSignedIn() {
		t.Error("a removed device is still signed in")
	}

	s.signIn(adminSignIn(s.nextCode())) // on a new device, with nobody to approve it
}

func TestPageWithoutScriptsFollowsProfile(t *testing.T) { // [G31] [G32]
	s := newStrictRoom(t, servertest.New(t), security.Level2)
	s.anonymous.http.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }

	header := map[string]string{"Content-Type": "application/x-www-form-urlencoded"}
	for field, form := range map[string]url.Values{
		"code":    {"name": {"Trần Thu Vân"}, "pin": {adminPassword}},
		"new_pin": {"name": {"Đỗ Khắc Tường"}, "pin": {servertest.PIN}},
	} {
		page := s.anonymous.readText("POST", "/read/sign-in", form.Encode(), header)
		if !strings.Contains(page, `name="`+field+`"`) || strings.Contains(page, "Châu Bảo Toàn") {
			t.Errorf("the page does not ask for %s, or lists names: %s", field, page)
		}

		form["code"] = []string{s.nextCode()}
		form["new_pin"] = []string{ownPIN}
		form["again"] = []string{ownPIN}
		resp := s.anonymous.do("POST", "/read/sign-in", strings.NewReader(form.Encode()), header)
		_ = resp.Body.Close()
		if resp.StatusCode != http.StatusSeeOther {
			t.Errorf("sign-in with %s: %d", field, resp.StatusCode)
		}
	}
}

func TestUnusedAccountsAreLocked(t *testing.T) { // [G34] [G36]
	r := servertest.New(t)
	lockedAfter := func(days time.Duration, want ...string) {
		t.Helper()
		r.AdvanceClock(days * oneDay)
		if err := r.Services().LockUnusedAccounts(t.Context()); err != nil {
			t.Fatal(err)
		}
		for _, p := range servertest.People() {
			if locked := r.Services().Registry.Roster().State().Locked[p.ID]; locked != slices.Contains(want, string(p.ID)) {
				t.Fatalf("after %d more days, %s is locked: %t", days, p.ID, locked)
			}
		}
	}

	lockedAfter(100)
	chair := newSignedInDevice(t, r, servertest.Chair)
	s := newStrictRoom(t, r, security.Level2)
	lockedAfter(0)
	lockedAfter(29)
	chair.unlock(servertest.PIN)
	chair.isSignedIn()
	lockedAfter(15)
	lockedAfter(2, servertest.Delegate, servertest.Guest, servertest.Screen)

	admin, _ := s.signIn(adminSignIn(s.nextCode()))
	admin.callJSON("PUT", "/v1/people/guest/lock", protocol.AccountLock{}, nil)
	lockedAfter(1, servertest.Delegate, servertest.Screen)

	created := r.Now().Add(-147 * oneDay)
	used := r.Now().Add(-18 * oneDay)
	var list protocol.AccountList
	admin.unlock(adminPassword)
	admin.callJSON("GET", "/v1/accounts", nil, &list)

	a := list.Accounts[0]
	if a.ID != servertest.Chair || a.Created.Sub(created).Abs() > time.Hour || a.LastUsed.Sub(used).Abs() > time.Hour {
		t.Errorf("%+v, want created %v and used %v", a, created, used)
	}

	file := admin.readText("GET", "/v1/accounts?format=csv", "", nil)
	for _, want := range []string{
		"Quản trị,secretary,Trần Thu Vân,Đang hoạt động,,TOTP,",
		"Người dùng,delegate,Lưu Thị Hoài Ngân,Đã khóa,",
	} {
		if !strings.Contains(file, want) {
			t.Errorf("no %q in\n%s", want, file)
		}
	}
}

func TestConsoleUnlocksAdministrator(t *testing.T) {
	s := newStrictRoom(t, servertest.New(t), security.Level3)
	unlock := func(name string) (result app.UnlockResult) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(s.Dir(), app.UnlockRequestFile), []byte(name), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := s.Services().AnswerUnlockRequest(t.Context(), s.Dir()); err != nil {
			t.Fatal(err)
		}

		data, err := os.ReadFile(filepath.Join(s.Dir(), app.UnlockResultFile))
		if err != nil || json.Unmarshal(data, &result) != nil {
			t.Fatal(string(data), err)
		}

		return result
	}
	if result := unlock(servertest.Chair); result.PIN != "" || !strings.Contains(result.Error, "secretary (Trần Thu Vân)") {
		t.Errorf("unlocking somebody who is no administrator: %+v", result)
	}

	pin := unlock("tran thu van").PIN
	s.refuse(adminSignIn(s.recoveryCodes[0]), protocol.CodeWrongPIN)
	if s.admin.isSignedIn() {
		t.Error("an old session is still valid")
	}

	s.setUpSecondFactor(signInOn("new-laptop", servertest.Secretary, pin), "mùa thu 4938")
	if log := s.admin.readText("GET", "/v1/audit?category=sign_in", "", nil); !strings.Contains(log, protocol.ConsoleUnlock) {
		t.Error(log)
	}

	pin = unlock(servertest.Secretary).PIN
	s.AdvanceClock(2 * time.Hour)
	s.refuse(signInOn("another-laptop", servertest.Secretary, pin), protocol.CodeDevicePending)
}

func TestUnlockChecksPIN(t *testing.T) { // [G35]
	d := newSignedInDevice(t, servertest.New(t), servertest.Chair)
	for range 5 {
		d.expectError(
			"POST",
			"/v1/sessions/current/unlock",
			protocol.UnlockRequest{PIN: ownPIN},
			http.StatusUnauthorized,
			protocol.CodeWrongPIN,
		)
	}

	d.room.AdvanceClock(time.Minute)
	status := d.callJSON("POST", "/v1/sessions/current/unlock", protocol.UnlockRequest{PIN: servertest.PIN}, nil)
	if status != http.StatusNoContent {
		t.Error(status)
	}
}
