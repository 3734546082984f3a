package deskscreen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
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
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.Refusal(a.refusalCode), i18n.T("common.retry"), again)}
	case !a.loaded:
		return []fyne.CanvasObject{widget.NewText(i18n.T("common.loading"), widget.StyleSecondary)}
	}
	return nil
}

// statusPage shows the server's health and log and the room's devices. It is meant for occasional use by an
// administrator.
type statusPage struct {
	screen         *Screen
	part           *pane.Component
	health         asyncResult[protocol.HealthReport]
	healthLanguage i18n.Language // language of the health report
	expanded       bool          // passed checks are listed too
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
	m.healthLanguage = i18n.Current()
	m.health.fetch(m.screen, func(done func(protocol.HealthReport, string)) {
		m.screen.actions.HealthReport(string(m.healthLanguage), done)
	})
}

func (m *statusPage) fetchDevices() { m.devices.fetch(m.screen, m.screen.actions.AllDevices) }
func (m *statusPage) fetchLog()     { m.log.fetch(m.screen, m.screen.actions.ServerLog) }

func (m *statusPage) refresh() {
	if m.healthLanguage != i18n.Current() {
		m.fetchHealth()
	}
	m.part.Show([]any{m.health.state(), m.expanded, m.devices.state(), m.log.state()}, m.build)
}

func (m *statusPage) build() fyne.CanvasObject {
	s := m.screen
	again := func() { m.fetchAll(); s.Refresh() }
	objects := slices.Concat(m.placeholder(again), m.buildHealth(), []fyne.CanvasObject{widget.Divider()}, m.devicesCard(), []fyne.CanvasObject{
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: i18n.T("sign_ins.title"), Subtitle: i18n.T("machine.sign_ins_help"), Chevron: true},
			func() { s.openSignIns("") }),
	}, m.logCard())
	if m.devices.loaded {
		objects = append(objects, widget.NewText(i18n.T("machine.version", versionOf(m.devices.value.Program)), widget.StyleSecondary))
	}
	check := widget.NewButton(i18n.T("machine.check_again"), widget.Outlined, again).WithIcon(icons.RefreshCw)
	if m.health.pending {
		check = widget.NewButton(i18n.T("machine.checking"), widget.Outlined, func() {}).WithIcon(icons.RefreshCw)
		check.Disable()
	}
	return pane.FormLayout(i18n.T("machine.title"), s.leave, widget.Flow(theme.Gap, check), objects...)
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
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: i18n.T("machine.devices"), Chevron: true,
		Subtitle: i18n.T("machine.devices_now", i18n.Number(online), i18n.Number(signedIn))}
	if needAttention > 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("machine.to_see", i18n.Number(needAttention)), widget.ChipNotice))
	}
	return []fyne.CanvasObject{widget.NewCard(data, m.openDevices)}
}

// logCard returns the card with the time of the server's last warning or error.
func (m *statusPage) logCard() []fyne.CanvasObject {
	if !m.log.loaded {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: i18n.T("machine.log"), Chevron: true}
	if lines := m.log.value.Lines; len(lines) == 0 {
		data.Badge = widget.Badge{Done: true}
		data.Subtitle = i18n.T("machine.log_none", formatDateTime(m.log.value.Since))
		data.Chevron = false
		return []fyne.CanvasObject{widget.NewCard(data, nil)}
	}
	data.Subtitle = i18n.T("machine.log_last", formatDateTime(m.log.value.Lines[0].At))
	return []fyne.CanvasObject{widget.NewCard(data, m.openLog)}
}

// formatDateTime formats a time and date in the room's time zone.
func formatDateTime(t time.Time) string {
	t = t.In(workday.Zone)
	return i18n.Clock(t) + ", " + i18n.Date(t)
}

// versionOf extracts the version from a program string such as "phonghop 1.0".
func versionOf(program string) string {
	return program[strings.LastIndexByte(program, ' ')+1:]
}
