package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

func paperAnswer(who meeting.PersonID, marks ...int) meeting.AnswerConsultation {
	c := answerWith(marks...)
	c.Entered = onPaper
	c.Person = who
	return c
}

func TestOwnAnswerReplacesOneFromPaper(t *testing.T) { // [C63]
	c := openConsultation(t, sampleConsultationPlan())
	c.want(meeting.NotAllowed, chair, paperAnswer(member, agree, agree))
	c.want(meeting.NotAllowed, secretary, paperAnswer("nobody", agree, agree))
	c.want("", secretary, paperAnswer(member, disagree, agree), paperAnswer(member, agree, agree))

	facts := c.EntriesFor(member)
	if len(facts) != 1 || facts[0].Fact != secretariat.FactAnswer || !c.ConsultationQuestions()[0].Entered.Has(member) {
		t.Fatalf("entries %+v", facts)
	}

	c.want(meeting.NotFound, member, meeting.AttachAnswerForm{AnsweredAt: c.now})
	c.want("", member, answerWith(agree, agree))
	if len(c.EntriesFor(member)) > 0 || c.ConsultationQuestions()[0].Entered.Has(member) {
		t.Error("the member's own answer counts as entered")
	}
	c.want(meeting.GivenInPerson, secretary, paperAnswer(member, disagree, disagree))
}

func TestPaperAnswerAfterTheCountIsLate(t *testing.T) { // [C63]
	c := openConsultation(t, sampleConsultationPlan())
	c.want("", secretary, paperAnswer(delegate, agree, agree))
	c.reachDeadline()

	backdated := paperAnswer(member, agree, agree)
	backdated.Entry.At = consultationStart
	c.want(meeting.AnswerTooLate, secretary, backdated)
	backdated.Late = true
	c.want("", secretary, backdated)

	_, isLate := c.Inboxes[member].Answers.Find(member, true)
	if result := c.ConsultationQuestions()[0].Result; !isLate || c.HasAnswered(member) || result.For != 1 {
		t.Errorf("late: %v, result %+v", isLate, result)
	}
}

func TestAdvanceVoteFromPaper(t *testing.T) { // [C50] [C63]
	w := newOpenMeeting(t)
	plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
	plan.Question = "Thông qua kế hoạch"
	vote := meeting.Voting{ID: "advance", Plan: plan}
	for _, b := range []meeting.Body{
		meeting.VotePrepared{Vote: vote.ID, Plan: plan},
		meeting.VoteOpened{Vote: vote.ID, Roll: w.state.CurrentVoterRoll("alpha", plan)},
	} {
		w.state = meeting.Apply(w.state, meeting.Event{Stream: meeting.ItemStream("alpha"), At: w.now, Body: b})
	}

	cast := func(who meeting.PersonID, mark int) meeting.CastVote {
		return meeting.CastVote{Entered: onPaper, Item: "alpha", Vote: vote.ID, Person: who, Ballot: answerWith(mark).Ballots[0]}
	}
	w.mustDo(t, secretary, cast(member, agree))
	key := secretariat.Key{Fact: secretariat.FactBallot, Subject: string(vote.ID), Person: member}
	if got := w.state.Secretariat["alpha"].Entry(key); got.Evidence != onPaper.Entry.Evidence {
		t.Errorf("the entry is %+v", got)
	}

	w.mustDo(t, member, cast(member, disagree))
	wantRefusal(t, w, secretary, cast(member, agree), meeting.IDAlreadyUsed)

	w.state = meeting.Apply(w.state, meeting.Event{Stream: meeting.ItemStream("alpha"), At: w.now, Body: meeting.VoteClosed{Vote: vote.ID}})
	wantRefusal(t, w, secretary, cast(delegate, agree), meeting.BadState)
}
