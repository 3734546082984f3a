package minutes

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/text"
)

// Attendee is one person's attendance at a sitting.
type Attendee struct {
	device.PersonRow
	attendance.Stay
	// Excuse is the person's private reason for absence.
	Excuse string
	// Entry is zero if no secretary has entered the attendance.
	Entry       entry.Entry
	EnteredBy   string
	Participant meeting.Participant
	// IsRemovable is true if the person can be taken off the list of a closed meeting.
	IsRemovable bool
}

// Attendees returns the attendance at the sitting with a 1-based number, by precedence. It is empty if there is no such sitting.
func (svc *Service) Attendees(meetingID string, sitting int) (out []Attendee) {
	c := svc.currentContext(meetingID)
	if sitting < 1 || sitting > len(c.State.Sittings) {
		return nil
	}

	data := c.State.Secretariat[""]
	stays := c.State.AttendanceAt(sitting)
	for _, p := range c.everyone() {
		_, takesPart := c.State.People[p.Person]
		if !takesPart && !stays[p.Person].Attended {
			continue
		}

		last, corrected := data.AttendanceCorrection(sitting, p.Person)
		row := Attendee{PersonRow: agenda.PersonRowOf(p), Stay: stays[p.Person].Stay(), Excuse: last.Excuse, Participant: p}
		row.Entry = data.Entry(secretariat.Key{Fact: secretariat.FactAttendance, Subject: strconv.Itoa(sitting), Person: p.Person})
		row.EnteredBy = c.PersonName(row.Entry.By)

		reply := c.State.InvitationAnswerOf(p.Person)
		if !corrected && len(row.Spans) == 0 && (reply.Reply == meeting.Absent || reply.Reply == meeting.SendsSubstitute) {
			row.As = attendance.Absent
			row.Excuse = reply.Reason
		}

		row.IsRemovable = c.State.Phase == meeting.Closed && len(row.Spans) == 0 &&
			c.WouldCommandChangeState(meeting.RemoveParticipant{Person: p.Person})
		out = append(out, row)
	}

	return out
}

// countAttendance returns Page.PresentCount and Page.ExpectedCount.
func (c meetingContext) countAttendance() (present, expected int) {
	s := c.State
	var stays map[meeting.PersonID]meeting.Attendance
	if !isLive(s.Phase) && len(s.Sittings) > 0 {
		stays = s.AttendanceAt(len(s.Sittings))
	}

	people := c.Participants()
	hasMembers := slices.ContainsFunc(people, func(p meeting.Participant) bool { return p.Member })
	for _, p := range people {
		if p.HasRole(meeting.Projector) || (hasMembers && !p.Member) {
			continue
		}

		expected++
		if stays[p.Person].Attended || (stays == nil && s.IsPresent(p.Person)) {
			present++
		}
	}

	return present, expected
}

// Correction holds the reason and the consent for changing attendance on which an announced result rests.
type Correction struct {
	Reason    string
	ConsentOf meeting.PersonID
}

// MarkPresent records people as present from the start of a sitting. A departure that is recorded stays. It stops at the first refusal.
func (svc *Service) MarkPresent(meetingID string, sitting int, correction Correction, people ...meeting.PersonID) error {
	entered := svc.Entered(meetingID)
	attended := svc.State(meetingID).AttendanceAt(sitting)
	for _, who := range people {
		c := meeting.CorrectAttendance{Entered: entered, Sitting: sitting, Person: who, As: attendance.Present}
		c.Reason = correction.Reason
		c.ConsentOf = correction.ConsentOf
		if stay := attended[who].Stay(); len(stay.Spans) > 0 {
			c.As = stay.As
			c.Spans = slices.Clone(stay.Spans)
			c.Spans[0].From = time.Time{}
		}

		if err := svc.device.Submit(meetingID, c); err != nil {
			return err
		}
	}
	return nil
}

// Chairs lists the chairs who have the power to approve, except the user. They can consent to a correction. The one who presided
// last comes first.
func (svc *Service) Chairs(meetingID string) (out []device.PersonRow) {
	c := svc.currentContext(meetingID)
	for _, p := range c.everyone() {
		switch {
		case !c.State.MayApprove(p.Person, "") || p.Person == c.Me:
		case p.Person == c.State.Presiding:
			out = slices.Insert(out, 0, agenda.PersonRowOf(p))
		default:
			out = append(out, agenda.PersonRowOf(p))
		}
	}

	return out
}

// PossibleChairs lists the participants who can be recorded as having presided: first those who have the Chair role.
func (svc *Service) PossibleChairs(meetingID string) (out []device.PersonRow) {
	c := svc.currentContext(meetingID)
	var others []device.PersonRow
	for _, p := range c.everyone() {
		_, takesPart := c.State.People[p.Person]
		if p.HasRole(meeting.Chair) {
			out = append(out, agenda.PersonRowOf(p))
		} else if len(p.Roles) == 0 && takesPart && !p.IsGuest() {
			others = append(others, agenda.PersonRowOf(p))
		}
	}

	return append(out, others...)
}

// Name is a line that names a person, as "Lò Văn Pản" or "Lò Văn Pản, Trưởng thôn".
type Name struct {
	// Participant has the details of the one person on the roster with that name, and otherwise those of the line with a new ID.
	meeting.Participant
	// IsAmbiguous is true if several people on the roster have the name, and the position does not tell them apart.
	IsAmbiguous bool
}

// ParseNames reads one name from each line that is not blank. Numbers, dashes and forms of address before a name are ignored, and
// so is a name that is repeated.
func (svc *Service) ParseNames(lines string) (out []Name) {
	people := svc.device.SessionView().Roster.SortedPeople()
	for line := range strings.Lines(strings.ReplaceAll(lines, ";", "\n")) {
		name := parseName(line, people)
		isSame := func(other Name) bool { return isSamePerson(name.Participant, other.Participant) }
		if name.Name != "" && !slices.ContainsFunc(out, isSame) {
			out = append(out, name)
		}
	}
	return out
}

var honorificByWord = map[string]roster.Honorific{
	"ông ":      roster.Sir,
	"bà ":       roster.Madam,
	"đồng chí ": roster.Comrade,
	"đ/c ":      roster.Comrade,
	"đc ":       roster.Comrade,
}

func parseName(line string, people []roster.Person) Name {
	line, _ = text.CleanLine(line, 0, len(line))
	name, position, _ := strings.Cut(strings.NewReplacer(" - ", ",", " – ", ",").Replace(strings.TrimLeft(line, "0123456789.)-–+• ")), ",")

	out := Name{Participant: meeting.Participant{Person: meeting.PersonID(uuid.NewString()), HasNoAccount: true}}
	out.Position = strings.Trim(position, " .")
	out.Name = strings.Trim(name, " .")
	matches := peopleNamed(out.Name, people) // "Ông" is also a family name
	for word, honorific := range honorificByWord {
		if len(matches) == 0 && strings.HasPrefix(strings.ToLower(out.Name), word) {
			out.Name = strings.Join(strings.Fields(out.Name)[strings.Count(word, " "):], " ")
			out.Honorific = honorific
			matches = peopleNamed(out.Name, people)
			break
		}
	}

	if len(matches) > 1 && out.Position != "" {
		matches = slices.DeleteFunc(matches, func(p roster.Person) bool {
			return !strings.Contains(text.FoldedForm(p.Position+" "+p.Unit), text.FoldedForm(out.Position))
		})
	}

	out.IsAmbiguous = len(matches) > 1
	if len(matches) == 1 {
		out.Participant = meeting.Participant{WholeMeetingGuest: matches[0].IsOutsider()}.WithDetailsOf(matches[0])
	}

	return out
}

// peopleNamed returns the people who have a whole name. A name that is typed without accents matches any.
func peopleNamed(name string, people []roster.Person) []roster.Person {
	form := text.ExactForm
	if form(name) == text.FoldedForm(name) {
		form = text.FoldedForm
	}
	return slices.DeleteFunc(slices.Clone(people), func(p roster.Person) bool {
		return p.Kind == roster.KindProjector || form(p.Name) != form(name)
	})
}

// RosterNames lists the names of the people who have an account.
func (svc *Service) RosterNames() (out []string) {
	for _, p := range svc.device.SessionView().Roster.SortedPeople() {
		if p.Kind != roster.KindProjector {
			out = append(out, p.Name)
		}
	}
	return out
}

// isSamePerson reports whether a typed name means a participant. One without an account is known only by name and position.
func isSamePerson(typed, p meeting.Participant) bool {
	isNamesake := typed.HasNoAccount && p.HasNoAccount && text.ExactForm(typed.Name) == text.ExactForm(p.Name)
	hasSamePosition := typed.Position == "" || text.FoldedForm(typed.Position) == text.FoldedForm(p.Position)
	return typed.Person == p.Person || (isNamesake && hasSamePosition)
}

// AddAttendee adds a person to a meeting as a guest, unless they take part, and records them as present at the sitting with a 1-based
// number, if that exists. With wasUnnamed, the sitting has one unnamed attendee less. It returns the person's ID in the meeting.
func (svc *Service) AddAttendee(meetingID string, sitting int, p meeting.Participant, wasUnnamed bool) (meeting.PersonID, error) {
	c := svc.currentContext(meetingID)
	people := c.Participants()
	if at := slices.IndexFunc(people, func(other meeting.Participant) bool { return isSamePerson(p, other) }); at >= 0 {
		return people[at].Person, nil
	}

	p.WholeMeetingGuest = true
	hasSitting := sitting >= 1 && sitting <= len(c.State.Sittings)
	if err := svc.device.Submit(meetingID, meeting.SetParticipant{Participant: p}); err != nil || !hasSitting {
		return p.Person, err
	}
	if err := svc.MarkPresent(meetingID, sitting, Correction{}, p.Person); err != nil || !wasUnnamed {
		return p.Person, err
	}

	x := c.State.RecordOfSitting(sitting)
	x.Unnamed--
	return p.Person, svc.device.Submit(meetingID, meeting.RecordSitting{Entered: c.entered(), SittingRecorded: x})
}
