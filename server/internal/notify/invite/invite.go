// Package invite builds meeting invitations: e-mails with the invitation as PDF, iCalendar entries, and a short text
// for SMS or Zalo. Each of them is a [Revision] of the content, so that [Status] can tell who holds an old version.
package invite

import (
	"bytes"
	"fmt"
	"net/mail"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/wording"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Invitation holds the data for inviting people to a meeting.
type Invitation struct {
	// Data is the content of the invitation. State is the meeting as a secretary sees it; it determines who is invited
	// to which agenda items.
	Data  generator.MeetingData
	State meeting.State
	// Edits maps the ID of a passage in the invitation to the text that a user entered to replace that passage.
	Edits    map[string]string
	Meeting  string // meeting ID, used in the calendar UID
	Revision Revision
	Previous Revision  // latest revision that has left the system
	At       time.Time // time of sending
	// IssuedFile, if not nil, is the signed invitation. It is attached instead of a generated one.
	IssuedFile *sendqueue.Attachment
	// OmitsFile sends the e-mails without a PDF, because a generated one would take the place of a signed invitation.
	OmitsFile bool
	// ReplyURLs has each invitee's link to reply, and WhomToCall is wording.WhomToCall. Both may be empty.
	ReplyURLs  map[meeting.PersonID]string
	WhomToCall string
}

// Recipient is a person who gets an e-mail.
type Recipient struct {
	meeting.Participant
	Address  string
	LastSent Revision // last revision sent to this person
	// LastTexted is the last revision sent by SMS. It is newer than LastSent if the e-mail that went with it has not been sent.
	LastTexted Revision
}

// lastKnown returns the last revision sent in any channel.
func (r Recipient) lastKnown() Revision {
	if r.LastTexted.Sequence > r.LastSent.Sequence {
		return r.LastTexted
	}
	return r.LastSent
}

// BuildPDFAttachment returns the invitation PDF that is attached to the e-mails.
func (inv Invitation) BuildPDFAttachment() (sendqueue.Attachment, error) {
	if inv.IssuedFile != nil {
		return *inv.IssuedFile, nil
	}

	p, err := inv.Data.Invitation()
	if err != nil {
		return sendqueue.Attachment{}, err
	}

	var b bytes.Buffer
	p = p.WithEdits(inv.Edits)
	if err := p.PDF(&b); err != nil {
		return sendqueue.Attachment{}, fmt.Errorf("invitation: %w", err)
	}

	file := protocol.FileNameParts{Kind: protocol.DraftInvitation, Number: p.Head.Number, Date: p.Created}
	return sendqueue.Attachment{Name: file.Name("pdf"), MediaType: "application/pdf", Data: b.Bytes()}, nil
}

// BuildEmail returns the e-mail for a current or former participant. A person who is no longer invited gets an e-mail
// that withdraws the invitation.
func (inv Invitation) BuildEmail(from mail.Address, recipient Recipient) (sendqueue.Message, error) {
	withdrawn := inv.isWithdrawnFor(recipient.Person)
	to := mail.Address{Name: recipient.Name, Address: recipient.Address}
	isCalledOff := withdrawn || inv.isPostponedFor(recipient.LastSent)
	email := sendqueue.Message{Person: recipient.Person, To: to, NoAttachments: isCalledOff || inv.OmitsFile}
	email.Subject, email.Text = inv.subjectAndBody(recipient, withdrawn)
	email.Short = inv.shortText(recipient, withdrawn)
	if !withdrawn && inv.ReplyURLs[recipient.Person] == "" { // one link is enough for an SMS
		email.Link = "/meeting/" + inv.Meeting
	}

	var err error
	email.CalendarMethod = calendarMethodFor(isCalledOff)
	email.Calendar, err = inv.buildCalendarFor(from, recipient.LastSent, isCalledOff, email.Text)
	return email, err
}

// isPostponedFor reports whether the meeting has lost the time that a recipient was given, and has no new one yet.
func (inv Invitation) isPostponedFor(held Revision) bool {
	return inv.Revision.Starts.IsZero() && !held.Starts.IsZero() && !held.Cancelled
}

func (inv Invitation) isWithdrawnFor(recipient meeting.PersonID) bool {
	p, isParticipant := inv.State.People[recipient]
	return inv.Revision.Cancelled || !isParticipant || !p.GetsInvitation()
}

// changeNames holds the Vietnamese name of each change in an updated invitation.
var changeNames = map[string]string{
	protocol.ChangedTime:    "thời gian",
	protocol.ChangedPlace:   "địa điểm",
	protocol.ChangedTitle:   "tên cuộc họp",
	protocol.ChangedChair:   "người chủ trì",
	protocol.ChangedAgenda:  "chương trình",
	protocol.ChangedItems:   "nội dung được mời dự",
	protocol.ChangedWording: "nội dung giấy mời",
}

// subjectAndBody returns the subject and the plain text of an e-mail. The recipient can understand the text without
// opening the attachments.
func (inv Invitation) subjectAndBody(recipient Recipient, withdrawn bool) (subject, body string) {
	title := inv.Data.Meeting.Title
	issuer := inv.Data.Issuer()
	held := recipient.LastSent

	letter := func(lines ...string) string {
		return strings.Join(
			slices.Concat([]string{"Kính gửi: " + nameWithPosition(recipient.Participant), ""}, lines, []string{"", issuer}),
			"\n",
		)
	}

	switch {
	case inv.State.IsCancelled():
		return "Hủy cuộc họp: " + title, letter(inv.withdrawalText(held))
	case withdrawn:
		return "Thu hồi giấy mời: " + title, letter(inv.withdrawalText(held))
	case inv.isPostponedFor(held):
		return "Hoãn cuộc họp: " + title, letter(inv.postponementText(held.Starts))
	}

	subject = "Giấy mời: " + title
	lines := []string{issuer + " trân trọng kính mời đại biểu dự " + title + "."}
	current := inv.Revision
	current.Items = itemsDigest(inv.State, recipient.Participant)

	if changes := current.ChangesSince(held); len(changes) > 0 && !held.Cancelled {
		subject, lines = inv.announceChanges(held, changes)
	} else if held.Cancelled && held.CalendarEntry < inv.State.Reopened.Cancellations {
		lines = append(lines, "Cuộc họp vẫn được tổ chức. Giấy mời này thay thông báo hủy đã gửi.")
	} else if held.Sequence == 0 && inv.State.Rescheduled.Reason != "" { // they may have seen the old time in the app
		lines = append(lines, "Cuộc họp đã đổi lịch."+sentence(" Lý do: ", inv.State.Rescheduled.Reason))
	}

	lines = append(append(lines, ""), inv.detailLines()...)
	if items := guestItemLines(inv.State, recipient.Participant); len(items) > 0 {
		lines = append(append(lines, "", "Nội dung mời đại biểu dự:"), items...)
	}

	request := wording.HowToReply(inv.ReplyURLs[recipient.Person], inv.WhomToCall)
	if absentee, ok := inv.State.Person(recipient.StandInFor); ok {
		lines = append(lines, "Dự thay cho: "+nameWithPosition(absentee))
		request = nil
	}

	file := "Giấy mời và chương trình ở tệp PDF kèm theo."
	if inv.OmitsFile {
		file = "Giấy mời đã ký trước đây chưa có những thay đổi này. Chương trình có trong ứng dụng."
	}

	lines = append(lines, "", file, "Đề nghị đọc tài liệu trong ứng dụng Phòng họp không giấy.")
	return subject, letter(append(lines, request...)...)
}

// shortText returns the SMS that goes with a recipient's e-mail, or takes its place.
func (inv Invitation) shortText(recipient Recipient, withdrawn bool) string {
	title := inv.Data.Meeting.Title
	issuer := inv.Data.Issuer()
	held := recipient.lastKnown()
	lead := func(action string, at time.Time) string {
		return strings.TrimSpace(action + " " + wording.ShortTime(at))
	}
	heldStart := held.withFallbackIfUnscheduled(inv.Revision).Starts
	switch {
	case inv.State.IsCancelled():
		return wording.Short(lead("Hủy họp", heldStart), title, sentence("Lý do: ", inv.State.Cancelled.Reason), issuer)
	case withdrawn:
		return wording.Short(lead("Thu hồi giấy mời", heldStart), title, issuer)
	case inv.isPostponedFor(held):
		return wording.Short(lead("Hoãn họp", heldStart), title, sentence("Lý do: ", inv.State.Rescheduled.PostponementReason), issuer)
	}

	action := "Mời họp"
	reason := sentence("Lý do: ", inv.State.Rescheduled.Reason)
	switch wasInvited := held.Sequence > 0 && !held.Cancelled; {
	case wasInvited && !held.Starts.Equal(inv.Revision.Starts):
		action = "Đổi lịch, họp"
	case wasInvited && held.Place != inv.Revision.Place:
		action = "Đổi nơi họp"
	case wasInvited && held.Sequence < inv.Revision.Sequence:
		action = "Sửa giấy mời họp"
		reason = ""
	default:
		reason = ""
	}

	place := sentence("Tại ", inv.Revision.Place)
	out := wording.Short(lead(action, inv.Revision.Starts), title, place, reason, issuer, sentence("Liên hệ ", inv.WhomToCall))
	if url := inv.ReplyURLs[recipient.Person]; url != "" {
		out += " Trả lời: " + url
	}
	return out
}

// announceChanges returns the subject and the first lines of an updated invitation.
func (inv Invitation) announceChanges(held Revision, changes []string) (subject string, lines []string) {
	names := make([]string, len(changes))
	for i, c := range changes {
		names[i] = changeNames[c]
	}

	title := inv.Data.Meeting.Title
	what := strings.Join(names, ", ")

	lines = []string{title + " có thay đổi về " + what + ". Giấy mời này thay giấy mời đã gửi."}
	if reason := inv.State.Rescheduled.Reason; reason != "" && (changes[0] == protocol.ChangedTime || changes[0] == protocol.ChangedPlace) {
		lines = append(lines, sentence("Lý do: ", reason))
	}

	if !held.Starts.IsZero() && !held.Starts.Equal(inv.Revision.Starts) {
		lines = append(lines,
			formatDateTime("Cuộc họp không diễn ra lúc ", inv.Data, held.Starts)+
				" như đã mời. Đề nghị đại biểu xác nhận lại việc dự họp theo thời gian mới.",
		)
	} else if held.Starts.Equal(inv.Revision.Starts) && !held.Ends.Equal(inv.Revision.Ends) && !inv.Revision.Ends.IsZero() {
		lines = append(lines, formatDateTime("Cuộc họp dự kiến kết thúc lúc ", inv.Data, inv.Revision.Ends)+".")
	}

	return "Thay đổi " + what + ": " + title, lines
}

// sentence returns text after the prefix and with one full stop, or "" if text is empty.
func sentence(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + strings.TrimRight(text, ".") + "."
}

// withdrawalText announces that the meeting is cancelled, or that an invitation to it is withdrawn.
func (inv Invitation) withdrawalText(held Revision) string {
	what := inv.Data.Meeting.Title + formatDateTime(" dự kiến ", inv.Data, held.withFallbackIfUnscheduled(inv.Revision).Starts) + "."
	if inv.State.IsCancelled() {
		return inv.Data.Issuer() + " thông báo hủy " + what + sentence(" Lý do: ", inv.State.Cancelled.Reason) + " Mong đại biểu thông cảm."
	}
	return inv.Data.Issuer() + " xin thu hồi giấy mời dự " + what + " Mong đại biểu thông cảm."
}

func (inv Invitation) postponementText(planned time.Time) string {
	return inv.Data.Issuer() + " thông báo hoãn " + inv.Data.Meeting.Title + formatDateTime(" dự kiến ", inv.Data, planned) + "." +
		sentence(" Lý do: ", inv.State.Rescheduled.PostponementReason) + " Thời gian họp sẽ được thông báo sau."
}

func nameWithPosition(p meeting.Participant) string {
	if p.FullPosition() == "" {
		return p.Name
	}
	return p.Name + ", " + p.FullPosition()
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
		from := s.Meeting.Starts.In(s.Zone)
		to := s.Meeting.Ends.In(s.Zone)
		if to.After(from) && datefmt.Date(to) != datefmt.Date(from) {
			at = "từ " + at + formatDateTime(" đến ", s, to)
		}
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
// not a guest of single items. The line for a restricted item shows only the item's number.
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
func formatDateTime(prefix string, s generator.MeetingData, t time.Time) string {
	if t.IsZero() {
		return ""
	}
	t = t.In(s.Zone)
	return prefix + datefmt.LongTime(t) + ", " + datefmt.LongWeekdayAndDate(t)
}

// TextForSMSOrChat returns the invitation, or the notice that replaces it, as one text for all recipients.
func (inv Invitation) TextForSMSOrChat() string {
	title := inv.Data.Meeting.Title
	issuer := inv.Data.Issuer()
	moved := inv.State.Rescheduled
	details := sentence(" ", strings.Join(inv.detailLines(), ". "))
	switch revision := inv.RevisionToPassOn(); {
	case revision.Cancelled:
		return inv.withdrawalText(revision)
	case revision.Starts.IsZero() && !moved.Starts.IsZero():
		return inv.postponementText(moved.Starts)
	case moved.Reason != "":
		return title + " đổi lịch." + sentence(" Lý do: ", moved.Reason) + details +
			" Đề nghị đại biểu xác nhận việc dự họp. " + issuer + " trân trọng kính mời."
	case revision.Corrects:
		return title + " có thay đổi." + details + " " + issuer + " trân trọng kính mời."
	}

	return issuer + " trân trọng kính mời đại biểu dự " + title + "." + details
}

// personalText returns the short text for one person, or "" if it equals TextForSMSOrChat.
func (inv Invitation) personalText(s Status) string {
	items := guestItemLines(inv.State, s.Participant)
	switch {
	case inv.RevisionToPassOn().Cancelled:
		return ""
	case !s.OnGuestList:
		return inv.withdrawalText(s.LastSent)
	case len(items) == 0:
		return ""
	}

	return inv.TextForSMSOrChat() + sentence(" Mời đại biểu dự: ", strings.Join(items, "; "))
}
