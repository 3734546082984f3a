package meeting_test

import (
	"fmt"
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// Every template is a valid plan once it has a question and options.
func TestTemplatesAreValidVotePlans(t *testing.T) {
	w := newOpenMeeting(t)
	for _, p := range meeting.VoteTemplates() {
		p.Question = "Câu hỏi"
		if len(p.Poll.Options) == 0 {
			p.Poll.Options = []poll.Option{{Label: "Một"}, {Label: "Hai"}, {Label: "Ba"}}
		}
		if p.Template == meeting.TemplateElection {
			p.Poll.MaxChoices, p.Poll.Rule.Seats = 2, 2
		}

		w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: meeting.VoteID(p.Template), Plan: p})
		if again, ok := meeting.VoteTemplate(p.Template); !ok || again.Template != p.Template {
			t.Errorf("%s is not found by its name", p.Template)
		}
	}

	if _, ok := meeting.VoteTemplate("none"); ok {
		t.Error("a template of no name")
	}
}

// BenchmarkVoteWith1000Members has a thousand members vote in sequence, then closes the vote. It measures the server's
// work for a large assembly, without disk or network.
func BenchmarkVoteWith1000Members(b *testing.B) {
	w := newOpenMeeting(b)
	for i := range 1000 {
		p := meeting.Participant{Person: meeting.PersonID(fmt.Sprintf("m%04d", i)), Name: "Đại biểu", Member: true}
		w.mustDo(b, secretary, meeting.SetParticipant{Participant: p})
		w.mustDo(b, p.Person, meeting.RecordPresence{As: attendance.Present})
	}

	w.mustDo(b, chair, meeting.OpenVote{Item: "alpha", Vote: liveResultsVoteID})
	for b.Loop() {
		again := *w
		for i := range 1000 {
			again.mustDo(b, meeting.PersonID(fmt.Sprintf("m%04d", i)), meeting.CastVote{
				Item:   "alpha",
				Vote:   liveResultsVoteID,
				Ballot: ballotFor(i % 3),
			})
		}
		again.mustDo(b, chair, meeting.CloseVote{Item: "alpha", Vote: liveResultsVoteID})
		again.mustDo(b, chair, meeting.AnnounceVote{Item: "alpha", Vote: liveResultsVoteID})
	}
}
