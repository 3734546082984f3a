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
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestDroppedConnectionLosesNothing(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 4)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))

	for page := 1; page <= 4; page++ {
		r.DropConnections()
		secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{
			Item:    m.item,
			PageRef: meeting.PageRef{Document: m.doc, Page: page},
		}))
		reader.waitFor("the page", func() bool { return reader.Reader.View(m.id).Page == page })
	}

	secretary.waitFor("all carried out", func() bool { return secretary.Agenda.Meeting(m.id).Status.PendingCommands == 0 })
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
	d.Device.OpenMeeting(m.id)
	d.waitFor("on the device", func() bool { return d.Agenda.Meeting(m.id).Status.CachedDocuments == 1 })
	d.mustSucceed(d.Reader.OpenDocument(m.id, m.item, m.doc, 0, 1))
	if countCachedPages(t, dir) == 0 {
		t.Fatal("no pages in the directory")
	}

	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetAudience{
		ID:         m.item,
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Chair},
	}))

	d.waitFor("taken away", func() bool {
		v := d.Agenda.Meeting(m.id)
		return v.CurrentItemHidden && v.Items[0].Title == "" && countCachedPages(t, dir) == 0
	})
	if v := d.Reader.View(m.id); !v.Position.IsZero() {
		t.Errorf("still read: %+v", v.Position)
	}
	if doc, err := d.Reader.Document(m.id, m.item, m.documentHash); doc != nil || device.ErrorCode(err) != "not_found" {
		t.Errorf("document: %v %q", doc, err)
	}
	if err := d.Reader.OpenDocument(m.id, m.item, m.doc, 0, 1); device.ErrorCode(err) != "not_found" {
		t.Errorf("opened: %q", err)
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

func TestSharedDeviceForgetsItsUser(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, true)
	d.Device.OpenMeeting(m.id)
	d.waitFor("on the device", func() bool { return d.Agenda.Meeting(m.id).Status.CachedDocuments == 1 })
	d.Device.Close()

	d = startDeviceWith(t, device.Options{CacheDir: dir, Now: func() time.Time { return time.Now().Add(protocol.CacheKeyTTL) }}, nil)
	if n := countCachedPages(t, dir); n != 0 {
		t.Errorf("%d pages stay after their key has expired", n)
	}
	if d.Device.Stage() != device.StageRoomList {
		t.Errorf("stage %s", d.Device.Stage())
	}

	rows := d.Device.Rooms().Rooms
	if len(rows) != 1 || !rows[0].Remembered || rows[0].LastUserName != "" {
		t.Errorf("rooms: %+v", rows)
	}

	d.waitFor("the room answers", func() bool { return d.Device.Rooms().Rooms[0].Status == device.RoomReachable })
	d.Device.ChooseRoom(rows[0].Key)
	d.waitFor("sign-in", func() bool { return d.Device.Stage() == device.StageSignIn })
	if v := d.Device.SignIn(); v.IsFirstVisit || v.LastSignedInPerson != "" || v.Usage != device.UsageShared {
		t.Errorf("sign-in: %+v", v)
	}
}

func TestRememberAndForgetRooms(t *testing.T) {
	one, two := servertest.New(t), servertest.New(t)
	d := startDevice(t, t.TempDir())
	d.signIn(one, servertest.Delegate, false)
	d.Device.LeaveRoom()
	if d.Device.Stage() != device.StageRoomList {
		t.Fatalf("stage %s", d.Device.Stage())
	}

	d.signIn(two, servertest.Delegate, false)
	d.Device.LeaveRoom()

	rows := d.Device.Rooms().Rooms
	if len(rows) != 2 {
		t.Fatalf("rooms: %+v", rows)
	}

	d.mustSucceed(d.Device.JoinRoomAtAddress(one.URL))
	if d.Device.Stage() != device.StageSignedIn {
		t.Error("a signed-in room asks for the PIN again")
	}

	d.waitFor("live", func() bool { return d.Agenda.Meetings().Status.ConnState == session.ConnLive })
	d.Device.LeaveRoom()
	for _, row := range rows {
		d.Device.ForgetRoom(row.Key)
	}

	if len(d.Device.Rooms().Rooms) != 0 {
		t.Error("forgotten, and listed")
	}

	d.mustSucceed(d.Device.JoinRoomAtAddress(one.URL))
	d.waitFor("like the first time", func() bool { return d.Device.Stage() == device.StageSignIn && d.Device.SignIn().IsFirstVisit })
}

func TestRemovedPersonIsSignedOut(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	d.signIn(r, servertest.Delegate, false)
	mustFetch(secretary, protocol.RemovePerson.At(string(servertest.Delegate)))
	d.waitFor("back at the sign-in", func() bool {
		return d.Device.Stage() == device.StageSignIn && d.Device.SignIn().ErrorCode == "signed_out"
	})
}

func TestConflictingCommandIsRolledBack(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	d.signIn(r, servertest.Chair, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("running", func() bool { return d.Agenda.Meeting(m.id).CurrentItem == m.item })

	step := d.Chair.ConsoleView(m.id).NextStep
	if step.Kind != chair.StepEndLastItem || !step.Enabled {
		t.Fatalf("next step: %+v", step)
	}

	r.Stop()
	d.waitFor("offline", func() bool { return d.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })
	secretary.waitFor("offline", func() bool { return secretary.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })
	secretary.mustSucceed(secretary.Chair.SubmitForSitting(m.id, meeting.Close{}))
	d.mustSucceed(d.Chair.SubmitWithUndo(m.id, meeting.SetItemState{Item: m.item, To: meeting.Suspended}))
	d.Device.LeaveRoom()
	r.Start()
	secretary.waitFor("closed", func() bool {
		v := secretary.Agenda.Meeting(m.id)
		return v.Phase == meeting.Closed && v.Status.PendingCommands == 0
	})
	d.mustSucceed(d.Device.JoinRoomAtAddress(r.URL))
	d.waitFor("told", func() bool { return d.gotNotice("bad_state") })
	d.Device.OpenMeeting(m.id)
	d.waitFor("what is so", func() bool {
		v := d.Agenda.Meeting(m.id)
		return v.Phase == meeting.Closed && v.Status.PendingCommands == 0
	})
	if err := d.Chair.PerformStep(m.id, step); device.ErrorCode(err) != "bad_state" {
		t.Errorf("stale step: %q", err)
	}
}

func TestProjectorShowsRunningMeeting(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	screen := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	screen.signIn(r, servertest.Screen, false)

	v := screen.Chair.Projector()
	if v.Meeting != "" || v.ShortKeyFingerprint != r.Fingerprint.ShortCode() || v.JoinURL != r.URL ||
		!strings.Contains(v.QRCodeLink, r.Fingerprint.String()) {
		t.Errorf("before a meeting: %+v", v)
	}

	m := openTestMeeting(secretary, 3)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{Item: m.item, PageRef: meeting.PageRef{Document: m.doc, Page: 3}}))
	screen.waitFor("page 3", func() bool {
		v := screen.Chair.Projector()
		return v.Meeting == m.id && v.Page == 3
	})
	secretary.Reader.ShareViewport(m.id, 0.25, 0.5)
	screen.waitFor("the part", func() bool {
		p := screen.Chair.Projector().Viewport
		return p != nil && p.Top == 0.25 && p.Height == 0.5
	})
}

// A projector can show a meeting without being one of its participants. It shows no content of restricted agenda items.
func TestProjectorShowsAnyOpenMeeting(t *testing.T) {
	r := servertest.New(t)
	err := r.Services().AddPerson(
		t.Context(),
		roster.Person{ID: "left", Kind: roster.KindProjector, Name: "Màn hình bên trái"},
		servertest.PIN,
	)
	if err != nil {
		t.Fatal(err)
	}

	secretary := startDevice(t, t.TempDir())
	screen := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	screen.signIn(r, "left", false)

	for _, pages := range []int{3, 4} { // one meeting after the other
		m := openTestMeeting(secretary, pages)
		screen.waitFor("the page", func() bool {
			v := screen.Chair.Projector()
			return v.Meeting == m.id && v.Page == 1 && v.PageCount == pages
		})
		if doc, err := screen.Reader.Document(m.id, m.item, m.documentHash); doc == nil && err != nil {
			t.Errorf("the document: %s", err)
		}

		secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetAudience{
			ID:         m.item,
			Restricted: true,
			Audience:   []meeting.PersonID{servertest.Chair, servertest.Secretary},
		}))

		screen.waitFor("neutral words", func() bool {
			v := screen.Chair.Projector()
			return v.CurrentItemHidden && v.Item.ID == "" && v.Page == 0
		})
		until := time.Now().Add(15 * time.Minute).Truncate(time.Minute)
		secretary.mustSucceed(secretary.Chair.SubmitForSitting(m.id, meeting.PauseSitting{Until: until}))
		screen.waitFor("the break", func() bool { return screen.Chair.Projector().BreakEndsAt.Equal(until) })
		secretary.mustSucceed(secretary.Chair.SubmitForSitting(m.id, meeting.Close{}))
		screen.waitFor("the end", func() bool {
			v := screen.Chair.Projector()
			return v.Meeting == m.id && v.Phase == meeting.Closed
		})
	}
}

// A projector that runs on the server's machine must show a server address that tablets can reach, not the local
// address that the projector uses.
func TestProjectorShowsAdvertisedAddress(t *testing.T) {
	r := servertest.New(t)
	r.AdvertisedAddress = "192.168.1.10:8443"
	r.Stop()
	r.Start()
	screen := startDevice(t, t.TempDir())
	screen.signIn(r, servertest.Screen, false)

	screen.waitFor("the address of others", func() bool {
		v := screen.Chair.Projector()
		return v.JoinURL == "https://192.168.1.10:8443" &&
			strings.HasPrefix(v.QRCodeLink, v.JoinURL+"/join?") &&
			strings.Contains(v.QRCodeLink, r.Fingerprint.String())
	})
}

func TestProjectorShowsMeetingEnd(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	screen := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	screen.signIn(r, servertest.Screen, false)
	m := openTestMeeting(secretary, 3)
	screen.waitFor("the meeting", func() bool { return screen.Chair.Projector().Meeting == m.id })
	secretary.mustSucceed(secretary.Chair.SubmitForSitting(m.id, meeting.Close{}))
	screen.waitFor("the end", func() bool {
		v := screen.Chair.Projector()
		return v.Meeting == m.id && v.Phase == meeting.Closed && v.Title != ""
	})
}

// When the key of a known room's server changes, the room list reports the change and offers to forget the saved room.
func TestRoomListReportsChangedKey(t *testing.T) {
	t.Parallel()
	first := servertest.New(t)
	second := servertest.New(t)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(first, servertest.Delegate, false)
	d.Device.Close()

	rooms, _ := d.Device.DeviceCache().LoadRecord("rooms")
	if err := d.Device.DeviceCache().SaveRecord("rooms", bytes.ReplaceAll(rooms, []byte(first.URL), []byte(second.URL))); err != nil {
		t.Fatal(err)
	}

	d = startDevice(t, dir) // another server now responds at that address
	refused := func() string {
		d.waitFor("refused", func() bool {
			v := d.Agenda.Meetings().Status
			return v.ConnState == session.ConnEnded && v.EndErrorCode == session.CodeKeyChanged
		})
		d.Device.LeaveRoom()
		v := d.Device.Rooms()
		if v.ErrorCode != session.CodeKeyChanged {
			t.Errorf("after leaving it: code %q", v.ErrorCode)
		}
		return v.MismatchedRoom
	}

	old := refused()
	d.waitFor("the other key", func() bool {
		rooms := d.Device.Rooms().Rooms
		return len(rooms) == 1 && rooms[0].Key == old && rooms[0].KeyMismatch && rooms[0].Status == device.RoomKeyChanged
	})
	d.Device.ChooseRoom(old)
	if again := refused(); again != old {
		t.Errorf("refused %q, then %q", old, again)
	}

	d.Device.ForgetRoom(old)
	if v := d.Device.Rooms(); len(v.Rooms) != 0 {
		t.Errorf("forgotten: %+v", v.Rooms)
	}
}

// BenchmarkPageTurn measures the time from the presenter's page turn to another device's view, including saving the
// command to disk.
func BenchmarkPageTurn(b *testing.B) {
	r := servertest.New(b)
	secretary := startDevice(b, b.TempDir())
	reader := startDevice(b, b.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 500)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{Item: m.item, PageRef: meeting.PageRef{Document: m.doc, Page: 1}}))
	page := 1
	reader.waitFor("page 1", func() bool { return reader.Reader.View(m.id).Page == page })
	reader.waitFor("all fetched ahead", func() bool {
		return reader.Agenda.Meeting(m.id).Status.CachedDocuments == 1 && secretary.Agenda.Meeting(m.id).Status.CachedDocuments == 1
	})

	for b.Loop() {
		page = page%500 + 1
		secretary.mustSucceed(secretary.Reader.ShowPage(m.id, page))
		reader.waitFor("the page", func() bool { return reader.Reader.View(m.id).Page == page })
	}
}
