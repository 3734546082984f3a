package meeting_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

var openV = meeting.OpenVote{Item: "alpha", Vote: "v"}

// twoBodies returns an office whose committee and council both consist of sevenMembers. Only the committee has its own rule.
func twoBodies() *roster.State {
	room := roster.State{People: map[roster.PersonID]roster.Person{}, VotingRules: map[roster.RuleID]roster.Rule{
		"own": {
			ID:               "own",
			Version:          1,
			Name:             "Quy chế",
			Source:           "1/QĐ",
			Base:             roster.VoteBasePresentMembers,
			Need:             roster.Fraction{Num: 1, Den: 2, More: true},
			StandIns:         true,
			RecusedLeaveBase: true,
		}}}

	var members []org.Membership
	for _, who := range sevenMembers {
		room.People[who] = roster.Person{ID: who, Name: string(who)}
		members = append(members, org.Membership{Person: who})
	}

	members[0].Role = org.Chairman
	room.Org.Bodies = map[org.BodyID]org.Body{"committee": {ID: "committee", Members: members, Rules: []string{"own"}},
		"council": {ID: "council", Members: members, IsCouncil: true}}
	return &room
}

// newSessionOf returns an open meeting of one of twoBodies, with all members present.
func newSessionOf(t *testing.T, body org.BodyID) matterScript {
	w := newBodyOfSeven(t, 7)
	w.room = twoBodies()
	w.state.Body = body
	return matterScript{w, t}
}

func TestDecisionNeedsTheMembersOfTheBody(t *testing.T) { // [Q2]
	everybody := draftPlan(meeting.Adoption)
	everybody.Electors = meeting.Everybody
	for name, change := range map[string]func(matterScript, []org.Membership){
		"a member is left off": func(s matterScript, _ []org.Membership) { s.accept(meeting.RemoveParticipant{Person: "m7"}) },
		"others vote too":      func(s matterScript, _ []org.Membership) { s.accept(prepareOnAlpha("v", everybody)) },
		"a new Chairman":       func(_ matterScript, m []org.Membership) { m[0].Role, m[1].Role = m[1].Role, m[0].Role },
		"a member is not recorded": func(s matterScript, m []org.Membership) {
			s.room.Org.Bodies["council"] = org.Body{ID: "council", Members: m[:6]}
		},
		"a term ends on the first day": func(s matterScript, m []org.Membership) {
			m[6].Until = org.DateOf(s.now)
			s.now = s.now.AddDate(0, 0, 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSessionOf(t, "council")
			s.accept(prepareOnAlpha("v", draftPlan(meeting.Adoption)))
			change(s, s.room.Org.Bodies["council"].Members)
			s.refuse(meeting.RollDiffersFromBody, openV, meeting.EnterManualTally{Item: "alpha", Vote: "v", Tally: threeBallots(3, 0, 0)})
			s.accept(meeting.OpenVote{Item: "alpha", Vote: liveResultsVoteID}) // procedural
		})
	}
}

func TestBodyIsFixedByItsFirstDecision(t *testing.T) { // [U5]
	s := newSitting(t, 3, official.CouncilBody)
	change := func(body org.BodyID) meeting.Command {
		return meeting.Describe{Description: meeting.Description{Title: "Họp", Body: body}}
	}
	s.accept(change(official.CommitteeBody))

	s.accept(prepareOnAlpha("v", waysOfVoting[0].plan()), openV)
	s.refuse(meeting.BadState, change(official.CouncilBody))
}

func TestCouncilDoesNotUseTheRulesOfTheCommittee(t *testing.T) { // [Q2] [U5]
	s := newSessionOf(t, "council")
	plan := draftPlan(meeting.Adoption)
	plan.Poll.Rule = poll.RuleFromRoster(s.room.VotingRules["own"])
	s.accept(prepareOnAlpha("v", plan))
	s.refuse(meeting.RuleOfOtherBody, openV)
	delete(s.room.Org.Bodies, "committee") // the rule now belongs to no body
	s.refuse(meeting.RuleOfOtherBody, openV)
	s.openWithPlan(t, "v", draftPlan(meeting.Adoption))
	if r := s.castAndAnnounce(t, "v", 0, 0, 0, 1, 1, 1); r.Verdict != poll.Failed {
		t.Errorf("a tie in the council gives %+v", r)
	}
}

func TestElectionTakesTheEffectOfARecusalFromTheBody(t *testing.T) { // [U5]
	s := newSessionOf(t, "committee")
	s.accept(recuse("m7"), prepareOnAlpha("v", electionPlan(1, "AB")), openV)
	if roll := s.voteByID("v").Roll; len(roll.Members) != 6 {
		t.Errorf("%+v", roll)
	}
}

func TestChairmanCannotReplaceAQualifiedMajority(t *testing.T) { // [Q16]
	w := newBodyOfSeven(t, 7)
	plan := planWithLateArrivals()
	plan.Poll.Rule.Need = poll.RequiredFraction{Num: 2, Den: 3}
	w.openWithPlan(t, "v", plan)
	if r := w.castAndAnnounce(t, "v", 0, 0, 0, 1, 1, 1); r.Verdict != poll.Failed {
		t.Errorf("%+v", r)
	}
}

func TestTwoWrittenAnswersMakeNoQuorum(t *testing.T) { // [Q2]
	w := newBodyOfSeven(t, 7)
	plan := w.voteByID(advanceVoteID).Plan
	plan.Poll.Rule.Base = poll.OfBallotsCast
	w.openWithPlan(t, advanceVoteID, plan)
	if r := w.castAndAnnounce(t, advanceVoteID, 0, 1); r.Reason != poll.NoQuorum || r.Present != 2 || r.NotVoted != 5 {
		t.Errorf("%+v", r)
	}
}

func TestMemberCannotOverruleTheRollCall(t *testing.T) { // [C20]
	checkIn := meeting.RecordPresence{As: attendance.Present}
	leave := meeting.RecordPresence{As: attendance.Left}
	for _, as := range []attendance.Presence{attendance.Absent, attendance.AttendsByPhone} {
		w := newBodyOfSeven(t, 4)
		w.mark(t, as, "m5")
		_, _ = w.do("m5", leave) // must not make the last entry the member's own
		wantRefusal(t, w, "m5", checkIn, meeting.MarkedAway)
		w.mark(t, attendance.Present, "m5")
		w.mustDo(t, "m5", leave)
		w.mustDo(t, "m5", checkIn)
	}
}

func TestAnnulledHandCountAllowsACorrection(t *testing.T) { // [C37]
	s := matterScript{newBodyOfSeven(t, 5), t}
	s.hold(liveResultsVoteID, 3, 0, 0)
	absent := meeting.CorrectAttendance{Sitting: 1, Person: "m5", As: attendance.Absent}
	s.refuse(meeting.NeedsReason, absent)
	s.accept(annulOnAlpha(liveResultsVoteID), absent)
}

func TestSecondSittingWithAVoteCannotBeUndone(t *testing.T) {
	s := matterScript{newOpenMeeting(t), t}
	s.accept(meeting.EndSitting{}, meeting.OpenSitting{}, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	s.mark(t, attendance.Present, viceChair, member)
	s.hold(liveResultsVoteID, 3, 0, 0)
	s.accept(meeting.SetItemState{Item: "alpha", To: meeting.Done})
	s.refuse(meeting.BadState, meeting.EndSitting{Undo: true})
}

func TestTellersArePresentAndNoCandidates(t *testing.T) { // [Q19]
	s := matterScript{newBodyOfSeven(t, 5), t}
	withTeller := electionPlan(1, "AB")
	appoint := func(who ...meeting.PersonID) meeting.Command {
		return meeting.AppointTellers{Item: "alpha", Vote: "v", People: who}
	}
	withTeller.Poll.Options[1].Label = "Ông M5, Trưởng ban"
	s.accept(prepareOnAlpha("v", electionPlan(1, "AB")), appoint("m6"))
	s.refuse(meeting.TellerIneligible, openV)
	s.accept(appoint("m5"), prepareOnAlpha("v", withTeller))
	s.refuse(meeting.TellerIneligible, openV, appoint("m4", "m5"))
	s.accept(appoint())
	s.hold("v", 3, 0)
	s.now = s.now.Add(time.Hour)
	s.mark(t, attendance.Present, "m6")
	s.mark(t, attendance.Left, "m4")
	s.refuse(meeting.TellerIneligible, appoint("m6"))
	s.accept(appoint("m4"))
}

func TestCopyOfAFileIsNotAdoptedAgain(t *testing.T) { // [Q21]
	s := matterScript{newOpenMeeting(t), t}
	ofCopy := draftPlan(meeting.Adoption)
	ofCopy.About.Document = "report"
	s.accept(replaceAnnex("a"), prepareOnAlpha("failed", ofCopy), prepareOnAlpha("first", draftPlan(meeting.Adoption)))
	s.hold("failed", 0, 3, 0)
	s.hold("first", 3, 0, 0)
	s.accept(prepareOnAlpha("v", ofCopy))
	s.refuse(meeting.MatterSettled, openV,
		meeting.CorrectManualTally{Item: "alpha", Vote: "failed", Tally: threeBallots(3, 0, 0), Reason: "Đếm lại"})
	s.accept(annulOnAlpha("first"))
	s.room = &roster.State{ErasedFiles: map[string]bool{fakeHash("a"): true}}
	s.refuse(meeting.NotFound, openV)
	s.room = nil
	s.accept(openV)
}

func TestRecusedMemberIsNotConsulted(t *testing.T) { // [Y2]
	plan := sampleConsultationPlan()
	plan.Rule, _ = poll.BuiltinRule(poll.RuleSetCommittee)
	plan.Rule.SilenceIsConsent = true
	c := draftConsultation(t, plan)

	c.want(
		"",
		secretary,
		meeting.DeclareRecusal{Item: meeting.ConsultationItem, Person: member, Reason: "Có lợi ích"},
		meeting.SubmitConsultation{},
	)

	c.want(meeting.ConsultationFrozen, secretary, meeting.WithdrawRecusal{Item: meeting.ConsultationItem, Person: member})
	c.want("", chair, meeting.SendConsultation{Submission: 1})
	c.want(meeting.NotAllowed, member, answerWith(agree, agree))
	c.reachDeadline()
	if r := c.ConsultationQuestions()[0].Result; r.For != 4 || r.Base != 5 {
		t.Errorf("%+v", r)
	}
}

func TestBodyWithOnlyItsChairmanRecordedCanVote(t *testing.T) { // [Q2]
	s := newSessionOf(t, "council")
	s.room.Org.Bodies["council"] = org.Body{ID: "council", Members: s.room.Org.Bodies["council"].Members[:1]}
	request := draftConsultation(t, sampleConsultationPlan()).State
	request.Body = "council"
	if request.DiffersFromBody(*s.room, s.now) {
		t.Error("only the Chairman can be asked in writing")
	}
	s.accept(prepareOnAlpha("v", draftPlan(meeting.Adoption)), openV)
}

func TestSessionGoesOnAfterATermEnds(t *testing.T) { // [Q2]
	s := newSessionOf(t, "council")
	s.hold(liveResultsVoteID, 3, 0, 0)
	s.room.Org.Bodies["council"].Members[6].Until = org.DateOf(s.now)
	s.now = s.now.AddDate(0, 0, 1)
	former := s.state.People["m7"]
	former.Member = false
	s.accept(meeting.SetParticipant{Participant: former}, prepareOnAlpha("v", draftPlan(meeting.Adoption)), openV)
}

func TestDecisionNeedsTheQuorumOfTheBody(t *testing.T) { // [U5]
	s := newSessionOf(t, "council")
	plan := draftPlan(meeting.Adoption)
	plan.Poll.Rule, _ = poll.BuiltinRule(poll.RuleSetMajorityOfPresent)
	s.mark(t, attendance.Left, "m4", "m5", "m6", "m7")
	s.openWithPlan(t, "v", plan)
	if r := s.castAndAnnounce(t, "v", 0, 0); r.Reason != poll.NoQuorum {
		t.Errorf("%+v", r)
	}
}

func TestAnonymousWrittenAnswersNeedAQuorum(t *testing.T) { // [Q2]
	plan := draftPlan(meeting.Adoption)
	plan.InAdvance = true
	plan.Poll.Mode = poll.Secret
	plan.Poll.Rule.Base = poll.OfBallotsCast

	roll := newBodyOfSeven(t, 7).state.CurrentVoterRoll("alpha", plan)
	for _, votes := range []poll.Votes{{Manual: new(threeBallots(3, 0, 0))}, {Secret: []poll.Ballot{{Marks: []int{0}}}, BallotsIssued: 5}} {
		if r := poll.Tally(plan.Poll, roll, votes); r.Reason != poll.NoQuorum {
			t.Errorf("%+v", r)
		}
	}
}

func TestOnlyMembersOfACouncilCannotSendAStandIn(t *testing.T) { // [C17]
	reply := meeting.GiveRSVP{Person: member, Reply: meeting.SendsSubstitute, Name: "Phạm Thị Chi"}
	account := meeting.SetParticipant{Participant: meeting.Participant{Person: "chi", Name: "Phạm Thị Chi", StandInFor: member}}
	newSessionOf(t, "committee").accept(reply, account)
	council := newSessionOf(t, "council")
	council.refuse(meeting.NotAllowed, reply)
	council.refuse(meeting.Invalid, account)
	reply.Person = guest
	council.accept(reply)
}
