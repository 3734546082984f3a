package attendancescreen_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

func TestRecusalNeedsAReasonAndCanBeWithdrawn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
		plan.Question = "Chọn nhà thầu"
		r.Do(apptest.Secretary, meeting.PrepareVote{Item: apptest.BudgetItem, Vote: "v1", Plan: plan})
		w := r.Open(apptest.Member)
		reason := func() string { return r.State().Contents[apptest.BudgetItem].RecusalReason(apptest.Member) }

		w.TapInMenu(i18n.T("recusal.title"))
		w.Choose(i18n.T("recusal.item"), "2. Dự toán ngân sách nhà nước năm 2027")
		tap(w, "recusal.declare")
		w.ExpectText(i18n.T("recusal.reason_needed", meeting.MaxRecusalReason))

		w.Fill(i18n.T("chair.reason"), "Có góp vốn")
		tap(w, "recusal.declare")
		if reason() != "Có góp vốn" {
			r.T.Errorf("the reason is %q", reason())
		}

		w.CheckLayouts("recusals", func() { w.Go(route.Recusals{Meeting: apptest.MeetingID}) })
		tap(w, "recusal.withdraw")
		if reason() != "" {
			r.T.Error("the recusal was not withdrawn")
		}
	})
}
