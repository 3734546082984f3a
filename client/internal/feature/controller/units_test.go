//go:build !js

package controller

import (
	"bytes"
	"io"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// await calls a request and returns its result.
func await(request func(done func(error))) error {
	errs := make(chan error, 1)
	request(func(err error) { errs <- err })
	return <-errs
}

func (d *testDevice) changeOrg(c org.Change) error {
	return await(func(done func(error)) { d.RoomAdmin.ChangeOrg(c, done) })
}

func TestWorkbookMovesUnitsToAnotherRoom(t *testing.T) {
	source := startDevice(t, t.TempDir())
	target := startDevice(t, t.TempDir())
	source.signIn(servertest.New(t), servertest.Secretary, false)
	target.signIn(servertest.New(t), servertest.Secretary, false)
	source.mustSucceed(source.changeOrg(org.Change{
		Units:     []org.Unit{{ID: "a", Name: "Xã"}, {ID: "b", Parent: "a", Name: "Phòng"}},
		Positions: []org.Position{{Person: servertest.Chair, Unit: "a"}},
	}))
	if err := source.changeOrg(org.Change{Units: []org.Unit{{ID: "a", Parent: "b", Name: "Xã"}}}); device.ErrorCode(err) != "unit_cycle" {
		t.Errorf("a cycle: %v", err)
	}

	add := protocol.CreatePersonRequest{
		PIN:       servertest.PIN,
		Positions: []org.Position{{Unit: "a"}, {Unit: "b", Period: org.Period{From: "2020-02-29"}}},
	}
	add.Person.Name = "Vũ Thị Chi"
	source.mustSucceed(await(func(done func(error)) { source.RoomAdmin.CreatePerson(add, done) }))
	workbook := mustFetch(source, protocol.ExportOrg.At()).Data
	file := desk.File{Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(workbook)), nil }}

	preview := func() (out protocol.ImportPreview) {
		target.mustSucceed(await(func(done func(error)) {
			target.RoomAdmin.PreviewImport(file, func(p protocol.ImportPreview, err error) {
				out = p
				done(err)
			})
		}))
		return out
	}

	first := preview()
	people := admin.NewPeopleOf(first)
	if len(people) != 1 || len(people[0].Positions) != 2 {
		t.Fatalf("new people: %+v", people)
	}

	people[0].PIN = servertest.PIN
	for range 2 { // as after a lost response
		target.mustSucceed(await(func(done func(error)) { target.RoomAdmin.ApplyImport(first, done) }))
		target.mustSucceed(await(func(done func(error)) { target.RoomAdmin.CreatePerson(people[0], done) }))
	}

	for _, r := range preview().Rows {
		if r.Error != "" || r.NewPerson || r.NewUnit || r.Position.Unit != "" {
			t.Errorf("after the import: %+v", r)
		}
	}
}

func TestMeetingFollowsTheMembershipOfItsBody(t *testing.T) {
	d := startDevice(t, t.TempDir())
	d.signIn(servertest.New(t), servertest.Secretary, false)
	d.mustSucceed(d.changeOrg(org.Change{Bodies: []org.Body{{ID: "b", Name: "Ủy ban", Members: []org.Membership{
		{Person: servertest.Chair, Role: org.Chairman, Period: org.Period{Until: "2030-12-31"}},
		{Person: servertest.Delegate, Role: org.Chairman, Period: org.Period{From: "2031-01-01"}},
	}}}}))
	d.waitFor("the body", func() bool { return len(d.RoomAdmin.Org().Room.Org.Bodies) == 1 })

	expect := func(id string, chairman meeting.PersonID, participants int) {
		t.Helper()
		d.waitFor("the chairman "+string(chairman), func() bool {
			s := d.Device.SessionView().Meetings[id]
			return s.People[chairman].Chairman &&
				len(s.People) == participants &&
				len(d.MeetingAdmin.MeetingEditorView(id).MemberUpdates) == 0
		})
	}

	before := desk.MeetingForm{Title: "Phiên họp", Body: "b", Starts: time.Date(2030, 12, 31, 16, 0, 0, 0, time.UTC)}
	after := before
	after.Starts = before.Starts.Add(time.Hour) // midnight in Vietnam
	id, err := d.MeetingAdmin.CreateMeeting(before)
	d.mustSucceed(err)
	expect(id, servertest.Chair, 2)
	copied, err := d.MeetingAdmin.CopyMeeting(id, after, desk.CopyOptions{})
	d.mustSucceed(err)
	expect(copied, servertest.Delegate, 2)

	d.mustSucceed(d.Device.Submit(id, meeting.Describe{Description: after.Description()}))
	expect(id, servertest.Delegate, 3)

	// expect also accepts a predicted state, and an HTTP request can overtake queued commands.
	d.waitFor("the server's answers", func() bool { return d.Agenda.Meetings().Status.PendingCommands == 0 })
	d.Device.Send(protocol.RemovePerson.At(servertest.Delegate).Call, nil, func(error) {})
	d.waitFor("the member who has left the roster", func() bool {
		return !d.Device.SessionView().Meetings[id].People[servertest.Delegate].Member
	})
}
