package meeting_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
)

// stateFingerprint serializes a state for comparison.
func stateFingerprint(t rapid.TB, s meeting.State) string {
	t.Helper()
	snapshot, err := s.Snapshot(meeting.MeetingStream())
	if err != nil {
		t.Fatal(err)
	}

	contents, err := json.Marshal(s.Contents)
	if err != nil {
		t.Fatal(err)
	}

	sealed, err := json.Marshal(s.Sealed)
	if err != nil {
		t.Fatal(err)
	}

	desks, err := json.Marshal(s.Secretariat)
	if err != nil {
		t.Fatal(err)
	}

	boxes, err := json.Marshal(s.Inboxes)
	if err != nil {
		t.Fatal(err)
	}

	return fmt.Sprint(s.Scripts) + string(boxes) + string(snapshot) + "\n" + string(contents) + "\n" + string(sealed) + "\n" + string(desks)
}

// runRandomCommands runs random commands by random actors and calls afterEach after each command.
func runRandomCommands(
	t *rapid.T,
	tb testing.TB,
	afterEach func(w *meetingFixture, before meeting.State, who meeting.PersonID, c meeting.Command, events []meeting.Event, err error),
) *meetingFixture {
	w := genMeeting(t, tb)
	for range rapid.IntRange(1, 60).Draw(t, "commands") {
		who := genActor(t, w.state)
		c := genCommand(t)
		before := w.state
		events, err := w.do(who, c)
		if afterEach != nil {
			afterEach(w, before, who, c, events, err)
		}
	}

	return w
}

func TestReplayOfTheLogEqualsTheLiveState(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(rt, t, nil)
		var again meeting.State
		for _, e := range w.events {
			again = meeting.Apply(again, encodeAndDecodeEvent(rt, e))
		}
		wantEqualStates(rt, w.state, again)
	})
}

// encodeAndDecodeEvent encodes and decodes the event's body.
func encodeAndDecodeEvent(t rapid.TB, e meeting.Event) meeting.Event {
	t.Helper()
	data, err := meeting.EncodeBody(e.Body)
	if err != nil {
		t.Fatal(err)
	}
	if e.Body, err = meeting.DecodeBody(data); err != nil {
		t.Fatal(err)
	}

	return e
}

func wantEqualStates(t rapid.TB, want, got meeting.State) {
	t.Helper()
	if w, g := stateFingerprint(t, want), stateFingerprint(t, got); w != g {
		t.Fatalf("states differ\nwant %s\ngot  %s", w, g)
	}
}

func TestStreamsApplyIndependently(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(rt, t, nil)
		alone := map[meeting.Stream]meeting.State{}
		for _, e := range w.events {
			alone[e.Stream] = meeting.Apply(alone[e.Stream], e)
		}

		streams := []meeting.Stream{meeting.MeetingStream(), meeting.AbsenceStream(), meeting.SecretariatStream("")}
		for _, who := range allPeople {
			streams = append(streams, meeting.InboxStream(who))
		}

		for _, id := range itemIDs {
			streams = append(streams,
				meeting.ItemStream(id),
				meeting.SealedStream(id),
				meeting.SecretariatStream(id),
				meeting.ScriptStream(id),
			)
		}

		for _, stream := range streams {
			if want, got := snapshotOf(rt, w.state, stream), snapshotOf(rt, alone[stream], stream); want != got {
				rt.Fatalf("the stream %v alone\nwant %s\ngot  %s", stream, want, got)
			}
		}
	})
}

func TestSnapshotPlusRemainingEventsEqualsReplay(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(rt, t, nil)
		cut := rapid.IntRange(0, len(w.events)).Draw(rt, "cut")
		var s meeting.State
		for _, e := range w.events[:cut] {
			s = meeting.Apply(s, e)
		}

		var restored meeting.State
		snapshot, err := s.Snapshot(meeting.MeetingStream())
		if err != nil {
			rt.Fatal(err)
		}
		if restored, err = restored.Restore(meeting.MeetingStream(), snapshot); err != nil {
			rt.Fatal(err)
		}

		for id := range s.Contents {
			item, err := s.Snapshot(meeting.ItemStream(id))
			if err != nil {
				rt.Fatal(err)
			}
			if restored, err = restored.Restore(meeting.ItemStream(id), item); err != nil {
				rt.Fatal(err)
			}
		}

		for id := range s.Secretariat {
			sealed, err := s.Snapshot(meeting.SecretariatStream(id))
			if err != nil {
				rt.Fatal(err)
			}
			if restored, err = restored.Restore(meeting.SecretariatStream(id), sealed); err != nil {
				rt.Fatal(err)
			}
		}

		for who := range s.Inboxes {
			sealed, err := s.Snapshot(meeting.InboxStream(who))
			if err != nil {
				rt.Fatal(err)
			}
			if restored, err = restored.Restore(meeting.InboxStream(who), sealed); err != nil {
				rt.Fatal(err)
			}
		}

		for id := range s.Sealed {
			sealed, err := s.Snapshot(meeting.SealedStream(id))
			if err != nil {
				rt.Fatal(err)
			}
			if restored, err = restored.Restore(meeting.SealedStream(id), sealed); err != nil {
				rt.Fatal(err)
			}
		}

		for id := range s.Scripts {
			script, err := s.Snapshot(meeting.ScriptStream(id))
			if err != nil {
				rt.Fatal(err)
			}
			if restored, err = restored.Restore(meeting.ScriptStream(id), script); err != nil {
				rt.Fatal(err)
			}
		}

		for _, e := range w.events[cut:] {
			restored = meeting.Apply(restored, e)
		}

		wantEqualStates(rt, w.state, restored)
	})
}

var refusalCodes = []meeting.Code{
	meeting.MayNotApprove, meeting.OwnSubmission,
	meeting.NotAllowed, meeting.NotFound, meeting.BadState, meeting.Invalid, meeting.TooMany,
	meeting.IDAlreadyUsed, meeting.ChangedSinceRead, meeting.SpeakerListIsClosed, meeting.NeedsReason, meeting.NoChair,
	meeting.InUse,
	meeting.MinutesApproved, meeting.OutsideSitting, meeting.PersonPresided, meeting.PersonVoted, meeting.PersonSpoke,
	meeting.PersonTookNotes, meeting.NeedsConsent, meeting.NeedsReview, meeting.HasProceedings, meeting.UnknownKind,
	meeting.VoteIsOpen, meeting.NotPresent, meeting.ArrivedTooLate, meeting.SeatTaken, meeting.Recused,
	meeting.MarkedAway,
	meeting.RollDiffersFromBody, meeting.RuleOfOtherBody, meeting.TellerIneligible, meeting.MatterSettled,
	meeting.VoteUnfinished,
	meeting.LaterVoteExists, meeting.RoundDiffers, meeting.NeedsAmendedText, meeting.DocumentInVote,
	meeting.DuplicateCandidate,
}

func TestRefusedCommandsChangeNothing(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := genMeeting(rt, t)
		for range 60 {
			who := genActor(rt, w.state)
			c := genCommand(rt)
			before := stateFingerprint(rt, w.state)
			events, err := meeting.Decide(w.state, actor(who), c, w.now)
			if after := stateFingerprint(rt, w.state); before != after {
				rt.Fatalf("Decide changed the state\nbefore %s\nafter  %s", before, after)
			}

			var refusal *meeting.Refusal
			if err != nil && (events != nil || !errors.As(err, &refusal) || !slices.Contains(refusalCodes, refusal.Code)) {
				rt.Fatalf("%s by %s: events %v, error %v", c.Kind(), who, events, err)
			}

			for _, e := range events {
				w.state = meeting.Apply(w.state, e)
			}
		}
	})
}

// selfRevokingCommandKinds lists the commands that can remove the actor's own permission to send them, so a second
// identical command is refused. In production a resent command never reaches Decide, because the server replies with
// the stored result.
var selfRevokingCommandKinds = []string{
	meeting.PassChair{}.Kind(), meeting.GivePresenter{}.Kind(), meeting.AllowActing{}.Kind(),
	meeting.SetParticipant{}.Kind(), meeting.RemoveParticipant{}.Kind(),
}

// nonIdempotentCommandKinds are the commands that emit an event every time.
var nonIdempotentCommandKinds = []string{meeting.RecallFollowers{}.Kind(), meeting.RemindVoters{}.Kind()}

func TestCommandsAreIdempotent(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		runRandomCommands(
			rt,
			t,
			func(w *meetingFixture, _ meeting.State, who meeting.PersonID, c meeting.Command, events []meeting.Event, err error) {
				if err != nil || slices.Contains(nonIdempotentCommandKinds, c.Kind()) {
					return
				}
				again, err := meeting.Decide(w.state, actor(who), c, w.now)
				if err != nil && len(events) > 0 && slices.Contains(selfRevokingCommandKinds, c.Kind()) {
					return
				}
				if err != nil || len(again) > 0 {
					rt.Fatalf("%s by %s, repeated: %d events, error %v", c.Kind(), who, len(again), err)
				}
			},
		)
	})
}

func TestApplyAcceptsAnyEventInAnyOrder(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		var s meeting.State
		if rapid.Bool().Draw(rt, "from an open meeting") {
			s = newOpenMeeting(t).state
		}

		type memory struct {
			s    meeting.State
			text string
		}

		all := []memory{{s, stateFingerprint(rt, s)}}
		for range rapid.IntRange(1, 60).Draw(rt, "events") {
			// Apply events to an earlier state, as a client does when it predicts a command's result. This creates a
			// second sequence of states, which must not affect the first.
			from := all[rapid.IntRange(max(0, len(all)-4), len(all)-1).Draw(rt, "from")].s
			next := meeting.Apply(from, genEvent(rt))
			all = append(all, memory{next, stateFingerprint(rt, next)})
		}

		for i, m := range all {
			if now := stateFingerprint(rt, m.s); now != m.text {
				rt.Fatalf("state %d was changed afterwards\nfrom %s\nto   %s", i, m.text, now)
			}
		}
	})
}

func TestApplySkipsUnknownEvents(t *testing.T) {
	s := newOpenMeeting(t).state
	body, err := meeting.DecodeBody([]byte(`{"kind":"floor.given","v":3,"data":{"person":"chair"}}`))
	if err != nil {
		t.Fatal(err)
	}
	wantEqualStates(t, s, meeting.Apply(s, meeting.Event{Stream: meeting.MeetingStream(), Body: body}))
	wantEqualStates(t, s, meeting.Apply(s, meeting.Event{Stream: meeting.ItemStream("alpha"), Body: body}))
	wantEqualStates(t, s, meeting.Apply(s, meeting.Event{Stream: meeting.MeetingStream()}))
}

func TestInvariants(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		runRandomCommands(
			rt,
			t,
			func(w *meetingFixture, before meeting.State, who meeting.PersonID, c meeting.Command, _ []meeting.Event, _ error) {
				if what := firstBrokenInvariant(before, w.state); what != "" {
					rt.Fatalf("after %s by %s: %s\n%s", c.Kind(), who, what, stateFingerprint(rt, w.state))
				}
			},
		)
	})
}

// firstBrokenInvariant returns the first invariant that the state violates, or "".
func firstBrokenInvariant(before, s meeting.State) string {
	if !s.Exists() {
		return ""
	}

	running, secretaries := 0, 0
	numbers := map[string]bool{}
	for id, i := range s.Items {
		if i.State == meeting.Running {
			running++
			if s.Current != id {
				return "the running item is not the current one"
			}
		}

		if !i.RunningSince.IsZero() && (i.State != meeting.Running || s.Phase != meeting.Open) {
			return "a clock runs while nothing does"
		}
		if old := before.Items[id].Number; old != "" && old != i.Number {
			return "a number shifted"
		}
		if s.Phase != meeting.Draft && (i.Number == "" || numbers[i.Number]) {
			return "an item without a number of its own"
		}

		numbers[i.Number] = true
		if i.Restricted && len(i.Audience) == 0 {
			return "a restricted item without audience"
		}

		for _, p := range i.Audience {
			if _, ok := s.People[p]; !ok {
				return "an audience with somebody who does not take part"
			}
		}
	}

	for _, p := range s.People {
		if p.HasRole(meeting.Secretary) {
			secretaries++
		}
	}

	switch {
	case running > 1 || (running == 0) != (s.Current == ""):
		return "running items and the current one disagree"
	case len(s.Agenda) != len(s.Items):
		return "agenda and items disagree"
	case secretaries == 0:
		return "nobody prepares the meeting"
	case (s.Phase == meeting.Open || s.Phase == meeting.Paused) && !s.People[s.Presiding].HasRole(meeting.Chair):
		return "presided by somebody who may not preside"
	}

	return cmp.Or(
		findBrokenPermissionInvariant(s),
		findBrokenSpeakerQueueInvariant(s),
		findBrokenGuestInvariant(s),
		findBrokenSeatingInvariant(s),
	)
}

func findBrokenPermissionInvariant(s meeting.State) string {
	for _, p := range s.ActingSecretaries {
		if !s.People[p].HasRole(meeting.Secretary) {
			return "somebody acts for the chair who is no secretary"
		}
	}

	for id, p := range s.People {
		presides := id == s.Presiding && p.HasRole(meeting.Chair)
		if s.MayChair(id) && !presides && !slices.Contains(s.ActingSecretaries, id) {
			return string(id) + " has the chair's commands and no function"
		}
	}

	if s.MayChair(outsider) && s.People[outsider].Person == "" {
		return "an outsider has the chair's commands"
	}

	return ""
}
