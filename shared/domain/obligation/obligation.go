// Package obligation derives what people owe each other: replies, documents, answers, approvals, signatures and tasks (SPEC [Z20]).
//
// An [Obligation] is never stored as a fact. It exists while the state of its meeting or task says so. The inbox, the list of what a
// person waits for, the notices and the reminders are all made from it. The package is pure.
package obligation

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// PersonID identifies a person on the roster.
type PersonID = roster.PersonID

// Kind is what is owed. The values are part of stored IDs, and must not change.
type Kind string

// The kinds that come from a meeting or a poll.
const (
	Reply           Kind = "reply"            // to an invitation
	Attendees       Kind = "attendees"        // the names of those who attend for an invited unit
	Documents       Kind = "documents"        // for an agenda item
	DocumentsReview Kind = "documents_review" // accepting or returning them
	AdvanceVote     Kind = "advance_vote"
	PollApproval    Kind = "poll_approval"
	PollCorrection  Kind = "poll_correction" // of a poll that a leader has returned
	PollAnswer      Kind = "poll_answer"
	Comment         Kind = "comment" // on the draft of an official document
	Approval        Kind = "approval"
	Correction      Kind = "correction" // of an official document that a leader has returned
	Signature       Kind = "signature"
)

// The kinds that come from a task.
const (
	TaskResult   Kind = "task_result"
	TaskHelp     Kind = "task_help"
	TaskReview   Kind = "task_review"   // confirming or returning the result
	TaskDecision Kind = "task_decision" // on a question, a request, or an assignee who has left
	// TaskReading is a passage that was passed on for information. Nobody waits for it, and it has no reminder.
	TaskReading Kind = "task_reading"
	// TaskNews is an instruction to people who owe nothing any more, such as a withdrawal. It has a notice, but no row and no reminder.
	TaskNews Kind = "task_news"
	// TaskRemoval is like TaskNews, for the assignee whom a reassignment has replaced.
	TaskRemoval Kind = "task_removal"
)

// IsNews reports whether the kind only informs.
func (k Kind) IsNews() bool { return k == TaskNews || k == TaskRemoval }

// Subject identifies what an obligation is about. It has either a Task, or a Meeting and at most the fields that its Kind needs.
type Subject struct {
	Meeting  string              `json:"meeting,omitempty"` // a meeting or a poll
	Item     meeting.ItemID      `json:"item,omitempty"`
	Vote     meeting.VoteID      `json:"vote,omitempty"`
	Official meeting.OfficialRef `json:"official,omitzero"`
	Unit     org.UnitID          `json:"unit,omitempty"`
	Task     task.ID             `json:"task,omitempty"`
}

// Cause is why people are told of an obligation.
type Cause string

// The causes.
const (
	Requested   Cause = ""
	Invited     Cause = "invited" // the invitation is the notice, and a secretary decides when it leaves
	Moved       Cause = "moved"   // like Invited, for a new time
	Reminded    Cause = "reminded"
	Returned    Cause = "returned"
	NewDeadline Cause = "new_deadline"
	Message     Cause = "message"
	Declined    Cause = "declined"
	Withdrawn   Cause = "withdrawn"
	Reassigned  Cause = "reassigned" // to another person
	Departed    Cause = "departed"   // the assignee has left the office
)

// Occasion is the latest act that concerns those who owe something. Each occasion has one notice.
type Occasion struct {
	Cause Cause `json:"cause,omitempty"`
	// By is who acted. For, if set, is the person in whose name they acted. Neither gets the notice.
	By  PersonID `json:"by,omitempty"`
	For PersonID `json:"for,omitempty"`
	// At is zero if the state does not have the time.
	At time.Time `json:"at,omitzero"`
	// Count tells apart occasions whose time the state does not have.
	Count int `json:"count,omitempty"`
	// WaitsForMorning is true if the notice joins the next automatic reminder, and does not leave at once.
	WaitsForMorning bool `json:"waits_for_morning,omitempty"`
}

// ID identifies an obligation for as long as it is owed.
type ID string

// IsOfTask reports whether the obligation comes from a task.
func (id ID) IsOfTask() bool { return strings.HasPrefix(string(id), "task_") }

// Obligation is one thing that one or several people owe.
type Obligation struct {
	Kind Kind `json:"kind"`
	Subject
	// OwedBy are the people who owe it. If IsShared, it is enough that one of them acts, and the first one is the one to ask.
	OwedBy   []PersonID `json:"owed_by,omitempty"`
	IsShared bool       `json:"is_shared,omitempty"`
	// OwedByName names a unit or a person without an account, if OwedBy is empty.
	OwedByName string `json:"owed_by_name,omitempty"`
	// OwedTo are the people who wait for it, and who are told when it is late. Secretaries follow it for them. All may see its Title.
	OwedTo      []PersonID `json:"owed_to,omitempty"`
	Secretaries []PersonID `json:"secretaries,omitempty"`

	// Title names the subject, and MeetingTitle its meeting if that is another text. Either may be restricted.
	Title        string `json:"title"`
	MeetingTitle string `json:"meeting_title,omitempty"`
	// Due is zero if there is no deadline. A deadline that is a date is the last second of that day in Vietnam.
	Due time.Time `json:"due,omitzero"`
	// Lapses means that it cannot be done after Due, so it is never late.
	Lapses   bool     `json:"lapses,omitempty"`
	Occasion Occasion `json:"occasion,omitzero"`

	// Group is task.Task.GroupKey.
	Group string              `json:"-"`
	rules *task.ReminderRules // nil selects the default for Kind
}

// ID returns the obligation's ID.
func (o Obligation) ID() ID {
	parts := []string{
		string(o.Kind), o.Meeting, string(o.Item), string(o.Vote), string(o.Unit), string(o.Task),
		string(o.Official.Type), string(o.Official.Item), o.Official.Key,
	}
	return ID(strings.TrimRight(strings.Join(parts, ":"), ":"))
}

// Version changes whenever those who owe the obligation must be told again: with its Occasion and its deadline.
func (o Obligation) Version() string {
	return fmt.Sprintf("%s/%d/%d/%d", o.Occasion.Cause, o.Occasion.At.UnixMilli(), o.Occasion.Count, o.Due.Unix())
}

// IsOwedBy reports whether the person owes it.
func (o Obligation) IsOwedBy(who PersonID) bool { return slices.Contains(o.OwedBy, who) }

// IsAwaitedBy reports whether the person waits for it or follows it. Nobody waits for what they could do themselves.
func (o Obligation) IsAwaitedBy(who PersonID) bool {
	return (slices.Contains(o.OwedTo, who) || slices.Contains(o.Secretaries, who)) && !(o.IsShared && o.IsOwedBy(who))
}

// IsDueAtMeeting reports whether Due is the planned start of a meeting.
func (k Kind) IsDueAtMeeting() bool { return k == Reply || k == Attendees }

// HasLapsed reports whether it can no longer be done. A meeting may open late, so what is due at its start lasts for that day.
func (o Obligation) HasLapsed(now time.Time) bool {
	if !o.Lapses || o.Due.IsZero() || now.Before(o.Due) {
		return false
	}
	return !o.Kind.IsDueAtMeeting() || org.DateOf(now) > org.DateOf(o.Due)
}

// IsLate reports whether its deadline has passed. A deadline on a day off counts as the next working day.
func (o Obligation) IsLate(daysOff workday.Calendar, now time.Time) bool {
	return !o.Lapses && !o.Due.IsZero() && now.After(o.Due) && now.After(daysOff.NextWorkday(o.Due))
}

// Current returns the obligation without the people who cannot act today. body is the standing body of its meeting, if any. ok is false
// if it has lapsed, or nobody is left to owe it.
func (o Obligation) Current(room roster.State, body org.BodyID, now time.Time) (current Obligation, ok bool) {
	if o.HasLapsed(now) {
		return o, false
	}

	today := org.DateOf(now)
	if o.Kind == Attendees {
		o.OwedBy = room.UnitRecipients(o.Unit, today)
	}

	hasLeft := func(who PersonID) bool { return room.StandingOn(who, today).HasLeft }
	cannotAct := hasLeft
	if o.Kind == PollAnswer {
		cannotAct = func(who PersonID) bool { return hasLeft(who) || room.StandingOn(who, today).IsOutOfTerm(body) }
	}

	o.OwedBy = without(o.OwedBy, cannotAct)
	o.OwedTo = without(o.OwedTo, hasLeft)
	o.Secretaries = without(o.Secretaries, hasLeft)
	return o, o.hasDebtor()
}

func (o Obligation) hasDebtor() bool { return len(o.OwedBy) > 0 || o.OwedByName != "" }

// without returns a copy of the people without those who match, without duplicates and without "".
func without(people []PersonID, matches func(PersonID) bool) (out []PersonID) {
	seen := map[PersonID]bool{"": true}
	for _, who := range people {
		if !seen[who] && !matches(who) {
			out = append(out, who)
		}
		seen[who] = true
	}
	return out
}

func unique(people ...PersonID) []PersonID {
	return without(people, func(PersonID) bool { return false })
}

// endOfDay returns the last second of a day in the form 2006-01-02, or zero for "".
func endOfDay(day string) time.Time {
	t, _ := time.ParseInLocation(time.DateTime, day+" 23:59:59", workday.VietnamTimeZone)
	return t.UTC()
}

// orLaterReminder returns the occasion, or the reminder that a client of release 0.1.0 sent after it.
func (o Occasion) orLaterReminder(at time.Time) Occasion {
	if at.After(o.At) {
		return Occasion{Cause: Reminded, At: at}
	}
	return o
}
