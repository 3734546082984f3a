package meeting

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
)

// CorrectAttendance replaces everything that is recorded about one person's attendance at one sitting (SPEC [C37]). A secretary
// may send it until the minutes are approved. It needs Reason and ConsentOf only if an announced result rests on what it changes.
type CorrectAttendance struct {
	Entered
	Sitting int                 `json:"sitting"` // 1-based
	Person  PersonID            `json:"person"`
	As      attendance.Presence `json:"as"` // Present, AttendsByPhone or Absent
	// Spans are the periods of attendance, oldest first. None means the whole sitting.
	Spans []attendance.Span `json:"spans,omitempty"`
	// Excuse is an absent person's private reason for absence. Empty means that the person gave none.
	Excuse string `json:"excuse,omitempty"`
	// Reason is read only by the secretaries and by ConsentOf, the chair who has agreed.
	Reason    string   `json:"reason,omitempty"`
	ConsentOf PersonID `json:"consent_of,omitempty"`
}

// Events of corrections. AttendanceCorrected is in the meeting stream; the other is in the secretaries' stream.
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
)

// Kind implements Command.
func (CorrectAttendance) Kind() string { return "attendance.correct" }

// Kind implements Body. Event kinds are persisted and must never change.
func (AttendanceCorrected) Kind() string           { return "attendance.corrected" }
func (AttendanceCorrectionExplained) Kind() string { return "attendance.correction_explained" }

var _ = declare(command[CorrectAttendance]{decide: (*decision).correctAttendance, evenIf: anyButCancelled})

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

func (d *decision) correctAttendance(c CorrectAttendance) error {
	if err := d.requireMayTakeNotes(c, ""); err != nil {
		return err
	}
	if c.Sitting < 1 || c.Sitting > len(d.state.Sittings) {
		return newRefusal(NotFound, "sitting")
	}
	if p, known := d.state.Person(c.Person); !known || p.HasRole(Projector) {
		return newRefusal(NotFound, "person")
	}

	reason, err := cleanLine("reason", c.Reason, 0, secretariat.MaxCorrectionReason)
	if err != nil {
		return err
	}
	excuse, err := cleanLine("excuse", c.Excuse, 0, MaxRSVPReasonLen)
	if err != nil {
		return err
	}
	stay, err := c.stay(d.state.Sittings[c.Sitting-1], d.now)
	if err != nil || d.state.isCorrectedTo(c.Sitting, c.Person, stay, excuse) {
		return err
	}

	for _, a := range d.state.actionsIn(c.Sitting)[c.Person] {
		if a.provesPresence && !a.isPossibleDuring(stay) {
			return newRefusal(a.refusal, "person")
		}
	}

	if d.state.isAttendanceApproved(c.Person) {
		return newRefusal(MinutesApproved, "minutes")
	}

	if d.state.changesResultBasis(c.Sitting, c.Person, stay) {
		if reason == "" {
			return newRefusal(NeedsReason, "reason")
		}
		if err := d.requireConsent(c.ConsentOf, "", strconv.Itoa(c.Sitting)+"/"+string(c.Person)); err != nil {
			return err
		}
	}

	d.setAttendance(AttendanceCorrected{Sitting: c.Sitting, Person: c.Person, As: stay.As, Spans: stay.Spans}, excuse, reason)
	return nil
}

func (d *decision) setAttendance(e AttendanceCorrected, excuse, reason string) {
	d.emit("", e)
	d.emitTo(SecretariatStream(""), AttendanceCorrectionExplained{Sitting: e.Sitting, Person: e.Person, Excuse: excuse, Reason: reason})
}

// isAttendanceApproved reports whether approved minutes list a person's attendance.
func (s State) isAttendanceApproved(who PersonID) bool {
	return slices.ContainsFunc(s.RecordedOfficialRefs(), func(ref OfficialRef) bool {
		listsPerson := ref.Item == "" || slices.Contains(s.Items[ref.Item].Audience, who)
		return ref.Type == official.Minutes && listsPerson && s.IsOfficialFrozen(ref)
	})
}

// changesResultBasis reports whether a stay would newly contradict the roll of a result that was announced in a sitting.
func (s State) changesResultBasis(sitting int, who PersonID, stay attendance.Stay) bool {
	before := s.AttendanceAt(sitting)[who].Stay()
	return s.hasVote(func(v Voting) bool {
		if v.State != Announced || s.SittingOfVote(v) != sitting || !slices.Contains(v.Roll.People(), who) {
			return false
		}
		wasCounted := slices.Contains(v.Roll.Present(), who)
		return s.isInRoomFor(v, stay) != wasCounted && s.isInRoomFor(v, before) == wasCounted
	})
}

// reasonOfCorrection returns the reason of the correction that an entry of secretariat.FactConsent names.
func (s State) reasonOfCorrection(item ItemID, subject string) string {
	switch v, _ := s.Contents[item].FindVote(VoteID(subject)); {
	case v.State == Annulled:
		return v.Reason
	case len(v.Corrections) > 0:
		return v.Corrections[len(v.Corrections)-1].Reason
	}

	number, who, _ := strings.Cut(subject, "/")
	sitting, _ := strconv.Atoi(number)
	c, _ := s.Secretariat[""].AttendanceCorrection(sitting, PersonID(who))
	return c.Reason
}

// isCorrectedTo reports whether the same correction is already in force.
func (s State) isCorrectedTo(sitting int, who PersonID, stay attendance.Stay, excuse string) bool {
	if s.isPresentAsFormerChair(who, sitting) {
		return false // nobody has stated that attendance yet
	}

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

var _ = declareEvent(StreamMeeting, State.applyAttendanceCorrected)

func (s State) applyAttendanceCorrected(b AttendanceCorrected, e Event) State {
	return s.applyAttendanceCorrection(b, e.By)
}
