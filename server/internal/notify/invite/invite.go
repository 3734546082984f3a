// Package invite builds meeting invitations: e-mails with the invitation as PDF, iCalendar entries, and a short text
// for SMS or Zalo.
package invite

import (
	"bytes"
	"fmt"
	"net/mail"
	"strings"
	"time"

	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/typeset"
)

// Revision is one version of a meeting's time and place, as sent in invitations.
type Revision struct {
	// Sequence increases with every change that calendars must apply.
	Sequence  int       `json:"sequence"`
	Starts    time.Time `json:"starts,omitzero"`
	Ends      time.Time `json:"ends,omitzero"`
	Place     string    `json:"place,omitempty"`
	Cancelled bool      `json:"cancelled,omitempty"`
}

// Next returns the revision that follows e, given the meeting's current details. Before the first invitation, e is the
// zero Revision. If the details did not change, the result has the same Sequence as e.
func (e Revision) Next(m meeting.Description, cancelled bool) Revision {
	out := Revision{Sequence: e.Sequence, Starts: m.Starts, Ends: m.Ends, Place: m.Place, Cancelled: cancelled}
	if !e.Starts.Equal(out.Starts) || !e.Ends.Equal(out.Ends) || e.Place != out.Place || e.Cancelled != cancelled {
		out.Sequence++
	}
	return out
}

// Invitation holds the data for inviting people to a meeting.
type Invitation struct {
	// Data is the content of the invitation. State is the meeting as a secretary sees it; it determines who is invited
	// to which agenda items.
	Data  report.MeetingData
	State meeting.State
	// Edits maps the ID of a passage in the invitation to the text that a user entered to replace that passage.
	Edits    map[string]string
	Meeting  string // meeting ID, used in the calendar UID
	Revision Revision
	Previous Revision  // last revision sent to anyone
	At       time.Time // time of sending
	// IssuedFile, if not nil, is the signed invitation. It is attached instead of a generated one.
	IssuedFile *mailqueue.Attachment
}

// Recipient is a person who gets an e-mail.
type Recipient struct {
	meeting.Participant
	Address  string
	LastSent Revision // last revision sent to this person
}

// BuildPDFAttachment returns the invitation PDF that is attached to the e-mails.
func (inv Invitation) BuildPDFAttachment() (mailqueue.Attachment, error) {
	if inv.IssuedFile != nil {
		return *inv.IssuedFile, nil
	}
	p, err := inv.Data.Invitation()
	if err != nil {
		return mailqueue.Attachment{}, err
	}
	var b bytes.Buffer
	p = p.WithEdits(inv.Edits)
	if err := p.PDF(&b); err != nil {
		return mailqueue.Attachment{}, fmt.Errorf("invitation: %w", err)
	}
	file := protocol.ReportFile{Kind: protocol.ReportInvitation, Number: p.Head.Number, Date: p.Created}
	return mailqueue.Attachment{Name: file.Name("pdf"), MediaType: "application/pdf", Data: b.Bytes()}, nil
}

// BuildEmail returns the e-mail for a current or former participant. A person who is no longer invited gets an e-mail
// that withdraws the invitation.
func (inv Invitation) BuildEmail(from mail.Address, recipient Recipient) (mailqueue.Email, error) {
	withdrawn := inv.isWithdrawnFor(recipient.Person)
	to := mail.Address{Name: recipient.Name, Address: recipient.Address}
	calendar, err := inv.buildCalendarFor(from, to, recipient.LastSent, withdrawn)
	if err != nil {
		return mailqueue.Email{}, err
	}
	return mailqueue.Email{Person: recipient.Person, To: to, Subject: inv.subject(recipient.LastSent, withdrawn), Text: inv.emailBody(recipient, withdrawn),
		Calendar: calendar, CalendarMethod: calendarMethodFor(to, withdrawn), NoAttachments: withdrawn}, nil
}

func (inv Invitation) isWithdrawnFor(recipient meeting.PersonID) bool {
	p, isParticipant := inv.State.People[recipient]
	return inv.Revision.Cancelled || !isParticipant || !p.ExpectsRSVP()
}

// supersedes reports whether e changes an invitation that was already sent.
func (e Revision) supersedes(lastSent Revision) bool {
	return lastSent.Sequence > 0 && !lastSent.Cancelled && lastSent.Sequence != e.Sequence
}

func (inv Invitation) subject(lastSent Revision, withdrawn bool) string {
	title := inv.Data.Meeting.Title
	switch {
	case withdrawn:
		return "Thu hồi giấy mời: " + title
	case inv.Revision.supersedes(lastSent):
		return "Thay đổi thời gian, địa điểm: " + title
	}
	return "Giấy mời: " + title
}

// emailBody returns the plain text of the e-mail. The recipient can understand the text without opening the
// attachments.
func (inv Invitation) emailBody(recipient Recipient, withdrawn bool) string {
	m, issuer := inv.Data.Meeting, inv.Data.Issuer()
	out := []string{"Kính gửi: " + nameWithPosition(recipient.Participant), ""}
	if withdrawn {
		return strings.Join(append(out, inv.withdrawalText(recipient.LastSent), "", issuer), "\n")
	}
	if inv.Revision.supersedes(recipient.LastSent) {
		out = append(out, m.Title+" có thay đổi so với giấy mời đã gửi. Nay kính mời đại biểu dự theo thời gian, địa điểm mới:")
	} else {
		out = append(out, issuer+" trân trọng kính mời đại biểu dự "+m.Title+".")
	}
	out = append(append(out, ""), inv.detailLines()...)
	if items := guestItemLines(inv.State, recipient.Participant); len(items) > 0 {
		out = append(append(out, "", "Nội dung mời đại biểu dự:"), items...)
	}
	out = append(out, "", "Giấy mời và chương trình ở tệp PDF kèm theo.")
	if !inv.Revision.Starts.IsZero() {
		out = append(out, "Mở tệp lịch kèm theo để ghi cuộc họp vào lịch của điện thoại hoặc máy tính.")
	}
	return strings.Join(append(out, "", issuer), "\n")
}

func (inv Invitation) withdrawalText(lastSent Revision) string {
	return inv.Data.Issuer() + " xin thu hồi giấy mời dự " + inv.Data.Meeting.Title + formatDateTime(" dự kiến ", inv.Data, lastSent.withFallbackIfUnscheduled(inv.Revision).Starts) + ". Mong đại biểu thông cảm."
}

func nameWithPosition(p meeting.Participant) string {
	if p.Position == "" {
		return p.Name
	}
	return p.Name + ", " + p.Position
}

func (e Revision) withFallbackIfUnscheduled(other Revision) Revision {
	if e.Starts.IsZero() {
		return other
	}
	return e
}

// detailLines returns one line each for the time, the venue and the chair.
func (inv Invitation) detailLines() (out []string) {
	s := inv.Data
	if at := formatDateTime("", s, s.Meeting.Starts); at != "" {
		out = append(out, "Thời gian: "+at)
	}
	if s.Meeting.Place != "" {
		out = append(out, "Địa điểm: "+s.Meeting.Place)
	}
	if chair := s.Meeting.Invitation.Chair; chair.Name != "" {
		out = append(out, "Chủ trì: "+nameWithPosition(chair))
	}
	return out
}

// agendaLines lists the public agenda items.
func (inv Invitation) agendaLines() (out []string) {
	for _, item := range inv.Data.Meeting.Invitation.Agenda {
		if !item.Restricted {
			out = append(out, item.Number+". "+item.Title)
		}
	}
	if len(out) > 0 {
		out = append([]string{"Chương trình:"}, out...)
	}
	return out
}

// guestItemLines returns one line for each agenda item that a guest is invited to. It returns nil if the recipient is
// not a guest. The line for a restricted item shows only the item's number.
func guestItemLines(m meeting.State, recipient meeting.Participant) (out []string) {
	if !recipient.HasRole(meeting.Guest) {
		return nil
	}
	for _, id := range m.Agenda {
		i := m.Items[id]
		for _, p := range i.Audience {
			if p == recipient.Person && i.State != meeting.Withdrawn && i.State != meeting.Postponed {
				line := "Nội dung " + m.ItemNumber(id)
				if !i.Restricted {
					line += ": " + m.ItemDetails(id).Title
				}
				out = append(out, line)
			}
		}
	}
	return out
}

// formatDateTime formats a time with its weekday after the given prefix. It returns "" for the zero time.
func formatDateTime(prefix string, s report.MeetingData, t time.Time) string {
	if t.IsZero() {
		return ""
	}
	t = t.In(s.Zone)
	day := [...]string{"Chủ nhật", "thứ Hai", "thứ Ba", "thứ Tư", "thứ Năm", "thứ Sáu", "thứ Bảy"}[t.Weekday()]
	return prefix + t.Format("15 giờ 04") + ", " + day + ", " + typeset.LongDate(t)
}

// TextForSMSOrChat returns the invitation as one text for all recipients, to paste into SMS or Zalo.
func (inv Invitation) TextForSMSOrChat() string {
	m, issuer := inv.Data.Meeting, inv.Data.Issuer()
	details := strings.Join(inv.detailLines(), ". ")
	if details != "" {
		details += "."
	}
	switch {
	case inv.Revision.Cancelled:
		return inv.withdrawalText(inv.Previous)
	case inv.Revision.supersedes(inv.Previous):
		return m.Title + " có thay đổi. " + details + " " + issuer + " trân trọng kính mời."
	}
	return strings.TrimSpace(issuer + " trân trọng kính mời đại biểu dự " + m.Title + ". " + details)
}
