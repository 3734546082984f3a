package readerscreen_test

import (
	"fmt"
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

func toolbar(w *apptest.Window) *widget.Toolbar { return apptest.FindAll[*widget.Toolbar](w)[0] }

// A page turn updates only the page number; any other change rebuilds the bars.
func TestBarsAreReusedOnAPageTurn(t *testing.T) {
	content := documentAbout("thu")
	content.Pages = append(content.Pages, content.Pages[:2]...)

	runOn(t, content, apptest.Member, func(w *apptest.Window) {
		before := toolbar(w)
		for _, page := range []int{7, 1, 9} {
			w.PresentProposal(1, page)
			w.ExpectText(i18n.T("reader.page_short", page, 10))
			if toolbar(w) != before {
				w.T.Errorf("page %d: the toolbar was rebuilt", page)
			}
			if isEnabled := iconButton(w, i18n.T("reader.previous")).Enabled(); isEnabled != (page > 1) {
				w.T.Errorf("page %d: the button for the previous page is enabled: %t", page, isEnabled)
			}
		}

		expectRebuilt := func(text string, change func()) {
			w.T.Helper()
			bottom := toolbar(w)
			top := apptest.FindAll[*widget.BarTitle](w)[0]
			change()
			w.ExpectText(text)
			if toolbar(w) == bottom || apptest.FindAll[*widget.BarTitle](w)[0] == top {
				w.T.Errorf("the bars were not rebuilt for %q", text)
			}
		}

		retitle := meeting.RetitleDocument{Item: budgetItem, Document: apptest.Proposal, Title: "Tên khác"}
		expectRebuilt("10/10", func() { w.PresentProposal(1, 10) })
		expectRebuilt("4/10", func() { turnTo(w, 4) })
		expectRebuilt(i18n.T("reader.back_to_presenter", 3), func() { w.PresentProposal(1, 3) })
		expectRebuilt("Tên khác", func() { w.Do(apptest.Secretary, retitle) })
		expectRebuilt(i18n.T("state.offline_short"), w.Disconnect)
		expectRebuilt("4/10", func() { w.Resize(1024, 768) })
		expectRebuilt("Pen", func() {
			preferences := w.Shell.Preferences()
			preferences.Language = i18n.English
			w.Shell.SetPreferences(preferences)
		})
	})
}

// A page turn keeps the screen's objects, unless the bar of a selection disappears.
func TestPageTurnDoesNotRebuildTheScreen(t *testing.T) {
	uitest.RequireDesktop(t)
	run(t, apptest.Reporter, func(w *apptest.Window) {
		expectKept := func(turn func()) {
			w.T.Helper()
			w.Shell.HideToast()
			before := apptest.FindAll[*fyne.Container](w)
			turn()
			if !slices.Equal(before, apptest.FindAll[*fyne.Container](w)) {
				w.T.Error("a page turn has drawn the screen again")
			}
		}

		selectSentence(w)
		w.ExpectText(i18n.T("reader.copy"))
		turnTo(w, 5)
		w.ExpectNoText(i18n.T("reader.copy"))
		expectKept(func() { w.Tap(i18n.T("reader.previous")) })

		w = openReader(w.Room, apptest.Member)
		expectKept(func() { w.PresentProposal(1, 3) })
		expectPage(w, 3)

		turnTo(w, 4)
		expectKept(func() { w.Tap(i18n.T("reader.next")) })
		expectPage(w, 5)
	})
}

func TestVietnameseToolbarIsNotClipped(t *testing.T) { checkToolbar(t, i18n.Vietnamese) }

func TestEnglishToolbarIsNotClipped(t *testing.T) { checkToolbar(t, i18n.English) }

// checkToolbar checks that the toolbar fits at every width, scale and page count, and that the menu has the search if the toolbar
// lacks it.
func checkToolbar(t *testing.T, language i18n.Language) {
	uitest.SkipUnderRace(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 6)
		pageByCount := map[int]int{9: 1, 77: 11, 1000: 100}
		for count := range pageByCount {
			id := meeting.DocumentID(fmt.Sprint("pages-", count))
			r.AttachToBudgetItem(id, "Báo cáo", servertest.PDF(servertest.TitlePrefixFailingText, count))
			recall := meeting.Handling{Recall: meeting.RecallNow} // so that no page is downloaded
			r.Do(apptest.Secretary, meeting.SetDocumentHandling{Item: budgetItem, Document: id, Handling: recall})
		}

		w := r.Open(apptest.Member)
		for _, scale := range []float32{1, 1.25, 1.5, 2} {
			reopen(w, func(s *apptest.Setup) {
				s.Preferences.Language = language
				s.Preferences.Scale = scale
			})

			for count, page := range pageByCount {
				id := meeting.DocumentID(fmt.Sprint("pages-", count))
				r.Must(w.Controller.Reader.OpenDocument(apptest.MeetingID, budgetItem, id, 0, page))
				r.Wait(apptest.ActionTime)
				w.ExpectText(i18n.T("reader.page_short", page, count))
				checkToolbarAtEachWidth(w, fmt.Sprintf("%.0f %%, page %d of %d", 100*scale, page, count))
			}
		}
	})
}

func checkToolbarAtEachWidth(w *apptest.Window, name string) {
	const step = 20
	hasSearch := func() bool { return iconButton(w, i18n.T("reader.find")) != nil }
	checkMenu := func(width float32) {
		resize(w, fyne.NewSize(width, 900))
		isInToolbar := hasSearch()
		w.Tap(i18n.T("common.more"))
		if w.Shows(i18n.T("reader.search")) == isInToolbar {
			w.T.Errorf("%s, %.0f wide: the search is in both the toolbar and the menu, or in neither", name, width)
		}
		w.Shell.GoBack()
	}

	hadSearch := false
	for width := float32(320); width <= 1400; width += step {
		resize(w, fyne.NewSize(width, 900))
		for _, problem := range uitest.HorizontalOverflows(w.Canvas) {
			w.T.Errorf("%s, %.0f wide: %s", name, width, problem)
		}

		if hasSearch() != hadSearch {
			hadSearch = !hadSearch
			checkMenu(width - step)
			checkMenu(width)
		}
	}
}

// The page has a newer version, and notes on an older one.
func TestAtMost15ControlsAndAlwaysTheFloor(t *testing.T) {
	run(t, apptest.Member, func(w *apptest.Window) {
		check := func(state string) {
			for _, size := range slices.Repeat(uitest.ReferenceSizes, 2) { // each while reading and while writing
				resize(w, size)
				w.Canvas.OnTypedRune()('p')
				w.Shell.HideToast()

				var names []string
				for _, b := range apptest.FindAll[*widget.IconButton](w) {
					names = append(names, b.Name())
				}
				for _, b := range apptest.FindAll[*widget.Button](w) {
					names = append(names, b.Label())
				}

				if len(names)+len(apptest.FindAll[*widget.BarTitle](w)) > 15 || !slices.Contains(names, i18n.T("floor.ask_short")) {
					w.T.Errorf("%s, %v: %q", state, size, names)
				}
			}
		}
		checkWithAndWithoutSharing := func(state string) {
			check(state)
			w.Do(apptest.Chair, meeting.LockLayer{Item: budgetItem, Document: apptest.Proposal, On: true})
			check(state + " with a locked layer")
			w.Do(apptest.Chair, meeting.LockLayer{Item: budgetItem, Document: apptest.Proposal})
		}

		w.Annotate(apptest.ProposalPage(1, 4), newScribble())
		w.Annotate(apptest.ProposalPage(1, 6), newScribble())
		w.Do(apptest.Chair, meeting.OpenInk{Item: budgetItem})
		w.ReplaceProposal(amended("chi"))
		w.PresentProposal(2, 6)
		w.ReplaceProposal(amended("vay"))
		w.ExpectText(i18n.T("reader.open_new"))
		if len(inkOfPage(w).UnmatchedPages) == 0 {
			w.T.Fatal("no notes have stayed on the first version")
		}
		checkWithAndWithoutSharing("following")

		turnTo(w, 4)
		checkWithAndWithoutSharing("alone")

		w.Act(func() { w.Controller.Reader.BackToPresenter(apptest.MeetingID) })
		w.Do(apptest.Chair, meeting.GivePresenter{Item: budgetItem, To: apptest.Member})
		checkWithAndWithoutSharing("presenting")
	})
}
