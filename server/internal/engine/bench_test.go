package engine_test

import (
	"context"
	"fmt"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// openMeetingWithVoters opens the meeting with n additional voters.
func (fx *fixture) openMeetingWithVoters(n int) (people []string) {
	fx.t.Helper()
	fx.openSitting()
	for i := range n {
		who := roster.Person{ID: roster.PersonID(fmt.Sprint("voter", i)), Name: fmt.Sprint("Đại biểu ", i), Position: "Phó Giám đốc Sở"}
		must(fx.t, fx.registry.Roster().Do(context.Background(), ownerActor, roster.SetPerson{Person: who}))
		fx.mustSubmit("desk", "m1", meeting.SetParticipant{Participant: meeting.Participant{Person: who.ID, Member: true}})
		fx.mustSubmit(string(who.ID), "m1", meeting.RecordPresence{As: attendance.Present})
		people = append(people, string(who.ID))
	}

	return people
}

// BenchmarkCommand measures page turns in meetings of increasing size.
func BenchmarkCommand(b *testing.B) {
	for _, n := range []int{10, 1000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			fx := newFixture(b)
			defer func() { fx.registry.Close() }()
			fx.openMeetingWithVoters(n)
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				fx.mustSubmit("head", "m1", showPageCommand(2+i%2))
			}
		})
	}
}

// BenchmarkBallots measures everybody voting at once, with live results and with results hidden until the end.
func BenchmarkBallots(b *testing.B) {
	for _, live := range []bool{true, false} {
		b.Run(map[bool]string{true: "live", false: "after"}[live], func(b *testing.B) {
			fx := newFixture(b)
			defer func() { fx.registry.Close() }()

			people := fx.openMeetingWithVoters(1000)
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				b.StopTimer()
				vote := meeting.VoteID(fmt.Sprint("v", i))
				fx.mustSubmit("head", "m1", meeting.PrepareVote{Item: "i1", Vote: vote, Plan: namedVotePlan(live, true)})
				fx.mustSubmit("head", "m1", meeting.OpenVote{Item: "i1", Vote: vote})
				b.StartTimer()

				var results []<-chan engine.CommandResult
				for _, who := range people {
					results = append(results, fx.send(fx.nextCommandKey(who), "m1", meeting.CastVote{
						Item:   "i1",
						Vote:   vote,
						Ballot: ballot(i),
					}))
				}

				for _, a := range results {
					if r := <-a; r.Code != "" {
						b.Fatal(r)
					}
				}

				b.StopTimer()
				fx.mustSubmit("head", "m1", meeting.CloseVote{Item: "i1", Vote: vote})
				fx.mustSubmit("head", "m1", meeting.AnnounceVote{Item: "i1", Vote: vote})
				fx.mustSubmit("head", "m1", meeting.SetItemState{Item: "i1", To: meeting.Running})
				b.StartTimer()
			}
		})
	}
}
