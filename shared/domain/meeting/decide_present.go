package meeting

import (
	"slices"

	"phonghop/shared/domain/attendance"
)

func (d *decision) decidePresentationCommand(c Command) error {
	switch c := c.(type) {
	case RecallFollowers:
		if err := d.requireRunningItem(c.Item); err != nil {
			return err
		}
		if err := d.requireChair(c); err != nil {
			return err
		}
		d.emit(c.Item, FollowersRecalled{})
		return nil
	case HoldFollowers:
		return d.setReadAheadLimit(c)
	case GivePresenter:
		return d.assignPresenterRole(c)
	case RequestPresenter:
		return d.requestPresenterRole(c)
	case CancelPresenterRequest:
		return d.cancelPresenterRequest(c)
	case ShowPage:
		return d.showPage(c)
	}
	return newRefusal(UnknownKind, c.Kind())
}

// requireRunningItem checks that the item is running and that the actor may see it.
func (d *decision) requireRunningItem(id ItemID) error {
	if _, err := d.findItemVisibleToActor(id); err != nil {
		return err
	}
	if d.state.Current != id {
		return newRefusal(BadState, "item is not running")
	}
	if !d.state.isSittingInProgress() {
		return newRefusal(BadState, string(d.state.Phase))
	}
	return nil
}

func (d *decision) assignPresenterRole(c GivePresenter) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	presenter := d.state.Contents[c.Item].Presenter
	if d.actor.Person != presenter {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}
	if !d.state.MaySeeItem(c.To, c.Item) || d.state.IsProjector(c.To) {
		return newRefusal(NotFound, "to")
	}
	if presenter != c.To {
		d.emit(c.Item, PresenterSet{c.To})
	}
	return nil
}

func (d *decision) requestPresenterRole(c RequestPresenter) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	if d.state.IsProjector(d.actor.Person) {
		return newRefusal(NotAllowed, c.Kind())
	}
	content := d.state.Contents[c.Item]
	if content.Presenter == d.actor.Person || slices.Contains(content.PresenterRequests, d.actor.Person) {
		return nil
	}
	d.emit(c.Item, PresenterRequested{d.actor.Person})
	return nil
}

func (d *decision) cancelPresenterRequest(c CancelPresenterRequest) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	if c.Person != d.actor.Person {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}
	if slices.Contains(d.state.Contents[c.Item].PresenterRequests, c.Person) {
		d.emit(c.Item, PresenterRequestCancelled{c.Person})
	}
	return nil
}

// showPage changes the presented page. The presenter may change it. If the chair is the presenter, a secretary acting
// for the chair may change it too.
func (d *decision) showPage(c ShowPage) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	content := d.state.Contents[c.Item]
	if content.Presenter != d.actor.Person {
		onBehalf, ok := d.state.mayActAsChair(d.actor.Person)
		if !ok || onBehalf == "" || content.Presenter != onBehalf {
			return newRefusal(NotAllowed, c.Kind())
		}
		d.onBehalfOf = onBehalf
	}
	doc, ok := content.Document(c.Document)
	if !ok {
		return newRefusal(NotFound, "document")
	}
	v, ok := doc.Version(c.Version)
	if !ok {
		return newRefusal(NotFound, "version")
	}
	if c.Page < 1 || c.Page > v.Pages {
		return newRefusal(Invalid, "page")
	}
	place := PageRef{doc.ID, v.Number, c.Page}
	if place != content.Shown {
		d.emit(c.Item, PageShown{place})
	}
	return nil
}

// initialPresenter returns who presents an item when it starts: its reporter, or else the reporter's stand-in, or else
// the person presiding. It skips people who are away or outside the item's audience, and returns "" if nobody is left.
func (s State) initialPresenter(item ItemID) PersonID {
	canPresent := func(who PersonID) bool { return s.maySpeak(who, item) && !s.IsAway(who) }
	reporter := s.ItemDetails(item).Reporter
	if canPresent(reporter) {
		return reporter
	}
	standIn := s.firstByPrecedence(func(p Participant) bool { return reporter != "" && p.StandInFor == reporter && canPresent(p.Person) })
	if standIn == "" && s.MaySeeItem(s.Presiding, item) {
		return s.Presiding
	}
	return standIn
}

// IsAway reports whether the person is known not to be in the room. Without an attendance entry, their reply to the
// invitation decides.
func (s State) IsAway(who PersonID) bool {
	if as := s.Attendance.LatestEntry(who).As; as != "" {
		return as != attendance.Present
	}
	return s.RSVPs[who].Reply == Absent || s.RSVPs[who].Reply == SendsSubstitute
}
