package web_test

import (
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// addOutsider adds an outsider whose last day is tomorrow, and signs them in.
func addOutsider(admin *testDevice) (roster.Person, *testDevice) {
	p := roster.Person{
		ID:       outsider,
		Kind:     roster.KindOutsider,
		Name:     "Hà Minh Quân",
		Position: "Giám đốc",
		Unit:     "Công ty Cấp nước",
		Admin:    true,
		Until:    org.DateOf(admin.room.Now()).AddDays(1),
	}

	admin.expectStatus("POST", "/v1/people", protocol.CreatePersonRequest{Person: p, PIN: servertest.PIN}, 201)
	return p, newSignedInDevice(admin.t, admin.room, outsider)
}

func TestOutsiderIsOnlyEverAGuest(t *testing.T) { // [U15]
	r := servertest.New(t)
	secretary, _, _ := prepareMeeting(t, r)
	p, guest := addOutsider(secretary)
	secretary.runCommand(testMeetingID, meeting.SetParticipant{
		Participant: meeting.Participant{Person: outsider, Roles: []meeting.Role{meeting.Chair}, Member: true},
	})

	state, _ := r.Services().Registry.Meetings().UnfilteredState(t.Context(), testMeetingID)
	if got := state.People[outsider]; got.Member || len(got.Roles) != 1 || !got.HasRole(meeting.Guest) {
		t.Errorf("participant: %+v", got)
	}
	if room := r.Services().Registry.Roster().State(); room.People[outsider].HasAnyRole() || len(room.Org.Units) > 0 {
		t.Errorf("roster entry %+v, units %v", room.People[outsider], room.Org.Units)
	}

	assign := task.Assign{Ref: task.Ref{Task: "t"}, Description: "Báo cáo", Assignee: task.Party{Person: outsider}}
	if m := secretary.connect().taskCommand(servertest.Secretary, "k1", assign); m.Code != protocol.CodeNotFound {
		t.Errorf("a task: %+v", m)
	}

	guest.expectError("GET", protocol.ListBindings.At().Path, nil, 403, protocol.CodeNotAllowed)
	guest.expectRefusal(meeting.PrivateShelfID(outsider), createShelfCommand(meeting.ForPrivateLibrary), 403, protocol.CodeNotAllowed)
	for _, change := range []func(*roster.Person){
		func(p *roster.Person) { p.Kind = roster.KindPerson }, func(p *roster.Person) { p.Until = "" },
		func(p *roster.Person) { p.Until = p.Until.AddDays(roster.MaxOutsiderDays) },
	} {
		changed := p
		change(&changed)
		secretary.expectError("PUT", "/v1/people/"+outsider, changed, 400, protocol.CodeInvalid)
	}
}

func TestOutsiderGetsOnlyTheirPartOfTheRoster(t *testing.T) { // [U15]
	secretary := newSignedInDevice(t, servertest.New(t), servertest.Secretary)
	_, guest := addOutsider(secretary)
	socket := guest.connect(protocol.Position{Stream: protocol.RoomStream})

	first := socket.readUntil(protocol.TypeStream)
	if room, err := roster.Restore(first.Snapshot); err != nil || len(room.People) != 1 || room.People[outsider].Position == "" {
		t.Errorf("snapshot: %s, %v", first.Snapshot, err)
	}

	secretary.expectStatus(
		"POST",
		"/v1/people",
		protocol.CreatePersonRequest{Person: roster.Person{ID: "new", Name: "Lê Văn Sáu"}, PIN: servertest.PIN},
		201,
	)

	secretary.callJSON("PUT", protocol.RenameRoom.With(roster.SetRoomName{}).Path, roster.SetRoomName{Name: "Phòng họp số 2"}, nil)
	m := socket.readUntil(protocol.TypeEvent)
	if event, _ := roster.DecodeEvent(m.Body); event != (roster.RoomNamed{Name: "Phòng họp số 2"}) || m.Seq != first.Seq+1 || m.By != "" {
		t.Errorf("first event: %+v", m)
	}
}

func TestOutsidersAccountExpires(t *testing.T) { // [U15]
	r := servertest.New(t)
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	p, guest := addOutsider(secretary)
	r.AdvanceClock(24 * time.Hour)
	guest.expectStatus("GET", protocol.GetMe.At().Path, nil, 200)
	r.AdvanceClock(24 * time.Hour)
	guest.expectError("GET", protocol.GetMe.At().Path, nil, 401, protocol.CodeSignInRequired)
	newSignedInDevice(t, r, "").expectError("POST", "/v1/sessions",
		protocol.SignInRequest{Person: outsider, PIN: servertest.PIN, Device: protocol.Device{ID: "d"}}, 401, protocol.CodeAccountLocked)
	var info protocol.RoomInfo
	secretary.callJSON("GET", "/v1/room", nil, &info)
	if len(info.People) != len(servertest.People()) {
		t.Errorf("sign-in list: %+v", info.People)
	}

	p.Until = p.Until.AddDays(1)
	secretary.expectStatus("PUT", "/v1/people/"+outsider, p, 200)
	guest.expectStatus("GET", protocol.GetMe.At().Path, nil, 200)
}

func TestAdministratorLosesTheLibraryWithTheSecretarysRole(t *testing.T) { // [C41b]
	r := servertest.New(t)
	secretary := newSignedInDevice(t, r, servertest.Secretary)
	secretary.fillShelf(meeting.SharedShelfID, meeting.ForLibrary, "rules")

	socket := secretary.connect(protocol.Position{Stream: protocol.MeetingStream(meeting.SharedShelfID)})
	if m := socket.readUntil(protocol.TypeStream); m.Code != "" {
		t.Fatalf("%+v", m)
	}

	me := r.Services().Registry.Roster().State().People[servertest.Secretary]
	secretary.expectStatus("PUT", "/v1/people/"+servertest.Secretary, me.WithRoles(roster.Administrator), 200)
	socket.readUntil(protocol.TypeStreamAccessLost)
}
