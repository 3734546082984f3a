package meeting

import (
	"slices"

	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

func (d *decision) decideAgendaCommand(c Command) error {
	switch c := c.(type) {
	case AddItem:
		return d.addItem(c)
	case ChangeItem:
		return d.changeItem(c)
	case MoveItem:
		return d.moveItem(c)
	case RemoveItem:
		return d.removeItem(c)
	case RestoreItem:
		return d.restoreItem(c)
	case SetAudience:
		return d.setAudience(c)
	}
	return newRefusal(UnknownKind, c.Kind())
}

func (d *decision) addItem(c AddItem) error {
	if !text.ValidID(string(c.ID)) {
		return newRefusal(Invalid, "id")
	}
	if old, ok := d.state.Items[c.ID]; ok {
		details, err := d.normalizeItemDetails(c.Type, c.Details, c.Minutes)
		if err != nil {
			return err
		}
		open := c.Restricted && !old.Restricted // a request to restrict must not succeed while the existing item is unrestricted
		if open || details != d.state.Contents[c.ID].Details || c.Type != old.Kind || c.Minutes != old.Minutes {
			return newRefusal(IDAlreadyUsed, "id")
		}
		return nil // a retry: already added
	}
	if _, ok := d.state.Contents[c.ID]; ok {
		return newRefusal(IDAlreadyUsed, "id") // the ID of a removed item, whose stream still exists
	}
	if len(d.state.Items) >= MaxItems {
		return newRefusal(TooMany, "items")
	}
	if err := d.checkPlacement(c.Parent, c.ID, c.Before); err != nil {
		return err
	}
	details, err := d.normalizeItemDetails(c.Type, c.Details, c.Minutes)
	if err != nil {
		return err
	}
	audience, err := d.normalizeAudience(c.Restricted, c.Audience, details.Reporter)
	if err != nil {
		return err
	}
	e := ItemAdded{ID: c.ID, Parent: c.Parent, Before: c.Before, Type: c.Type, Minutes: c.Minutes, Wider: c.Wider && c.Parent != ""}
	if e.Restricted, e.Audience, err = d.limitAudienceToParent(c.Parent, c.Wider, c.Restricted, audience); err != nil {
		return err
	}
	if !e.Restricted {
		e.Details = details
	}
	if d.state.Phase != Draft {
		if e.Number = d.numberForInsertedItem(c.Parent, c.Before); e.Number == "" {
			return newRefusal(TooMany, "items at one number")
		}
	}
	d.emit("", e)
	d.emit(c.ID, ItemDetailsSet{details})
	return nil
}

func (d *decision) normalizeItemDetails(kind ItemKind, b ItemDetails, minutes int) (ItemDetails, error) {
	var err error
	if b.Title, err = cleanLine("title", b.Title, 1, MaxTitle); err != nil {
		return b, err
	}
	if b.Unit, err = cleanLine("unit", b.Unit, 0, roster.MaxUnit); err != nil {
		return b, err
	}
	if _, ok := d.state.People[b.Reporter]; b.Reporter != "" && !ok {
		return b, newRefusal(NotFound, "reporter")
	}
	if !slices.Contains([]ItemKind{ItemReport, ItemDiscussion, ItemDecision, ItemVote, ItemOther}, kind) {
		return b, newRefusal(Invalid, "type")
	}
	if minutes < 0 || minutes > MaxMinutes {
		return b, newRefusal(Invalid, "minutes")
	}
	return b, nil
}

// normalizeAudience checks that everyone in an item's audience is a participant, and returns the audience sorted. It
// adds two people if needed: the item's reporter, if still a participant, and the actor who restricts the item.
func (d *decision) normalizeAudience(restricted bool, who []PersonID, reporter PersonID) ([]PersonID, error) {
	if len(who) > MaxParticipants {
		return nil, newRefusal(TooMany, "audience")
	}
	for _, id := range who {
		_, ok := d.state.People[id]
		if d.state.Purpose == ForLibrary { // the shared shelf has no participants
			ok = text.ValidID(string(id))
		}
		if !ok {
			return nil, newRefusal(NotFound, "audience")
		}
	}
	who = slices.Clone(who)
	if restricted {
		who = append(who, d.actor.Person)
	}
	if p, ok := d.state.People[reporter]; ok && (restricted || p.HasRole(Guest)) {
		who = append(who, reporter)
	}
	return sortedPeople(who), nil
}

// findItemVisibleToActor returns the item, or NotFound if the actor may not see it.
func (d *decision) findItemVisibleToActor(id ItemID) (AgendaItem, error) {
	if !d.state.MaySeeItem(d.actor.Person, id) {
		return AgendaItem{}, newRefusal(NotFound, "item")
	}
	return d.state.Items[id], nil
}

func (d *decision) changeItem(c ChangeItem) error {
	item, err := d.findItemVisibleToActor(c.ID)
	if err != nil {
		return err
	}
	details, err := d.normalizeItemDetails(c.Type, c.Details, c.Minutes)
	if err != nil {
		return err
	}
	if d.state.ItemDetails(c.ID) == details && item.Kind == c.Type && item.Minutes == c.Minutes {
		return nil
	}
	if r := details.Reporter; r != "" && r != d.state.ItemDetails(c.ID).Reporter && item.Restricted {
		if _, _, err := d.limitAudienceToParent(item.Parent, item.Wider, true, []PersonID{r}); err != nil {
			return err
		}
	}
	e := ItemChanged{ID: c.ID, Type: c.Type, Minutes: c.Minutes}
	if !item.Restricted {
		e.Details = details
	}
	d.emit("", e)
	d.emit(c.ID, ItemDetailsSet{details})
	// If the reporter cannot see the item, add the reporter to the item's audience.
	if r := details.Reporter; r != "" && !slices.Contains(item.Audience, r) && (item.Restricted || d.state.People[r].HasRole(Guest)) {
		d.emit("", AudienceSet{ID: c.ID, Restricted: item.Restricted, Audience: sortedPeople(append(slices.Clone(item.Audience), r)), Wider: item.Wider, Details: e.Details})
	}
	return nil
}

func (d *decision) setAudience(c SetAudience) error {
	item, err := d.findItemVisibleToActor(c.ID)
	if err != nil {
		return err
	}
	details := d.state.ItemDetails(c.ID)
	audience, err := d.normalizeAudience(c.Restricted, c.Audience, details.Reporter)
	if err != nil {
		return err
	}
	wider := c.Wider && item.Parent != ""
	restricted, audience, err := d.limitAudienceToParent(item.Parent, wider, c.Restricted, audience)
	if err != nil {
		return err
	}
	if item.Restricted == restricted && item.Wider == wider && slices.Equal(item.Audience, audience) {
		return nil
	}
	e := AudienceSet{ID: c.ID, Restricted: restricted, Audience: audience, Wider: wider}
	if !restricted {
		e.Details = details
	}
	d.emit("", e)
	for _, id := range d.state.SubItems(c.ID) {
		if !restricted {
			break
		}
		if err := d.narrowAudience(d.state.Items[id], audience); err != nil {
			return err
		}
	}
	return nil
}

// moveBefore returns a copy of list in which id is placed directly in front of the element given as before. If that
// argument is empty, id is placed at the end.
func moveBefore[T comparable](list []T, id, before T) []T {
	var none T
	out := make([]T, 0, len(list)+1)
	for _, x := range list {
		if x == before && before != none {
			out = append(out, id)
		}
		if x != id {
			out = append(out, x)
		}
	}
	if before == none || !slices.Contains(list, before) {
		out = append(out, id)
	}
	return out
}
