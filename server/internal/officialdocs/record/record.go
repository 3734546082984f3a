// Package record derives what happened in a meeting from its event log: who held which role at which time, who
// attended, and what was said and decided on each item. Generated documents only put a [Meeting] into words, so they
// cannot disagree with each other, and they do not depend on who reads them.
//
// The package is pure. A Meeting includes restricted items and private reasons for absence; the caller decides who may
// see a document made from it.
package record

import (
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

// Person is a participant with the name, position and roles that they had at the time in question. The zero value
// means that the person is unknown.
type Person = meeting.Participant

// Meeting is the record of one meeting. All times are UTC.
type Meeting struct {
	meeting.Description
	// IsClosed is true once the meeting is closed, so that no further sitting can follow.
	IsClosed bool
	// HasIssuedMinutes is true if the minutes in force were generated from this record, and not uploaded.
	HasIssuedMinutes bool
	// People are the current participants in order of precedence, without projectors.
	People     []Person
	Invitation Invitation
	// Sittings lists the sittings in chronological order. It omits a sitting whose opening was undone.
	Sittings []Sitting
	// Items are in the order of meeting.State.ItemsInOrderTaken, and numbered in that order.
	Items []Item
	// Notes are the secretaries' notes that belong to no item, oldest first.
	Notes []Entry
	// Consultation is set if the purpose is meeting.ForOpinions.
	Consultation Consultation
}

// Item returns the item with the given ID.
func (m Meeting) Item(id meeting.ItemID) (Item, bool) {
	for _, item := range m.Items {
		if item.ID == id {
			return item, true
		}
	}
	return Item{}, false
}

// Sitting is the record of one sitting (buổi). Once it has ended, only a correction of its attendance changes it.
type Sitting struct {
	Number int // 1-based
	Place  string
	// Ended is zero while the sitting is in progress.
	Started, Ended time.Time
	// IsTimeUnknown is true if only the day of Started and Ended may be stated.
	IsTimeUnknown bool
	// Unnamed counts those who attended and are not among Attendees.
	Unnamed int
	// Breaks is the total length of the breaks that are over.
	Breaks time.Duration
	// Chairs are the people who presided, in order; there is at least one. A person who took the chair back is listed
	// again.
	Chairs []Person
	// Secretary is the person who took the minutes. It is the zero Person if no secretary could have taken them.
	Secretary Person
	// Opening counts the members who were known to be present when the sitting opened. OpeningStandIns is how many of
	// these members were represented by a stand-in, where the quorum rule allowed that.
	Opening         attendance.Quorum
	OpeningStandIns int
	// OpeningIsLowerBound is true if more members than Opening counts may have been present at the opening. This
	// happens when a member attended but their time of arrival is unknown.
	OpeningIsLowerBound bool
	// MemberCount is the number of people who were members during the sitting. MembersAttending is how many of these
	// members attended at least part of the sitting, in the room or by telephone.
	MemberCount, MembersAttending int
	// Attendees are all members, and everyone else who attended or was expected. Members come first, and each group is
	// in order of precedence.
	Attendees []Attendee
}

// LastChair returns who presided at the end of the sitting, or presides now.
func (s Sitting) LastChair() Person { return s.Chairs[len(s.Chairs)-1] }

// Attendee returns a person's attendance. It is zero if they had nothing to do with the sitting.
func (s Sitting) Attendee(id meeting.PersonID) Attendee {
	for _, a := range s.Attendees {
		if a.Person == id {
			return a
		}
	}
	return Attendee{}
}

// Attendee is one person's attendance at one sitting.
type Attendee struct {
	// Participant holds the person's details. Its Member field is true if the person was a member at any time during
	// the sitting.
	meeting.Participant
	// MemberFrom and MemberUntil are set if the membership began or ended during the sitting.
	MemberFrom, MemberUntil time.Time
	// Represents is the person in whose place this attendee came, if the attendee is a stand-in.
	Represents Person

	meeting.Attendance
	// Late is true if Arrived is after both the opening and the time in the invitation. Guests are never late.
	Late bool
	// MissedFirstItem is true for a member who arrived in a later minute than the sitting's first item started. If the
	// sitting opened early, the member need not be Late.
	MissedFirstItem bool

	// Unrecorded is true for a person who did not attend, was not marked absent and did not decline the invitation.
	Unrecorded bool
	// SpokeWithoutCheckIn is true if the person had the floor although the roll call does not have them as attending.
	SpokeWithoutCheckIn bool
	// AbsenceReason is why the person did not attend, or "" if they gave no reason. It is private: only secretaries and
	// chairs may read it.
	AbsenceReason string
	// NamedStandIn is the substitute whom an absent person named in their reply to the invitation. It is set only if
	// the participant list has no stand-in for that person. Only its Name and Position are filled in.
	NamedStandIn Person
}

// Item is the record of one agenda item.
type Item struct {
	ID                  meeting.ItemID
	Parent              meeting.ItemID // empty for a top-level item
	Kind                meeting.ItemKind
	Number, Title, Unit string
	UnitID              org.UnitID // empty for an agency outside the tree
	// Restricted is true if only some participants may see the item. Except in the item's separate minutes, documents
	// may mention such an item only by its number.
	Restricted bool
	// Audience lists who could see the item while it was running, or who can see it now if it never ran.
	Audience []meeting.PersonID
	// Sittings are the numbers of the sittings in which the item was considered, ascending.
	Sittings []int
	// Chair presided when the item was last considered. It is zero if it never was, or if that is not known.
	Chair Person
	// Reporter presented the item. It is zero if the item was not opened, or if the planned reporter was absent, had
	// left or had not yet arrived.
	Reporter Person
	// Documents are the item's current documents.
	Documents []meeting.Document
	// Entries is everything that happened to the item, oldest first.
	Entries    []Entry
	Conclusion Conclusion
	Outcome    meeting.Outcome
	// VoteSettings has an entry for every vote that was opened, announced or not.
	VoteSettings map[meeting.VoteID]VoteSetting
}

// Votes returns the item's votes that were announced, including the annulled ones, oldest first.
func (i Item) Votes() (out []Vote) {
	for _, e := range i.Entries {
		if e.Vote != nil && e.Vote.WasAnnounced() {
			out = append(out, *e.Vote)
		}
	}
	return out
}

// Entry is one thing that happened to an item. Exactly one of its pointers is set.
type Entry struct {
	At time.Time
	// Sitting is the number of the sitting that it belongs to, or 0 if there is none.
	Sitting  int
	Speech   *Speech
	Question *Question
	Vote     *Vote
	Change   *AgendaChange
}

// Speech is a speech with the secretaries' notes on it.
type Speech struct {
	// Speaker is zero for a note that was taken while nobody had the floor.
	Speaker Person
	// IsAnswer is true if the speaker was called to answer a question.
	IsAnswer bool
	// Duration is how long the speaker had the floor. It is zero for a speech in progress, for a note on its own, and
	// for the rest of a speech after a question, which is included in the first part.
	Duration time.Duration
	Notes    []string
}

// Question is a formal question (chất vấn) that was not withdrawn. In Item.Entries, the question comes before the
// speech that answers it.
type Question struct {
	ID               string
	Asker, Addressee Person
	Text             string
	// AskedEarlier is true if the question is from an earlier sitting, so the asker need not be present.
	AskedEarlier bool
	// ArrivedEarly is true if the question was sent for an item that was still to come, and was not called in that sitting.
	ArrivedEarly bool
	// ArrivedLate is true if the question reached the server when its item was no longer running.
	ArrivedLate bool
	// Answered is true if the chair marked it as answered or the addressee got the floor for it.
	Answered bool
}

// Vote is a vote that was announced, or that was opened and then cancelled.
type Vote struct {
	meeting.Voting
	// Matter says whether the result still counts.
	Matter meeting.Matter
	// Setting holds the circumstances of the vote.
	Setting VoteSetting
	// CountsStandIns is true if the number of members present includes stand-ins.
	CountsStandIns bool
	// FoundAbsent lists the people who were counted as present for the vote, but did not vote and were later marked
	// absent.
	FoundAbsent []Person
	// FoundPresent lists the voters who were counted as absent, but were in the room according to a later correction.
	FoundPresent []Person
}

// AgendaChange is the postponement or withdrawal of an item, or its return to the agenda.
type AgendaChange struct {
	// To is meeting.Postponed, meeting.Withdrawn or meeting.Waiting.
	To     meeting.ItemState
	Reason string
	// IsWrittenUp is true if a secretary entered it after a sitting. It may then have happened in any sitting up to that one.
	IsWrittenUp bool
}

// Conclusion is the chair's conclusion on an item.
type Conclusion struct {
	// Text is the newest revision, or "". A document words it the same before and after its approval, because approving the
	// document approves it.
	Text       string
	IsApproved bool
	// Chair is as Item.Chair or, for an approved text, who presided when the item last ran before the approval. It is zero if that
	// person could not see the item.
	Chair Person
}
