//go:build !js

package controller

import (
	"reflect"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestManualTallyAndCorrection(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	if _, ok := h.member.Votes.ManualTally(h.voteRef); ok {
		t.Error("a delegate may enter a manual tally")
	}

	h.secretary.waitFor("who is there", func() bool {
		h.secretary.Votes.RefreshVoteStatus(h.voteRef)
		r := h.currentVoteRow()
		return len(r.Electors) == 2 && r.Electors[0].Connected && r.Electors[1].Connected && r.CanEnterTally
	})

	f, ok := h.secretary.Votes.ManualTally(h.voteRef)
	if !ok ||
		f.PresentCount != 2 ||
		f.MaxSelectedOptions != 1 ||
		f.NeedsChairmanVote([]int{2, 0, 0}) ||
		f.IsCorrection ||
		f.CurrentTally != nil ||
		len(f.Choices) != 3 {
		t.Fatalf("the form is %+v, %t", f, ok)
	}

	h.mark(servertest.Delegate, attendance.Absent)
	f, _ = h.secretary.Votes.ManualTally(h.voteRef)
	if f.PresentCount != 1 {
		t.Errorf("%d present after one was marked absent", f.PresentCount)
	}

	h.mark(servertest.Delegate, attendance.Present)
	h.secretary.mustSucceed(h.secretary.enterTally(h.voteRef, poll.ManualTally{Counts: []int{1, 1, 0}, Cast: 2, Chairman: 0}))
	h.secretary.waitFor("the result", func() bool { return h.currentVoteRow().Result != nil && h.currentVoteRow().CanAnnounce })

	r := h.currentVoteRow()
	if r.CloseCause != meeting.ClosedByManualTally || r.Result.Reason != poll.ChairmanVotedFor || !r.CanEnterTally || r.ResultIsPublic {
		t.Errorf("entered: %+v", r)
	}

	f, ok = h.secretary.Votes.ManualTally(h.voteRef)
	if !ok || f.CurrentTally == nil || f.CurrentTally.Counts[1] != 1 || f.CurrentTally.Cast != 2 {
		t.Errorf("the reloaded form is %+v, %t", f, ok)
	}

	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.AnnounceVote{Item: h.voteRef.Item, Vote: h.voteRef.Vote}))
	if got := h.waitForResult(h.member); got.OptionResults[0].VoteCount != 1 || got.BallotCount != 2 {
		t.Errorf("the delegate sees %+v", got)
	}

	h.secretary.waitFor("it can be corrected", func() bool { return h.currentVoteRow().CanCorrectTally })
	if f, ok = h.secretary.Votes.ManualTally(h.voteRef); !ok || !f.IsCorrection || f.CurrentTally == nil || f.CurrentTally.Counts[0] != 1 {
		t.Fatalf("the form of a correction is %+v, %t", f, ok)
	}

	err := h.secretary.Device.Submit(h.voteRef.Meeting, meeting.CorrectManualTally{
		Item:   h.voteRef.Item,
		Vote:   h.voteRef.Vote,
		Tally:  poll.ManualTally{Counts: []int{2, 0, 0}, Cast: 2, Chairman: -1},
		Reason: " ",
	})
	if device.ErrorCode(err) != string(meeting.NeedsReason) {
		t.Errorf("without a reason: %q", err)
	}

	err = h.secretary.Device.Submit(h.voteRef.Meeting, meeting.CorrectManualTally{
		Item:   h.voteRef.Item,
		Vote:   h.voteRef.Vote,
		Tally:  poll.ManualTally{Counts: []int{3, 0, 0}, Cast: 3, Chairman: -1},
		Reason: "Đếm lại",
	})
	if device.ErrorCode(err) != string(meeting.Invalid) {
		t.Errorf("more hands than people: %q", err)
	}

	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.CorrectManualTally{
		Item:   h.voteRef.Item,
		Vote:   h.voteRef.Vote,
		Tally:  poll.ManualTally{Counts: []int{2, 0, 0}, Cast: 2, Chairman: -1},
		Reason: "Đếm lại",
	}))

	h.member.waitFor("the correction", func() bool {
		b, _ := h.member.Votes.Ballot(h.voteRef)
		return b.Result.OptionResults[0].VoteCount == 2
	})
	h.secretary.waitFor("corrected", func() bool {
		r := h.currentVoteRow()
		return r.CorrectionCount == 1 && r.Result.Verdict == poll.Passed
	})
}

func TestManualTallyOfUnknownVote(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	none := agenda.VoteRef{Meeting: h.id, Item: h.item, Vote: "none"}
	if _, ok := h.secretary.Votes.ManualTally(none); ok {
		t.Error("an unknown vote has a form")
	}
	if err := h.secretary.enterTally(none, poll.ManualTally{Chairman: -1}); err == nil {
		t.Error("a tally for an unknown vote was accepted")
	}

	err := h.secretary.enterTally(h.voteRef, poll.ManualTally{Counts: []int{1}, Cast: 1, Chairman: -1})
	if device.ErrorCode(err) != string(meeting.Invalid) {
		t.Errorf("tally with the wrong number of options: %q", err)
	}
}

func TestManualTallyForEveryMethod(t *testing.T) {
	t.Parallel()
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	options := []string{"Nguyễn Văn A", "Trần Thị B"}
	for _, c := range []struct {
		form           votes.VoteForm
		first, correct poll.ManualTally
	}{
		{
			votes.VoteForm{Template: meeting.TemplateVoteOfConfidence, Mode: poll.Secret, Options: options},
			poll.ManualTally{Grades: [][]int{{2, 0, 0}, {0, 1, 1}}, Cast: 2, Chairman: -1},
			poll.ManualTally{Grades: [][]int{{1, 1, 0}, {0, 1, 1}}, Cast: 2, Chairman: -1},
		},
		{votes.VoteForm{Template: meeting.TemplateElection, Mode: poll.Secret, Options: options, Seats: 1},
			poll.ManualTally{Counts: []int{2, 0}, Cast: 2, Chairman: -1}, poll.ManualTally{Counts: []int{1, 0}, Cast: 2, Chairman: -1}},
		{votes.VoteForm{Template: meeting.TemplateChoiceAmongProposals, Mode: poll.NamesShownLive, Options: options},
			poll.ManualTally{Counts: []int{2, 0}, Cast: 2, Chairman: -1}, poll.ManualTally{Counts: []int{1, 1}, Cast: 2, Chairman: -1}},
		{
			votes.VoteForm{Template: meeting.TemplatePersonnel, Mode: poll.Secret},
			poll.ManualTally{Counts: []int{1, 0, 0}, Cast: 2, Chairman: -1},
			poll.ManualTally{Counts: []int{2, 0, 0}, Cast: 2, Chairman: -1},
		},
	} {
		name := string(c.form.Template)
		at := agenda.VoteRef{Meeting: h.id, Item: h.item, Vote: meeting.VoteID(name)}
		c.form.Question = "Đếm?"
		h.secretary.mustSucceed(h.secretary.Votes.PrepareVote(h.id, h.item, at.Vote, c.form))
		row := func() votes.VoteRow { return voteRowOf(t, h.secretary, at) }
		h.secretary.waitFor("both are there", func() bool {
			h.secretary.Votes.RefreshVoteStatus(at)
			r := row()
			return len(r.Electors) == 2 && r.Electors[0].Connected && r.Electors[1].Connected
		})

		if f, ok := h.secretary.Votes.ManualTally(at); !ok ||
			!row().CanEnterTally ||
			f.PresentCount != 2 ||
			f.CurrentTally != nil ||
			(f.Method == poll.Grade) != (len(f.Grades) == 3) {
			t.Errorf("%s: the form is %+v", name, f)
		}

		h.secretary.mustSucceed(h.secretary.enterTally(at, c.first))
		h.secretary.waitFor("counted", func() bool { return row().Result != nil })
		h.secretary.mustSucceed(h.secretary.Device.Submit(at.Meeting, meeting.AnnounceVote{Item: at.Item, Vote: at.Vote}))
		h.secretary.waitFor("announced, and it can be corrected", func() bool { return row().CanCorrectTally })

		f, ok := h.secretary.Votes.ManualTally(at)
		if !ok || !f.IsCorrection || f.CurrentTally == nil || !reflect.DeepEqual(*f.CurrentTally, c.first) {
			t.Errorf("%s: the reloaded form has %+v", name, f.CurrentTally)
		}

		h.secretary.mustSucceed(h.secretary.Device.Submit(at.Meeting, meeting.CorrectManualTally{
			Item:   at.Item,
			Vote:   at.Vote,
			Tally:  c.correct,
			Reason: "Đếm lại",
		}))

		h.member.waitFor("corrected", func() bool { return voteRowOf(t, h.member, at).CorrectionCount == 1 })
	}
}

func (d *testDevice) enterTally(ref agenda.VoteRef, tally poll.ManualTally) error {
	return d.Device.Submit(ref.Meeting, meeting.EnterManualTally{Item: ref.Item, Vote: ref.Vote, Tally: tally})
}
