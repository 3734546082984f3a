package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

func TestFormIsNotReplacedBlindly(t *testing.T) { // [C52a]
	s := newPublishedMeeting(t).state
	doc, _ := s.Contents["alpha"].Document("report")
	vote := s.Contents["alpha"].Votes[0]
	for _, c := range []struct {
		seen  text.Digest
		write func(words string, seen text.Digest) meeting.Command
	}{
		{meeting.DigestOfDescription(s.Description), func(words string, seen text.Digest) meeting.Command {
			return meeting.Describe{Description: meeting.Description{Title: words}, Replaces: seen}
		}},
		{meeting.DigestOfDescription(s.Description), func(words string, seen text.Digest) meeting.Command {
			return meeting.Reschedule{Place: words, Reason: "Bão", Replaces: seen}
		}},
		{meeting.DigestOfItem(s.ItemDetails("beta")), func(words string, seen text.Digest) meeting.Command {
			return meeting.ChangeItem{ID: "beta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: words}, Replaces: seen}
		}},
		{meeting.DigestOfDocument(doc.Title, doc.Kind), func(words string, seen text.Digest) meeting.Command {
			return meeting.RetitleDocument{Item: "alpha", Document: doc.ID, Title: words, Replaces: seen}
		}},
		{meeting.DigestOfVote(vote.Plan), func(words string, seen text.Digest) meeting.Command {
			plan := newVotePlan(poll.NamesShownLive)
			plan.Question = words
			return meeting.PrepareVote{Item: "alpha", Vote: vote.ID, Plan: plan, Replaces: seen}
		}},
		{meeting.DigestOfParticipant(meeting.Participant{}), func(words string, seen text.Digest) meeting.Command {
			return meeting.SetParticipant{Participant: meeting.Participant{Person: "x", Name: words, HasNoAccount: true}, Replaces: seen}
		}},
	} {
		w := newPublishedMeeting(t)
		w.mustDo(t, secretary, c.write("Một", c.seen))
		w.mustDo(t, secretary, c.write("Một", c.seen)) // a retry
		wantRefusalCode(t, w, secretary, c.write("Hai", c.seen), meeting.ChangedSinceRead)
		w.mustDo(t, secretary, c.write("Hai", "")) // queued by release 0.1.0
	}
}

func TestPollDraftIsNotReplacedBlindly(t *testing.T) { // [C52a]
	w := newDraftMeeting(t)
	w.state = meeting.State{}
	w.mustDo(t, secretary, meeting.Create{
		Description: meeting.Description{Title: "Lấy ý kiến", Purpose: meeting.ForOpinions},
		Creator:     meeting.Participant{Name: "Thư ký"},
	})

	plan := meeting.PlanConsultation{Title: w.state.Title, Questions: []string{"Một"}, Workdays: 3}
	plan.Replaces = meeting.DigestOfConsultation(w.state)
	w.mustDo(t, secretary, plan)
	plan.Questions = []string{"Hai"}
	wantRefusalCode(t, w, secretary, plan, meeting.ChangedSinceRead)
}

func TestScriptKeepsBothWritersTexts(t *testing.T) { // [C52]
	w := newPublishedMeeting(t)
	seen := text.BaseOf(w.state.Scripts["alpha"])
	w.mustDo(t, secretary, meeting.SetScript{Item: "alpha", Text: "Một", Replaces: seen})
	w.mustDo(t, chair, meeting.SetScript{Item: "alpha", Text: "Hai", Replaces: seen})
	if got := w.state.Scripts["alpha"]; got != "Một\nHai" {
		t.Errorf("script = %q", got)
	}
}
