package roomadmin

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/admin/stafflist"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// importedPerson is a person being imported, with a generated PIN. The PIN is not used for people already on the
// roster.
type importedPerson struct {
	stafflist.Row
	pin             string
	alreadyOnRoster bool
	positions       []org.Position
}

// rosterImport adds people to the roster one at a time and lists their new PINs. The PINs cannot be retrieved after the
// page is closed.
type rosterImport struct {
	pages  *Pages
	people []importedPerson
	importProgress
}

type importProgress struct {
	importedCount int
	lastErr       error // error of importing people[importedCount]
	pinsCopied    bool
	slipsDone     bool  // the PIN slips were printed or saved
	slipsErr      error // error of generating, printing or saving the PIN slips
}

// importPeople adds people with generated PINs and shows the PINs.
func (rp *Pages) importPeople(rows []stafflist.Row) {
	x := &rosterImport{pages: rp}
	for _, r := range rows {
		x.people = append(x.people, importedPerson{Row: r, pin: deskui.GeneratePIN(), alreadyOnRoster: r.Person.ID != ""})
	}
	x.start()
}

// AddPeople adds people with their positions and generated PINs, and shows the PINs.
func (rp *Pages) AddPeople(people []protocol.CreatePersonRequest) {
	x := &rosterImport{pages: rp}
	for _, p := range people {
		x.people = append(x.people, importedPerson{
			Row:       stafflist.Row{Person: p.Person, Contact: p.Contact},
			pin:       deskui.GeneratePIN(),
			positions: p.Positions,
		})
	}

	x.start()
}

func (x *rosterImport) start() {
	x.pages.host.Push(&pane.Page{Load: func() (any, bool) { return x.importProgress, true }, Build: x.build, OnBack: x.closePage})
	x.importNext()
}

func (x *rosterImport) importNext() {
	rp := x.pages
	if x.importedCount == len(x.people) {
		if len(x.addedPeople()) == 0 { // there are no PINs to hand out
			rp.host.Back()
			rp.history.setNotice(i18n.N("desk.paste_reached", len(x.people)), nil)
		}
		rp.host.Refresh()
		return
	}

	onResult := rp.host.Lifecycle.MainThreadCallback(func(err error) {
		x.lastErr = err
		if err == nil {
			x.importedCount++
			x.importNext()
		}
		rp.host.Refresh()
	})

	p := &x.people[x.importedCount]
	switch {
	case !p.alreadyOnRoster: // a retry reuses the ID, because the response may have been lost
		p.Person.ID = rp.env.RoomAdmin.CreatePerson(protocol.CreatePersonRequest{
			Person:    p.Person,
			PIN:       p.pin,
			Contact:   p.Contact,
			Positions: p.positions,
		}, onResult)
	case rp.contactsByPerson == nil:
		rp.fetchContacts(func(err error) {
			x.lastErr = err
			if err == nil {
				x.importNext()
			}
		})
	default: // keep the details that the table leaves empty
		had := rp.contactsByPerson[p.Person.ID]
		rp.saveProfile(
			profile{p.Person, roster.Contact{Mail: cmp.Or(p.Contact.Mail, had.Mail), Phone: cmp.Or(p.Contact.Phone, had.Phone)}},
			onResult,
		)
	}
}

// addedPeople returns the new people added so far.
func (x *rosterImport) addedPeople() []importedPerson {
	return slices.DeleteFunc(slices.Clone(x.people[:x.importedCount]), func(p importedPerson) bool { return p.alreadyOnRoster })
}

// isBusy reports whether the import is still running.
func (x *rosterImport) isBusy() bool { return x.lastErr == nil && x.importedCount < len(x.people) }

func (x *rosterImport) build() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	switch {
	case x.lastErr != nil:
		objects = append(objects,
			widget.NewBanner(
				widget.BannerError,
				i18n.T("desk.paste_stopped", x.people[x.importedCount].Person.Name, i18n.ErrorMessage(x.lastErr)),
				i18n.T("desk.paste_go_on"),
				func() {
					x.lastErr = nil
					x.importNext()
					x.pages.host.Refresh()
				},
			),
		)
	case x.isBusy():
		objects = append(objects, widget.NewText(i18n.T("desk.paste_adding", x.importedCount, len(x.people)), widget.StyleSecondary))
	case x.slipsErr != nil:
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(x.slipsErr), "", nil))
	case x.slipsDone:
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("pins.saved"), "", nil))
	case x.pinsCopied:
		objects = append(objects, widget.NewBanner(widget.BannerSuccess, i18n.T("desk.copied"), "", nil))
	}

	objects = append(objects, widget.NewText(i18n.T("desk.pin_once"), widget.StyleSecondary))
	var rows []table.Row
	for _, p := range x.addedPeople() {
		rows = append(rows, table.Row{
			ID:    string(p.Person.ID),
			Cells: []table.Cell{{Text: p.Person.Name}, {Text: deskui.FormatPIN(p.pin)}, {Text: p.Person.FullPosition()}},
		})
	}

	pins := table.New(
		section.Whole("desk.column_name", 200, 1),
		section.Column("signin.pin", 120, 0),
		section.Column("desk.column_position", 200, 3),
	)

	pins.SetRows(rows)
	list := widget.NewButton(i18n.T("desk.copy_list"), widget.ButtonTinted, func() {
		fyne.CurrentApp().Clipboard().SetContent(x.namesAndPINsAsText())
		x.pinsCopied = true
		x.pages.host.Refresh()
	}).WithIcon(icons.Copy)

	list.SetEnabled(len(x.addedPeople()) > 0)
	done := widget.NewButton(i18n.T("common.done"), widget.ButtonFilled, x.closePage)
	done.SetEnabled(!x.isBusy())
	buttons := widget.DialogButtons(x.slipButton(), list, done)

	return pane.WideLayout(i18n.T("desk.paste_pins"), x.closePage, buttons, append(objects, pins)...)
}

// slipButton returns the button that prints the PIN slips, or saves them on a device that cannot print.
func (x *rosterImport) slipButton() fyne.CanvasObject {
	label := i18n.T("pins.print")
	icon := icons.FileText

	output := x.pages.host.Print
	if output == nil {
		label = i18n.T("pins.save")
		icon = icons.Download
		output = x.pages.host.Save
	}

	button := widget.NewButton(label, widget.ButtonTinted, func() { x.outputSlips(output) }).WithIcon(icon)
	button.SetEnabled(!x.isBusy() && len(x.addedPeople()) > 0)
	return button
}

// outputSlips has the server generate the slips for the new PINs, and passes the file to output.
func (x *rosterImport) outputSlips(output func(name string, pdf []byte, done func(error))) {
	host := x.pages.host
	batch := admin.BulkPINChangeProgress{DoneCount: len(x.addedPeople())}
	for _, p := range x.addedPeople() {
		batch.Handouts = append(batch.Handouts, protocol.PINHandout{Person: string(p.Person.ID), PIN: p.pin})
	}

	done := host.Lifecycle.MainThreadCallback(func(err error) {
		x.slipsDone = x.slipsDone || err == nil
		x.slipsErr = err
		host.Refresh()
	})

	x.pages.env.RoomAdmin.RetryPINHandouts(batch, func(result admin.BulkPINChangeProgress) {
		if result.HandoutPDF == nil {
			done(device.NewError(result.ErrorCode))
			return
		}
		host.Lifecycle.RunOnMainThread(func() { output(i18n.T("pins.file"), result.HandoutPDF, done) })
	})
}

// namesAndPINsAsText returns the imported names and their PINs as tab-separated text. Each PIN contains a space, so
// that a spreadsheet does not treat the PIN as a number and drop its leading zeros.
func (x *rosterImport) namesAndPINsAsText() string {
	var b strings.Builder
	for _, p := range x.addedPeople() {
		b.WriteString(strings.Join([]string{p.Person.Name, p.Person.Position, p.Person.Unit, deskui.FormatPIN(p.pin)}, "\t") + "\n")
	}
	return b.String()
}

// closePage closes the page, asking first if it shows PINs that were not copied, printed or saved.
func (x *rosterImport) closePage() {
	if x.isBusy() {
		return
	}

	if x.pinsCopied || x.slipsDone || len(x.addedPeople()) == 0 {
		x.pages.host.Back()
		return
	}

	x.pages.host.Confirm(widget.Confirmation{
		Title:    i18n.T("desk.paste_leave_ask"),
		HelpText: i18n.T("desk.pin_once"),
		YesLabel: i18n.T("common.yes"),
		NoLabel:  i18n.T("common.no"),
	}, func() { x.pages.host.Back() })
}
