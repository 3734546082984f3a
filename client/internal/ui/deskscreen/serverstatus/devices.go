package serverstatus

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Device problems. The values are i18n keys.
const (
	problemMissingDocuments = "server_status.behind"
	problemStorageFull      = "server_status.full"
	problemVersionMismatch  = "server_status.other_version"
)

// adviceTranslationKeysByProblem maps each device problem to the translation key of the advice on how to fix that
// problem.
var adviceTranslationKeysByProblem = map[string]string{problemMissingDocuments: "server_status.behind_do", problemStorageFull: "server_status.full_do", problemVersionMismatch: "server_status.other_version_do"}

// deviceProblems returns the problems of a device. A device may be online but lack documents, have full storage, or run
// an app version that differs from the server's. A browser client always runs the server's version, so it never has the
// last problem.
func deviceProblems(serverVersion string, d protocol.DeviceState) (out []string) {
	if d.Wipe != "" {
		return nil
	}
	if d.Full {
		out = append(out, problemStorageFull)
	} else if d.Online && d.Ready < d.Documents {
		out = append(out, problemMissingDocuments)
	}
	if !d.Browser && d.Program != "" && parseProgramVersion(d.Program) != parseProgramVersion(serverVersion) {
		out = append(out, problemVersionMismatch)
	}
	return out
}

func hasProblems(serverVersion string, d protocol.DeviceState) bool {
	return len(deviceProblems(serverVersion, d)) > 0
}

// devicesPage lists the devices of the room.
type devicesPage struct {
	screen           *Screen
	searchField      *input.TextField
	filter           *input.Choice
	deviceList       *sortable.List
	component        *pane.Component
	footer           *pane.Component
	maxListedDevices int // maximum rows listed, because measuring all texts is slow
}

// devicesPageSize is the number of devices listed initially and added by the "show more" button.
const devicesPageSize = 200

// Filters of the device list.
const (
	filterAll = iota
	filterOnline
	filterProblems
)

func (s *Screen) openDeviceListPage() {
	h := s.host
	p := &devicesPage{screen: s, maxListedDevices: devicesPageSize, component: pane.NewSpaceFillingComponent(), footer: pane.NewComponent(), deviceList: sortable.NewList(h.Lifecycle, nil)}
	p.searchField = input.NewTextField("", i18n.T("server_status.find"))
	p.searchField.OnCancelled = h.Back
	reload := func() { p.maxListedDevices = devicesPageSize; p.refresh() }
	p.searchField.OnChanged = func(string) { reload() }
	p.filter = input.NewChoice([]string{i18n.T("server_status.all"), i18n.T("server_status.online"), i18n.T("server_status.wanting")}, filterAll, func(int) { reload() })
	p.deviceList.OnTap = s.openDeviceDetailsPage
	p.refresh()
	h.Stack.Push(pane.Page{Object: p.component.Object(), Refresh: p.refresh})
}

func (p *devicesPage) refresh() bool {
	s := p.screen
	names := s.personNamesByID()
	found := p.filteredDevices(names)
	rows := make([]sortable.Row, min(len(found), p.maxListedDevices))
	for i, d := range found[:len(rows)] {
		rows[i] = sortable.Row{ID: d.ID, Card: s.deviceCard(d, names[meeting.PersonID(d.Person)])}
	}
	p.deviceList.SetRows(rows, false, true)
	p.footer.RebuildIfChanged([]any{len(found), len(rows), s.devices.Revision}, func() fyne.CanvasObject {
		rest := s.devices.Status()
		if len(rest) == 0 && len(found) == 0 {
			rest = append(rest, widget.NewText(i18n.T("server_status.none"), widget.StyleSecondary))
		}
		if len(rows) < len(found) {
			rest = append(rest, widget.NewButton(i18n.T("sign_ins.more"), widget.ButtonTinted, func() { p.maxListedDevices += devicesPageSize; p.refresh() }))
		} else if more := s.devices.Value.More; more > 0 {
			rest = append(rest, widget.NewText(i18n.T("server_status.more", i18n.FormatNumber(more)), widget.StyleSecondary))
		}
		if len(rest) == 0 {
			return nil
		}
		return widget.Column(8, rest...)
	})
	if !p.component.RebuildIfChanged(i18n.CurrentLanguage(), func() fyne.CanvasObject {
		return pane.FormLayout(i18n.T("server_status.devices"), s.host.Back, nil, p.searchField, p.filter, p.deviceList, p.footer.Object())
	}) {
		p.component.Object().Refresh()
	}
	return true
}

// filteredDevices returns the devices that match the filter. The search text must match the name of the device or of
// its user.
func (p *devicesPage) filteredDevices(names map[meeting.PersonID]string) []protocol.DeviceState {
	all := p.screen.devices.Value
	chosen := slices.DeleteFunc(slices.Clone(all.Devices), func(d protocol.DeviceState) bool {
		return p.filter.Selected() == filterOnline && !d.Online || p.filter.Selected() == filterProblems && !hasProblems(all.Program, d)
	})
	return text.FilterByName(chosen, p.searchField.Text(), func(d protocol.DeviceState) string { return names[meeting.PersonID(d.Person)] + " " + d.Device.Name })
}

// personNamesByID returns the names of the people on the roster.
func (s *Screen) personNamesByID() map[meeting.PersonID]string {
	out := map[meeting.PersonID]string{}
	for _, p := range s.service.People().People {
		out[p.ID] = p.Name
	}
	return out
}

func deviceName(d protocol.DeviceState) string {
	if d.Device.Name == "" {
		return i18n.T("lost.unnamed")
	}
	return d.Device.Name
}

// deviceCard returns the list row of a device: its user and when it was last seen.
func (s *Screen) deviceCard(d protocol.DeviceState, person string) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: deviceName(d), Subtitle: i18n.Join("\n", person, lastSeenText(d)), ShowChevron: true}
	if d.Online {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("server_status.online"), widget.ChipPositive))
	}
	for _, key := range deviceProblems(s.devices.Value.Program, d) {
		data.Chips = append(data.Chips, widget.NewChip(problemText(key, d), widget.ChipNegative))
	}
	return data
}

func problemText(key string, d protocol.DeviceState) string {
	if key == problemMissingDocuments {
		return i18n.N(key, d.Documents-d.Ready)
	}
	return i18n.T(key)
}

// lastSeenText describes when an offline device was last seen. It returns "" for a connected device.
func lastSeenText(d protocol.DeviceState) string {
	switch {
	case d.Wipe == protocol.WipeModeAll:
		return i18n.T("lost.reported")
	case d.Wipe != "":
		return i18n.T("lost.signed_out")
	case d.Online:
		return ""
	case d.Seen.IsZero():
		return i18n.T("server_status.since", formatDateTime(d.Since))
	}
	return i18n.T("server_status.seen", formatDateTime(d.Seen))
}

// openDeviceDetailsPage shows the details and actions of one device.
func (s *Screen) openDeviceDetailsPage(id string) {
	h := s.host
	h.Push(func() (any, bool) {
		d, ok := s.findDevice(id)
		return []any{d, s.devices.Revision}, ok
	}, func() fyne.CanvasObject {
		d, _ := s.findDevice(id)
		p, _ := s.service.People().Person(meeting.PersonID(d.Person))
		objects := []fyne.CanvasObject{widget.NewText(deviceName(d), widget.StyleHeading), widget.NewText(p.Name, widget.StyleStrong), widget.NewText(s.deviceDetailsText(d), widget.StyleSecondary)}
		for _, key := range deviceProblems(s.devices.Value.Program, d) {
			objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.Join(". ", problemText(key, d), i18n.T(adviceTranslationKeysByProblem[key])), "", nil))
		}
		if s.devices.Err != nil {
			objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(s.devices.Err), "", nil))
		}
		return pane.FormLayout(i18n.T("server_status.device"), h.Back, nil, append(objects, s.deviceButtons(d, p.Name)...)...)
	})
}

func (s *Screen) findDevice(id string) (protocol.DeviceState, bool) {
	all := s.devices.Value.Devices
	at := slices.IndexFunc(all, func(d protocol.DeviceState) bool { return d.ID == id })
	if at < 0 {
		return protocol.DeviceState{}, false
	}
	return all[at], true
}

// deviceDetailsText returns the details of a device as multi-line text.
func (s *Screen) deviceDetailsText(d protocol.DeviceState) string {
	here := lastSeenText(d)
	if d.Online {
		here = i18n.T("server_status.online")
	}
	system, program := "", ""
	if key := "server_status.system." + d.System; d.System != "" && i18n.HasTranslation(key) {
		system = i18n.T(key)
	}
	if d.Browser {
		program = i18n.T("server_status.browser")
	} else if d.Program != "" {
		program = i18n.T("server_status.app", parseProgramVersion(d.Program))
	}
	documents := ""
	if d.Documents > 0 {
		documents = i18n.T("server_status.documents", i18n.FormatNumber(d.Ready), i18n.FormatNumber(d.Documents))
	}
	return i18n.Join("\n", here, i18n.JoinWithDots(system, program), documents, i18n.T("server_status.since", formatDateTime(d.Since)))
}

// deviceButtons returns the buttons that sign a device out and report it as lost, each with an explanation. It returns
// neither button for the device that the user is using.
func (s *Screen) deviceButtons(d protocol.DeviceState, name string) []fyne.CanvasObject {
	if d.Current {
		return []fyne.CanvasObject{widget.NewText(i18n.T("lost.here"), widget.StyleSecondary)}
	}
	if d.Wipe == protocol.WipeModeAll {
		return nil
	}
	h, title := s.host, deviceName(d)
	var out []fyne.CanvasObject
	if d.Wipe == "" {
		out = append(out, widget.NewButton(i18n.T("server_status.sign_out"), widget.ButtonTinted, func() {
			h.Confirm(widget.Confirmation{Title: i18n.T("server_status.sign_out_ask", title), HelpText: i18n.T("server_status.sign_out_help", name), YesLabel: i18n.T("signin.sign_out"), NoLabel: i18n.T("common.cancel")},
				func() { h.Send(protocol.SignOutDevice.At(d.Person, d.ID).Call, s.onDeviceAction) })
		}).WithIcon(icons.LogOut), widget.NewText(i18n.T("server_status.sign_out_help", name), widget.StyleSecondary))
	}
	return append(out, widget.NewButton(i18n.T("server_status.lose"), widget.ButtonDestructive, func() {
		h.Confirm(widget.Confirmation{Title: i18n.T("lost.ask", title), HelpText: i18n.T("lost.ask_help", name), YesLabel: i18n.T("lost.report"), NoLabel: i18n.T("common.cancel"), Destructive: true},
			func() { h.Send(protocol.ReportDeviceLost.At(d.Person, d.ID).Call, s.onDeviceAction) })
	}).WithIcon(icons.Trash2), widget.NewText(i18n.T("lost.ask_help", name), widget.StyleSecondary))
}

// onDeviceAction reloads the device list after an action on a device. It treats a "not found" error as success, because
// that error means that the device has already signed out.
func (s *Screen) onDeviceAction(err error) {
	if err == nil || device.ErrorCode(err) == protocol.CodeNotFound {
		s.devices.Reload()
	} else {
		s.devices.ShowError(err)
	}
}
