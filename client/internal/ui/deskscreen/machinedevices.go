package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// What may be the matter with a device, by the keys of its words.
const (
	wantsDocuments = "machine.behind"
	wantsRoom      = "machine.full"
	wantsVersion   = "machine.other_version"
)

// toDo says what to do about each.
var toDo = map[string]string{wantsDocuments: "machine.behind_do", wantsRoom: "machine.full_do", wantsVersion: "machine.other_version_do"}

// troubles lists what somebody should see to: documents that are not there while it is connected, no room for them, and an app of another version than the
// server's. A browser has always the server's.
func troubles(server string, d protocol.DeviceState) (out []string) {
	if d.Wipe != "" {
		return nil
	}
	if d.Full {
		out = append(out, wantsRoom)
	} else if d.Online && d.Ready < d.Documents {
		out = append(out, wantsDocuments)
	}
	if !d.Browser && d.Program != "" && versionOf(d.Program) != versionOf(server) {
		out = append(out, wantsVersion)
	}
	return out
}

func wants(server string, d protocol.DeviceState) bool { return len(troubles(server, d)) > 0 }

// devicesPage lists the devices of the room.
type devicesPage struct {
	machine *machine
	find    *widget.TextField
	only    *widget.Choice
	rows    *sortable
	part    *pane.Component
	tail    *pane.Component
	most    int // how many are listed: to measure the words of all takes long
}

// devicesMore is how many devices are listed at first, and how many more each time.
const devicesMore = 200

// Which devices the list has.
const (
	onlyAll = iota
	onlyOnline
	onlyWanting
)

func (m *machine) openDevices() {
	s := m.screen
	p := &devicesPage{machine: m, most: devicesMore, part: pane.NewFillComponent(), tail: pane.NewComponent(), rows: newSortable(s.life, func() *widget.Scroll { return nil })}
	p.find = widget.NewTextField("", words.T("machine.find"))
	p.find.OnCancelled = s.back
	afresh := func() { p.most = devicesMore; p.refresh() }
	p.find.OnChanged = func(string) { afresh() }
	p.only = widget.NewChoice([]string{words.T("machine.all"), words.T("machine.online"), words.T("machine.wanting")}, onlyAll, func(int) { afresh() })
	p.rows.onTap = m.openDevice
	p.refresh()
	s.stack.Push(pane.Page{Object: p.part.Object(), Refresh: p.refresh})
}

func (p *devicesPage) refresh() bool {
	m := p.machine
	names := m.screen.names()
	found := p.found(names)
	rows := make([]sortRow, min(len(found), p.most))
	for i, d := range found[:len(rows)] {
		rows[i] = sortRow{branch: branch{id: d.ID}, card: m.deviceCard(d, names[meeting.PersonID(d.Person)])}
	}
	p.rows.set(rows, false, true)
	p.tail.Show([]any{len(found), len(rows), m.devices.state()}, func() fyne.CanvasObject {
		rest := m.devices.rest(func() { m.askDevices(); m.screen.Refresh() })
		if len(rest) == 0 && len(found) == 0 {
			rest = append(rest, widget.NewText(words.T("machine.none"), widget.StyleSecondary))
		}
		if len(rows) < len(found) {
			rest = append(rest, widget.NewButton(words.T("sign_ins.more"), widget.Outlined, func() { p.most += devicesMore; p.refresh() }))
		} else if more := m.devices.found.More; more > 0 {
			rest = append(rest, widget.NewText(words.T("machine.more", words.Number(more)), widget.StyleSecondary))
		}
		if len(rest) == 0 {
			return nil
		}
		return widget.Column(8, rest...)
	})
	if !p.part.Show(words.Current(), func() fyne.CanvasObject {
		return pane.FormLayout(words.T("machine.devices"), m.screen.back, nil, p.find, p.only, p.rows, p.tail.Object())
	}) {
		p.part.Object().Refresh()
	}
	return true
}

// found are the devices that are looked for, by the names of their people and their own.
func (p *devicesPage) found(names map[meeting.PersonID]string) []protocol.DeviceState {
	all := p.machine.devices.found
	chosen := slices.DeleteFunc(slices.Clone(all.Devices), func(d protocol.DeviceState) bool {
		return p.only.Selected() == onlyOnline && !d.Online || p.only.Selected() == onlyWanting && !wants(all.Program, d)
	})
	return text.FilterByName(chosen, p.find.Text(), func(d protocol.DeviceState) string { return names[meeting.PersonID(d.Person)] + " " + d.Device.Name })
}

// names are those of the room's people.
func (s *Screen) names() map[meeting.PersonID]string {
	out := map[meeting.PersonID]string{}
	for _, p := range s.actions.People().People {
		out[p.ID] = p.Name
	}
	return out
}

func deviceName(d protocol.DeviceState) string {
	if d.Device.Name == "" {
		return words.T("lost.unnamed")
	}
	return d.Device.Name
}

// deviceCard is a row of the list: whose device it is, and since when it is away.
func (m *machine) deviceCard(d protocol.DeviceState, person string) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: deviceName(d), Subtitle: joinedBy("\n", person, lastHere(d)), Chevron: true}
	if d.Online {
		data.Chips = append(data.Chips, widget.NewChip(words.T("machine.online"), widget.ChipLive))
	}
	for _, key := range troubles(m.devices.found.Program, d) {
		data.Chips = append(data.Chips, widget.NewChip(troubleText(key, d), widget.ChipNotice))
	}
	return data
}

func troubleText(key string, d protocol.DeviceState) string {
	if key == wantsDocuments {
		return words.N(key, d.Documents-d.Ready)
	}
	return words.T(key)
}

// lastHere says when a device that is away was here last; "" for one that is connected.
func lastHere(d protocol.DeviceState) string {
	switch {
	case d.Wipe == protocol.WipeAll:
		return words.T("lost.reported")
	case d.Wipe != "":
		return words.T("lost.signed_out")
	case d.Online:
		return ""
	case d.Seen.IsZero():
		return words.T("machine.since", moment(d.Since))
	}
	return words.T("machine.seen", moment(d.Seen))
}

// openDevice shows one device, and what can be done about it.
func (m *machine) openDevice(id string) {
	s := m.screen
	s.push(func() (any, bool) {
		d, ok := m.device(id)
		return []any{d, m.devices.state()}, ok
	}, func() fyne.CanvasObject {
		d, _ := m.device(id)
		p, _ := s.rosterPerson(meeting.PersonID(d.Person))
		objects := []fyne.CanvasObject{widget.NewText(deviceName(d), widget.StyleHeading), widget.NewText(p.Name, widget.StyleStrong), widget.NewText(m.facts(d), widget.StyleSecondary)}
		for _, key := range troubles(m.devices.found.Program, d) {
			objects = append(objects, widget.NewBanner(widget.BannerNotice, joinedBy(". ", troubleText(key, d), words.T(toDo[key])), "", nil))
		}
		if m.devices.failed != "" {
			objects = append(objects, widget.NewBanner(widget.BannerError, words.Refusal(m.devices.failed), "", nil))
		}
		return pane.FormLayout(words.T("machine.device"), s.back, nil, append(objects, m.deviceButtons(d, p.Name)...)...)
	})
}

func (m *machine) device(id string) (protocol.DeviceState, bool) {
	all := m.devices.found.Devices
	at := slices.IndexFunc(all, func(d protocol.DeviceState) bool { return d.ID == id })
	if at < 0 {
		return protocol.DeviceState{}, false
	}
	return all[at], true
}

// facts are the lines of what is known of a device.
func (m *machine) facts(d protocol.DeviceState) string {
	here := lastHere(d)
	if d.Online {
		here = words.T("machine.online")
	}
	system, program := "", ""
	if key := "machine.system." + d.System; d.System != "" && words.Has(key) {
		system = words.T(key)
	}
	if d.Browser {
		program = words.T("machine.browser")
	} else if d.Program != "" {
		program = words.T("machine.app", versionOf(d.Program))
	}
	documents := ""
	if d.Documents > 0 {
		documents = words.T("machine.documents", words.Number(d.Ready), words.Number(d.Documents))
	}
	return joinedBy("\n", here, joined(system, program), documents, words.T("machine.since", moment(d.Since)))
}

// deviceButtons say what each means before it is done. The device in hand is neither lost nor to be signed out from here.
func (m *machine) deviceButtons(d protocol.DeviceState, name string) []fyne.CanvasObject {
	if d.Current {
		return []fyne.CanvasObject{widget.NewText(words.T("lost.here"), widget.StyleSecondary)}
	}
	if d.Wipe == protocol.WipeAll {
		return nil
	}
	s, title := m.screen, deviceName(d)
	person := meeting.PersonID(d.Person)
	var out []fyne.CanvasObject
	if d.Wipe == "" {
		out = append(out, widget.NewButton(words.T("machine.sign_out"), widget.Outlined, func() {
			s.ask(widget.Confirmation{Title: words.T("machine.sign_out_ask", title), Help: words.T("machine.sign_out_help", name), Yes: words.T("signin.sign_out"), No: words.T("common.cancel")},
				func() { s.actions.SignOutDevice(person, d.ID, m.done()) })
		}).WithIcon(icons.LogOut), widget.NewText(words.T("machine.sign_out_help", name), widget.StyleSecondary))
	}
	return append(out, widget.NewButton(words.T("machine.lose"), widget.Danger, func() {
		s.ask(widget.Confirmation{Title: words.T("lost.ask", title), Help: words.T("lost.ask_help", name), Yes: words.T("lost.report"), No: words.T("common.cancel"), Destructive: true},
			func() { s.actions.ReportDeviceLost(person, d.ID, m.done()) })
	}).WithIcon(icons.Trash2), widget.NewText(words.T("lost.ask_help", name), widget.StyleSecondary))
}

// done asks how the devices stand once something was done about one; one that has signed out meanwhile is none any more.
func (m *machine) done() func(code string) {
	return m.screen.life.Callback(func(code string) {
		if code == "" || code == protocol.CodeNotFound {
			m.askDevices()
		} else {
			m.devices.failed = code
		}
		m.screen.Refresh()
	})
}
