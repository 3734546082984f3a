package report

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// MeetingData contains the data for the documents of a whole meeting. A restricted agenda item appears only in the
// separate minutes for that item. Missing values are printed as blanks to fill in by hand.
type MeetingData struct {
	Room string
	// Issuers lists the bodies that issue documents, and Recipients lists who receives them. Both lists come from the
	// tenant's settings.
	Issuers, Recipients []string
	Meeting             record.Meeting
	Zone                *time.Location
	// BodyName is the name of the standing body whose members were asked for written opinions, or empty.
	BodyName string
	// Item limits the minutes or the notice to one item. Empty means the whole meeting.
	Item meeting.ItemID
	// Tasks are the tasks that the notice of conclusions assigns, including those of restricted items.
	Tasks []task.Task
	// OmitAbsenceReasons makes the attendance list say only that an absence is excused, as the other documents do.
	OmitAbsenceReasons bool
	// Translate returns the translated text for a message key and its arguments.
	Translate func(key string, values ...any) string
}

// blank marks a value to be filled in by hand.
const blank = "……"

// resolveIssuer returns the name of the organization that held the meeting. It looks in the room name or venue, the
// configured issuers and the chair's unit. It prefers a name that includes a place to the bare "Ủy ban nhân dân"
// (People's Committee).
func (s MeetingData) resolveIssuer() string {
	named := append([]string{issuingBody(s.Room, s.Meeting.Place)}, s.Issuers...)
	unit := s.Meeting.Invitation.Chair.Unit
	general := ""
	for _, n := range append(named, unit) {
		full := issuingBody(n, "")
		name, _ := collectiveBody(full)
		switch {
		case name != "" && utf8.RuneCountInString(full) > utf8.RuneCountInString(name):
			return full
		case name != "" && general == "":
			general = full
		}
	}
	return cmp.Or(append(append([]string{general, unit}, s.Issuers...), s.Room)...)
}

// collectiveBody returns the name and abbreviation of the issuer if it is a collective body, whose documents are signed
// "TM." (on behalf of). For any other issuer, it returns empty strings.
func collectiveBody(issuer string) (name, short string) {
	switch low := lowerSameLength(issuer); {
	case strings.HasPrefix(low, "ủy ban nhân dân"):
		return "ỦY BAN NHÂN DÂN", "UBND"
	case strings.HasPrefix(low, "hội đồng nhân dân"):
		return "HỘI ĐỒNG NHÂN DÂN", "HĐND"
	}
	return "", ""
}

// documentNumber returns the document's reference number, with a blank to fill in by hand and the abbreviation of the
// document type.
func (s MeetingData) documentNumber(kind string) string {
	if _, short := collectiveBody(s.resolveIssuer()); short != "" {
		kind += "-" + short
	}
	return blank + "/" + kind
}

// placeAndDate returns the place and date line. A zero day is left blank.
func (s MeetingData) placeAndDate(day time.Time) string {
	place := townName(s.resolveIssuer(), s.Meeting.Place) + ", "
	if day.IsZero() {
		return place + "ngày " + blank + " tháng " + blank + " năm 20" + blank
	}
	return place + datefmt.LongDate(day.In(s.Zone))
}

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
// Văn Hùng, Chủ tịch UBND xã". It returns "" for an unknown person. Guests are never addressed as comrades, and only
// members as deputies. Everybody else gets their recorded form of address, or none.
func (s MeetingData) nameWithHonorific(p record.Person) string {
	name := p.Honorific.Before(p.Name)
	switch form := cmp.Or(s.Meeting.Address, meeting.Comrade); {
	case p.Name == "":
		return ""
	case form == meeting.Comrade && !p.IsGuest():
		name = "đồng chí " + p.Name
	case form == meeting.Deputy && p.Member:
		name = "đại biểu " + p.Name
	}
	return withPosition(name, p.FullPosition())
}

// capitalizedNameWithHonorific returns the same text as the addressed method, but capitalized for the start of a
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

// chairSignature returns the block in which the chair signs on behalf of the issuing organization. The signer is the
// last person who presided. If nobody presided, the signer is the person invited as chair.
func (s MeetingData) chairSignature() decree30.Signature {
	name, _ := collectiveBody(s.resolveIssuer())
	who := s.Meeting.Invitation.Chair
	if n := len(s.Meeting.Sittings); n > 0 {
		who = s.Meeting.Sittings[n-1].LastChair()
	}
	switch {
	case who.Position != "":
	case name != "" && (who.Chairman || who.Name == ""):
		who.Position = "Chủ tịch"
	default:
		who.Position = "Chủ tọa"
	}
	return decree30.Signature{Lines: signerAuthorityLines(name, who.Position), Name: who.Name}
}

// signerAuthorityLines returns the signature lines for a position: on behalf of the body (TM.), for its head (KT.), by
// order of the head (TL.) or by authorization (TUQ.). All deputies use the same title.
func signerAuthorityLines(of, position string) []string {
	low := lowerSameLength(position)
	if of == "" {
		return []string{strings.ToUpper(position)}
	}
	for _, c := range []struct {
		begins string
		lines  []string
	}{
		{"quyền chủ tịch", []string{"TM. " + of, "Q. CHỦ TỊCH"}},
		{"phó chủ tịch", []string{"TM. " + of, "KT. CHỦ TỊCH", "PHÓ CHỦ TỊCH"}},
		{"chủ tịch", []string{"TM. " + of, "CHỦ TỊCH"}},
		{"phó chánh văn phòng", []string{"TL. CHỦ TỊCH", "KT. CHÁNH VĂN PHÒNG", "PHÓ CHÁNH VĂN PHÒNG"}},
		{"chánh văn phòng", []string{"TL. CHỦ TỊCH", "CHÁNH VĂN PHÒNG"}},
	} {
		if strings.HasPrefix(low, c.begins) {
			return c.lines
		}
	}
	return append([]string{"TUQ. CHỦ TỊCH"}, wrapLines(strings.ToUpper(position), 28)...)
}

// wrapLines wraps text at spaces into lines of at most limit runes.
func wrapLines(text string, limit int) (lines []string) {
	for _, w := range strings.Fields(text) {
		if n := len(lines); n > 0 && utf8.RuneCountInString(lines[n-1])+1+utf8.RuneCountInString(w) <= limit {
			lines[n-1] += " " + w
			continue
		}
		lines = append(lines, w)
	}
	return lines
}

// officeSignature returns the signature block of the issuing organization's administrative office, which signs by order
// of the organization's head. If the issuer is not a committee or council, the issuer signs instead of its office.
func (s MeetingData) officeSignature() decree30.Signature {
	if name, _ := collectiveBody(s.resolveIssuer()); name == "" {
		return s.chairSignature()
	}
	out := decree30.Signature{Lines: signerAuthorityLines("ỦY BAN NHÂN DÂN", "Chánh Văn phòng")}
	for _, p := range s.Meeting.People {
		if strings.HasPrefix(lowerSameLength(p.Position), "chánh văn phòng") {
			out.Name = p.Name
			break
		}
	}
	return out
}

// recipients returns the recipient list of a document. The list starts with the given names, continues with the
// configured recipients and ends with the archive.
func (s MeetingData) recipients(first ...string) []string {
	archive := "Lưu: VT"
	out := slices.Clone(first)
	for _, r := range s.Recipients {
		if r = strings.TrimRight(r, ".; "); strings.HasPrefix(lowerSameLength(r), "lưu") {
			archive = r
		} else {
			out = append(out, r)
		}
	}
	return append(out, archive)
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

// publicItems returns the agenda items that are not restricted.
func (s MeetingData) publicItems() []record.Item {
	return slices.DeleteFunc(slices.Clone(s.Meeting.Items), func(i record.Item) bool { return i.Restricted })
}
