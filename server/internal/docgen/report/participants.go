package report

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// participation is one person's attendance across all sittings of a meeting.
type participation struct {
	meeting.Participant
	present bool
	notes   []string
}

// participations returns all participants in order of precedence.
func (s MeetingData) participations() []participation {
	var out []participation
	all := make([]Attendance, len(s.Meeting.Sittings))
	for i := range all {
		all[i] = s.sittingAttendance(i)
	}
	for _, from := range []map[meeting.PersonID]meeting.Participant{s.Meeting.People, s.Meeting.Former} {
		for _, p := range from {
			if !p.Has(meeting.Projector) && s.isInAudience(p.Person) {
				out = append(out, s.participationOf(p, all))
			}
		}
	}
	text.SortPeople(out, func(a participation) (int, string, string) { return a.Order, a.Name, string(a.Person) })
	return out
}

// isInAudience reports whether a person belongs in the minutes. The minutes of a restricted item list only its
// audience.
func (s MeetingData) isInAudience(who meeting.PersonID) bool {
	i := s.Meeting.Items[s.Item]
	return !i.Restricted || slices.Contains(i.Audience, who)
}

// sittingAttendance returns the attendance data of the sitting with index i.
func (s MeetingData) sittingAttendance(i int) Attendance {
	out := Attendance{Room: s.Room, Meeting: s.Meeting, Sitting: s.Meeting.Sittings[i], Zone: s.Zone}
	out.Sitting.Attendance = s.Meeting.EffectiveAttendance(i + 1)
	return out
}

func (s MeetingData) participationOf(p meeting.Participant, all []Attendance) participation {
	out := participation{Participant: p}
	var missed []string
	for i, sat := range all {
		present, notes := s.presenceIn(sat, p.Person)
		of := ""
		if len(s.Meeting.Sittings) > 1 {
			of = fmt.Sprintf(" (buổi %d)", i+1)
		}
		if !present {
			missed = append(missed, fmt.Sprintf("vắng buổi %d", i+1))
		}
		out.present = out.present || present
		for _, n := range notes {
			out.notes = append(out.notes, n+of)
		}
	}
	if out.present && p.Member {
		out.notes = append(missed, out.notes...)
	}
	return out
}

// presenceIn reports whether a person attended a sitting, with notes on partial attendance.
func (s MeetingData) presenceIn(sat Attendance, who meeting.PersonID) (present bool, notes []string) {
	marks := sat.Sitting.Attendance[who]
	if sat.Sitting.Attendance.IsLate(who, sat.Sitting.Started) {
		notes = append(notes, "đến lúc "+s.formatTime(sat.Sitting.Attendance.Arrived(who)))
	}
	for i, m := range marks {
		present = present || m.As != attendance.Absent // leaving implies having been present
		switch {
		case m.As == attendance.Phone:
			notes = append(notes, "dự qua điện thoại")
		case m.As == attendance.Left && i+1 < len(marks) && marks[i+1].As == attendance.Present && marks[i+1].At.IsZero():
			notes = append(notes, "vắng một lúc từ "+s.formatTime(m.At))
		case m.As == attendance.Left && i+1 < len(marks) && marks[i+1].As == attendance.Present:
			notes = append(notes, "vắng từ "+s.formatTime(m.At)+" đến "+s.formatTime(marks[i+1].At))
		case m.As == attendance.Left && i+1 == len(marks):
			notes = append(notes, "về lúc "+s.formatTime(m.At))
		}
	}
	if sat.Sitting.Attendance.Latest(who).As == attendance.Absent {
		return false, nil // earlier entries were wrong
	}
	for _, v := range sat.visits(who) {
		if v.entered.IsZero() {
			continue
		}
		present = true
		notes = append(notes, s.visitNote(v))
	}
	return present, notes
}

func (s MeetingData) visitNote(v guestVisit) string {
	out := "dự nội dung " + s.Meeting.Number(v.item) + " từ " + s.formatTime(v.entered)
	if !v.left.IsZero() {
		out += " đến " + s.formatTime(v.left)
	}
	return out
}

// listEntry is a list line with the ID of its subject.
type listEntry struct{ id, text string }

// participantBlocks lists the members present, the members absent with reasons, substitutes and guests.
func (s MeetingData) participantBlocks() []decree30.Block {
	secretary := s.Meeting.MinuteTaker()
	lists := make([][]listEntry, 4)
	const members, absent, standIns, others = 0, 1, 2, 3
	count := 0
	for _, a := range s.participations() {
		line, id := withPosition(a.Name, a.Position), "person "+string(a.Person)
		if a.StandInFor != "" {
			line += ", dự thay " + s.describePerson(a.StandInFor)
		}
		switch {
		case a.Member && !a.present:
			lists[absent] = append(lists[absent], listEntry{id, line + s.absenceNote(a.Person)})
			count++
			continue
		case !a.present:
			continue
		}
		if len(a.notes) > 0 {
			line += " (" + strings.Join(a.notes, "; ") + ")"
		}
		switch {
		case a.Member:
			lists[members] = append(lists[members], listEntry{id, line})
			count++
		case a.StandInFor != "":
			lists[standIns] = append(lists[standIns], listEntry{id, line})
		case a.Person != secretary:
			lists[others] = append(lists[others], listEntry{id, line})
		}
	}
	titles := []string{fmt.Sprintf("Thành viên dự họp: %d/%d", len(lists[members]), count), "Thành viên vắng mặt", "Dự thay", "Đại biểu mời và đại biểu khác"}
	out := s.quorumBlocks()
	for i, list := range lists {
		if len(list) == 0 {
			continue
		}
		title := titles[i]
		if i != members {
			title = fmt.Sprintf("%s: %d", title, len(list))
		}
		out = append(out, decree30.Heading{Text: title, Level: 2})
		for n, line := range list {
			out = append(out, paragraphPart(line.id, fmt.Sprintf("%d. %s%s", n+1, line.text, listPunctuation(n, len(list)))))
		}
	}
	return out
}

// quorumBlocks states how many members were present at the opening.
func (s MeetingData) quorumBlocks() []decree30.Block {
	q := s.Meeting.Sittings[0].Quorum
	if q.Members == 0 || s.Item != "" {
		return nil
	}
	text := fmt.Sprintf("Khi khai mạc có %d/%d thành viên có mặt", q.Present, q.Members)
	if q.Needed > 0 && q.Met() {
		text += fmt.Sprintf(", đủ điều kiện tiến hành phiên họp (tối thiểu %d/%d thành viên)", q.Needed, q.Members)
	}
	return []decree30.Block{decree30.Paragraph(text + ".")}
}

func listPunctuation(n, of int) string {
	if n == of-1 {
		return "."
	}
	return ";"
}

// absenceNote returns the reason for a member's absence, if one was given.
func (s MeetingData) absenceNote(who meeting.PersonID) string {
	a := s.Meeting.AnswerOf(who)
	out := ""
	if a.Reason != "" {
		out = ": có lý do (" + lowerFirst(strings.TrimRight(a.Reason, ". ")) + ")"
	}
	if _, present := s.Meeting.StandInOf(who); !present && a.Reply == meeting.StandsIn && a.Name != "" {
		out += "; cử người dự thay: " + withPosition(a.Name, a.Position)
	}
	return out
}

// sittingTimeBlocks returns the times of the sittings. An end that is not yet known is left blank.
func (s MeetingData) sittingTimeBlocks() []decree30.Block {
	all := s.Meeting.Sittings
	if len(all) == 1 {
		return []decree30.Block{decree30.LabeledParagraph("Thời gian bắt đầu", s.formatDateTime(all[0].Started)+".")}
	}
	var out []decree30.Block
	for i, sat := range all {
		out = append(out, decree30.LabeledParagraph(fmt.Sprintf("Buổi %d", i+1), "từ "+s.formatDateTime(sat.Started)+" đến "+s.formatEnd(sat.Started, sat.Ended)+"."))
	}
	return out
}

func (s MeetingData) formatEnd(from, to time.Time) string {
	switch {
	case to.IsZero():
		return blank + " giờ " + blank
	case sameDay(from.In(s.Zone), to.In(s.Zone)):
		return s.formatTime(to)
	}
	return s.formatDateTime(to)
}

// AttendanceList returns the attendance list of the last sitting.
func (s MeetingData) AttendanceList() (decree30.Document, error) {
	n := len(s.Meeting.Sittings)
	if n == 0 {
		return decree30.Document{}, ErrNotHeld
	}
	list := s.sittingAttendance(n - 1)
	if n > 1 {
		list.Number = n
	}
	return list.Document(), nil
}
