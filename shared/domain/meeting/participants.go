package meeting

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Role is a participant's role in one meeting. A participant can have several; one without any is a delegate.
type Role string

// Meeting roles.
const (
	Chair     Role = "chair"     // may preside
	Secretary Role = "secretary" // prepares the meeting and, if authorized, acts for the chair
	Guest     Role = "guest"     // invited to specific items
	Projector Role = "projector" // a shared display in the room
)

// Participant is a person's membership in one meeting. Names are copied from the roster when the participant is set,
// so later roster changes do not alter the record. Until the meeting is held, FollowOffice keeps them current.
type Participant struct {
	Person    PersonID         `json:"person"`
	Name      string           `json:"name"`
	Honorific roster.Honorific `json:"honorific,omitempty"`
	Position  string           `json:"position,omitempty"`
	Unit      string           `json:"unit,omitempty"`
	// Order is the rank in the order of precedence; lower values come first, and 0 (no rank) last.
	Order int `json:"order,omitempty"`
	// Sector decides the form of address; see AddressIn.
	Sector roster.Sector `json:"sector,omitempty"`
	Roles  []Role        `json:"roles,omitempty"`
	// Member is true if the person is a voting member of the committee that holds the meeting.
	Member bool `json:"member,omitempty"`
	// Chairman is true for the committee's Chairman, whose vote breaks ties. The Chairman need not be the person who
	// presides.
	Chairman bool `json:"chairman,omitempty"`
	// StandInFor is the absent participant whom this person represents. A stand-in may speak, and votes only if the
	// vote's rule allows it.
	StandInFor PersonID `json:"stand_in_for,omitempty"`
	// WholeMeetingGuest marks a guest who is invited to the whole meeting instead of single items. Such a guest has no
	// role and is not a member, and so reads documents and checks in like a delegate.
	WholeMeetingGuest bool `json:"whole_meeting_guest,omitempty"`
	// HasNoAccount marks a person who is not on the roster. The secretary chooses the ID and types the name, and enters all that the
	// person does (SPEC [C57]).
	HasNoAccount bool `json:"has_no_account,omitempty"`
	// IsChairByRecord marks a Chair role that RecordSitting has given, and takes back if the person turns out not to have presided.
	IsChairByRecord bool `json:"is_chair_by_record,omitempty"`
	// IsLateChair marks a Chair role that was given when the meeting already had results. A secretary can take it back (SPEC [C61]).
	IsLateChair bool `json:"is_late_chair,omitempty"`
	// Lapsed is set by the server.
	Lapsed LapsedRights `json:"lapsed,omitzero"`
}

// IsGuest reports whether the participant is a guest of single items or of the whole meeting. A guest votes only if
// named, and reads no official document except the invitation.
func (p Participant) IsGuest() bool { return p.WholeMeetingGuest || p.HasRole(Guest) }

// HasRole reports whether the participant has the role.
func (p Participant) HasRole(role Role) bool { return slices.Contains(p.Roles, role) }

// Commands on participants. Only the meeting's secretaries may send them.
type (
	// SetParticipant adds or changes a participant. The server fills in name, position, unit and order from the
	// roster. In a closed meeting it can only fill a Vacancy, or complete the list of those who attended.
	SetParticipant struct {
		Participant Participant `json:"participant"`
		Replaces    text.Digest `json:"replaces,omitempty"`
	}
	// RemoveParticipant removes a participant from the meeting.
	RemoveParticipant struct {
		Person PersonID `json:"person"`
	}
)

// Events of the meeting stream.
type (
	// ParticipantSet adds or replaces a participant. Someone who loses the Secretary role also stops acting for the
	// chair.
	ParticipantSet struct {
		Participant Participant `json:"participant"`
	}
	// ParticipantRemoved removes a participant from the meeting.
	ParticipantRemoved struct {
		Person PersonID `json:"person"`
	}
)

// Kind implements Command or Body.
func (SetParticipant) Kind() string     { return "participant.set" }
func (RemoveParticipant) Kind() string  { return "participant.remove" }
func (ParticipantSet) Kind() string     { return "participant.set" }
func (ParticipantRemoved) Kind() string { return "participant.removed" }

var (
	_ = declare(command[SetParticipant]{
		decide:     (*decision).setParticipant,
		by:         (*decision).requireSecretary,
		purposes:   meetingsAndPolls,
		whenClosed: (*decision).setParticipantAfterClose,
		inPoll:     (*decision).checkPollParticipant,
	})
	_ = declare(command[RemoveParticipant]{
		decide:     func(d *decision, c RemoveParticipant) error { return d.removeParticipant(c.Person) },
		whenClosed: (*decision).removeParticipantAfterClose,
		by:         (*decision).requireSecretary,
		purposes:   meetingsAndPolls,
		inPoll:     (*decision).checkPollRemoval,
	})
)

// takesIDOfAccount reports whether a person without an account would get the ID of somebody who has or had one.
func (d *decision) takesIDOfAccount(p Participant) bool {
	was, known := d.state.Person(p.Person)
	return p.HasNoAccount && ((known && !was.HasNoAccount) || d.actor.Roster.RemovedPersonIDs[p.Person])
}

func (d *decision) setParticipant(c SetParticipant) error {
	p, err := c.Participant.normalize()
	if err != nil {
		return err
	}

	old, exists := d.state.People[p.Person]
	p = d.state.withOriginOfChairRole(p)
	unchanged := p
	unchanged.Lapsed = old.Lapsed
	if exists && old.equal(unchanged) {
		return nil
	}

	if p, err = d.limitToTerm(old, p); err != nil {
		return err
	}
	if d.takesIDOfAccount(p) {
		return newRefusal(IDAlreadyUsed, "person")
	}
	if !exists && len(d.state.People) >= MaxParticipants {
		return newRefusal(TooMany, "participants")
	}
	if p.StandInFor != "" && (p.StandInFor == p.Person || !d.state.MayBeRepresented(p.StandInFor, d.actor.Roster)) {
		return newRefusal(Invalid, "stand_in_for")
	}
	if p.Chairman && d.state.firstByPrecedence(func(q Participant) bool { return q.Chairman && q.Person != p.Person }) != "" {
		return newRefusal(IDAlreadyUsed, "chairman")
	}

	if err := d.checkRolesCanEnd(old, p); err != nil {
		return err
	}
	if p.HasRole(Projector) {
		d.revokePresenterRole(p.Person)
	}

	d.emit("", ParticipantSet{p})
	return nil
}

// setParticipantAfterClose adds somebody who attended, or corrects the details of a person without an account. Any other command must
// fill a vacancy. A standing body gets no further member.
func (d *decision) setParticipantAfterClose(c SetParticipant) error {
	p := c.Participant
	old, takesPart := d.state.People[p.Person]
	hasPowers := slices.ContainsFunc(p.Roles, func(r Role) bool { return r != Guest }) || p.Chairman || (p.Member && d.state.Body != "")
	keepsRoles := slices.Equal(p.Roles, old.Roles) && p.Member == old.Member && p.Chairman == old.Chairman && p.StandInFor == old.StandInFor
	isAttendee := (!takesPart && !hasPowers) || (old.HasNoAccount && keepsRoles) || (takesPart && old.equal(p))
	if !isAttendee || d.state.Purpose != ForMeeting {
		return d.fillVacancy(c)
	}

	if err := d.requireSecretary(c); err != nil {
		return err
	}
	if !old.equal(p) && d.state.areMinutesApproved("") {
		return newRefusal(MinutesApproved, "minutes")
	}

	return d.setParticipant(c)
}

// removeParticipantAfterClose takes back a name that was listed by mistake. The person has no role, is no member of a standing body,
// and the record has nothing about them but their absence.
func (d *decision) removeParticipantAfterClose(c RemoveParticipant) error {
	s := d.state
	p, takesPart := s.People[c.Person]
	isOnRecord := s.hasVote(func(v Voting) bool { return slices.Contains(v.Roll.People(), c.Person) })
	for i := range s.Sittings {
		isOnRecord = isOnRecord || s.AttendanceAt(i + 1)[c.Person].Attended || len(s.actionsIn(i + 1)[c.Person]) > 0
	}

	switch {
	case s.Purpose != ForMeeting:
		return newRefusal(BadState, string(Closed))
	case d.requireSecretary(c) != nil:
		return d.requireSecretary(c)
	case !takesPart:
		return nil
	case s.areMinutesApproved(""):
		return newRefusal(MinutesApproved, "minutes")
	case isOnRecord || len(p.Roles) > 0 || (p.Member && s.Body != ""):
		return newRefusal(InUse, "person")
	}

	return d.removeParticipant(c.Person)
}

func (d *decision) removeParticipant(who PersonID) error {
	p, ok := d.state.People[who]
	if !ok {
		return nil
	}
	if err := d.checkRolesCanEnd(p, Participant{Person: who}); err != nil {
		return err
	}

	for _, i := range d.state.Items {
		if i.Restricted && len(i.Audience) == 1 && i.Audience[0] == who {
			return newRefusal(InUse, "audience")
		}
	}

	d.revokePresenterRole(who)
	d.emit("", ParticipantRemoved{who})
	return nil
}

// withOriginOfChairRole sets the marks that tell how a participant became a chair, whatever the sender has stated.
func (s State) withOriginOfChairRole(p Participant) Participant {
	old := s.People[p.Person]
	p.IsChairByRecord = p.IsChairByRecord && old.IsChairByRecord
	p.IsLateChair = p.HasRole(Chair) && (old.IsLateChair || (!old.HasRole(Chair) && s.hasResultOrEndedSitting()))
	return p
}

// checkRolesCanEnd refuses a change of a participant that leaves the meeting without a secretary, or its sitting without a chair.
func (d *decision) checkRolesCanEnd(before, after Participant) error {
	switch {
	case before.HasRole(Secretary) && !after.HasRole(Secretary) && d.countSecretaries() == 1:
		return newRefusal(InUse, "last secretary")
	case d.state.Presiding == after.Person && !after.HasRole(Chair) && d.state.isSittingInProgress():
		return newRefusal(InUse, "presiding")
	}
	return nil
}

func (d *decision) countSecretaries() int {
	n := 0
	for _, p := range d.state.People {
		if p.HasRole(Secretary) {
			n++
		}
	}
	return n
}

func (p Participant) normalize() (Participant, error) {
	if !text.ValidID(string(p.Person)) {
		return p, newRefusal(Invalid, "person")
	}

	var err error
	if p.Name, err = cleanLine("name", p.Name, 1, MaxName); err != nil {
		return p, err
	}
	if p.Position, err = cleanLine("position", p.Position, 0, roster.MaxPosition); err != nil {
		return p, err
	}
	if p.Unit, err = cleanLine("unit", p.Unit, 0, roster.MaxUnit); err != nil {
		return p, err
	}
	if !p.Honorific.IsValid() {
		return p, newRefusal(Invalid, "honorific")
	}
	if !p.Sector.IsValid() {
		return p, newRefusal(Invalid, "sector")
	}

	if p.Order < 0 || p.Order > roster.MaxOrder {
		return p, newRefusal(Invalid, "order")
	}
	if p.StandInFor != "" && !text.ValidID(string(p.StandInFor)) {
		return p, newRefusal(Invalid, "stand_in_for")
	}

	p.Roles = slices.Compact(slices.Sorted(slices.Values(p.Roles)))
	if err := p.checkRoles(); err != nil {
		return p, err
	}
	if len(p.Roles) == 0 {
		p.Roles = nil
	}

	p.WholeMeetingGuest = p.WholeMeetingGuest && p.Roles == nil && !p.Member
	p.IsChairByRecord = p.IsChairByRecord && p.HasRole(Chair)
	p.IsLateChair = false
	p.Lapsed = LapsedRights{}
	return p, nil
}

// checkRoles checks that the participant's roles are valid and compatible.
func (p Participant) checkRoles() error {
	for _, f := range p.Roles {
		if !slices.Contains([]Role{Chair, Secretary, Guest, Projector}, f) {
			return newRefusal(Invalid, "roles")
		}
	}

	if p.HasRole(Projector) && len(p.Roles) > 1 {
		return newRefusal(Invalid, "roles")
	}
	if p.HasNoAccount && (p.HasRole(Secretary) || p.HasRole(Projector)) {
		return newRefusal(Invalid, "roles")
	}
	if p.HasRole(Guest) && (p.HasRole(Chair) || p.HasRole(Secretary)) {
		return newRefusal(Invalid, "roles")
	}

	mayBeMember := !p.HasRole(Projector) && !p.HasRole(Guest) && p.StandInFor == ""
	if p.Member && !mayBeMember {
		return newRefusal(Invalid, "member")
	}
	if p.Chairman && !p.Member {
		return newRefusal(Invalid, "chairman")
	}

	return nil
}

func (p Participant) equal(q Participant) bool {
	return p.Person == q.Person &&
		p.Name == q.Name &&
		p.Honorific == q.Honorific &&
		p.Position == q.Position &&
		p.Unit == q.Unit &&
		p.Order == q.Order &&
		p.Sector == q.Sector &&
		p.Member == q.Member &&
		p.Chairman == q.Chairman &&
		p.StandInFor == q.StandInFor &&
		p.WholeMeetingGuest == q.WholeMeetingGuest &&
		p.HasNoAccount == q.HasNoAccount &&
		p.IsChairByRecord == q.IsChairByRecord &&
		p.IsLateChair == q.IsLateChair &&
		p.Lapsed == q.Lapsed &&
		slices.Equal(p.Roles, q.Roles)
}

// firstByPrecedence returns the matching participant with the highest precedence, or "" if none matches.
func (s State) firstByPrecedence(match func(Participant) bool) PersonID {
	var best Participant
	for _, p := range s.People {
		if !match(p) {
			continue
		}
		if best.Person == "" || cmp.Or(text.ComparePrecedence(p.Order, best.Order), cmp.Compare(p.Person, best.Person)) < 0 {
			best = p
		}
	}

	return best.Person
}

func sortedPeople(who []PersonID) []PersonID {
	if len(who) == 0 {
		return nil
	}
	return slices.Compact(slices.SortedStableFunc(slices.Values(who), cmp.Compare[PersonID]))
}

// withParticipant adds or replaces a participant.
func (s State) withParticipant(p Participant) State {
	s.People = withEntry(s.People, p.Person, p)
	s = s.withFormerParticipant(p.Person, nil)
	s = s.withConsultationReader(p.Person)
	if p.HasRole(Projector) {
		s.Seating = s.Seating.Assign(p.Person, 0)
	}
	if !p.HasRole(Secretary) {
		s = s.withoutActingSecretary(p.Person)
	}

	return s
}

// withFormerParticipant stores the details of a person who was removed from the meeting in FormerParticipants. If
// participant is nil, it deletes that person's entry instead.
func (s State) withFormerParticipant(who PersonID, participant *Participant) State {
	if _, known := s.FormerParticipants[who]; participant == nil && !known {
		return s
	}

	s.FormerParticipants = maps.Clone(s.FormerParticipants)
	switch {
	case participant != nil && s.FormerParticipants == nil:
		s.FormerParticipants = map[PersonID]Participant{who: *participant}
	case participant != nil:
		s.FormerParticipants[who] = *participant
	case len(s.FormerParticipants) == 1:
		s.FormerParticipants = nil
	default:
		delete(s.FormerParticipants, who)
	}

	return s
}

func (s State) withoutParticipant(who PersonID) State {
	if was, ok := s.People[who]; ok && s.Phase != Draft {
		s = s.withFormerParticipant(who, &was)
	}

	s.People = maps.Clone(s.People)
	delete(s.People, who)
	s = s.withoutActingSecretary(who)
	s = s.withoutExcludedGuest(who)
	s = s.withoutRSVP(who).withoutUnitAttendee(who)
	s.Seating = s.Seating.Assign(who, 0)

	for _, i := range s.Items {
		if slices.Contains(i.Audience, who) {
			i.Audience = without(i.Audience, who)
			s = s.withItem(i)
		}
	}

	s.RemovedItems = slices.Clone(s.RemovedItems)
	for n := range s.RemovedItems {
		s.RemovedItems[n].Audience = without(s.RemovedItems[n].Audience, who)
	}

	return s
}

var _ = declareEvent(StreamMeeting, State.applyParticipantSet)

func (s State) applyParticipantSet(b ParticipantSet, _ Event) State {
	return s.withParticipant(b.Participant)
}

var _ = declareEvent(StreamMeeting, State.applyParticipantRemoved)

func (s State) applyParticipantRemoved(b ParticipantRemoved, _ Event) State {
	return s.withoutParticipant(b.Person)
}
