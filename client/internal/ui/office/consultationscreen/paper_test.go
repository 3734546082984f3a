package consultationscreen_test

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func TestSecretaryEntersTheLeadersApproval(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.SubmitConsultation(pollID, pollTitle)
		w := open(r, apptest.Secretary)
		w.Tap(i18n.T("entry.approve_on_paper"))
		w.Tap(i18n.T("consultation.enter_and_send"))
		apptest.ExpectEqual(r, "the stage", r.StateOf(pollID).ConsultationStage(), meeting.StageOpen)

		open(r, apptest.Member).ExpectText("duyệt trên giấy ngày 23/11/2026")
	})
}

func TestSecretaryEntersAPaperAnswerAndAnswersTheObjection(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		sendPoll(r)
		w := open(r, apptest.Secretary)
		w.Tap(r.StateOf(pollID).People[apptest.Member].Name)
		w.Tap(i18n.T("consultation.enter_answer"))
		choose(w, 0, agree)
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("consultation.choose", 2))
		choose(w, 1, disagree)
		w.CheckCurrentLayout("paper-answer")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("consultation.entered"))

		w = open(r, apptest.Member)
		w.ExpectText(i18n.T("consultation.answer_entered", "08:00, 23/11/2026"))
		w.Go(route.Entries{Meeting: pollID})
		w.ExpectText(i18n.T("entry.fact_answer", "23/11/2026"), "Không đồng ý")
		w.Tap(i18n.T("entry.object"))
		w.Fill(i18n.T("entry.objection"), "Tôi đồng ý cả hai")
		w.Tap(i18n.T("common.send"))

		w = r.Open(apptest.Secretary)
		w.Tap(i18n.Join(": ", i18n.T("inbox.answer_objection"), pollTitle))
		w.ExpectText("Tôi đồng ý cả hai")
		w.Tap(i18n.T("entry.reply"))
		w.Fill(i18n.T("entry.reply_label"), "Đã nhập đúng theo phiếu")
		w.Tap(i18n.T("common.send"))
		w.ExpectNoText("Tôi đồng ý cả hai")

		r.DoIn(pollID, apptest.ViceChair, agreeToAll)
		r.DoIn(pollID, apptest.Secretary, meeting.CloseConsultation{})
		text := apptest.Fetch(r, apptest.Secretary, protocol.GetOfficialText.At(pollID, string(official.OpinionSummary)))
		if !strings.Contains(fmt.Sprint(text), "Số phiếu giấy do thư ký nhập: 1") {
			r.T.Errorf("the summary does not mention the paper: %v", text)
		}
	})
}
