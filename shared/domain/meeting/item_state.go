package meeting

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/text"
)

// ItemState is the state of an agenda item.
type ItemState string

// The states of an agenda item.
const (
	Waiting   ItemState = "waiting"
	Running   ItemState = "running"
	Suspended ItemState = "suspended"
	Done      ItemState = "done"
	Postponed ItemState = "postponed" // moved to a later meeting; requires a reason
	Withdrawn ItemState = "withdrawn" // removed from the agenda, with a reason
)

func (i ItemState) hasEnded() bool {
	return i == Done || i == Postponed || i == Withdrawn
}

// Commands on the state of an item. The presiding chair, or a secretary acting for the chair, may send them.
type (
	// SetItemState changes the state of an agenda item. When the command starts an item, the item that was running gets
	// the state in the Previous field: Done or Suspended. The default is Done, unless a vote's question is displayed.
	// Postponing or withdrawing an item requires a Reason.
	SetItemState struct {
		Item     ItemID    `json:"item"`
		To       ItemState `json:"to"`
		Previous ItemState `json:"previous,omitempty"`
		Reason   string    `json:"reason,omitempty"`
		// ExpectedState is the item's state as the sender saw it, and ExpectedCurrent is the item that the sender saw
		// running. The command is refused if they are out of date. If ExpectedState is empty, neither field is checked.
		ExpectedState   ItemState `json:"expected_state,omitempty"`
		ExpectedCurrent ItemID    `json:"expected_current,omitempty"`
	}
)

// Events in the meeting stream.
type (
	// ItemStateSet changes an item's state. At most one item is running at a time.
	ItemStateSet struct {
		ID    ItemID    `json:"id"`
		State ItemState `json:"state"`
	}
)

// Events of an item's stream.
type (
	// ItemReasonSet records why an item was postponed or withdrawn.
	ItemReasonSet struct {
		Reason string `json:"reason"`
	}
)

// Kind implements Command or Body.
func (SetItemState) Kind() string  { return "item.set_state" }
func (ItemStateSet) Kind() string  { return "item.state_set" }
func (ItemReasonSet) Kind() string { return "item.reason_set" }

var _ = declare(command[SetItemState]{decide: (*decision).setItemState, by: (*decision).requireChair})

// ElapsedTime returns how long the item has run up to now.
func (i AgendaItem) ElapsedTime(now time.Time) time.Duration {
	if i.RunningSince.IsZero() || now.Before(i.RunningSince) {
		return i.TimeSpent
	}
	return i.TimeSpent + now.Sub(i.RunningSince)
}

func (d *decision) setItemState(c SetItemState) error {
	if !text.ValidID(string(c.Item)) {
		return newRefusal(Invalid, "item")
	}

	// Visibility is not checked here: the chair may change the state of any item, even one they may not read.
	item, ok := d.state.Items[c.Item]
	if !ok {
		return newRefusal(NotFound, "item")
	}
	if item.State == c.To {
		return nil
	}
	if d.isItemCommandStale(c, item) {
		return newRefusal(BadState, "the meeting has moved on")
	}

	switch c.To {
	case Running:
		return d.startItem(c)
	case Suspended, Done:
		if item.State != Running && (c.To != Done || item.State != Suspended) {
			return newRefusal(BadState, string(item.State))
		}
		if err := d.checkVotesFinished(c.Item, false); err != nil {
			return err
		}
	case Postponed, Withdrawn:
		return d.postponeOrWithdraw(c, item)
	case Waiting:
		if item.State != Postponed && item.State != Withdrawn {
			return newRefusal(BadState, string(item.State))
		}
	default:
		return newRefusal(Invalid, "to")
	}

	d.emit("", ItemStateSet{c.Item, c.To})
	switch c.To {
	case Done:
		d.finishParentItem(c.Item, "")
	case Waiting:
		for _, id := range d.state.SubItems(c.Item) {
			if d.state.Items[id].State == item.State {
				d.emit("", ItemStateSet{id, Waiting})
			}
		}
	}

	return nil
}

// isItemCommandStale reports whether the command was based on a state that has since changed.
func (d *decision) isItemCommandStale(c SetItemState, item AgendaItem) bool {
	another := c.To == Running && d.state.Current != "" && d.state.Current != c.ExpectedCurrent
	return c.ExpectedState != "" && (c.ExpectedState != item.State || another)
}

func (d *decision) postponeOrWithdraw(c SetItemState, item AgendaItem) error {
	if d.state.Phase == Draft {
		return newRefusal(BadState, string(Draft))
	}
	if item.State == Done {
		return newRefusal(BadState, string(Done))
	}

	reason, ok := text.CleanParagraphs(c.Reason, 0, MaxReason)
	if !ok {
		return newRefusal(Invalid, "reason")
	}
	if reason == "" {
		return newRefusal(NeedsReason, "reason")
	}

	return d.postponeOrWithdrawWithSubItems(c, reason)
}

// postponeOrWithdrawWithSubItems postpones or withdraws an item together with its unfinished sub-items.
func (d *decision) postponeOrWithdrawWithSubItems(c SetItemState, reason string) error {
	all := []ItemID{c.Item}
	for _, id := range d.state.SubItems(c.Item) {
		if !d.state.Items[id].State.hasEnded() {
			all = append(all, id)
		}
	}

	for _, id := range all {
		if err := cmp.Or(d.checkVotesFinished(id, false), d.checkVotesFinished(id, true)); err != nil {
			return err
		}
	}

	for _, id := range all {
		d.emit("", ItemStateSet{id, c.To})
		d.emit(id, ItemReasonSet{reason})
		d.cancelPreparedVotes(id, reason)
	}

	return nil
}

// startItem starts or restarts an agenda item and ends the item that was running. If the started item has no presenter,
// it gets one (see initialPresenter). The first page of the item's first document is shown.
func (d *decision) startItem(c SetItemState) error {
	if d.state.Phase != Open {
		return newRefusal(BadState, string(d.state.Phase))
	}

	if cur := d.state.Current; cur != "" {
		if err := d.checkVotesFinished(cur, false); err != nil {
			return err
		}

		previous := c.Previous
		if previous == "" && d.state.Items[c.Item].Parent == cur {
			previous = Suspended // the parent continues through its sub-items
		}
		if previous == "" && slices.ContainsFunc(d.state.Contents[cur].Votes, func(v Voting) bool { return v.State == QuestionDisplayed }) {
			previous = Suspended // the item will be resumed, for example after the tellers have counted
		}

		switch previous {
		case "", Done:
			d.emit("", ItemStateSet{cur, Done})
			d.finishParentItem(cur, c.Item)
		case Suspended:
			d.emit("", ItemStateSet{cur, Suspended})
		default:
			return newRefusal(Invalid, "previous")
		}
	}

	if p := d.state.Items[c.Item].Parent; d.state.Items[p].State == Waiting && d.state.IsBareHeading(p) {
		d.emit("", ItemStateSet{p, Suspended}) // so that it ends with its last sub-item
	}

	d.emit("", ItemStateSet{c.Item, Running})
	content, known := d.state.Contents[c.Item]
	if !d.state.MaySeeItem(content.Presenter, c.Item) ||
		d.state.IsProjector(content.Presenter) ||
		d.state.isPresenterFormerChair(content) ||
		d.state.IsAway(content.Presenter) {
		if who := d.state.initialPresenter(c.Item); who != "" {
			d.emit(c.Item, PresenterSet{who})
		}
	}

	if known && content.Shown.Page == 0 && len(content.Documents) > 0 {
		first := content.Documents[0]
		d.emit(c.Item, PageShown{PageRef{Document: first.ID, Version: first.LatestVersion().Number, Page: 1}})
	} else {
		d.presentLatestVersion(c.Item, content.Shown.Document)
	}

	return nil
}

// IsBareHeading reports whether an item only groups its sub-items: it has no reporter, document, vote or conclusion. The
// meeting need not start such an item.
func (s State) IsBareHeading(id ItemID) bool {
	return s.ItemDetails(id).Reporter == "" && len(s.Contents[id].Documents) == 0 && s.isHeading(id)
}

// finishParentItem marks a suspended parent item as done when its last sub-item ends and the meeting continues with
// another item.
func (d *decision) finishParentItem(current, next ItemID) {
	p := d.state.Items[current].Parent
	staysInParent := next != "" && (next == p || d.state.Items[next].Parent == p)
	if p == "" || staysInParent || d.state.Items[p].State != Suspended {
		return
	}

	for _, id := range d.state.SubItems(p) {
		if id != current && !d.state.Items[id].State.hasEnded() {
			return
		}
	}

	d.emit("", ItemStateSet{p, Done})
}

func (d *decision) suspendRunningItem() {
	if d.state.Current != "" {
		d.emit("", ItemStateSet{d.state.Current, Suspended})
	}
}

func (s State) applyItemState(b ItemStateSet, at time.Time) State {
	i, ok := s.Items[b.ID]
	if !ok {
		return s
	}

	switch {
	case b.State == Suspended:
		i.SuspendedAt = at
	case b.State == Done:
		i.DoneAt = at
		i.WasEndedAutomatically = false
	case b.State == Waiting && i.State != Postponed && i.State != Withdrawn: // it was opened by mistake
		i.TimeSpent = 0
		i.RunningSince = time.Time{}
		i.TakenAt = time.Time{}
	}

	i.State = b.State
	s = s.withItem(i)
	if b.State == Running {
		s = s.withItemsEndedAutomatically(at)
		s.Current = b.ID
		return s.setItemTimer(b.ID, at, s.Phase == Open)
	}

	if s.Current == b.ID {
		s.Current = ""
	}

	return s.setItemTimer(b.ID, at, false)
}

// withItemsEndedAutomatically marks the items that were done at the given time. The log has no flag for an automatic end, but the
// events of one command have the same time.
func (s State) withItemsEndedAutomatically(at time.Time) State {
	for _, i := range s.Items {
		if i.State == Done && i.DoneAt.Equal(at) {
			i.WasEndedAutomatically = true
			s = s.withItem(i)
		}
	}
	return s
}

// setItemTimer starts or stops an item's timer.
func (s State) setItemTimer(id ItemID, at time.Time, running bool) State {
	i, ok := s.Items[id]
	if !ok || running == !i.RunningSince.IsZero() {
		return s
	}

	if running {
		i.RunningSince = at
	} else {
		if i.TakenAt.IsZero() && at.Sub(i.RunningSince) >= TimeToCorrectWrongAgendaItem {
			i.TakenAt = i.RunningSince
		}
		i.TimeSpent = i.ElapsedTime(at)
		i.RunningSince = time.Time{}
	}

	return s.withItem(i)
}
