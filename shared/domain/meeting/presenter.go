package meeting

import (
	"slices"

	"phonghop/shared/domain/attendance"
)

// PageRef identifies a page in one version of a document.
type PageRef struct {
	Document DocumentID `json:"document"`
	Version  int        `json:"version"`
	Page     int        `json:"page"` // 1-based
}

// Presentation commands. Only the chair may recall the followers.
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
	// RecallFollowers makes every device return to the page that the presenter shows.
	RecallFollowers struct {
		Item ItemID `json:"item"`
	}
)

// Events of an item's stream.
type (
	// PresenterSet sets the presenter. An empty Person means that there is none.
	PresenterSet struct {
		Person PersonID `json:"person,omitempty"`
	}
	// PresenterRequested adds a request to present.
	PresenterRequested struct {
		Person PersonID `json:"person"`
	}
	// PresenterRequestCancelled removes a request to present that was withdrawn or declined.
	PresenterRequestCancelled struct {
		Person PersonID `json:"person"`
	}
	// PageShown changes the presented page.
	PageShown struct {
		PageRef
	}
	// FollowersRecalled makes every device return to the page that the presenter shows.
	FollowersRecalled struct{}
)

// Kind implements Command or Body.
func (GivePresenter) Kind() string             { return "presenter.give" }
func (RequestPresenter) Kind() string          { return "presenter.request" }
func (CancelPresenterRequest) Kind() string    { return "presenter.cancel_request" }
func (ShowPage) Kind() string                  { return "page.show" }
func (RecallFollowers) Kind() string           { return "followers.recall" }
func (PresenterSet) Kind() string              { return "presenter.set" }
func (PresenterRequested) Kind() string        { return "presenter.requested" }
func (PresenterRequestCancelled) Kind() string { return "presenter.request_cancelled" }
func (PageShown) Kind() string                 { return "page.shown" }
func (FollowersRecalled) Kind() string         { return "followers.recalled" }

var (
	_ = declare(command[GivePresenter]{decide: (*decision).assignPresenterRole})
	_ = declare(command[RequestPresenter]{decide: (*decision).requestPresenterRole})
	_ = declare(command[CancelPresenterRequest]{decide: (*decision).cancelPresenterRequest})
	_ = declare(command[ShowPage]{decide: (*decision).showPage})
	_ = declare(command[RecallFollowers]{decide: (*decision).recallFollowers})
)

func (d *decision) recallFollowers(c RecallFollowers) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	if err := d.requireChair(c); err != nil {
		return err
	}
	d.emit(c.Item, FollowersRecalled{})
	return nil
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

	place, err := content.findPage(c.PageRef)
	if err == nil && place != content.Shown {
		d.emit(c.Item, PageShown{place})
	}
	return err
}

// findPage returns a page of the item's documents, with the number of its version in place of 0.
func (c Content) findPage(p PageRef) (PageRef, error) {
	doc, ok := c.Document(p.Document)
	if !ok {
		return p, newRefusal(NotFound, "document")
	}

	v, ok := doc.Version(p.Version)
	if !ok {
		return p, newRefusal(NotFound, "version")
	}
	if p.Page < 1 || p.Page > v.Pages {
		return p, newRefusal(Invalid, "page")
	}
	return PageRef{Document: doc.ID, Version: v.Number, Page: p.Page}, nil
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
	return s.RSVPs[who].Declines()
}

// revokePresenterRole is called when a participant is removed or becomes a projector. It ends their role as presenter
// of the running item and cancels their request to present. It emits explicit events to the item's stream, because
// that stream must be replayable without the meeting's stream.
func (d *decision) revokePresenterRole(who PersonID) {
	cur := d.state.Current
	if cur == "" {
		return
	}
	if d.state.Contents[cur].Presenter == who {
		d.emit(cur, PresenterSet{})
	}
	if slices.Contains(d.state.Contents[cur].PresenterRequests, who) {
		d.emit(cur, PresenterRequestCancelled{who})
	}
}

var _ = declareEvents(StreamItem, inItem(Content.applyPresentation),
	PresenterSet{},
	PresenterRequested{},
	PresenterRequestCancelled{},
	PageShown{},
	PassageShown{},
	FollowersRecalled{},
	FollowersHeld{},
)

func (c Content) applyPresentation(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case PresenterSet:
		c.Presenter = b.Person
		c.Passage = nil
		c.PresenterRequests = without(c.PresenterRequests, b.Person)
	case PresenterRequested:
		c.PresenterRequests = append(slices.Clip(without(c.PresenterRequests, b.Person)), b.Person)
	case PresenterRequestCancelled:
		c.PresenterRequests = without(c.PresenterRequests, b.Person)
	case PageShown:
		c.Shown = b.PageRef
		c.Passage = nil
		c = c.trackFurthestPage()
	case PassageShown:
		c.Passage = b.Lines
	case FollowersRecalled:
		c.RecallCount++
	case FollowersHeld:
		c = c.withReadAheadLimit(b.On)
	}

	return c, true
}
