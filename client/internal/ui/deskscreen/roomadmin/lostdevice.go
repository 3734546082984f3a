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
	pages     *Pages
	person    meeting.PersonID
	component *pane.Component

	devices        []protocol.SignedInDevice
	responseCount  int
	requestPending bool
	lastErr        error
}

func (rp *Pages) openLostDevice(person meeting.PersonID) {
	l := &lostDevicePage{pages: rp, person: person, component: pane.NewSpaceFillingComponent()}
	l.fetchDevices()
	l.refresh()
	rp.host.Stack.Push(pane.Page{Object: l.component.Object(), Refresh: l.refresh})
}

// fetchDevices loads the devices on which the person is signed in.
func (l *lostDevicePage) fetchDevices() {
	l.requestPending, l.lastErr = true, nil
	l.pages.services.RoomAdmin.Devices(l.person, func(found []protocol.SignedInDevice, err error) {
		l.pages.host.Lifecycle.RunOnMainThread(func() {
			l.requestPending, l.lastErr = false, err
			l.responseCount++
			if err == nil {
				l.devices = found
			}
			l.pages.host.Stack.Refresh()
		})
	})
}

func (l *lostDevicePage) refresh() bool {
	p, exists := l.pages.roster().Person(l.person)
	if exists {
		l.component.RebuildIfChanged([]any{p.Name, l.responseCount, l.requestPending, device.ErrorCode(l.lastErr), i18n.CurrentLanguage()}, func() fyne.CanvasObject {
			objects := []fyne.CanvasObject{widget.NewText(p.Name, widget.StyleHeading), widget.NewText(i18n.T("lost.help"), widget.StyleSecondary)}
			return pane.FormLayout(i18n.T("lost.title"), l.pages.host.Back, nil, append(objects, l.buildDeviceCards(p.Name)...)...)
		})
	}
	return exists
}

func (l *lostDevicePage) buildDeviceCards(name string) (out []fyne.CanvasObject) {
	for _, d := range l.devices {
		out = append(out, l.buildDeviceCard(name, d))
	}
	switch {
	case l.lastErr != nil:
		out = append(out, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(l.lastErr), i18n.T("common.retry"), func() { l.fetchDevices(); l.refresh() }))
	case l.requestPending:
		out = append(out, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	case len(l.devices) == 0:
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
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: title, Subtitle: i18n.T("lost.since", datefmt.Time(since), i18n.FormatDate(since))}
	switch {
	case d.Current:
		data.Subtitle = i18n.Join("\n", data.Subtitle, i18n.T("lost.here"))
		return widget.NewCard(data, nil)
	case d.Wipe == protocol.WipeModeDeleteEverything:
		data.Subtitle = i18n.Join("\n", data.Subtitle, i18n.T("lost.reported"))
		return widget.NewCard(data, nil)
	case d.Wipe != "":
		data.Subtitle = i18n.Join("\n", data.Subtitle, i18n.T("lost.signed_out"))
	}
	data.ShowChevron = true
	return widget.NewCard(data, func() {
		l.pages.host.Confirm(widget.Confirmation{Title: i18n.T("lost.ask", title), HelpText: i18n.T("lost.ask_help", name), YesLabel: i18n.T("lost.report"), NoLabel: i18n.T("common.cancel"), Destructive: true},
			func() { l.reportLost(d.ID) })
	})
}

func (l *lostDevicePage) reportLost(signIn string) {
	l.requestPending = true
	l.refresh()
	l.pages.services.RoomAdmin.ReportDeviceLost(l.person, signIn, func(err error) {
		l.pages.host.Lifecycle.RunOnMainThread(func() {
			if err == nil || device.ErrorCode(err) == protocol.CodeNotFound { // not found: the device has signed out meanwhile
				l.fetchDevices()
			} else {
				l.requestPending, l.lastErr = false, err
			}
			l.pages.host.Stack.Refresh()
		})
	})
}
