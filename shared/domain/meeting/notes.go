package meeting

import (
	"encoding/json"
	"maps"
	"time"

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

// Events of the secretariat streams.
type (
	// NoteTaken adds a note. Speaker is who had the floor, if anyone.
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
func (EditNote) Kind() string   { return "note.mend" }
func (RemoveNote) Kind() string { return "note.remove" }

// Kind implements Body. Event kinds are persisted and must never change.
func (NoteTaken) Kind() string   { return "note.taken" }
func (NoteEdited) Kind() string  { return "note.mended" }
func (NoteRemoved) Kind() string { return "note.removed" }

// secretariatBodies returns the secretariat events, for the codec.
func secretariatBodies() []Body {
	return []Body{NoteTaken{}, NoteEdited{}, NoteRemoved{}, ServiceRequested{}, ServiceStateSet{}, AnnouncementMade{}, SubmissionRequested{}, SubmitterReminded{}, Submitted{}, SubmissionResolved{}}
}

// secretariatCommands returns the secretariat commands, for the codec.
func secretariatCommands() []Command {
	return []Command{TakeNote{}, EditNote{}, RemoveNote{}, RequestService{}, SetServiceState{}, Announce{},
		RequestSubmission{}, RemindSubmitter{}, Submit{}, WithdrawSubmission{}, AcceptSubmission{}, ReturnSubmission{}}
}

// MaySeeSecretariat reports whether the person may read the secretariat stream of an item, or of the meeting if id is
// "". Secretaries may read those of the items they can see, and the meeting's after publication.
func (s State) MaySeeSecretariat(who PersonID, id ItemID) bool {
	return s.People[who].Has(Secretary) && (id == "" && s.Phase != Draft || id != "" && s.MaySee(who, id))
}

// SecretariatSnapshot encodes the state of one secretariat stream.
func (s State) SecretariatSnapshot(id ItemID) ([]byte, error) { return json.Marshal(s.Secretariat[id]) }

// RestoreSecretariat replaces the state of one secretariat stream with a snapshot.
func (s State) RestoreSecretariat(id ItemID, snapshot []byte) (State, error) {
	var d secretariat.State
	if err := json.Unmarshal(snapshot, &d); err != nil {
		return s, err
	}
	return s.withSecretariat(id, d), nil
}

// EvictSecretariat removes one secretariat stream from the state.
func (s State) EvictSecretariat(id ItemID) State {
	if _, ok := s.Secretariat[id]; ok {
		s.Secretariat = maps.Clone(s.Secretariat)
		delete(s.Secretariat, id)
	}
	return s
}

func (s State) withSecretariat(id ItemID, d secretariat.State) State {
	s.Secretariat = maps.Clone(s.Secretariat)
	if s.Secretariat == nil {
		s.Secretariat = map[ItemID]secretariat.State{}
	}
	s.Secretariat[id] = d
	return s
}

// applySecretariat applies an event of a secretariat stream.
func (s State) applySecretariat(e Event) State {
	d := s.Secretariat[e.Item]
	switch b := e.Body.(type) {
	case NoteTaken:
		d = d.AddNote(secretariat.Note{ID: b.Note, At: b.At, Speaker: b.Speaker, By: e.By, Text: b.Text})
	case NoteEdited:
		d = d.EditNote(b.Note, b.Text, e.By, e.At)
	case NoteRemoved:
		d = d.RemoveNote(b.Note)
	case ServiceRequested, ServiceStateSet:
		if e.Item != "" {
			return s
		}
		d.ServiceRequests = e.applyToRequests(d.ServiceRequests)
	case SubmissionRequested, SubmitterReminded, Submitted, SubmissionResolved:
		d = e.applySubmission(d)
	default:
		return s
	}
	return s.withSecretariat(e.Item, d)
}

func (d *decision) decideNote(c Command) error {
	switch c := c.(type) {
	case TakeNote:
		return d.takeNote(c)
	case EditNote:
		return d.editNote(c)
	case RemoveNote:
		if err := d.requireMayTakeNotes(c, c.Item); err != nil {
			return err
		}
		if _, there := d.state.Secretariat[c.Item].Note(c.Note); there {
			d.emitSecretariat(c.Item, NoteRemoved{c.Note})
		}
		return nil
	}
	return refuse(UnknownKind, c.Kind())
}

func (d *decision) emitSecretariat(item ItemID, b Body) {
	d.emit(item, b)
	d.events[len(d.events)-1].Secretariat = true
}

// requireMayTakeNotes checks that the meeting is published and that the actor is a secretary who may see the item.
func (d *decision) requireMayTakeNotes(c Command, item ItemID) error {
	switch {
	case !d.state.People[d.actor.Person].Has(Secretary):
		if item != "" && !d.state.MaySee(d.actor.Person, item) {
			return refuse(NotFound, "item")
		}
		return refuse(NotAllowed, c.Kind())
	case d.state.Phase == Draft:
		return refuse(BadState, string(Draft))
	case !d.state.MaySeeSecretariat(d.actor.Person, item):
		return refuse(NotFound, "item")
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
		return refuse(Invalid, "text")
	case !text.ValidID(string(c.Note)):
		return refuse(Invalid, "note")
	case !isPlausibleTime(c.At):
		return refuse(Invalid, "at")
	}
	at := c.At.UTC().Truncate(time.Millisecond)
	if c.At.IsZero() || at.After(d.now) {
		at = d.now
	}
	if old, there := d.state.Secretariat[c.Item].Note(c.Note); there {
		if old.By == d.actor.Person && old.Text == body {
			return nil
		}
		return refuse(Exists, "note")
	}
	taken := NoteTaken{c.Note, at, d.state.Contents[c.Item].Floor.SpeakerAt(at), body}
	if d.state.countNotes() >= secretariat.MaxNotes || !d.state.Secretariat[c.Item].HasRoomFor(secretariat.Note{ID: c.Note, At: at, Speaker: taken.Speaker, By: d.actor.Person, Text: body}) {
		return refuse(TooMany, "notes")
	}
	d.emitSecretariat(c.Item, taken)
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
		return refuse(Invalid, "text")
	case !there:
		return refuse(NotFound, "note")
	case old.Text == body:
		return nil
	}
	old.Text, old.EditedAt, old.EditedBy = body, d.now, d.actor.Person
	if !d.state.Secretariat[c.Item].HasRoomFor(old) {
		return refuse(TooMany, "notes")
	}
	d.emitSecretariat(c.Item, NoteEdited{c.Note, body})
	return nil
}
