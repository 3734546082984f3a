package meeting

import (
	"slices"
	"strconv"
	"strings"
)

// The agenda is a flat list in which sub-items directly follow their parent. There is one level of nesting: 3, 3.1,
// 3.2, 4.

// maxRemovedItems limits how many removed items of a draft can be restored.
const maxRemovedItems = 100

// Commands that rearrange the agenda. Only the meeting's secretaries may send them.
type (
	// MoveItem moves an agenda item, with its sub-items, to a new position. The position is in front of another item,
	// at the end of the agenda, or after the last sub-item of Parent. After publication the item numbers are fixed, so
	// an item can no longer get a different parent.
	MoveItem struct {
		ID     ItemID `json:"id"`
		Parent ItemID `json:"parent,omitempty"`
		Before ItemID `json:"before,omitempty"`
	}
	// RemoveItem removes an item and its sub-items from a draft. After publication, items are withdrawn instead.
	RemoveItem struct {
		ID ItemID `json:"id"`
	}
	// RestoreItem restores an item that was removed from the draft, with its content.
	RestoreItem struct {
		ID     ItemID `json:"id"`
		Parent ItemID `json:"parent,omitempty"`
		Before ItemID `json:"before,omitempty"`
	}
)

// Events of the meeting stream.
type (
	// ItemMoved moves an item and its sub-items. Item numbers that were fixed at publication do not change.
	ItemMoved struct {
		ID     ItemID `json:"id"`
		Parent ItemID `json:"parent,omitempty"`
		Before ItemID `json:"before,omitempty"`
	}
	// ItemRemoved removes an agenda item from a draft meeting. The item's events stay stored but are hidden, and the
	// item's ID is never reused.
	ItemRemoved struct {
		ID ItemID `json:"id"`
	}
)

// Kind implements Command or Body.
func (MoveItem) Kind() string    { return "item.move" }
func (RemoveItem) Kind() string  { return "item.remove" }
func (RestoreItem) Kind() string { return "item.restore" }
func (ItemMoved) Kind() string   { return "item.moved" }
func (ItemRemoved) Kind() string { return "item.removed" }

var (
	_ = declare(command[MoveItem]{decide: (*decision).moveItem, by: (*decision).requireSecretary})
	_ = declare(command[RemoveItem]{
		evenIf:  closedUntilApproved,
		decide:  (*decision).removeItem,
		by:      (*decision).requireSecretary,
		onShelf: (*decision).removeFolder,
	})
	_ = declare(command[RestoreItem]{decide: (*decision).restoreItem, by: (*decision).requireSecretary})
)

// SubItems returns the sub-items of an item, in order.
func (s State) SubItems(id ItemID) []ItemID {
	if id == "" {
		return nil
	}
	return s.siblings(id)
}

// siblings returns the items with the given parent; "" selects the top level.
func (s State) siblings(parent ItemID) []ItemID {
	var out []ItemID
	for _, x := range s.Agenda {
		if s.Items[x].Parent == parent {
			out = append(out, x)
		}
	}
	return out
}

// itemWithSubItems returns an item followed by its sub-items.
func (s State) itemWithSubItems(id ItemID) []ItemID { return append([]ItemID{id}, s.SubItems(id)...) }

// canBeParent reports whether parent is a top-level item and id has no sub-items.
func (s State) canBeParent(parent, id ItemID) bool {
	p, ok := s.Items[parent]
	return ok && parent != id && p.Parent == "" && len(s.SubItems(id)) == 0
}

// agendaWithItemPlaced returns the agenda with the item id and its sub-items moved. The parent argument is the new
// parent, or "" for the top level. The before argument is the item that will follow, or "" for the end. If a top-level
// item is placed in front of a sub-item, it goes in front of that sub-item's parent.
func (s State) agendaWithItemPlaced(id, parent, before ItemID) []ItemID {
	block := s.itemWithSubItems(id)
	if before == id || (parent == "" && slices.Contains(block, before)) {
		return s.Agenda
	}

	rest := slices.DeleteFunc(slices.Clone(s.Agenda), func(x ItemID) bool { return slices.Contains(block, x) })
	at := len(rest)
	switch {
	case parent != "":
		at = slices.Index(rest, parent) + 1
		for at < len(rest) && s.Items[rest[at]].Parent == parent && rest[at] != before {
			at++
		}
	case before != "":
		if p := s.Items[before].Parent; p != "" {
			before = p
		}
		if i := slices.Index(rest, before); i >= 0 {
			at = i
		}
	}

	return slices.Insert(rest, at, block...)
}

// ItemNumber returns the item's display number. After publication the number is fixed; before that it is derived from
// the item's position. The folders of a shelf have no numbers.
func (s State) ItemNumber(id ItemID) string {
	item, ok := s.Items[id]
	if !ok || item.Number != "" || s.Purpose.IsShelf() {
		return item.Number
	}

	at, n := slices.Index(s.Agenda, id), 0
	for _, earlier := range s.Agenda[:max(at, 0)] {
		if s.Items[earlier].Parent == item.Parent {
			n++
		}
	}

	switch {
	case at < 0:
		return ""
	case item.Parent != "":
		return s.ItemNumber(item.Parent) + "." + strconv.Itoa(n+1)
	}

	return strconv.Itoa(n + 1)
}

// ItemNumbers returns the ItemNumber of every item, computed in one pass over the agenda.
func (s State) ItemNumbers() map[ItemID]string {
	out := make(map[ItemID]string, len(s.Agenda))
	count := make(map[ItemID]int)
	for _, id := range s.Agenda {
		item := s.Items[id]
		count[item.Parent]++
		switch {
		case item.Number != "" || s.Purpose.IsShelf():
			out[id] = item.Number
		case item.Parent != "":
			out[id] = out[item.Parent] + "." + strconv.Itoa(count[item.Parent])
		default:
			out[id] = strconv.Itoa(count[""])
		}
	}

	return out
}

// findRemovedItem returns a removed item that can be restored.
func (s State) findRemovedItem(id ItemID) (AgendaItem, bool) {
	at := slices.IndexFunc(s.RemovedItems, func(x AgendaItem) bool { return x.ID == id })
	if at < 0 {
		return AgendaItem{}, false
	}
	return s.RemovedItems[at], true
}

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

	if before == "" {
		return nil
	}

	hasOtherParent := parent != "" && d.state.Items[before].Parent != parent
	if !slices.Contains(d.state.Agenda, before) || hasOtherParent {
		return newRefusal(NotFound, "before")
	}

	return nil
}

// numberForInsertedItem returns the number for an item added after publication: "7a" after 7, then "7b"; "0a" at the
// front; "7.1a" after 7.1. An item at the end gets the next free number. It returns "" if no letter is left.
func (d *decision) numberForInsertedItem(parent, before ItemID) string {
	siblings := d.state.siblings(parent)
	prefix := ""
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
		last := 0
		for _, id := range siblings {
			n, _ := strconv.Atoi(strings.TrimPrefix(d.state.ItemNumber(id), prefix)) // 0 for "7a"
			last = max(last, n)
		}
		for n := last + 1; ; n++ {
			if s := prefix + strconv.Itoa(n); !taken[s] {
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
		d.emit("", AudienceSet{ID: item.ID, Restricted: true, Audience: slices.Clone(audience), Inherited: true})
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
	if d.state.Phase != Draft && !d.state.IsRemovable(c.ID) {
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

// IsRemovable reports whether an item can be removed after publication. That takes back a slip in writing up a meeting: the item
// was added after the closing, and has nothing in it.
func (s State) IsRemovable(id ItemID) bool {
	wasAddedAfterClosing := s.Phase == Closed && len(s.Sittings) > 0 && s.Items[id].AddedAt.After(s.Sittings[len(s.Sittings)-1].Ended)
	content := s.Contents[id]
	isEmpty := len(content.Documents)+len(content.Votes)+len(content.Official)+len(s.SubItems(id)) == 0
	return wasAddedAfterClosing && isEmpty && !s.HasProceedings(id)
}

// restoreItem restores an item that was removed from the draft, with its former audience.
func (d *decision) restoreItem(c RestoreItem) error {
	if _, ok := d.state.Items[c.ID]; ok {
		return nil
	}

	item, ok := d.state.findRemovedItem(c.ID)
	if !ok || (item.Restricted && !slices.Contains(item.Audience, d.actor.Person)) {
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

	d.emit("", ItemAdded{
		ID:         c.ID,
		Parent:     c.Parent,
		Before:     c.Before,
		Type:       item.Kind,
		Details:    item.Details,
		Minutes:    item.Minutes,
		Restricted: item.Restricted,
		Audience:   item.Audience,
		Wider:      item.Wider && c.Parent != "",
		Inherited:  item.Inherited && c.Parent == item.Parent,
	})

	if p := d.state.Items[c.Parent]; c.Parent != "" && p.Restricted {
		return d.narrowAudience(item, p.Audience)
	}

	return nil
}

func (s State) applyItemMoved(b ItemMoved) State {
	item, ok := s.Items[b.ID]
	if !ok || (b.Parent != "" && !s.canBeParent(b.Parent, b.ID)) {
		return s
	}

	if parent := s.Items[b.Parent]; b.Parent != item.Parent {
		item.Parent = b.Parent
		item.Inherited = parent.Restricted && !item.Wider && slices.Equal(item.Audience, parent.Audience)
	}

	if b.Parent == "" {
		item.Wider = false
	}

	agenda := s.agendaWithItemPlaced(b.ID, b.Parent, b.Before)
	s = s.withItem(item)
	s.Agenda = agenda
	return s
}

// applyItemRemoved removes an item. Sub-items are normally removed first; any that remain move to the top level.
func (s State) applyItemRemoved(b ItemRemoved) State {
	item, ok := s.Items[b.ID]
	if !ok {
		return s
	}

	for _, id := range s.SubItems(b.ID) {
		child := s.Items[id]
		child.Parent = ""
		child.Wider = false
		s = s.withItem(child)
	}

	s.Agenda = without(s.Agenda, b.ID)
	s = s.withItem(item)
	delete(s.Items, b.ID)

	if s.Current == b.ID {
		s.Current = ""
	}

	if s.Phase == Draft {
		s.RemovedItems = append(slices.Clone(s.RemovedItems), item)
		s.RemovedItems = s.RemovedItems[max(0, len(s.RemovedItems)-maxRemovedItems):]
	}

	return s
}
