//go:build unix

package app_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/pquerna/otp"
	"github.com/pquerna/otp/totp"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

const clockStep = 365 * 24 * time.Hour

// openRoomsWithGuest opens two rooms. The guest belongs to the first, and has joined the second.
func openRoomsWithGuest(t *testing.T) (home, other *testRoom) {
	t.Helper()
	rooms := openTestRooms(t, "a", "b")
	home = rooms[0]
	other = rooms[1]
	newPerson := protocol.CreatePersonRequest{Person: guest, PIN: testPIN}
	home.expectResponse(http.StatusCreated, "", home.adminToken, "POST", "/v1/people", newPerson, nil)
	other.addGuest(home, "b", "p-lam")
	return home, other
}

// setClock sets the room's time to the true time plus offset.
func (h *testRoom) setClock(offset time.Duration) {
	h.t.Helper()
	request := protocol.SetClockRequest{Now: time.Now().Add(offset)}
	h.expectResponse(http.StatusNoContent, "", h.adminToken, "PUT", "/v1/clock", request, nil)
}

func TestRoomClockDoesNotChangeSharedSessions(t *testing.T) { // [H40b]
	a, b := openRoomsWithGuest(t)
	a.signIn("p-lam")
	lost := a.credentialsOf(guest.ID).Sessions[0]

	_, err := a.accounts.WipeSession(t.Context(), guest.ID, lost.ID)
	if err != nil {
		t.Fatal(err)
	}

	tokens := []string{a.signIn("p-lam"), b.signIn("p-lam")}
	before := a.credentialsOf(guest.ID)

	for _, offset := range []time.Duration{clockStep, -clockStep} {
		b.setClock(offset)
		b.signIn(b.secretaryID) // a sign-in deletes expired sessions

		diff := cmp.Diff(before, a.credentialsOf(guest.ID))
		if diff != "" {
			t.Fatalf("a clock that is off by %v changed the guest's credentials:\n%s", offset, diff)
		}

		for _, token := range tokens {
			a.expectResponse(http.StatusOK, "", token, "GET", "/v1/me", nil, nil)
			b.expectResponse(http.StatusOK, "", token, "GET", "/v1/me", nil, nil)
		}
	}
}

func TestRoomClockDoesNotRefillSharedGuesses(t *testing.T) { // [H40b]
	_, b := openRoomsWithGuest(t)
	devices := 0

	countGuesses := func() int {
		for n := range 60 {
			devices++
			request := protocol.SignInRequest{Person: "p-lam", PIN: "111222", Device: protocol.Device{ID: fmt.Sprint("device", devices)}}
			status, _ := b.request("", "POST", "/v1/sessions", request, nil)
			if status == http.StatusTooManyRequests {
				return n
			}
		}
		t.Fatal("guesses are not limited")
		return 0
	}
	if countGuesses() == 0 {
		t.Fatal("the first guess was refused")
	}

	for _, offset := range []time.Duration{72 * time.Hour, -clockStep} {
		b.setClock(offset)
		n := countGuesses()
		if n != 0 {
			t.Errorf("a clock that is off by %v allowed %d more guesses", offset, n)
		}
	}
}

func TestRoomClockDoesNotDateSharedState(t *testing.T) { // [H40b]
	a, b := openRoomsWithGuest(t)
	for _, offset := range []time.Duration{clockStep, -clockStep} {
		b.setClock(offset)

		token := b.signIn("p-lam")
		a.expectResponse(http.StatusOK, "", token, "GET", "/v1/me", nil, nil)

		lifetime := time.Until(a.credentialsOf(guest.ID).Sessions[0].ExpiresAt)
		if (lifetime - account.OwnDeviceSessionTTL).Abs() > time.Hour {
			t.Errorf("with a clock that is off by %v, a new session lasts %v", offset, lifetime)
		}

		var code protocol.SignInUnblockCode
		b.expectResponse(http.StatusCreated, "", b.adminToken, "POST", "/v1/people/"+b.secretaryID+"/admission", nil, &code)
		if time.Until(code.Expires).Abs() > time.Hour {
			t.Errorf("with a clock that is off by %v, an admission code expires at %v", offset, code.Expires)
		}
	}
}

func TestRoomClockDoesNotMoveTOTPOrIdleLocks(t *testing.T) { // [H40b]
	room := openTestRooms(t, "a")[0]
	room.setClock(clockStep)

	signIn := protocol.SignInRequest{Person: room.secretaryID, PIN: testPIN, Device: protocol.Device{ID: "desk"}, SecondFactor: true}
	signIn.NewPIN = "Mua-thu-Ha-Noi-1954!"
	_, problem := room.request("", "POST", "/v1/sessions", signIn, nil)

	key, err := otp.NewKeyFromURL(problem.What)
	if err != nil {
		t.Fatal(err)
	}

	signIn.Code, err = totp.GenerateCode(key.Secret(), time.Now())
	if err != nil {
		t.Fatal(err)
	}

	var session protocol.Session
	room.expectResponse(http.StatusCreated, "", "", "POST", "/v1/sessions", signIn, &session)

	room.expectResponse(http.StatusOK, "", session.Token, "PUT", "/v1/security", roster.SetProfile{Profile: security.Level2}, nil)
	postpone := protocol.IdleLockRequest{Seconds: 300, Key: "key"}
	room.expectResponse(http.StatusNoContent, "", session.Token, "PUT", "/v1/sessions/current/idle-lock", postpone, nil)

	var state struct {
		IdleLocks []account.IdleLock `json:"idle_locks"`
	}

	err = json.Unmarshal([]byte(room.credentialsOf(roster.PersonID(room.secretaryID)).Account.State), &state)
	if err != nil {
		t.Fatal(err)
	}
	if len(state.IdleLocks) != 1 || time.Until(state.IdleLocks[0].Deadline).Abs() > time.Hour {
		t.Errorf("idle locks = %+v", state.IdleLocks)
	}
}
