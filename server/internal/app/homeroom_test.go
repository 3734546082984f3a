//go:build unix

package app_test

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/server/internal/app"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/web"
	"phonghop/server/servertest"
	"phonghop/shared/atomicfile"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var guest = roster.Person{ID: "p-lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm"}

// guestAttempt is a request of a room's administrator that names a guest from another room.
type guestAttempt struct {
	route  string
	body   any
	status int
	code   string
}

func attempt[E ~string](endpoint E, body any, status int, code string) guestAttempt {
	return guestAttempt{protocol.Template(endpoint).Pattern(), body, status, code}
}

func refused[E ~string](endpoint E, body any) guestAttempt {
	return attempt(endpoint, body, http.StatusForbidden, protocol.CodeOtherRoom)
}

// guestAttempts has every route that can name another person's account. Those that succeed concern only their own room.
var guestAttempts = []guestAttempt{
	refused(protocol.IssueAdmissionCode, nil),
	refused(protocol.SetPIN, protocol.ChangePINRequest{New: "730591"}),
	refused(protocol.SetPIN, protocol.ChangePINRequest{New: testPIN}), // the present PIN would lift the lockouts
	refused(protocol.PrintPINHandouts, protocol.PINHandoutRequest{Handouts: []protocol.PINHandout{{Person: "p-lam", PIN: "730591"}}}),
	refused(protocol.SignOutDevice, nil),
	refused(protocol.ReportDeviceLost, nil),
	refused(protocol.SaveContact, roster.Contact{Mail: "other@example.org"}),
	refused(protocol.SavePerson, roster.Person{Kind: roster.KindPerson, Name: "Người khác"}),
	attempt(protocol.AddPerson, protocol.CreatePersonRequest{Person: guest, PIN: "730591"}, http.StatusCreated, ""), // taken for a retry
	attempt(protocol.ListPersonDevices, nil, http.StatusOK, ""),
	attempt(protocol.ApproveDevice, nil, http.StatusNotFound, protocol.CodeNotFound),
	attempt(protocol.RejectDevice, nil, http.StatusNotFound, protocol.CodeNotFound),
	attempt(protocol.GetCalendarFeed, nil, http.StatusNotFound, protocol.CodeNotFound),
	attempt(protocol.RequestPerson, roster.Person{}, http.StatusNoContent, ""),
	attempt(protocol.WithdrawPersonRequest, nil, http.StatusNoContent, ""),
	// Linking needs a directory; package identity tests its refusal.
	attempt(protocol.ChangeIdentityLinks, protocol.IdentityLinks{Links: []protocol.IdentityLink{{Person: "p-lam"}}}, http.StatusOK, ""),
	attempt(protocol.LockAccount, protocol.AccountLock{On: true}, http.StatusNoContent, ""),
	attempt(protocol.LockAccount, protocol.AccountLock{}, http.StatusNoContent, ""),
	attempt(protocol.RemovePerson, nil, http.StatusNoContent, ""),
}

// routesForOwnAccount need the person's own secret or session.
var routesForOwnAccount = []string{
	"POST /v1/sessions", "DELETE /v1/sessions/current", "POST /v1/sessions/current/cache-key", "POST /v1/sessions/current/unlock",
	"PUT /v1/sessions/current/idle-lock", "POST /v1/security/recovery-codes", "POST /v1/socket-ticket", "PUT /v1/devices/current",
	"POST /v1/task-calendar", "DELETE /v1/task-calendar", "PUT /v1/room-requests/{room}", "DELETE /v1/room-requests/{room}",
	"POST /read/sign-in", "POST /read/sign-out",
}

// routesForRoomClock name nobody, but would reach all credentials if those were measured by the room's clock. The tests
// in sharedclock_test.go check that they are not.
var routesForRoomClock = []string{"PUT /v1/clock"}

// routesWithoutCredentials change only the data of their own room.
var routesWithoutCredentials = []string{
	"PUT /v1/security", "PUT /v1/identity-provider", "POST /v1/identity-provider/check", "POST /read/{meeting}/check-in",
}

// pathsWithoutCredentials are the same, with all routes below them.
var pathsWithoutCredentials = []string{
	"/v1/meetings", "/api/v1/meetings", "/v1/documents", "/v1/uploads", "/v1/ballots", "/v1/erasures", "/v1/recalls", "/v1/templates",
	"/v1/exports", "/v1/export-approvals", "/v1/room", "/v1/lists", "/v1/emblem", "/v1/groups", "/v1/halls", "/v1/rules", "/v1/days-off",
	"/v1/organization", "/v1/mail", "/v1/backups", "/v1/recovery-sheet", "/v1/audit", "/v1/independent-lan", "/v1/file-states",
	"/v1/service-accounts", "/v1/webhooks", "/v1/signature-trust", "/v1/timestamp-server", "/v1/signing-certificates", "/v1/sign-service",
	"/v1/restored-files", "/v1/precedence", "/v1/handovers", "/certificate", "/installers", "/v1/sms", "/v1/waiting",
	"/v1/owed", "/reply",
}

func TestEveryRouteIsClassifiedForGuests(t *testing.T) { // [H40b]
	for _, route := range servertest.New(t).Handler().(*web.Server).Routes() {
		pattern := route.Template.Pattern()
		method, path, _ := strings.Cut(pattern, " ")
		isHarmless := method == http.MethodGet && !strings.Contains(path, "{person}")
		for _, prefix := range pathsWithoutCredentials {
			isHarmless = isHarmless || strings.HasPrefix(path+"/", prefix+"/")
		}

		isTried := slices.ContainsFunc(guestAttempts, func(a guestAttempt) bool { return a.route == pattern })
		isListed := slices.Contains(slices.Concat(routesForOwnAccount, routesForRoomClock, routesWithoutCredentials), pattern)
		if !isHarmless && !isTried && !isListed {
			t.Errorf("%s is not classified; if it can name another person's account, add it to guestAttempts", pattern)
		}
	}
}

// credentials is all that is stored about how a person signs in.
type credentials struct {
	Secret   string
	Account  account.Account // with the rate limits, the admission code and the second factor
	Sessions []account.StoredSession
}

func (h *testRoom) credentialsOf(person roster.PersonID) (c credentials) {
	h.t.Helper()
	var errs [3]error
	c.Secret, errs[0] = h.accounts.Secret(h.t.Context(), person)
	c.Account, errs[1] = h.accounts.Account(h.t.Context(), person)
	c.Sessions, errs[2] = h.accounts.Sessions(h.t.Context(), person)
	if errs != [3]error{} {
		h.t.Fatal(errs)
	}

	return c
}

// unlockFromConsole does what the command "unlock" does.
func (h *testRoom) unlockFromConsole(person roster.PersonID) (result app.UnlockResult) {
	h.t.Helper()
	err := atomicfile.Write(filepath.Join(h.dir, app.UnlockRequestFile), "", func(f *os.File) error {
		_, err := f.WriteString(string(person))
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}

	h.waitUntil("the server answers", func() bool {
		data, err := os.ReadFile(filepath.Join(h.dir, app.UnlockResultFile))
		return err == nil && json.Unmarshal(data, &result) == nil
	})

	return result
}

func TestOnlyTheHomeRoomChangesCredentials(t *testing.T) { // [H40b]
	a, b := openRoomsWithGuest(t)
	token := a.signIn("p-lam")
	before := a.credentialsOf(guest.ID)

	checkUnchanged := func(what string) {
		t.Helper()
		diff := cmp.Diff(before, a.credentialsOf(guest.ID))
		if diff != "" {
			t.Fatalf("%s changed the guest's credentials:\n%s", what, diff)
		}
	}

	var contacts protocol.Contacts
	b.expectResponse(http.StatusOK, "", b.adminToken, "GET", "/v1/contacts", nil, &contacts)
	if len(contacts.HomeRooms) != 1 || contacts.HomeRooms[guest.ID] != "Phòng a" {
		t.Errorf("home rooms = %v", contacts.HomeRooms)
	}

	var devices protocol.AllDevices
	b.expectResponse(http.StatusOK, "", b.adminToken, "GET", "/v1/devices", nil, &devices)
	for _, d := range devices.Devices {
		if (d.HomeRoom == "Phòng a") != (d.Person == "p-lam") {
			t.Errorf("device = %+v", d)
		}
	}

	administrator := guest
	administrator.Admin = true
	b.expectResponse(http.StatusOK, "", b.adminToken, "PUT", "/v1/people/p-lam", administrator, nil)

	result := b.unlockFromConsole(guest.ID)
	if result.PIN != "" || !strings.Contains(result.Error, "Phòng a") {
		t.Errorf("unlock: %+v", result)
	}

	checkUnchanged("the command unlock")
	b.expectResponse(http.StatusOK, "", b.adminToken, "PUT", "/v1/people/p-lam", guest, nil)

	fill := strings.NewReplacer("{person}", "p-lam", "{device}", before.Sessions[0].ID, "{key}", "key")
	for _, c := range guestAttempts {
		method, path, _ := strings.Cut(fill.Replace(c.route), " ")
		status, problem := b.request(b.adminToken, method, path, c.body, nil)
		namesHomeRoom := problem.Code != protocol.CodeOtherRoom || problem.What == "Phòng a"
		if status != c.status || problem.Code != c.code || !namesHomeRoom {
			t.Errorf("%s: %d %+v, want %d %s", c.route, status, problem, c.status, c.code)
		}
		checkUnchanged(c.route)
	}

	a.expectResponse(http.StatusOK, "", token, "GET", "/v1/me", nil, nil)
	for range 3 { // the whole allowance
		a.expectResponse(http.StatusCreated, "", a.adminToken, "POST", "/v1/people/p-lam/admission", nil, nil)
	}
}
