package meeting

import (
	"slices"
	"time"
)

// Commands that change who may give the chair's commands.
type (
	// PassChair changes who presides. The current chair, the new chair or a secretary may send this command.
	PassChair struct {
		To PersonID `json:"to"`
		// ExpectedChair is the person who presides according to the sender. If it is empty, the current chair is not
		// checked.
		ExpectedChair PersonID `json:"expected_chair,omitempty"`
	}
	// AllowActing grants or revokes a secretary's right to give the chair's commands.
	AllowActing struct {
		Person PersonID `json:"person"`
		On     bool     `json:"on"`
	}
)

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
		Successor Participant `json:"successor"`
		// Removed lists the participants who are no longer on the roster.
		Removed []PersonID `json:"removed"`
	}
)

// Events of the meeting stream.
type (
	// ChairPassed changes who presides.
	ChairPassed struct {
		To PersonID `json:"to"`
	}
	// ChairDisconnected records that nobody who may give the chair's commands is connected.
	ChairDisconnected struct{}
	// ChairReconnected records that someone who may give the chair's commands is connected again.
	ChairReconnected struct{}
	// ActingAllowed records that a secretary may issue the chair's commands.
	ActingAllowed struct {
		Person PersonID `json:"person"`
	}
	// ActingTaken records that a secretary has started to act for the chair without the chair's consent, because the
	// chair is unreachable.
	ActingTaken struct {
		Person PersonID `json:"person"`
	}
	// ActingEnded ends a secretary's right to act for the chair.
	ActingEnded struct {
		Person PersonID `json:"person"`
	}
)

// Kind implements Command or Body.
func (PassChair) Kind() string             { return "chair.pass" }
func (AllowActing) Kind() string           { return "acting.allow" }
func (ReportChairConnection) Kind() string { return "chair.report_connection" }
func (Reassign) Kind() string              { return "meeting.reassign" }
func (ChairPassed) Kind() string           { return "chair.passed" }
func (ChairDisconnected) Kind() string     { return "chair.disconnected" }
func (ChairReconnected) Kind() string      { return "chair.reconnected" }
func (ActingAllowed) Kind() string         { return "acting.allowed" }
func (ActingTaken) Kind() string           { return "acting.taken" }
func (ActingEnded) Kind() string           { return "acting.ended" }

var (
	_ = declare(command[PassChair]{decide: (*decision).passChair})
	_ = declare(command[AllowActing]{decide: (*decision).allowActingForChair})
	_ = canServe && declare(command[ReportChairConnection]{byServer: (*decision).reportChairConnection})
	_ = canServe && declare(command[Reassign]{
		onShelf:         (*decision).reassignFolders,
		byServer:        (*decision).reassignAfterPeopleRemoved,
		ignoresVoteBase: true,
	})
)

// mayActAsChair reports whether the person may send the chair's commands. For a secretary who acts with the chair's
// consent, onBehalfOf is the presiding chair; in all other cases it is empty. Between sittings, the last presiding
// person may still send these commands if they have the Chair role.
func (s State) mayActAsChair(who PersonID) (onBehalf PersonID, ok bool) {
	if who == s.Presiding && s.People[who].HasRole(Chair) {
		return "", true
	}
	if slices.Contains(s.ActingWithoutConsent, who) {
		return "", true
	}
	if slices.Contains(s.ActingSecretaries, who) {
		return s.Presiding, true
	}

	return "", false
}

// MayChair reports whether the person may give the chair's commands now.
func (s State) MayChair(who PersonID) bool {
	_, ok := s.mayActAsChair(who)
	return ok
}

// defaultChair returns the participant who presides by default.
func (s State) defaultChair() PersonID {
	return s.firstByPrecedence(func(p Participant) bool { return p.HasRole(Chair) })
}

// requireChair checks that the actor may send the chair's commands. If the actor is acting on behalf of the chair, it
// stores the chair's ID in d.onBehalfOf.
func (d *decision) requireChair(c Command) error {
	onBehalf, ok := d.state.mayActAsChair(d.actor.Person)
	if !ok {
		return newRefusal(NotAllowed, c.Kind())
	}
	d.onBehalfOf = onBehalf
	return nil
}

// passChair changes who presides. The current chair, the new chair or a secretary may do so. The change is recorded on
// the chair's behalf only if the actor is authorized to act for the chair.
func (d *decision) passChair(c PassChair) error {
	me := d.state.People[d.actor.Person]
	onBehalf, chairs := d.state.mayActAsChair(d.actor.Person)
	takesOverAsChair := c.To == d.actor.Person && me.HasRole(Chair)
	if !chairs && !me.HasRole(Secretary) && !takesOverAsChair {
		return newRefusal(NotAllowed, c.Kind())
	}
	if !d.state.isSittingInProgress() {
		return newRefusal(BadState, string(d.state.Phase))
	}
	if !d.state.People[c.To].HasRole(Chair) {
		return newRefusal(NoChair, "to")
	}
	if d.state.Presiding == c.To {
		return nil
	}

	if c.ExpectedChair != "" && c.ExpectedChair != d.state.Presiding {
		return newRefusal(BadState, "somebody else presides by now")
	}
	if d.actor.Person != c.To {
		d.onBehalfOf = onBehalf
	}

	// If the previous chair was the presenter, the new chair becomes the presenter. If someone else is presenting, the
	// presenter does not change.
	if cur := d.state.Current; cur != "" && d.state.Contents[cur].Presenter == d.state.Presiding && d.state.MaySeeItem(c.To, cur) {
		d.emit(cur, PresenterSet{c.To})
	}

	for _, who := range d.state.ActingWithoutConsent {
		d.emit("", ActingEnded{who}) // the new chair can be asked for consent
	}

	d.emit("", ChairPassed{c.To})
	return d.checkInPresiding(d.state.Attendance, c.To)
}

func (d *decision) reportChairConnection(c ReportChairConnection) error {
	switch {
	case c.Away && d.state.ChairAwaySince.IsZero() && d.state.isSittingInProgress():
		d.emit("", ChairDisconnected{})
	case !c.Away && !d.state.ChairAwaySince.IsZero():
		d.emit("", ChairReconnected{})
	}

	return nil
}

func (d *decision) reassignAfterPeopleRemoved(c Reassign) error {
	secretary := d.state.firstByPrecedence(func(p Participant) bool {
		return p.HasRole(Secretary) && !slices.Contains(c.Removed, p.Person)
	})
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
		d.emit("", AudienceSet{
			ID:         id,
			Restricted: true,
			Audience:   given[id],
			Wider:      item.Wider,
			Inherited:  item.Inherited,
		})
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

	successor.Roles = append(slices.DeleteFunc(slices.Clone(successor.Roles), func(f Role) bool {
		return f == Guest || f == Projector
	}), Secretary)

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

	chairsWithConsent := chairs && !slices.Contains(d.state.ActingWithoutConsent, d.actor.Person)
	isSecretaryBeforeFirstSitting := me.HasRole(Secretary) && len(d.state.Sittings) == 0
	mayConsent = d.state.MayApprove(d.actor.Person, "") || chairsWithConsent || isSecretaryBeforeFirstSitting

	isChairUnreachable := !d.state.ChairAwaySince.IsZero() || d.state.Phase == Adjourned
	mayActWithoutConsent = me.HasRole(Secretary) && c.Person == d.actor.Person && isChairUnreachable

	mayRevoke = !c.On && (c.Person == d.actor.Person || chairs)

	return mayConsent, mayActWithoutConsent, mayRevoke
}

// allowActingForChair lets a secretary act for the chair. The chair must consent; before the first sitting, a
// secretary may record that consent. The chair or the secretary may end the authorization. If the chair is
// unreachable, a secretary may act without consent, and an ActingTaken event records that.
func (d *decision) allowActingForChair(c AllowActing) error {
	p, ok := d.state.People[c.Person]
	consents, covers, stops := d.rightsToActForChair(c)
	acting := slices.Contains(d.state.ActingSecretaries, c.Person)
	covering := slices.Contains(d.state.ActingWithoutConsent, c.Person)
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

var _ = declareEvents(StreamMeeting, State.applyActingForChair,
	ActingAllowed{},
	ActingTaken{},
	ActingEnded{},
	ChairDisconnected{},
	ChairReconnected{},
)

// applyActingForChair applies the events that change who may act for the chair, and the events that report the chair's
// connection status.
func (s State) applyActingForChair(e Event) State {
	switch b := e.Body.(type) {
	case ActingAllowed:
		s = s.withoutActingSecretary(b.Person)
		s.ActingSecretaries = sortedPeople(append(slices.Clone(s.ActingSecretaries), b.Person))
		s.ChairAwaySince = time.Time{}
	case ActingTaken:
		s = s.withoutActingSecretary(b.Person)
		s.ActingSecretaries = sortedPeople(append(slices.Clone(s.ActingSecretaries), b.Person))
		s.ActingWithoutConsent = sortedPeople(append(slices.Clone(s.ActingWithoutConsent), b.Person))
		s.ChairAwaySince = time.Time{}
	case ActingEnded:
		s = s.withoutActingSecretary(b.Person)
	case ChairDisconnected:
		s.ChairAwaySince = e.At
	case ChairReconnected:
		s.ChairAwaySince = time.Time{}
	}

	return s
}

func (s State) withoutActingSecretary(who PersonID) State {
	s.ActingSecretaries = without(s.ActingSecretaries, who)
	s.ActingWithoutConsent = without(s.ActingWithoutConsent, who)
	return s
}
