package meeting_test

import (
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestSecretaryNeverFillsTheVacancyOfAChair(t *testing.T) { // [O2]
	w := newClosedMeeting(t)
	actor := meeting.Actor{Person: secretary}
	actor.Roster.RemovedPersonIDs = map[meeting.PersonID]bool{viceChair: true, member: true}
	promote := meeting.SetParticipant{Participant: w.state.People[secretary].WithRole(meeting.Chair)}
	if _, err := meeting.Decide(w.state, actor, promote, w.now); refusalCode(err) != meeting.BadState {
		t.Errorf("error %v, want bad_state", err)
	}
}

func TestVacanciesAreFilledAfterClosing(t *testing.T) { // [O2]
	for name, c := range map[string]struct {
		removed []meeting.PersonID
		ref     meeting.OfficialRef
		role    meeting.Role
		allowed meeting.PersonID
		refused []meeting.PersonID
	}{
		"no chair": {
			[]meeting.PersonID{chair, viceChair},
			minutesRef,
			meeting.Chair,
			delegate,
			[]meeting.PersonID{secondSecretary, invitedPerson},
		},
		"item without a chair": {
			[]meeting.PersonID{viceChair},
			restrictedMinutesRef,
			meeting.Chair,
			member,
			[]meeting.PersonID{secretary, delegate},
		},
		"item without a secretary": {
			[]meeting.PersonID{secretary},
			restrictedMinutesRef,
			meeting.Secretary,
			member,
			[]meeting.PersonID{delegate},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newClosedMeeting(t)
			removed := map[meeting.PersonID]bool{}
			decide := func(sender meeting.PersonID, cmd meeting.Command) ([]meeting.Event, error) {
				return meeting.Decide(w.state, meeting.Actor{Person: sender, Roster: roster.State{RemovedPersonIDs: removed}}, cmd, w.now)
			}

			expectRefusal := func(sender meeting.PersonID, cmd meeting.SetParticipant) {
				t.Helper()
				if _, err := decide(sender, cmd); refusalCode(err) != meeting.BadState {
					t.Errorf("%s sets %+v: error %v, want bad_state", sender, cmd.Participant, err)
				}
			}

			give := func(who meeting.PersonID) meeting.SetParticipant {
				p := w.state.People[who].WithRole(c.role)
				p.Position = "A later position"
				return meeting.SetParticipant{Participant: p}
			}

			expectRefusal(secondSecretary, give(c.allowed)) // there is no vacancy yet
			for _, who := range c.removed {
				removed[who] = true
			}

			for _, who := range c.refused {
				expectRefusal(secondSecretary, give(who))
			}

			expectRefusal(delegate, give(c.allowed))
			changesMembership := give(c.allowed)
			changesMembership.Participant.Member = !changesMembership.Participant.Member
			expectRefusal(secondSecretary, changesMembership)

			before := w.state
			events, err := decide(secondSecretary, give(c.allowed))
			if err != nil || len(events) != 1 {
				t.Fatal(events, err)
			}

			w.state = meeting.Apply(w.state, events[0])
			if p := w.state.People[c.allowed]; !p.HasRole(c.role) || p.Position != before.People[c.allowed].Position {
				t.Errorf("the participant is now %+v", p)
			}
			vacancies := w.state.Vacancies(roster.State{RemovedPersonIDs: removed}, "")
			if slices.ContainsFunc(vacancies, func(v meeting.Vacancy) bool { return v.Ref == c.ref }) {
				t.Error("the vacancy remains")
			}
			if events := w.mustDo(t, secondSecretary, give(c.allowed)); len(events) > 0 {
				t.Errorf("a retry emits %v", events)
			}

			for _, who := range allPeople {
				if w.state.MaySeeItem(who, "beta") != before.MaySeeItem(who, "beta") {
					t.Errorf("the access of %s to the restricted item has changed", who)
				}
			}
		})
	}
}
