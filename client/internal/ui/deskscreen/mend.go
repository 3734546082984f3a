package deskscreen

import (
	"slices"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// mend leads to where a check is satisfied: always to something that was not on the screen before.
func (d *desk) mend(c preparing.PublishCheck) {
	switch {
	case c.Key == "desk.lacking_audience" && len(c.Items) > 0:
		d.chooseAudience(c.Items[0])
	case c.Key == "desk.lacking_reporter" && len(c.Items) > 0:
		d.chooseReporter(c.Items[0])
	case c.Key == "desk.lacking_invitation":
		d.openInvitations()
	case len(c.Items) > 0:
		d.lead(d.after(c.Items))
	case c.Key == "desk.lacking_items":
		d.addItem()
	case c.Key == "desk.lacking_rules":
		d.screen.openRules()
	case c.Key == "desk.lacking_time":
		d.editMeeting()
	default:
		d.openPeople()
	}
}

// after is the first of some items below the chosen one, so that one tap after the other goes through them.
func (d *desk) after(items []meeting.ItemID) meeting.ItemID {
	place := func(id meeting.ItemID) int {
		return slices.IndexFunc(d.view.Items, func(i agenda.ItemRow) bool { return i.ID == id })
	}
	at := place(d.selected)
	for _, id := range items {
		if place(id) > at {
			return id
		}
	}
	return items[0]
}

// lead shows an item on the desk itself, whatever page was over it, with the keyboard where files come in: on a wide screen the item may
// have been there already, and the tap has to show something.
func (d *desk) lead(id meeting.ItemID) {
	s := d.screen
	for s.stack.Depth() > s.deskDepth() && s.stack.Back() {
		continue
	}
	d.choose(id)
	if d.beside() && d.adds != nil {
		pane.Focus(d.adds, d.adds)
	}
}

// chooseReporter lets one choose who presents an item. One that is saved leads back to where the next one is asked for.
func (d *desk) chooseReporter(id meeting.ItemID) {
	i, ok := d.find(id)
	if !ok || !i.Readable {
		return
	}
	s := d.screen
	p := newPicker(d.candidates(false), nil)
	p.onPick = func(who meeting.PersonID) {
		want := preparing.ItemFormOf(i)
		want.Reporter = who
		set := func(now, want preparing.ItemForm) func() string {
			return func() string { return d.setItem(id, now, want) }
		}
		code := set(preparing.ItemFormOf(i), want)()
		if code == "" {
			d.did(step{what: words.T("desk.did_item", i.Number), undo: set(want, preparing.ItemFormOf(i)), redo: set(preparing.ItemFormOf(i), want)})
		}
		s.back()
		d.took(code)
	}
	p.top = widget.NewText(joined(words.T("agenda.item", i.Number), titleOf(i)), widget.StyleHeading)
	cancel := widget.NewButton(words.T("common.cancel"), widget.Outlined, s.back)
	s.stack.Push(p.page(words.T("desk.item_presenter"), s.back, cancel, words.T("desk.nobody_yet")))
}
