package meeting

import (
	"cmp"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/text"
)

// Limits on a meeting's data, in runes unless noted.
const (
	MaxTitle        = 500
	MaxName         = roster.MaxName
	MaxReason       = 1000
	MaxItems        = 300  // items per meeting
	MaxParticipants = 2000 // participants per meeting
	MaxDocuments    = 200  // documents per item
	MaxVersions     = 100  // versions per document
	MaxMinutes      = 24 * 60
	MaxPages        = 5000      // pages per document
	MaxBytes        = 500 << 20 // bytes per document
	MaxFileName     = 200
)

// Decide returns the events that result when actor a gives command c in state s at the given time, or a *Refusal. A
// command that is already satisfied yields no events and no error. Decide has no side effects.
func Decide(s State, a Actor, c Command, at time.Time) ([]Event, error) {
	d := &decision{state: s, actor: a, now: at}
	if err := d.checkSource(c); err != nil {
		return nil, err
	}
	if err := d.decide(c); err != nil {
		return nil, err
	}
	// The command's own checks come first, so that this refusal tells nothing about a meeting that the sender may not see.
	if !a.IsServer && len(d.events) > 0 && !rulesOf(c).admitsFormerStaff && s.Purpose != ForPrivateLibrary {
		if err := d.requireInOffice(); err != nil {
			return nil, err
		}
	}
	if err := cmp.Or(d.checkReplacedForm(c), d.checkOfficialDocumentsStand(), d.checkChairsKeepPower()); err != nil {
		return nil, err
	}

	d.disableSharedDrawingIfItemEnds()
	d.removeReadAheadLimit()
	d.resetProjectorView()
	d.updateSpeakerQueuesAfterCommand()
	d.handleDepartures()
	d.admitGuestWhoGetsFloor()
	d.dismissGuestsNoLongerNeeded()

	if err := d.updateRollOfOpenVote(c); err != nil {
		return nil, err
	}

	d.recordEntries()
	return d.events, nil
}

// decision collects the events that one command produces.
type decision struct {
	state      State
	actor      Actor
	now        time.Time
	onBehalfOf PersonID
	events     []Event
	// source is what the command states about the facts that it enters, and consents are those that it names.
	source   entry.Source
	consents []enteredFact
}

// emit adds an event to the item's stream, or to the meeting stream if item is "".
func (d *decision) emit(item ItemID, b Body) {
	if item == "" {
		d.emitTo(MeetingStream(), b)
	} else {
		d.emitTo(ItemStream(item), b)
	}
}

func (d *decision) emitTo(stream Stream, b Body) {
	d.events = append(d.events, Event{Stream: stream, By: d.actor.Person, For: d.onBehalfOf, At: d.now, Body: b})
}

func (d *decision) decide(c Command) error {
	rules := rulesOf(c)
	_, creates := c.(Create)
	switch {
	case creates:
		return rules.decide(d, c)
	case d.state.Purpose.IsShelf():
		return d.decideOnShelf(rules, c)
	case d.actor.IsServer && d.state.Exists():
		if rules.byServer == nil || (rules.purposes == polls && d.state.Purpose != ForOpinions) {
			return newRefusal(UnknownKind, c.Kind())
		}
		return rules.byServer(d, c)
	case rules.checksAllItself:
		return rules.decide(d, c)
	}

	if err := d.checkMeeting(rules, c); err != nil {
		return err
	}
	if rules.decide == nil {
		return newRefusal(UnknownKind, c.Kind())
	}
	if d.state.Phase == Closed && rules.whenClosed != nil && !d.state.IsCancelled() {
		return rules.whenClosed(d, c)
	}
	if err := d.checkPhase(rules, c); err != nil {
		return err
	}
	if rules.by != nil {
		if err := rules.by(d, c); err != nil {
			return err
		}
	}

	return rules.decide(d, c)
}

// decideOnShelf decides a command for an existing shelf. The server's commands for meetings change nothing there.
func (d *decision) decideOnShelf(rules command[Command], c Command) error {
	if d.actor.IsServer {
		if rules.onShelf == nil || rules.byServer == nil {
			return nil
		}
		return rules.onShelf(d, c)
	}

	if err := d.requireShelfEditor(c); err != nil {
		return err
	}
	if rules.onShelf == nil || rules.decide == nil {
		return newRefusal(BadState, "purpose")
	}

	return rules.onShelf(d, c)
}

// checkMeeting refuses a command if the meeting is hidden from the actor, or has a purpose to which the command does not apply.
func (d *decision) checkMeeting(rules command[Command], c Command) error {
	isAdmitted := d.state.MaySeeMeeting(d.actor.Person) || (rules.admitsOutsider != nil && rules.admitsOutsider(d, c))
	switch {
	case !d.state.Exists() || !isAdmitted:
		return newRefusal(NotFound, "meeting")
	case !rules.purposes.include(d.state.Purpose):
		return newRefusal(BadState, "purpose")
	case d.state.Purpose == ForOpinions && rules.inPoll != nil:
		return rules.inPoll(d, c)
	}
	return nil
}

// checkPhase refuses a command for a meeting that is over, and any command of the room's projectors.
func (d *decision) checkPhase(rules command[Command], c Command) error {
	switch {
	case rules.purposes == polls: // these commands check the poll's stage
		return nil
	case d.state.IsCancelled() && rules.evenIf == cancelled:
		return nil
	case d.state.IsCancelled():
		return newRefusal(BadState, "cancelled")
	case rules.evenIf == anyButCancelled:
		return nil
	case d.state.Phase == Closed && rules.evenIf == closedUntilApproved && d.state.areMinutesApproved(""):
		return newRefusal(MinutesApproved, "minutes")
	case d.state.Phase == Closed && rules.evenIf != closed && rules.evenIf != closedUntilApproved:
		return newRefusal(BadState, string(Closed))
	case d.state.IsDiscarded() && rules.evenIf != discarded:
		return newRefusal(BadState, "discarded")
	case d.state.isRoomProjector(d.actor.Person):
		return newRefusal(NotAllowed, c.Kind())
	}
	return nil
}

// stateAfterEvents returns the state with the events that the command has emitted so far.
func (d *decision) stateAfterEvents() State {
	after := d.state
	for _, e := range d.events {
		after = Apply(after, e)
	}
	return after
}

// afterEvents runs a step that sees the events that the command has emitted so far.
func (d *decision) afterEvents(step func() error) error {
	before := d.state
	defer func() { d.state = before }()

	d.state = d.stateAfterEvents()
	return step()
}

// requireSecretary admits the meeting's secretaries.
func (d *decision) requireSecretary(c Command) error {
	if !d.state.People[d.actor.Person].HasRole(Secretary) {
		return newRefusal(NotAllowed, c.Kind())
	}
	return nil
}

func cleanLine(field, s string, minLen, maxLen int) (string, error) {
	out, ok := text.CleanLine(s, minLen, maxLen)
	if !ok {
		return "", newRefusal(Invalid, field)
	}
	return out, nil
}
