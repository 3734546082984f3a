// Package demodata holds a sample meeting: the regular November 2026 session of the People's Committee of the
// fictional city of Hải Lam, with its people, agenda and documents. All names, figures and places are invented.
//
// The package does not depend on the server. Code that fills a data directory with the sample reads these structs and
// uploads the documents.
package demodata

import (
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// RoomName is the name of the meeting room.
const RoomName = "Phòng họp số 1 - UBND thành phố Hải Lam"

// vietnamZone is the room's time zone, UTC+7.
var vietnamZone = time.FixedZone("+07", 7*60*60)

// MeetingDay is the date of the sample meeting, which the documents refer to.
var MeetingDay = time.Date(2026, time.November, 25, 0, 0, 0, 0, vietnamZone)

// Role is a person's role in a meeting.
type Role string

// The roles of a meeting.
const (
	RoleChair     Role = "chair"
	RoleSecretary Role = "secretary"
	RoleDelegate  Role = "delegate"
	RoleGuest     Role = "guest"
	RoleProjector Role = "projector"
)

// Person is a user who can sign in, or the room's projector.
type Person struct {
	// Key identifies the person in this package's other structs. It is lower-case ASCII.
	Key string
	// Name, Position and Unit are written as on a name plate; the projector has
	// neither position nor unit.
	Name, Position, Unit string
	// PartyTitle is held beside Position, and is named first.
	PartyTitle string
	Honorific  roster.Honorific
	// ListOrder is the person's position in lists of people. The values start at 1 and have no gaps or duplicates.
	ListOrder int
	// IsCommitteeMember is true for committee members, who may vote.
	IsCommitteeMember bool
	// Role is the person's default role.
	Role Role
	// PIN has six digits. It is public and must never be used in a real room.
	PIN string
}

// ItemKind is the purpose of an agenda item.
type ItemKind string

// The kinds of agenda items.
const (
	KindReport  ItemKind = "report"  // for information
	KindDiscuss ItemKind = "discuss" // for comments
	KindDecide  ItemKind = "decide"  // the chair concludes
	KindVote    ItemKind = "vote"    // the members vote
)

// MeetingStatus is the phase of a meeting.
type MeetingStatus string

// The initial phases of sample meetings.
const (
	StatusDraft     MeetingStatus = "draft"
	StatusPublished MeetingStatus = "published"
)

// PreparedVote is a vote prepared for an item.
type PreparedVote struct {
	Question string
	IsSecret bool
}

// Item is an item of the agenda.
type Item struct {
	// Number is the item's number as printed: "1", "2".
	Number string
	// Title is the full title. For a restricted item only its audience sees it.
	Title string
	// TitleForOutsiders is the title shown to people who may not see the item. It is empty unless Restricted is true.
	TitleForOutsiders string
	Kind              ItemKind
	// Unit is the agency that prepares the item. ReporterKey is the key of its presenter.
	Unit, ReporterKey string
	// DurationMinutes is the planned duration.
	DurationMinutes int
	// Restricted is true if only committee members, the meeting's secretaries and the item's guests may see the item. A
	// personnel item has no guests.
	Restricted bool
	// GuestKeys are the keys of the people invited for this item.
	GuestKeys []string
	// DocumentKeys are the keys of the item's documents, in reading order.
	DocumentKeys []string
	// PreparedVote is the prepared vote; nil unless Kind is KindVote.
	PreparedVote *PreparedVote
}

// Participant is a person's role in one meeting.
type Participant struct {
	PersonKey string // a Person.Key
	Role      Role
}

// Meeting is a sample meeting.
type Meeting struct {
	Key, Title, Place string
	Start             time.Time
	Status            MeetingStatus
	// Body is empty for a meeting that is not a session of a standing body.
	Body org.BodyID
	// Participants are in order of precedence. Exactly one is the chair.
	Participants []Participant
	Items        []Item
}

// Document describes one of the PDF files in the folder documents.
type Document struct {
	// Key identifies the document in Item.DocumentKeys. It has lower-case ASCII letters and hyphens.
	Key string
	// FileName is a realistic file name, with diacritics.
	FileName string
	// Title is shown in lists.
	Title string
	// Kind is the document type: "Tờ trình", "Báo cáo", ...
	Kind string
	// Restricted is true for a document that is attached only to a restricted agenda item.
	Restricted bool
}
