// Package invite makes what leaves the room so that people come to it: a letter
// with the invitation as PDF, an entry for calendars, and a text to paste into
// SMS or Zalo.
package invite

import (
	"bytes"
	"fmt"
	"net/mail"
	"strings"
	"time"

	"phonghop/assets/paper"
	"phonghop/server/internal/outbox"
	"phonghop/server/internal/report"
	"phonghop/shared/meeting"
)

// Edition tells calendars which of several invitations to one meeting holds.
type Edition struct {
	// Sequence rises with every change of what somebody's calendar must know.
	Sequence  int       `json:"sequence"`
	Starts    time.Time `json:"starts,omitzero"`
	Ends      time.Time `json:"ends,omitzero"`
	Place     string    `json:"place,omitempty"`
	Cancelled bool      `json:"cancelled,omitempty"`
}

// Next is the edition after this one, which is empty where nobody was invited
// yet. An invitation that says the same keeps its number.
func (e Edition) Next(m meeting.Description, cancelled bool) Edition {
	out := Edition{Sequence: e.Sequence, Starts: m.Starts, Ends: m.Ends, Place: m.Place, Cancelled: cancelled}
	if !e.Starts.Equal(out.Starts) || !e.Ends.Equal(out.Ends) || e.Place != out.Place || e.Cancelled != cancelled {
		out.Sequence++
	}
	return out
}

// Occasion is a meeting, as those hear of it who are outside the room.
type Occasion struct {
	// Session is the meeting as a secretary has it.
	Session report.Session
	// Words are those of the invitation that somebody changed by hand, by passage.
	Words   map[string]string
	Meeting string // its id, by which a calendar knows it
	Edition Edition
	Before  Edition   // the last one that was sent to anybody
	At      time.Time // of sending
}

// Guest is somebody who is to have a letter.
type Guest struct {
	meeting.Participant
	Address string
	Had     Edition // the last one that he was sent
}

// Paper is the invitation that hangs on each letter.
func (o Occasion) Paper() (outbox.File, error) {
	p, err := o.Session.Invitation()
	if err != nil {
		return outbox.File{}, err
	}
	var b bytes.Buffer
	if err := p.With(o.Words).PDF(&b); err != nil {
		return outbox.File{}, fmt.Errorf("invitation: %w", err)
	}
	return outbox.File{Name: "Giấy mời.pdf", Type: "application/pdf", Data: b.Bytes()}, nil
}

// Letter is for one of those in the meeting, or for one who was. Whoever is no
// longer asked to come gets it as withdrawn.
func (o Occasion) Letter(from mail.Address, who Guest) (outbox.Letter, error) {
	withdrawn := o.withdrawn(who.Person)
	to := mail.Address{Name: who.Name, Address: who.Address}
	entry, err := o.calendar(from, to, who.Had, withdrawn)
	if err != nil {
		return outbox.Letter{}, err
	}
	return outbox.Letter{Person: who.Person, To: to, Subject: o.subject(who.Had, withdrawn), Text: o.text(who, withdrawn),
		Calendar: entry, Method: method(to, withdrawn), Bare: withdrawn}, nil
}

func (o Occasion) withdrawn(who meeting.PersonID) bool {
	p, there := o.Session.Meeting.People[who]
	return o.Edition.Cancelled || !there || !p.ExpectsRSVP()
}

// replaces tells whether somebody who had another edition has to change his plans.
func (e Edition) replaces(had Edition) bool {
	return had.Sequence > 0 && !had.Cancelled && had.Sequence != e.Sequence
}

func (o Occasion) subject(had Edition, withdrawn bool) string {
	title := o.Session.Meeting.Title
	switch {
	case withdrawn:
		return "Thu hồi giấy mời: " + title
	case o.Edition.replaces(had):
		return "Thay đổi thời gian, địa điểm: " + title
	}
	return "Giấy mời: " + title
}

// text is what the letter says where nobody opens what hangs on it.
func (o Occasion) text(who Guest, withdrawn bool) string {
	m, issuer := o.Session.Meeting, o.Session.Issuer()
	out := []string{"Kính gửi: " + titled(who.Participant), ""}
	if withdrawn {
		return strings.Join(append(out, o.withdrawal(who.Had), "", issuer), "\n")
	}
	if o.Edition.replaces(who.Had) {
		out = append(out, m.Title+" có thay đổi so với giấy mời đã gửi. Nay kính mời đại biểu dự theo thời gian, địa điểm mới:")
	} else {
		out = append(out, issuer+" trân trọng kính mời đại biểu dự "+m.Title+".")
	}
	out = append(append(out, ""), o.facts()...)
	if items := invitedTo(m, who.Participant); len(items) > 0 {
		out = append(append(out, "", "Nội dung mời đại biểu dự:"), items...)
	}
	out = append(out, "", "Giấy mời và chương trình ở tệp PDF kèm theo.")
	if !o.Edition.Starts.IsZero() {
		out = append(out, "Mở tệp lịch kèm theo để ghi cuộc họp vào lịch của điện thoại hoặc máy tính.")
	}
	return strings.Join(append(out, "", issuer), "\n")
}

func (o Occasion) withdrawal(had Edition) string {
	return o.Session.Issuer() + " xin thu hồi giấy mời dự " + o.Session.Meeting.Title + when(" dự kiến ", o.Session, had.or(o.Edition).Starts) + ". Mong đại biểu thông cảm."
}

func titled(p meeting.Participant) string {
	if p.Position == "" {
		return p.Name
	}
	return p.Name + ", " + p.Position
}

func (e Edition) or(other Edition) Edition {
	if e.Starts.IsZero() {
		return other
	}
	return e
}

// facts are when and where, a line each, and who presides.
func (o Occasion) facts() (out []string) {
	s := o.Session
	if at := when("", s, s.Meeting.Starts); at != "" {
		out = append(out, "Thời gian: "+at)
	}
	if s.Meeting.Place != "" {
		out = append(out, "Địa điểm: "+s.Meeting.Place)
	}
	for _, id := range s.Meeting.Precedence() {
		if p := s.Meeting.People[id]; p.Has(meeting.Chair) {
			return append(out, "Chủ trì: "+titled(p))
		}
	}
	return out
}

// programme lists the items as everybody may know them.
func (o Occasion) programme() (out []string) {
	m := o.Session.Meeting
	for _, id := range m.Agenda {
		i := m.Items[id]
		if i.Restricted || i.State == meeting.Withdrawn || i.State == meeting.Postponed {
			continue
		}
		out = append(out, m.Number(id)+". "+m.ItemDetails(id).Title)
	}
	if len(out) > 0 {
		out = append([]string{"Chương trình:"}, out...)
	}
	return out
}

// invitedTo lists the items to which a guest is asked, none for somebody who is
// there all the time. What few may know is named by its number alone.
func invitedTo(m meeting.State, who meeting.Participant) (out []string) {
	if !who.Has(meeting.Guest) {
		return nil
	}
	for _, id := range m.Agenda {
		i := m.Items[id]
		for _, p := range i.Audience {
			if p == who.Person && i.State != meeting.Withdrawn && i.State != meeting.Postponed {
				line := "Nội dung " + m.Number(id)
				if !i.Restricted {
					line += ": " + m.ItemDetails(id).Title
				}
				out = append(out, line)
			}
		}
	}
	return out
}

// when is a time with its day of the week, by which people plan; "" for none.
func when(before string, s report.Session, t time.Time) string {
	if t.IsZero() {
		return ""
	}
	t = t.In(s.Zone)
	day := [...]string{"Chủ nhật", "thứ Hai", "thứ Ba", "thứ Tư", "thứ Năm", "thứ Sáu", "thứ Bảy"}[t.Weekday()]
	return before + t.Format("15 giờ 04") + ", " + day + ", " + paper.LongDate(t)
}

// Short is the invitation as a text to paste into SMS or Zalo, for all at once.
func (o Occasion) Short() string {
	m, issuer := o.Session.Meeting, o.Session.Issuer()
	facts := strings.Join(o.facts(), ". ")
	if facts != "" {
		facts += "."
	}
	switch {
	case o.Edition.Cancelled:
		return o.withdrawal(o.Before)
	case o.Edition.replaces(o.Before):
		return m.Title + " có thay đổi. " + facts + " " + issuer + " trân trọng kính mời."
	}
	return strings.TrimSpace(issuer + " trân trọng kính mời đại biểu dự " + m.Title + ". " + facts)
}
