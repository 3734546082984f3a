package roomadmin

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// lostDevicePage lets the secretary report one of a person's devices as lost.
type lostDevicePage struct {
	pages   *Pages
	person  meeting.PersonID
	devices pane.Remote[protocol.Devices]
	model   lostDeviceModel
}

type lostDeviceModel struct {
	name     string
	revision int // of devices
}

func (rp *Pages) openLostDevice(person meeting.PersonID) {
	l := &lostDevicePage{pages: rp, person: person}
	l.devices.Load(rp.host, protocol.ListPersonDevices.At(string(person)), nil)
	rp.host.Push(&pane.Page{Load: l.load, Build: l.build, IsPanel: true})
}

func (l *lostDevicePage) load() (any, bool) {
	p, exists := l.pages.roster().Person(l.person)
	l.model = lostDeviceModel{name: p.Name, revision: l.devices.Revision}
	return l.model, exists
}

func (l *lostDevicePage) build() fyne.CanvasObject {
	objects := []fyne.CanvasObject{
		widget.NewText(l.model.name, widget.StyleHeading),
		widget.NewText(i18n.T("lost.help"), widget.StyleSecondary),
	}
	return pane.FormLayout(i18n.T("lost.title"), l.pages.host.Back, nil, append(objects, l.buildDeviceCards(l.model.name)...)...)
}

func (l *lostDevicePage) buildDeviceCards(name string) (out []fyne.CanvasObject) {
	for _, d := range l.devices.Value.Devices {
		out = append(out, l.buildDeviceCard(name, d))
	}
	out = append(out, l.devices.Status()...)
	if len(out) == 0 {
		out = append(out, widget.NewText(i18n.T("lost.none"), widget.StyleSecondary))
	}
	return out
}

// buildDeviceCard builds the card of one device; tapping the card reports the device as lost. The card is disabled for
// the device that the user is using and for devices already reported as lost.
func (l *lostDevicePage) buildDeviceCard(name string, d protocol.SignedInDevice) fyne.CanvasObject {
	title := d.Device.Name
	if title == "" {
		title = i18n.T("lost.unnamed")
	}

	since := d.Since.In(workday.VietnamTimeZone)
	data := widget.CardData{
		Badge:    widget.Badge{Icon: icons.Monitor},
		Title:    title,
		Subtitle: i18n.T("lost.since", datefmt.Time(since), i18n.FormatDate(since)),
	}

	switch {
	case d.Current:
		data.Subtitle = i18n.Join("\n", data.Subtitle, i18n.T("lost.here"))
		return widget.NewCard(data, nil)
	case d.Wipe == protocol.WipeModeAll:
		data.Subtitle = i18n.Join("\n", data.Subtitle, i18n.T("lost.reported"))
		return widget.NewCard(data, nil)
	case d.Wipe != "":
		data.Subtitle = i18n.Join("\n", data.Subtitle, i18n.T("lost.signed_out"))
	}

	data.ShowChevron = true
	return widget.NewCard(data, func() {
		l.pages.host.Confirm(widget.Confirmation{
			Title:       i18n.T("lost.ask", title),
			HelpText:    i18n.T("lost.ask_help", name),
			YesLabel:    i18n.T("lost.report"),
			Destructive: true,
		},
			func() { l.reportLost(d.ID) })
	})
}

func (l *lostDevicePage) reportLost(signIn string) {
	l.pages.host.Send(protocol.ReportDeviceLost.At(string(l.person), signIn).Call, func(err error) {
		if err == nil || device.ErrorCode(err) == protocol.CodeNotFound { // not found: the device has signed out meanwhile
			l.devices.Reload()
		} else {
			l.devices.ShowError(err)
		}
	})
}
