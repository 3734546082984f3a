package roomadmin

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// openPINReset lets the user select the people who get new PINs on printed handouts.
func (rp *Pages) openPINReset() {
	me := rp.env.Agenda.Meetings().Me.ID
	var people []device.PersonRow
	for _, p := range rp.roster().People {
		if p.ID != me { // users change their own PIN in the settings
			people = append(people, p)
		}
	}

	p := deskui.NewPersonPicker(people, nil)
	give := widget.NewButton(i18n.T("pins.choose"), widget.ButtonFilled, nil)
	give.SetEnabled(false)
	give.OnTapped = func() { rp.confirmPINReset(p.SelectedIDs(), rp.host.Back) }

	p.OnChange = func(n int) {
		give.SetLabel(i18n.N("pins.give_to", n))
		if n == 0 {
			give.SetLabel(i18n.T("pins.choose"))
		}
		if n > protocol.MaxPINHandouts { // check first, because the slips would be refused only after the PINs were replaced
			give.SetLabel(i18n.T("pins.too_many", protocol.MaxPINHandouts))
		}
		give.SetEnabled(n > 0 && n <= protocol.MaxPINHandouts)
	}

	all := widget.NewButton(i18n.T("pins.all"), widget.ButtonTinted, p.SelectAll)
	p.Header = widget.Column(8, widget.NewText(i18n.T("pins.help"), widget.StyleSecondary), widget.NewWrappingRow(theme.Gap, all))
	rp.host.Push(p.Page(i18n.T("pins.title"), rp.host.Back, give, i18n.T("desk.roster_empty")))
}

// confirmPINReset asks the user, and then calls onConfirmed and gives the people new PINs.
func (rp *Pages) confirmPINReset(people []meeting.PersonID, onConfirmed func()) {
	rp.host.Confirm(widget.Confirmation{
		Title:       i18n.N("pins.ask", len(people)),
		HelpText:    i18n.T("pins.ask_help"),
		YesLabel:    i18n.T("pins.give"),
		Destructive: true,
	},
		func() {
			onConfirmed()
			rp.resetPINs(people)
		})
}

// handoutButtons returns the buttons that print and save the PIN slips. Each passes its output function to send.
func (rp *Pages) handoutButtons(send func(output func(name string, pdf []byte, done func(error)))) fyne.CanvasObject {
	save := widget.NewButton(i18n.T("pins.save"), widget.ButtonFilled, func() { send(rp.host.Save) }).
		WithIcon(icons.Download).
		WithHeight(widget.ButtonHeightLarge)
	if rp.host.Print == nil {
		return widget.NewWrappingRow(theme.Gap, save)
	}

	save.SetKind(widget.ButtonTinted)
	return widget.NewWrappingRow(
		theme.Gap,
		widget.NewButton(i18n.T("pins.print"), widget.ButtonFilled, func() { send(rp.host.Print) }).
			WithIcon(icons.FileText).
			WithHeight(widget.ButtonHeightLarge),
		save,
	)
}

type pinResetModel struct {
	progress admin.BulkPINChangeProgress
	isSaved  bool // the slips were printed or saved
	saveErr  error
}

// resetPINs gives the people new PINs and shows the progress. It warns the user who tries to leave before printing or
// saving the slips with the new PINs.
func (rp *Pages) resetPINs(people []meeting.PersonID) {
	m := pinResetModel{progress: admin.BulkPINChangeProgress{TotalCount: len(people)}}

	send := func(output func(name string, pdf []byte, done func(error))) {
		output(i18n.T("pins.file"), m.progress.HandoutPDF, rp.host.Lifecycle.MainThreadCallback(func(err error) {
			m.isSaved = m.isSaved || err == nil
			m.saveErr = err
			rp.host.Refresh()
		}))
	}

	onProgress := func(p admin.BulkPINChangeProgress) {
		rp.host.Lifecycle.RunOnMainThread(func() {
			ready := m.progress.HandoutPDF == nil && p.HandoutPDF != nil && rp.host.Print == nil
			m.progress = p
			rp.host.Refresh()
			if ready {
				send(rp.host.Save) // saving is the only choice, so open its dialog at once
			}
		})
	}

	leave := func() {
		if m.progress.Finished && (m.isSaved || m.progress.DoneCount == 0) {
			rp.host.Back()
			return
		}

		rp.host.Confirm(widget.Confirmation{
			Title:       i18n.T("pins.leave_ask"),
			HelpText:    i18n.T("pins.leave_help"),
			YesLabel:    i18n.T("desk.leave"),
			NoLabel:     i18n.T("desk.stay"),
			Destructive: true,
		}, rp.host.Back)
	}

	build := func() fyne.CanvasObject {
		at := m.progress
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("pins.done", at.DoneCount, at.TotalCount), widget.StyleHeading)}
		if len(at.FailedPeople) > 0 {
			objects = append(objects, widget.NewBanner(
				widget.BannerError,
				i18n.N("pins.failed", len(at.FailedPeople), rp.joinNames(at.FailedPeople), i18n.Refusal(at.ErrorCode)),
				"",
				nil,
			))
		}

		var footer fyne.CanvasObject
		switch {
		case !at.Finished:
			objects = append(objects, widget.NewText(i18n.T("pins.wait"), widget.StyleSecondary))
		case at.HandoutPDF != nil:
			objects = append(objects, widget.NewText(i18n.T("pins.once"), widget.StyleBody))
			footer = rp.handoutButtons(send)
		case at.DoneCount > 0:
			objects = append(objects, widget.NewBanner(widget.BannerError, i18n.Refusal(at.ErrorCode), "", nil))
			footer = widget.NewWrappingRow(
				theme.Gap,
				widget.NewButton(i18n.T("common.retry"), widget.ButtonFilled, func() {
					rp.env.RoomAdmin.RetryPINHandouts(m.progress, onProgress)
				}).WithHeight(widget.ButtonHeightLarge),
			)
		}

		switch {
		case m.saveErr != nil:
			objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(m.saveErr), "", nil))
		case m.isSaved:
			objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("pins.saved"), "", nil))
		}

		return pane.FormLayout(i18n.T("pins.title"), leave, footer, objects...)
	}

	rp.host.Push(&pane.Page{Load: func() (any, bool) { return m, true }, Build: build, OnBack: leave, IsPanel: true})
	rp.env.RoomAdmin.SetPINs(people, deskui.GeneratePIN, onProgress)
}

// joinNames returns the names of the given people, separated by commas.
func (rp *Pages) joinNames(people []meeting.PersonID) string {
	out := ""
	for _, id := range people {
		if p, ok := rp.roster().Person(id); ok {
			out = i18n.Join(", ", out, p.Name)
		}
	}
	return out
}
