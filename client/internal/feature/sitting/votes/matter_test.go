//go:build !js

package votes

import (
	"strings"
	"testing"

	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestPassedAmendmentAwaitsItsText(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 2)
	adoption, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	adoption.Question = "Thông qua"
	adoption.About.Document = "doc"
	amendment := adoption
	amendment.Kind = meeting.Amendment
	amendment.Question = "Sửa Điều 1"
	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "ngan", Name: "Ngân", Order: 2, Member: true, Chairman: true},
	})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("ngan", meeting.RecordPresence{As: attendance.Present})

	for _, c := range []meeting.Command{meeting.OpenSitting{}, meeting.SetItemState{Item: "1", To: meeting.Running},
		meeting.PrepareVote{Item: "1", Vote: "a", Plan: amendment}, meeting.PrepareVote{Item: "1", Vote: "v", Plan: adoption},
		meeting.EnterManualTally{Item: "1", Vote: "a", Tally: poll.ManualTally{Counts: []int{1, 0, 0}, Cast: 1}},
		meeting.AnnounceVote{Item: "1", Vote: "a"}} {
		m.MustExecute("tuong", c)
	}

	awaits := func() bool { return newMeetingContext(m.View("van"), "m", m.Now).awaitsAmendedText("1", amendment) }
	if !awaits() {
		t.Error("the secretary is not asked for the amended text")
	}

	m.MustExecute("van", meeting.ReplaceDocument{
		Item:     "1",
		Document: "doc",
		Hash:     strings.Repeat("a", 64),
		Name:     "b.pdf",
		Pages:    2,
		Bytes:    1,
	})

	if awaits() {
		t.Error("the request stays after the draft was replaced")
	}
}

func TestVoteRowReportsAMissingDraft(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 2)
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua"

	for _, plan.About.Document = range []meeting.DocumentID{"", "doc"} {
		row := newMeetingContext(m.View("van"), "m", m.Now).voteRow("1", meeting.Voting{Plan: plan}, fetchedVoteStatus{})
		if row.AdoptsWithoutDraft != (plan.About.Document == "") {
			t.Errorf("draft %q: AdoptsWithoutDraft is %v", plan.About.Document, row.AdoptsWithoutDraft)
		}
	}
}
