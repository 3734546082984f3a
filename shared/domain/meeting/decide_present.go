package meeting

import "slices"

func (d *decision) decidePresentation(c Command) error {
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
		return d.holdFollowers(c)
	case GivePresenter:
		return d.givePresenter(c)
	case RequestPresenter:
		return d.requestPresenter(c)
	case CancelPresenterRequest:
		return d.cancelPresenterRequest(c)
	case ShowPage:
		return d.showPage(c)
	}
	return refuse(UnknownKind, c.Kind())
}

// requireRunningItem checks that the item is running and that the actor may see it.
func (d *decision) requireRunningItem(id ItemID) error {
	if _, err := d.visibleItem(id); err != nil {
		return err
	}
	if d.s.Current != id {
		return refuse(BadState, "item is not running")
	}
	if !d.s.inSitting() {
		return refuse(BadState, string(d.s.Phase))
	}
	return nil
}

func (d *decision) givePresenter(c GivePresenter) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	presenter := d.s.Contents[c.Item].Presenter
	if d.a.Person != presenter {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}
	if !d.s.MaySee(c.To, c.Item) || d.s.IsProjector(c.To) {
		return refuse(NotFound, "to")
	}
	if presenter != c.To {
		d.emit(c.Item, PresenterSet{c.To})
	}
	return nil
}

func (d *decision) requestPresenter(c RequestPresenter) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	if d.s.IsProjector(d.a.Person) {
		return refuse(NotAllowed, c.Kind())
	}
	content := d.s.Contents[c.Item]
	if content.Presenter == d.a.Person || slices.Contains(content.PresenterRequests, d.a.Person) {
		return nil
	}
	d.emit(c.Item, PresenterRequested{d.a.Person})
	return nil
}

func (d *decision) cancelPresenterRequest(c CancelPresenterRequest) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	if c.Person != d.a.Person {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}
	if slices.Contains(d.s.Contents[c.Item].PresenterRequests, c.Person) {
		d.emit(c.Item, PresenterRequestCancelled{c.Person})
	}
	return nil
}

// showPage changes the presented page. The presenter may do so, and so may someone acting for the chair while the
// chair presents.
func (d *decision) showPage(c ShowPage) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	content := d.s.Contents[c.Item]
	if content.Presenter != d.a.Person {
		onBehalf, ok := d.s.chairAuthority(d.a.Person)
		if !ok || onBehalf == "" || content.Presenter != onBehalf {
			return refuse(NotAllowed, c.Kind())
		}
		d.onBehalf = onBehalf
	}
	doc, ok := content.Document(c.Document)
	if !ok {
		return refuse(NotFound, "document")
	}
	v, ok := doc.Version(c.Version)
	if !ok {
		return refuse(NotFound, "version")
	}
	if c.Page < 1 || c.Page > v.Pages {
		return refuse(Invalid, "page")
	}
	place := PageRef{doc.ID, v.Number, c.Page}
	if place != content.Shown {
		d.emit(c.Item, PageShown{place})
	}
	return nil
}
