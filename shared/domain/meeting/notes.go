package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// Placement says who spoke in a turn, and when. Speaker may be empty. A zero At, or one in the future, means now.
type Placement struct {
	Speaker PersonID  `json:"speaker,omitempty"`
	At      time.Time `json:"at,omitzero"`
	// IsTimeUnknown means that At only orders the turn; see secretariat.Note.
	IsTimeUnknown bool `json:"is_time_unknown,omitempty"`
}

// Commands on the secretaries' notes, each of which is one turn of the debate (SPEC [C30]). Item is empty for a note outside any
// item. They need no reason, and are accepted until the minutes are approved.
type (
	// WriteNote writes the text of a note with a client-chosen ID. If no item has that note, it is added to Item with the Placement.
	// Otherwise the note stays where it is, and its text is merged as text.Merge does.
	WriteNote struct {
		Entered
		Item ItemID             `json:"item,omitempty"`
		Note secretariat.NoteID `json:"note"`
		Placement
		Text     string    `json:"text,omitempty"`
		Replaces text.Base `json:"replaces,omitempty"`
		// Reviewed clears the note's mark of a conflict, if the sender saw the current text.
		Reviewed bool `json:"reviewed,omitempty"`
	}
	// PlaceNote gives a note to a speaker and a time, and moves it to Item.
	PlaceNote struct {
		Entered
		Item ItemID             `json:"item,omitempty"`
		Note secretariat.NoteID `json:"note"`
		Placement
		// From is the item in which the sender saw the note. A note leaves a restricted item only if From names it.
		From ItemID `json:"from,omitempty"`
	}
	// RemoveNote deletes a note. Lines that the sender has not seen stay, and so does the note then.
	RemoveNote struct {
		Item     ItemID             `json:"item,omitempty"`
		Note     secretariat.NoteID `json:"note"`
		Replaces text.Base          `json:"replaces,omitempty"`
	}
)

// The commands of release 0.1.0, which a device may still have in its queue.
type (
	// TakeNote adds a note, whose speaker is who had the floor at that time. A zero At means now.
	TakeNote struct {
		Item ItemID             `json:"item,omitempty"`
		Note secretariat.NoteID `json:"note"`
		At   time.Time          `json:"at,omitzero"`
		Text string             `json:"text"`
	}
	// EditNote is a WriteNote for an existing note. It names no text that it replaces, so both are kept.
	EditNote struct {
		Item ItemID             `json:"item,omitempty"`
		Note secretariat.NoteID `json:"note"`
		Text string             `json:"text"`
	}
	// CorrectSpeaker is a PlaceNote that keeps the time. The reason is ignored.
	CorrectSpeaker struct {
		Item    ItemID             `json:"item,omitempty"`
		Note    secretariat.NoteID `json:"note"`
		Speaker PersonID           `json:"speaker,omitempty"`
		Reason  string             `json:"reason"`
	}
)

// These events change the secretaries' notes. They belong to the event streams that only secretaries can read.
type (
	// NoteTaken adds a note. Its fields are those of secretariat.Note.
	NoteTaken struct {
		Note          secretariat.NoteID `json:"note"`
		At            time.Time          `json:"at"`
		Speaker       PersonID           `json:"speaker,omitempty"`
		Text          string             `json:"text"`
		IsTimeUnknown bool               `json:"is_time_unknown,omitempty"`
		IsStated      bool               `json:"is_stated,omitempty"`
		HasConflict   bool               `json:"has_conflict,omitempty"`
	}
	// NotePlaced changes the speaker and the time of a note.
	NotePlaced struct {
		Note secretariat.NoteID `json:"note"`
		Placement
	}
	// NoteEdited changes the text of a note.
	NoteEdited struct {
		Note        secretariat.NoteID `json:"note"`
		Text        string             `json:"text"`
		HasConflict bool               `json:"has_conflict,omitempty"`
	}
	// NoteRemoved deletes a note.
	NoteRemoved struct {
		Note secretariat.NoteID `json:"note"`
	}
	// SpeakerCorrected changes the speaker of a note. Only release 0.1.0 wrote it.
	SpeakerCorrected struct {
		Note    secretariat.NoteID `json:"note"`
		Speaker PersonID           `json:"speaker,omitempty"`
		Reason  string             `json:"reason"`
	}
)

// Kind implements Command.
func (WriteNote) Kind() string      { return "note.write" }
func (PlaceNote) Kind() string      { return "note.place" }
func (RemoveNote) Kind() string     { return "note.remove" }
func (TakeNote) Kind() string       { return "note.take" }
func (EditNote) Kind() string       { return "note.edit" }
func (CorrectSpeaker) Kind() string { return "speaker.correct" }

// Kind implements Body. Event kinds are persisted and must never change.
func (NoteTaken) Kind() string        { return "note.taken" }
func (NotePlaced) Kind() string       { return "note.placed" }
func (NoteEdited) Kind() string       { return "note.edited" }
func (NoteRemoved) Kind() string      { return "note.removed" }
func (SpeakerCorrected) Kind() string { return "speaker.corrected" }

var (
	_ = declare(command[WriteNote]{decide: (*decision).writeNote, evenIf: anyButCancelled})
	_ = declare(command[PlaceNote]{decide: (*decision).placeNote, evenIf: anyButCancelled})
	_ = declare(command[RemoveNote]{decide: (*decision).removeNote, evenIf: anyButCancelled})
	_ = declare(command[TakeNote]{decide: (*decision).takeNote, evenIf: anyButCancelled})
	_ = declare(command[EditNote]{decide: (*decision).editNote, evenIf: anyButCancelled})
	_ = declare(command[CorrectSpeaker]{decide: (*decision).correctSpeaker, evenIf: anyButCancelled})
)

func (b NoteTaken) note(by PersonID) secretariat.Note {
	return secretariat.Note{
		ID:            b.Note,
		At:            b.At,
		IsTimeUnknown: b.IsTimeUnknown,
		Speaker:       b.Speaker,
		IsStated:      b.IsStated,
		By:            by,
		Text:          b.Text,
		HasConflict:   b.HasConflict,
	}
}

// PlacementOf returns the placement that a note has.
func PlacementOf(n secretariat.Note) Placement {
	return Placement{Speaker: n.Speaker, At: n.At, IsTimeUnknown: n.IsTimeUnknown}
}

func (p Placement) placed(n secretariat.Note) secretariat.Note {
	n.Speaker = p.Speaker
	n.At = p.At
	n.IsTimeUnknown = p.IsTimeUnknown
	n.IsStated = true
	return n
}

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
	NotePlaced{},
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
		d = d.AddNote(b.note(e.By))
	case NotePlaced:
		if n, ok := d.Note(b.Note); ok {
			d = d.RemoveNote(n.ID).AddNote(b.placed(n))
		}
	case NoteEdited:
		d = d.EditNote(b.Note, b.Text, b.HasConflict, e.By, e.At)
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

// MayBeNamedAsSpeaker reports whether a note on the item may be attributed to a current or former participant.
func (s State) MayBeNamedAsSpeaker(who PersonID, id ItemID) bool {
	p, known := s.Person(who)
	item := s.Items[id]
	return known && !p.HasRole(Projector) && (!item.Restricted || slices.Contains(item.Audience, who))
}

// FindNote returns a note that the person may read, and its item. It looks in the given item first, because release 0.1.0 let
// different items have notes with one ID.
func (s State) FindNote(who PersonID, first ItemID, id secretariat.NoteID) (_ secretariat.Note, _ ItemID, ok bool) {
	for _, item := range append([]ItemID{first, ""}, s.Agenda...) {
		if n, ok := s.Secretariat[item].Note(id); ok && s.MayRead(who, SecretariatStream(item)) {
			return n, item, true
		}
	}
	return secretariat.Note{}, "", false
}

// normalizePlacement validates a placement in an item. A time that is unknown may lie in the future, because it only orders.
func (d *decision) normalizePlacement(item ItemID, p Placement) (Placement, error) {
	switch {
	case !isPlausibleTime(p.At):
		return p, newRefusal(Invalid, "at")
	case p.Speaker != "" && !d.state.MayBeNamedAsSpeaker(p.Speaker, item):
		return p, newRefusal(NotFound, "speaker")
	case p.At.IsZero(), p.At.After(d.now) && !p.IsTimeUnknown:
		p.At = d.now
	}

	p.At = p.At.UTC().Truncate(time.Millisecond)
	return p, nil
}

func (d *decision) writeNote(c WriteNote) error {
	if err := d.requireMayTakeNotes(c, c.Item); err != nil {
		return err
	}

	words, ok := text.CleanParagraphs(c.Text, 0, secretariat.MaxNoteText)
	switch {
	case !ok:
		return newRefusal(Invalid, "text")
	case !text.ValidID(string(c.Note)):
		return newRefusal(Invalid, "note")
	case !c.Replaces.IsValid():
		return newRefusal(Invalid, "replaces")
	}

	if old, item, exists := d.state.FindNote(d.actor.Person, c.Item, c.Note); exists {
		if item != c.Item && d.state.Items[c.Item].Restricted { // the words were meant for this audience
			return newRefusal(ChangedSinceRead, "item")
		}

		merged, hasConflict := text.Merge(old.Text, c.Replaces, words)
		isReviewed := c.Reviewed && c.Replaces == text.BaseOf(old.Text)
		return d.changeNoteText(item, old, merged, hasConflict || (old.HasConflict && !isReviewed))
	}

	hasNote := func(item ItemID) bool {
		_, ok := d.state.Secretariat[item].Note(c.Note)
		return ok
	}
	if c.Replaces != "" && slices.ContainsFunc(d.state.Agenda, hasNote) { // it was moved to an item that the sender may not see
		return newRefusal(ChangedSinceRead, "item")
	}

	p, err := d.normalizePlacement(c.Item, c.Placement)
	if err != nil {
		return err
	}

	return d.addNote(c.Item, p.placed(secretariat.Note{ID: c.Note, Text: words}))
}

func (d *decision) addNote(item ItemID, n secretariat.Note) error {
	n.By = d.actor.Person
	switch {
	case d.state.areMinutesApproved(item):
		return newRefusal(MinutesApproved, "minutes")
	case d.state.countNotes() >= secretariat.MaxNotes || !d.state.Secretariat[item].HasSpaceForNote(n):
		return newRefusal(TooMany, "notes")
	}

	d.emitTo(SecretariatStream(item), NoteTaken{
		Note:          n.ID,
		At:            n.At,
		Speaker:       n.Speaker,
		Text:          n.Text,
		IsTimeUnknown: n.IsTimeUnknown,
		IsStated:      n.IsStated,
		HasConflict:   n.HasConflict,
	})
	return nil
}

func (s State) countNotes() int {
	n := 0
	for _, d := range s.Secretariat {
		n += len(d.Notes)
	}
	return n
}

// changeNoteText replaces the text of a note. A merged text may be up to twice as long as one that can be sent.
func (d *decision) changeNoteText(item ItemID, n secretariat.Note, words string, hasConflict bool) error {
	if n.Text == words && n.HasConflict == hasConflict {
		return nil
	}

	words, isWithinLimit := text.CleanParagraphs(words, 0, 2*secretariat.MaxNoteText)
	n.Text = words
	n.HasConflict = hasConflict
	n.EditedAt = d.now
	n.EditedBy = d.actor.Person

	switch {
	case d.state.areMinutesApproved(item):
		return newRefusal(MinutesApproved, "minutes")
	case !isWithinLimit || !d.state.Secretariat[item].HasSpaceForNote(n):
		return newRefusal(TooMany, "notes")
	}

	d.emitTo(SecretariatStream(item), NoteEdited{Note: n.ID, Text: words, HasConflict: hasConflict})
	return nil
}

func (d *decision) placeNote(c PlaceNote) error {
	if err := d.requireMayTakeNotes(c, c.Item); err != nil {
		return err
	}

	old, from, exists := d.state.FindNote(d.actor.Person, c.Item, c.Note)
	if !exists {
		return newRefusal(NotFound, "note")
	}

	p, err := d.normalizePlacement(c.Item, c.Placement)
	isInPlace := p.Speaker == old.Speaker && p.At.Equal(old.At) && p.IsTimeUnknown == old.IsTimeUnknown
	switch {
	case err != nil, from == c.Item && isInPlace:
		return err
	case d.state.areMinutesApproved(from):
		return newRefusal(MinutesApproved, "minutes")
	case from != c.Item && from != c.From && d.state.Items[from].Restricted:
		return newRefusal(ChangedSinceRead, "from")
	case from != c.Item:
		d.emitTo(SecretariatStream(from), NoteRemoved{c.Note})
		return d.addNote(c.Item, p.placed(old))
	case !d.state.Secretariat[from].HasSpaceForNote(p.placed(old)):
		return newRefusal(TooMany, "notes")
	}

	d.emitTo(SecretariatStream(from), NotePlaced{Note: c.Note, Placement: p})
	return nil
}

func (d *decision) removeNote(c RemoveNote) error {
	if err := d.requireMayTakeNotes(c, c.Item); err != nil {
		return err
	}
	if !c.Replaces.IsValid() {
		return newRefusal(Invalid, "replaces")
	}

	old, item, exists := d.state.FindNote(d.actor.Person, c.Item, c.Note)
	unseen, _ := text.Merge(old.Text, c.Replaces, "")
	switch {
	case !exists:
		return nil
	case unseen != "":
		return d.changeNoteText(item, old, unseen, true)
	case d.state.areMinutesApproved(item):
		return newRefusal(MinutesApproved, "minutes")
	}

	d.emitTo(SecretariatStream(item), NoteRemoved{c.Note})
	return nil
}

func (d *decision) takeNote(c TakeNote) error {
	if err := d.requireMayTakeNotes(c, c.Item); err != nil {
		return err
	}

	words, ok := text.CleanParagraphs(c.Text, 1, secretariat.MaxNoteText)
	p, err := d.normalizePlacement(c.Item, Placement{At: c.At})
	old, exists := d.state.Secretariat[c.Item].Note(c.Note)
	switch {
	case !ok:
		return newRefusal(Invalid, "text")
	case !text.ValidID(string(c.Note)):
		return newRefusal(Invalid, "note")
	case err != nil, exists && old.By == d.actor.Person && old.Text == words:
		return err
	case exists:
		return newRefusal(IDAlreadyUsed, "note")
	}

	return d.addNote(c.Item, secretariat.Note{ID: c.Note, At: p.At, Speaker: d.state.Contents[c.Item].Floor.SpeakerAt(p.At), Text: words})
}

// findNoteOfOldCommand returns the note that a command of release 0.1.0 names.
func (d *decision) findNoteOfOldCommand(c Command, item ItemID, id secretariat.NoteID) (secretariat.Note, error) {
	n, exists := d.state.Secretariat[item].Note(id)
	if err := d.requireMayTakeNotes(c, item); err != nil || exists {
		return n, err
	}
	return n, newRefusal(NotFound, "note")
}

func (d *decision) editNote(c EditNote) error {
	if _, err := d.findNoteOfOldCommand(c, c.Item, c.Note); err != nil {
		return err
	}
	return d.writeNote(WriteNote{Item: c.Item, Note: c.Note, Text: c.Text})
}

func (d *decision) correctSpeaker(c CorrectSpeaker) error {
	n, err := d.findNoteOfOldCommand(c, c.Item, c.Note)
	if err != nil {
		return err
	}

	n.Speaker = c.Speaker
	return d.placeNote(PlaceNote{Item: c.Item, Note: c.Note, Placement: PlacementOf(n)})
}

// Speeches returns the speeches for which the chair gave the floor in an item, oldest first. To is zero for one in progress.
func (c Content) Speeches() []floor.PastSpeech {
	now := c.Floor.Speech
	if now.Person == "" {
		return c.Floor.History
	}
	return append(slices.Clip(c.Floor.History), floor.PastSpeech{Person: now.Person, Kind: now.Kind, From: now.Since})
}

// maxNoteLead is how long before the chair gives somebody the floor a secretary may begin their turn.
const maxNoteLead = time.Minute

// NoteOfSpeech returns the note that records the speech for which the chair gave the floor to a person (SPEC [C30]). That is the
// note with exactly the time of the tap, with any speaker. Otherwise it is the person's note just before that time, or the first
// note after it if it is theirs and earlier than until. A zero until sets no limit.
func (s State) NoteOfSpeech(item ItemID, who PersonID, from, until time.Time) (_ secretariat.Note, ok bool) {
	notes := s.Secretariat[item].Notes
	next, isExact := slices.BinarySearchFunc(notes, from, func(n secretariat.Note, t time.Time) int { return n.At.Compare(t) })
	switch {
	case isExact:
		return notes[next], true
	case next > 0 && notes[next-1].Speaker == who && from.Sub(notes[next-1].At) <= maxNoteLead:
		return notes[next-1], true
	case next < len(notes) && notes[next].Speaker == who && (until.IsZero() || notes[next].At.Before(until)):
		return notes[next], true
	}

	return secretariat.Note{}, false
}

// ProposedSpeeches returns the speeches of an item that have no note yet, oldest first.
func (s State) ProposedSpeeches(item ItemID) (out []floor.PastSpeech) {
	all := s.Contents[item].Speeches()
	for i, speech := range all {
		var until time.Time
		if i+1 < len(all) {
			until = all[i+1].From
		}
		if _, hasNote := s.NoteOfSpeech(item, speech.Person, speech.From, until); !hasNote {
			out = append(out, speech)
		}
	}

	return out
}

// areMinutesApproved reports whether the minutes that state the proceedings of an item are approved, or those of the meeting if
// item is "". In a poll, the summary takes their place.
func (s State) areMinutesApproved(item ItemID) bool {
	if s.Purpose == ForOpinions {
		return s.IsOfficialFrozen(OfficialRef{Type: official.OpinionSummary})
	}
	return s.IsOfficialFrozen(s.MinutesOf(item))
}

// areAnyMinutesApproved reports whether the minutes of the meeting, or those of a restricted item, are approved.
func (s State) areAnyMinutesApproved() bool {
	return s.areMinutesApproved("") || slices.ContainsFunc(s.Agenda, s.areMinutesApproved)
}

// MinutesOf returns the minutes that state the proceedings of an item: its own if it is restricted, and else those of the meeting.
func (s State) MinutesOf(item ItemID) OfficialRef {
	if s.Items[item].Restricted {
		return OfficialRef{Type: official.Minutes, Item: item}
	}
	return OfficialRef{Type: official.Minutes}
}
