package officialdocs

import (
	"cmp"
	"context"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/task"
)

// addTaskRecipients adds every unit that has a task in a meeting's notice to its recipients, and then each person with a task whom it
// would still not reach. An outsider is never added. An approved notice keeps its recipients. See [O34].
func (s *Service) addTaskRecipients(ctx context.Context, id ID, state meeting.State, issuing *org.Issuing) error {
	if id.Ref != (meeting.OfficialRef{Type: official.Notice}) || state.IsOfficialFrozen(id.Ref) {
		return nil
	}

	parties, err := s.partiesInNotice(ctx, id, state)
	if err != nil {
		return err
	}

	add := func(r org.Recipient) {
		if !issuing.HasRecipient(r) && len(issuing.Recipients) < org.MaxRecipients {
			issuing.Recipients = append(slices.Clip(issuing.Recipients), r)
		}
	}

	room := s.Registry.Roster().State()
	host := room.Org.IssuingBody(state.Body).Unit
	for _, p := range parties {
		if unit := room.Org.Units[p.UnitID]; unit.ID != "" && unit.ID != host && !unit.Dissolved {
			add(org.Recipient{Unit: unit.ID})
		}
	}

	reached := map[meeting.PersonID]bool{issuing.Signer: true}
	draft := meeting.OfficialVersion{Ref: id.Ref, Version: official.Version{Issuing: *issuing}}
	for _, p := range state.OfficialAddressees(draft, room, s.Now()) {
		reached[p.ID] = true
	}

	for _, p := range parties {
		if person, ok := room.People[p.Person]; ok && !person.IsOutsider() && !reached[p.Person] {
			add(org.Recipient{Person: p.Person})
		}
	}

	return nil
}

// partiesInNotice returns those who lead or help with the tasks of a notice's items, in an order that later steps do not change.
func (s *Service) partiesInNotice(ctx context.Context, id ID, state meeting.State) (out []task.Party, err error) {
	tasks, err := s.Registry.Tasks().AssignedAtMeeting(ctx, id.Meeting)
	slices.SortStableFunc(tasks, func(a, b task.Task) int {
		return cmp.Or(a.AssignedAt.Compare(b.AssignedAt), cmp.Compare(a.ID, b.ID))
	})

	for _, item := range state.ItemsConcludedIn(id.Ref) {
		for _, t := range tasks {
			if t.Source.Item == item {
				out = append(append(out, t.Assignee), t.Helpers...)
			}
		}
	}

	return out, err
}
