package report

import (
	"fmt"
	"io"
	"strconv"

	"phonghop/shared/meeting"
	"phonghop/shared/roster"
)

// Phones lists how those who are asked to a meeting are reached, with what they
// have answered: whoever has no mail is called.
type Phones struct {
	Meeting  meeting.State
	Contacts map[meeting.PersonID]roster.Contact
}

var phonesHead = []string{"STT", "Họ và tên", "Chức vụ", "Đơn vị", "Điện thoại", "Thư điện tử", "Trả lời"}

// XLSX writes it as a workbook whose cells are text: each number keeps its 0.
func (p Phones) XLSX(w io.Writer) error {
	out, bold, err := newWorkbook("Danh bạ")
	if err != nil {
		return err
	}
	defer out.close()
	out.row(bold, p.Meeting.Title)
	out.row(0)
	out.row(bold, phonesHead...)
	n := 0
	for _, id := range p.Meeting.Precedence() {
		who := p.Meeting.People[id]
		if !who.ExpectsRSVP() {
			continue
		}
		n++
		c := p.Contacts[id]
		out.row(0, strconv.Itoa(n), who.Name, who.Position, who.Unit, c.Phone, c.Mail, answered(p.Meeting.RSVPs[id]))
	}
	out.widths(6, 28, 36, 28, 16, 32, 30)
	if out.err != nil {
		return fmt.Errorf("telephone list: %w", out.err)
	}
	return out.f.Write(w)
}

func answered(a meeting.RSVP) string {
	switch a.Reply {
	case meeting.Coming:
		return "Dự họp"
	case meeting.Absent:
		return "Vắng mặt"
	case meeting.StandsIn:
		return "Cử người dự thay: " + titled(a.Name, a.Position)
	}
	return ""
}
