// Package meeting is the state machine for a meeting's life cycle. Its main types are State, Command and Event.
//
// Decide turns a command into events or refuses it; Apply applies an event to a state. The server uses them to decide,
// and the client to predict results and enable buttons. The package is pure: it has no clock, randomness or I/O.
//
// Each topic, such as the agenda or the floor, has one file with its commands, events, validation and effects. decide.go
// and apply.go dispatch to them.
//
// A meeting's events are divided into streams by who may read them: one for all participants, one per agenda item for
// its audience, and so on. streams.go has the table. A State built without a stream lacks that stream's part.
package meeting

import (
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/domain/secretariat"
)

// IDs consist of 1 to 64 characters from [A-Za-z0-9_-].
type (
	// PersonID identifies a person on the room's roster.
	PersonID = roster.PersonID
	// ItemID identifies an agenda item within its meeting.
	ItemID string
	// DocumentID identifies a document within its item, across versions.
	DocumentID string
)

// Phase is a stage in a meeting's life cycle.
type Phase string

// Meeting phases. A draft is visible only to its secretaries.
const (
	Draft     Phase = "draft"
	Published Phase = "published"
	Open      Phase = "open"      // a sitting is in progress
	Paused    Phase = "paused"    // a break within a sitting
	Adjourned Phase = "adjourned" // between two sittings
	Closed    Phase = "closed"
)

// Content is the state of an item's stream, which only the item's audience may read.
type Content struct {
	Details   ItemDetails `json:"details"`
	Reason    string      `json:"reason,omitempty"` // why the item was postponed or withdrawn
	Documents []Document  `json:"documents,omitempty"`
	// Presenter is the person who selects the page that the other devices show.
	Presenter PersonID `json:"presenter,omitempty"`
	// PresenterRequests lists who asked to present, in order.
	PresenterRequests []PersonID `json:"presenter_requests,omitempty"`
	// Shown is the presented page. Its Page is 0 until something is shown.
	Shown PageRef `json:"shown,omitzero"`
	// Passage has the ShowPassage.Lines that are pointed out on that page, until the page, the speaker or the presenter changes.
	Passage [][4]float64 `json:"passage,omitempty"`
	// RecallCount counts the RecallFollowers commands. A client returns to the presented page when the count grows.
	RecallCount int `json:"recall_count,omitempty"`
	// FollowersHeld is true while the chair asks everyone not to read ahead of the presenter. FurthestPages lists, for
	// each document, the highest page presented since the chair made that request.
	FollowersHeld bool      `json:"followers_held,omitempty"`
	FurthestPages []PageRef `json:"furthest_pages,omitempty"`
	// InkOpen is true while the chair lets the whole audience draw on the shared layers.
	InkOpen bool `json:"ink_open,omitempty"`
	// Votes holds the item's votes in the order in which they were prepared.
	Votes []Voting `json:"votes,omitempty"`
	// TextConfirmations has at most one entry for each document.
	TextConfirmations []TextConfirmation `json:"text_confirmations,omitempty"`
	// Recusals are those declared in this item. They apply to the votes that open from now on; see State.RecusalsFor.
	Recusals []poll.Recusal `json:"recusals,omitempty"`
	// Floor holds the current speaker and the requests to speak.
	Floor floor.Floor `json:"floor,omitzero"`
	// Announcements holds the announcements for the item's audience.
	Announcements secretariat.Announcements `json:"announcements,omitempty"`
	// Conclusions holds all revisions of the item's conclusion; the last one is in force.
	Conclusions []Conclusion `json:"conclusions,omitempty"`
	// Official holds a restricted item's own documents.
	Official official.Documents `json:"official,omitempty"`
	// Secrets is the item's part of the register of state secrets, oldest first.
	Secrets []SecretRecord `json:"secrets,omitempty"`
	// RemovedFiles holds the files of the removed confidential documents, until their rules are lifted.
	RemovedFiles []RemovedFile `json:"removed_files,omitempty"`
}

// State is the state of a meeting, built from the events of its loaded streams. It is immutable: Apply never modifies
// its argument.
type State struct {
	Description
	Phase    Phase                    `json:"phase"`
	People   map[PersonID]Participant `json:"people"`
	Agenda   []ItemID                 `json:"agenda"` // in order, with sub-items after their parent
	Items    map[ItemID]AgendaItem    `json:"items"`
	Current  ItemID                   `json:"current,omitempty"` // the running item
	Sittings []Sitting                `json:"sittings,omitempty"`
	// RecordedOrder is the order in which a secretary says that the items were taken, or nil; see ItemsInOrderTaken.
	RecordedOrder []ItemID `json:"recorded_order,omitempty"`
	// Presiding is who presides now or, between sittings, who presided last.
	Presiding PersonID `json:"presiding,omitempty"`
	// ResumesAt is the planned end of the break, or zero if there is no break or its end is unknown. ProjectorView is
	// what the projectors show.
	ResumesAt     time.Time     `json:"resumes_at,omitzero"`
	ProjectorView ProjectorView `json:"projector_view,omitempty"`
	// ShowSpeakerClock is true if the projectors show the speaker's time.
	ShowSpeakerClock bool `json:"show_speaker_clock,omitempty"`
	// ForbidsPassages is true if a speaker may not show a passage to the room.
	ForbidsPassages bool `json:"forbids_passages,omitempty"`
	// ActingSecretaries lists the secretaries who may act for the chair. Sorted.
	ActingSecretaries []PersonID `json:"acting_secretaries,omitempty"`
	// ActingWithoutConsent is the subset of ActingSecretaries who act without the chair's consent. Sorted.
	ActingWithoutConsent []PersonID `json:"acting_without_consent,omitempty"`
	// ChairAwaySince is when the last person who may give the chair's commands disconnected, or zero if one is
	// connected.
	ChairAwaySince time.Time `json:"chair_away_since,omitzero"`
	// RemovedItems holds the restorable items removed from a draft, oldest first. Publication clears it.
	RemovedItems []AgendaItem `json:"removed_items,omitempty"`
	// RSVPs holds the responses received so far. RemindedAt is the time of the last reminder.
	RSVPs      map[PersonID]RSVP `json:"rsvps,omitempty"`
	RemindedAt time.Time         `json:"reminded_at,omitzero"`
	// InvitedUnits holds the invitations to units.
	InvitedUnits map[org.UnitID]UnitInvitation `json:"invited_units,omitempty"`
	// Attendance is the register of the current or next sitting.
	Attendance attendance.Register `json:"attendance,omitempty"`
	// Seating is the seating plan.
	Seating seating.Plan `json:"seating,omitzero"`
	// Rescheduled is the latest change of time or venue after publication.
	Rescheduled RescheduleRecord `json:"rescheduled,omitzero"`
	// Questions overrides the default for whether the meeting accepts formal questions; see AcceptsQuestions.
	Questions OptionalOnOffSetting `json:"questions,omitempty"`
	// Discarded is set if the draft was deleted.
	Discarded DraftDeletionRecord `json:"discarded,omitzero"`
	// Cancelled is set if the meeting was called off after publication.
	Cancelled CancellationRecord `json:"cancelled,omitzero"`
	// ClosedAt is when the meeting was closed or cancelled. It is zero in any other phase.
	ClosedAt time.Time `json:"closed_at,omitzero"`
	// Reopened is set if a closing or a cancellation was taken back.
	Reopened ReopeningRecord `json:"reopened,omitzero"`
	// TakenOver records the latest takeover by an administrator, so that the other secretaries can be informed.
	TakenOver AdminTakeoverRecord `json:"taken_over,omitzero"`
	// Handovers lists what people have passed on since the meeting got a record, oldest first.
	Handovers []HandedOver `json:"handovers,omitempty"`
	// IsUnitDraft is true from the creation by a unit's administrator until a room secretary takes the meeting over.
	// Until then it cannot be published, and its roles give no rights outside it.
	IsUnitDraft bool `json:"is_unit_draft,omitempty"`
	// Announcements holds the announcements for all participants.
	Announcements secretariat.Announcements `json:"announcements,omitempty"`
	// FormerParticipants holds participants removed after publication, so that their actions are still shown with
	// their names.
	FormerParticipants map[PersonID]Participant `json:"former_participants,omitempty"`
	// Official holds the official documents of the whole meeting that have settings or versions.
	Official official.Documents `json:"official,omitempty"`
	// Consultation is set if the purpose is ForOpinions.
	Consultation Consultation `json:"consultation,omitzero"`
	// ClockPeriods lists the periods of doubt about the room's clock whose events are not corrected yet, oldest first.
	ClockPeriods []string `json:"clock_periods,omitempty"`
	// RoomProjectors are the projectors on the room's roster. They show every meeting and are not part of its event
	// log.
	RoomProjectors []PersonID `json:"-"`
	// ExcludedFromLibrary is roster.State.ExcludedFromLibrary. A replica does not set it.
	ExcludedFromLibrary []PersonID `json:"-"`
	// Contents maps an agenda item's ID to its content. It has entries only for items whose event stream is loaded.
	Contents map[ItemID]Content `json:"-"`
	// Layers holds the shared annotation layers that are loaded, keyed by item and document.
	Layers map[LayerID]ink.Layer `json:"-"`
	// Sealed maps an agenda item's ID to data that only the server may read, such as hidden ballots and unannounced
	// results.
	Sealed map[ItemID]UnpublishedVoteData `json:"-"`
	// Secretariat maps an agenda item's ID to the loaded data that only secretaries may read. The key "" holds the data
	// that belongs to the whole meeting.
	Secretariat map[ItemID]secretariat.State `json:"-"`
	// Inboxes maps a person's ID to their inbox, the data addressed only to that person. It contains only the loaded
	// inboxes.
	Inboxes map[PersonID]secretariat.Inbox `json:"-"`
	// AbsenceReasons holds each person's reason for absence, if the absence stream is loaded.
	AbsenceReasons map[PersonID]string `json:"-"`
	// Scripts holds the chair's script for each item whose script stream is loaded and not empty.
	Scripts map[ItemID]string `json:"-"`
}

// Exists reports whether the meeting was created.
func (s State) Exists() bool { return s.Phase != "" }

// ReducerVersion is the version of the logic in Apply. If a stored snapshot was made with a different version, it is
// discarded and the state is rebuilt from the events.
const ReducerVersion = 35
