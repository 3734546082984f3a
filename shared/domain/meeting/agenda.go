package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// ItemKind is the purpose of an agenda item.
type ItemKind string

// The kinds of agenda item.
const (
	ItemReport  ItemKind = "report"
	ItemDiscuss ItemKind = "discuss"
	ItemDecide  ItemKind = "decide"
	ItemVote    ItemKind = "vote"
	ItemOther   ItemKind = "other"
	// ItemQuestions is the time for formal questions (chất vấn). It accepts them before it starts; see State.ItemForQuestion.
	ItemQuestions ItemKind = "questions"
)

// NeedsPreparation reports whether an item of this kind is expected to have a reporter and documents.
func (k ItemKind) NeedsPreparation() bool { return k != ItemOther && k != ItemQuestions }

// ItemDetails holds an item's title, responsible unit (department) and reporter. For a restricted item it appears only
// in the item's stream.
type ItemDetails struct {
	Title    string   `json:"title"`
	Unit     string   `json:"unit,omitempty"`
	Reporter PersonID `json:"reporter,omitempty"`
	// UnitID is the preparing unit, and Unit then has its name. It is empty for an agency outside the tree. A command may
	// give either the ID, or the name or path.
	UnitID org.UnitID `json:"unit_id,omitempty"`
}

// AgendaItem is the part of an item that all participants may see.
type AgendaItem struct {
	ID ItemID `json:"id"`
	// Number is the item's display number, such as "1" or "7a". It is assigned when the meeting is published. In a
	// draft it is empty, and the displayed number comes from the item's position in the agenda.
	Number string   `json:"number,omitempty"`
	Kind   ItemKind `json:"kind"`
	// Parent is the parent item, or empty for a top-level item.
	Parent ItemID `json:"parent,omitempty"`
	// Details is empty for a restricted item.
	Details    ItemDetails `json:"details,omitzero"`
	Minutes    int         `json:"minutes,omitempty"` // planned duration
	Restricted bool        `json:"restricted,omitempty"`
	// RestrictedAt is when an open item was last restricted. It is zero for one that was added so.
	RestrictedAt time.Time `json:"restricted_at,omitzero"`
	// Audience is a sorted list of people. For a restricted item, it lists the only people who may see the item. For an
	// unrestricted item, it lists the invited guests.
	Audience []PersonID `json:"audience,omitempty"`
	// Wider is true if this sub-item's audience may include people who cannot see its restricted parent.
	Wider bool `json:"wider,omitempty"`
	// Inherited is true for a sub-item that has its audience from its restricted parent, and so follows the parent's changes.
	Inherited bool      `json:"inherited,omitempty"`
	State     ItemState `json:"state"`
	// TimeSpent is the item's running time up to RunningSince, when its timer last started. While the timer is stopped,
	// TimeSpent is the total running time.
	TimeSpent    time.Duration `json:"time_spent,omitempty"`
	RunningSince time.Time     `json:"running_since,omitzero"`
	// TakenAt is when the item first began to run for longer than TimeToCorrectWrongAgendaItem, or zero.
	TakenAt time.Time `json:"taken_at,omitzero"`
	// DoneAt is when the item was last marked as done. WasEndedAutomatically is true if starting another item, or closing the meeting,
	// did that.
	DoneAt                time.Time `json:"done_at,omitzero"`
	WasEndedAutomatically bool      `json:"was_ended_automatically,omitempty"`
	// SuspendedAt is when the item was last suspended, or zero.
	SuspendedAt time.Time `json:"suspended_at,omitzero"`
	// AddedAt is when the item was added, if that was after publication.
	AddedAt time.Time `json:"added_at,omitzero"`
	// Guests records when the item's guests were called, arrived and left.
	Guests attendance.Register `json:"guests,omitempty"`
}

// Commands on agenda items. Only the meeting's secretaries may send them.
type (
	// AddItem adds an agenda item. The client chooses the item's ID, so a repeated command does not add a second item.
	// If Parent is set, the item is a sub-item. Only people who can see a restricted parent can see its sub-item,
	// unless Wider is set.
	AddItem struct {
		ID         ItemID      `json:"id"`
		Parent     ItemID      `json:"parent,omitempty"`
		Before     ItemID      `json:"before,omitempty"`
		Type       ItemKind    `json:"type"`
		Details    ItemDetails `json:"details"`
		Minutes    int         `json:"minutes,omitempty"`
		Restricted bool        `json:"restricted,omitempty"`
		Audience   []PersonID  `json:"audience,omitempty"`
		Wider      bool        `json:"wider,omitempty"`
	}
	// ChangeItem replaces an item's type, details and planned duration.
	ChangeItem struct {
		ID       ItemID      `json:"id"`
		Type     ItemKind    `json:"type"`
		Details  ItemDetails `json:"details"`
		Minutes  int         `json:"minutes,omitempty"`
		Replaces text.Digest `json:"replaces,omitempty"`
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
)

// Events of agenda items. ItemDetailsSet belongs to the item's stream, the others to the meeting stream.
type (
	// ItemAdded inserts a new or restored item into the agenda, before another item or at the end.
	ItemAdded struct {
		ID         ItemID      `json:"id"`
		Parent     ItemID      `json:"parent,omitempty"`
		Before     ItemID      `json:"before,omitempty"`
		Number     string      `json:"number,omitempty"`
		Type       ItemKind    `json:"type"`
		Details    ItemDetails `json:"details,omitzero"`
		Minutes    int         `json:"minutes,omitempty"`
		Restricted bool        `json:"restricted,omitempty"`
		Audience   []PersonID  `json:"audience,omitempty"`
		Wider      bool        `json:"wider,omitempty"`
		Inherited  bool        `json:"inherited,omitempty"`
	}
	// ItemChanged replaces the fields of an agenda item that all participants can see.
	ItemChanged struct {
		ID      ItemID      `json:"id"`
		Type    ItemKind    `json:"type"`
		Details ItemDetails `json:"details,omitzero"`
		Minutes int         `json:"minutes,omitempty"`
	}
	// AudienceSet sets who may see an agenda item. Details is a copy of the item's details that all participants can
	// read, so it is empty for a restricted item.
	AudienceSet struct {
		ID         ItemID      `json:"id"`
		Restricted bool        `json:"restricted,omitempty"`
		Audience   []PersonID  `json:"audience,omitempty"`
		Wider      bool        `json:"wider,omitempty"`
		Inherited  bool        `json:"inherited,omitempty"`
		Details    ItemDetails `json:"details,omitzero"`
	}
	// ItemDetailsSet sets the item's title, unit and reporter.
	ItemDetailsSet struct {
		Details ItemDetails `json:"details"`
	}
)

// Kind implements Command or Body.
func (AddItem) Kind() string        { return "item.add" }
func (ChangeItem) Kind() string     { return "item.change" }
func (SetAudience) Kind() string    { return "item.set_audience" }
func (ItemAdded) Kind() string      { return "item.added" }
func (ItemChanged) Kind() string    { return "item.changed" }
func (AudienceSet) Kind() string    { return "item.audience_set" }
func (ItemDetailsSet) Kind() string { return "item.details_set" }

var (
	_ = declare(command[AddItem]{
		decide:  (*decision).addItem,
		by:      (*decision).requireSecretary,
		evenIf:  closedUntilApproved,
		onShelf: (*decision).addFolder,
	})
	_ = declare(command[ChangeItem]{
		decide:  (*decision).changeItem,
		by:      (*decision).requireSecretary,
		evenIf:  closedUntilApproved,
		onShelf: (*decision).renameFolder,
	})
	_ = declare(command[SetAudience]{
		decide:  (*decision).setAudience,
		by:      (*decision).requireSecretary,
		onShelf: (*decision).setFolderAudience,
	})
)

// ItemDetails returns an agenda item's details. It reads them from the item's Content if that is loaded, and otherwise
// from the public agenda. The public agenda has no details for a restricted item, so the result may be empty.
func (s State) ItemDetails(id ItemID) ItemDetails {
	if c, ok := s.Contents[id]; ok && c.Details.Title != "" {
		return c.Details
	}
	return s.Items[id].Details
}

// checkRetriedItem returns nil if the command repeats the one that added the item.
func (d *decision) checkRetriedItem(c AddItem, old AgendaItem) error {
	details, err := d.normalizeItemDetails(c.ID, c.Type, c.Details, c.Minutes)
	if err != nil {
		return err
	}

	open := c.Restricted && !old.Restricted // a request to restrict must not succeed while the existing item is unrestricted
	if open || details != d.state.Contents[c.ID].Details || c.Type != old.Kind || c.Minutes != old.Minutes {
		return newRefusal(IDAlreadyUsed, "id")
	}

	return nil
}

func (d *decision) addItem(c AddItem) error {
	if !text.ValidID(string(c.ID)) {
		return newRefusal(Invalid, "id")
	}
	if old, ok := d.state.Items[c.ID]; ok {
		return d.checkRetriedItem(c, old)
	}
	if _, ok := d.state.Contents[c.ID]; ok {
		return newRefusal(IDAlreadyUsed, "id") // the ID of a removed item, whose stream still exists
	}
	if len(d.state.Items) >= MaxItems {
		return newRefusal(TooMany, "items")
	}
	if err := d.checkPlacement(c.Parent, c.ID, c.Before); err != nil {
		return err
	}

	details, err := d.normalizeItemDetails(c.ID, c.Type, c.Details, c.Minutes)
	if err != nil {
		return err
	}

	audience, err := d.normalizeAudience(c.Restricted, c.Audience, details.Reporter)
	if err != nil {
		return err
	}

	e := ItemAdded{
		ID:      c.ID,
		Parent:  c.Parent,
		Before:  c.Before,
		Type:    c.Type,
		Minutes: c.Minutes,
		Wider:   c.Wider && c.Parent != "",
	}
	if e.Restricted, e.Audience, err = d.limitAudienceToParent(c.Parent, c.Wider, c.Restricted, audience); err != nil {
		return err
	}

	parent := d.state.Items[c.Parent]
	e.Inherited = parent.Restricted && !e.Wider && slices.Equal(e.Audience, parent.Audience)
	if !e.Restricted {
		e.Details = details
	}

	if d.state.Phase != Draft {
		e.Number = d.numberForInsertedItem(c.Parent, c.Before)
		if e.Number == "" {
			return newRefusal(TooMany, "items at one number")
		}
	}

	d.emit("", e)
	d.emit(c.ID, ItemDetailsSet{details})
	return nil
}

func (d *decision) normalizeItemDetails(id ItemID, kind ItemKind, b ItemDetails, minutes int) (ItemDetails, error) {
	var err error
	if b.Title, err = cleanLine("title", b.Title, 1, MaxTitle); err != nil {
		return b, err
	}
	if b.Unit, err = cleanLine("unit", b.Unit, 0, roster.MaxUnit); err != nil {
		return b, err
	}
	if b, err = d.withPreparingUnit(b, d.state.ItemDetails(id)); err != nil {
		return b, err
	}
	if _, ok := d.state.People[b.Reporter]; b.Reporter != "" && !ok {
		return b, newRefusal(NotFound, "reporter")
	}
	if d.state.People[b.Reporter].Lapsed.HasLeft && b.Reporter != d.state.ItemDetails(id).Reporter {
		return b, newRefusal(OutOfOffice, "reporter")
	}

	if !slices.Contains([]ItemKind{ItemReport, ItemDiscuss, ItemDecide, ItemVote, ItemQuestions, ItemOther}, kind) {
		return b, newRefusal(Invalid, "type")
	}
	if minutes < 0 || minutes > MaxMinutes {
		return b, newRefusal(Invalid, "minutes")
	}

	return b, nil
}

// normalizeAudience checks that everyone in an item's audience is a participant, and returns the audience sorted. It
// adds two people if needed: the item's reporter, if still a participant, and the actor who restricts the item.
func (d *decision) normalizeAudience(restricted bool, who []PersonID, reporter PersonID) ([]PersonID, error) {
	if len(who) > MaxParticipants {
		return nil, newRefusal(TooMany, "audience")
	}

	for _, id := range who {
		_, ok := d.state.People[id]
		if d.state.Purpose == ForLibrary { // the shared shelf has no participants
			ok = text.ValidID(string(id))
		}
		if !ok {
			return nil, newRefusal(NotFound, "audience")
		}
	}

	who = slices.Clone(who)
	if restricted {
		who = append(who, d.actor.Person)
	}
	if p, ok := d.state.People[reporter]; ok && (restricted || p.HasRole(Guest)) {
		who = append(who, reporter)
	}

	return sortedPeople(who), nil
}

// findItemVisibleToActor returns the item, or NotFound if the actor may not see it.
func (d *decision) findItemVisibleToActor(id ItemID) (AgendaItem, error) {
	if !d.state.MaySeeItem(d.actor.Person, id) {
		return AgendaItem{}, newRefusal(NotFound, "item")
	}
	return d.state.Items[id], nil
}

func (d *decision) changeItem(c ChangeItem) error {
	item, err := d.findItemVisibleToActor(c.ID)
	if err != nil {
		return err
	}

	details, err := d.normalizeItemDetails(c.ID, c.Type, c.Details, c.Minutes)
	if err != nil {
		return err
	}
	if d.state.ItemDetails(c.ID) == details && item.Kind == c.Type && item.Minutes == c.Minutes {
		return nil
	}
	if d.state.areMinutesApproved(c.ID) {
		return newRefusal(MinutesApproved, "minutes")
	}

	if r := details.Reporter; r != "" && r != d.state.ItemDetails(c.ID).Reporter && item.Restricted {
		if d.state.Phase == Closed && !slices.Contains(item.Audience, r) { // the audience is final
			return newRefusal(NotFound, "reporter")
		}
		if _, _, err := d.limitAudienceToParent(item.Parent, item.Wider, true, []PersonID{r}); err != nil {
			return err
		}
	}

	e := ItemChanged{ID: c.ID, Type: c.Type, Minutes: c.Minutes}
	if !item.Restricted {
		e.Details = details
	}

	d.emit("", e)
	d.emit(c.ID, ItemDetailsSet{details})

	// If the reporter cannot see the item, add the reporter to the item's audience.
	reporter := details.Reporter
	mustBeInAudience := item.Restricted || d.state.People[reporter].HasRole(Guest)
	if reporter != "" && mustBeInAudience && !slices.Contains(item.Audience, reporter) {
		audience := sortedPeople(append(slices.Clone(item.Audience), reporter))
		return d.emitAudience(AudienceSet{
			ID:         c.ID,
			Restricted: item.Restricted,
			Audience:   audience,
			Wider:      item.Wider,
			Details:    e.Details,
		})
	}

	return nil
}

func (d *decision) setAudience(c SetAudience) error {
	item, err := d.findItemVisibleToActor(c.ID)
	if err != nil {
		return err
	}

	details := d.state.ItemDetails(c.ID)
	audience, err := d.normalizeAudience(c.Restricted, c.Audience, details.Reporter)
	if err != nil {
		return err
	}

	wider := c.Wider && item.Parent != ""
	restricted, audience, err := d.limitAudienceToParent(item.Parent, wider, c.Restricted, audience)
	if err != nil {
		return err
	}
	if item.Restricted == restricted && item.Wider == wider && slices.Equal(item.Audience, audience) {
		return nil
	}

	e := AudienceSet{ID: c.ID, Restricted: restricted, Audience: audience, Wider: wider}
	if !restricted {
		e.Details = details
	}

	return d.emitAudience(e)
}

// emitAudience records an item's audience and, if the item is restricted, applies it to the sub-items.
func (d *decision) emitAudience(e AudienceSet) error {
	d.emit("", e)
	if !e.Restricted {
		return nil
	}

	for _, id := range d.state.SubItems(e.ID) {
		sub := d.state.Items[id]
		sub.Restricted = sub.Restricted && !sub.Inherited // makes narrowAudience copy the parent's new audience
		if err := d.narrowAudience(sub, e.Audience); err != nil {
			return err
		}
	}

	return nil
}

// moveBefore returns a copy of list in which id is placed directly in front of the element given as before. If that
// argument is empty, id is placed at the end.
func moveBefore[T comparable](list []T, id, before T) []T {
	var none T
	out := make([]T, 0, len(list)+1)
	for _, x := range list {
		if x == before && before != none {
			out = append(out, id)
		}
		if x != id {
			out = append(out, x)
		}
	}

	if before == none || !slices.Contains(list, before) {
		out = append(out, id)
	}

	return out
}

var _ = declareEvents(StreamMeeting, State.applyAgenda,
	ItemAdded{},
	ItemChanged{},
	ItemMoved{},
	ItemRemoved{},
	AudienceSet{},
	ItemStateSet{},
	QuestionsEnabled{},
)

func (s State) applyAgenda(e Event) State {
	switch b := e.Body.(type) {
	case ItemAdded:
		return s.applyItemAdded(b, e.At)
	case ItemChanged:
		if i, ok := s.Items[b.ID]; ok {
			i.Kind = b.Type
			i.Details = b.Details
			i.Minutes = b.Minutes
			return s.withItem(i)
		}
	case ItemMoved:
		return s.applyItemMoved(b)
	case ItemRemoved:
		return s.applyItemRemoved(b)
	case AudienceSet:
		if i, ok := s.Items[b.ID]; ok {
			if b.Restricted && !i.Restricted {
				i.RestrictedAt = e.At
			}
			i.Restricted = b.Restricted
			i.Audience = b.Audience
			i.Details = b.Details
			i.Wider = b.Wider && i.Parent != ""
			i.Inherited = b.Inherited
			return s.withItem(i)
		}
	case ItemStateSet:
		return s.applyItemState(b, e.At)
	case QuestionsEnabled:
		return s.withQuestionsEnabled(b.On)
	}

	return s
}

func (s State) applyItemAdded(b ItemAdded, at time.Time) State {
	if _, ok := s.Items[b.ID]; ok {
		return s
	}

	item := AgendaItem{
		ID:         b.ID,
		Number:     b.Number,
		Kind:       b.Type,
		Details:    b.Details,
		Minutes:    b.Minutes,
		Restricted: b.Restricted,
		Audience:   b.Audience,
		State:      Waiting,
	}
	if s.Exists() && s.Phase != Draft {
		item.AddedAt = at
	}

	if s.canBeParent(b.Parent, b.ID) {
		item.Parent = b.Parent
		item.Wider = b.Wider
		item.Inherited = b.Inherited
	}

	s = s.withItem(item)
	s.Agenda = s.agendaWithItemPlaced(b.ID, item.Parent, b.Before)

	s.RemovedItems = slices.DeleteFunc(slices.Clone(s.RemovedItems), func(x AgendaItem) bool { return x.ID == b.ID })
	if len(s.RemovedItems) == 0 {
		s.RemovedItems = nil
	}

	return s
}

func (s State) withItem(i AgendaItem) State {
	s.Items = withEntry(s.Items, i.ID, i)
	return s
}

var _ = declareEvents(StreamItem, inItem(Content.applyItemTexts), ItemDetailsSet{}, ItemReasonSet{})

func (c Content) applyItemTexts(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case ItemDetailsSet:
		c.Details = b.Details
	case ItemReasonSet:
		c.Reason = b.Reason
	}
	return c, true
}
