package generator

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/text"
)

// listEntry is one line of a list in a document. id identifies the person or thing that the line describes.
type listEntry struct{ id, text string }

// attendancePart lists the members present, the members absent, the stand-ins and the guests of a sitting. The minutes
// of a restricted item list only its audience, and give no totals.
func (s MeetingData) attendancePart(sitting record.Sitting) decree30.BlockGroup {
	out := decree30.BlockGroup{ID: "present"}
	if sitting.Number > 1 {
		out.ID = fmt.Sprint("present ", sitting.Number)
	}

	if len(s.Meeting.Sittings) > 1 {
		out.Blocks = append(out.Blocks, decree30.BlockGroup{
			ID:     "sitting",
			Blocks: []decree30.Block{decree30.Heading{Text: fmt.Sprint("Buổi ", sitting.Number), Level: 2}},
		})
	}

	lists := s.attendeeLists(sitting)
	count := fmt.Sprintf("%d/%d", sitting.MembersAttending, sitting.MemberCount)
	if item, _ := s.Meeting.Item(s.Item); item.Restricted {
		count = fmt.Sprint(len(lists.members), " (thuộc thành phần của nội dung này)")
	} else {
		if text := s.attendanceAtOpeningText(sitting); text != "" {
			out.Blocks = append(out.Blocks, decree30.Paragraph(text))
		}
		if sitting.MemberCount > maxMembersListedByName {
			out.Blocks = append(out.Blocks, s.attendanceAsCount(sitting)...)
			lists.members = nil
			lists.absent = nil
		}
	}

	othersTitle := "Cùng dự: "
	if sitting.MemberCount == 0 { // the list then has the chair too
		othersTitle = "Đại biểu dự họp: "
	}

	for _, list := range []struct {
		title   string
		entries []listEntry
	}{
		{s.terms("Thành viên dự họp: ") + count, lists.members},
		{fmt.Sprint(s.terms("Thành viên vắng mặt: "), len(lists.absent)), lists.absent},
		{fmt.Sprint("Dự thay: ", len(lists.standIns)), lists.standIns},
		{fmt.Sprint(s.terms("Đại biểu mời: "), len(lists.guests)), lists.guests},
		{fmt.Sprint(s.terms("Đại biểu mời dự nội dung có liên quan: "), len(lists.itemGuests)), lists.itemGuests},
		{fmt.Sprint(othersTitle, len(lists.others)), lists.others},
		{fmt.Sprint("Vắng mặt: ", len(lists.absentOthers)), lists.absentOthers},
	} {
		for n, line := range list.entries {
			if n == 0 {
				out.Blocks = append(out.Blocks, decree30.Heading{Text: list.title, Level: 2})
			}
			out.Blocks = append(out.Blocks, paragraphPart(line.id, fmt.Sprintf("%d. %s%s",
				n+1, line.text, listPunctuation(n, len(list.entries)))))
		}
	}

	if n := lists.restrictedGuests; n > 0 {
		text := sentence("Có %s đại biểu chỉ dự nội dung có thành phần hạn chế, được ghi trong biên bản riêng.", n)
		out.Blocks = append(out.Blocks, paragraphPart("restricted guests", text))
	}

	if item, _ := s.Meeting.Item(s.Item); sitting.Unnamed > 0 && !item.Restricted {
		sentence := fmt.Sprintf("Ngoài những người có tên, có %d người khác dự họp.", sitting.Unnamed)
		out.Blocks = append(out.Blocks, decree30.Paragraph(sentence))
	}

	return out
}

// maxMembersListedByName is the size of the largest body whose minutes list every member.
const maxMembersListedByName = 10

// attendanceAsCount gives the members' attendance as "12/15 (vắng: …)", and names those who attended only in part.
func (s MeetingData) attendanceAsCount(sitting record.Sitting) []decree30.Block {
	var absent, partial []string
	for _, a := range sitting.Attendees {
		notes := s.attendanceNotes(a)
		text := strings.Join(append([]string{s.nameWithHonorific(a.Participant)}, notes...), ", ")
		if a.Member && !a.Attended {
			absent = append(absent, text)
		} else if a.Member && len(notes) > 0 {
			partial = append(partial, text)
		}
	}

	text := fmt.Sprintf(s.terms("Thành viên dự họp: %d/%d"), sitting.MembersAttending, sitting.MemberCount)
	if len(absent) > 0 {
		text += " (vắng: " + strings.Join(absent, "; ") + ")"
	}

	out := []decree30.Block{decree30.Paragraph(text + ".")}
	if len(partial) > 0 {
		out = append(out, decree30.Paragraph(s.terms("Trong số thành viên dự họp: ")+strings.Join(partial, "; ")+"."))
	}

	return out
}

// attendeeLists holds the lists of people in the minutes of a sitting. A meeting without members lists its guests among the others.
type attendeeLists struct {
	members, absent, standIns, guests, itemGuests, others, absentOthers []listEntry
	// restrictedGuests counts those whom only the minutes of their items name.
	restrictedGuests int
}

func (s MeetingData) attendeeLists(sitting record.Sitting) (out attendeeLists) {
	inAudience := s.nameablePersonFilter()
	for _, a := range sitting.Attendees {
		line := listEntry{"person " + string(a.Person), s.capitalizedNameWithHonorific(a.Participant)}
		if a.StandInFor != "" {
			line.text += ", dự thay " + s.nameWithHonorific(a.Represents)
		}
		if notes := s.attendanceNotes(a); len(notes) > 0 {
			line.text += " (" + strings.Join(notes, "; ") + ")"
		}

		if !inAudience(a.Participant) || (!a.Attended && !isAbsenceStated(a, sitting)) {
			continue
		}

		switch {
		case !a.Attended && !a.Member:
			out.absentOthers = append(out.absentOthers, line)
		case !a.Attended:
			out.absent = append(out.absent, line)
		case a.Member:
			out.members = append(out.members, line)
		case a.StandInFor != "":
			out.standIns = append(out.standIns, line)
		case a.Person == sitting.Secretary.Person:
		case s.Item == "" && s.isRestrictedGuest(a.Participant):
			out.restrictedGuests++
		case sitting.MemberCount == 0 || !a.IsGuest():
			out.others = append(out.others, line)
		case isItemGuest(a.Participant):
			out.itemGuests = append(out.itemGuests, line)
		default:
			out.guests = append(out.guests, line)
		}
	}

	return out
}

// isAbsenceStated is true for a member. In a meeting without members, it is true for an invitee whose absence is recorded.
func isAbsenceStated(a record.Attendee, sitting record.Sitting) bool {
	return a.Member || (sitting.MemberCount == 0 && !a.Unrecorded && !isItemGuest(a.Participant))
}

// attendanceNotes returns remarks on a person's attendance, such as an absence, a late arrival or attendance by
// telephone. A person who was in the room from start to end needs no such remark.
func (s MeetingData) attendanceNotes(a record.Attendee) (notes []string) {
	add := func(applies bool, text string) {
		if applies {
			notes = append(notes, text)
		}
	}

	add(a.AbsenceReason != "" && !s.StatesAbsenceReasons, "vắng có lý do")
	add(a.AbsenceReason != "" && s.StatesAbsenceReasons, "vắng có lý do: "+text.LowerFirst(strings.TrimRight(a.AbsenceReason, ". ")))
	add(a.Unrecorded && !a.SpokeWithoutCheckIn, "không điểm danh")
	add(a.SpokeWithoutCheckIn, "có phát biểu nhưng không được điểm danh có mặt")
	add(a.NamedStandIn.Name != "", "cử người dự thay: "+withPosition(a.NamedStandIn.Name, a.NamedStandIn.Position))
	add(a.Late || a.MissedFirstItem || s.arrivedAfterAVote(a), "đến lúc "+s.formatTime(a.Arrived))
	add(a.ByPhone, phoneNote(a))

	for _, away := range a.Away {
		add(away.To.IsZero(), "vắng một lúc từ "+s.formatTime(away.From))
		add(!away.To.IsZero(), "vắng từ "+s.formatTime(away.From)+" đến "+s.formatTime(away.To))
	}

	leftWithItem := false
	for _, v := range a.Visits {
		text := "dự nội dung " + v.ItemNumber + " từ " + s.formatTime(v.Entered)
		if !v.Left.IsZero() {
			text += " đến " + s.formatTime(v.Left)
		}
		add(!v.Entered.IsZero(), text)
		leftWithItem = leftWithItem || v.Left.Equal(a.Left)
	}

	add(!a.Left.IsZero() && !leftWithItem, "về lúc "+s.formatTime(a.Left))
	return append(notes, s.membershipNotes(a)...)
}

func (s MeetingData) membershipNotes(a record.Attendee) (notes []string) {
	if !a.MemberFrom.IsZero() {
		notes = append(notes, s.terms("có tên trong danh sách thành viên từ ")+s.formatTime(a.MemberFrom))
	}
	if !a.MemberUntil.IsZero() {
		notes = append(notes, s.terms("có tên trong danh sách thành viên đến ")+s.formatTime(a.MemberUntil))
	}
	return notes
}

func phoneNote(a record.Attendee) string {
	if !a.InRoom {
		return "dự qua điện thoại"
	}
	return "dự một phần qua điện thoại"
}

// attendanceAtOpeningText states how many members were present at the opening, or returns "" if the body has no
// members.
func (s MeetingData) attendanceAtOpeningText(sitting record.Sitting) string {
	q := sitting.Opening
	verb := "có"
	if q.Members == 0 {
		return ""
	}
	if sitting.OpeningIsLowerBound {
		verb = "đã ghi nhận"
	}

	when := "khai mạc"
	if sitting.Number > 1 { // only the first sitting opens the meeting
		when = "bắt đầu buổi họp"
	}

	text := fmt.Sprintf(s.terms("Khi %s %s %d/%d thành viên có mặt"), when, verb, q.Present, q.Members)
	if sitting.OpeningStandIns > 0 {
		text += fmt.Sprintf(" (kể cả %d người dự thay)", sitting.OpeningStandIns)
	}

	switch {
	case q.Needed == 0:
		return text + "."
	case q.IsMet() && q.Members <= 10: // "tối thiểu 3/4" would read as three quarters
		return text + fmt.Sprintf(s.terms(", đủ điều kiện tiến hành phiên họp (cần ít nhất %d thành viên)."), q.Needed)
	case q.IsMet():
		return text + fmt.Sprintf(s.terms(", đủ điều kiện tiến hành phiên họp (tối thiểu %d/%d thành viên)."), q.Needed, q.Members)
	}

	text += fmt.Sprintf(s.terms(" (cần ít nhất %d thành viên)"), q.Needed)
	if at, present := firstQuorum(sitting); !at.IsZero() {
		text += fmt.Sprintf(s.terms("; đến %s có %d/%d thành viên, đủ điều kiện tiến hành phiên họp"), s.formatTime(at), present, q.Members)
	}

	return text + "."
}

// firstQuorum returns the first recorded arrival after which the required number of members was in the room, and how many were. The
// time is zero if there is none.
func firstQuorum(sitting record.Sitting) (first time.Time, present int) {
	members := slices.DeleteFunc(slices.Clone(sitting.Attendees), func(a record.Attendee) bool {
		hasTimes := a.AtOpening || !a.Arrived.IsZero()
		return !a.Member || !a.InRoom || !hasTimes || !a.MemberFrom.IsZero() || !a.MemberUntil.IsZero()
	})
	slices.SortStableFunc(members, func(a, b record.Attendee) int { return a.Arrived.Compare(b.Arrived) })

	for _, arrival := range members {
		at := arrival.Arrived
		present = 0
		for _, a := range members {
			if !a.Arrived.After(at) && a.Stay().Covers(at, at) {
				present++
			}
		}

		if at.After(sitting.Started) && present >= sitting.Opening.Needed {
			return at, present
		}
	}

	return time.Time{}, 0
}

func listPunctuation(n, of int) string {
	if n == of-1 {
		return "."
	}
	return ";"
}

// arrivedAfterAVote reports whether a member missed a vote of the same day by arriving after the opening. The member need
// not be late, because a sitting may open early.
func (s MeetingData) arrivedAfterAVote(a record.Attendee) bool {
	wasMissed := func(v record.Vote) bool {
		return v.Opened.Before(a.Arrived) && sameDay(v.Opened.In(s.Zone), a.Arrived.In(s.Zone)) && slices.Contains(v.Roll.Absent, a.Person)
	}
	return !a.AtOpening && slices.ContainsFunc(s.Meeting.Items, func(i record.Item) bool {
		return !i.Restricted && slices.ContainsFunc(i.Votes(), wasMissed)
	})
}
