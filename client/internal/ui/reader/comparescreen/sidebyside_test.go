package comparescreen_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// openSideBySide shows the presented page 6 of the proposal, and page 1 of the annex as the active side.
func openSideBySide(r *apptest.Room) *apptest.Window {
	openSittingWithVersions(r, eightTopics)
	w := r.Open(apptest.Member)
	w.Go(route.Reader{Meeting: apptest.MeetingID})
	w.TapInMenu(i18n.T("compare.side_by_side"))
	w.Tap(display.JoinWithDots(display.ItemLabel("2"), apptest.AnnexTitle))
	return w
}

func TestTwoDocumentsTurnSeparatelyAndObeyRestrictions(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSideBySide(r)
		turnSide(w, 1, 3)
		expectPages(w, 6, 3)
		w.ExpectSnapshot("side-by-side")

		r.Do(apptest.Chair, meeting.HoldFollowers{Item: apptest.BudgetItem, On: true})
		turnSide(w, 0, 7)
		expectPages(w, 6, 3)

		for _, size := range []fyne.Size{{Width: 360, Height: 740}, {Width: 1280, Height: 800}} {
			w.Resize(size.Width, size.Height)
			for _, problem := range uitest.LayoutProblems(w.Canvas) {
				r.T.Errorf("%v: %s", size, problem)
			}
		}

		audience := []meeting.PersonID{apptest.Reporter}
		r.Do(apptest.Secretary, meeting.SetAudience{ID: apptest.BudgetItem, Restricted: true, Audience: audience})
		if len(pageViews(w)) > 0 {
			r.T.Error("the pages stay although the user may no longer read them")
		}
	})
}

func TestOneToolbarActsOnThePaneThatWasTouchedLast(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSideBySide(r)
		w.Tap(i18n.T("reader.pen"))

		annex := agenda.Position{Item: apptest.BudgetItem, Place: meeting.PageRef{Document: apptest.Annex, Version: 1, Page: 1}}
		for side, at := range []agenda.Position{apptest.ProposalPage(1, 6), annex} {
			view := pageViews(w)[side]
			w.DragFinger(view, fyne.NewPos(100, 200), fyne.NewPos(200, 200))
			w.Tap(i18n.T("reader.next"))

			strokes := w.Controller.Annotations.InkAt(apptest.MeetingID, at).PrivateStrokeCount()
			if strokes != 1 || view.Page() != at.Place.Page+1 {
				r.T.Errorf("side %d: %d strokes, page %d", side, strokes, view.Page())
			}
		}

		buttonCount := len(apptest.FindAll[*widget.Button](w)) + len(apptest.FindAll[*widget.IconButton](w))
		if count := buttonCount + len(apptest.FindAll[*widget.BarTitle](w)); count > 15 {
			r.T.Errorf("%d controls, want at most 15", count)
		}
		w.ExpectText(i18n.T("floor.ask_short"))
	})
}

// Each side has only half of a wide window.
func TestPanelCoversThePageOfItsSide(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSideBySide(r)
		w.TapInMenu(i18n.T("reader.display"))
		w.ExpectText(i18n.T("reader.layout_one"))
		w.ExpectNoText(i18n.T("reader.layout_two"))
		expectPages(w, 6)
	})
}
