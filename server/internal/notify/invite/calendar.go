package invite

import (
	"bytes"
	"fmt"
	"net/mail"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
)

// BuildCalendarFile returns the meeting as an iCalendar file for any recipient, for example to share in a chat. It
// returns nil if the meeting has no start time.
func (inv Invitation) BuildCalendarFile() ([]byte, error) {
	return inv.buildCalendarFor(mail.Address{}, mail.Address{}, inv.Previous, inv.Revision.Cancelled)
}

// buildCalendarFor returns the iCalendar entry for one person. All versions of a meeting's invitation have one UID, so
// a calendar replaces the old entry with the new one. Times are in UTC, and each calendar program converts them to its
// user's time zone.
func (inv Invitation) buildCalendarFor(from, to mail.Address, lastSent Revision, withdrawn bool) ([]byte, error) {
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
	calendar.SetMethod(ics.Method(calendarMethodFor(to, withdrawn)))
	event := calendar.AddEvent(inv.Meeting + "@phonghop")
	event.SetDtStampTime(inv.At)
	event.SetSequence(inv.Revision.Sequence)
	event.SetStartAt(revision.Starts)
	ends := revision.Ends
	if !ends.After(revision.Starts) {
		ends = revision.Starts.Add(defaultMeetingDuration)
	}
	event.SetEndAt(ends)
	event.SetSummary(sanitizeText(inv.Data.Meeting.Title))
	if revision.Place != "" {
		event.SetLocation(sanitizeText(revision.Place))
	}
	event.SetStatus(ics.ObjectStatusConfirmed)
	if withdrawn {
		event.SetStatus(ics.ObjectStatusCancelled)
	} else {
		event.SetDescription(sanitizeText(strings.Join(append(append(inv.detailLines(), inv.agendaLines()...), inv.Data.Issuer()), "\n")))
	}
	if to.Address != "" {
		event.SetOrganizer(from.Address, ics.WithCN(sanitizeParam(from.Name)))
		event.AddAttendee(to.Address, ics.WithCN(sanitizeParam(to.Name)), ics.ParticipationRoleReqParticipant, ics.ParticipationStatusNeedsAction, ics.WithRSVP(!withdrawn))
	}
	var b bytes.Buffer
	if err := calendar.SerializeTo(&b, ics.WithNewLineWindows); err != nil {
		return nil, fmt.Errorf("calendar: %w", err)
	}
	return b.Bytes(), nil
}

// defaultMeetingDuration is used for meetings without a planned end.
const defaultMeetingDuration = 3 * time.Hour

// calendarMethodFor returns the calendar method: PUBLISH, REQUEST or CANCEL.
func calendarMethodFor(to mail.Address, withdrawn bool) string {
	switch {
	case withdrawn:
		return string(ics.MethodCancel)
	case to.Address == "":
		return string(ics.MethodPublish)
	}
	return string(ics.MethodRequest)
}

// sanitizeText returns s as valid UTF-8 without carriage returns. The iCalendar library can fold long lines correctly
// only for such text.
func sanitizeText(s string) string { return strings.ToValidUTF8(strings.ReplaceAll(s, "\r", ""), "?") }

// sanitizeParam replaces the iCalendar parameter delimiters in a name with spaces. It does not escape them, because
// calendar programs interpret escapes differently.
func sanitizeParam(s string) string {
	return strings.Join(strings.FieldsFunc(sanitizeText(s), func(r rune) bool { return r <= ' ' || strings.ContainsRune(`,;:"'\`, r) }), " ")
}
