package meeting

import (
	"cmp"
	"slices"
	"strings"
)

// checkPlacement checks that the agenda item id can be moved to a position. The parent argument is the new parent, or
// "" for the top level. The before argument is the item that will follow. If a top-level item is placed in front of a
// sub-item, it goes in front of that sub-item's parent.
func (d *decision) checkPlacement(parent, id, before ItemID) error {
	if parent != "" {
		if _, err := d.findItemVisibleToActor(parent); err != nil {
			return newRefusal(NotFound, "parent")
		}
		if !d.state.canBeParent(parent, id) {
			return newRefusal(Invalid, "parent")
		}
	}
	if before != "" && (!slices.Contains(d.state.Agenda, before) || parent != "" && d.state.Items[before].Parent != parent) {
		return newRefusal(NotFound, "before")
	}
	return nil
}

// numberForInsertedItem returns the number for an item added after publication: "7a" after 7, then "7b"; "0a" at the
// front; "7.1a" after 7.1. An item at the end gets the next free number. It returns "" if no letter is left.
func (d *decision) numberForInsertedItem(parent, before ItemID) string {
	siblings, prefix := d.state.siblings(parent), ""
	if parent != "" {
		prefix = d.state.ItemNumber(parent) + "."
	} else if p := d.state.Items[before].Parent; p != "" {
		before = p
	}
	at := slices.Index(siblings, before)
	taken := make(map[string]bool, len(d.state.Items))
	for _, n := range d.state.ItemNumbers() {
		taken[n] = true
	}
	if before == "" || at < 0 {
		for n := len(siblings) + 1; ; n++ {
			if s := prefix + itoa(n); !taken[s] {
				return s
			}
		}
	}
	base := prefix + "0"
	if at > 0 {
		base = strings.TrimRight(d.state.ItemNumber(siblings[at-1]), "abcdefghijklmnopqrstuvwxyz")
	}
	for c := 'a'; c <= 'z'; c++ {
		if s := base + string(c); !taken[s] {
			return s
		}
	}
	return ""
}

// limitAudienceToParent limits a sub-item's audience to people who can see its restricted parent item. It returns an
// error if the requested audience includes anyone else. If allowWider is true, no limit applies.
func (d *decision) limitAudienceToParent(parent ItemID, allowWider, restricted bool, audience []PersonID) (bool, []PersonID, error) {
	p := d.state.Items[parent]
	if parent == "" || allowWider || !p.Restricted {
		return restricted, audience, nil
	}
	for _, who := range audience {
		if !slices.Contains(p.Audience, who) {
			return false, nil, newRefusal(AudienceWiderThanParent, "audience")
		}
	}
	if !restricted {
		return true, slices.Clone(p.Audience), nil
	}
	return true, audience, nil
}

// narrowAudience removes from a sub-item's audience everyone who cannot see the parent item, unless the sub-item's
// Wider field is set. It returns an error if nobody would be left who can see the sub-item.
func (d *decision) narrowAudience(item AgendaItem, audience []PersonID) error {
	if item.Wider {
		return nil
	}
	if !item.Restricted {
		d.emit("", AudienceSet{ID: item.ID, Restricted: true, Audience: slices.Clone(audience)})
		return nil
	}
	var left []PersonID
	for _, who := range item.Audience {
		if slices.Contains(audience, who) {
			left = append(left, who)
		}
	}
	switch {
	case len(left) == 0:
		return newRefusal(InUse, "children")
	case len(left) < len(item.Audience):
		d.emit("", AudienceSet{ID: item.ID, Restricted: true, Audience: left})
	}
	return nil
}

func (d *decision) moveItem(c MoveItem) error {
	item, err := d.findItemVisibleToActor(c.ID)
	if err != nil {
		return err
	}
	if c.Before == c.ID {
		return nil
	}
	if err := d.checkPlacement(c.Parent, c.ID, c.Before); err != nil {
		return err
	}
	if c.Parent == item.Parent && slices.Equal(d.state.agendaWithItemPlaced(c.ID, c.Parent, c.Before), d.state.Agenda) {
		return nil
	}
	if c.Parent != item.Parent && d.state.Phase != Draft {
		return newRefusal(BadState, "numbers are fixed")
	}
	if p := d.state.Items[c.Parent]; c.Parent != "" && c.Parent != item.Parent && p.Restricted {
		if err := d.narrowAudience(item, p.Audience); err != nil {
			return err
		}
	}
	d.emit("", ItemMoved(c))
	return nil
}

// removeItem removes an item and its sub-items from a draft.
func (d *decision) removeItem(c RemoveItem) error {
	if _, ok := d.state.Items[c.ID]; !ok {
		return nil
	}
	if _, err := d.findItemVisibleToActor(c.ID); err != nil {
		return err
	}
	if d.state.Phase != Draft {
		return newRefusal(BadState, "published items are withdrawn")
	}
	for _, id := range d.state.SubItems(c.ID) {
		if _, err := d.findItemVisibleToActor(id); err != nil {
			return newRefusal(InUse, "children")
		}
		d.emit("", ItemRemoved{id})
	}
	d.emit("", ItemRemoved(c))
	return nil
}

// restoreItem restores an item that was removed from the draft, with its former audience.
func (d *decision) restoreItem(c RestoreItem) error {
	if _, ok := d.state.Items[c.ID]; ok {
		return nil
	}
	item, ok := d.state.findRemovedItem(c.ID)
	if !ok || item.Restricted && !slices.Contains(item.Audience, d.actor.Person) {
		return newRefusal(NotFound, "item")
	}
	if d.state.Phase != Draft {
		return newRefusal(BadState, string(d.state.Phase))
	}
	if len(d.state.Items) >= MaxItems {
		return newRefusal(TooMany, "items")
	}
	if err := d.checkPlacement(c.Parent, c.ID, c.Before); err != nil {
		return err
	}
	d.emit("", ItemAdded{ID: c.ID, Parent: c.Parent, Before: c.Before, Type: item.Kind, Details: item.Details, Minutes: item.Minutes,
		Restricted: item.Restricted, Audience: item.Audience, Wider: item.Wider && c.Parent != ""})
	if p := d.state.Items[c.Parent]; c.Parent != "" && p.Restricted {
		return d.narrowAudience(item, p.Audience)
	}
	return nil
}

// finishParentItem marks a suspended parent item as done when its last sub-item ends and the meeting continues with
// another item.
func (d *decision) finishParentItem(current, next ItemID) {
	p := d.state.Items[current].Parent
	if p == "" || next != "" && (next == p || d.state.Items[next].Parent == p) || d.state.Items[p].State != Suspended {
		return
	}
	for _, id := range d.state.SubItems(p) {
		if id != current && !d.state.Items[id].State.hasEnded() {
			return
		}
	}
	d.emit("", ItemStateSet{p, Done})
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
