package meeting

import (
	"time"

	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// Command is a request to change a meeting. Kind has the form "noun.verb", in the imperative.
type Command interface{ Kind() string }

// Actor is the sender of a command. The server fills it in from the session.
type Actor struct {
	Person PersonID
	// IsRoomSecretary is true if the person holds the role roster.Secretary, and so may create and take over meetings.
	IsRoomSecretary bool
	// IsServer is true for commands that the server itself issues, for example at a vote's deadline. It is never true
	// for a client's command.
	IsServer bool
	// IsOutsideIndependentLAN is true if the server may not hold state secrets now. Only the server sets it.
	IsOutsideIndependentLAN bool
	// RoomName is the room's current name, recorded with the result of a vote. Only the server sets it.
	RoomName string
	// RemovedFromRoster is the set of people who were removed from the room's roster. It is never modified.
	RemovedFromRoster map[PersonID]bool
	// Roster provides the current voting rules, units, standing bodies and seat maps.
	Roster roster.State
}

// Commands that prepare a meeting. Only the meeting's secretaries may send them.
type (
	// Create creates the meeting as a draft. The person in Creator becomes the meeting's first secretary. The server
	// fills in Creator from the room's list of people. If the meeting has a body, its members on the day of the meeting
	// become participants.
	Create struct {
		Description
		Creator Participant `json:"creator,omitzero"`
	}
	// Describe replaces the meeting's description.
	Describe struct {
		Description
	}
	// SetParticipant adds or changes a participant. The server fills in name, position, unit and order from the
	// roster. In a closed meeting it can only fill a Vacancy.
	SetParticipant struct {
		Participant Participant `json:"participant"`
		// AsDelegate turns a guest of the whole meeting into a delegate. Without it, such a guest who is given no role
		// stays a guest, because older clients omit Participant.WholeMeetingGuest.
		AsDelegate bool `json:"as_delegate,omitempty"`
	}
	// RemoveParticipant removes a participant from the meeting.
	RemoveParticipant struct {
		Person PersonID `json:"person"`
	}
	// AddItem adds an agenda item. The client chooses the item's ID, so a repeated command does not add a second item.
	// If Parent is set, the item is a sub-item. Only people who can see a restricted parent can see its sub-item,
	// unless Wider is set.
	AddItem struct {
		ID         ItemID      `json:"id"`
		Parent     ItemID      `json:"parent,omitempty"`
		Before     ItemID      `json:"before,omitempty"`
		Type       ItemKind    `json:"type"`
		Details    ItemDetails `json:"brief"`
		Minutes    int         `json:"minutes,omitempty"`
		Restricted bool        `json:"restricted,omitempty"`
		Audience   []PersonID  `json:"audience,omitempty"`
		Wider      bool        `json:"wider,omitempty"`
	}
	// ChangeItem replaces an item's type, details and planned duration.
	ChangeItem struct {
		ID      ItemID      `json:"id"`
		Type    ItemKind    `json:"type"`
		Details ItemDetails `json:"brief"`
		Minutes int         `json:"minutes,omitempty"`
	}
	// MoveItem moves an agenda item, with its sub-items, to a new position. The position is in front of another item,
	// at the end of the agenda, or after the last sub-item of Parent. After publication the item numbers are fixed, so
	// an item can no longer get a different parent.
	MoveItem struct {
		ID     ItemID `json:"id"`
		Parent ItemID `json:"parent,omitempty"`
		Before ItemID `json:"before,omitempty"`
	}
	// RemoveItem removes an item and its sub-items from a draft. After publication, items are withdrawn instead.
	RemoveItem struct {
		ID ItemID `json:"id"`
	}
	// RestoreItem restores an item that was removed from the draft, with its content.
	RestoreItem struct {
		ID     ItemID `json:"id"`
		Parent ItemID `json:"parent,omitempty"`
		Before ItemID `json:"before,omitempty"`
	}
	// SetAudience sets who may see an agenda item. If the item is restricted, the sender stays in its audience, so that
	// someone can always manage it. People outside that audience also lose access to the sub-items, except sub-items
	// whose Wider field is set.
	SetAudience struct {
		ID         ItemID     `json:"id"`
		Restricted bool       `json:"restricted,omitempty"`
		Audience   []PersonID `json:"audience,omitempty"`
		Wider      bool       `json:"wider,omitempty"`
	}
	// AttachDocument adds an uploaded document to an item. The server fills in Name, Pages and Bytes from the file
	// identified by Hash.
	AttachDocument struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		Title    string     `json:"title"`
		Type     string     `json:"type,omitempty"`
		Hash     string     `json:"hash"`
		Name     string     `json:"name,omitempty"`
		Pages    int        `json:"pages,omitempty"`
		Bytes    int64      `json:"bytes,omitempty"`
		// Source is the ID of the meeting that has the file as an official document, if any. The server needs it to check
		// that the sender may read such a file.
		Source string `json:"source,omitempty"`
		// Handling makes the document confidential from the start. The server adds the rules that the file has in other
		// documents.
		Handling Handling `json:"handling,omitzero"`
	}
	// ReplaceDocument adds a version to a document.
	ReplaceDocument struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		Hash     string     `json:"hash"`
		Name     string     `json:"name,omitempty"`
		Pages    int        `json:"pages,omitempty"`
		Bytes    int64      `json:"bytes,omitempty"`
	}
	// RetitleDocument changes the title and type of a document.
	RetitleDocument struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		Title    string     `json:"title"`
		Type     string     `json:"type,omitempty"`
	}
	// MoveDocument changes the order of an item's documents. On a shelf, it instead moves a document with all its
	// versions to the folder To. Private notes belong to the folder, so they appear again only if it is moved back.
	MoveDocument struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		Before   DocumentID `json:"before,omitempty"`
		To       ItemID     `json:"to,omitempty"`
	}
	// RemoveDocument removes a document from an item. It is refused while the document is being presented.
	RemoveDocument struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
	}
	// Publish makes the meeting visible to its participants and fixes the item numbers.
	Publish struct{}
	// AllowActing grants or revokes a secretary's right to give the chair's commands.
	AllowActing struct {
		Person PersonID `json:"person"`
		On     bool     `json:"on"`
	}
)

// Commands that run a meeting. The presiding chair, or a secretary acting for the chair, may send them.
type (
	// OpenSitting starts a sitting (one session of the meeting). If Presiding is empty, the actor presides if they are
	// a chair; otherwise the highest-ranking chair presides. The server sets Rule to the committee's quorum rule. A
	// sitting opens even without a quorum, and the record shows that the quorum was missing.
	OpenSitting struct {
		Presiding PersonID  `json:"presiding,omitempty"`
		Rule      poll.Rule `json:"rule,omitzero"`
	}
	// PauseSitting starts a break. Until is the planned end of the break, at most MaxBreakDuration from now, or zero if
	// unknown. If a break is already in progress, the command only changes its planned end.
	PauseSitting struct {
		Until time.Time `json:"until,omitzero"`
		// Sitting is the 1-based number of the sitting (session) that the command is for; 0 means the current sitting.
		// It prevents a command that was queued offline from applying to a later sitting. EndSitting and Close have an
		// equivalent field.
		Sitting int `json:"sitting,omitempty"`
	}
	// ResumeSitting ends the break.
	ResumeSitting struct{}
	// EndSitting ends the current sitting (session) and adjourns the meeting. If Undo is true, it instead cancels the
	// opening of the sitting, which is allowed only if nothing has started in it.
	EndSitting struct {
		Undo    bool `json:"undo,omitempty"`
		Sitting int  `json:"sitting,omitempty"`
	}
	// Close ends the meeting.
	Close struct {
		Sitting int `json:"sitting,omitempty"`
	}
	// PassChair changes who presides. The current chair, the new chair or a secretary may send this command.
	PassChair struct {
		To PersonID `json:"to"`
		// ExpectedChair is the person who presides according to the sender. If it is empty, the current chair is not
		// checked.
		ExpectedChair PersonID `json:"instead,omitempty"`
	}
	// SetItemState changes the state of an agenda item. When the command starts an item, the item that was running gets
	// the state in the Previous field: Done (the default) or Suspended. Postponing or withdrawing an item requires a
	// Reason.
	SetItemState struct {
		Item     ItemID    `json:"item"`
		To       ItemState `json:"to"`
		Previous ItemState `json:"previous,omitempty"`
		Reason   string    `json:"reason,omitempty"`
		// ExpectedState is the item's state as the sender saw it, and ExpectedCurrent is the item that the sender saw
		// running. The command is refused if they are out of date. If ExpectedState is empty, neither field is checked.
		ExpectedState   ItemState `json:"was,omitempty"`
		ExpectedCurrent ItemID    `json:"instead,omitempty"`
	}
	// RecallFollowers makes every device return to the page that the presenter shows.
	RecallFollowers struct {
		Item ItemID `json:"item"`
	}
)

// Presentation commands.
type (
	// GivePresenter assigns the presenter. The chair or the current presenter may pass the role to anyone in the
	// audience.
	GivePresenter struct {
		Item ItemID   `json:"item"`
		To   PersonID `json:"to"`
	}
	// RequestPresenter asks to become the presenter.
	RequestPresenter struct {
		Item ItemID `json:"item"`
	}
	// CancelPresenterRequest withdraws the actor's own request to present. The chair may decline anyone's.
	CancelPresenterRequest struct {
		Item   ItemID   `json:"item"`
		Person PersonID `json:"person"`
	}
	// ShowPage changes the presented page. Version 0 means the latest.
	ShowPage struct {
		Item ItemID `json:"item"`
		PageRef
	}
)

// Kind implements Command.
func (Create) Kind() string                 { return "meeting.create" }
func (Describe) Kind() string               { return "meeting.describe" }
func (SetParticipant) Kind() string         { return "participant.set" }
func (RemoveParticipant) Kind() string      { return "participant.remove" }
func (AddItem) Kind() string                { return "item.add" }
func (ChangeItem) Kind() string             { return "item.change" }
func (MoveItem) Kind() string               { return "item.move" }
func (RemoveItem) Kind() string             { return "item.remove" }
func (RestoreItem) Kind() string            { return "item.restore" }
func (SetAudience) Kind() string            { return "item.set_audience" }
func (AttachDocument) Kind() string         { return "document.attach" }
func (ReplaceDocument) Kind() string        { return "document.replace" }
func (RetitleDocument) Kind() string        { return "document.retitle" }
func (MoveDocument) Kind() string           { return "document.move" }
func (RemoveDocument) Kind() string         { return "document.remove" }
func (Publish) Kind() string                { return "meeting.publish" }
func (AllowActing) Kind() string            { return "acting.allow" }
func (OpenSitting) Kind() string            { return "sitting.open" }
func (PauseSitting) Kind() string           { return "sitting.pause" }
func (ResumeSitting) Kind() string          { return "sitting.resume" }
func (EndSitting) Kind() string             { return "sitting.end" }
func (Close) Kind() string                  { return "meeting.close" }
func (PassChair) Kind() string              { return "chair.pass" }
func (SetItemState) Kind() string           { return "item.set_state" }
func (RecallFollowers) Kind() string        { return "followers.recall" }
func (GivePresenter) Kind() string          { return "presenter.give" }
func (RequestPresenter) Kind() string       { return "presenter.ask" }
func (CancelPresenterRequest) Kind() string { return "presenter.drop" }
func (ShowPage) Kind() string               { return "page.show" }
