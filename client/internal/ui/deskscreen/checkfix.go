package deskscreen

import (
	"slices"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openFix navigates to the place where a failed check can be fixed. It always causes a visible change.
func (d *desk) openFix(c admin.PublishCheck) {
	switch {
	case c.Key == "desk.lacking_audience" && len(c.Items) > 0:
		d.chooseAudience(c.Items[0])
	case c.Key == "desk.lacking_reporter" && len(c.Items) > 0:
		d.chooseReporter(c.Items[0])
	case c.Key == "desk.lacking_invitation":
		d.openGuestInvitations()
	case len(c.Items) > 0:
		d.revealItem(d.nextAfterSelected(c.Items))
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

// nextAfterSelected returns the first of items below the selected one, wrapping around, so that repeated taps cycle
// through them.
func (d *desk) nextAfterSelected(items []meeting.ItemID) meeting.ItemID {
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

// revealItem closes the pages over the desk, selects an item and focuses its add-files button. The focus gives visible
// feedback on a wide screen, where the item may already be shown.
func (d *desk) revealItem(id meeting.ItemID) {
	s := d.screen
	for s.stack.Depth() > s.deskDepth() && s.stack.Back() {
		continue
	}
	d.selectItem(id)
	if d.isWide() && d.addFilesButton != nil {
		pane.Focus(d.addFilesButton, d.addFilesButton)
	}
}

// chooseReporter lets the user pick the presenter of an item, saves the choice and returns to the previous page.
func (d *desk) chooseReporter(id meeting.ItemID) {
	i, ok := d.findItem(id)
	if !ok || !i.Readable {
		return
	}
	s := d.screen
	p := newPersonPicker(d.candidates(false), nil)
	p.onPick = func(who meeting.PersonID) {
		want := admin.ItemFormOf(i)
		want.Reporter = who
		set := func(now, want admin.ItemForm) func() string {
			return func() string { return d.setItem(id, now, want) }
		}
		code := set(admin.ItemFormOf(i), want)()
		if code == "" {
			d.recordStep(undoStep{description: i18n.T("desk.did_item", i.Number), undo: set(want, admin.ItemFormOf(i)), redo: set(admin.ItemFormOf(i), want)})
		}
		s.back()
		d.showResult(code)
	}
	p.header = widget.NewText(joinWithDot(i18n.T("agenda.item", i.Number), itemTitle(i)), widget.StyleHeading)
	cancel := widget.NewButton(i18n.T("common.cancel"), widget.Outlined, s.back)
	s.stack.Push(p.page(i18n.T("desk.item_presenter"), s.back, cancel, i18n.T("desk.nobody_yet")))
}
