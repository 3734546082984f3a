package meeting

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/text"
)

// decideSitting decides the commands that run a sitting.
func (d *decision) decideSitting(c Command) error {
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
		if d.isOtherSitting(c.Sitting) {
			return nil
		}
		return d.pause(c)
	case ResumeSitting:
		return d.changePhase(Paused, Open, SittingResumed{})
	case EndSitting:
		return d.endSitting(c)
	case Close:
		if d.isOtherSitting(c.Sitting) {
			return refuse(BadState, "another sitting is under way")
		}
		return d.close()
	case SetItemState:
		return d.setItemState(c)
	case SetProjectorView:
		return d.setProjectorView(c)
	}
	return refuse(UnknownKind, c.Kind())
}

// requireChair checks that the actor may give the chair's commands and records on whose behalf.
func (d *decision) requireChair(c Command) error {
	onBehalf, ok := d.state.chairAuthority(d.actor.Person)
	if !ok {
		return refuse(NotAllowed, c.Kind())
	}
	d.onBehalf = onBehalf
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
	return refuse(BadState, string(d.state.Phase))
}

// openSitting starts a sitting. Anyone with the Chair role, or a secretary acting for the chair, may do so.
func (d *decision) openSitting(c OpenSitting) error {
	me := d.state.People[d.actor.Person]
	instructed, acting := d.state.chairAuthority(d.actor.Person)
	if !me.Has(Chair) && !acting {
		return refuse(NotAllowed, c.Kind())
	}
	if d.state.inSitting() {
		return nil
	}
	if d.state.Phase == Draft {
		return refuse(BadState, string(Draft))
	}
	to := c.Presiding
	if to == "" && me.Has(Chair) {
		to = d.actor.Person
	}
	if to == "" && d.state.People[d.state.Presiding].Has(Chair) {
		to = d.state.Presiding
	}
	if to == "" {
		to = d.state.firstChair()
	}
	if to == "" || !d.state.People[to].Has(Chair) {
		return refuse(NoChair, "presiding")
	}
	if to != d.actor.Person && (instructed != "" || acting && len(d.state.Sittings) == 0 && !slices.Contains(d.state.ActingWithoutConsent, d.actor.Person)) {
		d.onBehalf = to
	}
	e := SittingStarted{Presiding: to, Rule: c.Rule}
	if c.Rule.Set != "" {
		e.Quorum = d.state.QuorumOf(d.state.recentAttendance(d.now).With(attendance.Entry{As: attendance.Present}, to), c.Rule)
	}
	d.emit("", e)
	return nil
}

// isOtherSitting reports whether the number names a sitting other than the latest.
func (d *decision) isOtherSitting(sitting int) bool {
	return sitting != 0 && sitting != len(d.state.Sittings)
}

func (d *decision) endSitting(c EndSitting) error {
	switch {
	case d.state.Phase == Adjourned, d.state.Phase == Published && c.Undo, d.isOtherSitting(c.Sitting):
		return nil
	case !d.state.inSitting():
		return refuse(BadState, string(d.state.Phase))
	case c.Undo && !d.state.canUndoOpening(d.now):
		return refuse(BadState, "the sitting has begun")
	}
	if err := d.checkVotesFinished(d.state.Current, false); err != nil {
		return err
	}
	d.suspendRunningItem()
	d.emit("", SittingEnded{c.Undo})
	return nil
}

func (d *decision) close() error {
	if d.state.Phase == Draft || d.state.Phase == Published {
		return refuse(BadState, string(d.state.Phase))
	}
	for _, id := range d.state.Agenda {
		if err := cmp.Or(d.checkVotesFinished(id, false), d.checkVotesFinished(id, true)); err != nil {
			return err
		}
	}
	if d.state.Current != "" {
		d.emit("", ItemStateSet{d.state.Current, Done})
		d.finishParent(d.state.Current, "")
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
	onBehalf, chairs := d.state.chairAuthority(d.actor.Person)
	if !chairs && !me.Has(Secretary) && (c.To != d.actor.Person || !me.Has(Chair)) {
		return refuse(NotAllowed, c.Kind())
	}
	if !d.state.inSitting() {
		return refuse(BadState, string(d.state.Phase))
	}
	if !d.state.People[c.To].Has(Chair) {
		return refuse(NoChair, "to")
	}
	if d.state.Presiding == c.To {
		return nil
	}
	if c.ExpectedChair != "" && c.ExpectedChair != d.state.Presiding {
		return refuse(BadState, "somebody else presides by now")
	}
	if d.actor.Person != c.To {
		d.onBehalf = onBehalf
	}
	// If the old chair was presenting, the new chair takes over. Any other presenter continues.
	if cur := d.state.Current; cur != "" && d.state.Contents[cur].Presenter == d.state.Presiding && d.state.MaySee(c.To, cur) {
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
		return refuse(Invalid, "item")
	}
	// Visibility is not checked here: the chair may change the state of any item, even one they may not read.
	item, ok := d.state.Items[c.Item]
	if !ok {
		return refuse(NotFound, "item")
	}
	if item.State == c.To {
		return nil
	}
	if d.isStale(c, item) {
		return refuse(BadState, "the meeting has moved on")
	}
	switch c.To {
	case Running:
		return d.startItem(c)
	case Suspended, Done:
		if item.State != Running && (c.To != Done || item.State != Suspended) {
			return refuse(BadState, string(item.State))
		}
		if err := d.checkVotesFinished(c.Item, false); err != nil {
			return err
		}
	case Postponed, Withdrawn:
		return d.postponeOrWithdraw(c, item)
	case Waiting:
		if item.State != Postponed && item.State != Withdrawn {
			return refuse(BadState, string(item.State))
		}
	default:
		return refuse(Invalid, "to")
	}
	d.emit("", ItemStateSet{c.Item, c.To})
	switch c.To {
	case Done:
		d.finishParent(c.Item, "")
	case Waiting:
		for _, id := range d.state.Children(c.Item) {
			if d.state.Items[id].State == item.State {
				d.emit("", ItemStateSet{id, Waiting})
			}
		}
	}
	return nil
}

// isStale reports whether the command was based on a state that has since changed.
func (d *decision) isStale(c SetItemState, item AgendaItem) bool {
	another := c.To == Running && d.state.Current != "" && d.state.Current != c.ExpectedCurrent
	return c.ExpectedState != "" && (c.ExpectedState != item.State || another)
}

func (d *decision) postponeOrWithdraw(c SetItemState, item AgendaItem) error {
	if d.state.Phase == Draft {
		return refuse(BadState, string(Draft))
	}
	if item.State == Done {
		return refuse(BadState, string(Done))
	}
	reason, ok := text.CleanParagraphs(c.Reason, 0, MaxReason)
	if !ok {
		return refuse(Invalid, "reason")
	}
	if reason == "" {
		return refuse(NeedsReason, "reason")
	}
	return d.postponeOrWithdrawTree(c, reason)
}

// startItem starts or restarts an item. The running item ends, the chair becomes the presenter if there is none, and
// the first page of the first document is shown.
func (d *decision) startItem(c SetItemState) error {
	if d.state.Phase != Open {
		return refuse(BadState, string(d.state.Phase))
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
			d.finishParent(cur, c.Item)
		case Suspended:
			d.emit("", ItemStateSet{cur, Suspended})
		default:
			return refuse(Invalid, "previous")
		}
	}
	d.emit("", ItemStateSet{c.Item, Running})
	content, known := d.state.Contents[c.Item]
	if !d.state.MaySee(content.Presenter, c.Item) || d.state.IsProjector(content.Presenter) || d.state.isPresenterFormerChair(content) {
		if d.state.MaySee(d.state.Presiding, c.Item) {
			d.emit(c.Item, PresenterSet{d.state.Presiding})
		}
	}
	if known && content.Shown.Page == 0 && len(content.Documents) > 0 {
		first := content.Documents[0]
		d.emit(c.Item, PageShown{PageRef{first.ID, first.Latest().Number, 1}})
	}
	return nil
}
