package minutesscreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

func TestSecretaryGivesReasonForChangingApprovedConclusion(t *testing.T) { // [C52]
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.Do(apptest.Chair,
			meeting.OpenSitting{},
			meeting.RecordConclusion{Item: item, Text: "Thống nhất."},
			meeting.ApproveConclusion{Item: item, Number: 1},
		)

		w := r.Open(apptest.Secretary)
		w.Go(conclusionPage)
		tap(w, "conclusion.mend")
		w.Act(func() { conclusionField(w).SetText("Chưa thống nhất.") })
		tap(w, "conclusion.record")
		w.Fill(i18n.T("conclusion.change_reason"), "Ghi nhầm")
		tap(w, "common.save")

		got, _ := r.State().Contents[item].Conclusion()
		if got.Text != "Chưa thống nhất." || got.Reason != "Ghi nhầm" {
			r.T.Errorf("conclusion = %+v", got)
		}
	})
}
