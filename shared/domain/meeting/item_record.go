package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/secretariat"
)

// This file implements rule [C54] of the specification: which items a meeting has considered, and in which order.

// Commands with which a secretary states what happened to the items, whatever the chair has tapped. They are accepted from the
// first sitting until the minutes are approved.
type (
	// RecordItem sets the state of an item. Running needs a sitting in progress, and acts as SetItemState does. Waiting says that the
	// item was not taken, and is refused with HasProceedings if anything is recorded in it. Postponed and Withdrawn need a Reason.
	RecordItem struct {
		Entered
		Item   ItemID    `json:"item"`
		State  ItemState `json:"state"`
		Reason string    `json:"reason,omitempty"`
	}
	// OrderItems states the order in which items were taken.
	OrderItems struct {
		Entered
		Order []ItemID `json:"order"`
	}
)

// ItemsOrdered replaces State.RecordedOrder. It belongs to the meeting stream.
type ItemsOrdered struct {
	Order []ItemID `json:"order"`
}

// Kind implements Command or Body.
func (RecordItem) Kind() string   { return "item.record" }
func (OrderItems) Kind() string   { return "items.order" }
func (ItemsOrdered) Kind() string { return "items.ordered" }

var (
	_ = declare(command[RecordItem]{decide: (*decision).recordItem, by: (*decision).requireRecorder, evenIf: closedUntilApproved})
	_ = declare(command[OrderItems]{decide: (*decision).orderItems, by: (*decision).requireRecorder, evenIf: closedUntilApproved})
	_ = declareEvent(StreamMeeting, State.applyItemsOrdered)
)

func (s State) applyItemsOrdered(b ItemsOrdered, _ Event) State {
	s.RecordedOrder = b.Order
	return s
}

// requireRecorder admits the secretaries of a meeting that has had a sitting.
func (d *decision) requireRecorder(c Command) error {
	if err := d.requireSecretary(c); err != nil || len(d.state.Sittings) > 0 {
		return err
	}
	return newRefusal(BadState, string(d.state.Phase))
}

func (d *decision) recordItem(c RecordItem) error {
	item, err := d.findItemVisibleToActor(c.Item)
	switch {
	case err != nil:
		return err
	case item.State == c.State && (c.State != Done || !item.WasEndedAutomatically):
		return nil
	case d.state.areMinutesApproved(c.Item):
		return newRefusal(MinutesApproved, "minutes")
	}

	switch c.State {
	case Running:
		return d.startItem(SetItemState{Item: c.Item})
	case Postponed, Withdrawn:
		item.State = Suspended // also an item that was marked as done
		return d.postponeOrWithdraw(SetItemState{Item: c.Item, To: c.State, Reason: c.Reason}, item)
	case Waiting:
		if item.State != Postponed && item.State != Withdrawn && d.state.HasProceedings(c.Item) {
			return newRefusal(HasProceedings, "item")
		}
	case Done, Suspended:
	default:
		return newRefusal(Invalid, "state")
	}

	if err := d.checkVotesFinished(c.Item, false); err != nil {
		return err
	}

	d.emit("", ItemStateSet{c.Item, c.State})
	if c.State == Done {
		d.finishParentItem(c.Item, "")
	}
	return nil
}

func (d *decision) orderItems(c OrderItems) error {
	if len(c.Order) > MaxItems {
		return newRefusal(TooMany, "order")
	}

	for i, id := range c.Order {
		if _, exists := d.state.Items[id]; !exists || slices.Contains(c.Order[:i], id) {
			return newRefusal(Invalid, "order")
		}
	}

	if !slices.Equal(c.Order, d.state.RecordedOrder) {
		d.emit("", ItemsOrdered{c.Order})
	}
	return nil
}

// Outcome is the progress that the meeting has made on an item.
type Outcome int

// Values of Outcome.
const (
	NotOpened  Outcome = iota // never taken, or opened only by mistake
	Unfinished                // taken, and still running or suspended
	Finished
	WasPostponed
	WasWithdrawn
)

// HasProceedings reports whether the loaded streams have a note, a speech, a question, a vote in the room or a conclusion on an item.
func (s State) HasProceedings(id ItemID) bool {
	return s.Contents[id].HasConclusion() || s.hasDebate(id)
}

func (s State) hasDebate(id ItemID) bool {
	content := s.Contents[id]
	wasPut := func(q floor.Question) bool {
		hasItemRun := s.Items[id].TimeSpent > 0 || s.Current == id
		wasNotCalled := q.State == floor.Asked || q.State == floor.Moved
		wasSentInAdvance := wasNotCalled && (!hasItemRun || q.AskedEarlier || s.IsForQuestions(id))
		return q.State != floor.Withdrawn && !wasSentInAdvance
	}

	return slices.ContainsFunc(s.Secretariat[id].Notes, func(n secretariat.Note) bool { return !n.IsBlank() }) ||
		slices.ContainsFunc(content.Votes, func(v Voting) bool { return s.SittingOfVote(v) > 0 }) ||
		slices.ContainsFunc(content.Floor.Questions, wasPut) ||
		len(s.ProposedSpeeches(id)) > 0
}

// wasTreated reports whether the item itself was debated, or ran for longer than it takes to correct a wrong tap.
func (s State) wasTreated(id ItemID) bool {
	return len(s.Sittings) > 0 && (s.Items[id].TimeSpent >= TimeToCorrectWrongAgendaItem || s.hasDebate(id))
}

// WasConsidered reports whether the meeting has taken an item or one of its sub-items, even if it then postponed or withdrew it.
func (s State) WasConsidered(id ItemID) bool {
	switch s.ItemOutcome(id) {
	case NotOpened:
		return false
	case WasPostponed, WasWithdrawn:
		return s.wasTreated(id) || s.Contents[id].HasConclusion() || slices.ContainsFunc(s.SubItems(id), s.WasConsidered)
	default:
		return true
	}
}

// ItemOutcome returns the outcome of an item. It is complete only if the item's stream and its secretaries' stream are loaded.
func (s State) ItemOutcome(id ItemID) Outcome {
	item := s.Items[id]
	hasConclusion := s.Contents[id].HasConclusion()
	switch item.State {
	case Postponed:
		return WasPostponed
	case Withdrawn:
		return WasWithdrawn
	case Done:
		if !s.wasOpenedByMistake(id) {
			return Finished
		}
	case Running:
		return Unfinished
	case Waiting, Suspended:
	}

	out := s.outcomeOfSubItems(id)
	wasNeverOpened := item.State == Waiting && item.TimeSpent == 0
	wasSuspendedByHand := item.State == Suspended && item.TimeSpent == 0 && len(s.SubItems(id)) == 0
	switch {
	case hasConclusion && (s.Phase == Closed || (out == NotOpened && item.TimeSpent < TimeToCorrectWrongAgendaItem)):
		return Finished // whether or not the chair has opened or finished it
	case out == NotOpened && wasNeverOpened && s.wasTreated(id):
		return Finished
	case out == NotOpened && (s.wasTreated(id) || wasSuspendedByHand):
		return Unfinished
	}

	return out
}

// wasOpenedByMistake reports whether an item that is done was only passed on the way to another one.
func (s State) wasOpenedByMistake(id ItemID) bool {
	item := s.Items[id]
	isFormality := item.Kind == ItemOther // such as the opening words, which may take less than a minute
	return item.WasEndedAutomatically && !isFormality && !s.Contents[id].HasConclusion() && !s.wasTreated(id)
}

// outcomeOfSubItems returns NotOpened if the item has no sub-items.
func (s State) outcomeOfSubItems(id ItemID) Outcome {
	var isOpened, isPending bool
	for _, sub := range s.SubItems(id) {
		outcome := s.ItemOutcome(sub)
		isOpened = isOpened || s.WasConsidered(sub)
		isPending = isPending || outcome == NotOpened || outcome == Unfinished
	}

	switch {
	case !isOpened:
		return NotOpened
	case isPending:
		return Unfinished
	}

	return Finished
}

// ItemTakenAt returns the earliest known time at which the meeting dealt with an item or its sub-items, or zero. A conclusion does
// not count, because it may be written at any time.
func (s State) ItemTakenAt(id ItemID) (first time.Time) {
	add := func(t time.Time) {
		isInSitting := slices.ContainsFunc(s.Sittings, func(x Sitting) bool { return x.includes(t) })
		if isInSitting && (first.IsZero() || t.Before(first)) {
			first = t
		}
	}

	add(cmp.Or(s.Items[id].TakenAt, s.Items[id].RunningSince))
	if item := s.Items[id]; item.TimeSpent > 0 && s.WasConsidered(id) { // also after a short run
		add(laterOf(item.DoneAt, item.SuspendedAt))
	}

	for _, n := range s.Secretariat[id].Notes {
		if !n.IsTimeUnknown && !n.IsBlank() {
			add(n.At)
		}
	}
	for _, speech := range s.ProposedSpeeches(id) {
		add(speech.From)
	}
	for _, v := range s.Contents[id].Votes {
		if !v.Plan.InAdvance && !v.IsTimeUnknown {
			add(v.Opened)
		}
	}
	for _, sub := range s.SubItems(id) {
		add(s.ItemTakenAt(sub))
	}

	return first
}

// ItemsInOrderTaken returns all items, with sub-items after their parent. Among siblings, those that were considered come first: in
// RecordedOrder as far as it has them, and then by ItemTakenAt. One without a time follows the item before it on the agenda. The
// others keep the order of the agenda.
func (s State) ItemsInOrderTaken() (out []ItemID) {
	topLevel := slices.DeleteFunc(slices.Clone(s.Agenda), func(id ItemID) bool { return s.Items[id].Parent != "" })
	for _, id := range s.inOrderTaken(topLevel) {
		out = append(out, id)
		out = append(out, s.inOrderTaken(s.SubItems(id))...)
	}
	return out
}

func (s State) inOrderTaken(siblings []ItemID) []ItemID {
	var taken, others []ItemID
	var previous time.Time
	takenAt := map[ItemID]time.Time{}
	for _, id := range siblings {
		if !s.WasConsidered(id) {
			others = append(others, id)
			continue
		}

		previous = cmp.Or(s.ItemTakenAt(id), previous)
		takenAt[id] = previous
		taken = append(taken, id)
	}

	rank := func(id ItemID) int {
		if at := slices.Index(s.RecordedOrder, id); at >= 0 {
			return at
		}
		return len(s.RecordedOrder)
	}
	slices.SortStableFunc(taken, func(a, b ItemID) int { return cmp.Or(rank(a)-rank(b), takenAt[a].Compare(takenAt[b])) })

	return append(taken, others...)
}

// NumbersInOrderTaken returns the numbers that documents give the items, such as "2" and "2.1". Before the first sitting, they are
// those of the agenda.
func (s State) NumbersInOrderTaken() map[ItemID]string {
	if len(s.Sittings) == 0 {
		return s.ItemNumbers()
	}

	out := map[ItemID]string{}
	count := map[ItemID]int{}
	for _, id := range s.ItemsInOrderTaken() {
		parent := s.Items[id].Parent
		count[parent]++
		out[id] = strconv.Itoa(count[parent])
		if parent != "" {
			out[id] = out[parent] + "." + out[id]
		}
	}

	return out
}
