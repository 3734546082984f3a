package meeting

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/text"
)

// decideSittingCommand validates a command that controls a sitting (one session of the meeting), and emits the
// resulting events.
func (d *decision) decideSittingCommand(c Command) error {
	if c, ok := c.(PassChair); ok {
		return d.passChair(c)
	}
	if c, ok := c.(OpenSitting); ok {
		return d.openSitting(c)
	}
	if err := d.requireChair(c); err != nil {
		return err
	}
	switch c := c.(type) {
	case PauseSitting:
		if d.isDifferentSittingNumber(c.Sitting) {
			return nil
		}
		return d.pauseSitting(c)
	case ResumeSitting:
		return d.changePhase(Paused, Open, SittingResumed{})
	case EndSitting:
		return d.endSitting(c)
	case Close:
		if d.isDifferentSittingNumber(c.Sitting) {
			return newRefusal(BadState, "another sitting is under way")
		}
		return d.closeMeeting()
	case SetItemState:
		return d.setItemState(c)
	case SetProjectorView:
		return d.setProjectorView(c)
	case SetSpeakerClock:
		if d.state.ShowSpeakerClock != c.On {
			d.emit("", SpeakerClockSet(c))
		}
		return nil
	}
	return newRefusal(UnknownKind, c.Kind())
}

// requireChair checks that the actor may send the chair's commands. If the actor is acting on behalf of the chair, it
// stores the chair's ID in d.onBehalfOf.
func (d *decision) requireChair(c Command) error {
	onBehalf, ok := d.state.mayActAsChair(d.actor.Person)
	if !ok {
		return newRefusal(NotAllowed, c.Kind())
	}
	d.onBehalfOf = onBehalf
	return nil
}

func (d *decision) changePhase(from, to Phase, b Body) error {
	switch d.state.Phase {
	case to:
		return nil
	case from:
		d.emit("", b)
		return nil
	}
	return newRefusal(BadState, string(d.state.Phase))
}

// openSitting starts a sitting. Anyone with the Chair role, or a secretary acting for the chair, may do so.
func (d *decision) openSitting(c OpenSitting) error {
	me := d.state.People[d.actor.Person]
	instructed, acting := d.state.mayActAsChair(d.actor.Person)
	if !me.HasRole(Chair) && !acting {
		return newRefusal(NotAllowed, c.Kind())
	}
	if d.state.isSittingInProgress() {
		return nil
	}
	if d.state.Phase == Draft {
		return newRefusal(BadState, string(Draft))
	}
	to := c.Presiding
	if to == "" && me.HasRole(Chair) {
		to = d.actor.Person
	}
	if to == "" && d.state.People[d.state.Presiding].HasRole(Chair) {
		to = d.state.Presiding
	}
	if to == "" {
		to = d.state.defaultChair()
	}
	if to == "" || !d.state.People[to].HasRole(Chair) {
		return newRefusal(NoChair, "presiding")
	}
	if to != d.actor.Person && (instructed != "" || acting && len(d.state.Sittings) == 0 && !slices.Contains(d.state.ActingWithoutConsent, d.actor.Person)) {
		d.onBehalfOf = to
	}
	e := SittingStarted{Presiding: to, Rule: c.Rule}
	if c.Rule.Set != "" {
		e.Quorum = d.state.QuorumOf(d.state.recentAttendance(d.now).WithEntry(attendance.PresenceChange{As: attendance.Present}, to), c.Rule)
	}
	d.emit("", e)
	return nil
}

// isDifferentSittingNumber reports whether the given sitting number refers to a sitting other than the latest one.
func (d *decision) isDifferentSittingNumber(sitting int) bool {
	return sitting != 0 && sitting != len(d.state.Sittings)
}

func (d *decision) endSitting(c EndSitting) error {
	switch {
	case d.state.Phase == Adjourned, d.state.Phase == Published && c.Undo, d.isDifferentSittingNumber(c.Sitting):
		return nil
	case !d.state.isSittingInProgress():
		return newRefusal(BadState, string(d.state.Phase))
	case c.Undo && !d.state.canUndoSittingOpening(d.now):
		return newRefusal(BadState, "the sitting has begun")
	}
	if err := d.checkVotesFinished(d.state.Current, false); err != nil {
		return err
	}
	d.suspendRunningItem()
	d.emit("", SittingEnded{c.Undo})
	return nil
}

func (d *decision) closeMeeting() error {
	if d.state.Phase == Draft || d.state.Phase == Published {
		return newRefusal(BadState, string(d.state.Phase))
	}
	for _, id := range d.state.Agenda {
		if err := cmp.Or(d.checkVotesFinished(id, false), d.checkVotesFinished(id, true)); err != nil {
			return err
		}
	}
	if d.state.Current != "" {
		d.emit("", ItemStateSet{d.state.Current, Done})
		d.finishParentItem(d.state.Current, "")
	}
	d.emit("", MeetingClosed{})
	return nil
}

func (d *decision) suspendRunningItem() {
	if d.state.Current != "" {
		d.emit("", ItemStateSet{d.state.Current, Suspended})
	}
}

// passChair changes who presides. The current chair, the new chair or a secretary may do so. The change is recorded on
// the chair's behalf only if the actor is authorized to act for the chair.
func (d *decision) passChair(c PassChair) error {
	me := d.state.People[d.actor.Person]
	onBehalf, chairs := d.state.mayActAsChair(d.actor.Person)
	if !chairs && !me.HasRole(Secretary) && (c.To != d.actor.Person || !me.HasRole(Chair)) {
		return newRefusal(NotAllowed, c.Kind())
	}
	if !d.state.isSittingInProgress() {
		return newRefusal(BadState, string(d.state.Phase))
	}
	if !d.state.People[c.To].HasRole(Chair) {
		return newRefusal(NoChair, "to")
	}
	if d.state.Presiding == c.To {
		return nil
	}
	if c.ExpectedChair != "" && c.ExpectedChair != d.state.Presiding {
		return newRefusal(BadState, "somebody else presides by now")
	}
	if d.actor.Person != c.To {
		d.onBehalfOf = onBehalf
	}
	// If the previous chair was the presenter, the new chair becomes the presenter. If someone else is presenting, the
	// presenter does not change.
	if cur := d.state.Current; cur != "" && d.state.Contents[cur].Presenter == d.state.Presiding && d.state.MaySeeItem(c.To, cur) {
		d.emit(cur, PresenterSet{c.To})
	}
	for _, who := range d.state.ActingWithoutConsent {
		d.emit("", ActingEnded{who}) // the new chair can be asked for consent
	}
	d.emit("", ChairPassed{c.To})
	return nil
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
	d.emit("", ItemStateSet{c.Item, Running})
	content, known := d.state.Contents[c.Item]
	if !d.state.MaySeeItem(content.Presenter, c.Item) || d.state.IsProjector(content.Presenter) || d.state.isPresenterFormerChair(content) {
		if who := d.state.initialPresenter(c.Item); who != "" {
			d.emit(c.Item, PresenterSet{who})
		}
	}
	if known && content.Shown.Page == 0 && len(content.Documents) > 0 {
		first := content.Documents[0]
		d.emit(c.Item, PageShown{PageRef{first.ID, first.LatestVersion().Number, 1}})
	}
	return nil
}
