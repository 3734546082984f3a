// Package serverstatus is the administrator's screen with the server's health, its log, the room's devices, its
// mail settings and the certificates that it trusts for signatures. Screen is the main type.
package serverstatus

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/handling"
	"phonghop/client/internal/ui/deskscreen/identityscreen"
	"phonghop/client/internal/ui/deskscreen/integrations"
	"phonghop/client/internal/ui/deskscreen/securityprofile"
	"phonghop/client/internal/ui/deskscreen/signinlog"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface {
	integrations.Service
	identityscreen.Service
	securityprofile.Service
	MailService
	ReportDeviceLost(person meeting.PersonID, device string, done func(error))
	AllDevices(done func(found protocol.AllDevices, err error))
	HealthReport(language string, done func(found protocol.HealthReport, err error))
	SignOutDevice(person meeting.PersonID, device string, done func(error))
	ServerLog(done func(found protocol.ServerLog, err error))
	SignatureTrust(done func(protocol.SignatureTrust, error))
	AddSignatureTrust(file admin.File, done func(protocol.SignatureTrust, error))
	RemoveSignatureTrust(id string, done func(protocol.SignatureTrust, error))
}

// asyncResult holds the result and the progress of a request to the server.
type asyncResult[T any] struct {
	value          T
	loaded         bool
	requestPending bool
	lastErr        error
	requestSeq     int // used to ignore stale responses
}

func (a *asyncResult[T]) fetch(h *pane.Host, request func(done func(found T, err error))) {
	a.requestSeq++
	seq := a.requestSeq
	a.requestPending, a.lastErr = true, nil
	request(func(found T, err error) {
		h.Lifecycle.RunOnMainThread(func() {
			if seq != a.requestSeq {
				return
			}
			a.requestPending, a.lastErr = false, err
			if err == nil {
				a.value, a.loaded = found, true
			}
			h.Refresh()
		})
	})
}

// modelForRedraw returns a value that changes whenever a request starts or a response arrives. The screen redraws when
// this value changes.
func (a *asyncResult[T]) modelForRedraw() any {
	return []any{a.requestSeq, a.requestPending, device.ErrorCode(a.lastErr)}
}

// buildLoadingOrErrorView returns an error banner with a retry button, or a loading message. It returns nil once the
// result has loaded.
func (a *asyncResult[T]) buildLoadingOrErrorView(retry func()) []fyne.CanvasObject {
	switch {
	case a.lastErr != nil:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.ErrorMessage(a.lastErr), i18n.T("common.retry"), retry)}
	case !a.loaded:
		return []fyne.CanvasObject{widget.NewText(i18n.T("common.loading"), widget.StyleSecondary)}
	}
	return nil
}

// Screen shows the server's health and log and the room's devices. It is meant for occasional use by an
// administrator.
type Screen struct {
	// PickTrustFiles lets the user choose certificates and revocation lists. The caller of New must set it.
	PickTrustFiles func(onChosen func([]admin.File))
	// Handling serves the page for the independent LAN mode. The caller of New must set it.
	Handling handling.Service

	host             *pane.Host
	service          Service
	onLeave          func()
	component        *pane.Component
	healthReport     asyncResult[protocol.HealthReport]
	healthLanguage   i18n.Language // language of the health report
	showPassedChecks bool          // passed checks are listed too
	// showTechnicalDetails shows the commands and paths in the health checks.
	showTechnicalDetails bool
	devices              asyncResult[protocol.AllDevices]
	serverLog            asyncResult[protocol.ServerLog]
}

// New creates the screen. onLeave is called when the user leaves the screen. The save function saves a file on the
// device; see pane.Host.Save. The caller must call Close, and must call all methods on the main goroutine.
func New(service Service, onLeave func(), save func(name string, data []byte, done func(error))) *Screen {
	s := &Screen{service: service, onLeave: onLeave, component: pane.NewSpaceFillingComponent()}
	s.host = pane.NewScreenContext(nil, s.Refresh)
	s.host.Stack, s.host.Save = pane.NewStack(s.component.Object()), save
	s.fetchAll()
	s.Refresh()
	return s
}

// Object returns the root object to put in the window.
func (s *Screen) Object() fyne.CanvasObject { return s.host.Stack.Object() }

// Back closes the top page and reports whether there was one.
func (s *Screen) Back() bool { return s.host.Stack.HandleEscape() }

// Close makes the screen ignore server responses that arrive afterwards.
func (s *Screen) Close() { s.host.Close() }

func (s *Screen) fetchAll() {
	s.fetchHealth()
	s.fetchDevices()
	s.fetchLog()
}

func (s *Screen) fetchHealth() {
	s.healthLanguage = i18n.CurrentLanguage()
	s.healthReport.fetch(s.host, func(done func(protocol.HealthReport, error)) {
		s.service.HealthReport(string(s.healthLanguage), done)
	})
}

func (s *Screen) fetchDevices() { s.devices.fetch(s.host, s.service.AllDevices) }

func (s *Screen) fetchLog() { s.serverLog.fetch(s.host, s.service.ServerLog) }

// Refresh redraws what has changed. Call it after every change of models, language or theme.
func (s *Screen) Refresh() {
	if s.healthLanguage != i18n.CurrentLanguage() {
		s.fetchHealth()
	}
	s.component.RebuildIfChanged([]any{s.healthReport.modelForRedraw(), s.showPassedChecks, s.showTechnicalDetails, s.devices.modelForRedraw(), s.serverLog.modelForRedraw()}, s.build)
	s.host.Stack.Refresh()
}

func (s *Screen) build() fyne.CanvasObject {
	h := s.host
	again := func() { s.fetchAll(); h.Refresh() }
	objects := slices.Concat(s.buildLoadingOrErrorView(again), s.buildHealthCheckCards(), []fyne.CanvasObject{widget.Divider()}, s.devicesCard(), []fyne.CanvasObject{
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: i18n.T("sign_ins.title"), Subtitle: i18n.T("machine.sign_ins_help"), ShowChevron: true},
			func() { signinlog.Open(h, s.service) }),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.ShieldCheck}, Title: i18n.T("trust.title"), Subtitle: i18n.T("trust.summary"), ShowChevron: true}, s.openTrustPage),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Send}, Title: i18n.T("mail.title"), Subtitle: i18n.T("mail.summary"), ShowChevron: true}, s.openMailPage),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.KeyRound}, Title: i18n.T("integrations.title"), Subtitle: i18n.T("integrations.summary"), ShowChevron: true},
			func() { integrations.Open(h, s.service) }),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: i18n.T("identity.title"), Subtitle: i18n.T("identity.summary"), ShowChevron: true},
			func() { identityscreen.Open(h, s.service) }),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Lock}, Title: i18n.T("security.title"), Subtitle: i18n.T("security.summary"), ShowChevron: true},
			func() { securityprofile.Open(h, s.service) }),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.WifiOff}, Title: i18n.T("handling.lan"), Subtitle: i18n.T("handling.lan_summary"), ShowChevron: true},
			func() { handling.Pages{Host: h, Service: s.Handling}.OpenIndependentLAN() }),
	}, s.logCard())
	if s.devices.loaded {
		objects = append(objects, widget.NewText(i18n.T("machine.version", parseProgramVersion(s.devices.value.Program)), widget.StyleSecondary))
	}
	check := widget.NewButton(i18n.T("machine.check_again"), widget.ButtonOutlined, again).WithIcon(icons.RefreshCw)
	if s.healthReport.requestPending {
		check = widget.NewButton(i18n.T("machine.checking"), widget.ButtonOutlined, func() {}).WithIcon(icons.RefreshCw)
		check.Disable()
	}
	return pane.FormLayout(i18n.T("machine.title"), s.onLeave, widget.NewWrappingRow(theme.Gap, check), objects...)
}

// buildLoadingOrErrorView returns one loading or error message for the whole screen. The requests for health, log and
// devices all fail when the server is unreachable, and one message is enough for them.
func (s *Screen) buildLoadingOrErrorView(retry func()) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, rest := range [][]fyne.CanvasObject{s.serverLog.buildLoadingOrErrorView(retry), s.devices.buildLoadingOrErrorView(retry), s.healthReport.buildLoadingOrErrorView(retry)} {
		if len(rest) > 0 {
			out = rest
		}
	}
	return out
}

// devicesCard returns the card with the device counts, which opens the device list.
func (s *Screen) devicesCard() []fyne.CanvasObject {
	if !s.devices.loaded {
		return nil
	}
	all := s.devices.value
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
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: i18n.T("machine.devices"), ShowChevron: true,
		Subtitle: i18n.T("machine.devices_now", i18n.FormatNumber(online), i18n.FormatNumber(signedIn))}
	if needAttention > 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("machine.to_see", i18n.FormatNumber(needAttention)), widget.ChipNotice))
	}
	return []fyne.CanvasObject{widget.NewCard(data, s.openDeviceListPage)}
}

// logCard returns the card with the time of the server's last warning or error.
func (s *Screen) logCard() []fyne.CanvasObject {
	if !s.serverLog.loaded {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: i18n.T("machine.log"), ShowChevron: true}
	if lines := s.serverLog.value.Lines; len(lines) == 0 {
		data.Badge = widget.Badge{ShowsCheckMark: true}
		data.Subtitle = i18n.T("machine.log_none", formatDateTime(s.serverLog.value.Since))
		data.ShowChevron = false
		return []fyne.CanvasObject{widget.NewCard(data, nil)}
	}
	data.Subtitle = i18n.T("machine.log_last", formatDateTime(s.serverLog.value.Lines[0].At))
	return []fyne.CanvasObject{widget.NewCard(data, s.openServerLogPage)}
}

// formatDateTime formats a time and date in the room's time zone.
func formatDateTime(t time.Time) string {
	t = t.In(workday.VietnamTimeZone)
	return datefmt.Time(t) + ", " + i18n.FormatDate(t)
}

// parseProgramVersion extracts the version from a program string such as "phonghop 1.0".
func parseProgramVersion(program string) string {
	return program[strings.LastIndexByte(program, ' ')+1:]
}
