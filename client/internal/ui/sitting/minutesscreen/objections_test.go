package minutesscreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

func TestSecretaryAnswersObjectionsFromTheInbox(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		r.Do(apptest.Secretary, meeting.GiveRSVP{Person: apptest.Member, Reply: meeting.Absent, Reason: "Đi công tác"})
		r.Do(apptest.Member, meeting.ObjectToEntry{ID: "o1", Fact: secretariat.FactReply, Text: "Tôi vẫn dự họp"})
		row := i18n.Join(": ", i18n.T("inbox.answer_objection"), r.State().Title)
		r.Open(apptest.Chair).ExpectNoText(row)

		w := r.Open(apptest.Secretary)
		w.Tap(row)
		w.ExpectText("Tôi vẫn dự họp")
		w.Tap(i18n.T("entry.reply"))
		w.Fill(i18n.T("entry.reply_label"), "Sẽ sửa lại")
		w.Tap(i18n.T("common.send"))
		w.ExpectText(i18n.T("entry.no_objections"))

		w.Back()
		r.Wait(time.Minute)
		w.ExpectNoText(row)
	})
}
