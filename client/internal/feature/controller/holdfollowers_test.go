//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// While the presenter forbids reading ahead, a delegate can open the pages before the presented page but not the pages
// after it. The limit does not apply to an offline device.
func TestFollowersCannotReadAheadWhenLimited(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 30)
	secretary.mustSucceed(secretary.Chair.TakePresenterRole(m.id))
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.ShowPage{Item: m.item, PageRef: meeting.PageRef{Document: m.doc, Page: 5}}))
	d := startDevice(t, t.TempDir())
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the presented page", func() bool { return d.Reader.View(m.id).Page == 5 })
	d.mustSucceed(d.Reader.ShowPage(m.id, 20))
	if v := secretary.Reader.View(m.id); !v.CanForbidReadingAhead || v.ReadingAheadForbidden {
		t.Fatalf("the chair sees %+v", v)
	}

	if d.Reader.View(m.id).CanForbidReadingAhead {
		t.Error("a delegate may hold the followers")
	}

	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.HoldFollowers{Item: secretary.currentItem(m.id), On: true}))
	d.waitFor("back at the presented page", func() bool {
		v := d.Reader.View(m.id)
		return v.ReadingAheadForbidden && v.LastAllowedPage == 5 && v.Page == 5 && v.IsFollowingPresenter && !v.IsAwayFromPresentedPage
	})
	if v := secretary.Reader.View(m.id); v.LastAllowedPage != 0 {
		t.Errorf("the presenter is held at %d", v.LastAllowedPage)
	}

	for _, code := range []string{device.ErrorCode(d.Reader.TurnPage(m.id, 1)), device.ErrorCode(d.Reader.ShowPage(m.id, 30))} {
		if code != "reading_ahead_forbidden" || d.Reader.View(m.id).Page != 5 {
			t.Errorf("ahead: %q, page %d", code, d.Reader.View(m.id).Page)
		}
	}

	d.mustSucceed(d.Reader.ShowPage(m.id, 2))
	d.mustSucceed(d.Reader.OpenDocument(m.id, m.item, m.doc, 0, 28))
	if v := d.Reader.View(m.id); v.Page != 5 {
		t.Errorf("opened at %d", v.Page)
	}

	d.mustSucceed(d.Reader.ShowPage(m.id, 2))
	secretary.mustSucceed(secretary.Reader.ShowPage(m.id, 9))
	secretary.mustSucceed(secretary.Reader.ShowPage(m.id, 7))
	d.waitFor("as far as the presenter was", func() bool { return d.Reader.View(m.id).LastAllowedPage == 9 })
	if v := d.Reader.View(m.id); v.Page != 2 || v.IsFollowingPresenter {
		t.Errorf("the reader who was behind is on page %d", v.Page)
	}

	d.mustSucceed(d.Reader.ShowPage(m.id, 9))

	r.Stop()
	d.waitFor("offline", func() bool { return d.Reader.View(m.id).Status.ConnState == session.ConnOffline })
	d.mustSucceed(d.Reader.ShowPage(m.id, 25))
	if v := d.Reader.View(m.id); v.Page != 25 || v.LastAllowedPage != 0 {
		t.Errorf("without the server at %d, held at %d", v.Page, v.LastAllowedPage)
	}

	r.Start()
	d.waitFor("held again", func() bool {
		v := d.Reader.View(m.id)
		return v.LastAllowedPage == 9 && v.Page == 9
	})
	secretary.waitFor("back", func() bool { return secretary.Reader.View(m.id).Status.ConnState == session.ConnLive })
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.HoldFollowers{Item: secretary.currentItem(m.id)}))
	d.waitFor("free", func() bool {
		v := d.Reader.View(m.id)
		return !v.ReadingAheadForbidden && v.LastAllowedPage == 0
	})
	d.mustSucceed(d.Reader.ShowPage(m.id, 25))
}
