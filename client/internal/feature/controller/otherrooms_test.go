//go:build !js

package controller

import (
	"errors"
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// switchRoom goes to a meeting in another room and returns the resulting error.
func (d *testDevice) switchRoom(target *servertest.Room, meetingID string) error {
	err := make(chan error, 1)
	d.Device.SwitchRoom(
		protocol.OtherRoom{ID: target.ID, Name: "Phòng kia", Port: target.Port(), Fingerprint: target.Fingerprint.String()},
		meetingID,
		func(c error) { err <- c },
	)
	return <-err
}

func (d *testDevice) isInRoom(r *servertest.Room) bool {
	in := d.Device.CurrentLogin()
	return in != nil && d.Device.Stage() == device.StageSignedIn && in.Session.Server().Fingerprint().Equal(r.Fingerprint)
}

// A user switches to a second room without entering a PIN again, reads that room's cached data offline, and then signs
// out of both rooms.
func TestSwitchRoom(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewRoomSharingAccounts()
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(ward, servertest.Secretary, false)
	id := publishFutureMeeting(secretary)
	d.signIn(province, servertest.Delegate, false)

	d.mustSucceed(d.switchRoom(ward, id))
	if !d.isInRoom(ward) {
		t.Fatalf("stage %s", d.Device.Stage())
	}

	area := d.Device.CurrentLogin().UserCache
	d.waitFor("the meeting", func() bool {
		return findUpcomingMeetingRow(d, id).ID == id && len(d.Agenda.Meeting(id).Items) == 1 && session.IsMeetingCached(area, id)
	})
	d.mustSucceed(d.switchRoom(province, "another"))
	d.waitFor("back", func() bool { return d.isInRoom(province) && d.Agenda.Meetings().Status.ConnState == session.ConnLive })

	ward.Stop()
	if err := d.switchRoom(ward, "unknown"); device.ErrorCode(err) != session.CodeNetwork || !d.isInRoom(province) {
		t.Errorf("unreachable room: %q", err)
	}

	d.mustSucceed(d.switchRoom(ward, id))
	d.waitFor("read without the network", func() bool { return d.isInRoom(ward) && len(d.Agenda.Meeting(id).Items) == 1 })
	d.mustSucceed(d.switchRoom(province, "another"))
	d.Device.SignOut()
	if left := area.RecordNames(""); len(left) != 0 {
		t.Errorf("data of the other room remains: %v", left)
	}

	for _, r := range d.Device.Rooms().Rooms {
		d.Device.ChooseRoom(r.Key)
		if d.Device.Stage() == device.StageSignedIn {
			t.Errorf("%s is accessible to other users", r.Name)
		}
	}

	ward.Start() // stopped when the test ends
}

func TestRemovalFromOtherRoomKeepsSignIn(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewRoomSharingAccounts()
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(ward, servertest.Secretary, false)
	d.signIn(province, servertest.Delegate, false)
	d.mustSucceed(d.switchRoom(ward, "any"))
	d.waitFor("the other room", func() bool { return d.isInRoom(ward) && d.Agenda.Meetings().Status.ConnState == session.ConnLive })
	ward.AccountStore().FailNext(errors.New("his sign-in is another room's")) // as in an installation with a shared directory
	told := make(chan error, 1)
	secretary.Device.Send(protocol.RemovePerson.At(string(servertest.Delegate)).Call, nil, func(err error) { told <- err })
	<-told
	d.waitFor("he is out", func() bool { return d.Device.Stage() != device.StageSignedIn })

	for _, r := range d.Device.Rooms().Rooms {
		d.Device.ChooseRoom(r.Key)
		if d.isInRoom(province) {
			return
		}
	}

	t.Errorf("the device is at stage %s", d.Device.Stage())
}

// A device that is reported as lost wipes its data for every room, including rooms where a separate sign-in was used.
func TestDeviceReportedLostErasesDataOfAllRooms(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewRoomSharingAccounts()
	secretary := startDevice(t, t.TempDir())
	office := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(ward, servertest.Secretary, false)
	id := publishFutureMeeting(secretary)
	d.signIn(ward, servertest.Delegate, false)
	area := d.Device.CurrentLogin().UserCache
	d.waitFor("the meeting", func() bool { return len(d.Agenda.Meeting(id).Items) == 1 && session.IsMeetingCached(area, id) })
	d.Device.LeaveRoom()
	d.signIn(province, servertest.Delegate, false)
	office.signIn(province, servertest.Secretary, false)

	for _, lost := range listSignedInDevices(t, office) {
		told := make(chan error, 1)
		office.Device.Send(protocol.ReportDeviceLost.At(string(servertest.Delegate), lost.ID).Call, nil, func(err error) { told <- err })
		office.mustSucceed(<-told)
	}

	d.waitFor("signed out", func() bool { return d.Device.Stage() == device.StageSignIn })
	area.ReloadRecords()
	if len(area.RecordNames("")) != 0 {
		t.Errorf("data of the other room remains: %v", area.RecordNames(""))
	}
}

// If a server with the wrong key listens on the port of the room that the user switches to, the client must not send
// the sign-in token to that server.
func TestSwitchRoomRejectsWrongKey(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewRoomSharingAccounts()
	d := startDevice(t, t.TempDir())
	d.signIn(province, servertest.Delegate, false)
	ward.Fingerprint = province.Fingerprint
	if err := d.switchRoom(ward, "any"); device.ErrorCode(err) != session.CodeKeyChanged || !d.isInRoom(province) {
		t.Errorf("it says %q", err)
	}
}

// The web client must not navigate to another room's page while offline.
func TestWebClientNavigatesToOtherRoom(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewRoomSharingAccounts()
	var went []any

	d := startDeviceWith(
		t,
		device.Options{
			CacheDir:     t.TempDir(),
			HomeURL:      province.URL,
			OpenRoomPage: func(base, meeting string, shared bool) { went = []any{base, meeting, shared} },
		},
		nil,
	)

	d.signInToHomeRoom(true)
	d.mustSucceed(d.switchRoom(ward, "w"))
	if len(went) != 3 || went[0] != ward.URL || went[1] != "w" || went[2] != true {
		t.Errorf("went to %v", went)
	}

	province.Stop()
	d.waitFor("offline", func() bool { return d.Agenda.Meetings().Status.ConnState != session.ConnLive })
	if err := d.switchRoom(ward, "w"); device.ErrorCode(err) != session.CodeNetwork {
		t.Errorf("without the network: %q", err)
	}

	province.Start()
}

func TestSingleRoomHasNoDirectory(t *testing.T) {
	d := startDevice(t, t.TempDir())
	d.signIn(servertest.New(t), servertest.Secretary, false)
	told := make(chan error, 1)
	fetch(d, protocol.SearchDirectory.At().Query("q", "Lâm"), func(_ protocol.Directory, err error) { told <- err })
	if err := <-told; device.ErrorCode(err) != protocol.CodeNotFound {
		t.Errorf("it says %q", err)
	}
}

func TestSwitchToRoomWithOwnHostName(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewRoomSharingAccounts()
	d := startDevice(t, t.TempDir())
	d.signIn(province, servertest.Delegate, false)
	err := make(chan error, 1)
	d.Device.SwitchRoom(
		protocol.OtherRoom{ID: ward.ID, Host: "localhost", HostPort: ward.Port(), Fingerprint: ward.Fingerprint.String()},
		"any",
		func(c error) { err <- c },
	)

	d.mustSucceed(<-err)
	if base := d.Device.CurrentLogin().Session.Server().BaseURL(); !d.isInRoom(ward) || !strings.HasPrefix(base, "https://localhost:") {
		t.Errorf("the device is at %s", base)
	}
}
