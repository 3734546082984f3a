package deskscreen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/workday"
)

// Machine is what the page of the server and its devices asks of the controller. A done function is called on any goroutine.
type Machine interface {
	AllDevices(done func(found protocol.AllDevices, code string))
	HealthReport(language string, done func(found protocol.HealthReport, code string))
	SignOutDevice(person meeting.PersonID, device string, done func(code string))
	ServerLog(done func(found protocol.ServerLog, code string))
}

// asked is an answer of the server, or how far it is on its way.
type asked[T any] struct {
	found  T
	known  bool
	under  bool
	failed string // refusal code
	count  int    // of questions, so that a late answer does not overtake a newer one
}

func (a *asked[T]) ask(s *Screen, of func(done func(found T, code string))) {
	a.count++
	now := a.count
	a.under, a.failed = true, ""
	of(func(found T, code string) {
		s.life.Post(func() {
			if now != a.count {
				return
			}
			a.under, a.failed = false, code
			if code == "" {
				a.found, a.known = found, true
			}
			s.Refresh()
		})
	})
}

// state is what changes with every answer.
func (a *asked[T]) state() any { return []any{a.count, a.under, a.failed} }

// rest says what stands where there is no answer yet, and how to ask again; nothing once there is one.
func (a *asked[T]) rest(again func()) []fyne.CanvasObject {
	switch {
	case a.failed != "":
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, words.Refusal(a.failed), words.T("common.retry"), again)}
	case !a.known:
		return []fyne.CanvasObject{widget.NewText(words.T("common.loading"), widget.StyleSecondary)}
	}
	return nil
}

// machine is for who looks after the server and the devices, perhaps once a month.
type machine struct {
	screen  *Screen
	part    *pane.Component
	health  asked[protocol.HealthReport]
	told    words.Language // in which the health is told
	unfold  bool           // what is good is shown too
	devices asked[protocol.AllDevices]
	log     asked[protocol.ServerLog]
}

// NewMachine makes the page of the server and its devices. It must be closed.
func NewMachine(actions Actions, leads Leads) *Screen {
	s := newScreen(actions, nil, leads)
	s.machine = &machine{screen: s, part: pane.NewFillComponent()}
	s.stack = pane.NewStack(s.machine.part.Object())
	s.machine.ask()
	s.Refresh()
	return s
}

func (m *machine) ask() {
	m.askHealth()
	m.askDevices()
	m.askLog()
}

func (m *machine) askHealth() {
	m.told = words.Current()
	m.health.ask(m.screen, func(done func(protocol.HealthReport, string)) { m.screen.actions.HealthReport(string(m.told), done) })
}

func (m *machine) askDevices() { m.devices.ask(m.screen, m.screen.actions.AllDevices) }
func (m *machine) askLog()     { m.log.ask(m.screen, m.screen.actions.ServerLog) }

func (m *machine) refresh() {
	if m.told != words.Current() {
		m.askHealth()
	}
	m.part.Show([]any{m.health.state(), m.unfold, m.devices.state(), m.log.state()}, m.build)
}

func (m *machine) build() fyne.CanvasObject {
	s := m.screen
	again := func() { m.ask(); s.Refresh() }
	objects := slices.Concat(m.rest(again), m.healthParts(), []fyne.CanvasObject{widget.Divider()}, m.devicesCard(), []fyne.CanvasObject{
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: words.T("sign_ins.title"), Subtitle: words.T("machine.sign_ins_help"), Chevron: true},
			func() { s.openSignIns("") }),
	}, m.logCard())
	if m.devices.known {
		objects = append(objects, widget.NewText(words.T("machine.version", versionOf(m.devices.found.Program)), widget.StyleSecondary))
	}
	check := widget.NewButton(words.T("machine.check_again"), widget.Outlined, again).WithIcon(icons.RefreshCw)
	if m.health.under {
		check = widget.NewButton(words.T("machine.checking"), widget.Outlined, func() {}).WithIcon(icons.RefreshCw)
		check.Disable()
	}
	return pane.FormLayout(words.T("machine.title"), s.leave, widget.Flow(theme.Gap, check), objects...)
}

// rest says once why something is not there: three answers fail together where the server is away.
func (m *machine) rest(again func()) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, rest := range [][]fyne.CanvasObject{m.log.rest(again), m.devices.rest(again), m.health.rest(again)} {
		if len(rest) > 0 {
			out = rest
		}
	}
	return out
}

// devicesCard counts the devices and leads to them.
func (m *machine) devicesCard() []fyne.CanvasObject {
	if !m.devices.known {
		return nil
	}
	all := m.devices.found
	online, signedIn, wanting := 0, all.More, 0
	for _, d := range all.Devices {
		if d.Wipe == "" {
			signedIn++
		}
		if d.Online {
			online++
		}
		if wants(all.Program, d) {
			wanting++
		}
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: words.T("machine.devices"), Chevron: true,
		Subtitle: words.T("machine.devices_now", words.Number(online), words.Number(signedIn))}
	if wanting > 0 {
		data.Chips = append(data.Chips, widget.NewChip(words.T("machine.to_see", words.Number(wanting)), widget.ChipNotice))
	}
	return []fyne.CanvasObject{widget.NewCard(data, m.openDevices)}
}

// logCard says when the server had something to complain about last.
func (m *machine) logCard() []fyne.CanvasObject {
	if !m.log.known {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: words.T("machine.log"), Chevron: true}
	if lines := m.log.found.Lines; len(lines) == 0 {
		data.Badge = widget.Badge{Done: true}
		data.Subtitle = words.T("machine.log_none", moment(m.log.found.Since))
		data.Chevron = false
		return []fyne.CanvasObject{widget.NewCard(data, nil)}
	}
	data.Subtitle = words.T("machine.log_last", moment(m.log.found.Lines[0].At))
	return []fyne.CanvasObject{widget.NewCard(data, m.openLog)}
}

// moment writes a time with its day, in the room's zone.
func moment(t time.Time) string {
	t = t.In(workday.Zone)
	return words.Clock(t) + ", " + words.Date(t)
}

// versionOf is the version in what a program says of itself, "phonghop 1.0".
func versionOf(program string) string {
	return program[strings.LastIndexByte(program, ' ')+1:]
}
