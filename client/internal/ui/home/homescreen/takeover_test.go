package homescreen

import (
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/datefmt"
)

// fakeWithColleagueMeetings returns a fake with two meetings of other secretaries.
func fakeWithColleagueMeetings() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingsToTakeOver = []desk.MeetingToTakeOver{
		{
			ID:                  "x",
			Title:               "Họp chuyên đề về phòng chống thiên tai",
			PhaseTranslationKey: "meetings.draft",
			Starts:              screentest.SampleMeetingTime.AddDate(0, 0, 2),
			SecretaryNames:      []string{"Vũ Thu Hà"},
		},
		{
			ID:                  "y",
			Title:               "Giao ban tuần",
			PhaseTranslationKey: "meetings.published",
			Starts:              screentest.SampleMeetingTime.AddDate(0, 0, 7),
			SecretaryNames:      []string{"Vũ Thu Hà", "Trần Văn Bình"},
		},
	}

	return f
}

func TestTakeoverIsShownToFormerSecretary(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingsView.Upcoming[0].TakenOver = agenda.SecretaryTakeover{Name: "Vũ Thu Hà", At: screentest.SampleMeetingTime}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if !s.ShowsText(i18n.T("takeover.told", "Vũ Thu Hà", datefmt.Date(screentest.SampleMeetingTime))) {
		t.Error("the takeover is not shown")
	}
}

func TestSecretaryTakesOverMeeting(t *testing.T) {
	f := fakeWithColleagueMeetings()
	o := screentest.VietnameseOptions(1)
	s := screentest.New(t, f, o, screentest.TabletSize)
	openTakeover(s)
	s.Tap("Giao ban tuần")
	f.RecordedCommands = nil
	s.TapDialogButton(i18n.T("takeover.yes"))
	s.ExpectCommands("POST /v1/meetings/y/commands TakeOver{}")
	s.RunQueuedWork()
	if s.TopViewTypeName() != "*agendascreen.Page" || !s.HasRecordedCommand("open y") {
		t.Errorf("a takeover opens %T after %q", s.TopView(), f.RecordedCommands)
	}

	s = screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	openMeetings(s)
	if len(screentest.FindAll[*widget.IconButton](s)) > 0 {
		t.Error("the takeover button is shown without candidates")
	}
}
