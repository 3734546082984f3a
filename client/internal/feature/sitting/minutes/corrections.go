package minutes

import (
	"maps"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// Correction describes the latest correction of a fact. It is zero if there was none.
type Correction struct {
	ByName, Reason string
	At             time.Time
}

// Sitting is one sitting of a meeting. Number is 1-based, and Ended is zero while the sitting is in progress.
type Sitting struct {
	Number         int
	Started, Ended time.Time
}

// Attendee is one person's attendance at a sitting.
type Attendee struct {
	device.PersonRow
	attendance.Stay
	// Excuse is the person's private reason for absence.
	Excuse     string
	Correction Correction
}

// SpokenNote is a note with its speaker.
type SpokenNote struct {
	NoteRow
	SpeakerID  meeting.PersonID
	Correction Correction
}

// CorrectionsView is the view model of the facts that a secretary can correct.
type CorrectionsView struct {
	Status   agenda.Status
	Sittings []Sitting
	// Attendees is the attendance at the requested sitting, by precedence.
	Attendees []Attendee
	// Notes are in agenda order, and oldest first within an item.
	Notes []SpokenNote
}

// Corrections returns the notes of a meeting and the attendance at the sitting with the given 1-based number. The
// result has no sittings unless the user is a secretary of the meeting.
func (svc *Service) Corrections(meetingID string, sitting int) CorrectionsView {
	c := svc.currentContext(meetingID)
	out := CorrectionsView{Status: c.Status()}
	if !c.State.MayRead(c.Me, meeting.SecretariatStream("")) {
		return out
	}

	for i, x := range c.State.Sittings {
		out.Sittings = append(out.Sittings, Sitting{Number: i + 1, Started: x.Started, Ended: x.Ended})
	}

	if sitting >= 1 && sitting <= len(out.Sittings) {
		out.Attendees = c.attendees(sitting)
	}

	numbers := c.State.ItemNumbers()
	for _, item := range append([]meeting.ItemID{""}, c.State.Agenda...) {
		corrections := c.State.Secretariat[item].SpeakerCorrections()
		for _, n := range c.State.Secretariat[item].Notes {
			row := NoteRow{
				ID:         n.ID,
				Item:       item,
				ItemNumber: numbers[item],
				At:         n.At,
				Speaker:    c.PersonName(n.Speaker),
				Text:       n.Text,
			}
			out.Notes = append(out.Notes, SpokenNote{
				NoteRow:    row,
				SpeakerID:  n.Speaker,
				Correction: c.correction(corrections[n.ID]),
			})
		}
	}

	return out
}

func (c meetingContext) correction(of secretariat.Correction) Correction {
	return Correction{ByName: c.PersonName(of.By), Reason: of.Reason, At: of.At}
}

// everyone returns the current and former participants by precedence.
func (c meetingContext) everyone() []meeting.Participant {
	all := map[meeting.PersonID]meeting.Participant{}
	maps.Copy(all, c.State.FormerParticipants)
	maps.Copy(all, c.State.People)
	return agenda.ParticipantsByPrecedence(meeting.State{People: all})
}

func (c meetingContext) attendees(sitting int) (out []Attendee) {
	stays := c.State.AttendanceAt(sitting)
	for _, p := range c.everyone() {
		if p.HasRole(meeting.Projector) {
			continue
		}

		last, corrected := c.State.Secretariat[""].AttendanceCorrection(sitting, p.Person)
		row := Attendee{
			PersonRow:  agenda.PersonRowOf(p),
			Stay:       stays[p.Person].Stay(),
			Excuse:     last.Excuse,
			Correction: c.correction(last),
		}
		if reply := c.State.InvitationAnswerOf(p.Person); !corrected && len(row.Spans) == 0 && reply.Reason != "" {
			row.As = attendance.Absent
			row.Excuse = reply.Reason
		}

		out = append(out, row)
	}

	return out
}

// PossibleSpeakers lists the people to whom a note on the item may be attributed.
func (svc *Service) PossibleSpeakers(meetingID string, item meeting.ItemID) (out []device.PersonRow) {
	c := svc.currentContext(meetingID)
	for _, p := range c.everyone() {
		if c.State.MayBeNamedAsSpeaker(p.Person, item) {
			out = append(out, agenda.PersonRowOf(p))
		}
	}
	return out
}

// DistinctName returns the name, with the position if another of the attendees has the same name.
func (a Attendee) DistinctName(all []Attendee) string {
	for i := range all {
		if all[i].Name == a.Name && all[i].ID != a.ID && a.FullPosition() != "" {
			return a.Name + ", " + a.FullPosition()
		}
	}
	return a.Name
}
