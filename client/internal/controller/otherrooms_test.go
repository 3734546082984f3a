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

// switchRoom goes to a meeting in another room and returns the error code.
func (d *testDevice) switchRoom(to *servertest.Room, id string) string {
	code := make(chan string, 1)
	d.SwitchRoom(protocol.OtherRoom{ID: to.ID, Name: "Phòng kia", Port: to.Port(), Fingerprint: to.Fingerprint.String()}, id, func(c string) { code <- c })
	return <-code
}

func (d *testDevice) isIn(r *servertest.Room) bool {
	in := d.CurrentLogin()
	return in != nil && d.Stage() == device.StageSignedIn && in.Session.Server().Fingerprint().Equal(r.Fingerprint)
}

// A user switches rooms without a PIN, reads cached data there offline, and signs out of both.
func TestSwitchRoom(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewSibling()
	secretary, d := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(ward, servertest.Secretary, false)
	id := publishFutureMeeting(secretary)
	d.signIn(province, servertest.Delegate, false)

	d.mustSucceed(d.switchRoom(ward, id))
	if !d.isIn(ward) {
		t.Fatalf("stage %s", d.Stage())
	}
	area := d.CurrentLogin().Area
	d.waitFor("the meeting", func() bool {
		return upcomingRow(d, id).ID == id && len(d.Meeting(id).Items) == 1 && session.IsMeetingCached(area, id)
	})
	d.mustSucceed(d.switchRoom(province, "another"))
	d.waitFor("back", func() bool { return d.isIn(province) && d.Meetings().Status.Link == session.Live })

	ward.Stop()
	if code := d.switchRoom(ward, "unknown"); code != session.CodeNetwork || !d.isIn(province) {
		t.Errorf("a room that does not answer: %q", code)
	}
	d.mustSucceed(d.switchRoom(ward, id))
	d.waitFor("read without the network", func() bool { return d.isIn(ward) && len(d.Meeting(id).Items) == 1 })
	d.mustSucceed(d.switchRoom(province, "another"))
	d.SignOut()
	if left := area.Records(""); len(left) != 0 {
		t.Errorf("of the other room there is still %v", left)
	}
	for _, r := range d.Rooms().Rooms {
		d.ChooseRoom(r.Key)
		if d.Stage() == device.StageSignedIn {
			t.Errorf("%s is open to anybody", r.Name)
		}
	}
	ward.Start() // it ends with the test
}

func TestRemovalFromOtherRoomKeepsSignIn(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewSibling()
	secretary, d := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(ward, servertest.Secretary, false)
	d.signIn(province, servertest.Delegate, false)
	d.mustSucceed(d.switchRoom(ward, "any"))
	d.waitFor("the other room", func() bool { return d.isIn(ward) && d.Meetings().Status.Link == session.Live })
	ward.AccountStore().FailNext(errors.New("his sign-in is another room's")) // as in an installation with a shared directory
	told := make(chan string, 1)
	secretary.RemovePerson(servertest.Delegate, func(code string) { told <- code })
	<-told
	d.waitFor("he is out", func() bool { return d.Stage() != device.StageSignedIn })
	for _, r := range d.Rooms().Rooms {
		if d.ChooseRoom(r.Key); d.isIn(province) {
			return
		}
	}
	t.Errorf("he is at stage %s", d.Stage())
}

// This includes rooms that were entered with a different sign-in.
func TestLostDeviceWipesAllRooms(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewSibling()
	secretary, office, d := startDevice(t, t.TempDir()), startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(ward, servertest.Secretary, false)
	id := publishFutureMeeting(secretary)
	d.signIn(ward, servertest.Delegate, false)
	area := d.CurrentLogin().Area
	d.waitFor("the meeting", func() bool { return len(d.Meeting(id).Items) == 1 && session.IsMeetingCached(area, id) })
	d.LeaveRoom()
	d.signIn(province, servertest.Delegate, false)
	office.signIn(province, servertest.Secretary, false)
	for _, lost := range devicesOf(t, office) {
		told := make(chan string, 1)
		office.ReportDeviceLost(servertest.Delegate, lost.ID, func(code string) { told <- code })
		office.mustSucceed(<-told)
	}
	d.waitFor("signed out", func() bool { return d.Stage() == device.StageSignIn })
	if area.Refresh(); len(area.Records("")) != 0 {
		t.Errorf("of the other room there is still %v", area.Records(""))
	}
}

// An impostor on the other room's port must not receive the token.
func TestSwitchRoomRejectsWrongKey(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewSibling()
	d := startDevice(t, t.TempDir())
	d.signIn(province, servertest.Delegate, false)
	ward.Fingerprint = province.Fingerprint
	if code := d.switchRoom(ward, "any"); code != session.CodeKeyChanged || !d.isIn(province) {
		t.Errorf("it says %q", code)
	}
}

// It does not navigate while offline.
func TestWebClientNavigatesToOtherRoom(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewSibling()
	var went []any
	d := startDeviceWith(t, device.Options{Dir: t.TempDir(), HomeURL: province.URL, OpenRoomPage: func(base, meeting string, shared bool) { went = []any{base, meeting, shared} }}, nil)
	d.signInToHomeRoom(true)
	d.mustSucceed(d.switchRoom(ward, "w"))
	if len(went) != 3 || went[0] != ward.URL || went[1] != "w" || went[2] != true {
		t.Errorf("went to %v", went)
	}
	province.Stop()
	d.waitFor("offline", func() bool { return d.Meetings().Status.Link != session.Live })
	if code := d.switchRoom(ward, "w"); code != session.CodeNetwork {
		t.Errorf("without the network: %q", code)
	}
	province.Start()
}

func TestSingleRoomHasNoDirectory(t *testing.T) {
	d := startDevice(t, t.TempDir())
	d.signIn(servertest.New(t), servertest.Secretary, false)
	told := make(chan string, 1)
	d.FindPeople("Lâm", func(found []protocol.DirectoryPerson, code string) { told <- code })
	if code := <-told; code != protocol.CodeNotFound {
		t.Errorf("it says %q", code)
	}
}

func TestLinkToARoomWithItsOwnHostName(t *testing.T) {
	province := servertest.New(t)
	ward := province.NewSibling()
	d := startDevice(t, t.TempDir())
	d.signIn(province, servertest.Delegate, false)
	code := make(chan string, 1)
	d.SwitchRoom(protocol.OtherRoom{ID: ward.ID, Host: "localhost", HostPort: ward.Port(), Fingerprint: ward.Fingerprint.String()}, "any", func(c string) { code <- c })
	d.mustSucceed(<-code)
	if base := d.CurrentLogin().Session.Server().BaseURL(); !d.isIn(ward) || !strings.HasPrefix(base, "https://localhost:") {
		t.Errorf("the device is at %s", base)
	}
}
