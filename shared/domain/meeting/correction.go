package meeting

import (
	"slices"
	"strings"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
)

// Commands that correct the facts from which documents are generated. A secretary may send them until the minutes are
// approved, also after the meeting is closed. Reason is required, and only secretaries can read it.
type (
	// CorrectAttendance replaces everything that is recorded about one person's attendance at one sitting.
	CorrectAttendance struct {
		Sitting int                 `json:"sitting"` // 1-based
		Person  PersonID            `json:"person"`
		As      attendance.Presence `json:"as"` // Present, AttendsByPhone or Absent
		// Spans are the periods of attendance, oldest first. None means the whole sitting.
		Spans []attendance.Span `json:"spans,omitempty"`
		// Excuse is an absent person's private reason for absence. Empty means that the person gave none.
		Excuse string `json:"excuse,omitempty"`
		Reason string `json:"reason"`
	}
	// CorrectSpeaker attributes a note to another person or, if Speaker is empty, to nobody.
	CorrectSpeaker struct {
		Item    ItemID             `json:"item,omitempty"`
		Note    secretariat.NoteID `json:"note"`
		Speaker PersonID           `json:"speaker,omitempty"`
		Reason  string             `json:"reason"`
	}
)

// Events of corrections. AttendanceCorrected is in the meeting stream; the others are in the secretaries' streams.
type (
	// AttendanceCorrected replaces a person's entries in the register of a sitting. Spans is empty for an absent person.
	AttendanceCorrected struct {
		Sitting int                 `json:"sitting"`
		Person  PersonID            `json:"person"`
		As      attendance.Presence `json:"as"`
		Spans   []attendance.Span   `json:"spans,omitempty"`
	}
	// AttendanceCorrectionExplained holds the private part of the AttendanceCorrected event before it.
	AttendanceCorrectionExplained struct {
		Sitting int      `json:"sitting"`
		Person  PersonID `json:"person"`
		Excuse  string   `json:"excuse,omitempty"`
		Reason  string   `json:"reason"`
	}
	// SpeakerCorrected changes the speaker of a note.
	SpeakerCorrected struct {
		Note    secretariat.NoteID `json:"note"`
		Speaker PersonID           `json:"speaker,omitempty"`
		Reason  string             `json:"reason"`
	}
)

// Kind implements Command.
func (CorrectAttendance) Kind() string { return "attendance.correct" }
func (CorrectSpeaker) Kind() string    { return "speaker.correct" }

// Kind implements Body. Event kinds are persisted and must never change.
func (AttendanceCorrected) Kind() string           { return "attendance.corrected" }
func (AttendanceCorrectionExplained) Kind() string { return "attendance.correction_explained" }
func (SpeakerCorrected) Kind() string              { return "speaker.corrected" }

var (
	_ = declare(command[CorrectAttendance]{decide: (*decision).correctAttendance, evenIf: anyButCancelled})
	_ = declare(command[CorrectSpeaker]{decide: (*decision).correctSpeaker, evenIf: anyButCancelled})
)

// Stay returns the attendance that the event records.
func (b AttendanceCorrected) Stay() attendance.Stay { return attendance.Stay{As: b.As, Spans: b.Spans} }

func (s State) applyAttendanceCorrection(b AttendanceCorrected, by PersonID) State {
	if _, known := s.Person(b.Person); !known || b.Sitting < 1 || b.Sitting > len(s.Sittings) {
		return s
	}

	register := s.RollCall(b.Sitting).WithEntriesReplaced(b.Person, b.Stay().Entries(by))
	if s.Sittings[b.Sitting-1].Ended.IsZero() {
		s.Attendance = register
		return s
	}

	s.Sittings = slices.Clone(s.Sittings)
	s.Sittings[b.Sitting-1].Attendance = register
	return s
}

// checkCorrection makes the checks that all corrections share, and returns the cleaned reason.
func (d *decision) checkCorrection(c Command, item ItemID, reason string) (string, error) {
	if err := d.requireMayTakeNotes(c, item); err != nil {
		return "", err
	}
	if strings.TrimSpace(reason) == "" {
		return "", newRefusal(NeedsReason, "reason")
	}
	return cleanLine("reason", reason, 1, secretariat.MaxCorrectionReason)
}

// checkRecordIsOpen returns an error if no further correction can be recorded in the secretaries' stream of an item.
// statesFact reports whether the minutes of a restricted item, or the main minutes for "", state the corrected fact.
func (d *decision) checkRecordIsOpen(item ItemID, statesFact func(minutesOf ItemID) bool) error {
	for _, ref := range d.state.RecordedOfficialRefs() {
		if ref.Type == official.Minutes && statesFact(ref.Item) && d.state.IsOfficialFrozen(ref) {
			return newRefusal(MinutesApproved, "minutes")
		}
	}

	if len(d.state.Secretariat[item].Corrections) >= secretariat.MaxCorrections {
		return newRefusal(TooMany, "corrections")
	}

	return nil
}

func (d *decision) correctAttendance(c CorrectAttendance) error {
	reason, err := d.checkCorrection(c, "", c.Reason)
	if err != nil {
		return err
	}
	if c.Sitting < 1 || c.Sitting > len(d.state.Sittings) {
		return newRefusal(NotFound, "sitting")
	}
	if p, known := d.state.Person(c.Person); !known || p.HasRole(Projector) {
		return newRefusal(NotFound, "person")
	}

	excuse, err := cleanLine("excuse", c.Excuse, 0, MaxRSVPReasonLen)
	if err != nil {
		return err
	}

	stay, err := c.stay(d.state.Sittings[c.Sitting-1], d.now)
	if err != nil {
		return err
	}

	for _, a := range d.state.actionsIn(c.Sitting)[c.Person] {
		if !a.isPossibleDuring(stay) {
			return newRefusal(a.refusal, "person")
		}
	}

	if d.state.isCorrectedTo(c.Sitting, c.Person, stay, excuse) {
		return nil
	}

	listsPerson := func(of ItemID) bool { return of == "" || slices.Contains(d.state.Items[of].Audience, c.Person) }
	if err := d.checkRecordIsOpen("", listsPerson); err != nil {
		return err
	}

	d.emit("", AttendanceCorrected{Sitting: c.Sitting, Person: c.Person, As: stay.As, Spans: stay.Spans})
	d.emitTo(SecretariatStream(""), AttendanceCorrectionExplained{
		Sitting: c.Sitting,
		Person:  c.Person,
		Excuse:  excuse,
		Reason:  reason,
	})
	return nil
}

// isCorrectedTo reports whether the same correction is already in force.
func (s State) isCorrectedTo(sitting int, who PersonID, stay attendance.Stay, excuse string) bool {
	last, _ := s.Secretariat[""].AttendanceCorrection(sitting, who)
	return last.Excuse == excuse && slices.EqualFunc(s.RollCall(sitting)[who], stay.Entries(""), sameEntry)
}

func sameEntry(a, b attendance.PresenceChange) bool {
	return a.As == b.As && a.At.Equal(b.At) && a.Corrected == b.Corrected
}

// stay validates the command's attendance against the times of the sitting.
func (c CorrectAttendance) stay(sitting Sitting, now time.Time) (attendance.Stay, error) {
	out := attendance.Stay{As: c.As}
	switch {
	case c.As == attendance.Absent && len(c.Spans) == 0:
		return out, nil
	case c.As != attendance.Present && c.As != attendance.AttendsByPhone:
		return out, newRefusal(Invalid, "as")
	case c.Excuse != "":
		return out, newRefusal(Invalid, "excuse")
	case len(c.Spans) > attendance.MaxSpans:
		return out, newRefusal(TooMany, "spans")
	case len(c.Spans) == 0:
		c.Spans = []attendance.Span{{}}
	}

	previous := sitting.Started.Add(-CheckInWindow)
	end := sitting.endOr(now)
	for i, span := range c.Spans {
		span = attendance.Span{From: span.From.UTC().Truncate(time.Millisecond), To: span.To.UTC().Truncate(time.Millisecond)}
		isFromInRange := span.From.After(previous) && span.From.Before(end)
		isToInRange := span.To.After(span.From) && span.To.After(sitting.Started) && span.To.Before(end)

		// Only the first span may lack a start, and only the last one an end.
		validFrom := isFromInRange || (span.From.IsZero() && i == 0)
		validTo := isToInRange || (span.To.IsZero() && i == len(c.Spans)-1)
		if !validFrom || !validTo {
			return out, newRefusal(OutsideSitting, "spans")
		}
		out.Spans = append(out.Spans, span)
		previous = span.To
	}

	return out, nil
}

func (d *decision) correctSpeaker(c CorrectSpeaker) error {
	reason, err := d.checkCorrection(c, c.Item, c.Reason)
	if err != nil {
		return err
	}

	note, there := d.state.Secretariat[c.Item].Note(c.Note)
	if !there {
		return newRefusal(NotFound, "note")
	}
	if note.Speaker == c.Speaker {
		return nil
	}

	hasNote := func(of ItemID) bool { return of == c.Item || (of == "" && !d.state.Items[c.Item].Restricted) }
	if err := d.checkRecordIsOpen(c.Item, hasNote); err != nil {
		return err
	}

	note.Speaker = c.Speaker
	if err := d.state.checkSpeaker(c.Item, note); err != nil {
		return err
	}
	if !d.state.Secretariat[c.Item].HasSpaceForNote(note) {
		return newRefusal(TooMany, "notes")
	}

	d.emitTo(SecretariatStream(c.Item), SpeakerCorrected{Note: c.Note, Speaker: c.Speaker, Reason: reason})
	return nil
}

// checkSpeaker returns an error if the note's speaker cannot have said it.
func (s State) checkSpeaker(item ItemID, note secretariat.Note) error {
	if note.Speaker == "" {
		return nil
	}
	if !s.MayBeNamedAsSpeaker(note.Speaker, item) {
		return newRefusal(NotFound, "speaker")
	}

	number := s.SittingOfNote(item, note.At)
	if number == 0 || !speechOfNote(s.Sittings[number-1], note).isPossibleDuring(s.AttendanceAt(number)[note.Speaker].Stay()) {
		return newRefusal(SpeakerWasAbsent, "speaker")
	}

	return nil
}

// MayBeNamedAsSpeaker reports whether a note on the item may be attributed to a current or former participant.
func (s State) MayBeNamedAsSpeaker(who PersonID, id ItemID) bool {
	p, known := s.Person(who)
	if !known || p.HasRole(Projector) {
		return false
	}

	item := s.Items[id]
	needsNoInvitation := !item.Restricted && !p.HasRole(Guest)
	return id == "" || needsNoInvitation || slices.Contains(item.Audience, who)
}

// speakerOfNewNote returns who had the floor at the note's time. A deleted note that is restored keeps its corrected
// speaker, or has no speaker if that person has since been recorded as absent.
func (s State) speakerOfNewNote(item ItemID, id secretariat.NoteID, at time.Time) PersonID {
	c, corrected := s.Secretariat[item].SpeakerCorrections()[id]
	switch {
	case !corrected:
		return s.Contents[item].Floor.SpeakerAt(at)
	case s.checkSpeaker(item, secretariat.Note{At: at, Speaker: c.Person}) != nil:
		return ""
	}
	return c.Person
}

var _ = declareEvent(StreamMeeting, State.applyAttendanceCorrected)

func (s State) applyAttendanceCorrected(b AttendanceCorrected, e Event) State {
	return s.applyAttendanceCorrection(b, e.By)
}
