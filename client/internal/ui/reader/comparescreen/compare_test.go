package comparescreen_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const eightTopics = "thu chi vay von dat thue luong quy"

// openSittingWithVersions gives the proposal a version for each list of topics. Page 6 of the last one is presented.
func openSittingWithVersions(r *apptest.Room, versions ...string) {
	r.OpenSittingOn(servertest.PDFAbout(versions[0]), 1)
	for _, topics := range versions[1:] {
		r.ReplaceProposal(servertest.PDFAbout(topics))
	}
	r.PresentProposal(len(versions), 6)
}

// comparison is the route to page 6 of version 3, beside version 2.
var comparison = route.VersionComparison{Meeting: apptest.MeetingID, At: apptest.ProposalPage(3, 6), OldVersion: 2}

func pageViews(w *apptest.Window) []*pageview.PageView { return apptest.FindAll[*pageview.PageView](w) }

// expectPages checks the page on each side; 0 means that the side has none.
func expectPages(w *apptest.Window, pages ...int) {
	w.T.Helper()
	var got []int
	for _, view := range pageViews(w) {
		got = append(got, view.Page())
	}

	isMissing := slices.Contains(pages, 0)
	if isMissing {
		missingSide := slices.Index(pages, 0)
		got = slices.Insert(got, min(missingSide, len(got)), 0)
	}
	if !slices.Equal(got, pages) || w.Shows(i18n.T("compare.no_page")) != isMissing {
		w.T.Errorf("the pages are %v, want %v: %q", got, pages, w.Texts())
	}
}

// turnSide turns the page of one side, as its page view does after a swipe.
func turnSide(w *apptest.Window, side, page int) {
	w.Act(func() { pageViews(w)[side].OnPageTurn(page) })
}

func pressTimes(w *apptest.Window, key fyne.KeyName, count int) {
	for range count {
		w.PressKey(key)
	}
}

func TestPageTurnAndZoomMoveBothVersions(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithVersions(r, eightTopics+" mot", eightTopics+" hai", eightTopics+" ba")
		w := r.Open(apptest.Member)
		w.Go(comparison)
		expectPages(w, 6, 6)

		w.PressKey(fyne.KeyRight)
		expectPages(w, 7, 7)
		w.TapInMenu(i18n.T("compare.shift_back"))
		w.ExpectSnapshot("compare-vi")
		w.TapInMenu(i18n.T("compare.shift_back"))
		expectPages(w, 5, 7)

		turnSide(w, 1, 8)
		expectPages(w, 6, 8)
		turnSide(w, 0, 2)
		expectPages(w, 2, 4)
		turnSide(w, 1, 1)
		expectPages(w, 0, 1)

		w.Tap(i18n.T("common.more"))
		w.ExpectNoText(i18n.T("compare.shift_back")) // to a page that does not exist
		w.Back()

		turnSide(w, 0, 9) // the only page view is now the newer version's
		pressTimes(w, fyne.KeyRight, 3)
		expectPages(w, 9, 0)

		pressTimes(w, fyne.KeyLeft, 2)
		w.TapInMenu(i18n.T("compare.older"))
		w.ExpectText(i18n.T("compare.version", 1, "23/11/2026", 9, 9))
		expectPages(w, 9, 9)

		older := pageViews(w)[0]
		older.ZoomBy(2)
		w.Act(func() { older.OnViewportMoved(older.VisibleRect()) })
		if ratio := older.Zoom() / pageViews(w)[1].Zoom(); ratio < 0.98 || ratio > 1.02 {
			r.T.Errorf("the zooms are %v and %v", older.Zoom(), pageViews(w)[1].Zoom())
		}

		w.Restart(apptest.Phone, apptest.English, apptest.Dark)
		w.Go(comparison)
		w.Tap(i18n.T("compare.version_tiny", 2))
		w.ExpectSnapshot("compare-en-dark-phone")
	})
}

// The newer version has an extra cover page, which changes all page numbers, and lacks page 7.
func TestPagesArePairedByTheirText(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithVersions(r, "thu chi vay von dat thue", eightTopics, "bia thu chi vay von dat thue quy")
		r.Intercept(protocol.GetPositionMap, apptest.ResetConnection)
		w := r.Open(apptest.Member)
		w.Go(comparison)
		expectPages(w, 6, 6) // the pairs are not known yet

		r.Intercept(protocol.GetPositionMap, nil)
		r.Wait(30 * time.Second)
		w.Act(w.Shell.Redraw)
		expectPages(w, 5, 6)
		for _, pair := range [][]int{{6, 7}, {7, 0}, {8, 8}} {
			w.PressKey(fyne.KeyRight)
			expectPages(w, pair...)
		}

		turnSide(w, 0, 1)
		expectPages(w, 1, 2)
		w.PressKey(fyne.KeyLeft)
		expectPages(w, 0, 1)
		w.ExpectSnapshot("compare-cover-vi")

		w.TapInMenu(i18n.T("compare.shift_on"))
		expectPages(w, 1, 1)
		pressTimes(w, fyne.KeyRight, 4)
		expectPages(w, 5, 5)

		w.TapInMenu(i18n.T("compare.older"))
		expectPages(w, 4, 5)
	})
}

func TestDocumentWithOneVersionHasNothingToCompare(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithVersions(r, eightTopics)
		w := r.Open(apptest.Member)
		w.Go(route.VersionComparison{Meeting: apptest.MeetingID, At: apptest.ProposalPage(1, 6)})
		w.PressKey(fyne.KeyRight)
		w.ExpectText(i18n.T("compare.no_page"))

		w.Tap(i18n.T("common.more"))
		w.ExpectNoText(i18n.T("compare.older"), i18n.T("compare.newer"))
	})
}

func TestLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingWithVersions(r, eightTopics+" mot", eightTopics+" hai", eightTopics)
		title := strings.Repeat("ượng", meeting.MaxTitle/4)
		r.Do(apptest.Secretary, meeting.RetitleDocument{Item: apptest.BudgetItem, Document: apptest.Proposal, Title: title})

		w := r.Open(apptest.Member)
		open := func() {
			w.LowerResolution()
			w.Go(comparison)
		}

		w.CheckLayouts("compare", open)
		w.CheckLayouts("compare-older", func() {
			open()
			w.Act(func() { test.Tap(apptest.FindAll[*widget.BarTitle](w)[0]) })
		})
	})
}
