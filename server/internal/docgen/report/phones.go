package report

import (
	"fmt"
	"io"
	"strconv"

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

// XLSX writes the list as a workbook. Cells are text, so phone numbers keep their leading 0.
func (p ContactList) XLSX(w io.Writer) error {
	out, bold, err := newWorkbook("Danh bạ")
	if err != nil {
		return err
	}
	defer out.close()
	out.addRow(bold, p.Meeting.Title)
	out.addRow(0)
	out.addRow(bold, phonesColumns...)
	n := 0
	for _, id := range p.Meeting.Precedence() {
		who := p.Meeting.People[id]
		if !who.ExpectsRSVP() {
			continue
		}
		n++
		c := p.Contacts[id]
		out.addRow(0, strconv.Itoa(n), who.Name, who.Position, who.Unit, c.Phone, c.Mail, replyText(p.Meeting.RSVPs[id]))
	}
	out.setColumnWidths(6, 28, 36, 28, 16, 32, 30)
	if out.err != nil {
		return fmt.Errorf("telephone list: %w", out.err)
	}
	return out.f.Write(w)
}

func replyText(a meeting.RSVP) string {
	switch a.Reply {
	case meeting.Coming:
		return "Dự họp"
	case meeting.Absent:
		return "Vắng mặt"
	case meeting.StandsIn:
		return "Cử người dự thay: " + withPosition(a.Name, a.Position)
	}
	return ""
}
