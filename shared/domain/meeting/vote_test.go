package meeting_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

var serverActor = meeting.Actor{IsServer: true}

// doAsServer runs a command with the server as its sender, and applies the resulting events.
func (w *meetingFixture) doAsServer(t rapid.TB, c meeting.Command) []meeting.Event {
	events, err := meeting.Decide(w.state, serverActor, c, w.now)
	if err != nil {
		t.Fatalf("%s: %v", c.Kind(), err)
	}

	for _, e := range events {
		w.state = meeting.Apply(w.state, e)
	}

	w.events = append(w.events, events...)
	return events
}

func (w *meetingFixture) voteByID(id meeting.VoteID) meeting.Voting {
	v, _ := w.state.Contents["alpha"].FindVote(id)
	return v
}

func (w *meetingFixture) castVote(t testing.TB, who meeting.PersonID, id meeting.VoteID, mark int) {
	t.Helper()
	w.mustDo(t, who, meeting.CastVote{Item: "alpha", Vote: id, Ballot: ballotFor(mark)})
}

// newMeetingWithOpenVote returns an open meeting in which the given vote on the item "alpha" is open.
func newMeetingWithOpenVote(t testing.TB, id meeting.VoteID) *meetingFixture {
	t.Helper()
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.PoseVote{Item: "alpha", Vote: id})
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: id, Key: "a2V5"})
	return w
}

func TestOpenVoteFromQuestionToResult(t *testing.T) {
	w := newMeetingWithOpenVote(t, liveResultsVoteID)
	v := w.voteByID(liveResultsVoteID)
	if !slices.Equal(v.Roll.Members, []meeting.PersonID{chair, member, viceChair}) || !slices.Equal(v.Roll.Voters, v.Roll.Members) ||
		v.Roll.Chairman != chair || v.State != meeting.AcceptingBallots {
		t.Fatalf("roll %+v, %s", v.Roll, v.State)
	}

	if v.Plan.About.Version != 1 {
		t.Errorf("the vote is not bound to the version shown: %+v", v.Plan.About)
	}

	w.castVote(t, chair, liveResultsVoteID, 0)
	w.castVote(t, viceChair, liveResultsVoteID, 1)
	if got := w.voteByID(liveResultsVoteID).PendingVoters(); !slices.Equal(got, []meeting.PersonID{member}) {
		t.Errorf("waiting for %v", got)
	}

	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: liveResultsVoteID})
	if v := w.voteByID(liveResultsVoteID); v.State != meeting.Tallied || v.Result.Verdict != "" {
		t.Fatalf("%s, and the room knows %+v", v.State, v.Result)
	}

	r := w.state.Sealed["alpha"].Votes[liveResultsVoteID].Result
	if r.Verdict != poll.Failed || r.Reason != poll.TooFewVotes || r.NotVoted != 1 {
		t.Errorf("%+v", r)
	}

	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: liveResultsVoteID})
	if v := w.voteByID(liveResultsVoteID); v.State != meeting.Announced || v.Result.For != 1 || v.Result.Against != 1 {
		t.Errorf("%+v", v)
	}
}

// In mode poll.NamesShownAfterResult, the item's stream reveals who has voted, but never how, until the announcement.
func TestChoicesStayHiddenUntilTheAnnouncement(t *testing.T) {
	w := newMeetingWithOpenVote(t, hiddenVoteID)
	w.mustDo(t, chair, meeting.ExtendVote{Item: "alpha", Vote: hiddenVoteID}) // no limit
	w.castVote(t, chair, hiddenVoteID, 1)
	w.castVote(t, chair, hiddenVoteID, 2) // the ballot may be changed
	w.castVote(t, viceChair, hiddenVoteID, 1)
	checkChoicesHidden(t, w)
	w.castVote(t, member, hiddenVoteID, 1) // the last one closes it
	checkChoicesHidden(t, w)
	if v := w.voteByID(hiddenVoteID); v.State != meeting.Tallied || v.Cause != meeting.ClosedAllVoted {
		t.Fatalf("%+v", v)
	}

	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: hiddenVoteID})
	v := w.voteByID(hiddenVoteID)

	chosen, _ := v.Choices.Get(chair)
	if v.Result.Against != 2 || v.Result.Neutral != 1 || !chosen.Equal(ballotFor(2)) || v.Choices.Len() != 3 {
		t.Errorf("%+v", v)
	}
}

// checkChoicesHidden checks that no event or snapshot of the item's stream contains marks or counts.
func checkChoicesHidden(t *testing.T, w *meetingFixture) {
	t.Helper()
	var public strings.Builder
	for _, e := range w.events {
		if e.Stream.Kind != meeting.StreamSealed && strings.HasPrefix(e.Body.Kind(), "vote.") {
			data, err := meeting.EncodeBody(e.Body)
			if err != nil {
				t.Fatal(err)
			}
			public.Write(data)
		}
	}

	snapshot, err := w.state.Snapshot(meeting.ItemStream("alpha"))
	if err != nil {
		t.Fatal(err)
	}

	public.Write(snapshot)
	for _, word := range []string{`"marks":[`, `"choices"`, `"verdict"`, `"for":`, `"against":1`, `"ballot"`} {
		if strings.Contains(public.String(), word) {
			t.Errorf("the item's stream tells %s", word)
		}
	}
}

// The test runs a vote twice, changing only the voters' hidden choices. The event streams that clients can read must be
// identical in both runs.
func TestStreamsDoNotDependOnHiddenChoices(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		var seen [2][]string
		changes := rapid.SliceOfN(rapid.SampledFrom([]meeting.PersonID{chair, viceChair}), 1, 6).Draw(rt, "casts")
		for i := range seen {
			w := newMeetingWithOpenVote(t, hiddenVoteID)
			for n, who := range changes {
				_, err := w.do(who, meeting.CastVote{Item: "alpha", Vote: hiddenVoteID, Ballot: ballotFor((n + i) % 3)})
				if err != nil {
					rt.Fatal(err)
				}
			}

			if _, err := w.do(chair, meeting.CloseVote{Item: "alpha", Vote: hiddenVoteID}); err != nil {
				rt.Fatal(err)
			}

			for _, e := range w.events {
				if data, err := meeting.EncodeBody(e.Body); err == nil && e.Stream.Kind != meeting.StreamSealed {
					seen[i] = append(seen[i], string(e.By)+string(data))
				}
			}
		}

		if !slices.Equal(seen[0], seen[1]) {
			rt.Fatalf("the streams tell the choices\n%v\n%v", seen[0], seen[1])
		}
	})
}

func TestSecretVote(t *testing.T) {
	w := newMeetingWithOpenVote(t, secretVoteID)
	if w.voteByID(secretVoteID).Key != "a2V5" {
		t.Error("no key")
	}

	_, err := w.do(chair, meeting.CastVote{Item: "alpha", Vote: secretVoteID, Ballot: ballotFor(0)})
	if refusalCode(err) != meeting.Invalid {
		t.Errorf("a ballot with a name in a secret vote: %v", err)
	}

	w.mustDo(t, chair, meeting.TakeBallot{Item: "alpha", Vote: secretVoteID})
	w.mustDo(t, member, meeting.TakeBallot{Item: "alpha", Vote: secretVoteID})
	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: secretVoteID})
	if v := w.voteByID(secretVoteID); v.State != meeting.PollClosed {
		t.Fatalf("%s before it is counted", v.State)
	}
	if _, err := w.do(chair, meeting.AnnounceVote{Item: "alpha", Vote: secretVoteID}); refusalCode(err) != meeting.BadState {
		t.Errorf("announced before it was counted: %v", err)
	}
	if _, err := w.do(chair, meeting.Close{}); refusalCode(err) != meeting.InUse {
		t.Errorf("the meeting was closed before the count: %v", err)
	}

	list := []poll.ListedBallot{{Token: [32]byte{9}, Marks: []int{1}}, {Token: [32]byte{3}, Marks: []int{0}}}
	w.doAsServer(t, meeting.CountVote{Item: "alpha", Vote: secretVoteID, Name: "m/alpha/secret", List: list})
	if again := w.doAsServer(t, meeting.CountVote{Item: "alpha", Vote: secretVoteID, Name: "m/alpha/secret"}); len(again) > 0 {
		t.Error("counted twice")
	}

	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: secretVoteID})
	v := w.voteByID(secretVoteID)

	sorted := []poll.ListedBallot{list[1], list[0]}
	if v.Result.Reason != poll.TooFewVotes || v.Result.Cast != 2 || v.Digest != poll.BallotListDigest("m/alpha/secret", sorted) {
		t.Errorf("%+v", v)
	}

	w.mustDo(t, chair, meeting.RepeatVote{Item: "alpha", Vote: secretVoteID, NewID: "openly", Openly: true})
	again := w.voteByID("openly")
	if again.Plan.Poll.Mode != poll.NamesShownLive || again.RepeatOf != secretVoteID || again.State != meeting.Prepared {
		t.Errorf("%+v", again)
	}
}

func TestVoteIsUndecidedIfMoreBallotsThanIssued(t *testing.T) {
	w := newMeetingWithOpenVote(t, secretVoteID)
	w.mustDo(t, chair, meeting.TakeBallot{Item: "alpha", Vote: secretVoteID})
	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: secretVoteID})
	w.doAsServer(t, meeting.CountVote{
		Item: "alpha",
		Vote: secretVoteID,
		List: []poll.ListedBallot{{Token: [32]byte{1}, Marks: []int{0}}, {Token: [32]byte{2}, Marks: []int{0}}},
	})

	if r := w.state.Sealed["alpha"].Votes[secretVoteID].Result; r.Reason != poll.TooManyBallots || r.Verdict != poll.Undecided {
		t.Errorf("%+v", r)
	}
}

func TestServerCommandsAreRefusedFromPeople(t *testing.T) {
	w := newMeetingWithOpenVote(t, secretVoteID)
	for _, c := range []meeting.Command{
		meeting.EndVote{Item: "alpha", Vote: secretVoteID, Full: true},
		meeting.CountVote{Item: "alpha", Vote: secretVoteID},
	} {
		for _, who := range allPeople {
			if _, err := meeting.Decide(w.state, actor(who), c, w.now); err == nil {
				t.Errorf("%s by %s", c.Kind(), who)
			}
		}
		if slices.Contains(meeting.CommandKinds(), c.Kind()) {
			t.Errorf("%s has a form to travel in", c.Kind())
		}
	}

	if _, err := meeting.Decide(w.state, serverActor, meeting.Close{}, w.now); refusalCode(err) != meeting.UnknownKind {
		t.Errorf("the server chairs: %v", err)
	}
}

func TestVoteDeadline(t *testing.T) {
	w := newMeetingWithOpenVote(t, hiddenVoteID) // 60 seconds
	end := w.voteByID(hiddenVoteID).Deadline
	if want := w.now.Add(time.Minute); !end.Equal(want) {
		t.Fatalf("ends at %v, want %v", end, want)
	}

	w.now = end.Add(-2 * time.Second)
	if events := w.doAsServer(t, meeting.EndVote{Item: "alpha", Vote: hiddenVoteID}); len(events) > 0 {
		t.Error("closed early")
	}

	w.now = end.Add(-time.Second)
	_, err := w.do(chair, meeting.CastVote{Item: "alpha", Vote: hiddenVoteID, Ballot: ballotFor(0)})
	if refusalCode(err) != meeting.BadState {
		t.Errorf("a ballot at the end of the time: %v", err)
	}

	w.doAsServer(t, meeting.EndVote{Item: "alpha", Vote: hiddenVoteID, CutOff: []meeting.PersonID{viceChair}})
	if v := w.voteByID(hiddenVoteID); v.Cause != meeting.ClosedByDeadline || v.State != meeting.Tallied {
		t.Errorf("%+v", v)
	}
}

func TestVoteHeldOpenForOfflineVoters(t *testing.T) {
	w := newOpenMeeting(t)
	p := testVotePlans()[hiddenVoteID]
	p.WaitForOffline, p.AutoClose = true, false
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "held", Plan: p})
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: "held"})
	w.now = w.now.Add(time.Hour)
	end := meeting.EndVote{Item: "alpha", Vote: "held", CutOff: []meeting.PersonID{viceChair, member}}
	w.doAsServer(t, end)

	v := w.voteByID("held")
	if v.State != meeting.AcceptingBallots || !slices.Equal(v.OfflineVoters, []meeting.PersonID{member, viceChair}) {
		t.Fatalf("%+v", v)
	}
	if again := w.doAsServer(t, end); len(again) > 0 {
		t.Error("told twice")
	}

	w.castVote(t, viceChair, "held", 0) // the voter has reconnected
	w.mustDo(t, chair, meeting.ExtendVote{Item: "alpha", Vote: "held", Until: w.now.Add(time.Minute)})
	if v := w.voteByID("held"); len(v.OfflineVoters) > 0 || v.Deadline.Before(w.now) {
		t.Errorf("%+v", v)
	}

	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: "held"})
}

func TestOneVoteAtATime(t *testing.T) {
	w := newMeetingWithOpenVote(t, liveResultsVoteID)
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "gamma", Vote: "other", Plan: newVotePlan(poll.NamesShownLive)})
	for _, c := range []meeting.Command{
		meeting.OpenVote{Item: "alpha", Vote: hiddenVoteID},
		meeting.PoseVote{Item: "alpha", Vote: hiddenVoteID},
		meeting.OpenVote{Item: "alpha", Vote: advanceVoteID},
		meeting.SetItemState{Item: "gamma", To: meeting.Running},
		meeting.SetItemState{Item: "alpha", To: meeting.Done},
		meeting.SetItemState{Item: "alpha", To: meeting.Withdrawn, Reason: "Rút"},
		meeting.EndSitting{},
		meeting.Close{},
	} {
		if _, err := w.do(chair, c); refusalCode(err) != meeting.InUse {
			t.Errorf("%s while a vote is open: %v", c.Kind(), err)
		}
	}

	w.mustDo(t, chair, meeting.PauseSitting{})
	w.mustDo(t, chair, meeting.ResumeSitting{})
	w.mustDo(t, chair, meeting.CancelVote{Item: "alpha", Vote: liveResultsVoteID, Reason: "Nhầm câu hỏi"})
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: hiddenVoteID})
}

func TestWrittenOpinionsBeforeMeeting(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "gamma", Vote: "more", Plan: testVotePlans()[advanceVoteID]})
	if _, err := w.do(secretary, meeting.OpenVote{Item: "alpha", Vote: advanceVoteID}); refusalCode(err) != meeting.BadState {
		t.Errorf("in a draft: %v", err)
	}

	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, secretary, meeting.OpenVote{Item: "alpha", Vote: advanceVoteID})
	w.mustDo(t, secretary, meeting.OpenVote{Item: "gamma", Vote: "more"}) // several items at once
	w.castVote(t, member, advanceVoteID, 0)
	w.mustDo(t, secretary, meeting.RemindVoters{Item: "alpha", Vote: advanceVoteID})
	w.mustDo(t, secretary, meeting.CloseVote{Item: "alpha", Vote: advanceVoteID})
	if r := w.state.Sealed["alpha"].Votes[advanceVoteID].Result; r.For != 1 || r.NotVoted != 2 {
		t.Errorf("%+v", r)
	}
}

func TestBallotCastingPermissions(t *testing.T) {
	w := newMeetingWithOpenVote(t, liveResultsVoteID)
	try := func(who meeting.PersonID, c meeting.CastVote) meeting.Code {
		c.Item = "alpha"
		_, err := meeting.Decide(w.state, actor(who), c, w.now)
		return refusalCode(err)
	}

	yes := meeting.CastVote{Vote: liveResultsVoteID, Ballot: ballotFor(0)}
	for _, who := range []meeting.PersonID{secretary, delegate, invitedPerson, meetingProjector, secondSecretary} {
		if got := try(who, yes); got != meeting.NotAllowed {
			t.Errorf("%s, who is no member: %q", who, got)
		}
	}

	for _, who := range []meeting.PersonID{guest, outsider} {
		if got := try(who, yes); got != meeting.NotFound {
			t.Errorf("%s, who does not see the item: %q", who, got)
		}
	}

	aloud := yes
	aloud.Person = member
	if got := try(delegate, aloud); got != meeting.NotAllowed {
		t.Errorf("a delegate votes for somebody: %q", got)
	}

	for name, b := range map[string]poll.Ballot{"option 3": ballotFor(3), "two": {Marks: []int{0, 1}}, "none": {}} {
		if got := try(member, meeting.CastVote{Vote: liveResultsVoteID, Ballot: b}); got != meeting.Invalid {
			t.Errorf("%s: %q", name, got)
		}
	}

	events := w.mustDo(t, secretary, meeting.CastVote{Item: "alpha", Vote: liveResultsVoteID, Person: member, Ballot: ballotFor(1)})
	if e := events[0]; e.By != secretary || e.For != member {
		t.Errorf("entered by %s for %s", e.By, e.For)
	}

	w.castVote(t, member, liveResultsVoteID, 1) // replaces the entry
	if got := try(member, yes); got != meeting.IDAlreadyUsed {
		t.Errorf("changed where the plan does not allow it: %q", got)
	}

	if events, err := w.do(member, meeting.CastVote{
		Item:   "alpha",
		Vote:   liveResultsVoteID,
		Ballot: ballotFor(1),
	}); err != nil || len(events) > 0 {
		t.Errorf("the same ballot again: %v, %v", events, err)
	}

	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: liveResultsVoteID})
	if got := try(viceChair, yes); got != meeting.BadState {
		t.Errorf("after the close: %q", got)
	}
}

// A secretary who enters ballots for others cannot learn their choices by guessing.
func TestGuessingDoesNotRevealHiddenBallot(t *testing.T) {
	w := newOpenMeeting(t)
	once := newVotePlan(poll.NamesShownAfterResult) // ballots cannot be changed
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "once", Plan: once})
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: "once"})
	w.castVote(t, member, "once", 1)

	alike := func(when string) {
		t.Helper()
		for m := range 3 {
			events, err := w.do(secretary, meeting.CastVote{Item: "alpha", Vote: "once", Person: member, Ballot: ballotFor(m)})
			if err == nil {
				t.Errorf("%s, guess %d is answered with %v", when, m, events)
			}
		}
	}

	alike("while it is open")
	if events, err := w.do(member, meeting.CastVote{Item: "alpha", Vote: "once", Ballot: ballotFor(1)}); err != nil || len(events) > 0 {
		t.Errorf("his own ballot again: %v, %v", events, err)
	}

	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: "once"})
	alike("when it is counted")
}

// A client knows neither the other voters' ballots nor the result. When it predicts the effect of closing or announcing
// a vote, the predicted state must contain no result.
func TestClientDoesNotPredictResult(t *testing.T) {
	w := newMeetingWithOpenVote(t, hiddenVoteID)
	w.castVote(t, chair, hiddenVoteID, 0)
	client := w.state
	client.Sealed = nil

	events, err := meeting.Decide(client, actor(chair), meeting.CloseVote{Item: "alpha", Vote: hiddenVoteID}, w.now)
	if err != nil || len(events) != 1 || events[0].Body.Kind() != "vote.closed" {
		t.Fatalf("%v, %v", events, err)
	}

	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: hiddenVoteID})
	client = w.state
	client.Sealed = nil
	if _, err := meeting.Decide(client, actor(chair), meeting.AnnounceVote{Item: "alpha", Vote: hiddenVoteID}, w.now); err != nil {
		t.Errorf("the button would be dead: %v", err)
	}
}

// After any commands, each ballot counts once and at most one vote is open.
func TestVoteInvariants(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newMeetingWithOpenVote(t, rapid.SampledFrom([]meeting.VoteID{liveResultsVoteID, hiddenVoteID, secretVoteID}).Draw(rt, "vote"))
		for range rapid.IntRange(1, 40).Draw(rt, "commands") {
			c := rapid.SampledFrom(sampleVoteCommands(
				rapid.SampledFrom([]meeting.VoteID{liveResultsVoteID, hiddenVoteID, secretVoteID}).Draw(rt, "of"),
			)).Draw(rt, "command")
			if b, ok := c.(meeting.CastVote); ok {
				b.Ballot = ballotFor(rapid.IntRange(0, 2).Draw(rt, "mark"))
				c = b
			}

			who := rapid.SampledFrom([]meeting.PersonID{chair, chair, member, viceChair, secretary, secondSecretary}).Draw(rt, "actor")
			if _, err := w.do(who, c); err != nil {
				continue
			}

			open := 0
			for _, v := range w.state.Contents["alpha"].Votes {
				if v.State == meeting.AcceptingBallots {
					open++
				}
				if v.Cause == meeting.ClosedByManualTally {
					continue
				}

				sealed := w.state.Sealed["alpha"].Votes[v.ID]
				if (v.State == meeting.Tallied) && (!sealed.Counted || sealed.Result.Cast != v.Voted.Len()) {
					rt.Fatalf("%s: %d took part, %+v", v.ID, v.Voted.Len(), sealed.Result)
				}
				if v.State == meeting.Announced && fmt.Sprint(v.Result) != fmt.Sprint(sealed.Result) {
					rt.Fatalf("announced %+v, counted %+v", v.Result, sealed.Result)
				}
			}

			if open > 1 {
				rt.Fatalf("%d votes are open", open)
			}
		}
	})
}

// After a vote is tallied, its VoteRecord does not change when participants are renamed or removed, or when another
// person takes over as chair.
func TestVoteRecordIsFrozenAtTally(t *testing.T) {
	w := newMeetingWithOpenVote(t, liveResultsVoteID)
	was := w.state.People[member]
	w.castVote(t, chair, liveResultsVoteID, 0)
	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: liveResultsVoteID})

	r := w.state.Sealed["alpha"].Votes[liveResultsVoteID].Record
	if r.Presiding != chair ||
		r.Secretary != secondSecretary ||
		r.Title != w.state.Title ||
		r.Item != w.state.ItemDetails("alpha").Title ||
		r.Number != w.state.ItemNumber("alpha") {
		t.Fatalf("%+v", r)
	}

	renamed := was
	renamed.Name = "Tên Mới"
	renamed.Position = "Chức vụ mới"
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: renamed})
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: member})
	w.mustDo(t, chair, meeting.PassChair{To: viceChair})
	sealed := w.state.Sealed["alpha"].Votes[liveResultsVoteID].Record

	at := slices.IndexFunc(sealed.People, func(p meeting.Participant) bool { return p.Person == member })
	if sealed.Presiding != chair || at < 0 || sealed.People[at].Name != was.Name || sealed.People[at].Position != was.Position {
		t.Errorf("the record has changed: %+v", sealed)
	}

	// A vote has no VoteRecord if it is not tallied yet. For such a vote, the
	// person's last known name is used.
	if p, ok := w.state.Person(member); !ok || p.Name != "Tên Mới" {
		t.Errorf("who was removed is %+v, %t", p, ok)
	}

	w.mustDo(t, secretary, meeting.SetParticipant{Participant: was})
	if len(w.state.FormerParticipants) > 0 {
		t.Errorf("who is back is among the former: %+v", w.state.FormerParticipants)
	}
}
