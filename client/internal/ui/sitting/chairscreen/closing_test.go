package chairscreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// viewWithUnfinishedItems returns a sitting with waiting items, a suspended item, and an approved and an unapproved
// conclusion.
func viewWithUnfinishedItems() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.Items[0].Conclusion = agenda.Conclusion{Text: "Thống nhất."}
	v.Items[1].Conclusion = agenda.Conclusion{Text: "Đồng ý.", ApprovedAt: v.Now}
	v.Items[2].State = meeting.Suspended
	v.Items[2].StateTranslationKey = translationKeysByItemState[meeting.Suspended]
	return v
}

func TestCloseMeetingDialogListsUnfinishedItems(t *testing.T) {
	finished := viewOfMeetingInProgress()
	finished.Items = finished.Items[:2]
	inSubItem := viewOfMeetingInProgress()
	inSubItem.Items = inSubItem.Items[:2]
	inSubItem.Items[0].State = meeting.Suspended
	inSubItem.Items[0].SubItemCount = 1
	inSubItem.Items[1].Parent = "i1"
	long := longAgendaView()
	long.Items = long.Items[:7]

	for name, c := range map[string]struct {
		view chair.ConsoleView
		want string
	}{
		"nothing open":        {finished, ""},
		"sub-item is running": {inSubItem, ""},
		"many items":          {long, "Chưa họp:\nCác nội dung 3, 5, 6, 7\n\n"},
		"all kinds": {
			viewWithUnfinishedItems(),
			"Chưa họp:\nNội dung 5\n6. Kết luận phiên họp\n\nĐang tạm dừng:\n3. Tờ trình về việc ban hành Nghị…\n\n" +
				"Kết luận còn là dự thảo:\n1. Báo cáo tình hình kinh tế…\n\n",
		},
	} {
		c.view.NextStep = chair.Step{
			Kind:                chair.StepCloseMeeting,
			LabelTranslationKey: "chair.close_meeting",
			NeedsConfirmation:   true,
			Enabled:             true,
		}

		for button, open := range map[string]func(*Screen){"main button": runNextStep, "more actions": (*Screen).confirmCloseMeeting} {
			t.Run(name+", "+button, func(t *testing.T) {
				runWithConsole(t, c.view, func(t *testing.T, _ *fakeConsoleServices, s *Screen, canvas fyne.Canvas) {
					open(s)
					var texts []string
					for _, text := range findAll[*widget.Text](canvas) {
						texts = append(texts, text.Text())
					}
					if want := c.want + i18n.T("chair.close_help"); !slices.Contains(texts, want) {
						t.Errorf("the dialog shows %q, want %q", texts, want)
					}
				})
			})
		}
	}
}

func TestCloseMeetingDialogListsVotesWithoutAResult(t *testing.T) {
	for _, isUndecided := range []bool{true, false} {
		items := []agenda.ItemRow{{Number: "1", State: meeting.Done, Votes: []agenda.ItemVote{{IsUndecided: isUndecided}}}}
		if help := closeMeetingConfirmation(items, 0).HelpText; strings.Contains(help, i18n.T("chair.close_undecided")) != isUndecided {
			t.Errorf("undecided: %v, help: %s", isUndecided, help)
		}
	}
}
