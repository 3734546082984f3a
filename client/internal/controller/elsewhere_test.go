//go:build !js

package controller

import (
	"errors"
	"strings"
	"testing"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// goes has a person go to a meeting of another room, and says why he could not.
func (d *tester) goes(to *servertest.Room, id string) string {
	code := make(chan string, 1)
	d.GoElsewhere(protocol.OtherRoom{ID: to.ID, Name: "Phòng kia", Port: to.Port(), Fingerprint: to.Fingerprint.String()}, id, func(c string) { code <- c })
	return <-code
}

func (d *tester) isIn(r *servertest.Room) bool {
	in := d.Stay()
	return in != nil && d.Stage() == device.StageInside && in.Session.Server().Fingerprint().Equal(r.Fingerprint)
}

// Who is signed in in one room goes into another without a PIN, reads there what he has without the network, and
// signs out of both.
func TestFromOneRoomIntoAnother(t *testing.T) {
	province := servertest.New(t)
	ward := province.Beside()
	desk, d := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(ward, servertest.Secretary, false)
	id := invite(desk)
	d.enter(province, servertest.Delegate, false)

	d.ok(d.goes(ward, id))
	if !d.isIn(ward) {
		t.Fatalf("stage %s", d.Stage())
	}
	area := d.Stay().Area
	d.until("the meeting", func() bool { return row(d, id).ID == id && len(d.Meeting(id).Items) == 1 && session.Keeps(area, id) })
	d.ok(d.goes(province, "another"))
	d.until("back", func() bool { return d.isIn(province) && d.Meetings().Status.Link == session.Live })

	ward.Stop()
	if code := d.goes(ward, "unknown"); code != session.CodeNetwork || !d.isIn(province) {
		t.Errorf("a room that does not answer: %q", code)
	}
	d.ok(d.goes(ward, id))
	d.until("read without the network", func() bool { return d.isIn(ward) && len(d.Meeting(id).Items) == 1 })
	d.ok(d.goes(province, "another"))
	d.SignOut()
	if left := area.Records(""); len(left) != 0 {
		t.Errorf("of the other room there is still %v", left)
	}
	for _, r := range d.Rooms().Rooms {
		d.Choose(r.Key)
		if d.Stage() == device.StageInside {
			t.Errorf("%s is open to anybody", r.Name)
		}
	}
	ward.Start() // it ends with the test
}

// Who is taken off another room is still signed in in his own.
func TestTakenOffAnotherRoom(t *testing.T) {
	province := servertest.New(t)
	ward := province.Beside()
	desk, d := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(ward, servertest.Secretary, false)
	d.enter(province, servertest.Delegate, false)
	d.ok(d.goes(ward, "any"))
	d.until("the other room", func() bool { return d.isIn(ward) && d.Meetings().Status.Link == session.Live })
	ward.Secrets().FailNext(errors.New("his sign-in is another room's")) // as where the rooms have a directory
	told := make(chan string, 1)
	desk.RemovePerson(servertest.Delegate, func(code string) { told <- code })
	<-told
	d.until("he is out", func() bool { return d.Stage() != device.StageInside })
	for _, r := range d.Rooms().Rooms {
		if d.Choose(r.Key); d.isIn(province) {
			return
		}
	}
	t.Errorf("he is at stage %s", d.Stage())
}

// A lost device drops what it has of the other rooms, also where that came by another sign-in.
func TestALostDeviceDropsAllRooms(t *testing.T) {
	province := servertest.New(t)
	ward := province.Beside()
	desk, office, d := start(t, t.TempDir()), start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(ward, servertest.Secretary, false)
	id := invite(desk)
	d.enter(ward, servertest.Delegate, false)
	area := d.Stay().Area
	d.until("the meeting", func() bool { return len(d.Meeting(id).Items) == 1 && session.Keeps(area, id) })
	d.LeaveRoom()
	d.enter(province, servertest.Delegate, false)
	office.enter(province, servertest.Secretary, false)
	for _, lost := range devicesOf(t, office) {
		told := make(chan string, 1)
		office.LoseDevice(servertest.Delegate, lost.ID, func(code string) { told <- code })
		office.ok(<-told)
	}
	d.until("signed out", func() bool { return d.Stage() == device.StageSignIn })
	if area.Refresh(); len(area.Records("")) != 0 {
		t.Errorf("of the other room there is still %v", area.Records(""))
	}
}

// An imposter at the other room's port gets no sign-in.
func TestAnotherKeyElsewhereGetsNothing(t *testing.T) {
	province := servertest.New(t)
	ward := province.Beside()
	d := start(t, t.TempDir())
	d.enter(province, servertest.Delegate, false)
	ward.Fingerprint = province.Fingerprint
	if code := d.goes(ward, "any"); code != session.CodeKeyChanged || !d.isIn(province) {
		t.Errorf("it says %q", code)
	}
}

// A page gives way to that of the other room, unless that would only say that there is no network.
func TestAPageLeadsToThatOfAnotherRoom(t *testing.T) {
	province := servertest.New(t)
	ward := province.Beside()
	var went []any
	d := startAs(t, device.Options{Dir: t.TempDir(), Home: province.URL, Visit: func(base, meeting string, shared bool) { went = []any{base, meeting, shared} }}, nil)
	d.signInAtHome(true)
	d.ok(d.goes(ward, "w"))
	if len(went) != 3 || went[0] != ward.URL || went[1] != "w" || went[2] != true {
		t.Errorf("went to %v", went)
	}
	province.Stop()
	d.until("offline", func() bool { return d.Meetings().Status.Link != session.Live })
	if code := d.goes(ward, "w"); code != session.CodeNetwork {
		t.Errorf("without the network: %q", code)
	}
	province.Start()
}

// A room that is alone has no people of others to offer, and says so.
func TestARoomAloneHasNoDirectory(t *testing.T) {
	d := start(t, t.TempDir())
	d.enter(servertest.New(t), servertest.Secretary, false)
	told := make(chan string, 1)
	d.FindPeople("Lâm", func(found []protocol.DirectoryPerson, code string) { told <- code })
	if code := <-told; code != protocol.CodeNotFound {
		t.Errorf("it says %q", code)
	}
}

func TestLinkToARoomWithItsOwnHostName(t *testing.T) {
	province := servertest.New(t)
	ward := province.Beside()
	d := start(t, t.TempDir())
	d.enter(province, servertest.Delegate, false)
	code := make(chan string, 1)
	d.GoElsewhere(protocol.OtherRoom{ID: ward.ID, Host: "localhost", HostPort: ward.Port(), Fingerprint: ward.Fingerprint.String()}, "any", func(c string) { code <- c })
	d.ok(<-code)
	if base := d.Stay().Session.Server().Base(); !d.isIn(ward) || !strings.HasPrefix(base, "https://localhost:") {
		t.Errorf("the device is at %s", base)
	}
}
