package meeting

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Vacancy is a role that somebody must get before the minutes of a closed meeting can be submitted and approved. A secretary fills
// it with SetParticipant.
type Vacancy struct {
	Ref  OfficialRef
	Role Role // Chair or Secretary
	// Candidates lists who may get the role, by precedence. All of them are in the audience of the minutes already, and none is a
	// secretary.
	Candidates []Participant
	// IsSecond is true if there is a secretary, who cannot submit because nobody else may approve.
	IsSecond bool
}

// Vacancies lists the vacancies that have a candidate, in the order of OfficialRefs, given who is in office today.
func (s State) Vacancies(room roster.State, today org.Date) (out []Vacancy) {
	for _, ref := range s.OfficialRefs() {
		if (ref.Type == official.Minutes || ref.Type == official.OpinionSummary) && s.AcceptsOfficialSubmission(ref) {
			out = append(out, s.vacanciesOf(ref, room, today)...)
		}
	}
	return out
}

func (s State) vacanciesOf(ref OfficialRef, room roster.State, today org.Date) (out []Vacancy) {
	var secretaries, approvers []PersonID
	var candidates, notChairs []Participant
	for _, p := range slices.SortedStableFunc(maps.Values(s.People), compareByPrecedence) {
		w := s.OfficialViewer(p.Person, ref)
		hasLeft := room.StandingOn(p.Person, today).HasLeft || (!w.IsSecretary && s.IsOutOfTerm(p.Person, room, today))
		if hasLeft || !w.IsMember {
			continue
		}

		if w.IsApprover {
			approvers = append(approvers, p.Person)
		}
		if w.IsSecretary {
			secretaries = append(secretaries, p.Person)
			continue
		}

		candidates = append(candidates, p)
		if !w.IsChair && !p.HasNoAccount {
			notChairs = append(notChairs, p)
		}
	}

	// A chair who became a secretary could leave nobody to approve, or give that power to another secretary.
	forSecretary := notChairs
	if len(notChairs) == 0 && len(secretaries) == 0 {
		forSecretary = slices.DeleteFunc(slices.Clone(candidates), func(p Participant) bool { return p.HasNoAccount })
	}

	isSoleChair := len(secretaries) == 1 && slices.Equal(secretaries, approvers)
	if (len(secretaries) == 0 || isSoleChair) && len(forSecretary) > 0 {
		out = append(out, Vacancy{Ref: ref, Role: Secretary, Candidates: forSecretary, IsSecond: isSoleChair})
	}
	if len(approvers) == 0 && len(candidates) > 0 {
		out = append(out, Vacancy{Ref: ref, Role: Chair, Candidates: candidates})
	}
	return out
}

func compareByPrecedence(a, b Participant) int {
	return cmp.Or(text.ComparePrecedence(a.Order, b.Order), cmp.Compare(a.Person, b.Person))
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
	wanted.Sector = old.Sector

	if wanted.equal(old) && (old.HasRole(Chair) || old.HasRole(Secretary)) {
		return nil // a retry
	}

	for _, v := range d.state.Vacancies(d.actor.Roster, d.today()) {
		if slices.ContainsFunc(v.Candidates, old.equal) && wanted.equal(old.WithRole(v.Role)) {
			d.emit("", ParticipantSet{wanted})
			return nil
		}
	}

	return closed
}
