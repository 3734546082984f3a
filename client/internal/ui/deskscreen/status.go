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

// StatusActions is the part of the controller that the server and device status page uses. The done callbacks may run
// on any goroutine.
type StatusActions interface {
	AllDevices(done func(found protocol.AllDevices, code string))
	HealthReport(language string, done func(found protocol.HealthReport, code string))
	SignOutDevice(person meeting.PersonID, device string, done func(code string))
	ServerLog(done func(found protocol.ServerLog, code string))
}

// asyncResult holds the result and the progress of a request to the server.
type asyncResult[T any] struct {
	value       T
	loaded      bool
	pending     bool
	refusalCode string
	requestSeq  int // used to ignore stale responses
}

func (a *asyncResult[T]) fetch(s *Screen, of func(done func(found T, code string))) {
	a.requestSeq++
	now := a.requestSeq
	a.pending, a.refusalCode = true, ""
	of(func(found T, code string) {
		s.lifecycle.Post(func() {
			if now != a.requestSeq {
				return
			}
			a.pending, a.refusalCode = false, code
			if code == "" {
				a.value, a.loaded = found, true
			}
			s.Refresh()
		})
	})
}

// state returns a value that changes with every request and response.
func (a *asyncResult[T]) state() any { return []any{a.requestSeq, a.pending, a.refusalCode} }

// placeholder returns an error banner with a retry button, or a loading message. It returns nil once the result has
// loaded.
func (a *asyncResult[T]) placeholder(again func()) []fyne.CanvasObject {
	switch {
	case a.refusalCode != "":
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, words.Refusal(a.refusalCode), words.T("common.retry"), again)}
	case !a.loaded:
		return []fyne.CanvasObject{widget.NewText(words.T("common.loading"), widget.StyleSecondary)}
	}
	return nil
}

// statusPage shows the server's health and log and the room's devices. It is meant for occasional use by an
// administrator.
type statusPage struct {
	screen         *Screen
	part           *pane.Component
	health         asyncResult[protocol.HealthReport]
	healthLanguage words.Language // language of the health report
	expanded       bool           // passed checks are listed too
	devices        asyncResult[protocol.AllDevices]
	log            asyncResult[protocol.ServerLog]
}

// NewStatusScreen creates the server and device status screen. The caller must call Close.
func NewStatusScreen(actions Actions, callbacks Callbacks) *Screen {
	s := newScreen(actions, nil, callbacks)
	s.status = &statusPage{screen: s, part: pane.NewFillComponent()}
	s.stack = pane.NewStack(s.status.part.Object())
	s.status.fetchAll()
	s.Refresh()
	return s
}

func (m *statusPage) fetchAll() {
	m.fetchHealth()
	m.fetchDevices()
	m.fetchLog()
}

func (m *statusPage) fetchHealth() {
	m.healthLanguage = words.Current()
	m.health.fetch(m.screen, func(done func(protocol.HealthReport, string)) {
		m.screen.actions.HealthReport(string(m.healthLanguage), done)
	})
}

func (m *statusPage) fetchDevices() { m.devices.fetch(m.screen, m.screen.actions.AllDevices) }
func (m *statusPage) fetchLog()     { m.log.fetch(m.screen, m.screen.actions.ServerLog) }

func (m *statusPage) refresh() {
	if m.healthLanguage != words.Current() {
		m.fetchHealth()
	}
	m.part.Show([]any{m.health.state(), m.expanded, m.devices.state(), m.log.state()}, m.build)
}

func (m *statusPage) build() fyne.CanvasObject {
	s := m.screen
	again := func() { m.fetchAll(); s.Refresh() }
	objects := slices.Concat(m.placeholder(again), m.buildHealth(), []fyne.CanvasObject{widget.Divider()}, m.devicesCard(), []fyne.CanvasObject{
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: words.T("sign_ins.title"), Subtitle: words.T("machine.sign_ins_help"), Chevron: true},
			func() { s.openSignIns("") }),
	}, m.logCard())
	if m.devices.loaded {
		objects = append(objects, widget.NewText(words.T("machine.version", versionOf(m.devices.value.Program)), widget.StyleSecondary))
	}
	check := widget.NewButton(words.T("machine.check_again"), widget.Outlined, again).WithIcon(icons.RefreshCw)
	if m.health.pending {
		check = widget.NewButton(words.T("machine.checking"), widget.Outlined, func() {}).WithIcon(icons.RefreshCw)
		check.Disable()
	}
	return pane.FormLayout(words.T("machine.title"), s.leave, widget.Flow(theme.Gap, check), objects...)
}

// placeholder returns at most one placeholder, because all three requests fail together when the server is
// unreachable.
func (m *statusPage) placeholder(again func()) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, rest := range [][]fyne.CanvasObject{m.log.placeholder(again), m.devices.placeholder(again), m.health.placeholder(again)} {
		if len(rest) > 0 {
			out = rest
		}
	}
	return out
}

// devicesCard returns the card with the device counts, which opens the device list.
func (m *statusPage) devicesCard() []fyne.CanvasObject {
	if !m.devices.loaded {
		return nil
	}
	all := m.devices.value
	online, signedIn, needAttention := 0, all.More, 0
	for _, d := range all.Devices {
		if d.Wipe == "" {
			signedIn++
		}
		if d.Online {
			online++
		}
		if hasProblems(all.Program, d) {
			needAttention++
		}
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: words.T("machine.devices"), Chevron: true,
		Subtitle: words.T("machine.devices_now", words.Number(online), words.Number(signedIn))}
	if needAttention > 0 {
		data.Chips = append(data.Chips, widget.NewChip(words.T("machine.to_see", words.Number(needAttention)), widget.ChipNotice))
	}
	return []fyne.CanvasObject{widget.NewCard(data, m.openDevices)}
}

// logCard returns the card with the time of the server's last warning or error.
func (m *statusPage) logCard() []fyne.CanvasObject {
	if !m.log.loaded {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: words.T("machine.log"), Chevron: true}
	if lines := m.log.value.Lines; len(lines) == 0 {
		data.Badge = widget.Badge{Done: true}
		data.Subtitle = words.T("machine.log_none", formatDateTime(m.log.value.Since))
		data.Chevron = false
		return []fyne.CanvasObject{widget.NewCard(data, nil)}
	}
	data.Subtitle = words.T("machine.log_last", formatDateTime(m.log.value.Lines[0].At))
	return []fyne.CanvasObject{widget.NewCard(data, m.openLog)}
}

// formatDateTime formats a time and date in the room's time zone.
func formatDateTime(t time.Time) string {
	t = t.In(workday.Zone)
	return words.Clock(t) + ", " + words.Date(t)
}

// versionOf extracts the version from a program string such as "phonghop 1.0".
func versionOf(program string) string {
	return program[strings.LastIndexByte(program, ' ')+1:]
}
