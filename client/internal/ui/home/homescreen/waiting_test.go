package homescreen_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

const phone = "0900\u00a0000\u00a0127"

const lateTask = "Lấy ý kiến các hộ kinh doanh về phương án di dời chợ trung tâm"

// awaitLateWork makes the reporter late with documents, and the member with a task. Only the reporter has an e-mail address.
func awaitLateWork(r *apptest.Room) {
	r.PublishMeeting()
	for who, c := range map[roster.PersonID]roster.Contact{
		apptest.Reporter: {Mail: "reporter@hailam.gov.vn", Phone: "0900000114"},
		apptest.Member:   {Phone: "0900000127"},
	} {
		r.Must(r.Services().Mail.SetContact(r.T.Context(), who, c))
	}

	r.Do(apptest.Secretary, meeting.RequestSubmission{Item: apptest.BudgetItem, From: apptest.Reporter, Due: "2026-11-19"})
	r.DoTask(apptest.Chair, task.Assign{
		Ref:         task.Ref{Task: "late"},
		Description: lateTask,
		Due:         "2026-11-20",
		Assignee:    task.Party{Person: apptest.Member},
		Source:      task.Source{Meeting: apptest.MeetingID},
	})
	r.DeliverNotices()
	r.Wait(2 * time.Minute)
}

func TestSecretaryRemindsAllWhoAreLateWithOneClick(t *testing.T) { // [Z24] [Z25]
	apptest.Run(t, func(r *apptest.Room) {
		awaitLateWork(r)
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.ExpectRow("Nhiệm vụ: "+lateTask, "Phạm Văn Bình", "Trễ 3 ngày", i18n.T("waiting.not_reachable"), phone)
		w.ExpectNoText(i18n.T("inbox.none"))

		w.Tap(i18n.N("waiting.remind_late", 2))
		r.Wait(5 * time.Second)
		w.ExpectText(i18n.T("waiting.outcome", 1, 2), "Phạm Văn Bình ("+phone+")")
		w.ExpectSnapshot("desk-waiting-vi")

		w.Tap(i18n.T("waiting.copy"))
		text := fyne.CurrentApp().Clipboard().Content()
		if !strings.HasPrefix(text, "Kính gửi: Phạm Văn Bình\n") || !strings.Contains(text, lateTask) ||
			strings.Contains(text, "tài liệu") {
			r.T.Errorf("the text to paste is %q", text)
		}

		w.Tap(i18n.T("waiting.called"))
		w.ExpectText(i18n.T("waiting.outcome", 2, 2))
		w.ExpectRow("Nhiệm vụ: "+lateTask, i18n.T("waiting.called")+" 08:02")
	})
}

func TestWaitingFitsEveryDisplay(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		awaitLateWork(r)
		r.Open(apptest.Chair).CheckCurrentLayout("home-waiting")
	})
}

func TestReminderIsSeenOnlyOnceItIsOpened(t *testing.T) { // [Z26]
	apptest.Run(t, func(r *apptest.Room) {
		awaitLateWork(r)
		row := func() protocol.WaitingRow { return apptest.Fetch(r, apptest.Chair, protocol.ListWaiting.At()).Rows[0] }
		w := r.Open(apptest.Member)
		request := protocol.ContactRequest{ID: "r", Debtors: []protocol.Debtor{row().Debtor()}}
		apptest.Fetch(r, apptest.Chair, protocol.SendReminders.With(request))
		r.Wait(2 * time.Second)
		w.ExpectText(i18n.T("inbox.reminded"), i18n.N("inbox.reminders", 1))
		apptest.ExpectEqual(r, "seen on the home screen", row().Contact.SeenAt.IsZero(), true)

		w.Go(route.Task{ID: "late"})
		w.Back()
		w.ExpectText(lateTask)
		w.ExpectNoText(i18n.T("inbox.reminded"))
		state, _, _ := row().Contact.State()
		apptest.ExpectEqual(r, "the contact", state, protocol.NoticeSeen)
	})
}

func TestSecretaryRecordsAReplyFromHome(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.TickRows("Phạm Văn Bình")
		w.Tap(i18n.T("waiting.record"))
		w.Tap(i18n.T("rsvp.absent"))
		r.Wait(3 * time.Second)

		reply := r.State().RSVPs[apptest.Member]
		if reply.Reply != meeting.Absent || reply.By != apptest.Secretary {
			r.T.Errorf("recorded %+v", reply)
		}
		w.ExpectNoText("Phạm Văn Bình")
	})
}

func TestLinkOfANoticeOpensItsPlace(t *testing.T) { // [Z21]
	apptest.Run(t, func(r *apptest.Room) {
		awaitLateWork(r)
		id := apptest.Fetch(r, apptest.Secretary, protocol.ListWaiting.At()).Rows[0].Obligation.ID()
		w := r.Open(apptest.Reporter, apptest.InBrowser(&apptest.History{Request: "/owed/" + string(id)}))
		w.ExpectText(i18n.T("submission.do"))

		r.Do(apptest.Secretary, meeting.RequestSubmission{Item: apptest.BudgetItem})
		w.Restart(apptest.InBrowser(&apptest.History{Request: "/owed/" + string(id)}))
		w.ExpectText(i18n.T("inbox.no_longer_owed"))
	})
}

func TestRowOfAGroupClaimsOnlyWhatIsTrueOfAll(t *testing.T) { // [Z24]
	apptest.Run(t, func(r *apptest.Room) {
		for _, who := range []roster.PersonID{apptest.Member, apptest.Reporter, apptest.Chair} {
			assign := task.Assign{Ref: task.Ref{Task: task.ID(who)}, Description: "Báo cáo", Assignee: task.Party{Person: who}, Group: "g"}
			r.DoTask(apptest.Secretary, assign)
		}
		r.DoTask(apptest.Chair, task.Submit{Ref: task.Ref{Task: task.ID(apptest.Chair)}, Message: task.Message{Step: "s"}})
		r.DeliverNotices()

		const row = "1/3 đã nộp · Nhiệm vụ: Báo cáo"
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.TickRows(row)
		w.Tap(i18n.T("waiting.called"))
		w.Tap("Phạm Văn Bình")
		w.ExpectRow(row, i18n.T("waiting.partly_reached", 1, 2))
		for _, got := range apptest.Fetch(r, apptest.Secretary, protocol.ListWaiting.At()).Rows {
			apptest.ExpectEqual(r, "the call to "+got.Name, !got.Contact.CalledAt.IsZero(), got.Person == apptest.Member)
		}
	})
}

func TestActionDoesNotIncludeTheRowsOfAnEarlierOne(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.TickRows("Phạm Văn Bình")
		w.Tap(i18n.T("waiting.remind"))
		r.Wait(3 * time.Second)
		w.Tap(i18n.T("common.close"))

		w.TickRows(r.State().People[apptest.Reporter].Name)
		w.ExpectText(i18n.T("waiting.selected", 1))
		w.Tap(i18n.T("waiting.record"))
		w.Tap(i18n.T("rsvp.absent"))
		r.Wait(3 * time.Second)
		apptest.ExpectEqual(r, "replies", len(r.State().RSVPs), 1)
	})
}

func TestOutcomeSaysThatAReminderWasNotSentAgain(t *testing.T) { // [Z25]
	apptest.Run(t, func(r *apptest.Room) {
		awaitLateWork(r)
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		label := i18n.T("waiting.just_reminded", "08:02")
		w.Tap(i18n.N("waiting.remind_late", 2))
		r.Wait(5 * time.Second)
		w.ExpectNoText(label)

		r.Wait(10 * time.Minute)
		w.Tap(i18n.N("waiting.remind_late", 2))
		r.Wait(5 * time.Second)
		w.ExpectText(label)
	})
}

func TestOutcomeDropsWhatIsNoLongerOwed(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		awaitLateWork(r)
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.Tap(i18n.N("waiting.remind_late", 2))
		r.DoTask(apptest.Chair, task.Withdraw{Ref: task.Ref{Task: "late"}, Text: "Không cần nữa"})
		r.Wait(5 * time.Second)
		w.ExpectText(i18n.T("waiting.outcome", 1, 1))
	})
}
