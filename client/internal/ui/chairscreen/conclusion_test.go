package chairscreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// withConclusion is a sitting whose running item has a conclusion for the chair to approve.
func withConclusion() running.ChairView {
	v := sitting()
	v.CanApprove = true
	v.Items[1].Conclusion = agenda.Conclusion{Number: 3, By: "Đỗ Thị Lan", At: time.Date(2026, 11, 23, 9, 10, 0, 0, time.Local),
		Text: "Thống nhất trình Hội đồng nhân dân dự toán ngân sách năm 2027.\nGiao Sở Tài chính hoàn thiện hồ sơ trước ngày 10/12/2026."}
	return v
}

// One tap shows the conclusion to the room, one approves the very text that is there.
func TestTheConsoleShowsAndApproves(t *testing.T) {
	r := &room{view: withConclusion()}
	read := meeting.ItemID("")
	s, c := show(t, r, Leads{OnConclusion: func(i meeting.ItemID) { read = i }}, theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
	press(t, c, words.T("conclusion.show"))
	press(t, c, words.T("conclusion.approve"))
	press(t, c, words.T("conclusion.read"))
	if want := []string{"wall conclusion", "approve 3 of i2"}; !slices.Equal(r.asked, want) || read != "i2" {
		t.Errorf("%q, read %q", r.asked, read)
	}
	r.view.ProjectorMode = meeting.ProjectorConclusion
	s.Refresh()
	r.asked = nil
	press(t, c, words.T("conclusion.hide"))
	if want := []string{"wall "}; !slices.Equal(r.asked, want) {
		t.Errorf("%q", r.asked)
	}
}
