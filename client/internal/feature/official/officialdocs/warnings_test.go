package officialdocs

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
)

func TestResolutionWithoutItsDraftIsQuestioned(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 2)
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua dự toán"
	m.MustExecute("van", meeting.SetParticipant{
		Participant: meeting.Participant{Person: "ngan", Name: "Ngân", Member: true, Chairman: true},
	})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("ngan", meeting.RecordPresence{As: attendance.Present})

	for _, c := range []meeting.Command{meeting.OpenSitting{}, meeting.SetItemState{Item: "1", To: meeting.Running},
		meeting.PrepareVote{Item: "1", Vote: "v", Plan: plan},
		meeting.EnterManualTally{Item: "1", Vote: "v", Tally: poll.ManualTally{Counts: []int{1, 0, 0}, Cast: 1}},
		meeting.AnnounceVote{Item: "1", Vote: "v"}, meeting.Close{}} {
		m.MustExecute("tuong", c)
	}

	c := agenda.NewMeetingContext(m.View("van"), "m", m.Now)
	refs := c.State.OfficialRefs()

	resolution := refs[slices.IndexFunc(refs, func(r meeting.OfficialRef) bool { return r.Type == official.Resolution })]
	for isGenerated, want := range map[bool][]Warning{true: {{Key: "issuing.no_draft", List: "1"}}, false: nil} {
		v := View{Viewer: official.Viewer{IsSecretary: true}}
		v.Ref = resolution
		v.IsGenerated = isGenerated
		v.fillWarnings(c, official.Version{})
		if !slices.Equal(v.Warnings(nil, nil, nil), want) {
			t.Errorf("generated %t: got %+v", isGenerated, v.Warnings(nil, nil, nil))
		}
	}
}

func TestGroupOfItemsNeedsNoConclusionForBothLevels(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("3", 0)
	m.MustExecute("van", meeting.AddItem{ID: "3-1", Parent: "3", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Tờ trình"}})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "3-1", To: meeting.Running})

	context := func() agenda.MeetingContext { return agenda.NewMeetingContext(m.View("van"), "m", m.Now) }
	if key := context().BuildItemRow("3").StateTranslationKey; key != "agenda.running" {
		t.Errorf("while its sub-item runs, the heading is %s", key)
	}

	wantOnly := func(id meeting.ItemID) {
		t.Helper()
		if got := openConclusions(context(), meeting.OfficialRef{Type: official.Minutes}); len(got) != 1 || got[0].ID != id {
			t.Errorf("got %+v, want only %s", got, id)
		}
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: "3-1", To: meeting.Done})
	wantOnly("3-1")
	m.MustExecute("van", meeting.RecordConclusion{Item: "3", Text: "Thống nhất các tờ trình."})
	wantOnly("3") // it is not approved yet
}

func TestDecisionOfUnrecordedMembersIsDoubted(t *testing.T) { // [O20]
	chairman := org.Membership{Person: "an", Role: org.Chairman}
	three := []meeting.PersonID{"an", "binh", "chi"}
	documents := []meeting.OfficialRef{{Type: official.Resolution, Key: "i.v"}, {Type: official.Minutes}, {Type: official.Notice},
		{Type: official.OpinionSummary}}

	for name, c := range map[string]struct {
		recorded  []org.Membership
		seats     []meeting.PersonID
		isDoubted bool
	}{
		"all members":            {[]org.Membership{chairman, {Person: "binh"}, {Person: "chi"}}, three, false},
		"other members":          {[]org.Membership{chairman, {Person: "dung"}}, three, true},
		"a removed account":      {[]org.Membership{chairman, {Person: "binh"}, {Person: "chi"}, {Person: "removed"}}, three, false},
		"removed after the vote": {[]org.Membership{chairman, {Person: "removed"}}, []meeting.PersonID{"an", "removed"}, false},
		"no member list":         {[]org.Membership{chairman}, three, true},
		"the Chairman himself":   {[]org.Membership{chairman}, three[:1], true},
	} {
		vote := meeting.Voting{
			ID:     "v",
			State:  meeting.Announced,
			Opened: time.Now(),
			Roll:   poll.VoterRoll{Members: c.seats, Voters: c.seats},
		}

		vote.Plan.Kind = meeting.Approval

		var context agenda.MeetingContext
		context.View.Roster.Org.Bodies = map[org.BodyID]org.Body{"committee": {ID: "committee", Members: c.recorded}}
		context.View.Roster.RemovedPersonIDs = map[meeting.PersonID]bool{"removed": true}
		context.State.Body = "committee"
		context.State.Agenda = []meeting.ItemID{"i"}
		context.State.Contents = map[meeting.ItemID]meeting.Content{"i": {Votes: []meeting.Voting{vote}}}

		for _, ref := range documents {
			if ref.Type == official.OpinionSummary {
				vote.Plan, _ = meeting.VoteTemplate(meeting.TemplateResolution)
				vote.Plan.Kind = meeting.Procedural
				context.State.Purpose = meeting.ForOpinions
				context.State.Agenda = []meeting.ItemID{meeting.ConsultationItem}
				context.State.Contents[meeting.ConsultationItem] = meeting.Content{Votes: []meeting.Voting{vote}}
			}

			var v View
			v.Ref = ref
			v.fillWarnings(context, official.Version{})

			warnings := v.Warnings(nil, nil, nil)
			if got := len(warnings) == 1 && warnings[0].DoubtsResult; got != c.isDoubted {
				t.Errorf("%s, %s: %+v", name, ref.Type, warnings)
			}
		}
	}
}

// Only release 0.1.0 announced such a result, so no command can produce it.
func TestResultThatPassedBelowHalfIsDoubted(t *testing.T) {
	for votesFor, want := range map[int][]Warning{1: {{Key: "issuing.passed_by_tie", List: "3 (1/8)", DoubtsResult: true}}, 4: nil} {
		vote := meeting.Voting{ID: "v", State: meeting.Announced, Opened: time.Now()}
		vote.Plan.Kind = meeting.Approval
		vote.Result = poll.Result{Verdict: poll.Passed, Reason: poll.ChairmanVotedFor, For: votesFor, Against: votesFor, Base: 8}

		var context agenda.MeetingContext
		context.State.Agenda = []meeting.ItemID{"i"}
		context.State.Items = map[meeting.ItemID]meeting.AgendaItem{"i": {ID: "i", Number: "3"}}
		context.State.Contents = map[meeting.ItemID]meeting.Content{"i": {Votes: []meeting.Voting{vote}}}

		var v View
		v.Ref.Type = official.Minutes
		v.fillWarnings(context, official.Version{})
		if got := v.Warnings(nil, nil, nil); !slices.Equal(got, want) {
			t.Errorf("%d of 8 votes: got %+v", votesFor, got)
		}
	}
}
