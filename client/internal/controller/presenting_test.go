//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/meeting"
)

// A presented document is replaced: all stay on the old version until the
// presenter goes on to the new one, and then see the part he looks at there.
func TestThePresenterGoesOnToTheNewVersion(t *testing.T) {
	r := servertest.New(t)
	desk, reader := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	m := prepare(desk, 6)
	reader.enter(r, servertest.Delegate, false)
	reader.OpenMeeting(m.id)
	desk.ok(desk.TakePresenter(m.id))
	desk.ok(desk.PresentPlace(m.id, agenda.Spot{Item: m.item, Place: meeting.PageRef{Document: m.doc, Page: 5}}))
	desk.ReplaceFile(m.id, m.item, m.doc, pdf("Báo cáo mới", 4))
	reader.until("the old one, which is replaced", func() bool {
		v := reader.Reader(m.id)
		return v.Page == 5 && v.Replaced && v.Presenting.Old
	})
	if code := reader.PresentNewest(m.id); code == "" {
		t.Error("who does not present puts a page up for all")
	}
	desk.until("replaced", func() bool { return desk.Reader(m.id).Replaced })
	desk.ok(desk.OpenDocument(m.id, m.item, m.doc, 0, 2))
	if v := desk.Reader(m.id); v.CanTurnForAll || !v.Presenting.Old || v.Presenting.Spot.Place.Page != 5 {
		t.Errorf("the presenter reads the new one by himself: %+v", v.Presenting)
	}
	desk.BackToPresenter(m.id)
	desk.ok(desk.PresentNewest(m.id))
	reader.until("the part of the new one", func() bool {
		desk.ShowPart(m.id, 0.25, 0.5) // as while he scrolls: one that overtakes the page is passed over
		v := reader.Reader(m.id)
		return v.Spot.Place.Version == 2 && !v.Replaced && v.Part != nil && v.Part.Top == 0.25
	})
}

func TestAPageThatReachedNobodyIsNotSaidToBeSeen(t *testing.T) {
	r := servertest.New(t)
	desk := start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	m := prepare(desk, 3)
	desk.ok(desk.TakePresenter(m.id))
	desk.ok(desk.PresentPlace(m.id, agenda.Spot{Item: m.item, Place: meeting.PageRef{Document: m.doc, Page: 1}}))
	desk.until("presented", func() bool { v := desk.Reader(m.id); return v.Status.Pending == 0 && v.Page == 1 })
	r.Stop()
	desk.until("offline", func() bool { return desk.Reader(m.id).Status.Link == session.Offline })
	if desk.Reader(m.id).Presenting.Unsent {
		t.Error("what was sent before is still what they see")
	}
	desk.ok(desk.TurnPage(m.id, 1))
	if v := desk.Reader(m.id); v.Page != 2 || !v.Presenting.Unsent {
		t.Errorf("turned without the server: page %d, %+v", v.Page, v.Presenting)
	}
	r.Start()
	desk.until("sent", func() bool { return !desk.Reader(m.id).Presenting.Unsent })
}
