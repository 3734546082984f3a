package deskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openPINReset lets the user select the people who get new PINs on printed handouts.
func (s *Screen) openPINReset() {
	me := s.actions.Meetings().Me.ID
	var people []device.PersonRow
	for _, p := range s.actions.People().People {
		if p.ID != me { // users change their own PIN in the settings
			people = append(people, p)
		}
	}
	p := newPersonPicker(people, nil)
	p.multiple = true
	give := widget.NewButton(i18n.T("pins.choose"), widget.Filled, nil)
	give.SetEnabled(false)
	give.OnTapped = func() {
		who := p.selectedIDs()
		s.confirm(widget.Confirmation{Title: i18n.N("pins.ask", len(who)), Help: i18n.T("pins.ask_help"), Yes: i18n.T("pins.give"), No: i18n.T("common.cancel"), Destructive: true},
			func() {
				s.back()
				s.resetPINs(who)
			})
	}
	p.onChange = func(n int) {
		give.SetLabel(i18n.N("pins.give_to", n))
		if n == 0 {
			give.SetLabel(i18n.T("pins.choose"))
		}
		give.SetEnabled(n > 0)
	}
	all := widget.NewButton(i18n.T("pins.all"), widget.Outlined, func() {
		on := len(p.selectedIDs()) < len(people)
		for _, r := range people {
			p.chosen[r.ID] = on
		}
		p.list.Show(nil, func() fyne.CanvasObject { return nil }) // force a rebuild: the query is the same but the selection changed
		p.refreshList(i18n.T("desk.roster_empty"))
		p.onChange(len(p.selectedIDs()))
	})
	p.header = widget.Column(8, widget.NewText(i18n.T("pins.help"), widget.StyleSecondary), widget.Flow(theme.Gap, all))
	s.stack.Push(p.page(i18n.T("pins.title"), s.back, give, i18n.T("desk.roster_empty")))
}

// resetPINs sets new PINs and shows the progress. It warns if the user leaves before saving the handouts.
func (s *Screen) resetPINs(who []meeting.PersonID) {
	at := admin.PINBatch{Total: len(who)}
	saved, failed := false, ""
	var save func()
	told := func(p admin.PINBatch) {
		s.lifecycle.Post(func() {
			ready := at.HandoutPDF == nil && p.HandoutPDF != nil && s.callbacks.Save != nil
			at = p
			s.stack.Refresh()
			if ready {
				save() // the user asked for the handouts, so open the save dialog at once
			}
		})
	}
	part := pane.NewFillComponent()
	leave := func() {
		if at.Finished && (saved || at.Done == 0) {
			s.back()
			return
		}
		s.confirm(widget.Confirmation{Title: i18n.T("pins.leave_ask"), Help: i18n.T("pins.leave_help"), Yes: i18n.T("desk.leave"), No: i18n.T("desk.stay"), Destructive: true}, s.back)
	}
	save = func() {
		s.callbacks.Save(i18n.T("pins.file"), at.HandoutPDF, s.lifecycle.Callback(func(code string) {
			saved, failed = saved || code == "", code
			s.stack.Refresh()
		}))
	}
	build := func() fyne.CanvasObject {
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("pins.done", at.Done, at.Total), widget.StyleHeading)}
		if len(at.Failed) > 0 {
			objects = append(objects, widget.NewBanner(widget.BannerError, i18n.N("pins.failed", len(at.Failed), s.joinNames(at.Failed), i18n.Refusal(at.Code)), "", nil))
		}
		var footer fyne.CanvasObject
		switch {
		case !at.Finished:
			objects = append(objects, widget.NewText(i18n.T("pins.wait"), widget.StyleSecondary))
		case at.HandoutPDF != nil && s.callbacks.Save != nil:
			objects = append(objects, widget.NewText(i18n.T("pins.once"), widget.StyleBody))
			footer = widget.Flow(theme.Gap, widget.NewButton(i18n.T("pins.save"), widget.Filled, save).WithIcon(icons.Download).WithHeight(widget.HeightLarge))
		case at.Done > 0:
			objects = append(objects, widget.NewBanner(widget.BannerError, i18n.Refusal(at.Code), "", nil))
			footer = widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.retry"), widget.Filled, func() { s.actions.PrintPINs(at, told) }).WithHeight(widget.HeightLarge))
		}
		switch {
		case failed != "":
			objects = append(objects, widget.NewBanner(widget.BannerError, i18n.Refusal(failed), "", nil))
		case saved:
			objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("pins.saved"), "", nil))
		}
		return pane.FormLayout(i18n.T("pins.title"), leave, footer, objects...)
	}
	refresh := func() bool {
		part.Show([]any{at.Done, len(at.Failed), at.Code, at.Finished, len(at.HandoutPDF), saved, failed, i18n.Current()}, build)
		return true
	}
	refresh()
	s.stack.Push(pane.Page{Object: part.Object(), OnBack: leave, Refresh: refresh})
	s.actions.SetPINs(who, generatePIN, told)
}

// joinNames returns the names of the given people, separated by commas.
func (s *Screen) joinNames(who []meeting.PersonID) string {
	out := ""
	for _, id := range who {
		if p, ok := s.rosterPerson(id); ok {
			out = joinNonEmpty(", ", out, p.Name)
		}
	}
	return out
}
