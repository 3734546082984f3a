package invite

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"time"

	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Revision is one version of an invitation. It is stored with every e-mail and every copy.
type Revision struct {
	// Sequence is the iCalendar SEQUENCE. It increases whenever the content or the list of invitees changes.
	Sequence  int       `json:"sequence"`
	Starts    time.Time `json:"starts,omitzero"`
	Ends      time.Time `json:"ends,omitzero"`
	Place     string    `json:"place,omitempty"`
	Cancelled bool      `json:"cancelled,omitempty"`
	// CalendarEntry is part of the iCalendar UID. It is the number of cancellations that had been taken back when the entry was made.
	CalendarEntry int `json:"calendar_entry,omitempty"`
	// LastCancel is also part of the UID. It is the Sequence of the last earlier revision that removed the holder's entry, or 0.
	LastCancel int `json:"last_cancel,omitempty"`
	// The following fields are digests. An empty digest is never compared: it means that this form of the invitation
	// lacks the part.
	Title   string `json:"title,omitempty"`
	Chair   string `json:"chair,omitempty"`
	Agenda  string `json:"agenda,omitempty"`
	Items   string `json:"items,omitempty"`   // the items to which the recipient is invited
	Wording string `json:"wording,omitempty"` // the passages that were edited by hand
	// Invitees covers all invitees and their items. It affects only Sequence, because a calendar ignores a
	// cancellation or an update that has the sequence number of its entry (RFC 5546, section 2.1.4).
	Invitees string `json:"invitees,omitempty"`
	// Corrects is true if an earlier revision had a different short text.
	Corrects bool `json:"corrects,omitempty"`
}

func digest(parts ...any) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%#v", parts))
	return fmt.Sprintf("%x", sum[:8])
}

// Next returns the revision for the meeting's current state, where e is the latest revision that has left the system,
// or zero. If nothing has changed, the result has the same Sequence as e. Items and Wording are left empty.
func (e Revision) Next(m meeting.State, withdrawn bool) Revision {
	planned := record.BuildPlannedMeeting(m).Invitation
	out := Revision{
		Sequence:  e.Sequence,
		Starts:    m.Starts,
		Ends:      m.Ends,
		Place:     m.Place,
		Cancelled: withdrawn || m.IsCancelled(),
		Title:     digest(m.Title),
		Chair:     digest(nameWithPosition(planned.Chair)),
	}

	out.CalendarEntry = m.Reopened.Cancellations
	out.LastCancel = e.lastCancelBefore(out.isCalledOff())
	if len(m.Sittings) == 0 { // later changes to the agenda are the meeting's own decisions
		var items []string
		for _, i := range planned.Agenda {
			items = append(items, i.Number, i.Title, i.Unit)
		}
		out.Agenda = digest(items)
	}

	var invitees []string
	for _, id := range slices.Sorted(maps.Keys(m.People)) {
		if p := m.People[id]; p.GetsInvitation() {
			invitees = append(append(invitees, string(id)), guestItemLines(m, p)...)
		}
	}

	out.Invitees = digest(invitees)
	if out.Invitees != e.Invitees || len(out.ChangesSince(e)) > 0 {
		out.Sequence++
	}

	out.Corrects = e.Corrects || len(out.inForm(protocol.InvitationAsText).ChangesSince(e)) > 0
	return out
}

// isCalledOff reports whether the revision leaves no entry in a calendar.
func (e Revision) isCalledOff() bool { return e.Cancelled || e.Starts.IsZero() }

// lastCancelBefore returns LastCancel for the revision that follows e. An entry that was removed comes back with a new UID, because
// Thunderbird ignores the SEQUENCE of a CANCEL, and an old one that is opened later would delete the new date.
func (e Revision) lastCancelBefore(isNextCalledOff bool) int {
	if e.isCalledOff() && !isNextCalledOff {
		return e.Sequence
	}
	return e.LastCancel
}

// WithMinSequence returns e with at least the given Sequence. After a restore, calendars may hold revisions that the room has
// forgotten, and would ignore a lower one.
func (e Revision) WithMinSequence(sequence int) Revision {
	e.Sequence = max(e.Sequence, sequence)
	return e
}

// WithEdits returns the revision with the digest of the edited passages, which are keyed by passage ID.
func (e Revision) WithEdits(edits map[string]string) Revision {
	var parts []string
	for _, id := range slices.Sorted(maps.Keys(edits)) {
		parts = append(parts, id, edits[id])
	}
	e.Wording = digest(parts)
	return e
}

// itemsDigest returns the value of Revision.Items for a recipient.
func itemsDigest(m meeting.State, p meeting.Participant) string {
	return digest(guestItemLines(m, p))
}

// inForm omits the parts that a form, such as protocol.InvitationAsText, does not contain.
func (e Revision) inForm(form string) Revision {
	switch form {
	case protocol.InvitationAsText:
		e.Agenda = ""
		e.Wording = ""
	case protocol.InvitationAsCalendar:
		e.Items = ""
		e.Wording = ""
	default:
		e.Items = ""
	}

	return e
}

// ChangesSince lists how e differs from the revision that somebody holds, as values such as protocol.ChangedTime. It
// returns nil if held is the zero Revision.
func (e Revision) ChangesSince(held Revision) (changes []string) {
	switch {
	case held.Sequence == 0, e.Cancelled && held.Cancelled:
		return nil
	case e.Cancelled || held.Cancelled:
		return []string{protocol.ChangedCancelled}
	}

	add := func(change string, differs bool) {
		if differs {
			changes = append(changes, change)
		}
	}

	differ := func(a, b string) bool { return a != "" && b != "" && a != b }
	add(protocol.ChangedTime, !e.Starts.Equal(held.Starts) || !e.Ends.Equal(held.Ends))
	add(protocol.ChangedPlace, e.Place != held.Place)
	add(protocol.ChangedTitle, differ(e.Title, held.Title))
	add(protocol.ChangedChair, differ(e.Chair, held.Chair))
	add(protocol.ChangedAgenda, differ(e.Agenda, held.Agenda))
	add(protocol.ChangedItems, differ(e.Items, held.Items))
	add(protocol.ChangedWording, changes == nil && differ(e.Wording, held.Wording)) // other changes also drop edits

	return changes
}
