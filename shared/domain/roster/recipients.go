package roster

import (
	"slices"

	"phonghop/shared/domain/org"
)

// GroupPeople returns the members of a saved group who are on the roster and have not left by a day. It is empty for an unknown group.
func (s State) GroupPeople(group GroupID, day org.Date) (out []PersonID) {
	for _, m := range s.Groups[group].Members {
		if p, ok := s.People[m.Person]; ok && p.Kind != KindProjector && !s.StandingOn(p.ID, day).HasLeft {
			out = append(out, m.Person)
		}
	}
	return out
}

// AccountsOf is like org.State.AccountsOf, and also knows the saved groups. An outsider gets nothing through a group.
func (s State) AccountsOf(r org.Recipient, day org.Date) []PersonID {
	members := slices.DeleteFunc(s.GroupPeople(GroupID(r.Group), day), func(id PersonID) bool { return s.People[id].IsOutsider() })
	return append(s.Org.AccountsOf(r, day), members...)
}

// HasRecipient reports whether r is still to be printed. That is false for a person or a group that was removed.
func (s State) HasRecipient(r org.Recipient) bool {
	return !s.RemovedPersonIDs[r.Person] && string(s.Groups[GroupID(r.Group)].ID) == r.Group
}

// isStandingRecipient reports whether any body's default names a group.
func (s State) isStandingRecipient(group GroupID) bool {
	for _, b := range s.Org.Bodies {
		for _, issuing := range b.Documents {
			if issuing.HasRecipient(org.Recipient{Group: string(group)}) {
				return true
			}
		}
	}
	return false
}

// becomesStandingRecipient reports whether events would name their sender, an administrator without the role Secretary, as a recipient
// in a further default, in person or in a group.
func (s State) becomesStandingRecipient(sender PersonID, events []Event) bool {
	if p := s.People[sender]; !p.IsAdmin() || p.IsSecretary() {
		return false
	}

	next := s
	for _, e := range events {
		next = e.apply(next)
	}

	for id, b := range next.Org.Bodies {
		for kind, issuing := range b.Documents {
			if next.namesRecipient(issuing, sender) && !s.namesRecipient(s.Org.Bodies[id].Documents[kind], sender) {
				return true
			}
		}
	}

	return false
}

func (s State) namesRecipient(i org.Issuing, who PersonID) bool {
	return slices.ContainsFunc(i.Recipients, func(r org.Recipient) bool {
		return r.Person == who || slices.Contains(s.GroupPeople(GroupID(r.Group), ""), who)
	})
}
