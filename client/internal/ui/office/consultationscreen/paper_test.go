package consultationscreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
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
