package meeting

import "slices"

// Server commands on who is in charge of a meeting. Connections cannot give them.
type (
	// ReportChairConnection reports whether everyone who may give the chair's commands is disconnected during a
	// sitting.
	ReportChairConnection struct {
		Away bool `json:"away"`
	}
	// Reassign reassigns what people removed from the roster leave behind. A meeting without a secretary goes to the
	// successor, and a restricted item with no remaining reader goes to one of the meeting's participants.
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
	case c.Away && d.s.ChairAway.IsZero() && d.s.inSitting():
		d.emit("", ChairDisconnected{})
	case !c.Away && !d.s.ChairAway.IsZero():
		d.emit("", ChairReconnected{})
	}
}

func (d *decision) reassign(c Reassign) error {
	secretary := d.s.firstByPrecedence(func(p Participant) bool { return p.Has(Secretary) && !slices.Contains(c.Removed, p.Person) })
	if secretary == "" {
		secretary = c.Successor.Person
		if err := d.reassignMeeting(c); err != nil {
			return err
		}
	}
	d.reassignItems(secretary, c.Removed)
	return nil
}

// reassignItems adds the secretary to each restricted item whose readers have all been removed. If the secretary may
// not see the item's parent, it adds one of the parent's readers instead.
func (d *decision) reassignItems(secretary PersonID, gone []PersonID) {
	left := func(who PersonID) bool { return slices.Contains(gone, who) }
	given := map[ItemID][]PersonID{}
	for _, id := range d.s.Agenda {
		item := d.s.Items[id]
		if !item.Restricted || slices.ContainsFunc(item.Audience, func(who PersonID) bool { return !left(who) }) {
			continue
		}
		to := secretary
		if p := d.s.Items[item.Parent]; p.Restricted && !item.Wider {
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

// reassignMeeting makes the successor a secretary of the meeting and keeps their other compatible roles.
func (d *decision) reassignMeeting(c Reassign) error {
	successor, err := c.Successor.normalize()
	if err != nil {
		return err
	}
	if p, ok := d.s.People[successor.Person]; ok {
		successor = p
	}
	if successor.Has(Secretary) {
		return nil
	}
	successor.Roles = append(slices.DeleteFunc(slices.Clone(successor.Roles), func(f Role) bool { return f == Guest || f == Projector }), Secretary)
	if successor, err = successor.normalize(); err != nil {
		return err
	}
	d.emit("", ParticipantSet{successor})
	return nil
}

// actingRights reports whether the actor can consent for the chair, may cover for an unreachable chair, and may end
// the authorization.
func (d *decision) actingRights(c AllowActing) (consents, covers, stops bool) {
	me := d.s.People[d.a.Person]
	_, chairs := d.s.chairAuthority(d.a.Person)
	consents = me.Has(Chair) || chairs && !slices.Contains(d.s.Covering, d.a.Person) || me.Has(Secretary) && len(d.s.Sittings) == 0
	covers = me.Has(Secretary) && c.Person == d.a.Person && (!d.s.ChairAway.IsZero() || d.s.Phase == Adjourned)
	stops = !c.On && (c.Person == d.a.Person || chairs)
	return consents, covers, stops
}

// allowActing requires the chair's consent; before the first sitting, secretaries record it for the chair. Either side
// may end the authorization. If the chair is unreachable, a secretary may take it without consent, which is logged as
// ActingTaken.
func (d *decision) allowActing(c AllowActing) error {
	p, ok := d.s.People[c.Person]
	consents, covers, stops := d.actingRights(c)
	acting, covering := slices.Contains(d.s.Acting, c.Person), slices.Contains(d.s.Covering, c.Person)
	switch {
	case !consents && !stops && !covers:
		return refuse(NotAllowed, c.Kind())
	case c.On && (!ok || !p.Has(Secretary)):
		return refuse(Invalid, "person")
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
