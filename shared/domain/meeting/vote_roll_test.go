package meeting_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func setStandIn(who, seat meeting.PersonID) meeting.SetParticipant {
	return meeting.SetParticipant{Participant: meeting.Participant{Person: who, Name: string(who), StandInFor: seat}}
}

func recuse(who meeting.PersonID) meeting.DeclareRecusal {
	return meeting.DeclareRecusal{Item: "alpha", Person: who, Reason: "Có lợi ích liên quan"}
}

var (
	sevenMembers = []meeting.PersonID{chair, viceChair, member, "m4", "m5", "m6", "m7"}
	voteInFavour = meeting.CastVote{Item: "alpha", Vote: "v", Ballot: ballotFor(0)}
)

// newBodyOfSeven returns an open meeting at which the first few of sevenMembers are present.
func newBodyOfSeven(t testing.TB, present int) *meetingFixture {
	w := newMeetingBeforeRollCall(t)
	for _, who := range sevenMembers[3:] {
		w.mustDo(t, secretary, setMember(who))
	}
	w.mark(t, attendance.Present, sevenMembers[:present]...)
	return w
}

func (w *meetingFixture) openWithPlan(t testing.TB, id meeting.VoteID, plan meeting.VotePlan) {
	t.Helper()
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: id, Plan: plan})
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: id})
}

// castAndAnnounce casts the marks for the first of sevenMembers, and returns the announced result.
func (w *meetingFixture) castAndAnnounce(t testing.TB, id meeting.VoteID, marks ...int) poll.Result {
	t.Helper()
	for i, mark := range marks {
		w.castVote(t, sevenMembers[i], id, mark)
	}
	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: id})
	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: id})
	return w.voteByID(id).Result
}

func planWithLateArrivals() meeting.VotePlan {
	p := newVotePlan(poll.NamesShownLive)
	p.AllowLate = true
	return p
}

func TestAbsentMembersMakeNoQuorum(t *testing.T) { // [Q2]
	w := newBodyOfSeven(t, 4)
	w.mark(t, attendance.Absent, "m5")
	w.mark(t, attendance.AttendsByPhone, "m6")
	w.openWithPlan(t, "v", planWithLateArrivals())

	for _, who := range sevenMembers[4:] {
		cast := voteInFavour
		cast.Person = who
		wantRefusal(t, w, who, cast, meeting.NotPresent)
		wantRefusal(t, w, secretary, cast, meeting.NotPresent)
	}

	if r := w.castAndAnnounce(t, "v", 0, 0, 0, 0); r.Reason != poll.NoQuorum || r.Present != 4 || w.state.AttendanceAt(1)["m5"].Attended {
		t.Errorf("%+v", r)
	}
}

func TestChangeOfBaseWaitsForTheOpenVote(t *testing.T) { // [Q2]
	w := newBodyOfSeven(t, 7)
	w.mustDo(t, secretary, recuse("m7"))
	w.openWithPlan(t, "v", planWithLateArrivals())
	noChairman := w.state.People[chair]
	withdraw := meeting.WithdrawRecusal{Item: "alpha", Person: "m7"}
	noChairman.Chairman = false

	for _, c := range []meeting.Command{
		setMember("m8"), setMember(delegate), setStandIn("m4", "m5"), meeting.RemoveParticipant{Person: "m4"}, recuse("m4"), withdraw,
		meeting.SetParticipant{Participant: noChairman},
		meeting.SetAudience{ID: "alpha", Restricted: true, Audience: []meeting.PersonID{chair, secretary}},
	} {
		wantRefusal(t, w, secretary, c, meeting.VoteIsOpen)
	}

	w.mustDo(t, chair, meeting.CancelVote{Item: "alpha", Vote: "v", Reason: "Thiếu một thành viên"})
	w.mustDo(t, secretary, withdraw)
	w.mustDo(t, secretary, setMember("m8"))
	w.mark(t, attendance.Present, "m8")
	w.openWithPlan(t, "again", planWithLateArrivals())
	w.castVote(t, "m8", "again", 0)
	if r := w.castAndAnnounce(t, "again", 1, 1, 1, 1, 0, 0, 0); r.Base != 8 || r.Reason != poll.ChairmanVotedAgainst {
		t.Errorf("%+v", r)
	}
}

func TestRuleDecidesWhetherRecusedSeatsStayInTheBase(t *testing.T) { // [Q2]
	for base, want := range map[int]poll.Verdict{7: poll.Failed, 5: poll.Passed} {
		w := newBodyOfSeven(t, 7)
		plan := planWithLateArrivals()
		plan.Poll.Rule.RecusedLeaveBase = base == 5
		wantRefusal(t, w, "m6", recuse("m7"), meeting.NotAllowed)
		wantRefusal(t, w, "m6", meeting.DeclareRecusal{Item: "alpha", Person: "m6", Reason: " "}, meeting.NeedsReason)
		w.mustDo(t, "m6", recuse("m6"))
		w.mustDo(t, chair, recuse("m7"))
		wantRefusal(t, w, "m7", meeting.WithdrawRecusal{Item: "alpha", Person: "m7"}, meeting.NotAllowed)
		wantRefusal(t, w, "m7", meeting.DeclareRecusal{Item: "alpha", Person: "m7", Reason: "Khác"}, meeting.NotAllowed)
		w.openWithPlan(t, "v", plan)
		wantRefusal(t, w, "m6", voteInFavour, meeting.Recused)
		r := w.castAndAnnounce(t, "v", 0, 0, 0, 1, 1)
		w.mustDo(t, "m6", meeting.WithdrawRecusal{Item: "alpha", Person: "m6"})
		if r.Base != base || r.Present != base || r.Verdict != want || len(w.voteByID("v").Roll.Recused) != 2 {
			t.Errorf("base %d: %+v", base, r)
		}
	}
}

func TestAttendanceCannotContradictABallot(t *testing.T) { // [C20] [C37]
	w := newBodyOfSeven(t, 7)
	w.openWithPlan(t, "v", planWithLateArrivals())
	beforeBallot := w.now.Add(time.Minute)
	w.now = w.now.Add(2 * time.Minute)
	w.castAndAnnounce(t, "v", 0, 0, 0)
	afterVote := w.now
	w.mark(t, attendance.Absent, member)
	if voter := w.state.AttendanceAt(1)[member]; !voter.Attended || voter.Left.IsZero() {
		t.Errorf("the voter has %+v", voter)
	}
	wantRefusal(t, w, secretary, meeting.RecordPresence{People: []meeting.PersonID{"m7"}, As: attendance.Absent}, meeting.NeedsReason)

	w.mustDo(t, chair, meeting.EndSitting{})
	absent := meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Absent, Sitting: 1}
	wantRefusal(t, w, secretary, absent, meeting.PersonVoted)
	wantRefusal(t, w, secretary, correction(member, attendance.Present, attendance.Span{To: beforeBallot}), meeting.PersonVoted)
	w.mustDo(t, secretary, correction(member, attendance.Present, attendance.Span{To: afterVote}))
}

func TestOnlyAnAbsentChairCanSayThatTheyPreside(t *testing.T) { // [C20]
	w := newMeetingBeforeRollCall(t)
	w.mark(t, attendance.Absent, viceChair)
	wantRefusal(t, w, secretary, meeting.PassChair{To: viceChair}, meeting.NotPresent)
	w.mustDo(t, viceChair, meeting.PassChair{To: viceChair})
	if !w.state.IsPresent(viceChair) {
		t.Error("taking the chair did not check in")
	}
}

func TestSilenceIsConsentOnlyAfterTheDeadline(t *testing.T) { // [Q2]
	for _, c := range []struct {
		rule bool
		wait time.Duration
		want []meeting.PersonID
	}{{true, time.Hour, []meeting.PersonID{"m4", "m5", member}}, {true, time.Minute, nil}, {false, time.Hour, nil}} {
		t.Run(fmt.Sprint(c.rule, c.wait), func(t *testing.T) {
			w := newBodyOfSeven(t, 1)
			plan := planWithLateArrivals()
			plan.InAdvance = true
			plan.Until = w.now.Add(time.Hour)
			plan.Poll.Rule.SilenceIsConsent = c.rule
			w.mustDo(t, secretary, recuse("m6"))
			w.openWithPlan(t, "v", plan)
			w.mustDo(t, secretary, meeting.RemoveParticipant{Person: "m7"})
			w.mustDo(t, secretary, setMember("m8"))
			wantRefusal(t, w, "m8", voteInFavour, meeting.NotAllowed)
			if c.rule {
				wantRefusal(t, w, secretary, meeting.ExtendVote{Item: "alpha", Vote: "v", Until: w.now.Add(time.Minute)}, meeting.Invalid)
			}

			w.castVote(t, chair, "v", 1)
			w.castVote(t, viceChair, "v", 0)
			w.now = w.now.Add(c.wait)

			r := w.castAndAnnounce(t, "v")
			if !slices.Equal(r.SilentConsent, c.want) || r.Base != 7 || r.Cast != 2 || (r.Verdict == poll.Passed) != (c.want != nil) {
				t.Errorf("%+v", r)
			}
		})
	}
}

func TestConsultationCountsSilenceAsConsent(t *testing.T) { // [Q2]
	plan := sampleConsultationPlan()
	plan.Rule, _ = poll.BuiltinRule(poll.RuleSetMajorityOfPresent)
	plan.Rule.SilenceIsConsent = true
	c := openConsultation(t, plan)
	c.want("", chair, answerWith(disagree, disagree))
	c.removed = map[meeting.PersonID]bool{delegate: true}
	c.reachDeadline()
	if r := c.ConsultationQuestions()[1].Result; len(r.SilentConsent) != 3 || r.Base != 4 || r.Verdict != poll.Passed {
		t.Errorf("%+v", r)
	}
}
