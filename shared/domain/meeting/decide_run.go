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
	onBehalf, ok := d.s.chairAuthority(d.a.Person)
	if !ok {
		return refuse(NotAllowed, c.Kind())
	}
	d.onBehalf = onBehalf
	return nil
}

func (d *decision) changePhase(from, to Phase, b Body) error {
	switch d.s.Phase {
	case to:
		return nil
	case from:
		d.emit("", b)
		return nil
	}
	return refuse(BadState, string(d.s.Phase))
}

// openSitting is allowed for anyone with the Chair role and for a secretary acting for the chair.
func (d *decision) openSitting(c OpenSitting) error {
	me := d.s.People[d.a.Person]
	instructed, acting := d.s.chairAuthority(d.a.Person)
	if !me.Has(Chair) && !acting {
		return refuse(NotAllowed, c.Kind())
	}
	if d.s.inSitting() {
		return nil
	}
	if d.s.Phase == Draft {
		return refuse(BadState, string(Draft))
	}
	to := c.Presiding
	if to == "" && me.Has(Chair) {
		to = d.a.Person
	}
	if to == "" && d.s.People[d.s.Presiding].Has(Chair) {
		to = d.s.Presiding
	}
	if to == "" {
		to = d.s.firstChair()
	}
	if to == "" || !d.s.People[to].Has(Chair) {
		return refuse(NoChair, "presiding")
	}
	if to != d.a.Person && (instructed != "" || acting && len(d.s.Sittings) == 0 && !slices.Contains(d.s.Covering, d.a.Person)) {
		d.onBehalf = to
	}
	e := SittingStarted{Presiding: to, Rule: c.Rule}
	if c.Rule.Set != "" {
		e.Quorum = d.s.QuorumOf(d.s.recentAttendance(d.at).With(attendance.Entry{As: attendance.Present}, to), c.Rule)
	}
	d.emit("", e)
	return nil
}

// isOtherSitting reports whether the number names a sitting other than the latest.
func (d *decision) isOtherSitting(sitting int) bool {
	return sitting != 0 && sitting != len(d.s.Sittings)
}

func (d *decision) endSitting(c EndSitting) error {
	switch {
	case d.s.Phase == Adjourned, d.s.Phase == Published && c.Undo, d.isOtherSitting(c.Sitting):
		return nil
	case !d.s.inSitting():
		return refuse(BadState, string(d.s.Phase))
	case c.Undo && !d.s.canUndoOpening(d.at):
		return refuse(BadState, "the sitting has begun")
	}
	if err := d.checkVotesFinished(d.s.Current, false); err != nil {
		return err
	}
	d.suspendRunning()
	d.emit("", SittingEnded{c.Undo})
	return nil
}

func (d *decision) close() error {
	if d.s.Phase == Draft || d.s.Phase == Published {
		return refuse(BadState, string(d.s.Phase))
	}
	for _, id := range d.s.Agenda {
		if err := cmp.Or(d.checkVotesFinished(id, false), d.checkVotesFinished(id, true)); err != nil {
			return err
		}
	}
	if d.s.Current != "" {
		d.emit("", ItemStateSet{d.s.Current, Done})
		d.finishParent(d.s.Current, "")
	}
	d.emit("", MeetingClosed{})
	return nil
}

func (d *decision) suspendRunning() {
	if d.s.Current != "" {
		d.emit("", ItemStateSet{d.s.Current, Suspended})
	}
}

// passChair is allowed for the current chair, the new chair or a secretary. It is recorded on the chair's behalf only
// if the actor is authorized to act for the chair.
func (d *decision) passChair(c PassChair) error {
	me := d.s.People[d.a.Person]
	onBehalf, chairs := d.s.chairAuthority(d.a.Person)
	if !chairs && !me.Has(Secretary) && (c.To != d.a.Person || !me.Has(Chair)) {
		return refuse(NotAllowed, c.Kind())
	}
	if !d.s.inSitting() {
		return refuse(BadState, string(d.s.Phase))
	}
	if !d.s.People[c.To].Has(Chair) {
		return refuse(NoChair, "to")
	}
	if d.s.Presiding == c.To {
		return nil
	}
	if c.ExpectedChair != "" && c.ExpectedChair != d.s.Presiding {
		return refuse(BadState, "somebody else presides by now")
	}
	if d.a.Person != c.To {
		d.onBehalf = onBehalf
	}
	// If the old chair was presenting, the new chair takes over. Any other presenter continues.
	if cur := d.s.Current; cur != "" && d.s.Contents[cur].Presenter == d.s.Presiding && d.s.MaySee(c.To, cur) {
		d.emit(cur, PresenterSet{c.To})
	}
	for _, who := range d.s.Covering {
		d.emit("", ActingEnded{who}) // the new chair can be asked for consent
	}
	d.emit("", ChairPassed{c.To})
	return nil
}

func (d *decision) setItemState(c SetItemState) error {
	if !text.ValidID(string(c.Item)) {
		return refuse(Invalid, "item")
	}
	// The chair runs the whole agenda, including items they may not read.
	item, ok := d.s.Items[c.Item]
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
		for _, id := range d.s.Children(c.Item) {
			if d.s.Items[id].State == item.State {
				d.emit("", ItemStateSet{id, Waiting})
			}
		}
	}
	return nil
}

// isStale reports whether the command was based on a state that has since changed.
func (d *decision) isStale(c SetItemState, item AgendaItem) bool {
	another := c.To == Running && d.s.Current != "" && d.s.Current != c.ExpectedCurrent
	return c.ExpectedState != "" && (c.ExpectedState != item.State || another)
}

func (d *decision) postponeOrWithdraw(c SetItemState, item AgendaItem) error {
	if d.s.Phase == Draft {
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
	if d.s.Phase != Open {
		return refuse(BadState, string(d.s.Phase))
	}
	if cur := d.s.Current; cur != "" {
		if err := d.checkVotesFinished(cur, false); err != nil {
			return err
		}
		previous := c.Previous
		if previous == "" && d.s.Items[c.Item].Parent == cur {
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
	content, known := d.s.Contents[c.Item]
	if !d.s.MaySee(content.Presenter, c.Item) || d.s.IsProjector(content.Presenter) || d.s.isPresenterFormerChair(content) {
		if d.s.MaySee(d.s.Presiding, c.Item) {
			d.emit(c.Item, PresenterSet{d.s.Presiding})
		}
	}
	if known && content.Shown.Page == 0 && len(content.Documents) > 0 {
		first := content.Documents[0]
		d.emit(c.Item, PageShown{PageRef{first.ID, first.Latest().Number, 1}})
	}
	return nil
}
