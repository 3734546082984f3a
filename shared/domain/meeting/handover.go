//go:build !js

package meeting

import (
	"maps"
	"slices"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Only the server decides a handover, so the browser client leaves this file out.

// HandOver is the server's command to pass on what a person or a unit holds in a meeting (SPEC [U18]). Ballots, recusals, replies and
// the record of what was held stay as they are.
type HandOver struct {
	From, To roster.Holder
	// FirstDay is the successor's first day.
	FirstDay org.Date
	// Item is that of a roster.HoldsItem. Without one, the roster.HoldsMeeting or roster.HoldsDocuments passes.
	Item ItemID
}

// Kind implements Command.
func (HandOver) Kind() string { return "meeting.hand_over" }

var _ = declare(command[HandOver]{
	byServer:        (*decision).handOver,
	onShelf:         (*decision).handOver,
	purposes:        meetingsAndPolls,
	ignoresVoteBase: true,
})

// handoverState is a meeting as a handover sees it from the successor's first day, which may be empty.
type handoverState struct {
	State
	firstDay org.Date
}

// awaitsWriteUp reports whether the meeting has no sitting on record, although it was planned for a day of the predecessor's.
func (s handoverState) awaitsWriteUp() bool {
	return s.Purpose == ForMeeting && len(s.Sittings) == 0 && !s.Starts.IsZero() && org.DateOf(s.Starts) < s.firstDay
}

// hasRecord reports whether the list of participants is part of a record, so that a handover can only add to it.
func (s handoverState) hasRecord() bool {
	return len(s.Sittings) > 0 || s.awaitsWriteUp() || s.Consultation.IsSubmitted || !s.Consultation.Sent.At.IsZero()
}

// asHolder returns a participant with the rights that a handover passes on. Those that had lapsed when the meeting was held are not. The
// chair of a meeting that is still to be written up stays its chair until then.
func (s handoverState) asHolder(who PersonID) Participant {
	switch p := s.People[who]; {
	case len(s.Sittings) > 0:
		return p
	case s.awaitsWriteUp():
		return p.withoutRole(Chair)
	default:
		return p.withoutLapse()
	}
}

// Holdings lists what a person or a unit holds in the meeting. The Key of a roster.HoldsItem is the item's ID, that of a
// roster.HoldsSignature names the document, and the others have none. firstDay is the successor's first day. It needs all streams.
func (s State) Holdings(of roster.Holder, firstDay org.Date) []roster.Holding {
	return handoverState{s, firstDay}.holdings(of)
}

func (s handoverState) holdings(of roster.Holder) (out []roster.Holding) {
	if s.IsCancelled() || s.IsDiscarded() || s.Purpose == ForPrivateLibrary {
		return nil
	}

	add := func(h roster.Holding) {
		h.Title = s.PublicTitle()
		if !s.Starts.IsZero() {
			h.Day = org.DateOf(s.Starts)
		}
		out = append(out, h)
	}

	switch {
	case !s.hasPart(of):
	case s.Phase == Closed:
		add(roster.Holding{Kind: roster.HoldsDocuments})
	default:
		add(roster.Holding{Kind: roster.HoldsMeeting})
	}

	for _, id := range s.Agenda {
		if s.holdsItem(of.Person, id) {
			add(roster.Holding{Kind: roster.HoldsItem, Key: string(id), Item: s.ItemNumber(id), IsRestricted: true})
		}
	}

	for _, ref := range s.RecordedOfficialRefs() {
		v := s.OfficialDocument(ref).Latest()
		if (v.State == official.Submitted || v.State == official.Approved) && v.Number.Serial == 0 && v.Signers.Has(of.Person) {
			add(roster.Holding{Kind: roster.HoldsSignature, Key: string(ref.Item) + "/" + string(ref.Type) + "/" + ref.Key})
		}
	}

	return out
}

// hasPart reports whether the meeting expects something of a person or a unit, apart from restricted items.
func (s handoverState) hasPart(of roster.Holder) bool {
	if of.Unit != "" {
		_, isInvited := s.InvitedUnits[of.Unit]
		prepares := slices.ContainsFunc(s.Agenda, func(id ItemID) bool { return s.ItemDetails(id).UnitID == of.Unit })
		return !s.hasRecord() && (isInvited || prepares || s.HostUnit == of.Unit)
	}

	_, takesPart := s.People[of.Person]
	p := s.asHolder(of.Person)
	manages := p.HasRole(Chair) || p.HasRole(Secretary)
	switch {
	case !takesPart || s.hasHandedOver(of.Person, ""):
		return false
	case s.Phase == Closed:
		return manages && len(s.UnissuedDocuments()) > 0
	case s.hasRecord():
		return manages
	}

	// Somebody who has left may be invited as a guest, and stays one while a restricted item is not handed over.
	return !p.WholeMeetingGuest || slices.ContainsFunc(s.Agenda, func(id ItemID) bool {
		return !s.Items[id].Restricted && s.prepares(of.Person, id)
	})
}

// prepares reports whether a person reports on an item, or has been asked for its documents.
func (s State) prepares(who PersonID, id ItemID) bool {
	return s.ItemDetails(id).Reporter == who || (s.AwaitsSubmission(id) && s.Secretariat[id].SubmissionRequest.From == who)
}

// holdsItem reports whether a person is in the audience of a restricted item that still needs them. An item that follows its parent's
// audience does not count by itself, and neither does the item of a poll, which follows its subject.
func (s handoverState) holdsItem(who PersonID, id ItemID) bool {
	item := s.Items[id]
	p := s.asHolder(who)
	switch {
	case !item.Restricted || item.Inherited || s.Purpose == ForOpinions:
		return false
	case !slices.Contains(item.Audience, who) || s.hasHandedOver(who, id):
		return false
	case s.awaitsWriteUp():
		return p.HasRole(Secretary)
	case s.Phase != Closed:
		return !item.State.hasEnded() || p.HasRole(Chair) || p.HasRole(Secretary)
	}

	isAboutItem := func(ref OfficialRef) bool {
		return ref.Item == id || (ref.Item != "" && s.Items[ref.Item].Parent == id)
	}
	return (p.HasRole(Chair) || p.HasRole(Secretary)) && slices.ContainsFunc(s.UnissuedDocuments(), isAboutItem)
}

// AwaitedHolders lists the people and units without whom the meeting cannot go on as planned: those who have a part in it or in a
// restricted item while it is not over, and the chairs and secretaries of a closed meeting that has a document on its way.
func (s State) AwaitedHolders() (out []roster.Holder) {
	if s.IsCancelled() || s.IsDiscarded() || s.Purpose.IsShelf() {
		return nil
	}

	isOnItsWay := func(ref OfficialRef) bool { return s.OfficialDocument(ref).Latest().IsInProgress() }
	if s.Phase == Closed && !slices.ContainsFunc(s.RecordedOfficialRefs(), isOnItsWay) {
		return nil
	}

	var candidates []roster.Holder
	for _, who := range slices.Sorted(maps.Keys(s.People)) {
		candidates = append(candidates, roster.Holder{Person: who})
	}

	units := append(slices.Collect(maps.Keys(s.InvitedUnits)), s.HostUnit)
	for _, id := range s.Agenda {
		units = append(units, s.ItemDetails(id).UnitID)
	}
	slices.Sort(units)
	for _, unit := range without(slices.Compact(units), "") {
		candidates = append(candidates, roster.Holder{Unit: unit})
	}

	view := handoverState{State: s}
	return slices.DeleteFunc(candidates, func(x roster.Holder) bool {
		return !view.hasPart(x) && !slices.ContainsFunc(s.Agenda, func(id ItemID) bool { return view.holdsItem(x.Person, id) })
	})
}

func (d *decision) handOver(c HandOver) error {
	pass := func() error { return d.handOverItem(c) }

	switch {
	case !slices.ContainsFunc(d.state.Holdings(c.From, c.FirstDay), func(h roster.Holding) bool { return h.Key == string(c.Item) }):
		return nil
	case c.From.Unit != "":
		return d.handOverUnit(c.From.Unit, c.To.Unit)
	case d.isOutsideSubject(c.To.Person):
		return newRefusal(OutsideAudience, "person")
	case c.Item == "":
		pass = func() error { return d.handOverPart(c) }
	}

	return d.inSteps(pass, func() error { return d.dismissPredecessor(c) })
}

// participantOrNew returns a participant, or a person on the roster as one without roles.
func (d *decision) participantOrNew(who PersonID) (p Participant, takesPart bool) {
	if p, takesPart = d.state.People[who]; !takesPart {
		p, _ = d.actor.participantOn(who, max(d.dayOfTerms(), d.today()))
	}
	return p, takesPart
}

// handOverPart gives the successor the predecessor's roles. Only a term makes them a member of a body.
func (d *decision) handOverPart(c HandOver) error {
	s := handoverState{d.state, c.FirstDay}
	from := c.From.Person
	to := c.To.Person
	old := s.asHolder(from)
	next, takesPart := d.participantOrNew(to)

	if !takesPart || !old.IsGuest() {
		next = next.withoutRole(Guest)
		next.WholeMeetingGuest = old.WholeMeetingGuest
		next.Lapsed = LapsedRights{}
	}
	for _, role := range old.Roles {
		if role != Guest || !takesPart {
			next = next.WithRole(role)
		}
	}

	if s.hasRecord() {
		d.emit("", ParticipantSet{s.withOriginOfChairRole(next)})
		d.emit("", HandedOver{From: from, To: to})
		return nil
	}

	if m, isMember := d.actor.Roster.StandingOn(to, d.dayOfTerms()).Membership(s.Body); isMember && old.Member {
		next = next.WithMembership(m)
	} else if old.Member && !org.HasMemberList(d.actor.Roster.Org.MembersOn(s.Body, d.dayOfTerms())) {
		next.Member = true
		next.Chairman = next.Chairman || old.Chairman
		next.StandInFor = ""
	}

	d.emit("", ParticipantSet{s.withinTerm(old.asGuest(), d.actor.Roster, d.dayOfTerms())})
	d.emit("", ParticipantSet{next})
	if seat := s.Seating.SeatOf(from); seat > 0 && (s.Seating.SeatOf(to) == 0 || old.Chairman) {
		d.emit("", SeatAssigned{to, seat})
	}

	for _, id := range s.Agenda {
		if item := s.Items[id]; !item.Restricted {
			d.passPreparation(item, from, to)
			if slices.Contains(item.Audience, from) {
				d.emit("", item.withAudience(append(without(item.Audience, from), to), d.stateAfterEvents().Items[id].Details))
			}
		}
	}

	return nil
}

func (i AgendaItem) withAudience(audience []PersonID, details ItemDetails) AudienceSet {
	return AudienceSet{
		ID:         i.ID,
		Restricted: i.Restricted,
		Audience:   sortedPeople(audience),
		Wider:      i.Wider,
		Inherited:  i.Inherited,
		Details:    details,
	}
}

// passPreparation makes the successor the reporter of an item, and asks them for its documents, if the predecessor was.
func (d *decision) passPreparation(item AgendaItem, from, to PersonID) {
	if details := d.state.ItemDetails(item.ID); details.Reporter == from {
		details.Reporter = to
		d.setItemDetails(item, details)
	}

	if request := d.state.Secretariat[item.ID].SubmissionRequest; request.From == from && d.state.AwaitsSubmission(item.ID) {
		d.emitTo(SecretariatStream(item.ID), SubmissionRequested{to, request.Due})
	}
}

func (d *decision) setItemDetails(item AgendaItem, details ItemDetails) {
	changed := ItemChanged{ID: item.ID, Type: item.Kind, Minutes: item.Minutes}
	if !item.Restricted {
		changed.Details = details
	}

	d.emit("", changed)
	d.emit(item.ID, ItemDetailsSet{details})
}

// handOverItem adds the successor to the audience of a restricted item and of the sub-items that follow it. The predecessor leaves
// it, unless that would change a record.
func (d *decision) handOverItem(c HandOver) error {
	s := handoverState{d.state, c.FirstDay}
	id := c.Item
	from := c.From.Person
	to := c.To.Person
	item := s.Items[id]
	if _, _, err := d.limitAudienceToParent(item.Parent, item.Wider, true, []PersonID{to}); err != nil {
		return err
	}

	if p, takesPart := d.participantOrNew(to); !takesPart && !s.Purpose.IsShelf() {
		p.WholeMeetingGuest = s.asHolder(from).IsGuest()
		if s.People[from].HasRole(Guest) {
			p = p.WithRole(Guest)
			p.WholeMeetingGuest = false
		}
		d.emit("", ParticipantSet{p})
	}

	for _, x := range append([]ItemID{id}, s.SubItems(id)...) {
		item := s.Items[x]
		if x != id && !item.Inherited {
			continue
		}

		audience := append(slices.Clone(item.Audience), to)
		if s.hasRecord() {
			d.emit("", HandedOver{From: from, To: to, Item: x, JoinsAudience: !slices.Contains(item.Audience, to)})
		} else if !slices.ContainsFunc(s.SubItems(x), func(sub ItemID) bool { return s.holdsItem(from, sub) && !s.Items[sub].Wider }) {
			audience = without(audience, from)
		}

		d.emit("", item.withAudience(audience, ItemDetails{}))
		if !s.hasRecord() {
			d.passPreparation(item, from, to)
		}
	}

	return nil
}

// dismissPredecessor removes somebody who has handed over all that they held in a meeting that is still to be held. A member of the
// body on its day stays one.
func (d *decision) dismissPredecessor(c HandOver) error {
	s := handoverState{d.state, c.FirstDay}
	who := c.From.Person
	p := s.People[who]
	if s.hasRecord() || !p.WholeMeetingGuest || p.Lapsed.IsSet {
		return nil
	}

	wasMember := slices.ContainsFunc(d.events, func(e Event) bool {
		set, ok := e.Body.(ParticipantSet)
		return ok && set.Participant.Person == who
	})
	if m, isMember := d.actor.Roster.StandingOn(who, d.dayOfTerms()).Membership(d.state.Body); isMember && wasMember {
		d.emit("", ParticipantSet{p.WithMembership(m)})
		return nil
	}

	if len(s.holdings(c.From)) > 0 {
		return nil
	}

	return d.removeParticipant(who)
}

func (d *decision) handOverUnit(from, to org.UnitID) error {
	s := d.state
	name := d.actor.Roster.Org.Units[to].Name
	if s.HostUnit == from {
		desc := s.Description
		desc.HostUnit = to
		d.emit("", Described{Description: desc})
	}

	if old, isInvited := s.InvitedUnits[from]; isInvited {
		next := s.InvitedUnits[to]
		next.Name = name
		next.Attendees = sortedPeople(slices.Concat(next.Attendees, old.Attendees))
		next.Added = sortedPeople(slices.Concat(next.Added, old.Added))
		d.emit("", UnitInvited{Unit: from})
		d.emit("", UnitInvited{to, next})
	}

	for _, id := range s.Agenda {
		if details := s.ItemDetails(id); details.UnitID == from {
			details.UnitID = to
			details.Unit = name
			d.setItemDetails(s.Items[id], details)
		}
	}

	return nil
}
