package editor_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func expectField(w *apptest.Window, labelKey, text string) {
	w.T.Helper()
	apptest.ExpectEqual(w.Room, "the field "+labelKey, w.Field(i18n.T(labelKey)).Text(), text)
}

// typeWithoutPause is like Fill, but returns before the form saves itself.
func typeWithoutPause(w *apptest.Window, labelKey, text string) {
	w.T.Helper()
	w.Field(i18n.T(labelKey)).SetText(text)
	w.Wait(0)
}

func TestAddItem(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(i18n.T("desk.add_item_short"))
		w.Fill(i18n.T("desk.item_title"), "  Quy hoạch   vùng ")
		w.Fill(i18n.T("desk.item_unit"), "Sở Y tế")
		w.Fill(i18n.T("desk.item_minutes"), "45 phút")
		w.Tap(i18n.T("common.add"))
		w.ExpectText(i18n.T("desk.minutes_bad", meeting.MaxMinutes))

		w.Fill(i18n.T("desk.item_minutes"), "45")
		w.Choose(i18n.T("desk.item_presenter"), "Lê Thu Hà")
		w.Choose(i18n.T("desk.item_kind"), i18n.T("desk.kind_vote"))
		w.Tap(i18n.T("desk.restrict"))
		w.Tap(i18n.T("desk.audience"))
		w.Tap("Đỗ Khắc Tường")
		w.Tap("Phạm Văn Bình")
		w.Tap("Phạm Văn Bình") // deselects him again
		w.PressKey(fyne.KeyEscape)
		w.Tap(i18n.T("common.add"))

		apptest.ExpectEqual(r, "the new item", itemFromEnd(r, 1), item{
			Title:      "Quy hoạch vùng",
			Unit:       "Sở Y tế",
			Presenter:  apptest.Reporter,
			Kind:       meeting.ItemVote,
			Minutes:    45,
			Restricted: true,
			Audience:   []meeting.PersonID{apptest.Chair, apptest.Reporter, apptest.Secretary},
		})
	})
}

func TestNewItemFormShowsTheAudienceWithoutScrollingAndEscapeClosesIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		w := r.OpenDesk(agendascreen.TabAgenda)
		pages := w.PageCount()
		w.Tap(i18n.T("desk.add_item_short"))

		showsAudience := slices.ContainsFunc(uitest.VisibleElements(w.Canvas), func(e uitest.Element) bool {
			return e.Text == i18n.N("desk.invited_count", 0)
		})
		if !showsAudience {
			r.T.Error("the audience is out of view")
		}

		w.PressKey(fyne.KeyEscape)
		apptest.ExpectEqual(r, "the number of pages", w.PageCount(), pages)
	})
}

func TestKindOfANewItemFollowsItsTitleUntilItIsChosen(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(i18n.T("desk.add_item_short"))
		w.Fill(i18n.T("desk.item_title"), "Phiên chất vấn")
		w.Tap(i18n.T("common.add"))
		apptest.ExpectEqual(r, "the proposed kind", itemFromEnd(r, 1).Kind, meeting.ItemQuestions)

		w.Tap(i18n.T("desk.add_item_short"))
		w.Choose(i18n.T("desk.item_kind"), i18n.T("desk.kind_report"))
		w.Fill(i18n.T("desk.item_title"), "Phiên chất vấn")
		w.Tap(i18n.T("common.add"))
		apptest.ExpectEqual(r, "the chosen kind", itemFromEnd(r, 1).Kind, meeting.ItemReport)
	})
}

func TestEditItemAndItsAudience(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		want := itemOf(r, apptest.BudgetItem)
		w.Tap(budget)
		tapInDetailsMenu(w, "common.edit")
		w.Choose(i18n.T("desk.item_kind"), i18n.T("desk.kind_decide"))
		w.Tap(i18n.T("common.done"))
		want.Kind = meeting.ItemDecide
		apptest.ExpectEqual(r, "the item", itemOf(r, apptest.BudgetItem), want)

		tapInDetailsMenu(w, "common.edit")
		w.Tap(i18n.T("desk.restrict"))
		w.Tap(i18n.T("common.done"))
		want.Restricted = true
		want.Audience = []meeting.PersonID{apptest.Reporter, apptest.Secretary}
		apptest.ExpectEqual(r, "the restricted item", itemOf(r, apptest.BudgetItem), want)
	})
}

func TestSubItemOfARestrictedItemInheritsItsAudience(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.TapInRowMenu(personnel, i18n.T("desk.add_sub_item"))
		w.ExpectText(i18n.T("desk.add_sub_item_to", "3"), i18n.T("desk.below_restricted", "3"))
		w.Fill(i18n.T("desk.item_title"), "Bổ nhiệm")
		w.Tap(i18n.T("common.add"))

		w.ExpectText("3.1")
		expectAgenda(r, report, budget, personnel, "- Bổ nhiệm", digitalPlan)
		apptest.ExpectEqual(r, "the audience", itemFromEnd(r, 2).Audience, itemOf(r, apptest.RestrictedItem).Audience)
	})
}

func TestInvitingGuestsDoesNotLiftAColleaguesRestriction(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Choose(i18n.T("desk.people"), i18n.T("desk.audience_choose"))
		r.Do(apptest.Secretary, meeting.SetAudience{ID: apptest.ReportItem, Restricted: true})
		w.Tap(i18n.T("common.done"))

		w.ExpectText(i18n.Refusal("changed_since_read"))
		if !itemOf(r, apptest.ReportItem).Restricted {
			r.T.Error("the item is open again")
		}
	})
}

// A field is saved when typing pauses or the focus moves. Invalid input is reported when the form is closed.
func TestFieldsAutosave(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		editItem(w, digitalPlan)
		typeWithoutPause(w, "desk.item_title", "Đề án")
		r.Wait(form.AutosaveDelay / 2)
		expectDigitalPlan(r, digitalPlan, "", 25)
		r.Wait(form.AutosaveDelay)
		expectDigitalPlan(r, "Đề án", "", 25)

		typeWithoutPause(w, "desk.item_title", "Đề án 06")
		w.Canvas.Focus(w.Field(i18n.T("desk.item_unit")).Focusable())
		r.Wait(form.AutosaveDelay / 2)
		expectDigitalPlan(r, "Đề án 06", "", 25)

		w.Fill(i18n.T("desk.item_minutes"), "nhiều")
		w.Fill(i18n.T("desk.item_unit"), "Sở Y tế")
		expectDigitalPlan(r, "Đề án 06", "Sở Y tế", 25)

		w.Tap(i18n.T("common.done"))
		w.ExpectText(i18n.T("desk.minutes_bad", meeting.MaxMinutes))
		w.Back()
		w.ExpectText(i18n.T("desk.leave_ask"))
	})
}

// Valid input is saved even if another field is invalid.
func TestBackAndQuittingSavePendingInput(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		editItem(w, digitalPlan)
		w.Tap(i18n.T("common.done"))
		apptest.ExpectEqual(r, "the events of an unchanged form", r.TakeEvents(), nil)

		editItem(w, digitalPlan)
		typeWithoutPause(w, "desk.item_title", "Đề án")
		w.Back()
		w.ExpectNoText(i18n.T("desk.saves_itself"))
		expectDigitalPlan(r, "Đề án", "", 25)

		editItem(w, "Đề án")
		typeWithoutPause(w, "desk.item_title", "Đề án 06")
		typeWithoutPause(w, "desk.item_minutes", "nhiều")
		w.Shell.GoBack()
		r.Wait(form.AutosaveDelay / 2)
		expectDigitalPlan(r, "Đề án 06", "", 25)

		r.Wait(apptest.ActionTime)
		w.Tap(i18n.T("desk.stay"))
		typeWithoutPause(w, "desk.item_minutes", "30")
		w.Restart()
		expectDigitalPlan(r, "Đề án 06", "", 30)
	})
}

// Each of two secretaries sees the other's changes, and neither loses what they typed.
func TestConcurrentItemEdits(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		editItem(w, digitalPlan)
		typeWithoutPause(w, "desk.item_title", "Đề án - dự thảo")
		fromOtherDevice(r, changeDigitalPlan("Đề án khác", "Sở Y tế", 25))
		expectField(w, "desk.item_unit", "Sở Y tế")
		expectField(w, "desk.item_title", "Đề án - dự thảo")

		w.Tap(i18n.T("common.done"))
		expectDigitalPlan(r, "Đề án - dự thảo", "Sở Y tế", 25)
	})
}

func TestNewItemDraftSurvivesRestart(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(i18n.T("desk.add_item_short"))
		w.Fill(i18n.T("desk.item_title"), "Phương án sắp x")
		w.Restart()
		w.GoToTab(agendascreen.TabAgenda)

		w.TapInRowMenu(report, i18n.T("desk.add_sub_item"))
		expectField(w, "desk.item_title", "")
		w.Back()

		w.Tap(i18n.T("desk.add_item_short"))
		expectField(w, "desk.item_title", "Phương án sắp x")
		w.Tap(i18n.T("common.add"))

		w.Tap(i18n.T("desk.add_item_short"))
		expectField(w, "desk.item_title", "")
	})
}

// After a restart, the form restores unsaved and invalid input, unless another user has changed that field meanwhile.
func TestUnsavedInputSurvivesRestart(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		editItem(w, digitalPlan)
		w.Fill(i18n.T("desk.item_title"), "Đề án 06")
		w.Fill(i18n.T("desk.item_minutes"), "một giờ")
		w.Restart()
		r.Do(apptest.Secretary, changeDigitalPlan("Đề án của người khác", "", 25))

		w.GoToTab(agendascreen.TabAgenda)
		editItem(w, "Đề án của người khác")
		expectField(w, "desk.item_title", "Đề án của người khác")
		expectField(w, "desk.item_minutes", "một giờ")

		w.Fill(i18n.T("desk.item_minutes"), "60")
		w.Tap(i18n.T("common.done"))
		w.Undo() // a draft that was left behind would apply again
		editItem(w, "Đề án của người khác")
		expectField(w, "desk.item_minutes", "25")
	})
}
