package agendascreen

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// areaUnderTest returns this package's Area from the application that the test harness runs.
func areaUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

// screenCases returns the screen states that the tests render and compare with golden files.
func screenCases() []screentest.Case {
	toMeeting := func(s *screentest.Harness) {
		s.Pop()
		s.OpenAgenda("m")
	}
	unsaid := agenda.InvitationStatus{CanAnswer: true, Reminded: true}

	gone := agenda.InvitationStatus{
		CanAnswer: true,
		Answer: meeting.RSVP{
			Reply:    meeting.SendsSubstitute,
			Name:     "Phạm Thị Chi",
			Position: "Phó Chánh Văn phòng",
			Reason:   "Đi công tác",
		},
	}

	return []screentest.Case{
		{"agenda-news-vi", screentest.FakeWithNewDocuments, screentest.VietnameseOptions(1), screentest.TabletSize, toMeeting},
		{"agenda-invited-vi", screentest.FakeBeforeMeeting(unsaid), screentest.VietnameseOptions(1), screentest.TabletSize, toMeeting},
		{"agenda-invited-vi-phone", screentest.FakeBeforeMeeting(unsaid), screentest.VietnameseOptions(1), screentest.PhoneSize, toMeeting},
		{"agenda-rescheduled-vi-phone", fakeWithRescheduledMeeting, screentest.VietnameseOptions(1), screentest.PhoneSize, toMeeting},
		{"agenda-cancelled-vi", fakeWithCancelledMeeting, screentest.VietnameseOptions(1), screentest.TabletSize, toMeeting},
		{
			"agenda-answered-en",
			screentest.FakeBeforeMeeting(gone),
			screentest.EnglishOptions(theme.Light),
			screentest.TabletSize,
			toMeeting,
		},
		{
			"answer-absent-vi",
			screentest.FakeBeforeMeeting(unsaid),
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) {
				toMeeting(s)
				areaUnderTest(s).openAbsenceForm("m", meeting.Absent)
			},
		},
		{
			"answer-stand-in-vi-phone",
			screentest.FakeBeforeMeeting(unsaid),
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			func(s *screentest.Harness) {
				toMeeting(s)
				areaUnderTest(s).openAbsenceForm("m", meeting.SendsSubstitute)
			},
		},
		{"answer-vi", fakeWithRescheduledMeeting, screentest.VietnameseOptions(1), screentest.TabletSize, func(s *screentest.Harness) {
			toMeeting(s)
			areaUnderTest(s).OpenInvitationReply("m")
		}},
		{
			"agenda-here-vi-phone",
			func() *screentest.Fake { return screentest.FakeWithAttendance(false) },
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			toMeeting,
		},
		{"agenda-vi", screentest.SignedInFake, screentest.VietnameseOptions(1), screentest.TabletSize, toMeeting},
		{"agenda-en-dark", screentest.SignedInFake, screentest.EnglishOptions(theme.Dark), screentest.TabletSize, toMeeting},
		{"agenda-vi-200", screentest.SignedInFake, screentest.VietnameseOptions(2), screentest.TabletSize, toMeeting},
		{"agenda-offline-vi-phone", func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.MeetingView.Status = agenda.Status{ConnState: session.ConnOffline, PendingCommands: 2, TotalDocuments: 5, CachedDocuments: 5}
			f.MeetingView.CurrentItemHidden = true
			return f
		}, screentest.VietnameseOptions(1), screentest.PhoneSize, toMeeting},
		{
			"item-en",
			screentest.SignedInFake,
			screentest.EnglishOptions(theme.Light),
			screentest.TabletSize,
			func(s *screentest.Harness) { areaUnderTest(s).OpenItem("m", "i2") },
		},
		{"agenda-left-hand-vi", screentest.SignedInFake, screentest.LeftHandOptions(), screentest.TabletSize, toMeeting},
		{"agenda-phone-vi-200", screentest.SignedInFake, screentest.VietnameseOptions(2), screentest.PhoneSize, toMeeting},
		{"agenda-before-vi", func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.MeetingView.Phase = meeting.Published
			f.MeetingView.PhaseTranslationKey = "meetings.published"
			f.MeetingView.Presenting = agenda.PresentationView{}
			f.MeetingView.CurrentItem = ""
			return f
		}, screentest.VietnameseOptions(1), screentest.TabletSize, toMeeting},
		{
			"agenda-contrast-vi-dark",
			screentest.SignedInFake,
			shell.Options{Preferences: shell.Preferences{Mode: theme.Dark, Scale: 1, Contrast: true}},
			screentest.TabletSize,
			toMeeting,
		},
	}
}
