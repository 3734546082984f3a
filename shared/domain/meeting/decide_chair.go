package meeting

import "slices"

// Server commands that track or change who is in charge of a meeting. Clients cannot send them.
type (
	// ReportChairConnection is a server command that is sent during a sitting. It tells the meeting whether all people
	// who may send the chair's commands are disconnected.
	ReportChairConnection struct {
		Away bool `json:"away"`
	}
	// Reassign transfers the duties of people who were removed from the room's list of people. If the meeting has no
	// secretary left, the successor given in the command becomes its secretary. If nobody is left who can see a
	// restricted item, one participant gets access to that item.
	Reassign struct {
		Successor Participant `json:"heir"`
		// Removed lists the participants who are no longer on the roster.
		Removed []PersonID `json:"gone"`
	}
)

// Kind implements Command.
func (ReportChairConnection) Kind() string { return "chair.note" }

// Kind implements Command.
func (Reassign) Kind() string { return "meeting.inherit" }

func (d *decision) reportChairConnection(c ReportChairConnection) {
	switch {
	case c.Away && d.state.ChairAwaySince.IsZero() && d.state.isSittingInProgress():
		d.emit("", ChairDisconnected{})
	case !c.Away && !d.state.ChairAwaySince.IsZero():
		d.emit("", ChairReconnected{})
	}
}

func (d *decision) reassignAfterPeopleRemoved(c Reassign) error {
	secretary := d.state.firstByPrecedence(func(p Participant) bool { return p.HasRole(Secretary) && !slices.Contains(c.Removed, p.Person) })
	if secretary == "" {
		secretary = c.Successor.Person
		if err := d.reassignMeeting(c); err != nil {
			return err
		}
	}
	d.reassignItems(secretary, c.Removed)
	return nil
}

// reassignItems finds each restricted agenda item whose whole audience was removed, and adds the secretary to that
// audience. If the secretary may not see the item's parent, it adds a person who can see the parent instead.
func (d *decision) reassignItems(secretary PersonID, removed []PersonID) {
	left := func(who PersonID) bool { return slices.Contains(removed, who) }
	given := map[ItemID][]PersonID{}
	for _, id := range d.state.Agenda {
		item := d.state.Items[id]
		if !item.Restricted || slices.ContainsFunc(item.Audience, func(who PersonID) bool { return !left(who) }) {
			continue
		}
		to := secretary
		if p := d.state.Items[item.Parent]; p.Restricted && !item.Wider {
			above := p.Audience
			if wider, ok := given[p.ID]; ok {
				above = wider
			}
			if !slices.Contains(above, to) {
				to = above[slices.IndexFunc(above, func(who PersonID) bool { return !left(who) })]
			}
		}
		given[id] = sortedPeople(append(slices.Clone(item.Audience), to))
		d.emit("", AudienceSet{ID: id, Restricted: true, Audience: given[id], Wider: item.Wider})
	}
}

// reassignMeeting makes the successor given in c a secretary of the meeting. The successor keeps any existing roles
// that can be combined with the Secretary role.
func (d *decision) reassignMeeting(c Reassign) error {
	successor, err := c.Successor.normalize()
	if err != nil {
		return err
	}
	if p, ok := d.state.People[successor.Person]; ok {
		successor = p
	}
	if successor.HasRole(Secretary) {
		return nil
	}
	successor.Roles = append(slices.DeleteFunc(slices.Clone(successor.Roles), func(f Role) bool { return f == Guest || f == Projector }), Secretary)
	if successor, err = successor.normalize(); err != nil {
		return err
	}
	d.emit("", ParticipantSet{successor})
	return nil
}

// rightsToActForChair reports what the actor may do with an AllowActing command: give the chair's consent, act for an
// unreachable chair without consent, or revoke a secretary's right to act for the chair.
func (d *decision) rightsToActForChair(c AllowActing) (mayConsent, mayActWithoutConsent, mayRevoke bool) {
	me := d.state.People[d.actor.Person]
	_, chairs := d.state.mayActAsChair(d.actor.Person)
	mayConsent = me.HasRole(Chair) || chairs && !slices.Contains(d.state.ActingWithoutConsent, d.actor.Person) || me.HasRole(Secretary) && len(d.state.Sittings) == 0
	mayActWithoutConsent = me.HasRole(Secretary) && c.Person == d.actor.Person && (!d.state.ChairAwaySince.IsZero() || d.state.Phase == Adjourned)
	mayRevoke = !c.On && (c.Person == d.actor.Person || chairs)
	return mayConsent, mayActWithoutConsent, mayRevoke
}

// allowActingForChair lets a secretary act for the chair. The chair must consent; before the first sitting, a
// secretary may record that consent. The chair or the secretary may end the authorization. If the chair is
// unreachable, a secretary may act without consent, and an ActingTaken event records that.
func (d *decision) allowActingForChair(c AllowActing) error {
	p, ok := d.state.People[c.Person]
	consents, covers, stops := d.rightsToActForChair(c)
	acting, covering := slices.Contains(d.state.ActingSecretaries, c.Person), slices.Contains(d.state.ActingWithoutConsent, c.Person)
	switch {
	case !consents && !stops && !covers:
		return newRefusal(NotAllowed, c.Kind())
	case c.On && (!ok || !p.HasRole(Secretary)):
		return newRefusal(Invalid, "person")
	case c.On == acting && !(c.On && covering && consents):
		return nil
	case c.On && consents:
		d.emit("", ActingAllowed{c.Person})
	case c.On:
		d.emit("", ActingTaken{c.Person})
	default:
		d.emit("", ActingEnded{c.Person})
	}
	return nil
}
