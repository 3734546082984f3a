package screentest

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// SampleWaiting returns a sitting in which every kind of thing waits for the chair. Each kind has a different count.
func SampleWaiting() agenda.WaitingForChair {
	return agenda.WaitingForChair{
		Meeting:           "m",
		ItemNumber:        "2",
		RequestsToSpeak:   4,
		NextSpeaker:       "Phạm Thị Ngọc Ánh",
		Questions:         3,
		PresenterRequests: 2,
		VoteOpen:          true,
		VotedCount:        12,
		VoterCount:        19,
	}
}

// AssertWaitingIsVisible checks that the canvas shows, without scrolling, the counts of SampleWaiting and of one
// announcement.
func AssertWaitingIsVisible(t *testing.T, c fyne.Canvas) {
	t.Helper()
	for _, e := range uitest.VisibleElements(c) {
		if !strings.HasSuffix(e.Kind, "Bar") || !strings.Contains(e.Text, "12/19") {
			continue
		}
		for _, count := range []string{"4", "3", "2", "1"} {
			if !slices.Contains(strings.Fields(e.Text), count) {
				t.Errorf("%v: the count %s is missing from %q", c.Size(), count, e.Text)
			}
		}
		return
	}

	t.Errorf("%v: what waits for the chair is not visible", c.Size())
}

func (f *Fake) WaitingForChair() agenda.WaitingForChair { return f.ReaderView.Waiting }

func (f *Fake) IsInOtherSitting(string) bool { return f.InOtherSitting }

func (f *Fake) Participants(string) []speakers.Participant { return f.ParticipantRows }

func (f *Fake) InvitedUnits(string) []speakers.InvitedUnit { return f.InvitedUnitRows }

func (f *Fake) Debate(string, meeting.ItemID) speakers.Debate { return f.DebateView }

func (f *Fake) SetTopic(_, topic string) error { return f.recordCommand("topic %s", topic) }
