package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"phonghop/assets/paper"
	"phonghop/server/internal/official"
	"phonghop/shared/meeting"
)

// Session is what the papers of a whole meeting are written from: as much of it
// as their reader may know. What nobody has entered is left to be filled in by
// hand.
type Session struct {
	Room string
	// Issuers and Recipients are the room's lists.
	Issuers, Recipients []string
	Meeting             meeting.State
	Zone                *time.Location
	// Item is whose minutes alone are written; empty: those of the whole meeting.
	Item meeting.ItemID
	// Say fills a key of the words with values.
	Say func(key string, values ...any) string
}

// dots are left to be filled in by hand.
const dots = "……"

// issuing is the body whose meeting it was: named by the room or its place, by
// the room's list of issuers, or by the unit of who presides. One with its place
// comes before "Ủy ban nhân dân" alone.
func (s Session) issuing() string {
	named := append([]string{body(s.Room, s.Meeting.Place)}, s.Issuers...)
	unit := ""
	for _, id := range s.Meeting.Precedence() {
		if p := s.Meeting.People[id]; p.Has(meeting.Chair) && unit == "" {
			unit = p.Unit
		}
	}
	general := ""
	for _, n := range append(named, unit) {
		full := body(n, "")
		name, _ := collective(full)
		switch {
		case name != "" && utf8.RuneCountInString(full) > utf8.RuneCountInString(name):
			return full
		case name != "" && general == "":
			general = full
		}
	}
	return cmp.Or(append(append([]string{general, unit}, s.Issuers...), s.Room)...)
}

// collective is a body that signs by "TM.", with the short word of its papers;
// both are empty where the issuer is none.
func collective(issuer string) (name, short string) {
	switch low := lower(issuer); {
	case strings.HasPrefix(low, "ủy ban nhân dân"):
		return "ỦY BAN NHÂN DÂN", "UBND"
	case strings.HasPrefix(low, "hội đồng nhân dân"):
		return "HỘI ĐỒNG NHÂN DÂN", "HĐND"
	}
	return "", ""
}

// number is a number to be filled in, with the symbol of a kind of paper.
func (s Session) number(kind string) string {
	if _, short := collective(s.issuing()); short != "" {
		kind += "-" + short
	}
	return dots + "/" + kind
}

// when is place and day of a paper; the day is open where it is not known yet.
func (s Session) when(day time.Time) string {
	place := town(s.issuing(), s.Meeting.Place) + ", "
	if day.IsZero() {
		return place + "ngày " + dots + " tháng " + dots + " năm 20" + dots
	}
	return place + paper.LongDate(day.In(s.Zone))
}

// made is the time that a file of this meeting bears.
func (s Session) made() time.Time {
	if n := len(s.Meeting.Sittings); n > 0 {
		if last := s.Meeting.Sittings[n-1]; !last.Ended.IsZero() {
			return last.Ended.In(s.Zone)
		}
		return s.Meeting.Sittings[n-1].Started.In(s.Zone)
	}
	return s.Meeting.Starts.In(s.Zone)
}

// person is somebody with his position, "" for nobody.
func (s Session) person(id meeting.PersonID) string {
	p, _ := s.Meeting.Person(id)
	return titled(p.Name, p.Position)
}

func titled(name, position string) string {
	if name == "" {
		return position
	}
	if position == "" {
		return name
	}
	return name + ", " + position
}

// chairs lists who presided, each once, in order.
func (s Session) chairs() (out []meeting.PersonID) {
	for _, sat := range s.Meeting.Sittings {
		for _, who := range sat.Presided {
			if !slices.Contains(out, who) {
				out = append(out, who)
			}
		}
	}
	return out
}

// chairman is the head of the body, as a person.
func (s Session) chairman() (meeting.Participant, bool) {
	for _, id := range s.Meeting.Precedence() {
		if p := s.Meeting.People[id]; p.Chairman {
			return p, true
		}
	}
	return meeting.Participant{}, false
}

// signs is the signature of who presided last, in the capacity in which he signs
// for the body.
func (s Session) signs() official.Signature {
	name, _ := collective(s.issuing())
	who, known := s.chairman()
	if all := s.chairs(); len(all) > 0 {
		who, known = s.Meeting.Person(all[len(all)-1])
	}
	if !known || who.Position == "" {
		who.Position = map[bool]string{true: "Chủ tọa", false: "Chủ tịch"}[name == ""]
	}
	return official.Signature{Lines: capacity(name, who.Position), Name: who.Name}
}

// capacity is how somebody with a position signs for a body: in its name (TM.),
// in its head's place (KT.), on his order (TL.), or authorised by him (TUQ.). A
// deputy signs as deputy, whichever of them he is.
func capacity(of, position string) []string {
	low := lower(position)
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
	return append([]string{"TUQ. CHỦ TỊCH"}, folded(strings.ToUpper(position), 28)...)
}

// folded breaks a text into lines of at most so many letters.
func folded(text string, most int) (lines []string) {
	for _, w := range strings.Fields(text) {
		if n := len(lines); n > 0 && utf8.RuneCountInString(lines[n-1])+1+utf8.RuneCountInString(w) <= most {
			lines[n-1] += " " + w
			continue
		}
		lines = append(lines, w)
	}
	return lines
}

// office is the signature of the body's office, which issues on its head's order;
// a body that is no committee signs itself.
func (s Session) office() official.Signature {
	if name, _ := collective(s.issuing()); name == "" {
		return s.signs()
	}
	out := official.Signature{Lines: capacity("ỦY BAN NHÂN DÂN", "Chánh Văn phòng")}
	for _, id := range s.Meeting.Precedence() {
		if p := s.Meeting.People[id]; strings.HasPrefix(lower(p.Position), "chánh văn phòng") {
			out.Name = p.Name
			break
		}
	}
	return out
}

// recipients are some and then those of the room's list. The archive is the last.
func (s Session) recipients(first ...string) []string {
	archive := "Lưu: VT"
	out := slices.Clone(first)
	for _, r := range s.Recipients {
		if r = strings.TrimRight(r, ".; "); strings.HasPrefix(lower(r), "lưu") {
			archive = r
		} else {
			out = append(out, r)
		}
	}
	return append(out, archive)
}

// clock is a time of day as papers have it.
func (s Session) clock(t time.Time) string { return t.In(s.Zone).Format("15 giờ 04") }

// moment is a time with its day.
func (s Session) moment(t time.Time) string {
	return s.clock(t) + ", " + paper.LongDate(t.In(s.Zone))
}

// shown lists the items of the agenda that go into a paper for everybody.
func (s Session) shown() (out []meeting.AgendaItem) {
	for _, id := range s.Meeting.Agenda {
		if i := s.Meeting.Items[id]; !i.Restricted && i.State != meeting.Withdrawn {
			out = append(out, i)
		}
	}
	return out
}

// numbered is an item's number with its title.
func (s Session) numbered(id meeting.ItemID) string {
	return fmt.Sprintf("%s. %s", s.Meeting.Number(id), s.Meeting.ItemDetails(id).Title)
}
