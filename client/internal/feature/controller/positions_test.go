//go:build !js

package controller

import (
	"fmt"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

func TestReadingPositionsAndBookmarks(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 30)
	attachDocument(secretary, m, "Phụ lục", 9)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the documents", func() bool {
		v := d.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 2
	})
	other := d.Agenda.Meeting(m.id).Items[0].Documents[1].ID

	at := func(want string) {
		t.Helper()
		v := d.Reader.View(m.id)
		got := fmt.Sprintf("%s/%d %t %t",
			map[meeting.DocumentID]string{m.doc: "a", other: "b"}[v.Position.Place.Document], v.Page, v.CanGoBack, v.CanGoForward)
		if got != want {
			t.Errorf("at %s, want %s", got, want)
		}
	}

	d.mustSucceed(d.Reader.OpenDocument(m.id, m.item, m.doc, 0, 3))
	d.mustSucceed(d.Reader.TurnPage(m.id, 1))
	d.mustSucceed(d.Reader.TurnPage(m.id, 1))
	at("a/5 false false") // a page turn is not a jump
	d.mustSucceed(d.Reader.ShowPage(m.id, 20))
	d.mustSucceed(d.Reader.OpenDocument(m.id, m.item, other, 0, 7))
	at("b/7 true false")
	d.mustSucceed(d.Reader.GoBack(m.id))
	at("a/20 true true")
	d.mustSucceed(d.Reader.GoBack(m.id))
	at("a/5 false true")
	d.mustSucceed(d.Reader.GoBack(m.id))
	at("a/5 false true")
	d.mustSucceed(d.Reader.GoForward(m.id))
	d.mustSucceed(d.Reader.GoForward(m.id))
	at("b/7 true false")
	d.mustSucceed(d.Reader.GoBack(m.id))
	d.mustSucceed(d.Reader.ShowPage(m.id, 10))
	at("a/10 true false") // a new jump clears the forward history

	for _, page := range []int{10, 2, 4} {
		d.mustSucceed(d.Reader.ShowPage(m.id, page))
		d.mustSucceed(d.Reader.ToggleBookmark(m.id, d.Reader.CurrentPosition(m.id)))
	}

	if !d.Reader.View(m.id).Bookmarked {
		t.Error("the page is not marked")
	}

	d.mustSucceed(d.Reader.ToggleBookmark(m.id, d.Reader.CurrentPosition(m.id)))
	marks := func() (out string) {
		for _, b := range d.Reader.Bookmarks(m.id) {
			out += fmt.Sprintf("%s %s %d;", b.ItemNumber, b.Title, b.Position.Place.Page)
		}
		return out
	}

	const want = "1 Báo cáo 2;1 Báo cáo 10;"
	if got := marks(); got != want {
		t.Errorf("bookmarks %q, want %q", got, want)
	}

	for range 70 {
		d.mustSucceed(d.Reader.ShowPage(m.id, 1))
		d.mustSucceed(d.Reader.ShowPage(m.id, 25))
	}

	back := 0
	for ; d.Reader.View(m.id).CanGoBack; back++ {
		d.mustSucceed(d.Reader.GoBack(m.id))
	}

	if back != 50 {
		t.Errorf("%d entries in the back history", back)
	}

	d.mustSucceed(d.Reader.ShowPage(m.id, 25))

	// Bookmarks and positions sync to the user's other device.
	d.Reader.LeaveReader(m.id)
	second := startDevice(t, t.TempDir())
	second.signIn(r, servertest.Delegate, false)
	second.Device.OpenMeeting(m.id)
	second.waitFor("the other device's places", func() bool {
		return len(second.Reader.Bookmarks(m.id)) == 2 &&
			second.Reader.LastReadPage(m.id, m.item, m.doc) == 25 &&
			second.Reader.LastReadPage(m.id, m.item, other) == 7
	})

	second.mustSucceed(second.Reader.OpenDocument(m.id, m.item, m.doc, 0, 12))
	second.mustSucceed(second.Reader.ToggleBookmark(m.id, second.Reader.CurrentPosition(m.id)))
	second.Reader.LeaveReader(m.id)
	d.waitFor("the second device's place", func() bool {
		return len(d.Reader.Bookmarks(m.id)) == 3 && d.Reader.LastReadPage(m.id, m.item, m.doc) == 12
	})
	second.mustSucceed(second.Reader.ToggleBookmark(m.id, second.Reader.CurrentPosition(m.id)))
	d.mustSucceed(d.Reader.ShowPage(m.id, 24))
	d.waitFor("the mark taken away", func() bool { return len(d.Reader.Bookmarks(m.id)) == 2 })

	// Bookmarks and positions survive an offline restart.
	d.Device.Close()
	r.Stop()
	d = startDevice(t, dir)
	d.Device.OpenMeeting(m.id)
	d.waitFor("offline", func() bool {
		return d.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline && d.Agenda.Meeting(m.id).Exists
	})
	if got := marks(); got != want {
		t.Errorf("after a restart: bookmarks %q, want %q", got, want)
	}

	a := d.Reader.LastReadPage(m.id, m.item, m.doc)
	b := d.Reader.LastReadPage(m.id, m.item, other)

	none := d.Reader.LastReadPage(m.id, "x", "y")
	if a != 24 || b != 7 || none != 1 {
		t.Errorf("after a restart: last pages %d %d %d", a, b, none)
	}
}

func TestPresenterBackNavigationAppliesToFollowers(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 30)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{Item: m.item, PageRef: meeting.PageRef{Document: m.doc, Page: 3}}))
	secretary.mustSucceed(secretary.Reader.ShowPage(m.id, 20))
	secretary.waitFor("turned", func() bool {
		v := secretary.Reader.View(m.id)
		return v.Page == 20 && v.CanGoBack && v.Status.PendingCommands == 0
	})
	secretary.mustSucceed(secretary.Reader.GoBack(m.id))
	if v := secretary.Reader.View(m.id); v.Page != 3 || !v.CanTurnPageForAll || v.Presenting.Position.Place.Page != 3 {
		t.Errorf("page %d of %+v", v.Page, v.Presenting)
	}
}

// The device queues only one reading position per document, and does not count it as an unsent change.
func TestOfflineReadingPositionsAreMerged(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 30)
	attachDocument(secretary, m, "Phụ lục", 9)
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the documents", func() bool {
		v := d.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 2
	})
	other := d.Agenda.Meeting(m.id).Items[0].Documents[1].ID
	r.Stop()
	d.waitFor("offline", func() bool { return d.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })

	for n := range 40 {
		d.mustSucceed(d.Reader.OpenDocument(m.id, m.item, []meeting.DocumentID{m.doc, other}[n%2], 0, n%9+1))
		d.Reader.LeaveReader(m.id)
	}

	d.mustSucceed(d.Reader.ToggleBookmark(m.id, d.Reader.CurrentPosition(m.id)))
	v := d.Device.SessionView()
	if v.PendingCommandCount != 1 || len(v.Outbox) != 3 {
		t.Errorf("%d commands are reported as pending, %d are queued", v.PendingCommandCount, len(v.Outbox))
	}

	r.Start()
	second := startDevice(t, t.TempDir())
	second.signIn(r, servertest.Delegate, false)
	second.Device.OpenMeeting(m.id)
	second.waitFor("what was read without the server", func() bool {
		return second.Reader.LastReadPage(m.id, m.item, m.doc) == 38%9+1 &&
			second.Reader.LastReadPage(m.id, m.item, other) == 39%9+1 &&
			len(second.Reader.Bookmarks(m.id)) == 1
	})
}
