//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// Devices that follow the presenter show the old document version until the presenter switches to the new version. They
// then show the part of the page that the presenter sees.
func TestPresenterSwitchesToNewVersion(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	reader := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 6)
	reader.signIn(r, servertest.Delegate, false)
	reader.Device.OpenMeeting(m.id)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{Item: m.item, PageRef: meeting.PageRef{Document: m.doc, Page: 5}}))
	secretary.MeetingAdmin.ReplaceFile(m.id, m.item, m.doc, samplePDF("Báo cáo mới", 4))
	reader.waitFor("the old one, which is replaced", func() bool {
		v := reader.Reader.View(m.id)
		return v.Page == 5 && v.HasNewerVersion && v.Presenting.HasNewerVersion
	})
	if err := reader.Reader.PresentLatestVersion(m.id); err == nil {
		t.Error("a non-presenter presented a page")
	}

	secretary.waitFor("replaced", func() bool { return secretary.Reader.View(m.id).HasNewerVersion })
	secretary.mustSucceed(secretary.Reader.OpenDocument(m.id, m.item, m.doc, 0, 2))
	if v := secretary.Reader.View(m.id); v.CanTurnPageForAll || !v.Presenting.HasNewerVersion || v.Presenting.Position.Place.Page != 5 {
		t.Errorf("the presenter reads the new version without presenting it: %+v", v.Presenting)
	}

	secretary.Reader.BackToPresenter(m.id)
	secretary.mustSucceed(secretary.Reader.PresentLatestVersion(m.id))
	reader.waitFor("the part of the new one", func() bool {
		secretary.Reader.ShareViewport(m.id, 0.25, 0.5) // resend as if scrolling; a viewport that arrives before the page turn is dropped
		v := reader.Reader.View(m.id)
		return v.Position.Place.Version == 2 && !v.HasNewerVersion && v.Viewport != nil && v.Viewport.Top == 0.25
	})
}

func TestUnsentPageTurnIsFlagged(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 3)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{Item: m.item, PageRef: meeting.PageRef{Document: m.doc, Page: 1}}))
	secretary.waitFor("presented", func() bool {
		v := secretary.Reader.View(m.id)
		return v.Status.PendingCommands == 0 && v.Page == 1
	})
	r.Stop()
	secretary.waitFor("offline", func() bool { return secretary.Reader.View(m.id).Status.ConnState == session.ConnOffline })
	if secretary.Reader.View(m.id).Presenting.PageTurnUnsent {
		t.Error("the previous state is still shown")
	}

	secretary.mustSucceed(secretary.Reader.TurnPage(m.id, 1))
	if v := secretary.Reader.View(m.id); v.Page != 2 || !v.Presenting.PageTurnUnsent {
		t.Errorf("turned without the server: page %d, %+v", v.Page, v.Presenting)
	}

	r.Start()
	secretary.waitFor("sent", func() bool { return !secretary.Reader.View(m.id).Presenting.PageTurnUnsent })
}

func TestWritingPausesFollowingAndDelaysTheChairsCall(t *testing.T) {
	b := newInkFixture(t)
	d := b.reader
	id := b.meeting.id
	d.Reader.HoldPosition(id, d.Reader.View(id).Position)
	b.secretary.Reader.HoldPosition(id, b.secretary.Reader.View(id).Position) // must not stop the presentation
	b.secretary.mustSucceed(b.secretary.Reader.ShowPage(id, 2))
	b.secretary.mustSucceed(b.secretary.Device.Submit(id, meeting.RecallFollowers{Item: b.meeting.item}))
	d.waitFor("the call", func() bool { return d.Reader.View(id).ReturnToPresenterCount == 1 })
	if v := d.Reader.View(id); v.Page != 1 || !v.IsAwayFromPresentedPage {
		t.Errorf("while writing: page %d, way back offered %t", v.Page, v.IsAwayFromPresentedPage)
	}

	d.Reader.ReleasePosition(id)
	if v := d.Reader.View(id); v.Page != 2 || !v.IsFollowingPresenter {
		t.Errorf("after writing: page %d, following %t", v.Page, v.IsFollowingPresenter)
	}

	d.Reader.HoldPosition(id, d.Reader.View(id).Position)
	d.Reader.ReleasePosition(id)
	b.secretary.mustSucceed(b.secretary.Device.Submit(id, meeting.GivePresenter{Item: b.meeting.item, To: d.Device.SessionView().Me.ID}))
	d.waitFor("the writer presents", func() bool { return d.Reader.View(id).CanTurnPageForAll })
}
