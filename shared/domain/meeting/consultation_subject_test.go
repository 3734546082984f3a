package meeting_test

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// newSubjectMeeting returns a draft meeting with the items "open", to which guest is invited, and "closed", which member may not see.
func newSubjectMeeting(t *testing.T) *consultation {
	m := &consultation{t: t, now: consultationStart}
	m.room.People = map[meeting.PersonID]roster.Person{chair: {ID: chair, Name: "An"}, delegate: {ID: delegate, Name: "Chi"}}
	m.room.Org.Bodies = map[org.BodyID]org.Body{"b": {ID: "b", Members: []org.Membership{{Person: chair, Role: org.Chairman}}}}
	withRole := func(who meeting.PersonID, role meeting.Role) meeting.Command {
		return meeting.SetParticipant{Participant: meeting.Participant{Person: who, Name: string(who), Roles: []meeting.Role{role}}}
	}

	m.want("", secretary,
		meeting.Create{Description: meeting.Description{Title: "Phiên họp", Body: "b"}, Creator: meeting.Participant{Name: "Vân"}},
		setMember(member),
		setMember(delegate),
		withRole(guest, meeting.Guest),
		withRole(secondSecretary, meeting.Secretary),
		meeting.AddItem{
			ID:       "open",
			Type:     meeting.ItemDecide,
			Details:  meeting.ItemDetails{Title: "Dự toán"},
			Audience: []meeting.PersonID{guest},
		},
		meeting.AddItem{
			ID:         "closed",
			Type:       meeting.ItemDecide,
			Details:    meeting.ItemDetails{Title: "Nhân sự"},
			Restricted: true,
			Audience:   []meeting.PersonID{chair, delegate},
		},
	)
	return m
}

func createFor(item meeting.ItemID) meeting.Create {
	return meeting.Create{
		Description: meeting.Description{Purpose: meeting.ForOpinions},
		Subject:     meeting.Subject{Meeting: "m", Item: item},
	}
}

// draftFor returns a consultation on an item of m. It sees later changes of m.
func draftFor(m *consultation, item meeting.ItemID) *consultation {
	c := &consultation{t: m.t, now: m.now, room: m.room, subject: &m.State}
	c.want("", secretary, createFor(item))
	return c
}

func (c *consultation) wantPeople(want ...meeting.PersonID) {
	c.t.Helper()
	slices.Sort(want)
	if got := slices.Sorted(maps.Keys(c.People)); !slices.Equal(got, want) {
		c.t.Fatalf("got the participants %v, want %v", got, want)
	}

	for _, who := range want {
		if c.MaySeeMeeting(who) && !c.MaySeeItem(who, meeting.ConsultationItem) {
			c.t.Fatalf("%s takes part, but cannot read the questions", who)
		}
	}
}

func TestConsultationStartsFromItsSubject(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	m.want("", secretary, meeting.DeclareRecusal{Item: "closed", Person: delegate, Reason: "Là ứng viên"})

	none := &consultation{t: t, now: m.now, subject: &m.State}
	none.want(meeting.NotFound, secondSecretary, createFor("closed"), createFor("missing"))
	none.want(meeting.NotFound, member, createFor("open"))
	m.want("", secretary, meeting.Publish{})
	none.want(meeting.NotAllowed, member, createFor("open"))

	c := draftFor(m, "closed")
	c.want("", secretary, createFor("closed"))
	c.want(meeting.IDAlreadyUsed, secretary, createFor("open"))
	c.wantPeople(secretary, chair, delegate)
	if c.Title != "Nhân sự" || c.Body != "b" || !c.IsRestrictedConsultation() || !c.People[chair].HasRole(meeting.Chair) {
		t.Errorf("got %+v", c.State)
	}
	if got := c.Contents[meeting.ConsultationItem].RecusalReason(delegate); got != "Là ứng viên" {
		t.Errorf("got the recusal %q", got)
	}

	open := draftFor(m, "open")
	open.wantPeople(secretary, secondSecretary, chair, member, delegate)
	open.want(meeting.OutsideAudience, secretary, setMember(guest), setMember(viceChair))
}

func TestOnlyTheSubjectsAudienceTakesPart(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	c := draftFor(m, "closed")
	c.want(meeting.OutsideAudience, secretary, setMember(member))

	plan := sampleConsultationPlan()
	c.want("", secretary, plan)
	c.want(meeting.BodyMembersDiffer, secretary, meeting.SubmitConsultation{}) // a part of the body decides nothing

	widen := meeting.SetAudience{ID: "closed", Restricted: true, Audience: []meeting.PersonID{chair, delegate, member}}
	narrow := meeting.SetAudience{ID: "closed", Restricted: true, Audience: []meeting.PersonID{chair, delegate}}
	m.want("", secretary, widen)
	c.want("", secretary, setMember(member))
	m.want("", secretary, narrow)
	c.want(meeting.OutsideAudience, secretary, meeting.SubmitConsultation{})

	m.want("", secretary, widen)
	c.want("", secretary, meeting.SubmitConsultation{})
	m.want("", secretary, narrow)
	c.want(meeting.OutsideAudience, chair, meeting.SendConsultation{Submission: 1})

	c.want("", "", meeting.FollowSubject{})
	c.want(meeting.ChangedSinceRead, chair, meeting.SendConsultation{Submission: 1})
	plan.Rule, _ = poll.BuiltinRule(poll.RuleSetStrawPoll)
	c.want("", secretary, plan, meeting.SubmitConsultation{})
	c.want("", chair, meeting.SendConsultation{Submission: 2})
	c.want("", delegate, answerWith(agree, agree))

	m.want("", secretary, meeting.RemoveItem{ID: "closed"})
	c.want("", "", meeting.FollowSubject{})
	c.wantPeople(secretary, chair, delegate)
	c.want(meeting.OutsideAudience, secretary, setMember(secondSecretary))
}

func TestConsultationFollowsANarrowerAudience(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	c := draftFor(m, "open")
	c.want("", secretary, meeting.RemoveParticipant{Person: secondSecretary}, sampleConsultationPlan(), meeting.SubmitConsultation{})
	c.want("", chair, meeting.SendConsultation{Submission: 1})
	c.want("", member, answerWith(agree, agree))

	m.want("", secondSecretary, meeting.SetAudience{ID: "open", Restricted: true, Audience: []meeting.PersonID{chair, delegate}})
	c.want("", "", meeting.FollowSubject{})
	c.wantPeople(secondSecretary, chair, delegate)
	c.want(meeting.OutsideAudience, secretary, meeting.TakeOver{By: meeting.Participant{Name: "Vân"}})

	c.want("", chair, answerWith(agree, disagree))
	c.reachDeadline()
	if r := c.ConsultationQuestions()[0].Result; r.For != 2 || r.Base != 3 || r.Verdict != poll.Passed {
		t.Errorf("the member who left does not count: %+v", r)
	}

	m.want("", secondSecretary, meeting.SetAudience{ID: "open"}, meeting.RemoveParticipant{Person: delegate})
	c.want("", "", meeting.FollowSubject{})
	c.wantPeople(secondSecretary, chair, member, secretary)

	summary := meeting.OfficialRef{Type: official.OpinionSummary}
	if c.RestrictedItemOf(summary) == "" || c.PublicTitle() == c.Title {
		t.Error("the restriction was lifted")
	}
}

func sentFor(m *consultation, item meeting.ItemID) *consultation {
	c := draftFor(m, item)
	c.want("", secretary, sampleConsultationPlan(), meeting.SubmitConsultation{})
	c.want("", chair, meeting.SendConsultation{Submission: 1})
	return c
}

// restrictByMistake narrows the audience of the item "open" to its secretary, and undoes that.
func restrictByMistake(m, c *consultation, meanwhile func()) {
	m.want("", secretary, meeting.SetAudience{ID: "open", Restricted: true})
	c.want("", "", meeting.FollowSubject{})
	c.wantPeople(secretary)

	meanwhile()
	m.want("", secretary, meeting.SetAudience{ID: "open"})
	c.want("", "", meeting.FollowSubject{})
}

func TestExcludedPeopleReturnWithTheAudience(t *testing.T) { // [Y9]
	for _, isClosed := range []bool{false, true} {
		m := newSubjectMeeting(t)
		c := sentFor(m, "open")
		c.want("", delegate, answerWith(agree, agree))
		before := c.People

		restrictByMistake(m, c, func() {
			if isClosed {
				c.reachDeadline()
			}
		})
		if !reflect.DeepEqual(c.People, before) || len(c.Consultation.Excluded) > 0 {
			t.Errorf("closed %t: people %+v, were %+v", isClosed, c.People, before)
		}
		if !c.HasAnswered(delegate) || !c.MaySeeItem(delegate, meeting.ConsultationItem) {
			t.Errorf("closed %t: the answer is lost, or cannot be read", isClosed)
		}
		if !isClosed {
			c.want("", member, answerWith(agree, agree))
		}
	}
}

func TestPersonWhoWasNotAskedDoesNotReturnAsAMember(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	c := draftFor(m, "open")
	m.want("", secretary, meeting.RemoveParticipant{Person: member})
	c.want("", "", meeting.FollowSubject{})
	c.want("", secretary, sampleConsultationPlan(), meeting.SubmitConsultation{})
	c.want("", chair, meeting.SendConsultation{Submission: 1})

	m.want("", secretary, setMember(member))
	c.want("", "", meeting.FollowSubject{})
	if c.MaySeeMeeting(member) {
		t.Errorf("people: %+v", c.People)
	}
}

func TestRemovedItemKeepsItsRestriction(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	c := sentFor(m, "open")
	m.want("", secretary,
		meeting.SetAudience{ID: "open", Restricted: true, Audience: []meeting.PersonID{chair}},
		meeting.RemoveItem{ID: "open"},
	)

	c.want("", "", meeting.FollowSubject{})
	if !c.IsRestrictedConsultation() || c.MaySeeMeeting(member) {
		t.Errorf("people: %+v", c.People)
	}
}

func TestRecusalOnTheItemCountsUntilTheSending(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	c := draftFor(m, "open")
	c.want("", secretary, sampleConsultationPlan(), meeting.SubmitConsultation{})
	m.want("", secretary, meeting.DeclareRecusal{Item: "open", Person: delegate, Reason: "Là ứng viên"})
	c.want("", chair, meeting.SendConsultation{Submission: 1})

	if slices.Contains(c.ConsultedMembers(), delegate) || c.try(delegate, answerWith(agree, agree)) == "" {
		t.Errorf("the recused member is asked: %v", c.ConsultedMembers())
	}
}

func TestRecusalIsWithdrawnOnTheItemFirst(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	m.want("", secretary, meeting.DeclareRecusal{Item: "open", Person: delegate, Reason: "Là ứng viên"})
	c := draftFor(m, "open")
	withdraw := meeting.WithdrawRecusal{Item: meeting.ConsultationItem, Person: delegate}
	c.want(meeting.RecusedInSubject, secretary, withdraw)

	m.want("", secretary, meeting.WithdrawRecusal{Item: "open", Person: delegate})
	c.want("", secretary, withdraw, sampleConsultationPlan(), meeting.SubmitConsultation{})
	c.want("", chair, meeting.SendConsultation{Submission: 1})
	c.want("", delegate, answerWith(agree, agree))
}

func TestPollOfADeletedMeetingIsNotSent(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	c := draftFor(m, "open")
	c.want("", secretary, sampleConsultationPlan(), meeting.SubmitConsultation{})
	m.want("", secretary, meeting.Discard{Reason: "Nhầm"})
	c.want(meeting.BadState, chair, meeting.SendConsultation{Submission: 1})
}

func TestLeaderSucceedsTheLastSecretaryOfACancelledMeeting(t *testing.T) { // [Y9]
	m := newSubjectMeeting(t)
	m.want("", secretary, meeting.Publish{})
	c := draftFor(m, "closed")
	m.want("", secretary, meeting.Cancel{Reason: "Hoãn"})

	c.room.RemovedPersonIDs = map[meeting.PersonID]bool{secretary: true}
	c.want("", "", meeting.FollowSubject{})
	if !c.People[chair].HasRole(meeting.Secretary) {
		t.Errorf("people: %+v", c.People)
	}
}
