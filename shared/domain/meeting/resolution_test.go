package meeting_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

var resolutionRef = meeting.OfficialRef{Type: official.Resolution, Key: "alpha.v"}

// submitAs submits the resolution under the letterhead of a unit, and returns the refusal's code.
func (s sitting) submitAs(issuer org.UnitID) meeting.Code {
	submit := submitCommand(resolutionRef, 1)
	submit.Issuing = org.Issuing{Issuer: issuer, Symbol: "NQ-UBND"}
	configure := meeting.ConfigureOfficial{OfficialRef: resolutionRef, Version: 1, Settings: official.Settings{Issuing: submit.Issuing}}

	code := s.tryTrusted(secretary, configure)
	if other := s.tryTrusted(secretary, submit); other != code {
		s.t.Errorf("issuer %s: the settings give %q, and the submission %q", issuer, code, other)
	}

	return code
}

func (s sitting) tryTrusted(who meeting.PersonID, c meeting.Command) meeting.Code {
	events, err := meeting.Decide(s.state, meeting.Actor{Person: who, IsServer: true, Roster: *s.room}, c, s.now)
	for _, e := range events {
		s.state = meeting.Apply(s.state, e)
	}
	return refusalCode(err)
}

func TestVoteWithoutABodyMakesNoResolution(t *testing.T) { // [O20]
	forEachWayOfVoting(t, func(t *testing.T, way wayOfVoting) {
		s := newSitting(t, 3, "")
		unopened := meeting.Voting{Plan: way.plan(), State: meeting.Prepared}
		if !unopened.WithCurrentRule(*s.room, "").Plan.DecidesWithoutBody() {
			t.Error("nothing warns before the vote")
		}

		v := s.vote("alpha", way.plan(), 0, 0, 1)
		if source := v.Result.Rule.SourcePhrase().Key; v.Result.Verdict != poll.Passed || source != "vote.source.without_body" {
			t.Errorf("%s, with the source %s", v.Result.Verdict, source)
		}

		s.refuse(meeting.BadState, meeting.Describe{Description: meeting.Description{Title: "Họp", Body: official.CommitteeBody}})
		s.accept(meeting.Close{})
		if code := s.submitAs(official.CommitteeUnit); code != meeting.NotFound {
			t.Errorf("a resolution of the Committee: %q", code)
		}
	})
}

func TestBodyCanBeNamedUntilTheFirstDecision(t *testing.T) { // [U5]
	s := newSitting(t, 3, "")
	plan := waysOfVoting[0].plan()
	s.accept(prepareOnAlpha("v", plan), meeting.PoseVote{Item: "alpha", Vote: "v"})

	description := s.state.Description
	description.Body = official.CommitteeBody
	s.accept(meeting.Describe{Description: description})
	s.castOnDevices("alpha", plan, []int{0, 0, 1})
	s.accept(meeting.AnnounceVote{Item: "alpha", Vote: "v"}, meeting.Close{})
	if code := s.submitAs(official.CommitteeUnit); code != "" {
		t.Errorf("the resolution is refused: %s", code)
	}
}

func TestBodyCanBeRemovedUntilTheFirstDecision(t *testing.T) { // [U5]
	s := newSitting(t, 3, official.CommitteeBody)
	title := meeting.Description{Title: "Hội ý lãnh đạo"}
	s.accept(meeting.Describe{Description: title})
	if s.state.Body != official.CommitteeBody {
		t.Fatal("a description that omits the body removed it")
	}

	s.accept(meeting.Describe{Description: title, WithoutBody: true})
	if v := s.vote("alpha", waysOfVoting[0].plan(), 0, 0, 1); !v.Result.Rule.WithoutBody {
		t.Error("the vote is still that of the Committee")
	}

	s = newSitting(t, 3, official.CommitteeBody)
	s.vote("alpha", waysOfVoting[0].plan(), 0, 0, 1)
	s.refuse(meeting.BadState, meeting.Describe{Description: title, WithoutBody: true})
}

func TestResolutionIsIssuedByTheBodyThatVoted(t *testing.T) { // [O20]
	room := issuingRoster
	room.Org = org.Apply(room.Org, org.Change{Bodies: []org.Body{
		{ID: "group", Name: "Tổ công tác", Unit: official.CommitteeUnit},
		{ID: "team", Name: "Tổ giúp việc", Unit: official.OfficeUnit},
	}})

	forEachWayOfVoting(t, func(t *testing.T, way wayOfVoting) {
		for _, c := range []struct {
			body   org.BodyID
			issuer org.UnitID
			want   meeting.Code
		}{
			{official.CouncilBody, official.CouncilUnit, ""},
			{official.CouncilBody, official.CommitteeUnit, meeting.IssuerOfOtherBody},
			{official.CommitteeBody, official.OfficeUnit, meeting.IssuerOfOtherBody},
			{"group", official.CommitteeUnit, meeting.NoIssuingBody},
			{"team", official.OfficeUnit, meeting.NoIssuingBody},
		} {
			s := newSitting(t, 3, c.body)
			s.room = &room
			s.vote("alpha", way.plan(), 0, 0, 1)
			s.accept(meeting.Close{})
			if got := s.submitAs(c.issuer); got != c.want {
				t.Errorf("%+v: got %q", c, got)
			}
		}
	})
}

// committeeOf returns an office whose Committee has the members.
func committeeOf(members ...meeting.PersonID) *roster.State {
	room := issuingRoster
	body := room.Org.Bodies[official.CommitteeBody]
	for _, who := range members {
		body.Members = append(body.Members, org.Membership{Person: who})
	}
	room.Org = org.Apply(room.Org, org.Change{Bodies: []org.Body{body}})
	return &room
}

func TestEarlierVoteWithoutABodyNeedsAllMembersOfOne(t *testing.T) { // [O20]
	s := newSitting(t, 3, "")
	s.room = &roster.State{} // like release 0.1.0, it does not mark the rule
	s.vote("alpha", waysOfVoting[0].plan(), 0, 0, 1)
	s.accept(meeting.Close{})

	s.room = committeeOf(s.members...)
	if got := s.state.OfficialIssuing(resolutionRef, *s.room, org.DateOf(s.now)).Issuer; got != official.CommitteeUnit {
		t.Errorf("the issuer for the Committee's members is %q", got)
	}
	if code := s.submitAs(official.CommitteeUnit); code != "" {
		t.Fatalf("all members voted, but the resolution is refused: %s", code)
	}

	// Every later step is checked too, because release 0.1.0 may have taken the earlier ones.
	whole := s.room
	larger := committeeOf(append(s.members, "m4", "m5")...)
	s.now = s.now.Add(time.Hour)

	for _, step := range []official.Step{
		official.StepApprove,
		official.StepSign,
		official.StepNumber,
		official.StepSeal,
		official.StepIssue,
	} {
		who := secretary
		if step == official.StepApprove || step == official.StepSign {
			who = chair
		}

		s.events = append(s.events, meeting.Event{}) // for a new file hash
		command := s.officialCommandFor(who, resolutionRef, step)

		s.room = larger
		if code := s.tryTrusted(who, command); code != meeting.NoIssuingBody {
			t.Fatalf("%s after three of five voted: %q", step, code)
		}

		s.room = whole
		if code := s.tryTrusted(who, command); code != "" {
			t.Fatalf("%s: %s", step, code)
		}
	}
}

func TestDocumentsKnowTheVotesThatTheyState(t *testing.T) {
	s := newSitting(t, 3, official.CommitteeBody)
	s.vote("alpha", waysOfVoting[0].plan(), 0, 0, 1)
	s.hold(liveResultsVoteID, 3, 0, 0) // procedural
	s.accept(meeting.Close{})

	for ref, want := range map[meeting.OfficialRef]int{
		minutesRef: 2, noticeRef: 1, resolutionRef: 1, restrictedMinutesRef: 0, {Type: official.AttendanceList}: 0,
		s.state.OfficialRefOfVote(official.VoteProtocol, "alpha", liveResultsVoteID): 1,
	} {
		if got := s.state.VotesStatedIn(ref)["alpha"]; len(got) != want {
			t.Errorf("%+v states %d votes, want %d", ref, len(got), want)
		}
	}
}
