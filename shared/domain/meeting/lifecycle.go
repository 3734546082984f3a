package meeting

import (
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/text"
)

// FormOfAddress is how the UI addresses participants.
type FormOfAddress string

// Forms of address: "đồng chí" (comrade), "ông"/"bà" (Mr/Ms) and "đại biểu" (deputy).
const (
	Comrade  FormOfAddress = "comrade"
	SirMadam FormOfAddress = "sir_madam"
	Deputy   FormOfAddress = "deputy"
)

// Limits of a Description, in characters. See also MaxTitle.
const (
	MaxKind  = 100
	MaxPlace = 300
)

// Description holds a meeting's general information, without its agenda and participants.
type Description struct {
	Title   string        `json:"title"`
	Kind    string        `json:"kind,omitempty"` // e.g. "Phiên họp thường kỳ"
	Place   string        `json:"place,omitempty"`
	Starts  time.Time     `json:"starts,omitzero"` // planned, UTC
	Ends    time.Time     `json:"ends,omitzero"`   // planned, UTC
	Address FormOfAddress `json:"address,omitempty"`
	// Purpose is set by Create. Describe ignores it.
	Purpose Purpose `json:"purpose,omitempty"`
	// Body is the standing body that meets, and HostUnit the unit that hosts the meeting. Both may be empty, but once
	// set they can only be replaced.
	Body     org.BodyID `json:"body,omitempty"`
	HostUnit org.UnitID `json:"host_unit,omitempty"`
	// Hall is the office's hall in which the meeting is held, and Place then has its name. It is empty for a place
	// elsewhere. A command may give either the ID or the name.
	Hall roster.HallID `json:"hall,omitempty"`
}

// Commands that create and publish a meeting. Only secretaries may send them, but a unit's administrator may create a draft.
type (
	// Create creates the meeting as a draft. The person in Creator becomes the meeting's first secretary. The server
	// fills in Creator from the room's list of people. If the meeting has a body, its members on the day of the meeting
	// become participants.
	Create struct {
		Description
		Creator Participant `json:"creator,omitzero"`
		// Subject makes a consultation belong to an agenda item, which then supplies the description and the people. A secretary of
		// that meeting who sees the item may send it.
		Subject Subject `json:"subject,omitzero"`
	}
	// Describe replaces the meeting's description. An empty Body keeps the current one, unless WithoutBody is set (SPEC [U5]).
	// After the closing, it can only correct the title, the kind and the place.
	Describe struct {
		Description
		WithoutBody bool        `json:"without_body,omitempty"`
		Replaces    text.Digest `json:"replaces,omitempty"`
	}
	// Publish makes the meeting visible to its participants and fixes the item numbers.
	Publish struct{}
)

// Events of the meeting stream.
type (
	// Created is the first event of every meeting.
	Created struct {
		Description
		// ByUnit is true if the creator is a unit's administrator and no room secretary; see State.IsUnitDraft.
		ByUnit bool `json:"by_unit,omitempty"`
	}
	// Described records a new description of the meeting.
	Described struct {
		Description
		// Reason explains a change of time or venue to the participants. Only Reschedule sets it.
		Reason string `json:"reason,omitempty"`
	}
	// MeetingPublished fixes the item numbers and makes the meeting visible to its participants.
	MeetingPublished struct {
		Numbers map[ItemID]string `json:"numbers"`
	}
)

// Kind implements Command or Body.
func (Create) Kind() string           { return "meeting.create" }
func (Describe) Kind() string         { return "meeting.describe" }
func (Publish) Kind() string          { return "meeting.publish" }
func (Created) Kind() string          { return "meeting.created" }
func (Described) Kind() string        { return "meeting.described" }
func (MeetingPublished) Kind() string { return "meeting.published" }

var (
	_ = declare(command[Create]{decide: (*decision).createMeeting})
	_ = declare(command[Describe]{decide: (*decision).changeDescription, by: (*decision).requireSecretary, evenIf: closedUntilApproved})
	_ = declare(command[Publish]{decide: (*decision).publishMeeting, by: (*decision).requireSecretary})
)

func (d *decision) createMeeting(c Create) error {
	if c.Subject != (Subject{}) {
		return d.createForSubject(c)
	}
	if c.Purpose.IsShelf() {
		return d.createShelf(c)
	}

	byUnit := !d.actor.IsRoomSecretary
	if byUnit && (c.Purpose != ForMeeting || !d.actor.Roster.Org.AdministersAny(d.actor.Person)) {
		return newRefusal(NotAllowed, "meeting.create")
	}

	desc, err := d.normalizeDescription(c.Description)
	if err != nil {
		return err
	}

	if d.state.Exists() {
		if d.state.MaySeeMeeting(d.actor.Person) && d.state.Description.equal(desc) {
			return nil // a retry: already created
		}
		return newRefusal(IDAlreadyUsed, "meeting")
	}

	c.Creator.Person = d.actor.Person
	c.Creator.Roles = []Role{Secretary}

	who, err := c.Creator.normalize()
	if err != nil {
		return err
	}

	d.emit("", Created{desc, byUnit})
	d.emit("", ParticipantSet{who})
	d.addConsultationItem(desc)
	d.addBodyMembers(desc, who)

	return nil
}

// publishMeeting publishes the draft and fixes the item numbers.
func (d *decision) publishMeeting(Publish) error {
	if d.state.Phase != Draft {
		return nil // already published
	}
	if d.state.IsUnitDraft {
		return newRefusal(BadState, "unit_draft")
	}
	if d.state.defaultChair() == "" {
		return newRefusal(NoChair, "participants")
	}
	if plan, ok := d.hallSeating(); ok && d.state.Seating.Shape == seating.NoSeatingPlan {
		d.emit("", SeatsArranged{plan})
	}

	d.emit("", MeetingPublished{d.state.ItemNumbers()})
	return nil
}

// equal reports whether two descriptions are the same. It ignores differences in time zone.
func (desc Description) equal(o Description) bool {
	starts := desc.Starts.Equal(o.Starts)
	ends := desc.Ends.Equal(o.Ends)
	o.Starts = desc.Starts
	o.Ends = desc.Ends
	return starts && ends && desc == o
}

func (desc Description) normalize() (Description, error) {
	var err error
	if desc.Title, err = cleanLine("title", desc.Title, 1, MaxTitle); err != nil {
		return desc, err
	}
	if desc.Kind, err = cleanLine("kind", desc.Kind, 0, MaxKind); err != nil {
		return desc, err
	}
	if desc.Place, err = cleanLine("place", desc.Place, 0, MaxPlace); err != nil {
		return desc, err
	}

	endsBeforeStart := !desc.Ends.IsZero() && desc.Ends.Before(desc.Starts)
	if !isPlausibleTime(desc.Starts) || !isPlausibleTime(desc.Ends) || endsBeforeStart {
		return desc, newRefusal(Invalid, "starts, ends")
	}

	if !desc.Purpose.isValid() {
		return desc, newRefusal(Invalid, "purpose")
	}

	desc.Starts = desc.Starts.UTC()
	desc.Ends = desc.Ends.UTC()
	switch desc.Address {
	case "":
		desc.Address = Comrade
	case Comrade, SirMadam, Deputy:
	default:
		return desc, newRefusal(Invalid, "address")
	}

	return desc, nil
}

// isPlausibleTime reports whether t is zero or in the years 2000 to 2199.
func isPlausibleTime(t time.Time) bool {
	return t.IsZero() || (t.Year() >= 2000 && t.Year() < 2200)
}

var _ = declareEvent(StreamMeeting, State.applyCreatedEvent)

func (s State) applyCreatedEvent(b Created, _ Event) State {
	s.Description = b.Description
	s.IsUnitDraft = b.ByUnit
	s.Phase = Draft

	if s.People == nil {
		s.People = map[PersonID]Participant{}
	}
	if s.Items == nil {
		s.Items = map[ItemID]AgendaItem{}
	}
	if s.Agenda == nil {
		s.Agenda = []ItemID{}
	}

	return s
}

var _ = declareEvent(StreamMeeting, State.applyDescribed)

func (s State) applyDescribed(b Described, e Event) State {
	return s.applyNewDescription(b, e.At)
}
