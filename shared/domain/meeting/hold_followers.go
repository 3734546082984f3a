package meeting

import "slices"

// HoldFollowers is the chair's request that nobody reads beyond the pages that the presenter has shown. The restriction
// ends when the item ends.
type HoldFollowers struct {
	Item ItemID `json:"item"`
	On   bool   `json:"on"`
}

// FollowersHeld records whether the chair asks everyone not to read ahead.
type FollowersHeld struct {
	On bool `json:"on"`
}

// Kind implements Command.
func (HoldFollowers) Kind() string { return "followers.hold" }

// Kind implements Body. The value is persisted and must never change.
func (FollowersHeld) Kind() string { return "followers.held" }

var _ = declare(command[HoldFollowers]{decide: (*decision).setReadAheadLimit})

// LastReadablePage returns the highest page of doc that the person should open while the chair restricts reading ahead.
// That is the highest page presented so far. The result is 0 (no limit) if no page of doc was presented, and for the
// presenter, the chair and secretaries. The limit is only advice to clients, not access control.
func (s State) LastReadablePage(who PersonID, item ItemID, doc DocumentID) int {
	c := s.Contents[item]
	if !c.FollowersHeld || s.Current != item || c.Presenter == who || s.MayChair(who) || s.People[who].HasRole(Secretary) {
		return 0
	}

	for _, p := range c.FurthestPages {
		if p.Document == doc {
			return p.Page
		}
	}

	return 0
}

func (d *decision) setReadAheadLimit(c HoldFollowers) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	if err := d.requireChair(c); err != nil {
		return err
	}
	if d.state.Contents[c.Item].FollowersHeld != c.On {
		d.emit(c.Item, FollowersHeld{c.On})
	}

	return nil
}

// removeReadAheadLimit removes the restriction on reading ahead when the agenda item ends. It emits an explicit event
// to the item's stream, because that stream must be replayable without the meeting's stream.
func (d *decision) removeReadAheadLimit() {
	if cur := d.state.Current; cur != "" && d.state.Contents[cur].FollowersHeld && d.emittedEventsEndItem(cur) {
		d.emit(cur, FollowersHeld{})
	}
}

// emittedEventsEndItem reports whether the events that this command has emitted stop the item.
func (d *decision) emittedEventsEndItem(item ItemID) bool {
	return slices.ContainsFunc(d.events, func(e Event) bool {
		b, ok := e.Body.(ItemStateSet)
		return ok && b.ID == item && b.State != Running
	})
}

// withReadAheadLimit turns the restriction on reading ahead on or off. It also resets FurthestPages, so that tracking
// restarts from the page now being presented.
func (c Content) withReadAheadLimit(held bool) Content {
	c.FollowersHeld = held
	c.FurthestPages = nil
	return c.trackFurthestPage()
}

// trackFurthestPage updates FurthestPages, the highest page presented so far in each document. It does so only while
// the chair restricts reading ahead of the presenter.
func (c Content) trackFurthestPage() Content {
	if !c.FollowersHeld || c.Shown.Page < 1 {
		return c
	}

	i := slices.IndexFunc(c.FurthestPages, func(p PageRef) bool { return p.Document == c.Shown.Document })
	switch {
	case i < 0 && len(c.FurthestPages) < MaxDocuments:
		c.FurthestPages = append(slices.Clip(c.FurthestPages), c.Shown)
	case i >= 0 && (c.FurthestPages[i].Page < c.Shown.Page || c.FurthestPages[i].Version != c.Shown.Version):
		c.FurthestPages = slices.Clone(c.FurthestPages)
		c.FurthestPages[i] = c.Shown
	}

	return c
}
