package meeting

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/org"
)

// A consultation may belong to an agenda item of a meeting, and then has that item's audience (SPEC [Y9]). The server passes that
// meeting in Actor.SubjectMeeting. A client's prediction lacks it, and skips the checks of this file.

// Subject identifies the agenda item to which a consultation belongs. It is set by Create and never changes.
type Subject struct {
	Meeting string `json:"meeting"`
	Item    ItemID `json:"item"`
}

// FollowSubject is the server's command to bring a consultation in line with the audience of its subject, at any stage. It removes
// the people outside that audience and readmits those who are back in it, restricts the consultation if the subject is restricted, and
// replaces a last secretary who is gone.
type FollowSubject struct{}

// ConsultationLinked records the subject of a new consultation.
type ConsultationLinked struct {
	Subject Subject `json:"subject"`
}

// ConsultationExclusionsSet replaces Consultation.Excluded.
type ConsultationExclusionsSet struct {
	People []Participant `json:"people,omitempty"`
}

// Kind implements Command or Body.
func (FollowSubject) Kind() string             { return "consultation.follow_subject" }
func (ConsultationLinked) Kind() string        { return "consultation.linked" }
func (ConsultationExclusionsSet) Kind() string { return "consultation.exclusions_set" }

var (
	_ = canServe && declare(command[FollowSubject]{purposes: polls, byServer: (*decision).followSubject})
	_ = declareEvent(StreamMeeting, State.applyConsultationLinked)
	_ = declareEvent(StreamMeeting, State.applyConsultationExclusions)
)

func (s State) applyConsultationLinked(b ConsultationLinked, _ Event) State {
	s.Consultation.Subject = b.Subject
	return s
}

func (s State) applyConsultationExclusions(b ConsultationExclusionsSet, _ Event) State {
	s.Consultation.Excluded = b.People
	return s
}

// SubjectMeetingFor returns the ID of the meeting that Decide needs in Actor.SubjectMeeting for a command, or "".
func (s State) SubjectMeetingFor(c Command) string {
	switch c := c.(type) {
	case Create:
		return c.Subject.Meeting
	case SetParticipant, TakeOver, WithdrawRecusal, SubmitConsultation, SendConsultation, FollowSubject:
		return s.Consultation.Subject.Meeting
	}
	return ""
}

// IsRestrictedConsultation reports whether s is a consultation whose subject is or was restricted. Its own item is then restricted to
// its participants, and its title is as private as that item.
func (s State) IsRestrictedConsultation() bool {
	return s.Purpose == ForOpinions && s.Items[ConsultationItem].Restricted
}

// PublicTitle returns the title for readers who need not take part, such as auditors.
func (s State) PublicTitle() string {
	if s.IsRestrictedConsultation() {
		return "Phiếu lấy ý kiến về nội dung hạn chế"
	}
	return s.Title
}

// withConsultationReader adds a participant to the audience of a restricted consultation's item.
func (s State) withConsultationReader(who PersonID) State {
	if !s.IsRestrictedConsultation() {
		return s
	}

	item := s.Items[ConsultationItem]
	item.Audience = sortedPeople(append(slices.Clone(item.Audience), who))
	return s.withItem(item)
}

// isInPollAudience reports whether a participant of this meeting may take part in a consultation on one of its items. Unlike
// MaySeeItem it does not depend on the phase, so the item of a draft has the audience that it will have once it is published. Guests
// of single items are left out, because their access ends with the item.
func (s State) isInPollAudience(who PersonID, item AgendaItem) bool {
	p, takesPart := s.People[who]
	if !takesPart || p.HasRole(Guest) || p.HasRole(Projector) {
		return false
	}
	return !item.Restricted || slices.Contains(item.Audience, who)
}

// subjectItem returns the item to which the consultation belongs, also after it was removed from its draft. Once the meeting has
// forgotten it, the consultation's own item stands in, so that a restricted consultation keeps its people and admits no others.
func (d *decision) subjectItem() AgendaItem {
	source := d.actor.SubjectMeeting
	id := d.state.Consultation.Subject.Item
	if item, ok := source.Items[id]; ok {
		return item
	}
	if at := slices.IndexFunc(source.RemovedItems, func(item AgendaItem) bool { return item.ID == id }); at >= 0 {
		return source.RemovedItems[at]
	}

	return d.state.Items[ConsultationItem]
}

func (d *decision) isOutsideSubject(who PersonID) bool {
	return d.actor.SubjectMeeting != nil && !d.actor.SubjectMeeting.isInPollAudience(who, d.subjectItem())
}

// checkSubjectAudience refuses to go on with a draft that has somebody outside its subject's audience, or whose meeting was
// deleted.
//
// It also completes DiffersFromBody for a body without a member list. The subject's meeting then says who the members are, and a
// binding rule needs all of them.
func (d *decision) checkSubjectAudience() error {
	s := d.state
	if d.actor.SubjectMeeting == nil {
		return nil
	}
	if d.actor.SubjectMeeting.IsDiscarded() {
		return newRefusal(BadState, "subject")
	}
	if slices.ContainsFunc(slices.Collect(maps.Keys(s.People)), d.isOutsideSubject) {
		return newRefusal(OutsideAudience, "participants")
	}

	room := d.actor.Roster
	isBinding := s.firstQuestion().WithCurrentRule(room, s.Body).Plan.Poll.Rule.IsBinding()
	if s.Body == "" || !isBinding || org.HasMemberList(s.BodyMembers(room, d.now)) {
		return nil
	}

	for who, p := range d.actor.SubjectMeeting.People {
		if p.Member && !s.People[who].Member && !d.actor.SubjectMeeting.IsOutOfTerm(who, room, d.today()) {
			return newRefusal(BodyMembersDiffer, "members")
		}
	}

	return nil
}

// createForSubject creates a consultation with the title of an item, the body of its meeting, and its recusals. It starts with the
// members, the secretaries and the chair who are in the item's audience.
func (d *decision) createForSubject(c Create) error {
	source := d.actor.SubjectMeeting
	me := d.actor.Person
	switch {
	case c.Purpose != ForOpinions:
		return newRefusal(Invalid, "purpose")
	case source == nil || source.Purpose != ForMeeting || !source.MaySeeItem(me, c.Subject.Item):
		return newRefusal(NotFound, "subject")
	case !source.People[me].HasRole(Secretary) || source.IsUnitDraft:
		return newRefusal(NotAllowed, c.Kind())
	case d.state.Consultation.Subject == c.Subject && d.state.MaySeeMeeting(me):
		return nil // a retry
	case d.state.Exists():
		return newRefusal(IDAlreadyUsed, "meeting")
	case source.IsCancelled() || source.IsDiscarded():
		return newRefusal(BadState, "subject")
	}

	item := source.Items[c.Subject.Item]
	desc := Description{
		Title:   source.ItemDetails(item.ID).Title,
		Address: source.Address,
		Purpose: ForOpinions,
		Body:    source.Body,
	}

	d.emit("", Created{Description: desc})
	d.emit("", ConsultationLinked{c.Subject})
	d.addConsultationItem(desc)
	if item.Restricted {
		d.emit("", AudienceSet{ID: ConsultationItem, Restricted: true})
	}

	d.addSubjectPeople(*source, item)
	d.carryRecusals(d.state, item.ID)

	return nil
}

func (d *decision) subjectRecusals(subject ItemID) (out []DeclareRecusal) {
	if d.actor.SubjectMeeting == nil {
		return nil
	}
	for _, carried := range d.actor.SubjectMeeting.CarryRecusals(subject, ConsultationItem, nil, d.actor.Roster) {
		out = append(out, carried.(DeclareRecusal))
	}
	return out
}

func (d *decision) isRecusedInSubject(who PersonID) bool {
	return slices.ContainsFunc(d.subjectRecusals(d.state.Consultation.Subject.Item), func(r DeclareRecusal) bool { return r.Person == who })
}

// carryRecusals gives the consultation s the recusals of its subject that it lacks, and returns it with them.
func (d *decision) carryRecusals(s State, subject ItemID) State {
	for _, recusal := range d.subjectRecusals(subject) {
		if s.Contents[ConsultationItem].RecusalReason(recusal.Person) == "" {
			d.emit(ConsultationItem, RecusalSet{Person: recusal.Person, Reason: recusal.Reason, ByOther: true})
			s = Apply(s, d.events[len(d.events)-1])
		}
	}

	return s
}

func (d *decision) addSubjectPeople(source State, item AgendaItem) {
	mayJoin := func(who PersonID) bool {
		return source.isInPollAudience(who, item) && !d.hasLeft(who)
	}
	leader := source.firstByPrecedence(func(p Participant) bool { return p.HasRole(Chair) && mayJoin(p.Person) })

	for _, who := range slices.Sorted(maps.Keys(source.People)) {
		p := source.People[who]
		p.StandInFor = ""
		p.Roles = nil
		if who == leader {
			p.Roles = append(p.Roles, Chair)
		}
		if source.People[who].HasRole(Secretary) {
			p.Roles = append(p.Roles, Secretary)
		}

		if mayJoin(who) && (p.Member || len(p.Roles) > 0) {
			d.emit("", ParticipantSet{p})
		}
	}
}

func (d *decision) followSubject(FollowSubject) error {
	s := d.state
	if d.actor.SubjectMeeting == nil {
		return nil
	}

	people := slices.Sorted(maps.Keys(s.People))
	remaining := slices.DeleteFunc(slices.Clone(people), d.isOutsideSubject)
	excluded, returning := d.splitExcluded()
	for _, who := range people {
		if !containsSorted(remaining, who) {
			d.emit("", ParticipantRemoved{who})
			excluded = append(excluded, s.People[who])
		}
	}

	if !slices.EqualFunc(excluded, s.Consultation.Excluded, Participant.equal) {
		d.emit("", ConsultationExclusionsSet{excluded})
	}

	hasOtherPeople := len(remaining) < len(people) || len(returning) > 0
	if s.Consultation.IsSubmitted && hasOtherPeople { // a leader must not approve another list than the one submitted
		d.emit("", ConsultationReturned{})
	}

	// A restriction is never lifted, because the members may have answered in reliance on it.
	if d.subjectItem().Restricted && !s.IsRestrictedConsultation() {
		d.emit("", AudienceSet{ID: ConsultationItem, Restricted: true, Audience: sortedPeople(remaining)})
	}

	for _, p := range returning {
		d.emit("", ParticipantSet{p})
	}

	if !slices.ContainsFunc(returning, func(p Participant) bool { return p.HasRole(Secretary) }) {
		d.replaceLastSecretary()
	}

	return nil
}

// splitExcluded returns the excluded people who are still outside the audience, and those who return. It omits those who have been
// added again by hand or have left the roster.
func (d *decision) splitExcluded() (excluded, returning []Participant) {
	s := d.state
	hasChairman := s.firstByPrecedence(func(p Participant) bool { return p.Chairman }) != ""

	for _, p := range s.Consultation.Excluded {
		if _, takesPart := s.People[p.Person]; takesPart || d.hasLeft(p.Person) {
			continue
		}
		if d.isOutsideSubject(p.Person) {
			excluded = append(excluded, p)
			continue
		}

		if d.isPollSent() { // the sending has fixed the members
			p.Member = s.wasConsulted(p.Person)
		}
		p.Chairman = p.Chairman && p.Member && !hasChairman
		hasChairman = hasChairman || p.Chairman
		if p.Member || len(p.Roles) > 0 {
			returning = append(returning, p)
		}
	}

	return excluded, returning
}

// replaceLastSecretary gives a consultation whose secretaries are all gone the first secretary of its subject. If that meeting is cancelled
// and has none in the audience, it can get none, so the consultation's own leader or first participant takes the role.
func (d *decision) replaceLastSecretary() {
	source := d.actor.SubjectMeeting
	isAvailable := func(p Participant) bool {
		return !d.isOutsideSubject(p.Person) && !d.hasLeft(p.Person)
	}
	isSecretary := func(p Participant) bool { return p.HasRole(Secretary) && isAvailable(p) }
	isLeader := func(p Participant) bool { return p.HasRole(Chair) && isAvailable(p) }
	if d.state.firstByPrecedence(isSecretary) != "" {
		return
	}

	successor := source.firstByPrecedence(isSecretary)
	if successor == "" && (source.IsCancelled() || source.IsDiscarded()) {
		successor = cmp.Or(d.state.firstByPrecedence(isLeader), d.state.firstByPrecedence(isAvailable))
	}
	if successor == "" {
		return
	}

	p, takesPart := d.state.People[successor]
	if !takesPart {
		p = d.actor.SubjectMeeting.People[successor]
		p.Roles = nil
		p.Member = false
		p.Chairman = false
		p.StandInFor = ""
	}

	d.emit("", ParticipantSet{p.WithRole(Secretary)})
}
