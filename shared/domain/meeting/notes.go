package meeting

import (
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// Commands on the secretaries' timestamped notes. Item is empty for notes outside any item. They are accepted even
// after the meeting is closed.
type (
	// TakeNote adds a note with a client-chosen ID. At is when the words were spoken, for notes written offline or
	// later; zero means now.
	TakeNote struct {
		Item ItemID             `json:"item,omitempty"`
		Note secretariat.NoteID `json:"note"`
		At   time.Time          `json:"at,omitzero"`
		Text string             `json:"text"`
	}
	// EditNote changes the text of any secretary's note.
	EditNote struct {
		Item ItemID             `json:"item,omitempty"`
		Note secretariat.NoteID `json:"note"`
		Text string             `json:"text"`
	}
	// RemoveNote deletes a note.
	RemoveNote struct {
		Item ItemID             `json:"item,omitempty"`
		Note secretariat.NoteID `json:"note"`
	}
)

// These events change the secretaries' notes. They belong to the event streams that only secretaries can read.
type (
	// NoteTaken adds a note. Speaker is the person who was speaking at that time, if any.
	NoteTaken struct {
		Note    secretariat.NoteID `json:"note"`
		At      time.Time          `json:"at"`
		Speaker PersonID           `json:"speaker,omitempty"`
		Text    string             `json:"text"`
	}
	// NoteEdited changes the text of a note.
	NoteEdited struct {
		Note secretariat.NoteID `json:"note"`
		Text string             `json:"text"`
	}
	// NoteRemoved deletes a note.
	NoteRemoved struct {
		Note secretariat.NoteID `json:"note"`
	}
)

// Kind implements Command.
func (TakeNote) Kind() string   { return "note.take" }
func (EditNote) Kind() string   { return "note.edit" }
func (RemoveNote) Kind() string { return "note.remove" }

// Kind implements Body. Event kinds are persisted and must never change.
func (NoteTaken) Kind() string   { return "note.taken" }
func (NoteEdited) Kind() string  { return "note.edited" }
func (NoteRemoved) Kind() string { return "note.removed" }

var (
	_ = declare(command[TakeNote]{decide: (*decision).takeNote, evenIf: anyButCancelled})
	_ = declare(command[EditNote]{decide: (*decision).editNote, evenIf: anyButCancelled})
	_ = declare(command[RemoveNote]{decide: (*decision).removeNote, evenIf: anyButCancelled})
)

// mayReadSecretariat reports whether the person may read a secretariat stream. A secretary may read that of an item that
// they can see, and that of the meeting once it is published.
func (s State) mayReadSecretariat(who PersonID, st Stream) bool {
	if !s.People[who].HasRole(Secretary) {
		return false
	}
	if st.Item == "" {
		return s.Phase != Draft
	}
	return s.MaySeeItem(who, st.Item)
}

var _ = declareEvents(StreamSecretariat, State.applySecretariatEvent,
	NoteTaken{},
	NoteEdited{},
	NoteRemoved{},
	SpeakerCorrected{},
	AttendanceCorrectionExplained{},
	ServiceRequested{},
	ServiceStateSet{},
	SubmissionRequested{},
	SubmitterReminded{},
	Submitted{},
	SubmissionResolved{},
	AnswerRecorded{},
	official.RemarkAdded{},
)

// applySecretariatEvent applies an event from a stream that only secretaries can read.
func (s State) applySecretariatEvent(e Event) State {
	d := s.Secretariat[e.Item]
	switch b := e.Body.(type) {
	case NoteTaken:
		d = d.AddNote(secretariat.Note{ID: b.Note, At: b.At, Speaker: b.Speaker, By: e.By, Text: b.Text})
	case NoteEdited:
		d = d.EditNote(b.Note, b.Text, e.By, e.At)
	case NoteRemoved:
		d = d.RemoveNote(b.Note)
	case SpeakerCorrected:
		d = d.AddCorrection(secretariat.Correction{
			Note:   b.Note,
			Person: b.Speaker,
			Reason: b.Reason,
			By:     e.By,
			At:     e.At,
		})
	case AttendanceCorrectionExplained:
		d = d.AddCorrection(secretariat.Correction{
			Sitting: b.Sitting,
			Person:  b.Person,
			Excuse:  b.Excuse,
			Reason:  b.Reason,
			By:      e.By,
			At:      e.At,
		})
	case ServiceRequested, ServiceStateSet:
		if e.Item != "" {
			return s
		}
		d.ServiceRequests = e.applyToServiceRequests(d.ServiceRequests)
	case SubmissionRequested, SubmitterReminded, Submitted, SubmissionResolved:
		d = e.applySubmission(d)
	case AnswerRecorded:
		d.Answers = d.Answers.With(b.Answer)
	case official.RemarkAdded:
		d.Remarks = official.AppendRemark(d.Remarks, official.Remark{RemarkAdded: b, Action: e.action()})
	default:
		return s
	}

	s.Secretariat = withEntry(s.Secretariat, e.Item, d)
	return s
}

func (d *decision) removeNote(c RemoveNote) error {
	if err := d.requireMayTakeNotes(c, c.Item); err != nil {
		return err
	}
	if _, there := d.state.Secretariat[c.Item].Note(c.Note); there {
		d.emitTo(SecretariatStream(c.Item), NoteRemoved{c.Note})
	}
	return nil
}

// requireMayTakeNotes checks that the meeting is published and that the actor is a secretary who may see the item.
func (d *decision) requireMayTakeNotes(c Command, item ItemID) error {
	switch {
	case !d.state.People[d.actor.Person].HasRole(Secretary):
		if item != "" && !d.state.MaySeeItem(d.actor.Person, item) {
			return newRefusal(NotFound, "item")
		}
		return newRefusal(NotAllowed, c.Kind())
	case d.state.Phase == Draft:
		return newRefusal(BadState, string(Draft))
	case !d.state.MayRead(d.actor.Person, SecretariatStream(item)):
		return newRefusal(NotFound, "item")
	}

	return nil
}

func (d *decision) takeNote(c TakeNote) error {
	if err := d.requireMayTakeNotes(c, c.Item); err != nil {
		return err
	}

	body, ok := text.CleanParagraphs(c.Text, 1, secretariat.MaxNoteText)
	switch {
	case !ok:
		return newRefusal(Invalid, "text")
	case !text.ValidID(string(c.Note)):
		return newRefusal(Invalid, "note")
	case !isPlausibleTime(c.At):
		return newRefusal(Invalid, "at")
	}

	at := c.At.UTC().Truncate(time.Millisecond)
	if c.At.IsZero() || at.After(d.now) {
		at = d.now
	}

	if old, there := d.state.Secretariat[c.Item].Note(c.Note); there {
		if old.By == d.actor.Person && old.Text == body {
			return nil
		}
		return newRefusal(IDAlreadyUsed, "note")
	}

	taken := NoteTaken{Note: c.Note, At: at, Speaker: d.state.speakerOfNewNote(c.Item, c.Note, at), Text: body}
	if d.state.countNotes() >= secretariat.MaxNotes || !d.state.Secretariat[c.Item].HasSpaceForNote(secretariat.Note{
		ID:      c.Note,
		At:      at,
		Speaker: taken.Speaker,
		By:      d.actor.Person,
		Text:    body,
	}) {
		return newRefusal(TooMany, "notes")
	}

	d.emitTo(SecretariatStream(c.Item), taken)
	return nil
}

func (s State) countNotes() int {
	n := 0
	for _, d := range s.Secretariat {
		n += len(d.Notes)
	}
	return n
}

func (d *decision) editNote(c EditNote) error {
	if err := d.requireMayTakeNotes(c, c.Item); err != nil {
		return err
	}

	body, ok := text.CleanParagraphs(c.Text, 1, secretariat.MaxNoteText)
	old, there := d.state.Secretariat[c.Item].Note(c.Note)
	switch {
	case !ok:
		return newRefusal(Invalid, "text")
	case !there:
		return newRefusal(NotFound, "note")
	case old.Text == body:
		return nil
	}

	old.Text = body
	old.EditedAt = d.now
	old.EditedBy = d.actor.Person

	if !d.state.Secretariat[c.Item].HasSpaceForNote(old) {
		return newRefusal(TooMany, "notes")
	}

	d.emitTo(SecretariatStream(c.Item), NoteEdited{c.Note, body})
	return nil
}
