package meeting_test

import (
	"fmt"
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
)

// wayOfVoting says how the ballots of a vote are cast.
type wayOfVoting struct {
	name                string
	mode                poll.Mode
	isManual, inAdvance bool
}

var waysOfVoting = []wayOfVoting{
	{name: "devices", mode: poll.NamesShownLive},
	{name: "devices, names afterwards", mode: poll.NamesShownAfterResult},
	{name: "devices, secret", mode: poll.Secret},
	{name: "hands", mode: poll.NamesShownLive, isManual: true},
	{name: "paper", mode: poll.Secret, isManual: true},
	{name: "writing", mode: poll.NamesShownAfterResult, inAdvance: true},
	{name: "writing, secret", mode: poll.Secret, inAdvance: true},
}

func forEachWayOfVoting(t *testing.T, test func(*testing.T, wayOfVoting)) {
	for _, way := range waysOfVoting {
		t.Run(way.name, func(t *testing.T) { test(t, way) })
	}
}

func (way wayOfVoting) plan() meeting.VotePlan {
	p, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	p.Question = "Thông qua đề án"
	p.Manual = way.isManual
	p.InAdvance = way.inAdvance
	p.Poll.Mode = way.mode
	p.Poll.AllowChanges = false
	p.Poll.Options = poll.StandardAnswers(poll.AnswerSetLaw, false)
	return p
}

// sitting is an open meeting at which all members are present. The first member is the Chairman.
type sitting struct {
	matterScript
	members []meeting.PersonID
}

func newSitting(t *testing.T, members int, body org.BodyID) sitting {
	s := sitting{matterScript{newOpenMeeting(t), t}, []meeting.PersonID{chair, viceChair, member}}
	s.room = &issuingRoster
	s.state.Body = body

	for n := len(s.members); n < members; n++ {
		who := meeting.PersonID(fmt.Sprint("m", n+1))
		s.accept(setMember(who))
		s.members = append(s.members, who)
	}

	s.mark(t, attendance.Present, s.members...)
	return s
}

// vote holds the vote "v" of an item and announces it. The first members choose the marks, and the others do not vote.
func (s sitting) vote(item meeting.ItemID, plan meeting.VotePlan, marks ...int) meeting.Voting {
	s.t.Helper()
	s.accept(meeting.SetItemState{Item: item, To: meeting.Running}, meeting.PrepareVote{Item: item, Vote: "v", Plan: plan})
	if plan.Manual {
		s.countByHand(item, plan, marks)
	} else {
		s.castOnDevices(item, plan, marks)
	}

	s.accept(meeting.AnnounceVote{Item: item, Vote: "v"})
	v, _ := s.state.Contents[item].FindVote("v")
	return v
}

func (s sitting) countByHand(item meeting.ItemID, plan meeting.VotePlan, marks []int) {
	tally := poll.ManualTally{Counts: make([]int, len(plan.Poll.Options)), Cast: len(marks), Chairman: -1}
	for _, mark := range marks {
		tally.Counts[mark]++
	}
	if plan.Poll.Mode != poll.Secret {
		tally.Chairman = marks[0]
	}
	s.accept(meeting.EnterManualTally{Item: item, Vote: "v", Tally: tally})
}

func (s sitting) castOnDevices(item meeting.ItemID, plan meeting.VotePlan, marks []int) {
	s.accept(meeting.OpenVote{Item: item, Vote: "v"})
	var box []poll.ListedBallot
	for i, mark := range marks {
		if plan.Poll.Mode == poll.Secret {
			s.mustDo(s.t, s.members[i], meeting.TakeBallot{Item: item, Vote: "v"})
			box = append(box, poll.ListedBallot{Token: [poll.TokenSize]byte{byte(i)}, Marks: []int{mark}})
		} else {
			s.mustDo(s.t, s.members[i], meeting.CastVote{Item: item, Vote: "v", Ballot: ballotFor(mark)})
		}
	}

	s.accept(meeting.CloseVote{Item: item, Vote: "v"})
	s.doAsServer(s.t, meeting.CountVote{Item: item, Vote: "v", Name: "m/i/v", List: box})
}

func TestFewVotesPassNothing(t *testing.T) { // [Q16]
	forEachWayOfVoting(t, func(t *testing.T, way wayOfVoting) {
		for members, marks := range map[int][]int{8: {0, 1, 2, 2, 2, 2}, 19: {0, 1}} {
			s := newSitting(t, members, official.CommitteeBody)
			v := s.vote("alpha", way.plan(), marks...)
			if r := v.Result; r.Verdict != poll.Failed || r.IsTie() || s.state.Contents["alpha"].MatterOf(v).NeedsResolution() {
				t.Errorf("%v of %d: %+v", marks, members, r)
			}
		}
	})
}

func TestPollOfEightMembers(t *testing.T) { // [Q16] [Y4]
	for _, test := range []struct {
		marks   []int
		verdict poll.Verdict
		figures string
	}{
		{[]int{agree, disagree, otherOpinion, otherOpinion, otherOpinion, otherOpinion}, poll.Failed, "of_members"},
		{[]int{agree, agree, agree, agree}, poll.Passed, "chairman_for"},
		{[]int{disagree, agree, agree, agree, agree}, poll.Failed, "chairman_against"},
		{[]int{otherOpinion, agree, agree, agree, agree}, poll.Undecided, "chairman_neither"},
	} {
		c := draftConsultation(t, sampleConsultationPlan())
		c.want("", secretary, setMember("m6"), setMember("m7"), setMember("m8"), meeting.SubmitConsultation{})
		c.want("", chair, meeting.SendConsultation{Submission: 1})

		for n, mark := range test.marks {
			answer := answerWith(mark, agree)
			answer.Ballots[0].Remark = "Góp ý"
			c.want("", []meeting.PersonID{chair, viceChair, member, delegate, invitedPerson, "m6"}[n], answer)
		}

		c.reachDeadline()

		r := c.ConsultationQuestions()[0].Result
		figures := meeting.ConsultationVerdict(r).Args[0].(poll.Phrase).Key
		if r.Verdict != test.verdict || figures != "consultation.figures."+test.figures {
			t.Errorf("%v: %s, %s", test.marks, r.Verdict, figures)
		}
	}
}

// withTieOfRelease010 returns the result with the verdict that release 0.1.0 gave to 1 against 1.
func withTieOfRelease010(r poll.Result) poll.Result {
	r.Verdict = poll.Passed
	r.Reason = poll.ChairmanVotedFor
	r.NeedsConfirmation = true
	return r
}

func TestOnlyAnAnnouncedResultKeepsTheOldRule(t *testing.T) { // [Q16]
	s := newSitting(t, 19, official.CommitteeBody)
	s.accept(prepareOnAlpha("v", waysOfVoting[0].plan()))
	s.castOnDevices("alpha", waysOfVoting[0].plan(), []int{0, 1})
	old := withTieOfRelease010(s.state.Sealed["alpha"].Votes["v"].Result)
	s.state = meeting.Apply(s.state, meeting.Event{
		Stream: meeting.SealedStream("alpha"),
		Body:   meeting.VoteCounted{Vote: "v", Result: old},
	})

	replayed := meeting.Apply(s.state, meeting.Event{
		Stream: meeting.ItemStream("alpha"),
		Body:   meeting.VoteAnnounced{Vote: "v", Result: old},
	})

	v, _ := replayed.Contents["alpha"].FindVote("v")
	if !replayed.Sealed["alpha"].Votes["v"].Preview(v).Result.Equal(old) || !v.Result.PassedBelowHalf() {
		t.Errorf("an announced result became %+v", v.Result)
	}

	preview := s.state.Sealed["alpha"].Votes["v"].Preview(s.voteByID("v")).Result
	s.accept(meeting.AnnounceVote{Item: "alpha", Vote: "v"})
	if r := s.voteByID("v").Result; r.Verdict != poll.Failed || !r.Equal(preview) {
		t.Errorf("announced after the upgrade: %+v, with the preview %+v", r, preview)
	}
}
