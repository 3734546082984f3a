package readerscreen_test

import (
	"math"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func presentedPage(w *apptest.Window) meeting.PageRef {
	return agenda.PresentedPosition(w.State()).Place
}

func TestMemberReadsAloneAndReturnsToThePresenter(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.PressKey(fyne.KeyRight)
		expectPage(w, 7)
		w.Tap(i18n.T("reader.previous"))
		expectPage(w, 6)
		w.PressKey(fyne.KeyHome)
		expectPage(w, 1)

		tapPage(w, 300, 100) // it may come from a resting hand
		w.ExpectText(i18n.T("reader.page_short", 1, 8))

		w.Tap(i18n.T("reader.back_to_presenter", 6))
		expectPage(w, 6)

		setHoldFollowers(w, true)
		w.ExpectText(i18n.T("presenter.together"))
		w.Tap(i18n.T("reader.next"))
		w.ExpectText(i18n.Refusal("reading_ahead_forbidden"))
		expectPage(w, 6)

		w.PressKey(fyne.KeyEscape)
		if isReading(w) {
			w.T.Error("Escape does not leave the reader")
		}
	})
}

func TestRecallIsAnnouncedOnceAndReturningClosesAPanel(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		recalled := i18n.T("presenter.recalled", 6)
		turnTo(w, 4)
		w.Do(apptest.Chair, meeting.RecallFollowers{Item: budgetItem})
		w.ExpectText(recalled)
		expectPage(w, 6)

		reopen(w)
		w.ExpectNoText(recalled)

		turnTo(w, 4)
		w.TapInMenu(i18n.T("reader.display"))
		w.Tap(i18n.T("reader.back_to_presenter", 6))
		if !showsPage(w) {
			w.T.Error("the panel hides the presented page")
		}
	}, apptest.Size(390, 800))
}

func TestRequestToPresentIsConfirmedAndStaysVisible(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.TapInMenu(i18n.T("reader.presenting"))
		w.ExpectText(i18n.T("presenter.is", "Lê Thu Hà"))

		w.Tap(i18n.T("presenter.ask"))
		w.ExpectText(i18n.T("presenter.asked"), i18n.T("presenter.ask_waits"))
		if got := w.State().Contents[budgetItem].PresenterRequests; len(got) != 1 {
			w.T.Errorf("the requests are %v", got)
		}
	})
}

func TestChairPresentsRecallsAndHolds(t *testing.T) {
	run(t, apptest.Chair, func(w *apptest.Window) {
		choose := func(key string) {
			w.T.Helper()
			w.Act(func() { test.Tap(iconButton(w, i18n.T("reader.presenting"))) })
			w.Tap(i18n.T(key))
		}

		choose("presenter.bring_back")
		w.ExpectNoText(i18n.T("presenter.recalled", 6))

		choose("presenter.take")
		choose("presenter.hold")
		w.Act(func() { test.Tap(iconButton(w, i18n.T("reader.presenting"))) })
		w.CheckCurrentLayout("reader-hold")
		w.Back()
		if c := w.State().Contents[budgetItem]; c.RecallCount != 1 || c.Presenter != apptest.Chair || !c.FollowersHeld {
			w.T.Errorf("%d recalls, presenter %q, followers held: %t", c.RecallCount, c.Presenter, c.FollowersHeld)
		}

		w.OpenDocument(apptest.MeetingID, apptest.Annex)
		choose("presenter.present_page")
		if got := presentedPage(w); got.Document != apptest.Annex {
			w.T.Errorf("%+v is presented", got)
		}
	})
}

func TestConsoleMovesToANewItemAfterTheStroke(t *testing.T) {
	run(t, apptest.Chair, func(w *apptest.Window) {
		turnTo(w, 4)
		w.Back()
		w.Go(readerPage)
		expectPage(w, 4) // the item began before the reader opened

		sendPenEvent(w, pointer.Down, 100, 100)
		w.Do(apptest.Chair, meeting.SetItemState{Item: apptest.ReportItem, To: meeting.Running, Previous: meeting.Done})
		expectTitle(w, apptest.ProposalTitle)

		sendPenEvent(w, pointer.Up, 200, 100)
		w.Wait(2 * apptest.ActionTime)
		expectTitle(w, apptest.ReviewTitle)
	})
}

func TestLastPageLeadsToTheNextDocumentUnlessItIsTurnedForAll(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		turnTo(w, 8)
		w.Tap(i18n.T("reader.next"))
		expectTitle(w, apptest.AnnexTitle)
		expectPage(w, 1)

		w = openReader(w.Room, apptest.Reporter)
		turnTo(w, 8)
		w.Tap(i18n.T("reader.next"))
		if got := presentedPage(w); got != apptest.ProposalPage(1, 8).Place {
			w.T.Errorf("%+v is presented", got)
		}
	})
}

// A marker shows the presenter which part of the page is on the projector.
func TestPresenterTapMovesTheProjectedPart(t *testing.T) {
	run(t, apptest.Reporter, func(w *apptest.Window) {
		follower := joinWithoutWindow(w.Room, apptest.Member)
		expectPart := func(top float64) {
			w.T.Helper()
			part := follower.Reader.View(apptest.MeetingID).Viewport
			if part == nil || math.Abs(part.Top-top) > 0.01 || part.Height != reader.ProjectorViewportHeight {
				w.T.Errorf("the room sees %+v, want it from %v", part, top)
			}
		}
		expectMarker := func(top float32) {
			w.T.Helper()
			all := marks(w, projectedPartColour)
			if len(all) != 1 {
				w.T.Fatalf("%d markers", len(all))
			}
			if _, y := pageView(w).ToPageCoordinates(all[0].Position()); math.Abs(float64(y/842-top)) > 0.01 {
				w.T.Errorf("the marker begins at %v points, want %v of the height", y, top)
			}
		}

		w.Tap(i18n.T("reader.next"))
		w.ExpectText(i18n.T("presenter.wall_help"))
		tapPage(w, 300, 0.3*842)
		expectPart(0)
		expectMarker(0)

		tapPage(w, 300, 0.8*842)
		expectPart(0.65)
		expectMarker(0.65)

		// The reader sends its part once for each page, and again when it changes.
		w.Act(func() { w.Controller.Reader.ShareViewport(apptest.MeetingID, 0.2, reader.ProjectorViewportHeight) })
		w.Act(w.Shell.Redraw)
		expectPart(0.2)
		w.Type("w")
		expectPart(0.65)

		w.Do(apptest.Chair, meeting.GivePresenter{Item: budgetItem, To: apptest.ViceChair})
		tapPage(w, 300, 0.1*842)
		w.Type("w")
		if part := follower.Reader.View(apptest.MeetingID).Viewport; part != nil && part.Top < 0.6 {
			w.T.Errorf("a follower has moved the projected part to %+v", part)
		}
		if len(marks(w, projectedPartColour)) > 0 {
			w.T.Error("a follower has a marker")
		}
	}, apptest.Portrait)
}

func TestFollowerScrollsWithThePresenterUntilScrollingByHand(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		jump := i18n.T("reader.presenter_part")
		presenter := joinWithoutWindow(w.Room, apptest.Reporter)
		share := func(top float64) { w.Act(func() { presenter.Reader.ShareViewport(apptest.MeetingID, top, 0.2) }) }
		scrollToTop := func() { w.Act(func() { pageView(w).Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, 2000)}) }) }
		expectFollowing := func() {
			w.T.Helper()
			share(0.4)
			w.ExpectNoText(jump)
			if y := pageView(w).VisibleRect().Y; y < 300 || y > 370 {
				w.T.Errorf("the page begins at %.0f of 842 points, want about 337", y)
			}
		}
		expectFollowing()

		scrollToTop()
		before := pageView(w).VisibleRect()
		share(0.7)
		if now := pageView(w).VisibleRect(); now != before {
			w.T.Errorf("the page has moved from %v to %v", before, now)
		}
		expectSnapshot(w, "reader-part-vi")

		w.PresentProposal(1, 7)
		expectFollowing()

		scrollToTop()
		share(0.7)
		w.Act(func() { pageView(w).ZoomBy(1.5) })
		zoom := pageView(w).Zoom()
		w.Tap(jump)
		w.ExpectNoText(jump)
		if pageView(w).Zoom() != zoom || pageView(w).VisibleRect().Y < 400 {
			w.T.Errorf("at %v, zoom %v", pageView(w).VisibleRect(), pageView(w).Zoom())
		}
	})
}

func TestEndOfTheMeetingIsShownWithAndWithoutAPage(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Do(apptest.Chair, meeting.Close{})
		w.ExpectText(i18n.T("projector.closed"))
		expectPage(w, 6)

		w = w.Open(apptest.ViceChair)
		open := func() {
			w.Go(route.Meeting{ID: apptest.MeetingID})
			w.Go(readerPage)
		}
		open()
		w.ExpectText(i18n.T("projector.closed"))
		w.ExpectNoText(i18n.T("projector.no_page"), "0/0")

		w.Tap(i18n.T("agenda.title"))
		if isReading(w) {
			w.T.Error("the button for the agenda does not leave the reader")
		}

		w.CheckLayouts("reader-ended", open)
	})
}

func TestCheckInIsOfferedWhenAnItemStarts(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		offer := i18n.T("attendance.not_yet_me")
		startNewItem(w.Room)
		w.ExpectNoText(offer)

		w.Do(apptest.Chair, meeting.EndSitting{})
		w.Do(apptest.Chair, meeting.OpenSitting{})
		w.ExpectText(offer)

		w.TakeEvents()
		w.Tap(i18n.T("attendance.i_am_here"))
		m := w.Controller.Agenda.Meeting(apptest.MeetingID)
		if m.SittingCount != 2 || m.CheckIn.Presence != attendance.Present || len(w.TakeEvents()) == 0 {
			w.T.Errorf("in sitting %d the presence is %q", m.SittingCount, m.CheckIn.Presence)
		}
	}, apptest.Phone)
}

func TestFloorOfTheSittingIsOfferedInADocumentOfAnotherMeeting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 6)
		hash := r.Upload(apptest.Secretary, "plan.pdf", servertest.PDFAbout("quy").Bytes())
		starts := apptest.StartTime.AddDate(0, 0, 7).UTC()
		r.DoIn("later", apptest.Secretary,
			meeting.Create{Description: meeting.Description{Title: "Phiên họp sau", Starts: starts, Ends: starts.Add(time.Hour)}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Chair, Roles: []meeting.Role{meeting.Chair}}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Member, Member: true}},
			meeting.AddItem{ID: "item", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Quy hoạch"}},
			meeting.AttachDocument{Item: "item", Document: "plan", Title: "Quy hoạch chung", Hash: hash, Name: "plan.pdf"},
			meeting.Publish{},
		)

		w := r.Open(apptest.Member)
		w.Go(route.Meeting{ID: "later"})
		w.OpenDocument("later", "plan")
		w.Tap(i18n.T("floor.ask_short"))
		if got := r.State().Contents[budgetItem].Floor.Requests; len(got) != 1 {
			r.T.Errorf("the requests to speak are %v, and the window shows %q", got, w.Texts())
		}
	})
}
