package engine_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

var ownerActor = roster.Actor{IsOwner: true}

func setPersonByIDCommand(id string, isAdmin bool) roster.Command {
	return roster.SetPerson{Person: roster.Person{ID: roster.PersonID(id), Name: "Tên " + id, Admin: isAdmin}}
}

func removePersonCommand(id string) roster.Command {
	return roster.RemovePerson{Person: roster.PersonID(id)}
}

func must(t testingT, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func decode(t testingT, data []byte, into any) {
	t.Helper()
	if err := json.Unmarshal(data, into); err != nil {
		t.Fatalf("%s: %v", data, err)
	}
}

func TestRoster(t *testing.T) { // [T1] [T3]
	withFixture(t, func(t *testing.T, fx *fixture) {
		ctx := context.Background()
		rosterActor := fx.registry.Roster()
		r := fx.newSubscriberTo("member", "room")
		expectMessages(t, "joined", r.takeMessages(t), "stream room")
		must(t, rosterActor.Do(ctx, roster.Actor{Person: "desk"}, roster.SetRoomName{Name: "Phòng họp số 1"}))
		must(t, rosterActor.Do(ctx, roster.Actor{Person: "desk"}, setPersonByIDCommand("new", false)))
		must(t, rosterActor.Do(ctx, roster.Actor{Person: "desk"}, setPersonByIDCommand("new", false))) // a no-op
		must(t, rosterActor.Do(ctx, roster.Actor{Person: "desk"}, removePersonCommand("new")))
		expectMessages(t, "told", r.takeMessages(t), "event room room.named", "event room person.set", "event room person.removed")

		for name, c := range map[string]struct {
			who  roster.Actor
			cmd  roster.Command
			code string
		}{
			"no secretary":       {roster.Actor{Person: "member"}, roster.SetRoomName{Name: "x"}, "not_allowed"},
			"the last secretary": {ownerActor, removePersonCommand("desk"), "last_secretary"},
			"no name":            {ownerActor, roster.SetRoomName{Name: " \u202e "}, "invalid"},
		} {
			var refusal *roster.Refusal
			if err := rosterActor.Do(ctx, c.who, c.cmd); !errors.As(err, &refusal) || refusal.Code != c.code {
				t.Errorf("%s: %v", name, err)
			}
		}

		expectMessages(t, "after refusals", r.takeMessages(t))
		want := rosterActor.State()
		fx.reopen()
		assertEqual(t, "after a restart", fx.registry.Roster().State(), want)
	})
}

func TestRosterIsRestoredFromItsSnapshot(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		for i := range 310 {
			must(t, fx.registry.Roster().Do(t.Context(), ownerActor, setPersonByIDCommand(fmt.Sprint("p", i), false)))
		}

		must(t, fx.registry.Roster().Do(t.Context(), ownerActor, removePersonCommand("p1")))
		want := fx.registry.Roster().State()
		fx.reopen()
		assertEqual(t, "after a restart", fx.registry.Roster().State(), want)

		saved, err := fx.log.Load(t.Context(), "room", roster.ReducerVersion)
		if err != nil || len(saved.Snapshots) != 1 || len(saved.Entries) > 50 {
			t.Errorf("%d snapshots and %d later events, %v", len(saved.Snapshots), len(saved.Entries), err)
		}

		must(t, fx.registry.Roster().Do(t.Context(), ownerActor, removePersonCommand("p2"))) // the sequence continues
	})
}

func TestRosterChangeIsSavedBeforeItIsVisible(t *testing.T) { // [C5] [C6]
	withFixture(t, func(t *testing.T, fx *fixture) {
		ctx := context.Background()
		rosterActor := fx.registry.Roster()
		r := fx.newSubscriberTo("member", "room")
		r.takeMessages(t)
		before := rosterActor.State()
		release := fx.log.blockAppends()
		done := make(chan error, 1)
		go func() { done <- rosterActor.Do(ctx, ownerActor, setPersonByIDCommand("new", false)) }()
		synctest.Wait()
		assertEqual(t, "while the disk is writing", rosterActor.State(), before)
		expectMessages(t, "while the disk is writing", r.takeMessages(t))
		release()
		must(t, <-done)
		expectMessages(t, "afterwards", r.takeMessages(t), "event room person.set")

		before = rosterActor.State()
		fx.log.FailNext(engine.ErrStorageFull)
		if err := rosterActor.Do(ctx, ownerActor, setPersonByIDCommand("other", false)); !errors.Is(err, engine.ErrStorageFull) {
			t.Errorf("%v", err)
		}

		assertEqual(t, "after a full disk", rosterActor.State(), before)
		expectMessages(t, "after a full disk", r.takeMessages(t))
		must(t, rosterActor.Do(ctx, ownerActor, setPersonByIDCommand("other", false)))
	})
}

func TestCancelledCallerDoesNotRaceWithActor(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()

		release := fx.log.blockAppends()
		fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))
		go func() {
			time.Sleep(2 * time.Second)
			release()
		}()
		done := make(chan error, 3)
		go func() { done <- fx.registry.Roster().Do(ctx, ownerActor, setPersonByIDCommand("new", true)) }()
		go func() {
			_, err := fx.registry.Meetings().View(ctx, "head", "m1")
			done <- err
		}()
		go func() {
			_, _, err := fx.registry.Meetings().PageBounds(ctx, "head", "m1", "i1", "d1")
			done <- err
		}()

		for range 3 {
			if err := <-done; !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("%v", err)
			}
		}

		time.Sleep(2 * time.Second)
	})
}

// A meeting's start and end times in the meeting list stay unchanged when the list entry is updated for other reasons.
func TestMeetingListHasSittingTimes(t *testing.T) { // [H14]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		fx.mustSubmit("desk", "m1", meeting.Publish{})
		since := func() time.Time { return fx.registry.Catalog().Meetings("member")[0].Since }
		assertEqual(t, "before the first", since(), time.Time{})

		for _, c := range []meeting.Command{meeting.OpenSitting{}, meeting.EndSitting{}} {
			time.Sleep(time.Hour)
			at := fx.registry.Now()
			fx.mustSubmit("head", "m1", c)
			time.Sleep(time.Hour)
			fx.mustSubmit("member", "m1", meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Name: c.Kind()})
			if got := since(); got.Sub(at).Abs() > time.Minute {
				t.Errorf("%s at %v: since %v", c.Kind(), at, got)
			}
		}
	})
}

func TestRosterChangeMakesDevicesFetchTheMeetingList(t *testing.T) { // [H14]
	withFixture(t, func(t *testing.T, fx *fixture) {
		r := fx.newSubscriberTo("member", "room")
		time.Sleep(time.Second)
		r.takeMessages(t)

		err := fx.registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetRoomName{Name: "Phòng họp số 2"})
		if err != nil {
			t.Fatal(err)
		}
		r.takeMessages(t)

		time.Sleep(time.Second)
		expectMessages(t, "after the event", r.takeMessages(t), "presence room meeting_list_changed")
	})
}

func TestMeetingList(t *testing.T) { // [H14] [N4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		r := fx.newSubscriberTo("member", "room")
		r.takeMessages(t)
		fx.createDraft()
		fx.mustSubmit("desk", "m2", meeting.Create{
			Description: meeting.Description{Title: "Họp sau", Starts: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)},
		})
		time.Sleep(time.Second)
		expectMessages(t, "many changes", r.takeMessages(t), "presence room meeting_list_changed")

		ids := func(who string) (out []string) {
			for _, m := range fx.registry.Catalog().Meetings(who) {
				out = append(out, m.ID)
			}
			return out
		}

		assertEqual(t, "desk", ids("desk"), []string{"m2", "m1"})
		assertEqual(t, "clerk", ids("clerk"), []string{"m1"})
		assertEqual(t, "member, of a draft", ids("member"), []string(nil))
		fx.mustSubmit("desk", "m1", meeting.Publish{})
		assertEqual(t, "member", ids("member"), []string{"m1"})
		assertEqual(t, "outsider", ids("outsider"), []string(nil))
		row := fx.registry.Catalog().Meetings("head")[0]

		want := protocol.MeetingSummary{
			ID:      "m1",
			Title:   "Phiên họp thường kỳ",
			Phase:   "published",
			Items:   3,
			Changed: row.Changed,
			Roles:   []string{"chair"},
			RSVP:    protocol.RSVPNone,
		}

		assertEqual(t, "line", row, want)
		list := fx.registry.Catalog().Meetings("desk")
		fx.reopen()
		assertEqual(t, "after a restart", fx.registry.Catalog().Meetings("desk"), list)

		for who, may := range map[string]bool{"desk": true, "clerk": true, "head": false, "outsider": false, "nobody": false} {
			if fx.registry.MayUpload(who) != may || fx.registry.Catalog().MayPrepareMeetings(who) != may {
				t.Errorf("%s may upload: %v", who, !may)
			}
		}
	})
}

func TestUnknownPersonIsRefused(t *testing.T) { // [C8]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		create := meeting.Create{Description: meeting.Description{Title: "Họp"}}
		for who, c := range map[string]meeting.Command{"nobody": showPageCommand(1), "member": create} {
			if r := fx.submitAndWait(who, "m3", c); r.Code != protocol.CodeNotAllowed {
				t.Errorf("%s: %+v", who, r)
			}
		}

		for id, who := range map[string]string{"m9": "desk", "not an id": "desk", "": "desk", "m1": "outsider"} {
			if r := fx.submitAndWait(who, id, meeting.Publish{}); r.Code != protocol.CodeNotFound {
				t.Errorf("%q: %+v", id, r)
			}
		}

		// The server ignores the Creator field that the client sends.
		create.Creator = meeting.Participant{Person: "head", Name: "x"}
		fx.mustSubmit("desk", "m3", create)
		var s meeting.State
		decode(t, fx.view("desk", "m3")["meeting/m3"].Snapshot, &s)
		if len(s.People) != 1 || s.People["desk"].Name != "Văn phòng" {
			t.Errorf("people %+v", s.People)
		}
	})
}

func setPersonCommand(person roster.Person) roster.Command { return roster.SetPerson{Person: person} }
