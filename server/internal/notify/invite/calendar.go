package invite

import (
	"bytes"
	"fmt"
	"net/mail"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
)

// Calendar returns the meeting as an iCalendar file for any recipient, for example to share in a chat. It returns nil
// if the meeting has no start time.
func (o Invitation) Calendar() ([]byte, error) {
	return o.calendarFor(mail.Address{}, mail.Address{}, o.Previous, o.Revision.Cancelled)
}

// calendarFor returns the iCalendar entry for one person. All revisions share one UID, so each replaces the earlier
// ones. Times are in UTC; calendars show them in their own zone.
func (o Invitation) calendarFor(from, to mail.Address, lastSent Revision, withdrawn bool) ([]byte, error) {
	e := o.Revision
	if withdrawn {
		e = lastSent.orIfUnscheduled(e) // cancel the entry as the recipient has it
	}
	if e.Starts.IsZero() {
		return nil, nil
	}
	c := ics.NewCalendar()
	c.SetProductId("-//phonghop//phonghop//VI")
	c.SetCalscale("GREGORIAN")
	c.SetMethod(ics.Method(itipMethod(to, withdrawn)))
	v := c.AddEvent(o.Meeting + "@phonghop")
	v.SetDtStampTime(o.At)
	v.SetSequence(o.Revision.Sequence)
	v.SetStartAt(e.Starts)
	ends := e.Ends
	if !ends.After(e.Starts) {
		ends = e.Starts.Add(defaultDuration)
	}
	v.SetEndAt(ends)
	v.SetSummary(sanitizeText(o.Data.Meeting.Title))
	if e.Place != "" {
		v.SetLocation(sanitizeText(e.Place))
	}
	v.SetStatus(ics.ObjectStatusConfirmed)
	if withdrawn {
		v.SetStatus(ics.ObjectStatusCancelled)
	} else {
		v.SetDescription(sanitizeText(strings.Join(append(append(o.detailLines(), o.agendaLines()...), o.Data.Issuer()), "\n")))
	}
	if to.Address != "" {
		v.SetOrganizer(from.Address, ics.WithCN(sanitizeParam(from.Name)))
		v.AddAttendee(to.Address, ics.WithCN(sanitizeParam(to.Name)), ics.ParticipationRoleReqParticipant, ics.ParticipationStatusNeedsAction, ics.WithRSVP(!withdrawn))
	}
	var b bytes.Buffer
	if err := c.SerializeTo(&b, ics.WithNewLineWindows); err != nil {
		return nil, fmt.Errorf("calendar: %w", err)
	}
	return b.Bytes(), nil
}

// defaultDuration is used for meetings without a planned end.
const defaultDuration = 3 * time.Hour

// itipMethod returns the calendar method: PUBLISH, REQUEST or CANCEL.
func itipMethod(to mail.Address, withdrawn bool) string {
	switch {
	case withdrawn:
		return string(ics.MethodCancel)
	case to.Address == "":
		return string(ics.MethodPublish)
	}
	return string(ics.MethodRequest)
}

// sanitizeText returns valid UTF-8 without carriage returns, which the library needs to fold lines.
func sanitizeText(s string) string { return strings.ToValidUTF8(strings.ReplaceAll(s, "\r", ""), "?") }

// sanitizeParam replaces parameter delimiters in a name with spaces, because calendars differ in how they read
// escapes.
func sanitizeParam(s string) string {
	return strings.Join(strings.FieldsFunc(sanitizeText(s), func(r rune) bool { return r <= ' ' || strings.ContainsRune(`,;:"'\`, r) }), " ")
}
