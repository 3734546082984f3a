package generator

import (
	"regexp"
	"slices"
	"time"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// MeetingData contains the data for the documents of a whole meeting. A restricted agenda item appears only in the
// separate minutes for that item. Missing values are printed as blanks, with which a document cannot be submitted.
type MeetingData struct {
	Room string
	// Office has the units, bodies and accounts. Issuing, if set, replaces the default of the meeting's body.
	Office  roster.State
	Issuing *org.Issuing
	Meeting record.Meeting
	Zone    *time.Location
	// Item limits the minutes or the notice to one item. Empty means the whole meeting.
	Item meeting.ItemID
	// IsForApproval makes the attendance list say only that an absence is excused, as the other documents do, and
	// omits its column for signatures.
	IsForApproval bool
	// StatesAbsenceReasons makes the minutes give the private reasons for absence. The result is only a proposal to the secretary.
	StatesAbsenceReasons bool
	// Link opens the meeting in a browser. It may be "".
	Link string
	// Translate returns the translated text for a message key and its arguments.
	Translate func(key string, values ...any) string
}

// blank marks a value to be filled in by hand.
const blank = "……"

// documentTime returns the timestamp for the file's metadata.
func (s MeetingData) documentTime() time.Time {
	if n := len(s.Meeting.Sittings); n > 0 {
		if last := s.Meeting.Sittings[n-1]; !last.Ended.IsZero() {
			return last.Ended.In(s.Zone)
		}
		return s.Meeting.Sittings[n-1].Started.In(s.Zone)
	}
	return s.Meeting.Starts.In(s.Zone)
}

// nameWithHonorific returns a person's form of address, name and position, starting in lower case: "đồng chí Nguyễn
// Văn Hùng, Chủ tịch UBND xã". It returns "" for an unknown person.
func (s MeetingData) nameWithHonorific(p record.Person) string {
	name := s.addressedName(p)
	if name == "" || (s.addressOf(p) == meeting.Deputy && plainDeputy.MatchString(p.FullPosition())) {
		return name
	}
	return withPosition(name, p.FullPosition())
}

// addressedName is like nameWithHonorific, without the position.
func (s MeetingData) addressedName(p record.Person) string {
	switch form := s.addressOf(p); {
	case p.Name == "":
		return ""
	case form == meeting.Comrade:
		return "đồng chí " + p.Name
	case form == meeting.Deputy:
		return "đại biểu " + p.Name
	}

	return p.Honorific.Before(p.Name)
}

// addressOf takes the sector from the roster if the meeting was held before it was confirmed.
func (s MeetingData) addressOf(p record.Person) meeting.FormOfAddress {
	if p.Sector == roster.NoSector {
		p.Sector = p.WithDetailsOf(s.Office.People[p.Person]).Sector
	}
	return p.AddressIn(s.Meeting.Address)
}

// capitalizedNameWithHonorific returns the same text as nameWithHonorific, but capitalized for the start of a
// sentence or list entry.
func (s MeetingData) capitalizedNameWithHonorific(p record.Person) string {
	if p.Name == "" {
		return ""
	}
	return capitalize(s.nameWithHonorific(p))
}

func withPosition(name, position string) string {
	if name == "" {
		return position
	}
	if position == "" {
		return name
	}
	return name + ", " + position
}

// chairsOf returns everyone who presided at the sittings, in order and without duplicates.
func chairsOf(sittings ...record.Sitting) (out []record.Person) {
	for _, sitting := range sittings {
		for _, chair := range sitting.Chairs {
			if !slices.ContainsFunc(out, func(p record.Person) bool { return p.Person == chair.Person }) {
				out = append(out, chair)
			}
		}
	}
	return out
}

// formatTime formats a time of day as in official documents.
func (s MeetingData) formatTime(t time.Time) string { return datefmt.LongTime(t.In(s.Zone)) }

// formatDateTime formats a time with its date.
func (s MeetingData) formatDateTime(t time.Time) string {
	return datefmt.LongTimeAndDate(t.In(s.Zone))
}

// formatEnd formats the end time of a period. It includes the date only if the period ends on a different day than it
// starts. A zero end time gives a blank to fill in by hand.
func (s MeetingData) formatEnd(from, to time.Time) string {
	switch {
	case to.IsZero():
		return blank + " giờ " + blank
	case sameDay(from.In(s.Zone), to.In(s.Zone)):
		return s.formatTime(to)
	}
	return s.formatDateTime(to)
}

// plainDeputy matches a position that only repeats the form of address "đại biểu".
var plainDeputy = regexp.MustCompile(`(?i)^đại biểu( (hđnd|hội đồng nhân dân)( (xã|phường)( [^,]+)?)?)?$`)
