package generator

import (
	"fmt"
	"io"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// ContactList holds the contact details and replies of a meeting's invitees, so that those without e-mail can be
// phoned.
type ContactList struct {
	Meeting  meeting.State
	Contacts map[meeting.PersonID]roster.Contact
}

var phonesColumns = []string{"STT", "Họ và tên", "Chức vụ", "Đơn vị", "Điện thoại", "Thư điện tử", "Trả lời"}

// XLSX writes the list as a workbook. Phone numbers are text, so they keep their leading 0.
func (p ContactList) XLSX(w io.Writer) error {
	out := newWorkbook("Danh bạ", 6, 28, 36, 28, 16, 32, 30)
	out.addTitles(p.Meeting.Title)
	out.addHeader(phonesColumns)

	n := 0
	for _, id := range p.Meeting.PeopleByPrecedence() {
		who := p.Meeting.People[id]
		if !who.GetsInvitation() {
			continue
		}

		n++
		c := p.Contacts[id]

		reply := replyText(p.Meeting.RSVPs[id])
		if absentee, ok := p.Meeting.Person(who.StandInFor); ok {
			reply = "Dự thay " + absentee.Name
		}

		out.addRow(n, who.Name, who.Position, who.Unit, c.Phone, c.Mail, reply)
	}

	if err := out.write(w); err != nil {
		return fmt.Errorf("telephone list: %w", err)
	}

	return nil
}

func replyText(a meeting.RSVP) string {
	if a.IsForOldTime {
		a.IsForOldTime = false
		return replyText(a) + " (trả lời cho giờ cũ)"
	}

	switch a.Reply {
	case meeting.Coming:
		return "Dự họp"
	case meeting.Absent:
		return "Vắng mặt"
	case meeting.SendsSubstitute:
		return "Cử người dự thay: " + withPosition(a.Name, a.Position)
	}

	return ""
}
