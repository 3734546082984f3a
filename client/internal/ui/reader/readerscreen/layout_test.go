package readerscreen_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

var longTitle = strings.TrimSpace(strings.Repeat("Nghị quyết quy định mức chi hỗ trợ chuyển đổi số ", 10))

func setLongTitle(r *apptest.Room) {
	r.Do(apptest.Secretary, meeting.RetitleDocument{Item: budgetItem, Document: apptest.Proposal, Title: longTitle})
}

func TestDisplayChoices(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Annotate(apptest.ProposalPage(1, 6), newScribble())
		w.TapInMenu(i18n.T("reader.display"))
		w.Tap(i18n.T("reader.paper_cream"))
		expectSnapshot(w, "reader-tools-cream-vi")

		w.Tap(i18n.T("reader.paper_night"))
		w.Back()
		expectSnapshot(w, "reader-night-vi")

		w.TapInMenu(i18n.T("reader.display"))
		w.Tap(i18n.T("reader.paper_white"))
		w.Tap(i18n.T("reader.layout_rolling"))
		w.Back()
		w.Act(func() { pageView(w).ScrollTo(700) })
		expectSnapshot(w, "reader-rolling-vi")

		w.PresentProposal(1, 5) // the notes are on the other page
		w.TapInMenu(i18n.T("reader.display"))
		w.Tap(i18n.T("reader.layout_two"))
		w.ExpectText(i18n.T("reader.cover_alone"))
		expectLayoutFits(w)
		w.Back()
		expectSnapshot(w, "reader-two-vi")

		w.TapInMenu(i18n.T("reader.display"))
		w.Tap(i18n.T("reader.layout_one"))
		w.Tap(i18n.T("reader.rotate"))
		w.TapInMenu(i18n.T("reader.presenting"))
		expectSnapshot(w, "reader-turned-vi")
	})
}

func TestLargeTextAndLeftHand(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		turnTo(w, 4)
		expectSnapshot(w, "reader-vi-200")

		reopen(w, leftHand)
		if positionOf(iconButton(w, i18n.T("reader.pen"))).X < positionOf(iconButton(w, i18n.T("reader.next"))).X {
			w.T.Error("the tools have not changed sides")
		}
		expectLayoutFits(w)
	}, apptest.LargeText)
}

// The document has the longest title, and a newer version. The member waits to present, and may not read ahead.
func TestLayouts(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 6)
		setLongTitle(r)
		r.ReplaceProposal(finalDraft())
		r.Do(apptest.Member, meeting.RequestPresenter{Item: budgetItem})
		r.Do(apptest.Chair, meeting.HoldFollowers{Item: budgetItem, On: true})

		w := r.Open(apptest.Reporter)
		check := func(name string, openPanel func()) {
			w.CheckLayouts(name, func() {
				w.LowerResolution()
				w.Go(readerPage)
				w.Shell.HideToast()
				openPanel()
			})
		}
		openTab := func(key string) {
			w.Type("g")
			w.Tap(i18n.T(key))
		}

		// Nobody follows yet. Otherwise the title would take the place of the count of followers when the connection is lost.
		check("reader-presenting", func() { w.TapInMenu(i18n.T("reader.presenting")) })
		check("reader-shared-ink", func() { w.TapInMenu(i18n.T("ink.shared_title")) })

		w = r.Open(apptest.Member)
		r.Must(w.Controller.Reader.ShowPage(apptest.MeetingID, 4))
		r.Must(w.Controller.Reader.ToggleBookmark(apptest.MeetingID, apptest.ProposalPage(1, 4)))
		check("reader", func() {})
		check("reader-pages", func() { openTab("reader.tab_pages") })
		check("reader-outline", func() { openTab("reader.tab_outline") })
		check("reader-bookmarks", func() { openTab("reader.bookmarks") })
		check("reader-display", func() { w.TapInMenu(i18n.T("reader.display")) })
		check("reader-search", func() { search(w, sampleSentence) })
	})
}

func TestPageGetsMostOfTheHeight(t *testing.T) {
	uitest.SkipUnderRace(t)
	apptest.Run(t, func(r *apptest.Room) {
		check := func(w *apptest.Window, state string) {
			for _, language := range []i18n.Language{i18n.English, i18n.Vietnamese} {
				reopen(w, func(s *apptest.Setup) { s.Preferences.Language = language })
				for _, size := range [][2]float32{
					{1024, 768}, {1180, 820}, {1280, 800}, {768, 1024}, {820, 1180}, {800, 1280}, {360, 640}, {390, 844},
				} {
					want := float32(0.85)
					if size[0] < 400 {
						want = 0.75
					}

					resize(w, fyne.NewSize(size[0], size[1]))
					w.Shell.HideToast()
					if got := pageView(w).Size().Height / size[1]; got < want {
						w.T.Errorf("%s, %s, %v: the page gets %.1f %% of the height, want %.0f %%", state, language, size, 100*got, 100*want)
					}
					expectLayoutFits(w)
				}
			}
		}

		r.OpenSittingOn(signedProposal(), 1) // the page on which the signers are shown
		w := r.Open(apptest.Member)
		check(w, "following")

		presenter := r.Open(apptest.Reporter)
		check(presenter, "presenting")
		resize(presenter, fyne.NewSize(1280, 800))
		presenter.ExpectText(i18n.T("presenter.followers", 1, 0))

		reopen(w)
		setLongTitle(r)
		r.PresentProposal(1, 6)
		turnTo(w, 1)
		r.Disconnect()
		check(w, "alone and offline")
	})
}

func TestTapShowsTheWholeTitle(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		setLongTitle(w.Room)
		w.Act(func() { test.Tap(apptest.FindAll[*widget.BarTitle](w)[0]) })
		w.ExpectText(longTitle)
		if !hasDialog(w) {
			w.T.Error("no dialog has opened")
		}
	}, apptest.Phone)
}

// A page that changes its size must be rendered again, which is slow.
func TestPickingUpThePenDoesNotResizeThePageOrHideALostConnection(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Do(apptest.Chair, meeting.OpenInk{Item: budgetItem})
		for _, page := range []int{6, 4} { // following, and alone
			turnTo(w, page)
			for _, size := range []fyne.Size{{Width: 768, Height: 1024}, {Width: 1024, Height: 768}, {Width: 1280, Height: 800}} {
				resize(w, size)
				before := pageView(w).Size()
				w.TapInMenu(i18n.T("ink.rubber"))
				if pageView(w).Size() != before {
					w.T.Errorf("%v: the page changes from %v to %v", size, before, pageView(w).Size())
				}

				w.ExpectText(i18n.T("reader.pen"), i18n.T("reader.eraser"), i18n.T("ink.rubber"), i18n.T("ink.undo"))
				expectLayoutFits(w)
				w.Back()
			}
		}

		w.Type("p")
		w.Disconnect()
		for _, size := range []fyne.Size{{Width: 390, Height: 844}, {Width: 1024, Height: 768}, {Width: 1280, Height: 800}} {
			resize(w, size)
			isInWords := func(e uitest.Element) bool { return e.Text == i18n.T("state.offline_short") }
			if !slices.ContainsFunc(uitest.VisibleElements(w.Canvas), isInWords) {
				w.T.Errorf("%v: the lost connection is not shown in words", size)
			}
		}
	})
}

func TestNoticesLeaveThePageInPlace(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		run(t, apptest.Member, func(w *apptest.Window) {
			view := pageView(w)
			bounds := func() string { return fmt.Sprint(positionOf(view), view.Size(), view.Viewport()) }
			check := func(notice string, show func()) {
				view.ScrollTo(0)
				before := bounds()
				show()
				if bounds() != before {
					w.T.Errorf("%v, %s: the page moves from %s to %s", size, notice, before, bounds())
				}

				view.ScrollTo(842)
				end := positionOf(view).Y + view.ToViewPosition(0, 842).Y
				for _, o := range apptest.FindAll[*widget.Floating](w) {
					if top := positionOf(o).Y; o.Size().Height > 0 && end > top+1 {
						w.T.Errorf("%v, %s: the page ends at %v, under the notice at %v", size, notice, end, top)
					}
				}
			}

			check("offline", w.Disconnect)
			w.Reconnect()

			check("not following", func() { dragPen(w, 100, 100, 200, 100) })
			w.Act(func() { w.Controller.Reader.BackToPresenter(apptest.MeetingID) })

			check("your turn", func() { w.Do(apptest.Chair, meeting.GiveFloor{Item: budgetItem, To: apptest.Member}) })
			w.Do(apptest.Chair, meeting.EndSpeech{Item: budgetItem, Person: apptest.Member})

			check("announcement", func() { w.Do(apptest.Secretary, meeting.Announce{Notice: "n", Text: "Còn 5 phút"}) })
			w.Tap(i18n.T("announcement.read"))

			check("new version", func() { w.ReplaceProposal(finalDraft()) })
		}, apptest.Size(size.Width, size.Height))
	}
}

func TestOtherArrangementsOfPagesAreNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	run(t, apptest.Member, func(w *apptest.Window) {
		w.Annotate(apptest.ProposalPage(1, 6), newScribble())
		w.TapInMenu(i18n.T("reader.display"))
		w.Tap(i18n.T("reader.layout_two"))
		w.CheckCurrentLayout("reader-tools-two")
		w.Back()
		w.CheckCurrentLayout("reader-two")

		w.TapInMenu(i18n.T("reader.display"))
		w.Tap(i18n.T("reader.layout_rolling"))
		w.Back()
		w.CheckCurrentLayout("reader-rolling")

		w.TapInMenu(i18n.T("reader.display"))
		w.Tap(i18n.T("reader.layout_one"))
		w.Tap(i18n.T("reader.rotate"))
		w.TapInMenu(i18n.T("reader.presenting"))
		w.CheckCurrentLayout("reader-turned")

		reopen(w, leftHand)
		turnTo(w, 4)
		w.Type("g")
		w.CheckCurrentLayout("reader-left-hand")
	})
}

func TestNoticesOfAFollowerAreNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	run(t, apptest.Member, func(w *apptest.Window) {
		w.CheckCurrentLayout("reader-following")

		presenter := joinWithoutWindow(w.Room, apptest.Reporter)
		w.Act(func() { pageView(w).Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -10)}) })
		w.Act(func() { presenter.Reader.ShareViewport(apptest.MeetingID, 0.7, 0.2) })
		w.ExpectText(i18n.T("reader.presenter_part"))
		w.CheckCurrentLayout("reader-part")

		w.PresentProposal(1, 7)
		setHoldFollowers(w, true)
		w.ExpectText(i18n.T("presenter.together"))
		w.CheckCurrentLayout("reader-together")
	})
}

// openLongDocument shows the Member the last page but one of a document with the most pages and the longest title.
func openLongDocument(r *apptest.Room) *apptest.Window {
	r.OpenSittingOn(proposal(), 6)
	hash := r.UploadLongDocument(meeting.MaxPages)
	attach := meeting.AttachDocument{Item: budgetItem, Document: "long", Title: apptest.LongestWord, Hash: hash, Name: "long.pdf"}
	r.Do(apptest.Secretary, attach)
	setLongTitle(r)

	w := openReader(r, apptest.Member)
	r.Must(w.Controller.Reader.OpenDocument(apptest.MeetingID, budgetItem, "long", 0, meeting.MaxPages-1))
	r.Wait(2 * apptest.ActionTime)
	expectPage(w, meeting.MaxPages-1)
	return w
}

func TestDocumentWithTheMostPagesIsNotClippedAndItsThumbnailsFollowThePage(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := openLongDocument(r)
		hasThumbnail := func(page string) bool {
			return slices.ContainsFunc(apptest.FindAll[*canvas.Text](w), func(t *canvas.Text) bool { return t.Text == page })
		}

		w.Type("g")
		for _, page := range []int{900, meeting.MaxPages, meeting.MaxPages - 1} {
			turnTo(w, page)
			if !hasThumbnail(fmt.Sprint(page)) {
				r.T.Errorf("the thumbnail of page %d is not in view", page)
			}
		}

		r.Do(apptest.Member, meeting.RequestPresenter{Item: budgetItem})
		r.Disconnect()
		w.CheckCurrentLayout("long-pages")
		w.Type("g")
		w.CheckCurrentLayout("long")

		for _, key := range []string{"reader.presenting", "reader.display"} {
			w.TapInMenu(i18n.T(key))
			w.CheckCurrentLayout("long-" + key)
			w.Back()
		}
		w.Type("/")
		w.CheckCurrentLayout("long-search")
	})
}
