package invite

import (
	"bytes"
	"cmp"
	"fmt"
	"net/mail"
	"strings"

	ics "github.com/arran4/golang-ical"

	"phonghop/shared/protocol"
)

// BuildCalendarFile returns the meeting as an iCalendar file for any recipient, for example to share in a chat. If the
// meeting is cancelled, or postponed without a new time, the file removes the entry. It returns nil if the meeting has
// never had a time. from is the organizer, and may lack an address.
func (inv Invitation) BuildCalendarFile(from mail.Address) ([]byte, error) {
	inv.Revision = inv.RevisionToPassOn()
	from = mail.Address{Name: cmp.Or(from.Name, inv.Data.Issuer()), Address: cmp.Or(from.Address, organizerWithoutMail)}
	held := inv.Revision.withFallbackIfUnscheduled(Revision{Starts: inv.State.Rescheduled.Starts, Ends: inv.State.Rescheduled.Ends})
	description := strings.Join(append(inv.detailLines(), inv.Data.Issuer()), "\n")
	isCalledOff := inv.Revision.Cancelled || inv.Revision.Starts.IsZero()
	if isCalledOff {
		description = inv.TextForSMSOrChat()
	}

	return inv.buildCalendarFor(from, held, isCalledOff, description)
}

// organizerWithoutMail is the address of a room without a mail server. RFC 5546 requires an organizer for all methods.
const organizerWithoutMail = "noreply@phonghop.invalid"

// buildCalendarFor returns the iCalendar entry for one person. Updates keep the UID (see calendarEntryFor), so
// a calendar replaces the old entry with the new one. Times are in UTC, and each calendar program converts them to its
// user's time zone. The description must have all that the person is to read, because Thunderbird shows no other part of the e-mail.
func (inv Invitation) buildCalendarFor(from mail.Address, lastSent Revision, withdrawn bool, description string) ([]byte, error) {
	revision := inv.Revision
	if withdrawn {
		revision = lastSent.withFallbackIfUnscheduled(revision) // cancel the entry as the recipient has it
	}
	if revision.Starts.IsZero() {
		return nil, nil
	}

	calendar := ics.NewCalendar()
	calendar.SetProductId("-//phonghop//phonghop//VI")
	calendar.SetCalscale("GREGORIAN")
	calendar.SetMethod(ics.Method(calendarMethodFor(withdrawn)))
	event := calendar.AddEvent(calendarUID(inv.Meeting, inv.calendarEntryFor(lastSent), inv.lastCancelFor(lastSent, withdrawn)))
	event.SetDtStampTime(inv.At)
	event.SetSequence(inv.Revision.Sequence)
	event.SetStartAt(revision.Starts)
	event.SetEndAt(protocol.Booking{Starts: revision.Starts, Ends: revision.Ends}.EndOrDefault())
	event.SetSummary(sanitizeText(inv.Data.Meeting.Title))

	if revision.Place != "" {
		event.SetLocation(sanitizeText(revision.Place))
	}

	event.SetStatus(ics.ObjectStatusConfirmed)
	if withdrawn {
		event.SetStatus(ics.ObjectStatusCancelled)
	} else if agenda := inv.agendaLines(); len(agenda) > 0 {
		description += "\n\n" + strings.Join(agenda, "\n")
	}

	event.SetDescription(sanitizeText(description))
	event.SetOrganizer(from.Address, ics.WithCN(sanitizeParam(from.Name)))

	var b bytes.Buffer
	if err := calendar.SerializeTo(&b, ics.WithNewLineWindows); err != nil {
		return nil, fmt.Errorf("calendar: %w", err)
	}

	return b.Bytes(), nil
}

// calendarEntryFor returns Revision.CalendarEntry for somebody who holds a revision. A restored meeting gets a new entry only if theirs
// was cancelled: Thunderbird ignores the SEQUENCE of a CANCEL, which would delete the restored entry if it is opened later.
func (inv Invitation) calendarEntryFor(held Revision) int {
	if held.Sequence > 0 && !held.Cancelled {
		return held.CalendarEntry
	}
	return inv.State.Reopened.Cancellations
}

// lastCancelFor returns Revision.LastCancel for somebody who holds a revision. One who holds none gets the UID of the calendar file.
func (inv Invitation) lastCancelFor(held Revision, isCalledOff bool) int {
	if held.Sequence == 0 {
		return inv.Revision.LastCancel
	}
	return held.lastCancelBefore(isCalledOff)
}

func calendarUID(meetingID string, entry, lastCancel int) string {
	switch {
	case lastCancel > 0:
		return fmt.Sprintf("%s.%d.%d@phonghop", meetingID, entry, lastCancel)
	case entry > 0:
		return fmt.Sprintf("%s.%d@phonghop", meetingID, entry)
	}
	return meetingID + "@phonghop"
}

// calendarMethodFor returns PUBLISH or CANCEL. It is never REQUEST, for which Thunderbird offers to accept or decline even with RSVP=FALSE,
// and then mails a reply that the server does not read.
func calendarMethodFor(withdrawn bool) string {
	if withdrawn {
		return string(ics.MethodCancel)
	}
	return string(ics.MethodPublish)
}

// sanitizeText returns s as valid UTF-8 without carriage returns. The iCalendar library can fold long lines correctly
// only for such text.
func sanitizeText(s string) string { return strings.ToValidUTF8(strings.ReplaceAll(s, "\r", ""), "?") }

// sanitizeParam replaces the iCalendar parameter delimiters in a name with spaces. It does not escape them, because
// calendar programs interpret escapes differently.
func sanitizeParam(s string) string {
	return strings.Join(
		strings.FieldsFunc(sanitizeText(s), func(r rune) bool { return r <= ' ' || strings.ContainsRune(`,;:"'\`, r) }),
		" ",
	)
}
