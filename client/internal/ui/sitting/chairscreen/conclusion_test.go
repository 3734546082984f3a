package chairscreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// viewWithConclusion returns a sitting whose running item has a conclusion that awaits approval.
func viewWithConclusion() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.DraftConclusions = []meeting.ItemID{"i1", "i2"}
	v.Stage = chair.StageConclusion
	v.Alternative = v.NextStep
	v.NextStep = chair.Step{Kind: chair.StepReviewConclusion, LabelTranslationKey: "chair.review", Item: "i2", Enabled: true}

	v.Items[1].Conclusion = agenda.Conclusion{
		Revision:   3,
		AuthorName: "Đỗ Thị Lan",
		At:         time.Date(2026, 11, 23, 9, 10, 0, 0, time.Local),
		Text:       "Thống nhất trình Hội đồng nhân dân dự toán ngân sách năm 2027.\nGiao Sở Tài chính hoàn thiện hồ sơ trước ngày 10/12/2026.",
	}

	return v
}

func TestDraftConclusionsCanBeOpenedOrSkipped(t *testing.T) {
	runWithConsole(t, viewWithConclusion(), func(t *testing.T, r *fakeConsoleServices, _ *Screen, c fyne.Canvas) {
		for _, label := range []string{
			i18n.T("chair.review"),
			i18n.T("chair.drafts_count", 2),
			briefItemName(r.view.Items[0]),
			i18n.T("chair.next_short"),
		} {
			pressButton(t, c, label)
		}

		if !slices.Equal(r.recordedCommands, []string{"conclusion i2", "conclusion i1", "do next i3"}) {
			t.Errorf("%q", r.recordedCommands)
		}
	})
}
