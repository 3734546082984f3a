package engine_test

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

func TestConsultationEndsAtDeadline(t *testing.T) { // [Y4] [Y8]
	for name, isServerOff := range map[string]bool{"server keeps running": false, "the server was off": true} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				for _, cmd := range []meeting.Command{
					meeting.Create{Description: meeting.Description{Title: "Kế hoạch", Purpose: meeting.ForOpinions}},
					meeting.PlanConsultation{Title: "Kế hoạch", Questions: []string{"Thông qua", "Bố trí kinh phí"}, Workdays: 1},
					meeting.SetParticipant{
						Participant: meeting.Participant{Person: "head", Member: true, Roles: []meeting.Role{meeting.Chair}},
					},
					meeting.SetParticipant{Participant: meeting.Participant{Person: "member", Member: true}},
					meeting.SubmitConsultation{},
				} {
					fx.mustSubmit("desk", "m1", cmd)
				}

				answer := meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{0}}}, Late: true}
				entry := func() protocol.MeetingSummary {
					synctest.Wait()
					return fx.registry.Catalog().List("member", meeting.ForOpinions)[0]
				}
				fx.mustSubmit("head", "m1", meeting.SendConsultation{Submission: 1})
				fx.mustSubmit("head", "m1", answer)
				untilAfterDeadline := time.Until(entry().Ends) + time.Second

				want := protocol.ConsultationStatus{Stage: "closed", Asked: 2, Answered: 1, Questions: 2, Answer: protocol.AnswerLate}
				if isServerOff {
					fx.registry.Close()
					time.Sleep(untilAfterDeadline)
					fx.open()
					want.Answered = 2
					want.Passed = 2
					want.Answer = protocol.AnswerGiven
				} else {
					time.Sleep(untilAfterDeadline)
				}

				fx.mustSubmit("member", "m1", answer)
				time.Sleep(opinionPollGracePeriod + time.Minute)
				if got := entry().Consultation; got != want || len(fx.registry.Catalog().Meetings("member")) > 0 {
					t.Errorf("got %+v, want %+v, and no meeting", got, want)
				}
			})
		})
	}
}
