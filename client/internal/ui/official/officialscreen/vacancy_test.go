package officialscreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

func fakeWhoseChairWasRemoved() *screentest.Fake {
	f := fakeAfter(secretaryID, submitted)()
	f.Official.Roster.RemovedPersonIDs = map[meeting.PersonID]bool{chairID: true}
	return f
}

func TestSecretaryChoosesWhoApprovesAfterTheChairWasRemoved(t *testing.T) {
	for name, open := range map[string]func(*screentest.Harness){"list": openReports, "document": openMinutes} {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, fakeWhoseChairWasRemoved(), screentest.VietnameseOptions(1), screentest.TabletSize)
			open(s)
			press(s, "issuing.vacancy_choose")
			s.Tap("Lê Thu Hà")
			press(s, "issuing.vacancy_assign")

			step := s.Fake.Official.State.NextOfficialStep(memberID, minutesRef, screentest.SampleMeetingTime)
			if step != official.StepApprove {
				t.Errorf("the chosen member's step is %q", step)
			}
			if s.ShowsText(i18n.T("issuing.vacancy_choose")) {
				t.Error("the vacancy is still shown")
			}
		})
	}
}

func TestVacancyScreens(t *testing.T) {
	choosePerson := func(s *screentest.Harness) {
		openReports(s)
		press(s, "issuing.vacancy_choose")
	}
	cases := []screentest.Case{
		{"vacancy-banner", fakeWhoseChairWasRemoved, screentest.VietnameseOptions(1), smallDesktop, openMinutes},
		{"vacancy-phone", fakeWhoseChairWasRemoved, screentest.VietnameseOptions(1), screentest.PhoneSize, choosePerson},
	}
	screentest.AssertScreenshots(t, cases)
	screentest.AssertNotClipped(t, cases)
}
