package chairscreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/meeting"
)

// viewWithConclusion returns a sitting whose running item has a conclusion that awaits approval.
func viewWithConclusion() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.CanApproveConclusion = true
	v.Items[1].Conclusion = agenda.Conclusion{Revision: 3, AuthorName: "Đỗ Thị Lan", At: time.Date(2026, 11, 23, 9, 10, 0, 0, time.Local),
		Text: "Thống nhất trình Hội đồng nhân dân dự toán ngân sách năm 2027.\nGiao Sở Tài chính hoàn thiện hồ sơ trước ngày 10/12/2026."}
	return v
}

// The chair approves exactly the revision of the conclusion that is on screen.
func TestShowConclusionOnProjectorAndApproveIt(t *testing.T) {
	r := &fakeConsoleServices{view: viewWithConclusion()}
	read := meeting.ItemID("")
	s, c := showConsole(t, r, Options{OnOpenConclusion: func(i meeting.ItemID) { read = i }}, theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
	pressButton(t, c, i18n.T("conclusion.show"))
	pressButton(t, c, i18n.T("conclusion.approve"))
	pressButton(t, c, i18n.T("conclusion.read"))
	if want := devicetest.Calls(meeting.SetProjectorView{Show: meeting.ProjectorConclusion}, meeting.ApproveConclusion{Item: "i2", Number: 3}); !slices.Equal(r.recordedCommands, want) || read != "i2" {
		t.Errorf("%q, read %q", r.recordedCommands, read)
	}
	r.view.ProjectorMode = meeting.ProjectorConclusion
	s.Refresh()
	r.recordedCommands = nil
	pressButton(t, c, i18n.T("conclusion.hide"))
	if want := devicetest.Calls(meeting.SetProjectorView{Show: meeting.ProjectorAuto}); !slices.Equal(r.recordedCommands, want) {
		t.Errorf("%q", r.recordedCommands)
	}
}
