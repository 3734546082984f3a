package report

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/official"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/text"
)

// attended is one person's part in all sittings of a meeting.
type attended struct {
	meeting.Participant
	there bool
	notes []string
}

// attended lists everybody with a part in the meeting, by precedence.
func (s Session) attended() []attended {
	var out []attended
	all := make([]Attendance, len(s.Meeting.Sittings))
	for i := range all {
		all[i] = s.sitting(i)
	}
	for _, from := range []map[meeting.PersonID]meeting.Participant{s.Meeting.People, s.Meeting.Former} {
		for _, p := range from {
			if !p.Has(meeting.Projector) && s.concerns(p.Person) {
				out = append(out, s.partOf(p, all))
			}
		}
	}
	text.SortPeople(out, func(a attended) (int, string, string) { return a.Order, a.Name, string(a.Person) })
	return out
}

// concerns reports whether somebody belongs into the minutes: into those of a
// restricted item only who may know it.
func (s Session) concerns(who meeting.PersonID) bool {
	i := s.Meeting.Items[s.Item]
	return !i.Restricted || slices.Contains(i.Audience, who)
}

// sitting is one sitting as the attendance list has it.
func (s Session) sitting(i int) Attendance {
	out := Attendance{Room: s.Room, Meeting: s.Meeting, Sitting: s.Meeting.Sittings[i], Zone: s.Zone}
	out.Sitting.Attendance = s.Meeting.EffectiveAttendance(i + 1)
	return out
}

func (s Session) partOf(p meeting.Participant, all []Attendance) attended {
	out := attended{Participant: p}
	var missed []string
	for i, sat := range all {
		there, notes := s.partIn(sat, p.Person)
		of := ""
		if len(s.Meeting.Sittings) > 1 {
			of = fmt.Sprintf(" (buổi %d)", i+1)
		}
		if !there {
			missed = append(missed, fmt.Sprintf("vắng buổi %d", i+1))
		}
		out.there = out.there || there
		for _, n := range notes {
			out.notes = append(out.notes, n+of)
		}
	}
	if out.there && p.Member {
		out.notes = append(missed, out.notes...)
	}
	return out
}

// partIn says whether somebody was there in one sitting, and when not.
func (s Session) partIn(sat Attendance, who meeting.PersonID) (there bool, notes []string) {
	marks := sat.Sitting.Attendance[who]
	if sat.Sitting.Attendance.IsLate(who, sat.Sitting.Started) {
		notes = append(notes, "đến lúc "+s.clock(sat.Sitting.Attendance.Arrived(who)))
	}
	for i, m := range marks {
		there = there || m.As != attendance.Absent // who left was there
		switch {
		case m.As == attendance.Phone:
			notes = append(notes, "dự qua điện thoại")
		case m.As == attendance.Left && i+1 < len(marks) && marks[i+1].As == attendance.Present && marks[i+1].At.IsZero():
			notes = append(notes, "vắng một lúc từ "+s.clock(m.At))
		case m.As == attendance.Left && i+1 < len(marks) && marks[i+1].As == attendance.Present:
			notes = append(notes, "vắng từ "+s.clock(m.At)+" đến "+s.clock(marks[i+1].At))
		case m.As == attendance.Left && i+1 == len(marks):
			notes = append(notes, "về lúc "+s.clock(m.At))
		}
	}
	if sat.Sitting.Attendance.Latest(who).As == attendance.Absent {
		return false, nil // what was noted before was wrong
	}
	for _, v := range sat.visits(who) {
		if v.came.IsZero() {
			continue
		}
		there = true
		notes = append(notes, s.stay(v))
	}
	return there, notes
}

func (s Session) stay(v visit) string {
	out := "dự nội dung " + s.Meeting.Number(v.item) + " từ " + s.clock(v.came)
	if !v.went.IsZero() {
		out += " đến " + s.clock(v.went)
	}
	return out
}

// named is a line of a list with the id of who it is about.
type named struct{ id, text string }

// present writes who took part, who did not and why, who stood in and who was invited.
func (s Session) present() []official.Block {
	secretary := s.Meeting.MinuteTaker()
	lists := make([][]named, 4)
	const members, absent, standIns, others = 0, 1, 2, 3
	count := 0
	for _, a := range s.attended() {
		line, id := titled(a.Name, a.Position), "person "+string(a.Person)
		if a.StandInFor != "" {
			line += ", dự thay " + s.person(a.StandInFor)
		}
		switch {
		case a.Member && !a.there:
			lists[absent] = append(lists[absent], named{id, line + s.excuse(a.Person)})
			count++
			continue
		case !a.there:
			continue
		}
		if len(a.notes) > 0 {
			line += " (" + strings.Join(a.notes, "; ") + ")"
		}
		switch {
		case a.Member:
			lists[members] = append(lists[members], named{id, line})
			count++
		case a.StandInFor != "":
			lists[standIns] = append(lists[standIns], named{id, line})
		case a.Person != secretary:
			lists[others] = append(lists[others], named{id, line})
		}
	}
	titles := []string{fmt.Sprintf("Thành viên dự họp: %d/%d", len(lists[members]), count), "Thành viên vắng mặt", "Dự thay", "Đại biểu mời và đại biểu khác"}
	out := s.enough()
	for i, list := range lists {
		if len(list) == 0 {
			continue
		}
		title := titles[i]
		if i != members {
			title = fmt.Sprintf("%s: %d", title, len(list))
		}
		out = append(out, official.Heading{Text: title, Level: 2})
		for n, line := range list {
			out = append(out, one(line.id, fmt.Sprintf("%d. %s%s", n+1, line.text, ending(n, len(list)))))
		}
	}
	return out
}

// enough says how many members were there when the meeting was opened.
func (s Session) enough() []official.Block {
	q := s.Meeting.Sittings[0].Quorum
	if q.Members == 0 || s.Item != "" {
		return nil
	}
	text := fmt.Sprintf("Khi khai mạc có %d/%d thành viên có mặt", q.Present, q.Members)
	if q.Needed > 0 && q.Met() {
		text += fmt.Sprintf(", đủ điều kiện tiến hành phiên họp (tối thiểu %d/%d thành viên)", q.Needed, q.Members)
	}
	return []official.Block{official.Say(text + ".")}
}

func ending(n, of int) string {
	if n == of-1 {
		return "."
	}
	return ";"
}

// excuse is why a member was not there, as far as he has said.
func (s Session) excuse(who meeting.PersonID) string {
	a := s.Meeting.AnswerOf(who)
	out := ""
	if a.Reason != "" {
		out = ": có lý do (" + lowered(strings.TrimRight(a.Reason, ". ")) + ")"
	}
	if _, there := s.Meeting.StandInOf(who); !there && a.Reply == meeting.StandsIn && a.Name != "" {
		out += "; cử người dự thay: " + titled(a.Name, a.Position)
	}
	return out
}

// spans are the times of the sittings; the end is open where it is not there yet.
func (s Session) spans() []official.Block {
	all := s.Meeting.Sittings
	if len(all) == 1 {
		return []official.Block{official.Fact("Thời gian bắt đầu", s.moment(all[0].Started)+".")}
	}
	var out []official.Block
	for i, sat := range all {
		out = append(out, official.Fact(fmt.Sprintf("Buổi %d", i+1), "từ "+s.moment(sat.Started)+" đến "+s.until(sat.Started, sat.Ended)+"."))
	}
	return out
}

func (s Session) until(from, to time.Time) string {
	switch {
	case to.IsZero():
		return dots + " giờ " + dots
	case sameDay(from.In(s.Zone), to.In(s.Zone)):
		return s.clock(to)
	}
	return s.moment(to)
}

// List is the attendance list of the last sitting.
func (s Session) List() (official.Paper, error) {
	n := len(s.Meeting.Sittings)
	if n == 0 {
		return official.Paper{}, ErrNotHeld
	}
	list := s.sitting(n - 1)
	if n > 1 {
		list.Number = n
	}
	return list.Paper(), nil
}
