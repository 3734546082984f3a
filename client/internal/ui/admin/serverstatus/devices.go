// Package serverstatus has the administrator's sections about the server: its devices, mail settings, backups, the
// certificates that it trusts for signatures, and its log of errors.
package serverstatus

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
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
var adviceTranslationKeysByProblem = map[string]string{
	problemMissingDocuments: "server_status.behind_do",
	problemStorageFull:      "server_status.full_do",
	problemVersionMismatch:  "server_status.other_version_do",
}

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

// CountDevices counts the devices that are connected, that are signed in, and that have a problem.
func CountDevices(all protocol.AllDevices) (online, signedIn, withProblems int) {
	for _, d := range all.Devices {
		if d.Wipe == "" {
			signedIn++
		}
		if d.Online {
			online++
		}
		if len(deviceProblems(all.Program, d)) > 0 {
			withProblems++
		}
	}

	return online, signedIn + all.More, withProblems
}

// parseProgramVersion extracts the version from a program string such as "phonghop 1.0".
func parseProgramVersion(program string) string {
	return program[strings.LastIndexByte(program, ' ')+1:]
}

type deviceList struct {
	host    *pane.Host
	service *admin.RoomService
	devices pane.Remote[protocol.AllDevices]
}

// Devices returns the table of the devices that are signed in.
func Devices(h *pane.Host, service *admin.RoomService) *section.View {
	s := &deviceList{host: h, service: service}
	s.devices.Load(h, protocol.ListDevices.At(), nil)
	view := section.NewRemoteTable(&s.devices, s.list, s.openDevice)
	view.Actions = func() section.Actions {
		return section.Actions{Buttons: []widget.MenuItem{section.Action("common.reload", icons.RefreshCw, s.devices.Reload)}}
	}
	return view
}

func (s *deviceList) list() section.Listing {
	l := section.Listing{Columns: []table.Column{
		section.Column("server_status.device", 150, 1),
		section.Whole("desk.column_name", 180, 1),
		section.Filter("schedule.state", 170, 1),
		section.Column("server_status.seen_column", 170, 0),
		section.Filter("server_status.wanting", 200, 2),
	}}

	names := map[string]string{}
	for _, p := range s.service.People().People {
		names[string(p.ID)] = p.Name
	}

	for _, d := range s.devices.Value.Devices {
		state := table.Cell{Text: i18n.T("server_status.offline"), Color: theme.SecondaryTextColor}
		if d.Online {
			state = table.ChipCell(i18n.T("server_status.online"), widget.ChipPositive)
		} else if d.Wipe != "" {
			state.Text = lastSeenText(d)
		}

		problems := table.Cell{Color: theme.NegativeColor}
		for _, key := range deviceProblems(s.devices.Value.Program, d) {
			problems.Text = i18n.JoinWithDots(problems.Text, problemText(key, d))
		}

		l.Rows = append(l.Rows, table.Row{ID: d.ID, Cells: []table.Cell{{Text: deviceName(d)},
			{Text: names[d.Person], SortKey: text.NameSortKey(names[d.Person])}, state, section.TimeCell(d.Seen), problems}})
	}

	if more := s.devices.Value.More; more > 0 {
		note := i18n.T("server_status.more", i18n.FormatNumber(more))
		l.Notes = append(l.Notes, section.Note(note))
	}

	return l
}

func deviceName(d protocol.DeviceState) string {
	if d.Device.Name == "" {
		return i18n.T("lost.unnamed")
	}
	return d.Device.Name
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
		return i18n.T("server_status.since", section.FormatTime(d.Since))
	}

	return i18n.T("server_status.seen", section.FormatTime(d.Seen))
}

type deviceModel struct {
	device                    protocol.DeviceState
	personName, serverVersion string
	err                       error
}

// openDevice shows the details and actions of one device.
func (s *deviceList) openDevice(id string) {
	var m deviceModel
	load := func() (any, bool) {
		d, ok := s.findDevice(id)
		p, _ := s.service.People().Person(meeting.PersonID(d.Person))
		m = deviceModel{device: d, personName: p.Name, serverVersion: s.devices.Value.Program, err: s.devices.Err}
		return m, ok
	}

	s.host.Push(&pane.Page{IsPanel: true, Load: load, Build: func() fyne.CanvasObject { return s.buildDevice(m) }})
}

func (s *deviceList) buildDevice(m deviceModel) fyne.CanvasObject {
	d := m.device
	objects := []fyne.CanvasObject{
		widget.NewText(deviceName(d), widget.StyleHeading),
		widget.NewText(m.personName, widget.StyleStrong),
		widget.NewText(s.deviceDetailsText(d), widget.StyleSecondary),
	}

	for _, key := range deviceProblems(m.serverVersion, d) {
		objects = append(objects, widget.NewBanner(
			widget.BannerNotice,
			i18n.Join(". ", problemText(key, d), i18n.T(adviceTranslationKeysByProblem[key])),
			"",
			nil,
		))
	}

	if m.err != nil {
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(m.err), "", nil))
	}

	return pane.FormLayout(i18n.T("server_status.device"), s.host.Back, nil, append(objects, s.deviceButtons(d, m.personName)...)...)
}

func (s *deviceList) findDevice(id string) (protocol.DeviceState, bool) {
	all := s.devices.Value.Devices
	at := slices.IndexFunc(all, func(d protocol.DeviceState) bool { return d.ID == id })
	if at < 0 {
		return protocol.DeviceState{}, false
	}
	return all[at], true
}

// deviceDetailsText returns the details of a device as multi-line text.
func (s *deviceList) deviceDetailsText(d protocol.DeviceState) string {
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

	return i18n.Join("\n", here, i18n.JoinWithDots(system, program), documents, i18n.T("server_status.since", section.FormatTime(d.Since)))
}

// deviceButtons returns the buttons that sign a device out and report it as lost, each with an explanation. It returns
// neither button for the device that the user is using, or for that of a guest from another room.
func (s *deviceList) deviceButtons(d protocol.DeviceState, name string) []fyne.CanvasObject {
	if d.Current {
		return []fyne.CanvasObject{widget.NewText(i18n.T("lost.here"), widget.StyleSecondary)}
	}
	if d.Wipe == protocol.WipeModeAll {
		return nil
	}
	if d.HomeRoom != "" {
		return []fyne.CanvasObject{widget.NewText(i18n.T("desk.ask_home_room", d.HomeRoom), widget.StyleSecondary)}
	}

	h := s.host
	title := deviceName(d)

	var out []fyne.CanvasObject
	if d.Wipe == "" {
		out = append(out, section.Row(widget.NewButton(i18n.T("server_status.sign_out"), widget.ButtonTinted, func() {
			h.Confirm(widget.Confirmation{
				Title:    i18n.T("server_status.sign_out_ask", title),
				HelpText: i18n.T("server_status.sign_out_help", name),
				YesLabel: i18n.T("signin.sign_out"),
			},
				func() { h.Send(protocol.SignOutDevice.At(d.Person, d.ID).Call, s.onDeviceAction) })
		}).WithIcon(icons.LogOut)), widget.NewText(i18n.T("server_status.sign_out_help", name), widget.StyleSecondary))
	}

	return append(out, section.Row(widget.NewButton(i18n.T("server_status.lose"), widget.ButtonDestructive, func() {
		h.Confirm(widget.Confirmation{
			Title:       i18n.T("lost.ask", title),
			HelpText:    i18n.T("lost.ask_help", name),
			YesLabel:    i18n.T("lost.report"),
			Destructive: true,
		},
			func() { h.Send(protocol.ReportDeviceLost.At(d.Person, d.ID).Call, s.onDeviceAction) })
	}).WithIcon(icons.Trash2)), widget.NewText(i18n.T("lost.ask_help", name), widget.StyleSecondary))
}

// onDeviceAction reloads the device list after an action on a device. It treats a "not found" error as success, because
// that error means that the device has already signed out.
func (s *deviceList) onDeviceAction(err error) {
	if err == nil || device.ErrorCode(err) == protocol.CodeNotFound {
		s.devices.Reload()
	} else {
		s.devices.ShowError(err)
	}
}
