package generator

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// noticeOpening states when and where the sittings were held, who presided and who attended (SPEC [O33]).
func (s MeetingData) noticeOpening(sittings []record.Sitting) []decree30.Block {
	day := func(x record.Sitting) string { return datefmt.LongDate(x.Started.In(s.Zone)) }
	differs := func(a, b record.Sitting) bool {
		return a.Place != b.Place || s.joinPeople(chairsOf(a), "") != s.joinPeople(chairsOf(b), "")
	}

	first := sittings[0]
	attendance := s.noticeAttendanceText(first)
	isUnlikeFirst := func(x record.Sitting) bool { return differs(x, first) || s.noticeAttendanceText(x) != attendance }
	if len(sittings) == len(s.Meeting.Sittings) && !slices.ContainsFunc(sittings, isUnlikeFirst) {
		var days []string
		for _, x := range sittings {
			days = append(days, day(x))
		}
		return []decree30.Block{decree30.Paragraph(s.presidingText(joinWithAnd(slices.Compact(days)), first) + attendance + ".")}
	}

	whole := func(x record.Sitting) string {
		return fmt.Sprintf("%s (buổi %d)%s.", s.presidingText(day(x), x), x.Number, s.noticeAttendanceText(x))
	}

	out := []decree30.Block{decree30.Paragraph(whole(first))}
	for i, x := range sittings[1:] {
		sentence := fmt.Sprintf("Buổi %d họp %s%s.", x.Number, day(x), s.noticeAttendanceText(x))
		if differs(x, sittings[i]) {
			sentence = whole(x)
		}
		out = append(out, paragraphPart(fmt.Sprint("sitting ", x.Number), sentence))
	}

	return out
}

func (s MeetingData) presidingText(when string, sitting record.Sitting) string {
	out := capitalize(when) + ", "
	if sitting.Place != "" {
		out += "tại " + sitting.Place + ", "
	}
	return out + s.joinPeople(chairsOf(sitting), " và ") + " chủ trì " + titleAsNoun(s.Meeting.Title)
}

// noticeAttendanceText names the bodies that attended, after a full stop. It is empty for a restricted item, because some
// attendees were not in its audience.
func (s MeetingData) noticeAttendanceText(sitting record.Sitting) string {
	if s.Item != "" {
		return ""
	}

	guests := s.guestsText(sitting)
	switch {
	case sitting.MemberCount == 0 && guests == "":
		return ""
	case sitting.MemberCount == 0:
		return ". Dự họp có " + guests
	}

	members := fmt.Sprintf(s.terms(". Dự họp có %d/%d thành viên "), sitting.MembersAttending, sitting.MemberCount)
	members = strings.TrimSpace(members + s.Office.Org.Bodies[s.Meeting.Body].Name)
	if guests == "" {
		return members
	}

	return members + ". Cùng dự có " + guests
}

// guestsText lists, by rank, the groups and units that attended. A guest who has neither is given by position, and the remaining guests
// are counted. It names no person.
func (s MeetingData) guestsText(sitting record.Sitting) string {
	var entries []string
	others := sitting.Unnamed
	for _, p := range s.guestsInNotice(sitting) {
		delegations := s.delegationsOf(p, sitting)
		for _, name := range delegations {
			if !slices.Contains(entries, name) {
				entries = append(entries, name)
			}
		}

		switch position := p.FullPosition(); {
		case len(delegations) > 0:
		case position == "" || slices.Contains(entries, position):
			others++
		default:
			entries = append(entries, position)
		}
	}

	list := strings.Join(entries, "; ")
	switch {
	case others == 0:
		return list
	case list == "":
		return sentence("%s người", others)
	}

	return sentence("%s và %s người khác", list, others)
}

// guestsInNotice returns, by rank, who attended other than as a member, chair, secretary or guest of only restricted items.
func (s MeetingData) guestsInNotice(sitting record.Sitting) (out []record.Person) {
	for _, a := range sitting.Attendees {
		presided := slices.ContainsFunc(sitting.Chairs, func(p record.Person) bool { return p.Person == a.Person })
		heardOpenItem := !a.HasRole(meeting.Guest) || slices.ContainsFunc(s.Meeting.Items, func(i record.Item) bool {
			return !i.Restricted && slices.Contains(i.Sittings, sitting.Number) && slices.Contains(i.Audience, a.Person)
		})
		if a.Attended && !a.Member && !presided && !a.HasRole(meeting.Secretary) && heardOpenItem {
			out = append(out, a.Participant)
		}
	}

	return out
}

// delegationsOf names the official groups, or else the unit, for which a guest attended a sitting. Only a group of which everybody
// attended has no "đại diện". The head of one hamlet does not represent the others.
func (s MeetingData) delegationsOf(p record.Person, sitting record.Sitting) (out []string) {
	for _, g := range groupsOf(p, s.byPrecedence(s.officialGroups())) {
		attending := slices.DeleteFunc(slices.Clone(g.people), func(who meeting.PersonID) bool { return !sitting.Attendee(who).Attended })
		switch {
		case len(attending) == len(g.people):
			out = append(out, g.text)
		case len(attending) > 1 || p.Sector != roster.HamletSector:
			out = append(out, "đại diện "+g.text)
		}
	}

	if unit := s.unitOf(p); len(out) == 0 && unit != "" {
		return []string{"đại diện " + unit}
	}

	return out
}

// unitOf returns the unit for which a person speaks, or "" if that is the body's own.
func (s MeetingData) unitOf(p record.Person) string {
	if p.Unit == s.Office.Org.Units[s.Office.Org.IssuingBody(s.Meeting.Body).Unit].Name {
		return ""
	}
	return p.Unit
}

// maxReportersNamed is how many reporters the lead-in of a notice names.
const maxReportersNamed = 3

// noticeLeadIn introduces the conclusions. It mentions reports, opinions and a conclusion only if the record has them.
func (s MeetingData) noticeLeadIn(items []record.Item) string {
	var reporters []string
	hasOpinions := false
	hasConclusion := false
	for _, item := range items {
		from := cmp.Or(item.Unit, s.unitOf(item.Reporter), s.addressedName(item.Reporter))
		if item.Reporter.Name != "" && !slices.Contains(reporters, from) {
			reporters = append(reporters, from)
		}

		hasConclusion = hasConclusion || item.Conclusion.Text != ""
		notDelegates := []meeting.PersonID{"", item.Reporter.Person, item.Chair.Person}
		hasOpinions = hasOpinions || slices.ContainsFunc(item.Entries, func(e record.Entry) bool {
			return e.Speech != nil && !slices.Contains(notDelegates, e.Speech.Speaker.Person)
		})
	}

	var heard []string
	readsAsTwo := func(name string) bool { return strings.Contains(name, ",") || strings.Contains(name, " và ") }
	if len(reporters) > maxReportersNamed || (len(reporters) > 1 && slices.ContainsFunc(reporters, readsAsTwo)) {
		heard = append(heard, "các báo cáo")
	} else if len(reporters) > 0 {
		heard = append(heard, "báo cáo của "+joinWithAnd(reporters))
	}
	if hasOpinions {
		heard = append(heard, "ý kiến của các đại biểu")
	}

	opening := "Sau khi nghe " + strings.Join(heard, ", ")
	switch {
	case len(heard) == 0 && !hasConclusion:
		return "Kết quả xem xét các nội dung như sau:"
	case len(heard) == 0:
		opening = "Sau khi xem xét các nội dung"
	case !hasConclusion:
		return opening + s.terms(", phiên họp có kết quả như sau:")
	}

	if chairs := chairsOf(s.Meeting.Sittings...); len(chairs) == 1 {
		return opening + ", " + s.nameWithHonorific(s.Meeting.Sittings[len(s.Meeting.Sittings)-1].LastChair()) + " kết luận như sau:"
	}

	return opening + ", chủ tọa kết luận như sau:"
}

// joinWithAnd returns "a, b và c".
func joinWithAnd(parts []string) string {
	if len(parts) < 2 {
		return strings.Join(parts, "")
	}
	return strings.Join(parts[:len(parts)-1], ", ") + " và " + parts[len(parts)-1]
}

// agendaVerbs matches the leading verbs of an agenda title, such as "cho ý kiến về".
var agendaVerbs = regexp.MustCompile(`^((nghe|xem xét|thảo luận|(cho|xin|lấy|góp) ý kiến|thông qua)(,| và)? )*((tờ trình )?về |đối với )?`)

// aboutTitle returns a title in the form of a notice's heading: "Về kế hoạch …".
func aboutTitle(title string) string {
	lower := text.LowerFirst(title)
	if rest, ok := strings.CutPrefix(lower, "v/v "); ok {
		return "Về việc " + text.LowerFirst(rest)
	}
	return "Về " + agendaVerbs.ReplaceAllString(lower, "")
}
