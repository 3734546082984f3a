package meeting_test

import (
	"slices"
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
)

func withRoles(w *meetingFixture, who meeting.PersonID, roles ...meeting.Role) meeting.SetParticipant {
	p := w.state.People[who]
	p.Roles = roles
	return meeting.SetParticipant{Participant: p}
}

func enteredFact(w *meetingFixture, who meeting.PersonID, fact secretariat.Fact) (meeting.EnteredFact, bool) {
	all := w.state.EntriesFor(who)
	at := slices.IndexFunc(all, func(f meeting.EnteredFact) bool { return f.Fact == fact })
	if at < 0 {
		return meeting.EnteredFact{}, false
	}
	return all[at], true
}

// holdVoteOnDevices announces the vote "v" at minute 20, in which only the chair casts a ballot.
func holdVoteOnDevices(t *testing.T, w *meetingFixture) {
	w.now = minute(20)
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "v", Plan: newVotePlan(poll.NamesShownLive)})
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: "v"})
	w.mustDo(t, chair, meeting.CastVote{Item: "alpha", Vote: "v", Ballot: ballotFor(0)})
	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: "v"})
	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: "v"})
	w.now = minute(40)
}

func TestSecretaryCannotTakeThePowerToApproveFromAChair(t *testing.T) {
	reopened := newPastMeeting(t)
	reopened.mustDo(t, secretary, countOf(liveResultsVoteID, 3, 0))
	reopened.mustDo(t, secretary, meeting.Reopen{})
	sitting := newOpenMeeting(t)
	holdVoteOnDevices(t, sitting)

	for _, w := range []*meetingFixture{reopened, sitting} {
		w.mustDo(t, secretary, withRoles(w, secretary, meeting.Chair, meeting.Secretary))
		for _, c := range []meeting.Command{
			meeting.RemoveParticipant{Person: viceChair},
			withRoles(w, viceChair),
			withRoles(w, viceChair, meeting.Chair, meeting.Secretary),
			meeting.SetAudience{ID: "alpha", Restricted: true, Audience: []meeting.PersonID{member}},
		} {
			wantRefusal(t, w, secretary, c, meeting.InUse)
		}
		wantRefusal(t, w, secretary, meeting.AllowActing{Person: secondSecretary, On: true}, meeting.NotAllowed)

		w.mustDo(t, secretary, meeting.SetAudience{ID: "alpha", Restricted: true, Audience: []meeting.PersonID{chair, member}})
		w.mustDo(t, secretary, withRoles(w, delegate, meeting.Chair))
		w.mustDo(t, secretary, withRoles(w, delegate)) // it was the wrong person
	}
}

func TestSecretaryChangesChairsBeforeAnyResult(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, withRoles(w, viceChair))
}

func TestOnlyARecordedSittingMarksAChairAsRecorded(t *testing.T) {
	w := newOpenMeeting(t)
	marked := withRoles(w, viceChair, meeting.Chair)
	marked.Participant.IsChairByRecord = true
	w.mustDo(t, secretary, marked)
	if w.state.People[viceChair].IsChairByRecord {
		t.Error("the next sitting.record would take the role from an invited chair")
	}
}

func TestAnnulmentAfterTheSittingIsEnteredForTheChairs(t *testing.T) {
	w := newOpenMeeting(t)
	holdVoteOnDevices(t, w)
	w.mustDo(t, chair, meeting.AllowActing{Person: secretary, On: true})
	w.mustDo(t, chair, meeting.EndSitting{})
	w.mustDo(t, secretary, meeting.AnnulVote{Item: "alpha", Vote: "v", Reason: "Nhầm câu hỏi"})

	if consent, _ := enteredFact(w, chair, secretariat.FactConsent); consent.Text != "Nhầm câu hỏi" {
		t.Errorf("the chair reads the consent %+v", consent)
	}
	if _, ok := enteredFact(w, viceChair, secretariat.FactCount); !ok {
		t.Error("the other chair does not see the annulment")
	}
}

func TestInvitedChairsSeeACorrectionToWhichARecordedChairAgreed(t *testing.T) {
	w := newPastMeeting(t)
	w.mustDo(t, secretary, countOf(liveResultsVoteID, 3, 0))
	w.now = minute(25 * 60)
	w.mustDo(t, secretary, recordedSitting(1, 0, 180, member))

	correction := countOf(liveResultsVoteID, 2, 1)
	correction.Reason = "Đếm nhầm"
	correction.ConsentOf = member
	w.mustDo(t, secretary, correction)

	if count, _ := enteredFact(w, chair, secretariat.FactCount); count.EnteredAt.Before(minute(25 * 60)) {
		t.Errorf("the chair's entry is of %v", count.EnteredAt)
	}
}

func TestRollCallCannotChangeTheAttendanceBehindAResult(t *testing.T) {
	w := newMeetingBeforeRollCall(t)
	w.mark(t, attendance.Present, viceChair)
	holdVoteOnDevices(t, w)
	wantRefusal(t, w, secretary, meeting.RecordPresence{People: []meeting.PersonID{viceChair}, As: attendance.Absent}, meeting.NeedsReason)

	w.mustDo(t, chair, meeting.EndSitting{})
	w.now = minute(300)
	for _, as := range []attendance.Presence{attendance.Present, attendance.Left} {
		wantRefusal(t, w, member, meeting.RecordPresence{As: as, Sitting: 1}, meeting.NeedsReason)
	}
}

func TestReviewListsADeviceVoteThatALaterRollCallContradicts(t *testing.T) {
	w := newMeetingBeforeRollCall(t)
	holdVoteOnDevices(t, w)
	w.mustDo(t, delegate, meeting.RecordPresence{As: attendance.Present})
	if got := problemsOfKind(w, meeting.RollDiffers); len(got) != 0 {
		t.Errorf("after a late arrival: %v", got)
	}

	w.mustDo(t, secretary, meeting.RecordPresence{People: []meeting.PersonID{member, viceChair}, As: attendance.Present})
	if got := problemsOfKind(w, meeting.RollDiffers); len(got) != 1 {
		t.Errorf("after a roll call that counts for the whole sitting: %v", got)
	}
}

func TestChoosingTheWrongChairLeavesNothingFalseUnnoticed(t *testing.T) {
	w := newPastMeeting(t)
	guest := meeting.Participant{Person: outsider, Name: "Khách", WholeMeetingGuest: true}
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: guest})
	wantRefusal(t, w, secretary, recordedSitting(1, 0, 180, outsider), meeting.NoChair)

	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: member, As: attendance.Absent, Excuse: "Ốm"})
	wantRefusal(t, w, secretary, recordedSitting(1, 0, 180, member), meeting.NotPresent)

	w.mustDo(t, secretary, recordedSitting(1, 0, 180, delegate))
	w.mustDo(t, secretary, recordedSitting(1, 0, 180, chair))
	if got := problemsOfKind(w, meeting.FormerChair); len(got) != 1 || got[0].Person != delegate {
		t.Errorf("review: %v", got)
	}

	w.now = minute(25 * 60)
	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: delegate, As: attendance.Present})
	if got := problemsOfKind(w, meeting.FormerChair); len(got) != 0 {
		t.Errorf("after the secretary has confirmed the attendance: %v", got)
	}
}

func TestReviewListsAnAdoptedItemThatIsWithdrawn(t *testing.T) {
	w := newPastMeeting(t)
	plan := newVotePlan(poll.NamesShownLive)
	plan.Kind = meeting.Approval
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "plan", Plan: plan})
	w.mustDo(t, secretary, countOf("plan", 3, 0))
	w.mustDo(t, secretary, meeting.RecordItem{Item: "alpha", State: meeting.Withdrawn, Reason: "Nhầm"})
	if got := problemsOfKind(w, meeting.AdoptedButDropped); len(got) != 1 {
		t.Errorf("review: %v", got)
	}
}

func TestReopeningCanContinueTheSittingThatWasJustClosed(t *testing.T) { // [C58]
	w := newOpenMeeting(t)
	w.now = minute(60)
	w.mustDo(t, chair, meeting.Close{})
	w.now = minute(61)
	w.mustDo(t, secretary, meeting.Reopen{ContinuesSitting: true})
	if s := w.state; s.Phase != meeting.Open || len(s.Sittings) != 1 || !s.Sittings[0].Ended.IsZero() || !s.IsPresent(member) {
		t.Errorf("%s, with the sittings %+v", s.Phase, s.Sittings)
	}

	wantRefusal(t, w, secretary, withRoles(w, viceChair), meeting.InUse)

	w.mustDo(t, chair, meeting.Close{})
	w.now = minute(200)
	w.mustDo(t, secretary, recordedSitting(1, 0, 199, chair))
	wantRefusal(t, w, secretary, meeting.Reopen{ContinuesSitting: true}, meeting.BadState)
}

func TestReviewListsATurnThatWasWrittenBetweenTwoSittings(t *testing.T) { // [C56]
	w := newOpenMeeting(t)
	untimed := func(id secretariat.NoteID, item meeting.ItemID) meeting.WriteNote {
		c := turn(item, id, member, "Nhất trí.")
		c.At = minute(30)
		c.IsTimeUnknown = true
		return c
	}

	w.now = minute(60)
	w.mustDo(t, chair, meeting.EndSitting{})
	w.now = minute(300)
	w.mustDo(t, secretary, untimed("early", "alpha"))
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.Close{})
	w.now = minute(24 * 60)
	w.mustDo(t, secretary, untimed("next-day", "gamma"))

	if got := problemsOfKind(w, meeting.TurnAfterSitting); len(got) != 1 || got[0].Item != "alpha" || got[0].Sitting != 1 {
		t.Errorf("review: %v", got)
	}
}

func TestVoterFromTheCrowdCanBeNamedAfterTheCount(t *testing.T) { // [C55]
	w := newPastMeeting(t)
	for _, p := range w.state.People {
		p.Member = false
		p.Chairman = false
		w.state.People[p.Person] = p
	}

	withCrowd := func(n int) meeting.RecordSitting {
		c := recordedSitting(1, 0, 180, chair)
		c.Unnamed = n
		return c
	}
	w.mustDo(t, secretary, withCrowd(50))

	plan, _ := meeting.VoteTemplate(meeting.TemplateMajorityOfPresent)
	plan.Question = "Làm đường"
	plan.Electors = meeting.NamedElectors
	plan.Named = []meeting.PersonID{delegate}
	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: delegate, As: attendance.Present})
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "road", Plan: plan})
	count := countOf("road", 48, 3)
	count.Tally.Chairman = -1
	count.Unnamed = 50
	w.mustDo(t, secretary, count)
	wantRefusal(t, w, secretary, withCrowd(49), meeting.MoreVotersThanAttendees)

	named := meeting.Participant{Person: "hoa", Name: "Nông Thị Hoa", HasNoAccount: true, WholeMeetingGuest: true}
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: named})
	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: "hoa", As: attendance.Present})
	w.mustDo(t, secretary, withCrowd(49))
	wantRefusal(t, w, secretary, withCrowd(48), meeting.MoreVotersThanAttendees)
	if events := w.mustDo(t, secretary, count); len(events) != 0 {
		t.Errorf("the same count again has the events %v", events)
	}

	w.mustDo(t, secretary, meeting.CorrectAttendance{Sitting: 1, Person: "hoa", As: attendance.Absent})
	if got := problemsOfKind(w, meeting.RollDiffers); len(got) != 1 {
		t.Errorf("with fewer attendees than voters, the review has %v", got)
	}
}
