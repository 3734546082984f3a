package meeting_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestShowOfHands(t *testing.T) {
	w := newOpenMeeting(t)
	plan := w.voteByID(liveResultsVoteID).Plan
	plan.Poll.Rule.Base = poll.OfPresent // so that one of two is a tie
	w.mustDo(t, secretary, prepareOnAlpha(liveResultsVoteID, plan))

	enter := func(f poll.ManualTally) error {
		_, err := w.do(secretary, meeting.EnterManualTally{Item: "alpha", Vote: liveResultsVoteID, Tally: f})
		return err
	}
	for name, f := range map[string]poll.ManualTally{
		"more hands than people": newShowOfHandsTally(3, 1, 0),
		"two rows":               newShowOfHandsTally(2, 1),
		"fewer than none":        newShowOfHandsTally(2, -1, 0),
		"sums":                   {Counts: []int{1, 1, 0}, Cast: 3, Chairman: -1},
		"the Chairman nowhere":   {Counts: []int{1, 1, 0}, Cast: 2, Chairman: 2},
	} {
		if err := enter(f); refusalCode(err) != meeting.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}

	w.mark(t, attendance.Left, member)
	if err := enter(newShowOfHandsTally(3, 0, 0)); refusalCode(err) != meeting.Invalid {
		t.Errorf("three hands of two who are there: %v", err)
	}
	if err := enter(newShowOfHandsTally(1, 1, 0)); err != nil {
		t.Fatal(err)
	}

	v := w.voteByID(liveResultsVoteID)
	if v.State != meeting.Tallied || v.Cause != meeting.ClosedByManualTally || v.Plan.About.Version != 1 || v.Result.Verdict != "" {
		t.Fatalf("%+v", v)
	}

	r := w.state.Sealed["alpha"].Votes[liveResultsVoteID].Result
	if r.Reason != poll.TiedChairmanDidNotVote || r.Absent != 1 || r.NotVoted != 0 {
		t.Errorf("%+v", r)
	}

	if err := enter(poll.ManualTally{Counts: []int{1, 1, 0}, Cast: 2, Chairman: 0}); err != nil {
		// re-entered before the result is announced
		t.Fatal(err)
	}

	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: liveResultsVoteID, Recounts: 1})
	if r := w.voteByID(liveResultsVoteID).Result; r.Reason != poll.ChairmanVotedFor || !r.NeedsConfirmation {
		t.Errorf("%+v", r)
	}
	if err := enter(newShowOfHandsTally(2, 0, 0)); refusalCode(err) != meeting.BadState {
		t.Errorf("entered after the announcement: %v", err)
	}

	correct := meeting.CorrectManualTally{Item: "alpha", Vote: liveResultsVoteID, Tally: newShowOfHandsTally(2, 0, 0), Reason: "Đếm lại"}
	if _, err := w.do(secretary, correct); refusalCode(err) != meeting.NotAllowed {
		t.Errorf("corrected by the secretary alone: %v", err)
	}

	w.mustDo(t, secondSecretary, correct) // on the chair's instruction
	v = w.voteByID(liveResultsVoteID)
	if v.Result.For != 2 ||
		v.Result.Reason != poll.Majority ||
		len(v.Corrections) != 1 ||
		v.Corrections[0].Result.For != 1 ||
		v.Corrections[0].Reason != "Đếm lại" {
		t.Errorf("%+v", v)
	}

	silent := correct
	silent.Reason = " "
	if _, err := w.do(chair, silent); refusalCode(err) != meeting.NeedsReason {
		t.Errorf("without a reason: %v", err)
	}
}

func TestManualTallyCannotOverwriteElectronicBallots(t *testing.T) {
	w := newMeetingWithOpenVote(t, liveResultsVoteID)
	w.castVote(t, chair, liveResultsVoteID, 0)

	enter := meeting.EnterManualTally{Item: "alpha", Vote: liveResultsVoteID, Tally: newShowOfHandsTally(0, 3, 0)}
	if _, err := w.do(secretary, enter); refusalCode(err) != meeting.BadState {
		t.Errorf("while it is open: %v", err)
	}

	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: liveResultsVoteID})
	if _, err := w.do(secretary, enter); refusalCode(err) != meeting.BadState {
		t.Errorf("when it is counted: %v", err)
	}

	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: liveResultsVoteID})
	_, err := w.do(chair, meeting.CorrectManualTally{
		Item:   "alpha",
		Vote:   liveResultsVoteID,
		Tally:  newShowOfHandsTally(0, 3, 0),
		Reason: "Khác",
	})
	if refusalCode(err) != meeting.BadState {
		t.Errorf("when it is announced: %v", err)
	}
}

// A secret vote on paper has counts but no ballot list.
func TestPaperBallots(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.EnterManualTally{Item: "alpha", Vote: secretVoteID, Tally: newShowOfHandsTally(2, 1, 0)})
	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: secretVoteID})
	if v := w.voteByID(secretVoteID); v.Result.Verdict != poll.Passed || v.Digest != "" || v.Key != "" {
		t.Errorf("%+v", v)
	}
}

// In a vote of confidence with paper ballots, the counts are entered and corrected for each grade.
func TestConfidenceVoteWithPaperBallots(t *testing.T) {
	w := newOpenMeeting(t)
	plan, _ := meeting.VoteTemplate(meeting.TemplateVoteOfConfidence)
	plan.Question = "Lấy phiếu tín nhiệm"
	plan.Poll.Options = []poll.Option{{Label: "A"}, {Label: "B"}}
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "paper", Plan: plan})
	figures := func(rows ...[]int) poll.ManualTally { return poll.ManualTally{Grades: rows, Cast: 3, Chairman: -1} }

	enter := func(f poll.ManualTally) error {
		_, err := w.do(secretary, meeting.EnterManualTally{Item: "alpha", Vote: "paper", Tally: f})
		return err
	}
	if err := enter(figures([]int{3, 0, 0}, []int{2, 1, 1})); refusalCode(err) != meeting.Invalid {
		t.Errorf("four grades of three ballots: %v", err)
	}
	if err := enter(figures([]int{3, 0, 0}, []int{0, 1, 2})); err != nil {
		t.Fatal(err)
	}

	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: "paper"})
	correct := meeting.CorrectManualTally{Item: "alpha", Vote: "paper", Tally: figures([]int{3, 0, 0}, []int{1, 1, 1}), Reason: "Đếm lại"}
	w.mustDo(t, chair, correct)
	w.mustDo(t, chair, correct) // repeating it is a no-op

	v := w.voteByID("paper")
	if len(v.Corrections) != 1 ||
		v.Corrections[0].Result.Options[1].Mark != "removal_vote" ||
		v.Result.Options[1].Mark != "" ||
		v.Result.Options[1].Grades[2] != 1 {
		t.Errorf("%+v", v)
	}
}

func TestDelayedCommandsDoNotActOnAChangedVote(t *testing.T) {
	commands := map[string]func(digest string) meeting.Command{
		"pose": func(d string) meeting.Command {
			return meeting.PoseVote{Item: "alpha", Vote: liveResultsVoteID, PlanDigest: d}
		},
		"open": func(d string) meeting.Command {
			return meeting.OpenVote{Item: "alpha", Vote: liveResultsVoteID, PlanDigest: d}
		},
		"tally": func(d string) meeting.Command {
			return meeting.EnterManualTally{Item: "alpha", Vote: liveResultsVoteID, Tally: newShowOfHandsTally(2, 1, 0), PlanDigest: d}
		},
	}

	for name, c := range map[string]struct {
		edit func(*meeting.VotePlan)
		want meeting.Code
	}{
		"question": {func(p *meeting.VotePlan) { p.Question += " (phương án 2)" }, meeting.ChangedSinceRead},
		"options": {
			func(p *meeting.VotePlan) { p.Poll.Options[0], p.Poll.Options[1] = p.Poll.Options[1], p.Poll.Options[0] },
			meeting.ChangedSinceRead,
		},
		"time limit": {func(p *meeting.VotePlan) { p.Seconds = 90 }, ""},
	} {
		for verb, command := range commands {
			w := newOpenMeeting(t)
			plan := w.voteByID(liveResultsVoteID).Plan
			read := plan.Digest()
			plan.Poll.Options = slices.Clone(plan.Poll.Options)
			c.edit(&plan)
			w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: liveResultsVoteID, Plan: plan})
			if _, err := w.do(chair, command(read)); refusalCode(err) != c.want {
				t.Errorf("%s after a change of the %s: %v", verb, name, err)
			}
			w.mustDo(t, chair, command(w.voteByID(liveResultsVoteID).Plan.Digest()))
		}
	}
}

func TestPaperBallotsAreCountedInTheirSitting(t *testing.T) {
	w := newOpenMeeting(t)
	plan := w.voteByID(secretVoteID).Plan
	plan.Manual = true
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: secretVoteID, Plan: plan})
	w.mustDo(t, chair, meeting.PoseVote{Item: "alpha", Vote: secretVoteID})
	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	if w.state.Items["alpha"].State != meeting.Suspended {
		t.Errorf("while the tellers count, the item is %s", w.state.Items["alpha"].State)
	}
	if _, err := w.do(chair, meeting.EndSitting{}); refusalCode(err) != meeting.TallyMissing {
		t.Fatalf("ending the sitting: %v", err)
	}

	w.mustDo(t, secretary, meeting.EnterManualTally{Item: "alpha", Vote: secretVoteID, Tally: newShowOfHandsTally(2, 1, 0)})
	if _, err := w.do(chair, meeting.EndSitting{}); refusalCode(err) != meeting.TallyMissing {
		t.Fatalf("ending the sitting before the announcement: %v", err)
	}

	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: secretVoteID})
	w.mustDo(t, chair, meeting.EndSitting{})
}

func TestCountsEnteredDuringAnotherItemKeepTheVotersOfThatTime(t *testing.T) {
	for _, id := range []meeting.VoteID{secretVoteID, liveResultsVoteID} {
		w := newOpenMeeting(t)
		plan := w.voteByID(id).Plan
		plan.Manual = true
		w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: id, Plan: plan})
		w.mustDo(t, secretary, meeting.AppointTellers{Item: "alpha", Vote: id, People: []meeting.PersonID{member}})

		for _, c := range []meeting.Command{
			meeting.RecordPresence{People: []meeting.PersonID{viceChair}, As: attendance.Absent},
			meeting.PoseVote{Item: "alpha", Vote: id},
			meeting.SetItemState{Item: "gamma", To: meeting.Running},
			meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Left},
			meeting.RecordPresence{People: []meeting.PersonID{viceChair}, As: attendance.Present},
			meeting.EnterManualTally{Item: "alpha", Vote: id, Tally: poll.ManualTally{Counts: []int{2, 0, 0}, Cast: 2, Chairman: -1}},
			meeting.SetItemState{Item: "alpha", To: meeting.Running},
			meeting.EnterManualTally{Item: "alpha", Vote: id, Tally: poll.ManualTally{Counts: []int{1, 1, 0}, Cast: 2, Chairman: -1}},
		} {
			w.now = w.now.Add(time.Minute)
			w.mustDo(t, secondSecretary, c)
		}

		if v := w.voteByID(id); !slices.Equal(v.Roll.Absent, []meeting.PersonID{viceChair}) || !v.Opened.Equal(v.Posed) {
			t.Errorf("%s: absent %v, posed %v, opened %v", id, v.Roll.Absent, v.Posed, v.Opened)
		}

		// A third ballot shows that the late check-in was only forgotten.
		w.mustDo(t, secretary, meeting.EnterManualTally{
			Item:  "alpha",
			Vote:  id,
			Tally: poll.ManualTally{Counts: []int{3, 0, 0}, Cast: 3, Chairman: -1},
		})

		if absent := w.voteByID(id).Roll.Absent; len(absent) != 0 {
			t.Errorf("%s: with three ballots, the absent are %v", id, absent)
		}
	}
}

func TestShowOfHandsAfterItsItemResumesCountsThosePresent(t *testing.T) {
	for cast, wantAbsent := range map[int]int{2: 1, 3: 0} { // three hands show that the vote was held before the member left
		w := newOpenMeeting(t)
		id := liveResultsVoteID
		plan := w.voteByID(id).Plan
		plan.Manual = true
		w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: id, Plan: plan})

		for _, c := range []meeting.Command{
			meeting.PoseVote{Item: "alpha", Vote: id},
			meeting.SetItemState{Item: "gamma", To: meeting.Running},
			meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Left},
			meeting.SetItemState{Item: "alpha", To: meeting.Running},
			meeting.EnterManualTally{Item: "alpha", Vote: id, Tally: poll.ManualTally{Counts: []int{cast, 0, 0}, Cast: cast, Chairman: -1}},
		} {
			w.now = w.now.Add(time.Minute)
			w.mustDo(t, secondSecretary, c)
		}

		if absent := w.voteByID(id).Roll.Absent; len(absent) != wantAbsent {
			t.Errorf("with %d hands, the absent are %v", cast, absent)
		}
	}
}
