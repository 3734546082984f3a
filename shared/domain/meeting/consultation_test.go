package meeting_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/workday"
)

// Indices of the answers to a consultation's question.
const agree, disagree, otherOpinion = 0, 1, 2

func answerWith(marks ...int) (c meeting.AnswerConsultation) {
	for _, m := range marks {
		c.Ballots = append(c.Ballots, poll.Ballot{Marks: []int{m}})
	}
	return c
}

func sampleConsultationPlan() meeting.PlanConsultation {
	return meeting.PlanConsultation{Title: "Kế hoạch năm 2027", Questions: []string{"Thông qua kế hoạch", "Bố trí kinh phí"}, Workdays: 2}
}

func sampleConsultationCommands() []meeting.Command {
	return []meeting.Command{
		sampleConsultationPlan(),
		meeting.SubmitConsultation{},
		meeting.ReturnConsultation{Submission: 1, Reason: "Thiếu tờ trình"},
		meeting.SendConsultation{Submission: 1},
		answerWith(agree, disagree),
		meeting.RemindConsulted{},
		meeting.ExtendConsultation{Until: consultationStart.AddDate(0, 0, 10)},
		meeting.CloseConsultation{},
		meeting.ReportConsultation{Meeting: "next"},
	}
}

// consultationStart is a Friday morning in Vietnam.
var consultationStart = time.Date(2026, 10, 9, 9, 0, 0, 0, workday.VietnamTimeZone)

// consultation asks chair, who is the leader and the Chairman, viceChair, member, delegate and invitedPerson.
type consultation struct {
	t *testing.T
	meeting.State
	now     time.Time
	removed map[meeting.PersonID]bool
	room    roster.State
	subject *meeting.State // the meeting to whose item it belongs, or nil
}

// try gives a command as a person, or as the server if who is empty.
func (c *consultation) try(who meeting.PersonID, cmd meeting.Command) meeting.Code {
	actor := meeting.Actor{
		Person:          who,
		IsRoomSecretary: who == secretary,
		IsServer:        who == "",
		Roster:          c.room,
	}
	if c.removed != nil {
		actor.Roster.RemovedPersonIDs = c.removed
	}

	if c.SubjectMeetingFor(cmd) != "" {
		actor.SubjectMeeting = c.subject
	}

	switch cmd.(type) {
	case meeting.AttachAnswerForm, meeting.SignOfficial:
		actor.IsServer = true
	}

	events, err := meeting.Decide(c.State, actor, cmd, c.now)
	if refusal, ok := errors.AsType[*meeting.Refusal](err); ok {
		return refusal.Code
	}

	for _, e := range events {
		c.State = meeting.Apply(c.State, e)
	}

	return ""
}

func (c *consultation) want(code meeting.Code, who meeting.PersonID, commands ...meeting.Command) {
	c.t.Helper()
	for _, cmd := range commands {
		if got := c.try(who, cmd); got != code {
			c.t.Fatalf("%s by %q: got %q, want %q", cmd.Kind(), who, got, code)
		}
	}
}

func (c *consultation) reachDeadline() {
	c.now = c.Ends
	c.want("", "", meeting.EndVote{Item: meeting.ConsultationItem, Vote: "q1"}, meeting.EndVote{Item: meeting.ConsultationItem, Vote: "q2"})
}

func setMember(who meeting.PersonID) meeting.SetParticipant {
	return meeting.SetParticipant{Participant: meeting.Participant{Person: who, Name: string(who), Member: true}}
}

func draftConsultation(t *testing.T, plan meeting.PlanConsultation) *consultation {
	c := &consultation{t: t, now: consultationStart}
	leader := setMember(chair)
	leader.Participant.Chairman = true
	leader.Participant.Roles = []meeting.Role{meeting.Chair}

	c.want(
		"",
		secretary,
		meeting.Create{
			Description: meeting.Description{Title: "Phiếu", Purpose: meeting.ForOpinions},
			Creator:     meeting.Participant{Name: "Vân"},
		},
		plan,
	)

	c.want(meeting.ConsultationIncomplete, secretary, meeting.SubmitConsultation{})
	c.want("", secretary, leader, setMember(viceChair), setMember(member), setMember(delegate), setMember(invitedPerson))
	return c
}

func openConsultation(t *testing.T, plan meeting.PlanConsultation) *consultation {
	c := draftConsultation(t, plan)
	c.want("", secretary, meeting.SubmitConsultation{})
	c.want("", chair, meeting.SendConsultation{Submission: 1})
	return c
}

// [Y1] Every command of a meeting is tried too, so that none of them can bypass the leader or the deadline.
func TestConsultationPermissions(t *testing.T) {
	c := draftConsultation(t, sampleConsultationPlan())
	states := map[string]consultation{"draft": *c}
	c.want("", secretary, meeting.SubmitConsultation{})
	states["submitted"] = *c
	c.want("", chair, meeting.SendConsultation{Submission: 1})
	states["open"] = *c
	c.reachDeadline()
	states["closed"] = *c

	var out strings.Builder
	for _, cmd := range sampleCommands() {
		var table strings.Builder
		isAccepted := false
		writeTable(&table, cmd.Kind(), []string{"draft", "submitted", "open", "closed"}, func(who meeting.PersonID, stage string) string {
			trial := states[stage]
			if code := trial.try(who, cmd); code != "" {
				return string(code)
			}
			isAccepted = true
			return "ok"
		})

		if isAccepted {
			out.WriteString(table.String())
		}
	}

	checkGolden(t, "consultation.txt", out.String())
}

func TestMembersGetWhatTheLeaderApproved(t *testing.T) { // [Y2]
	c := draftConsultation(t, sampleConsultationPlan())
	if c.MaySeeMeeting(chair) {
		t.Error("the leader sees a draft that was not submitted")
	}

	c.want("", secretary, meeting.SubmitConsultation{})
	document := meeting.AttachDocument{
		Item:     meeting.ConsultationItem,
		Document: "d",
		Hash:     fakeHash("a"),
		Name:     "a.pdf",
		Pages:    1,
		Bytes:    1,
	}

	c.want(
		meeting.ConsultationFrozen,
		secretary,
		sampleConsultationPlan(),
		document,
		setMember(guest),
		meeting.RemoveParticipant{Person: member},
	)

	c.want("", secretary, meeting.ReturnConsultation{Submission: 1}, document, meeting.SubmitConsultation{})
	c.want(meeting.ChangedSinceRead, chair, meeting.SendConsultation{Submission: 1})
	c.removed = map[meeting.PersonID]bool{delegate: true}
	c.want("", chair, meeting.SendConsultation{Submission: 2}, meeting.SendConsultation{Submission: 2})
	if want := time.Date(2026, 10, 13, 17, 0, 0, 0, workday.VietnamTimeZone); !c.Ends.Equal(want) || len(c.ConsultedMembers()) != 4 {
		t.Errorf("deadline %v, want %v; members %v", c.Ends, want, c.ConsultedMembers())
	}

	c.want(meeting.ConsultationFrozen, secretary, document, setMember(guest))
}

func TestMemberWhoLeavesStillCounts(t *testing.T) { // [Y2]
	c := openConsultation(t, sampleConsultationPlan())
	for _, who := range []meeting.PersonID{chair, member, viceChair} {
		c.want("", who, answerWith(agree, map[bool]int{true: disagree}[who == chair]))
	}

	c.want("", secretary, meeting.RemoveParticipant{Person: member}, meeting.RemoveParticipant{Person: delegate})
	c.want(meeting.NotFound, delegate, answerWith(agree, agree))
	c.want(meeting.AnswersMissing, secretary, meeting.CloseConsultation{})
	c.removed = map[meeting.PersonID]bool{invitedPerson: true}
	c.want("", secretary, meeting.CloseConsultation{})
	first := c.ConsultationQuestions()[0].Result

	second := c.ConsultationQuestions()[1].Result
	if first.Verdict != poll.Passed || first.For != 3 || first.Base != 5 || second.Verdict != poll.Failed {
		t.Errorf("%+v\n%+v", first, second)
	}
}

func TestLateAnswerIsKeptButNotCounted(t *testing.T) { // [Y3] [Y4]
	c := openConsultation(t, sampleConsultationPlan())
	c.want(meeting.NeedsReason, member, answerWith(agree, otherOpinion))
	c.want(meeting.Invalid, member, answerWith(agree), answerWith(agree, 3))
	c.want("", member, answerWith(disagree, disagree), answerWith(agree, agree))
	c.want("", "", meeting.EndVote{Item: meeting.ConsultationItem, Vote: "q1"}, meeting.ExtendVote{
		Item:  meeting.ConsultationItem,
		Vote:  "q1",
		Until: c.Ends.Add(time.Minute),
	})

	c.reachDeadline()
	c.want("", viceChair, answerWith(agree, agree)) // within the extension after an outage
	c.now = c.now.Add(time.Minute)
	c.want(meeting.AnswerTooLate, delegate, answerWith(agree, agree))
	c.want("", "", meeting.EndVote{Item: meeting.ConsultationItem, Vote: "q1"})
	c.want("", member, answerWith(agree, agree)) // a retry
	late := answerWith(disagree, disagree)
	c.want(meeting.AnswerTooLate, member, late)
	late.Late = true
	c.want("", member, late)

	_, kept := c.Secretariat[meeting.ConsultationItem].Answers.Find(member, true)
	if !kept || c.ConsultationStage() != meeting.StageClosed {
		t.Errorf("kept: %t, stage %s", kept, c.ConsultationStage())
	}

	for _, v := range c.ConsultationQuestions() {
		if v.Result.For != 2 || v.Result.Cast != 2 {
			t.Errorf("%s: %+v", v.ID, v.Result)
		}
	}
}

func TestFewAnswersDecideNothing(t *testing.T) { // [Y4]
	ofPresent := poll.Rule{
		Set:    poll.RuleSetCustom,
		Base:   poll.OfPresent,
		Need:   poll.RequiredFraction{Num: 1, Den: 2, More: true},
		Quorum: poll.RequiredFraction{Num: 2, Den: 3},
	}

	for _, test := range []struct {
		rule    poll.Rule
		marks   []int // of chair, viceChair, member and delegate
		verdict poll.Verdict
		figures string
	}{
		{poll.Rule{}, []int{agree, disagree}, poll.Failed, "of_members"},
		{poll.Rule{}, []int{agree, disagree, agree, disagree}, poll.Failed, "of_members"},
		{poll.Rule{}, []int{otherOpinion, agree, disagree, otherOpinion}, poll.Failed, "of_members"},
		{poll.Rule{}, []int{agree, agree}, poll.Failed, "of_members"},
		{poll.Rule{}, nil, poll.Failed, "of_members"},
		{ofPresent, []int{agree}, poll.Undecided, "too_few"},
		{ofPresent, []int{agree, agree, agree, disagree}, poll.Passed, "of_answers"},
	} {
		plan := sampleConsultationPlan()
		plan.Rule = test.rule

		c := openConsultation(t, plan)
		for n, mark := range test.marks {
			answer := answerWith(mark, agree)
			answer.Ballots[0].Remark = "Góp ý"
			c.want("", []meeting.PersonID{chair, viceChair, member, delegate}[n], answer)
		}

		c.reachDeadline()
		r := c.ConsultationQuestions()[0].Result

		got := meeting.ConsultationVerdict(r).Args[0].(poll.Phrase).Key
		if r.Verdict != test.verdict || got != "consultation.figures."+test.figures {
			t.Errorf("%v: %s, %s", test.marks, r.Verdict, got)
		}
	}
}

func TestSignatureBelongsToOneAnswer(t *testing.T) { // [Y6]
	c := openConsultation(t, sampleConsultationPlan())
	file := func(letter string) official.File { return official.File{Hash: fakeHash(letter), Pages: 1, Bytes: 1} }
	form := func(letter string) meeting.Command {
		return meeting.AttachAnswerForm{AnsweredAt: c.now, Form: secretariat.AnswerForm{File: file(letter)}}
	}

	sign := func(unsigned, signed string) meeting.Command {
		return meeting.SignOfficial{
			OfficialRef:  meeting.AnswerRef,
			Version:      1,
			PreviousHash: fakeHash(unsigned),
			File:         file(signed),
			Signatures:   []official.Signature{{Role: official.ChairSigner}},
		}
	}

	c.want(meeting.NotFound, member, form("a"))
	c.want("", member, answerWith(agree, agree), form("a"), sign("a", "b"))
	staleForm := form("a")
	c.now = c.now.Add(time.Minute)
	c.want("", member, answerWith(agree, disagree))
	c.want(meeting.ChangedSinceRead, member, staleForm, sign("a", "b"))
	c.want("", member, form("c"), sign("c", "d"))

	for who, want := range map[meeting.PersonID]bool{member: true, secretary: true, chair: false} {
		if _, got := c.AnswerFileName(who, fakeHash("d")); got != want {
			t.Errorf("%s may read the form: %t", who, got)
		}
	}

	c.reachDeadline()
	documents := c.Contents[meeting.ConsultationItem].Documents
	if len(documents) != 1 || documents[0].LatestVersion().Hash != fakeHash("d") {
		t.Errorf("published: %+v", documents)
	}
}

func TestBindingConsultationAsksTheWholeBody(t *testing.T) { // [Y2]
	c := &consultation{t: t, now: consultationStart}
	c.room.People = map[meeting.PersonID]roster.Person{
		chair:    {ID: chair, Name: "An"},
		member:   {ID: member, Name: "Bình"},
		delegate: {ID: delegate, Name: "Chi"},
	}

	c.room.Org.Bodies = map[org.BodyID]org.Body{
		"b": {ID: "b", Members: []org.Membership{{Person: chair, Role: org.Chairman}, {Person: "removed"},
			{Person: member, Period: org.Period{Until: org.DateOf(c.now)}}, {Person: delegate}}},
	}
	plan := sampleConsultationPlan()

	c.want(
		"",
		secretary,
		meeting.Create{
			Description: meeting.Description{Title: "Phiếu", Purpose: meeting.ForOpinions, Body: "b"},
			Creator:     meeting.Participant{Name: "Vân"},
		},
		plan,
	)

	withoutChairman := meeting.SetParticipant{Participant: c.People[chair]}
	withoutChairman.Participant.Chairman = false
	for _, edit := range []meeting.Command{meeting.RemoveParticipant{Person: delegate}, setMember(guest), withoutChairman} {
		trial := *c
		advisory := plan
		trial.want("", secretary, edit)
		trial.want(meeting.BodyMembersDiffer, secretary, meeting.SubmitConsultation{})
		advisory.Rule, _ = poll.BuiltinRule(poll.RuleSetStrawPoll)
		trial.want("", secretary, advisory, meeting.SubmitConsultation{})
	}

	c.want("", secretary, meeting.SubmitConsultation{})
	c.now = c.now.AddDate(0, 0, 1) // a term ends while the draft waits
	c.want(meeting.BodyMembersDiffer, chair, meeting.SendConsultation{Submission: 1})

	c.want(
		"",
		secretary,
		meeting.ReturnConsultation{Submission: 1},
		meeting.RemoveParticipant{Person: member},
		meeting.SubmitConsultation{},
	)

	c.want("", chair, meeting.SendConsultation{Submission: 2})
}
