package meeting

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/official"
	"phonghop/shared/text"
)

// Vacancy is a role that the minutes of a closed meeting need, and that none of their readers has. A secretary fills it
// with SetParticipant.
type Vacancy struct {
	Ref  OfficialRef
	Role Role // Chair or Secretary
	// Candidates lists who may get the role, by precedence. All of them are in the audience of the minutes already. A
	// secretary may become a chair only if there is nobody else.
	Candidates []Participant
}

// Vacancies lists the vacancies that have a candidate, in the order of OfficialRefs. removed is the set of people who
// were removed from the roster.
func (s State) Vacancies(removed map[PersonID]bool) (out []Vacancy) {
	for _, ref := range s.OfficialRefs() {
		if (ref.Type != official.Minutes && ref.Type != official.OpinionSummary) || !s.AcceptsOfficialSubmission(ref) {
			continue
		}

		var readers []Participant
		for who, p := range s.People {
			if !removed[who] && s.OfficialViewer(who, ref).IsMember {
				readers = append(readers, p)
			}
		}

		slices.SortStableFunc(readers, func(a, b Participant) int {
			return cmp.Or(text.ComparePrecedence(a.Order, b.Order), cmp.Compare(a.Person, b.Person))
		})

		candidates := slices.DeleteFunc(slices.Clone(readers), func(p Participant) bool { return p.HasRole(Secretary) })
		if len(candidates) == 0 {
			candidates = readers
		}

		for _, role := range []Role{Secretary, Chair} {
			if len(candidates) > 0 && !slices.ContainsFunc(readers, func(p Participant) bool { return p.HasRole(role) }) {
				out = append(out, Vacancy{Ref: ref, Role: role, Candidates: candidates})
			}
		}
	}

	return out
}

// WithRole returns the participant with one more role.
func (p Participant) WithRole(role Role) Participant {
	roles := append(slices.Clone(p.Roles), role)
	slices.Sort(roles)
	p.Roles = slices.Compact(roles)
	return p
}

// fillVacancy decides SetParticipant in a closed meeting. The command may only add the role of a vacancy to one of its
// candidates. The participant keeps the name and position that they had at the meeting.
func (d *decision) fillVacancy(c SetParticipant) error {
	closed := newRefusal(BadState, string(Closed))
	wanted, err := c.Participant.normalize()

	old, takesPart := d.state.People[wanted.Person]
	if err != nil || !takesPart || !d.state.People[d.actor.Person].HasRole(Secretary) {
		return closed
	}

	wanted.Honorific = old.Honorific
	wanted.Name = old.Name
	wanted.Position = old.Position
	wanted.Unit = old.Unit
	wanted.Order = old.Order

	if wanted.equal(old) && (old.HasRole(Chair) || old.HasRole(Secretary)) {
		return nil // a retry
	}

	for _, v := range d.state.Vacancies(d.actor.RemovedFromRoster) {
		if slices.ContainsFunc(v.Candidates, old.equal) && wanted.equal(old.WithRole(v.Role)) {
			d.emit("", ParticipantSet{wanted})
			return nil
		}
	}

	return closed
}
