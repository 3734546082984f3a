package meeting

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// This file implements rule [U16] of the specification: nobody acts or counts outside their term.

// LapsedRights are what a participant was before the end of a term made them a guest. They get it back if the meeting moves into their
// term again, and a handover passes it on.
type LapsedRights struct {
	// HasLeft is true for a member of the staff who has left by the meeting's day, also if they were a guest anyway. They get no
	// invitation, and see no restricted item.
	HasLeft bool `json:"has_left,omitempty"`
	// IsSet is false for a participant who has lost nothing.
	IsSet    bool `json:"is_set,omitempty"`
	Member   bool `json:"member,omitempty"`
	Chairman bool `json:"chairman,omitempty"`
	Chair    bool `json:"chair,omitempty"`
}

// ApplyTerms corrects who counts as a member in the sittings that have been held, after terms were entered late. A secretary may send
// it until the minutes are approved. It does not change people who were counted in an announced vote.
type ApplyTerms struct{}

// MembershipCorrected records in the meeting stream that a person was, or was not, a member in a sitting. For the latest
// sitting, it also sets the participant.
type MembershipCorrected struct {
	Participant Participant `json:"participant"`
	Sitting     int         `json:"sitting"` // 1-based
}

// Kind implements Command or Body.
func (ApplyTerms) Kind() string          { return "terms.apply" }
func (MembershipCorrected) Kind() string { return "membership.corrected" }

var (
	_ = declare(command[ApplyTerms]{decide: (*decision).applyTerms, by: (*decision).requireSecretary, evenIf: closedUntilApproved})
	_ = declareEvent(StreamMeeting, State.applyMembershipCorrected)
)

func (s State) applyMembershipCorrected(b MembershipCorrected, _ Event) State {
	p := b.Participant
	if b.Sitting < 1 || b.Sitting >= len(s.Sittings) {
		return s.withParticipant(p)
	}

	members := without(s.Sittings[b.Sitting-1].Members, p.Person)
	if p.Member {
		members = sortedPeople(append(slices.Clip(members), p.Person))
	}
	s.Sittings = slices.Clone(s.Sittings)
	s.Sittings[b.Sitting-1].Members = members

	if _, takesPart := s.People[p.Person]; !takesPart {
		return s.withParticipant(p.asGuest())
	}
	return s
}

// asGuest returns the participant as a guest of the whole meeting.
func (p Participant) asGuest() Participant {
	p.Roles = nil
	p.Member = false
	p.Chairman = false
	p.StandInFor = ""
	p.WholeMeetingGuest = true
	return p
}

// today returns the day on which the actor acts. It is empty while the clock is in doubt, so that no term ends by it.
func (d *decision) today() org.Date {
	if d.actor.IsClockInDoubt {
		return ""
	}
	return org.DateOf(d.now)
}

func (d *decision) hasLeft(who PersonID) bool {
	return d.actor.Roster.StandingOn(who, d.today()).HasLeft
}

// requireInOffice refuses a sender who has left the office, unless they take part as a guest.
func (d *decision) requireInOffice() error {
	if who := d.actor.Person; d.hasLeft(who) && !d.state.People[who].IsGuest() {
		return newRefusal(OutOfOffice, "person")
	}
	return nil
}

// IsOutOfTerm reports whether a person has left the office by a day, or takes part as a member of a body to which they do not belong then.
func (s State) IsOutOfTerm(who PersonID, room roster.State, day org.Date) bool {
	standing := room.StandingOn(who, day)
	return standing.HasLeft || (s.People[who].Member && standing.IsOutOfTerm(s.Body))
}

func (d *decision) isOutOfTerm(who PersonID) bool {
	return d.state.IsOutOfTerm(who, d.actor.Roster, d.today())
}

// checkWithinTerm refuses an act outside a person's term. An act that a secretary enters has the day that she states.
func (d *decision) checkWithinTerm(who PersonID) error {
	day := d.today()
	if who != d.actor.Person && !d.source.At.IsZero() {
		day = org.DateOf(d.source.At)
	}

	if d.state.IsOutOfTerm(who, d.actor.Roster, day) {
		return newRefusal(OutOfOffice, "person")
	}
	return nil
}

// dayOfTerms returns the day whose terms decide who is a member: that of the latest sitting, or else the planned one.
func (d *decision) dayOfTerms() org.Date {
	if n := len(d.state.Sittings); n > 0 {
		return org.DateOf(d.state.Sittings[n-1].Started)
	}
	return d.state.Day(d.now)
}

// withoutLapse returns the participant with the rights that they had before a term ended.
func (p Participant) withoutLapse() Participant {
	p.Lapsed.HasLeft = false
	if !p.Lapsed.IsSet {
		return p
	}

	p.Member = p.Lapsed.Member
	p.Chairman = p.Lapsed.Chairman
	p.WholeMeetingGuest = false
	if p.Lapsed.Chair {
		p = p.WithRole(Chair)
	}

	p.Lapsed = LapsedRights{}
	return p
}

// withoutRole returns the participant without a role.
func (p Participant) withoutRole(role Role) Participant {
	p.Roles = append([]Role(nil), without(p.Roles, role)...)
	return p
}

// withinTerm returns the participant with the rights that their terms leave them on a day. A secretary keeps that role until it is
// handed over, because a meeting always has one.
func (s State) withinTerm(p Participant, room roster.State, day org.Date) Participant {
	p = p.withoutLapse()
	standing := room.StandingOn(p.Person, day)
	hasLeft := standing.HasLeft && !room.People[p.Person].IsOutsider() && !p.HasRole(Projector)
	p.Lapsed.HasLeft = hasLeft
	if hasLeft {
		p.StandInFor = ""
	}

	if p.IsGuest() || p.HasRole(Projector) || !(standing.HasLeft || (p.Member && standing.IsOutOfTerm(s.Body))) {
		return p
	}

	p.Lapsed = LapsedRights{HasLeft: hasLeft, IsSet: true, Member: p.Member, Chairman: p.Chairman, Chair: p.HasRole(Chair)}
	p.Member = false
	p.Chairman = false
	p = p.withoutRole(Chair)
	p.WholeMeetingGuest = len(p.Roles) == 0
	return p
}

// limitToTerm returns a changed participant without the rights that they cannot have. It refuses a change that asks only for those.
func (d *decision) limitToTerm(old, p Participant) (Participant, error) {
	if d.state.Purpose == ForMeeting {
		p = d.state.withinTerm(p, d.actor.Roster, d.dayOfTerms())
	}

	joinsPoll := p.Member && !old.Member && d.state.Purpose == ForOpinions
	becomesSecretary := p.HasRole(Secretary) && !old.HasRole(Secretary)
	if old.equal(p) || ((joinsPoll || becomesSecretary) && d.hasLeft(p.Person)) {
		return p, newRefusal(OutOfOffice, "person")
	}

	return p, nil
}

// newMembers returns the members of the body on a day whom the meeting lacks only because their term is new. A meeting of only some
// members gets no others.
func (s State) newMembers(room roster.State, day org.Date) (out []org.Membership) {
	current := room.MembersOn(s.Body, day)
	slices.SortStableFunc(current, func(a, b org.Membership) int { return cmp.Compare(a.From, b.From) })

	for _, m := range current {
		if !s.wasListedAsMember(m.Person) && m.From != "" && room.People[m.Person].ID != "" && s.hasPredecessors(m, room, day) {
			out = append(out, m)
			s.People = withEntry(s.People, m.Person, Participant{Member: true}) // a predecessor of later terms
		}
	}

	return out
}

func (s State) wasListedAsMember(who PersonID) bool { return s.People[who].withoutLapse().Member }

// hasPredecessors reports whether the meeting lists all who were members on the day before a term began, as far as they still are on a day.
// For a Chairman, it is enough that it lists the previous one.
func (s State) hasPredecessors(m org.Membership, room roster.State, day org.Date) bool {
	earlier := room.Org.MembersOn(s.Body, m.From.AddDays(-1))
	earlier = slices.DeleteFunc(earlier, func(x org.Membership) bool { return x.Person == m.Person })
	isListed := func(x org.Membership) bool { return s.wasListedAsMember(x.Person) }
	isListedChairman := func(x org.Membership) bool { return x.Role == org.Chairman && isListed(x) }
	isLeftOut := func(x org.Membership) bool {
		return !isListed(x) && !room.StandingOn(x.Person, day).IsOutOfTerm(s.Body)
	}

	if m.Role == org.Chairman && slices.ContainsFunc(earlier, isListedChairman) {
		return true
	}

	return org.HasMemberList(earlier) && slices.ContainsFunc(earlier, isListed) && !slices.ContainsFunc(earlier, isLeftOut)
}

// withOfficeInBody gives a member the office that they hold in the body, if the Chairman has changed.
func (s State) withOfficeInBody(p Participant, room roster.State, day org.Date) Participant {
	m, isMember := room.StandingOn(p.Person, day).Membership(s.Body)
	hasOtherTerm := slices.ContainsFunc(room.Org.Bodies[s.Body].Members, func(x org.Membership) bool {
		return x.Role == org.Chairman && !x.Contains(day)
	})
	if !isMember || !p.Member || !hasOtherTerm || p.Chairman == (m.Role == org.Chairman) {
		return p
	}

	return p.withoutRole(Chair).WithMembership(m)
}

// followTerms makes the participants of a meeting what they are on the day of its next sitting, and those of a poll that is not sent
// what they are today.
func (d *decision) followTerms(day org.Date) error {
	s := d.state
	room := d.actor.Roster
	people := maps.Clone(s.People)
	for who, p := range people {
		if r := room.PersonOn(who, day); r != room.PersonOn(who, d.dayOfTerms()) {
			p = p.withRosterEntry(r)
		}
		people[who] = s.withOfficeInBody(s.withinTerm(p, room, day), room, day)
	}

	for _, m := range s.newMembers(room, day) {
		p, takesPart := people[m.Person]
		if !takesPart {
			p, _ = d.actor.participantOn(m.Person, day)
		}
		if takesPart || s.Consultation.Subject == (Subject{}) { // the audience of a poll's subject is not known here
			people[m.Person] = p.withoutLapse().WithMembership(m)
		}
	}

	for _, who := range slices.Sorted(maps.Keys(people)) {
		switch p := people[who]; {
		case p.equal(s.People[who]):
		case s.Purpose == ForOpinions && p.WholeMeetingGuest: // a poll has no guests
			d.emit("", ParticipantRemoved{who})
		default:
			d.emit("", ParticipantSet{p})
			d.releaseStandInsOfLeaver(p)
		}
	}

	if len(s.Sittings) == 0 {
		d.followUnitAttendees(day)
	}
	return nil
}

func (d *decision) releaseStandInsOfLeaver(p Participant) {
	if p.Lapsed.HasLeft && !d.state.People[p.Person].Lapsed.HasLeft {
		d.releaseStandIns(p.Person)
	}
}

// followUnitAttendees takes from a unit's answer the people who do not belong to it on the day, so that the unit is asked again.
func (d *decision) followUnitAttendees(day org.Date) {
	for _, id := range slices.Sorted(maps.Keys(d.state.InvitedUnits)) {
		u := d.state.InvitedUnits[id]
		hasGone := func(who PersonID) bool {
			return d.actor.Roster.StandingOn(who, day).HasLeft || !d.actor.Roster.Org.BelongsTo(who, id, day)
		}
		if !slices.ContainsFunc(u.Attendees, hasGone) {
			continue
		}

		next := u
		next.Attendees = sortedPeople(slices.DeleteFunc(slices.Clone(u.Attendees), hasGone))
		next.Added = sortedPeople(slices.DeleteFunc(slices.Clone(u.Added), hasGone))
		d.emit("", UnitInvited{id, next})
		_ = d.removeReplacedAttendees(id, u.Added, next.Attendees) // the only reader of an item stays a guest
	}
}

// asInSitting returns the state with the members that a sitting with a 1-based number has counted. Those whom only a later one
// counts have a lapsed membership.
func (s State) asInSitting(sitting int) State {
	if sitting == len(s.Sittings) {
		return s
	}

	s.People = maps.Clone(s.People)
	for who, p := range s.People {
		p.Lapsed.Member = p.Lapsed.Member || p.Member
		p.Member = slices.Contains(s.Sittings[sitting-1].Members, who)
		s.People[who] = p
	}

	return s
}

// reviewTerms lists who counts as a member in a sitting without being one on its day, and the members who are missing.
func (s State) reviewTerms(room roster.State) (out []Problem) {
	for sitting := 1; sitting <= len(s.Sittings); sitting++ {
		out = append(out, s.asInSitting(sitting).reviewTermsOfSitting(sitting, room)...)
	}
	return out
}

func (s State) reviewTermsOfSitting(sitting int, room roster.State) (out []Problem) {
	day := org.DateOf(s.Sittings[sitting-1].Started)
	isAnnounced := func(v Voting) bool { return v.State == Announced && s.SittingOfVote(v) == sitting }
	var missing []PersonID

	for _, who := range slices.Sorted(maps.Keys(s.People)) {
		p := s.People[who]
		_, isMember := room.StandingOn(who, day).Membership(s.Body)

		switch {
		case !p.Member && p.Lapsed.Member && isMember: // the last day was wrong, and has been corrected
			missing = append(missing, who)
		case !p.Member || !s.IsOutOfTerm(who, room, day):
		case room.RemovedPersonIDs[who]: // an account may be removed on the day of a sitting that it has attended as a member
		case s.hasVote(func(v Voting) bool { return isAnnounced(v) && slices.Contains(v.Roll.Members, who) }):
			out = append(out, Problem{Kind: NotMemberInVote, Sitting: sitting, Person: who})
		default:
			out = append(out, Problem{Kind: NotMember, Sitting: sitting, Person: who})
		}
	}

	for _, m := range s.newMembers(room, day) {
		missing = append(missing, m.Person)
	}

	kind := MemberNotListed
	if s.hasVote(isAnnounced) {
		kind = MemberNotInVote
	}
	for _, who := range missing {
		out = append(out, Problem{Kind: kind, Sitting: sitting, Person: who})
	}

	return out
}

func (d *decision) applyTerms(ApplyTerms) error {
	s := d.state
	room := d.actor.Roster
	if len(s.Sittings) == 0 {
		return d.followTerms(d.dayOfTerms())
	}

	for _, problem := range s.reviewTerms(room) {
		day := org.DateOf(s.Sittings[problem.Sitting-1].Started)
		p, takesPart := s.People[problem.Person]
		if !takesPart {
			p, _ = d.actor.participantOn(problem.Person, day)
		}

		switch problem.Kind {
		case NotMember: // the roles are kept, because they record what the person did
			p.Lapsed = LapsedRights{IsSet: true, Member: true, Chairman: p.Chairman}
			p.Member = false
			p.Chairman = false
			p.WholeMeetingGuest = len(p.Roles) == 0
		case MemberNotListed:
			m, _ := room.StandingOn(problem.Person, day).Membership(s.Body)
			p = p.withoutLapse().WithMembership(m)
		default:
			continue
		}

		d.emit("", MembershipCorrected{Participant: p, Sitting: problem.Sitting})
	}

	return nil
}

// DepartedSigner returns a signer who does not hold their office on the day that a version bears or, while it has none, today. ok is false
// if there is none, and for a version that is neither submitted nor approved. body is that of the meeting.
func DepartedSigner(v official.Version, body org.BodyID, room roster.State, today org.Date) (signer official.Signer, ok bool) {
	day := today
	if v.Number.Serial > 0 {
		day = org.Date(v.Number.Date)
	}

	switch {
	case v.State != official.Submitted && v.State != official.Approved, v.IsImported:
		return official.Signer{}, false
	case v.Scan.Hash != "" && v.Number.Serial == 0: // the paper is signed, and has no date to check
		return official.Signer{}, false
	case room.StandingOn(v.Signers.Secretary.Person, day).HasLeft:
		return v.Signers.Secretary, true
	case v.Issuing.Signer == "": // the person who presided signs as the chair, not under a title of the body
		return v.Signers.Chair, room.StandingOn(v.Signers.Chair.Person, day).HasLeft
	}

	return v.Signers.Chair, room.StandingOn(v.Issuing.Signer, day).HasLostCapacity(body, v.Issuing.Capacity)
}

// checkSigners refuses a step that would make v the version of a signer who has left.
func (o officialDecision) checkSigners(v official.Version) error {
	if _, hasLeft := DepartedSigner(v, o.state.Body, o.actor.Roster, o.today()); hasLeft {
		return newRefusal(SignerHasLeft, "signer")
	}
	return nil
}

// checkSignersAtApproval checks the day of the paper, if the version was approved on one: it may have been signed then too.
func (o officialDecision) checkSignersAtApproval(onPaperBy PersonID) error {
	v := o.version
	if onPaperBy != "" && !o.source.At.IsZero() {
		v.Number = official.Number{Serial: 1, Date: string(org.DateOf(o.source.At))}
	}
	return o.checkSigners(v)
}

// checkDigitalSigners refuses a signature that is added after its signer's last day, whatever date the version bears.
func (o officialDecision) checkDigitalSigners(signatures []official.Signature) error {
	v := o.version
	if slices.ContainsFunc(signatures, func(s official.Signature) bool { return s.Role != official.Seal }) {
		v.Number = official.Number{}
	}
	return o.checkSigners(v)
}

// StepOnDay returns a person's step with a version, given who is in office today. Only a secretary has something to do if a signer has
// left. A person who has left has no step.
func StepOnDay(step official.Step, isSecretary, hasLeft, hasDepartedSigner bool) official.Step {
	switch {
	case hasLeft && step.NeedsAction():
		return official.StepWait
	case hasDepartedSigner && isSecretary && !hasLeft:
		return official.StepNewSigner
	case hasDepartedSigner && (step == official.StepApprove || step == official.StepSign):
		return official.StepWait
	}

	return step
}
