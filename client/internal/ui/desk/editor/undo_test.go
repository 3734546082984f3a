package editor_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
)

func TestEveryEditOfTheAgendaCanBeUndone(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		agenda := func() []string { return agendaOf(r) }
		apptest.ExpectUndoable(w, agenda, []string{budget, report, personnel, digitalPlan}, func() {
			w.TapInRowMenu(budget, i18n.T("desk.up"))
		})
		apptest.ExpectUndoable(w, agenda, []string{report, budget, digitalPlan, personnel}, func() {
			w.TapInRowMenu(personnel, i18n.T("desk.down"))
		})
		apptest.ExpectUndoable(w, agenda, []string{report, "- " + budget, personnel, digitalPlan}, func() {
			w.TapInRowMenu(budget, i18n.T("desk.inwards"))
		})
		apptest.ExpectUndoable(w, agenda, []string{report, personnel, digitalPlan}, func() {
			w.TapInRowMenu(budget, i18n.T("common.delete"))
			w.Tap(i18n.T("desk.delete_item"))
		})
		apptest.ExpectUndoable(w, agenda, []string{report, budget, personnel, digitalPlan, "Nội dung khác"}, func() {
			w.Tap(i18n.T("desk.add_item_short"))
			w.Fill(i18n.T("desk.item_title"), "Nội dung khác")
			w.Tap(i18n.T("common.add"))
		})

		restricted := func() item { return itemOf(r, apptest.RestrictedItem) }
		opened := restricted()
		opened.Title = "Nhân sự"
		opened.Restricted = false
		apptest.ExpectUndoable(w, restricted, opened, func() {
			editItem(w, personnel)
			w.Fill(i18n.T("desk.item_title"), "Nhân sự")
			w.Tap(i18n.T("desk.restrict"))
			w.Tap(i18n.T("common.done"))
		})

		// A presenter joins the audience, so undo must also remove the wrong person from it.
		presented := restricted()
		presented.Presenter = apptest.Member
		presented.Audience = []meeting.PersonID{apptest.ViceChair, apptest.Member, apptest.Secretary}
		apptest.ExpectUndoable(w, restricted, presented, func() {
			w.PressCell(personnel, presenterColumn)
			w.Tap("Phạm Văn Bình")
		})
	})
}

func TestUndoRedoSequence(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		for _, title := range []string{budget, personnel, digitalPlan} {
			w.TapInRowMenu(title, i18n.T("desk.up"))
		}

		w.Undo()
		w.Undo()
		expectAgenda(r, budget, report, personnel, digitalPlan)
		w.Redo()
		expectAgenda(r, budget, personnel, report, digitalPlan)

		for range 3 { // one more than there are steps
			w.Undo()
		}
		expectAgenda(r, report, budget, personnel, digitalPlan)

		w.TapInRowMenu(digitalPlan, i18n.T("desk.up"))
		w.Redo() // a new step has cleared the steps to redo
		expectAgenda(r, report, budget, digitalPlan, personnel)
	})
}

func TestFooterOffersUndoForAWhileAndReportsARefusal(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		moved := i18n.T("desk.did_move", "3")
		w.TapInRowMenu(personnel, i18n.T("desk.up"))
		w.ExpectText(moved)

		w.Tap(i18n.T("common.undo"))
		expectAgenda(r, report, budget, personnel, digitalPlan)
		w.Tap(i18n.T("common.redo"))
		expectAgenda(r, report, personnel, budget, digitalPlan)

		r.Wait(pane.NoticeDuration)
		w.ExpectNoText(moved)

		r.Do(apptest.Secretary, meeting.RemoveItem{ID: apptest.RestrictedItem})
		w.Undo()
		w.ExpectText(i18n.T("desk.undo_not", moved), i18n.Refusal("not_found"))
	})
}

func TestUndoKeepsLaterChangesOfAColleague(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		editItem(w, digitalPlan)
		w.Fill(i18n.T("desk.item_title"), "Đề án mới")
		w.Fill(i18n.T("desk.item_minutes"), "50")
		w.Tap(i18n.T("common.done"))
		r.Do(apptest.Secretary, changeDigitalPlan("Đề án của người khác", "Sở Y tế", 50))

		w.Undo()
		expectDigitalPlan(r, "Đề án của người khác", "Sở Y tế", 25)
	})
}

// The edits in one form are one undo step.
func TestUndoKeepsAColleaguesChangeBetweenTwoEdits(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		editItem(w, digitalPlan)
		w.Fill(i18n.T("desk.item_title"), "Đề án mới")
		r.Do(apptest.Secretary, changeDigitalPlan("Đề án mới", "Sở Y tế", 25))
		w.Fill(i18n.T("desk.item_minutes"), "50")
		w.Tap(i18n.T("common.done"))

		w.Undo()
		expectDigitalPlan(r, digitalPlan, "Sở Y tế", 25)
		w.Redo()
		expectDigitalPlan(r, "Đề án mới", "Sở Y tế", 50)
	})
}
