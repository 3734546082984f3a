package meeting

import (
	"slices"
	"time"
)

// The agenda is a flat list in which sub-items directly follow their parent. There is one level of nesting: 3, 3.1,
// 3.2, 4.

// maxRemovedItems limits how many removed items of a draft can be restored.
const maxRemovedItems = 100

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
	if before == id || parent == "" && slices.Contains(block, before) {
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
	n := slices.Index(s.siblings(item.Parent), id)
	switch {
	case n < 0:
		return ""
	case item.Parent != "":
		return s.ItemNumber(item.Parent) + "." + itoa(n+1)
	}
	return itoa(n + 1)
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
			out[id] = out[item.Parent] + "." + itoa(count[item.Parent])
		default:
			out[id] = itoa(count[""])
		}
	}
	return out
}

func (s State) applyItemAdded(b ItemAdded, at time.Time) State {
	if _, ok := s.Items[b.ID]; ok {
		return s
	}
	item := AgendaItem{ID: b.ID, Number: b.Number, Kind: b.Type, Details: b.Details, Minutes: b.Minutes,
		Restricted: b.Restricted, Audience: b.Audience, State: Waiting}
	if s.Exists() && s.Phase != Draft {
		item.AddedAt = at
	}
	if s.canBeParent(b.Parent, b.ID) {
		item.Parent, item.Wider = b.Parent, b.Wider
	}
	s = s.withItem(item)
	s.Agenda = s.agendaWithItemPlaced(b.ID, item.Parent, b.Before)
	s.RemovedItems = slices.DeleteFunc(slices.Clone(s.RemovedItems), func(x AgendaItem) bool { return x.ID == b.ID })
	if len(s.RemovedItems) == 0 {
		s.RemovedItems = nil
	}
	return s
}

func (s State) applyItemMoved(b ItemMoved) State {
	item, ok := s.Items[b.ID]
	if !ok || b.Parent != "" && !s.canBeParent(b.Parent, b.ID) {
		return s
	}
	item.Parent = b.Parent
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
		child.Parent, child.Wider = "", false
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

// findRemovedItem returns a removed item that can be restored.
func (s State) findRemovedItem(id ItemID) (AgendaItem, bool) {
	at := slices.IndexFunc(s.RemovedItems, func(x AgendaItem) bool { return x.ID == id })
	if at < 0 {
		return AgendaItem{}, false
	}
	return s.RemovedItems[at], true
}
