//go:build unix

package app_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"phonghop/server/internal/app"
	"phonghop/server/internal/cluster"
	"phonghop/server/internal/files/sandbox"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// testRoom is one room of a multi-room installation, with its first secretary signed in.
type testRoom struct {
	t           *testing.T
	address     string
	adminToken  string // the secretary's session token
	secretaryID string // the secretary's ID
	isIdle      func() bool
	dir         string
	accounts    postgres.SharedAccounts
}

const testPIN = "480263"

// openTestRooms opens several rooms that share one database, as a cluster node does. The first secretary of every room
// has the same name.
func openTestRooms(t *testing.T, names ...string) (out []*testRoom) {
	t.Helper()
	url := pgtest.Start(t).Database(t)
	folder := t.TempDir()
	log := slog.New(slog.DiscardHandler)

	registry, err := postgres.OpenRegistry(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(registry.Close)
	tools, err := app.OpenDocumentTools(filepath.Join(folder, "data"), sandbox.Optional, log)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = tools.Close() })
	all := app.RoomStorageLocation{
		Dir:              filepath.Join(folder, "data"),
		DatabaseURL:      url,
		DocumentStoreURL: filepath.Join(folder, "files"),
		DocumentTools:    tools,
		Registry:         registry,
	}

	for i, name := range names {
		if err := registry.PrepareRoom(t.Context(), cluster.Room{Name: name, Port: 9101 + i}); err != nil {
			t.Fatal(err)
		}

		at, err := all.ForRoom(name, nil)
		if err != nil {
			t.Fatal(err)
		}

		f, err := app.Open(t.Context(), at, log)
		if err != nil {
			t.Fatal(err)
		}

		first, err := f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng " + name, SecretaryName: "Trần Thu Vân", PIN: testPIN})
		if err != nil {
			t.Fatal(err)
		}

		mustClose(t, f)
		if err := registry.AddRoom(t.Context(), cluster.Room{Name: name, Port: 9101 + i}); err != nil {
			t.Fatal(err)
		}

		tenant, address := serveTenant(t, at, log)
		h := &testRoom{t: t, address: address, secretaryID: string(first.ID), isIdle: tenant.Idle}
		h.dir = at.Dir
		h.accounts = registry.SharedDirectory(name).Accounts()
		h.adminToken = h.signIn(h.secretaryID)
		out = append(out, h)
	}

	return out
}

// serveTenant serves a room until the test ends.
func serveTenant(t *testing.T, location app.RoomStorageLocation, log *slog.Logger) (_ *app.Tenant, address string) {
	t.Helper()
	var lc net.ListenConfig

	l, err := lc.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	h, err := app.OpenTenant(t.Context(), location, app.Options{Listener: l, Log: log})
	if err != nil {
		t.Fatal(err)
	}

	ctx, end := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- h.Run(ctx) }()

	t.Cleanup(func() {
		end()
		if err := <-ended; err != nil {
			t.Errorf("Run: %v", err)
		}
	})

	return h, l.Addr().String()
}

// A cluster moves idle rooms between nodes. Moving a room that has clients would disconnect a meeting in progress.
func TestRoomWithAConnectedClientIsNotIdle(t *testing.T) {
	room := openTestRooms(t, "a")[0]
	if !room.isIdle() {
		t.Fatal("a room without clients is not idle")
	}

	dialer := websocket.Dialer{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	conn, resp, err := dialer.DialContext(t.Context(), "wss://"+room.address+"/v1/socket", http.Header{
		"Authorization": {"Bearer " + room.adminToken},
	})
	if err != nil {
		t.Fatal(err)
	}

	_ = resp.Body.Close()
	defer conn.Close()

	for deadline := time.Now().Add(20 * time.Second); room.isIdle(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("a room with a connected client is idle")
		}
	}
}

var insecureClient = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}} //nolint:gosec // the key is not what is tested

// request sends a request and returns the status and any error response.
func (h *testRoom) request(token, method, path string, body, response any) (status int, problem protocol.Problem) {
	h.t.Helper()
	data, err := json.Marshal(body)
	if err != nil {
		h.t.Fatal(err)
	}

	r, err := http.NewRequestWithContext(h.t.Context(), method, "https://"+h.address+path, bytes.NewReader(data))
	if err != nil {
		h.t.Fatal(err)
	}

	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+token)

	resp, err := insecureClient.Do(r)
	if err != nil {
		h.t.Fatal(err)
	}

	got, err := io.ReadAll(resp.Body)
	_ = resp.Body.Close()
	if err == nil && resp.StatusCode >= 300 {
		response = &problem
	}
	if err == nil && response != nil {
		err = json.Unmarshal(got, response)
	}
	if err != nil {
		h.t.Fatalf("%s %s: %d %s: %v", method, path, resp.StatusCode, got, err)
	}

	return resp.StatusCode, problem
}

// expectResponse sends a request and checks the status and error code of the response.
func (h *testRoom) expectResponse(status int, code, token, method, path string, body, response any) {
	h.t.Helper()
	if got, value := h.request(token, method, path, body, response); got != status || value.Code != code {
		h.t.Fatalf("%s %s: %d %s %s, want %d %s", method, path, got, value.Code, value.What, status, code)
	}
}

func (h *testRoom) signIn(person string) string {
	h.t.Helper()
	var s protocol.Session
	h.expectResponse(
		http.StatusCreated,
		"",
		"",
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: person, PIN: testPIN, Device: protocol.Device{ID: "tablet-of-" + person}},
		&s,
	)

	return s.Token
}

// addGuest has this room, whose short name is name, ask a person of the room home, who agrees.
func (h *testRoom) addGuest(home *testRoom, name, person string) {
	h.t.Helper()
	token := home.signIn(person)
	for range 2 { // a retry after a lost response
		h.expectResponse(http.StatusNoContent, "", h.adminToken, "PUT", "/v1/directory/"+person+"/request", roster.Person{}, nil)
	}

	home.expectResponse(http.StatusNoContent, "", token, "PUT", "/v1/room-requests/"+name, nil, nil)
	h.waitUntil("the person is added", func() bool {
		status, _ := h.request(token, "GET", "/v1/me", nil, nil)
		return status == http.StatusOK
	})
}

func (h *testRoom) waitUntil(what string, isDone func() bool) {
	h.t.Helper()
	for deadline := time.Now().Add(time.Minute); !isDone(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			h.t.Fatalf("timeout waiting until %s", what)
		}
	}
}

func TestPersonAgreesBeforeAnotherRoomAddsThem(t *testing.T) { // [H40a]
	all := openTestRooms(t, "a", "b")
	a, b := all[0], all[1]
	lam := roster.Person{ID: "p-lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm"}

	a.expectResponse(
		http.StatusCreated,
		"",
		a.adminToken,
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: lam, PIN: testPIN},
		nil,
	)

	token := a.signIn("p-lam")
	waitForRequests := func(count int) (list protocol.Meetings) {
		a.waitUntil(fmt.Sprint("there are ", count, " requests"), func() bool {
			list = protocol.Meetings{}
			a.expectResponse(http.StatusOK, "", token, "GET", "/v1/meetings", nil, &list)
			return len(list.RoomRequests) == count
		})
		return list
	}

	b.expectResponse(
		http.StatusConflict,
		"id_already_used",
		b.adminToken,
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: lam},
		nil,
	)

	a.expectResponse(http.StatusNoContent, "", token, "PUT", "/v1/room-requests/b", nil, nil) // consent in advance does not count
	b.expectResponse(http.StatusNoContent, "", b.adminToken, "PUT", "/v1/directory/p-lam/request", roster.Person{}, nil)
	for room, admin := range map[*testRoom]string{a: a.adminToken, b: b.adminToken} { // nobody else can agree
		room.expectResponse(http.StatusNoContent, "", admin, "PUT", "/v1/room-requests/b", nil, nil)
	}

	var found protocol.Directory
	b.expectResponse(http.StatusOK, "", b.adminToken, "GET", "/v1/directory?q=lam", nil, &found)
	if got := waitForRequests(1).RoomRequests[0]; got != (protocol.RoomRequest{Room: "b", Name: "Phòng b"}) || !found.People[0].Requested {
		t.Errorf("the person sees %+v, and the room %+v", got, found)
	}

	a.expectResponse(http.StatusNoContent, "", token, "DELETE", "/v1/room-requests/b", nil, nil)
	waitForRequests(0)
	b.expectResponse(http.StatusUnauthorized, protocol.CodeSignInRequired, token, "GET", "/v1/me", nil, nil)
	b.addGuest(a, "b", "p-lam")
}

// A person who is added to a second room can use their existing session there. The person still belongs to the room
// that created them (their home room).
func TestPersonInTwoRooms(t *testing.T) {
	all := openTestRooms(t, "a", "b")
	a, b := all[0], all[1]
	if a.secretaryID == b.secretaryID {
		t.Fatalf("the secretaries of two rooms are both %s", a.secretaryID)
	}

	lam := roster.Person{ID: "p-lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm", Order: 7}
	a.expectResponse(
		http.StatusCreated,
		"",
		a.adminToken,
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: lam, PIN: testPIN, Contact: roster.Contact{Mail: "lam@hailam.gov.vn"}},
		nil,
	)

	b.expectResponse(
		http.StatusConflict,
		"id_already_used",
		b.adminToken,
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: lam, PIN: "730591"},
		nil,
	)

	token := a.signIn("p-lam")
	b.expectResponse(http.StatusUnauthorized, protocol.CodeSignInRequired, token, "GET", "/v1/me", nil, nil)

	var found protocol.Directory
	b.expectResponse(http.StatusOK, "", b.adminToken, "GET", "/v1/directory?q=l%C3%A2m", nil, &found)
	if len(found.People) != 1 || found.People[0] != (protocol.DirectoryPerson{Person: lam, Room: "Phòng a"}) {
		t.Fatalf("directory search: got %+v", found.People)
	}

	b.addGuest(a, "b", "p-lam")
	var me roster.Person
	b.expectResponse(http.StatusOK, "", token, "GET", "/v1/me", nil, &me)
	if me != lam {
		t.Errorf("/v1/me: got %+v", me)
	}

	var reached protocol.Contacts
	b.expectResponse(http.StatusOK, "", b.adminToken, "GET", "/v1/contacts", nil, &reached)
	if reached.Contacts["p-lam"].Mail != "lam@hailam.gov.vn" {
		t.Errorf("contacts are %+v", reached)
	}

	b.checkGuestIsReadOnly(lam)
	lam.Position = "Chủ tịch"
	lam.Kind = roster.KindProjector
	a.expectResponse(http.StatusOK, "", a.adminToken, "PUT", "/v1/people/p-lam", lam, nil)
	a.expectResponse(http.StatusNoContent, "", a.adminToken, "PUT", "/v1/people/p-lam/pin", protocol.ChangePINRequest{New: "730591"}, nil)

	for { // poll until the other room sees the change
		if status, value := b.request(token, "GET", "/v1/me", nil, nil); status == http.StatusUnauthorized {
			if value.Wipe != protocol.WipeModeKeepUnsentCommands {
				t.Errorf("got %+v, want a wipe request", value)
			}
			break
		}
	}

	var room protocol.RoomInfo
	for !strings.Contains(string(mustJSON(t, room.People)), "Chủ tịch") {
		b.expectResponse(http.StatusOK, "", "", "GET", "/v1/room", nil, &room)
	}

	if strings.Contains(string(mustJSON(t, room.People)), string(roster.KindProjector)) {
		t.Errorf("the home room turned a guest into a projector, which sees all meetings of this room: %+v", room.People)
	}
}

// A removed person can be added to a room again, but no room gives that person's ID to somebody else.
func TestNoRoomReusesAnID(t *testing.T) {
	all := openTestRooms(t, "a", "b")
	a, b := all[0], all[1]
	lam := roster.Person{ID: "p-lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm"}

	a.expectResponse(
		http.StatusCreated,
		"",
		a.adminToken,
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: lam, PIN: testPIN},
		nil,
	)

	for range 2 { // the same person may be added again
		b.addGuest(a, "b", "p-lam")
		b.expectResponse(http.StatusNoContent, "", b.adminToken, "DELETE", "/v1/people/p-lam", nil, nil)
	}

	a.expectResponse(http.StatusNoContent, "", a.adminToken, "DELETE", "/v1/people/p-lam", nil, nil)
	for _, h := range all {
		h.expectResponse(
			http.StatusConflict,
			"id_already_used",
			h.adminToken,
			"POST",
			"/v1/people",
			protocol.CreatePersonRequest{Person: lam, PIN: testPIN},
			nil,
		)
	}

	b.checkCannotAddPerson("p-lam", "lam")
}

// checkCannotAddPerson checks that a person from another room is not listed and cannot be added.
func (h *testRoom) checkCannotAddPerson(id roster.PersonID, name string) {
	h.t.Helper()
	var found protocol.Directory
	h.expectResponse(http.StatusOK, "", h.adminToken, "GET", "/v1/directory?q="+name, nil, &found)
	if len(found.People) > 0 {
		h.t.Errorf("directory search: got %+v, want nobody", found.People)
	}

	h.expectResponse(
		http.StatusNotFound,
		protocol.CodeNotFound,
		h.adminToken,
		"PUT",
		"/v1/directory/"+string(id)+"/request",
		roster.Person{},
		nil,
	)
}

// A person in an imported room has a person ID that another room already uses. Of these two people, the one who got the
// ID later must never see the meetings or notes of the earlier one, even after the earlier one is removed.
func TestPersonIDConflict(t *testing.T) {
	url := pgtest.Start(t).Database(t)
	folder := t.TempDir()
	log := slog.New(slog.DiscardHandler)

	registry, err := postgres.OpenRegistry(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(registry.Close)
	tools, err := app.OpenDocumentTools(filepath.Join(folder, "data"), sandbox.Optional, log)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = tools.Close() })
	var b app.RoomStorageLocation
	for i, name := range []string{"a", "b"} {
		if err := registry.PrepareRoom(t.Context(), cluster.Room{Name: name, Port: 9101 + i}); err != nil {
			t.Fatal(err)
		}

		all := app.RoomStorageLocation{
			Dir:              filepath.Join(folder, "data"),
			DatabaseURL:      url,
			DocumentStoreURL: filepath.Join(folder, "files"),
			DocumentTools:    tools,
			Registry:         registry,
		}
		if b, err = all.ForRoom(name, nil); err != nil {
			t.Fatal(err)
		}

		alone := b
		if name == "b" {
			alone.Room.SharedDirectory = nil
		}

		f, err := app.Open(t.Context(), alone, log)
		if err != nil {
			t.Fatal(err)
		}

		_, err = f.CreateRoom(t.Context(), app.RoomSetup{RoomName: "Phòng " + name, SecretaryName: "Trần Thu Vân", PIN: testPIN})
		if err == nil {
			err = f.AddPerson(t.Context(), roster.Person{ID: roster.PersonID("nam-" + name), Name: "Lê Nam", Admin: true}, testPIN)
		}
		if err != nil {
			t.Fatal(err)
		}

		mustClose(t, f)
	}

	_, address := serveTenant(t, b, log)
	h := &testRoom{t: t, address: address}
	h.adminToken = h.signIn("nam-b")
	const duplicateID = "tran-thu-van"

	h.expectResponse(
		http.StatusUnauthorized,
		"wrong_pin",
		"",
		"POST",
		"/v1/sessions",
		protocol.SignInRequest{Person: duplicateID, PIN: testPIN, Device: protocol.Device{ID: "d"}},
		nil,
	)

	h.expectResponse(http.StatusNoContent, "", h.adminToken, "DELETE", "/v1/people/"+duplicateID, nil, nil)
	h.checkCannotAddPerson(duplicateID, "van")
}

// A person who takes part in a meeting in another room sees that meeting in their home room's meeting list, until the
// meeting ends. People who do not take part do not see the meeting.
func TestMeetingsOfOtherRoomsAreInOneList(t *testing.T) {
	all := openTestRooms(t, "a", "b")
	a, b := all[0], all[1]
	lam := roster.Person{ID: "p-lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm"}

	a.expectResponse(
		http.StatusCreated,
		"",
		a.adminToken,
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: lam, PIN: testPIN},
		nil,
	)

	b.addGuest(a, "b", "p-lam")
	token := a.signIn("p-lam")
	for i, command := range []string{
		`{"kind":"meeting.create","data":{"title":"Họp giao ban","starts":"2030-01-07T01:00:00Z"}}`,
		`{"kind":"participant.set","data":{"participant":{"person":"p-lam","roles":["chair"]}}}`,
		`{"kind":"item.add","data":{"id":"i-1","type":"other","details":{"title":"Báo cáo"}}}`,
		`{"kind":"meeting.publish"}`,
	} {
		b.expectResponse(
			http.StatusOK,
			"",
			b.adminToken,
			"POST",
			"/v1/meetings/m-1/commands",
			protocol.CommandRequest{Client: "c", Command: fmt.Sprint("k", i), Body: json.RawMessage(command)},
			nil,
		)
	}

	var here, there protocol.Meetings
	for len(here.OtherRooms) == 0 { // poll until the room sees the change
		a.expectResponse(http.StatusOK, "", token, "GET", "/v1/meetings", nil, &here)
	}

	var info protocol.RoomInfo
	b.expectResponse(http.StatusOK, "", "", "GET", "/v1/room", nil, &info)
	b.expectResponse(http.StatusOK, "", token, "GET", "/v1/meetings", nil, &there)

	want := []protocol.OtherRoomMeeting{
		{Room: protocol.OtherRoom{ID: info.Room, Name: "Phòng b", Port: 9102, Fingerprint: info.Fingerprint}, Meeting: there.Meetings[0]},
	}
	if len(here.Meetings) > 0 || len(there.OtherRooms) > 0 || !reflect.DeepEqual(here.OtherRooms, want) {
		t.Errorf("the participant sees\n%+v\nwant\n%+v", here, want)
	}

	var others protocol.Meetings
	a.expectResponse(http.StatusOK, "", a.adminToken, "GET", "/v1/meetings", nil, &others)
	if len(others.OtherRooms) > 0 {
		t.Errorf("a non-participant sees %+v", others.OtherRooms)
	}

	b.expectResponse(http.StatusNoContent, "", b.adminToken, "DELETE", "/v1/people/p-lam", nil, nil)
	for len(here.OtherRooms) > 0 {
		here = protocol.Meetings{}
		a.expectResponse(http.StatusOK, "", token, "GET", "/v1/meetings", nil, &here)
	}
}

func mustJSON(t *testing.T, v any) []byte {
	t.Helper()
	out, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// checkGuestIsReadOnly checks which details of a guest (a person from another room) this room's administrators can
// change, and which they cannot.
func (h *testRoom) checkGuestIsReadOnly(guest roster.Person) {
	h.t.Helper()
	path := "/v1/people/" + string(guest.ID)
	renamed := guest
	renamed.Name = "Người khác"

	for what, body := range map[string]any{
		"":         renamed,
		"/pin":     protocol.ChangePINRequest{New: "730591"},
		"/contact": roster.Contact{Phone: "0912345678"},
	} {
		status, value := h.request(h.adminToken, "PUT", path+what, body, nil)
		if status != http.StatusForbidden || value.Code != protocol.CodeOtherRoom || value.What != "Phòng a" {
			h.t.Errorf("PUT %s%s: %d %+v", path, what, status, value)
		}
	}

	var devices protocol.Devices
	h.expectResponse(http.StatusOK, "", h.adminToken, "GET", path+"/devices", nil, &devices)
	for _, what := range []string{"", "/sign-in"} {
		h.expectResponse(
			http.StatusForbidden,
			protocol.CodeOtherRoom,
			h.adminToken,
			"DELETE",
			path+"/devices/"+devices.Devices[0].ID+what,
			nil,
			nil,
		)
	}

	guest.Order = 99
	h.expectResponse(http.StatusOK, "", h.adminToken, "PUT", path, guest, nil)
}
