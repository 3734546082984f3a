package officialscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func fakeWithFactsToCorrect() *screentest.Fake {
	f := fakeWithMinutesText()
	at := func(day, hour, minute int) time.Time {
		return time.Date(2026, 11, day, hour, minute, 30, 0, time.Local)
	}

	f.CorrectionsView = minutes.CorrectionsView{
		Status: f.MeetingView.Status,
		Sittings: []minutes.Sitting{
			{Number: 1, Started: at(24, 22, 0), Ended: at(25, 0, 30)},
			{Number: 2, Started: at(26, 8, 0), Ended: at(26, 11, 0)},
		},
		Attendees: []minutes.Attendee{
			{
				PersonRow: device.PersonRow{ID: "ngan", Name: "Lưu Thị Hoài Ngân", Position: "Phó Chủ tịch"},
				Stay:      attendance.Stay{As: attendance.Present, Spans: []attendance.Span{{From: at(24, 22, 17)}}},
			},
			{
				PersonRow:  device.PersonRow{ID: "binh", Name: "Lê Quốc Bình", Position: "Giám đốc Sở Tài chính"},
				Stay:       attendance.Stay{As: attendance.Absent},
				Excuse:     "Đi công tác",
				Correction: minutes.Correction{ByName: "Trần Thu Vân", Reason: "Điểm danh nhầm", At: at(27, 8, 0)},
			},
		},
		Notes: []minutes.SpokenNote{
			{
				NoteRow: minutes.NoteRow{
					ID:         "n1",
					Item:       "i1",
					ItemNumber: "1",
					At:         at(24, 22, 40),
					Speaker:    "Lưu Thị Hoài Ngân",
					Text:       "Đề nghị bổ sung số liệu",
				},
				SpeakerID: "ngan",
			},
		},
	}

	return f
}

func openCorrections(s *screentest.Harness) {
	openReports(s)
	choose(s, "correct.title")
}

func openAttendanceForm(s *screentest.Harness) {
	openCorrections(s)
	s.Tap("Lưu Thị Hoài Ngân")
}

func chooseOption(s *screentest.Harness, index int) {
	screentest.FindAll[*input.Choice](s)[0].Parts()[index].(fyne.Tappable).Tapped(nil)
}

func openSpeakerForm(s *screentest.Harness) {
	openCorrections(s)
	chooseOption(s, 1)
	s.Tap("Đề nghị bổ sung số liệu")
}

func fillField(s *screentest.Harness, labelKey, text string) {
	for _, f := range screentest.FindAll[*input.TextField](s) {
		if f.Label() == i18n.T(labelKey) {
			f.SetText(text)
		}
	}
}

func TestCorrectAttendanceFromEditor(t *testing.T) {
	f := fakeWithFactsToCorrect()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openAttendanceForm(s)
	f.RecordedCommands = nil
	f.CommandErr = &meeting.Refusal{Code: meeting.PersonVoted}
	chooseOption(s, 2)
	fillField(s, "correct.excuse", "Ốm")
	fillField(s, "correct.reason", "Nhầm")
	s.Tap(i18n.T("correct.save"))
	if !s.ShowsText(i18n.Refusal("person_voted")) {
		t.Error("the refusal is not shown")
	}

	f.CommandErr = nil
	chooseOption(s, 0)
	fillField(s, "correct.to", "0:10")
	s.Tap(i18n.T("correct.save"))
	span := attendance.Span{From: time.Date(2026, 11, 24, 22, 17, 30, 0, time.Local), To: time.Date(2026, 11, 25, 0, 10, 0, 0, time.Local)}
	s.ExpectCommands(meeting.CorrectAttendance{Person: "ngan", Sitting: 1, As: attendance.Absent, Excuse: "Ốm", Reason: "Nhầm"},
		meeting.CorrectAttendance{Person: "ngan", Sitting: 1, As: attendance.Present, Spans: []attendance.Span{span}, Reason: "Nhầm"})

	f.OfficialText = fakeWithMinutesText().OfficialText
	f.OfficialText.Passages[3].Text = "Sau đính chính"
	s.Pop()
	s.RunQueuedWork()
	if !s.ShowsText("Sau đính chính") {
		t.Error("the editor did not fetch the corrected text")
	}
}

func TestCorrectSpeakerFromEditor(t *testing.T) {
	f := fakeWithFactsToCorrect()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openSpeakerForm(s)
	f.RecordedCommands = nil
	fillField(s, "correct.reason", "Nhầm")
	s.Choose(i18n.T("correct.speakers"), "Lê Quốc Bình")
	s.Tap(i18n.T("correct.save"))
	s.ExpectCommands(meeting.CorrectSpeaker{Item: "i1", Note: "n1", Speaker: "binh", Reason: "Nhầm"})
}
