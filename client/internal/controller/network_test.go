//go:build !js

package controller

import (
	"bytes"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestDroppedConnectionLosesNothing(t *testing.T) {
	r := servertest.New(t)
	secretary, reader := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 4)
	reader.signIn(r, servertest.Delegate, false)
	reader.OpenMeeting(m.id)
	secretary.mustSucceed(secretary.TakePresenter(m.id))
	for page := 1; page <= 4; page++ {
		r.DropConnections()
		secretary.mustSucceed(secretary.PresentPosition(m.id, agenda.Position{Item: m.item, Place: meeting.PageRef{Document: m.doc, Page: page}}))
		reader.waitFor("the page", func() bool { return reader.Reader(m.id).Page == page })
	}
	secretary.waitFor("all carried out", func() bool { return secretary.Meeting(m.id).Status.Pending == 0 })
	if len(secretary.noticeCodes) != 0 {
		t.Errorf("told: %v", secretary.noticeCodes)
	}
}

func TestRestrictedItemIsDeletedFromCache(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.OpenMeeting(m.id)
	d.waitFor("on the device", func() bool { return d.Meeting(m.id).Status.Ready == 1 })
	d.mustSucceed(d.OpenDocument(m.id, m.item, m.doc, 0, 1))
	if countCachedPages(t, dir) == 0 {
		t.Fatal("no pages in the directory")
	}
	secretary.mustSucceed(secretary.SetAudience(m.id, m.item, true, []meeting.PersonID{servertest.Chair}, false))
	d.waitFor("taken away", func() bool {
		v := d.Meeting(m.id)
		return v.RestrictedNow && v.Items[0].Title == "" && countCachedPages(t, dir) == 0
	})
	if v := d.Reader(m.id); !v.Position.IsZero() {
		t.Errorf("still read: %+v", v.Position)
	}
	if doc, code := d.Document(m.id, m.item, m.hash); doc != nil || code != "not_found" {
		t.Errorf("document: %v %q", doc, code)
	}
	if code := d.OpenDocument(m.id, m.item, m.doc, 0, 1); code != "not_found" {
		t.Errorf("opened: %q", code)
	}
}

func countCachedPages(t *testing.T, dir string) int {
	n := 0
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() && strings.Contains(filepath.ToSlash(path), "/page/") {
			n++
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func TestSharedDeviceKeepsNoUserData(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, true)
	d.OpenMeeting(m.id)
	d.waitFor("on the device", func() bool { return d.Meeting(m.id).Status.Ready == 1 })
	d.Close()
	if n := countCachedPages(t, dir); n != 0 {
		t.Errorf("%d pages stay", n)
	}
	d = startDevice(t, dir)
	if d.Stage() != device.StageRooms {
		t.Errorf("stage %s", d.Stage())
	}
	rows := d.Rooms().Rooms
	if len(rows) != 1 || !rows[0].Known || rows[0].LastPerson != "" {
		t.Errorf("rooms: %+v", rows)
	}
	d.waitFor("the room answers", func() bool { return d.Rooms().Rooms[0].Status == device.RoomReachable })
	d.ChooseRoom(rows[0].Key)
	d.waitFor("sign-in", func() bool { return d.Stage() == device.StageSignIn })
	if v := d.SignIn(); v.FirstTime || v.Last != "" {
		t.Errorf("sign-in: %+v", v)
	}
}

func TestSeveralRoomsAreKnownAndForgotten(t *testing.T) {
	one, two := servertest.New(t), servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(one, servertest.Delegate, false)
	d.LeaveRoom()
	if d.Stage() != device.StageRooms {
		t.Fatalf("stage %s", d.Stage())
	}
	d.signIn(two, servertest.Delegate, false)
	d.LeaveRoom()
	rows := d.Rooms().Rooms
	if len(rows) != 2 {
		t.Fatalf("rooms: %+v", rows)
	}
	d.mustSucceed(d.EnterAddress(one.URL))
	if d.Stage() != device.StageSignedIn {
		t.Error("a room that was left signed in asks again")
	}
	d.waitFor("live", func() bool { return d.Meetings().Status.Link == session.Live })
	d.LeaveRoom()
	for _, row := range rows {
		d.ForgetRoom(row.Key)
	}
	if len(d.Rooms().Rooms) != 0 {
		t.Error("forgotten, and listed")
	}
	d.mustSucceed(d.EnterAddress(one.URL))
	d.waitFor("like the first time", func() bool { return d.Stage() == device.StageSignIn && d.SignIn().FirstTime })
}

func TestRemovedPersonIsSignedOut(t *testing.T) {
	r := servertest.New(t)
	secretary, d := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	d.signIn(r, servertest.Delegate, false)
	secretary.RemovePerson(servertest.Delegate, nil)
	d.waitFor("back at the sign-in", func() bool { return d.Stage() == device.StageSignIn && d.SignIn().Code == "signed_out" })
}

func TestConflictingCommandIsRolledBack(t *testing.T) {
	r := servertest.New(t)
	secretary, d := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	d.signIn(r, servertest.Chair, false)
	d.OpenMeeting(m.id)
	d.waitFor("running", func() bool { return d.Meeting(m.id).Current == m.item })
	step := d.Chair(m.id).Next
	if step.Kind != chair.StepEnd || !step.Enabled {
		t.Fatalf("next step: %+v", step)
	}
	r.Stop()
	d.waitFor("offline", func() bool { return d.Meeting(m.id).Status.Link == session.Offline })
	secretary.waitFor("offline", func() bool { return secretary.Meeting(m.id).Status.Link == session.Offline })
	secretary.mustSucceed(secretary.CloseMeeting(m.id))
	d.mustSucceed(d.SuspendItem(m.id, m.item))
	d.LeaveRoom()
	r.Start()
	secretary.waitFor("closed", func() bool { v := secretary.Meeting(m.id); return v.Phase == meeting.Closed && v.Status.Pending == 0 })
	d.mustSucceed(d.EnterAddress(r.URL))
	d.waitFor("told", func() bool { return d.gotNotice("bad_state") })
	d.OpenMeeting(m.id)
	d.waitFor("what is so", func() bool { v := d.Meeting(m.id); return v.Phase == meeting.Closed && v.Status.Pending == 0 })
	if code := d.PerformStep(m.id, step); code != "bad_state" {
		t.Errorf("a step of a screen that is old: %q", code)
	}
}

func TestTheProjectorShowsTheRunningMeeting(t *testing.T) {
	r := servertest.New(t)
	secretary, screen := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	screen.signIn(r, servertest.Screen, false)
	v := screen.Projector()
	if v.Meeting != "" || v.KeyCode != r.Fingerprint.Code() || v.JoinURL != r.URL ||
		!strings.Contains(v.JoinLink, r.Fingerprint.String()) {
		t.Errorf("before a meeting: %+v", v)
	}
	m := openTestMeeting(secretary, 3)
	secretary.mustSucceed(secretary.TakePresenter(m.id))
	secretary.mustSucceed(secretary.PresentPosition(m.id, agenda.Position{Item: m.item, Place: meeting.PageRef{Document: m.doc, Page: 3}}))
	screen.waitFor("page 3", func() bool { v := screen.Projector(); return v.Meeting == m.id && v.Page == 3 })
	secretary.ShareViewport(m.id, 0.25, 0.5)
	screen.waitFor("the part", func() bool {
		p := screen.Projector().Viewport
		return p != nil && p.Top == 0.25 && p.Height == 0.5
	})
}

// The projector need not be a participant, and shows nothing of restricted items.
func TestProjectorShowsAnyOpenMeeting(t *testing.T) {
	r := servertest.New(t)
	if err := r.Services().AddPerson(t.Context(), roster.Person{ID: "left", Kind: roster.KindProjector, Name: "Màn hình bên trái"}, servertest.PIN); err != nil {
		t.Fatal(err)
	}
	secretary, screen := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	screen.signIn(r, "left", false)
	for _, pages := range []int{3, 4} { // one meeting after the other
		m := openTestMeeting(secretary, pages)
		screen.waitFor("the page", func() bool { v := screen.Projector(); return v.Meeting == m.id && v.Page == 1 && v.Pages == pages })
		if doc, code := screen.Document(m.id, m.item, m.hash); doc == nil && code != "" {
			t.Errorf("the document: %s", code)
		}
		secretary.mustSucceed(secretary.SetAudience(m.id, m.item, true, []meeting.PersonID{servertest.Chair, servertest.Secretary}, false))
		screen.waitFor("neutral words", func() bool {
			v := screen.Projector()
			return v.RestrictedNow && v.Item.ID == "" && v.Page == 0
		})
		until := time.Now().Add(15 * time.Minute).Truncate(time.Minute)
		secretary.mustSucceed(secretary.Pause(m.id, until))
		screen.waitFor("the break", func() bool { return screen.Projector().Resumes.Equal(until) })
		secretary.mustSucceed(secretary.CloseMeeting(m.id))
		screen.waitFor("the end", func() bool { v := screen.Projector(); return v.Meeting == m.id && v.Phase == meeting.Closed })
	}
}

// A projector on the server's own machine must show an address that tablets can reach.
func TestProjectorShowsAdvertisedAddress(t *testing.T) {
	r := servertest.New(t)
	r.AdvertisedAddress = "192.168.1.10:8443"
	r.Stop()
	r.Start()
	screen := startDevice(t, t.TempDir())
	screen.signIn(r, servertest.Screen, false)
	screen.waitFor("the address of others", func() bool {
		v := screen.Projector()
		return v.JoinURL == "https://192.168.1.10:8443" && strings.HasPrefix(v.JoinLink, v.JoinURL+"/join?") && strings.Contains(v.JoinLink, r.Fingerprint.String())
	})
}

func TestProjectorShowsMeetingEnd(t *testing.T) {
	r := servertest.New(t)
	secretary, screen := startDevice(t, t.TempDir()), startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	screen.signIn(r, servertest.Screen, false)
	m := openTestMeeting(secretary, 3)
	screen.waitFor("the meeting", func() bool { return screen.Projector().Meeting == m.id })
	secretary.mustSucceed(secretary.CloseMeeting(m.id))
	screen.waitFor("the end", func() bool {
		v := screen.Projector()
		return v.Meeting == m.id && v.Phase == meeting.Closed && v.Title != ""
	})
}

// The list also offers to forget the old room.
func TestRoomListReportsChangedKey(t *testing.T) {
	t.Parallel()
	first, second := servertest.New(t), servertest.New(t)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(first, servertest.Delegate, false)
	d.Close()
	rooms, _ := d.DeviceCache().Load("rooms")
	if err := d.DeviceCache().Save("rooms", bytes.ReplaceAll(rooms, []byte(first.URL), []byte(second.URL))); err != nil {
		t.Fatal(err)
	}
	d = startDevice(t, dir) // another server now responds at that address
	refused := func() string {
		d.waitFor("refused", func() bool {
			v := d.Meetings().Status
			return v.Link == session.Ended && v.WhyCode == session.CodeKeyChanged
		})
		d.LeaveRoom()
		v := d.Rooms()
		if v.Code != session.CodeKeyChanged {
			t.Errorf("after leaving it: code %q", v.Code)
		}
		return v.MismatchedRoom
	}
	old := refused()
	d.waitFor("the other key", func() bool {
		rooms := d.Rooms().Rooms
		return len(rooms) == 1 && rooms[0].Key == old && rooms[0].KeyMismatch && rooms[0].Status == device.RoomKeyChanged
	})
	d.ChooseRoom(old)
	if again := refused(); again != old {
		t.Errorf("refused %q, then %q", old, again)
	}
	d.ForgetRoom(old)
	if v := d.Rooms(); len(v.Rooms) != 0 {
		t.Errorf("forgotten: %+v", v.Rooms)
	}
}

// BenchmarkPageTurn measures the time from the presenter's page turn to another device's view, including saving the
// command to disk.
func BenchmarkPageTurn(b *testing.B) {
	r := servertest.New(b)
	secretary, reader := startDevice(b, b.TempDir()), startDevice(b, b.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 500)
	reader.signIn(r, servertest.Delegate, false)
	reader.OpenMeeting(m.id)
	secretary.mustSucceed(secretary.TakePresenter(m.id))
	secretary.mustSucceed(secretary.PresentPosition(m.id, agenda.Position{Item: m.item, Place: meeting.PageRef{Document: m.doc, Page: 1}}))
	page := 1
	reader.waitFor("page 1", func() bool { return reader.Reader(m.id).Page == page })
	reader.waitFor("all fetched ahead", func() bool {
		return reader.Meeting(m.id).Status.Ready == 1 && secretary.Meeting(m.id).Status.Ready == 1
	})
	for b.Loop() {
		page = page%500 + 1
		secretary.mustSucceed(secretary.ShowPage(m.id, page))
		reader.waitFor("the page", func() bool { return reader.Reader(m.id).Page == page })
	}
}
