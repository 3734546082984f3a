package documents_test

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// askMember asks the Member for the documents of the fourth item, by a day that has passed.
var askMember = meeting.RequestSubmission{Item: digitalPlanID, From: apptest.Member, Due: "2026-11-18"}

func submit(r *apptest.Room, id secretariat.SubmissionID, name string) {
	r.T.Helper()
	hash := r.Upload(apptest.Member, name, servertest.PDF(name, 3))
	r.Do(apptest.Member, meeting.Submit{Item: digitalPlanID, Submission: id, Hash: hash, Name: name})
}

func TestSubmissionIsReadReturnedAndAccepted(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		r.Do(apptest.Secretary, askMember)
		submit(r, "first", "Tờ trình 11.pdf")
		w.Tap(apptest.NextStep(i18n.T("chair.read")))
		w.Tap(i18n.T("approving.look"))
		apptest.ExpectEqual(r, "the title of the reader", w.Shell.TopView().Title(), "Tờ trình 11.pdf")
		w.Back()

		w.Tap(i18n.T("approving.return"))
		w.Fill(i18n.T("approving.word"), "Thiếu phụ lục 2")
		w.Tap(i18n.T("approving.return"))
		apptest.ExpectEqual(r, "the reason", r.State().Secretariat[digitalPlanID].Submissions[0].ReturnReason, "Thiếu phụ lục 2")

		submit(r, "second", "Tờ trình 12.TTr-STC.pdf")
		w.Tap(i18n.T("approving.accept"))
		document := documentOf(r, digitalPlanID, 0)
		apptest.ExpectEqual(r, "the title", document.Title, "Tờ trình 12.TTr-STC")
		apptest.ExpectEqual(r, "the kind", document.Kind, "Tờ trình")
	})
}

func TestRequestProposesThePresenterOrThePersonWhoWasAsked(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		expectRequest := func(item meeting.ItemID, from meeting.PersonID, due string) {
			r.T.Helper()
			request := r.State().Secretariat[item].SubmissionRequest
			apptest.ExpectEqual(r, "the person", request.From, from)
			apptest.ExpectEqual(r, "the day", request.Due, due)
		}

		w.TapInRowMenu(budgetItem, i18n.T("approving.ask"))
		w.Tap(i18n.T("common.done"))
		expectRequest(apptest.BudgetItem, apptest.Reporter, "2026-11-23")

		w.Tap(digitalPlanItem) // it has no presenter
		w.Tap(i18n.T("approving.ask"))
		w.Choose(i18n.T("approving.who"), "Phạm Văn Bình")
		w.Fill(i18n.T("approving.due"), "18/11/2026")
		w.Tap(i18n.T("common.done"))
		expectRequest(digitalPlanID, apptest.Member, "2026-11-18")
		w.ExpectText(i18n.T("desk.overdue_short"))

		w.TapInRowMenu(digitalPlanItem, i18n.T("approving.ask"))
		w.Tap(i18n.T("common.done"))
		expectRequest(digitalPlanID, apptest.Member, "2026-11-18")
	})
}

func TestReminderSaysWhetherItReachedTheSubmitter(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		r.SetAddresses()
		r.Do(apptest.Secretary, askMember)

		w := openAgenda(r)
		w.Tap(digitalPlanItem)
		r.Stall()
		w.Tap(i18n.T("approving.remind"))
		submit(r, "first", "Tờ trình.pdf") // so the server sends no reminder
		r.Reconnect()
		w.ExpectNoText(i18n.T("waiting.outcome", 1, 1))

		r.Do(apptest.Member, meeting.WithdrawSubmission{Item: digitalPlanID, Submission: "first"})
		w.Tap(i18n.T("approving.remind"))
		r.Wait(5 * time.Second)
		w.ExpectText(i18n.T("waiting.outcome", 1, 1))
	})
}
