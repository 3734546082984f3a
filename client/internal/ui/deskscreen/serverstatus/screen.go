// Package serverstatus is the administrator's screen with the server's health, its log, the room's devices, its
// mail settings and the certificates that it trusts for signatures. Screen is the main type.
package serverstatus

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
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
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface {
	securityprofile.Service
	AddSignatureTrust(file admin.File, done func(protocol.SignatureTrust, error))
}

// Screen shows the server's health and log and the room's devices. It is meant for occasional use by an
// administrator.
type Screen struct {
	// PickTrustFiles lets the user choose certificates and revocation lists. The caller of New must set it.
	PickTrustFiles func(onChosen func([]admin.File))

	host             *pane.Host
	service          Service
	onLeave          func()
	component        *pane.Component
	healthReport     pane.Remote[protocol.HealthReport]
	healthLanguage   i18n.Language // language of the health report
	showPassedChecks bool          // passed checks are listed too
	// showTechnicalDetails shows the commands and paths in the health checks.
	showTechnicalDetails bool
	devices              pane.Remote[protocol.AllDevices]
	serverLog            pane.Remote[protocol.ServerLog]
}

// New creates the screen. onLeave is called when the user leaves the screen. The save function saves a file on the
// device; see pane.Host.Save. The caller must call Close, and must call all methods on the main goroutine.
func New(stack *pane.Stack, server pane.Sender, service Service, onLeave func(), save func(name string, data []byte, done func(error))) *Screen {
	s := &Screen{service: service, onLeave: onLeave, component: pane.NewSpaceFillingComponent()}
	s.host = pane.NewHost(server, nil, s.Refresh)
	s.host.Stack, s.host.Save = stack, save
	stack.SetBase(s.component.Object)
	s.fetchAll()
	s.Refresh()
	return s
}

// Close makes the screen ignore server responses that arrive afterwards.
func (s *Screen) Close() { s.host.Close() }

func (s *Screen) fetchAll() {
	s.fetchHealth()
	s.devices.Load(s.host, protocol.ListDevices.At(), nil)
	s.serverLog.Load(s.host, protocol.GetServerLog.At(), nil)
}

func (s *Screen) fetchHealth() {
	s.healthLanguage = i18n.CurrentLanguage()
	s.healthReport.Load(s.host, protocol.GetHealthReport.At().Query("lang", string(s.healthLanguage)), nil)
}

// Refresh redraws what has changed. Call it after every change of models, language or theme.
func (s *Screen) Refresh() {
	if s.healthLanguage != i18n.CurrentLanguage() {
		s.fetchHealth()
	}
	s.component.RebuildIfChanged([]any{s.healthReport.Revision, s.showPassedChecks, s.showTechnicalDetails, s.devices.Revision, s.serverLog.Revision}, s.build)
	s.host.Stack.Refresh()
}

func (s *Screen) build() fyne.CanvasObject {
	h := s.host
	again := func() { s.fetchAll(); h.Refresh() }
	objects := slices.Concat(s.status(again), s.buildHealthCheckCards(), []fyne.CanvasObject{widget.Divider()}, s.devicesCard(), []fyne.CanvasObject{
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.LogIn}, Title: i18n.T("sign_ins.title"), Subtitle: i18n.T("server_status.sign_ins_help"), ShowChevron: true},
			func() { signinlog.Open(h, s.service) }),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.ShieldCheck}, Title: i18n.T("trust.title"), Subtitle: i18n.T("trust.summary"), ShowChevron: true}, s.openTrustPage),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Send}, Title: i18n.T("mail.title"), Subtitle: i18n.T("mail.summary"), ShowChevron: true}, s.openMailPage),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.KeyRound}, Title: i18n.T("integrations.title"), Subtitle: i18n.T("integrations.summary"), ShowChevron: true},
			func() { integrations.Open(h, s.service) }),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: i18n.T("identity.title"), Subtitle: i18n.T("identity.summary"), ShowChevron: true},
			func() { identityscreen.Open(h) }),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Lock}, Title: i18n.T("security.title"), Subtitle: i18n.T("security.summary"), ShowChevron: true},
			func() { securityprofile.Open(h, s.service) }),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.WifiOff}, Title: i18n.T("handling.lan"), Subtitle: i18n.T("handling.lan_summary"), ShowChevron: true},
			func() { handling.Pages{Host: h}.OpenIndependentLAN() }),
	}, s.logCard())
	if s.devices.IsLoaded {
		objects = append(objects, widget.NewText(i18n.T("server_status.version", parseProgramVersion(s.devices.Value.Program)), widget.StyleSecondary))
	}
	check := widget.NewButton(i18n.T("server_status.check_again"), widget.ButtonTinted, again).WithIcon(icons.RefreshCw)
	if s.healthReport.IsPending() {
		check = widget.NewButton(i18n.T("server_status.checking"), widget.ButtonTinted, func() {}).WithIcon(icons.RefreshCw)
		check.Disable()
	}
	return pane.FormLayout(i18n.T("server_status.title"), s.onLeave, widget.NewWrappingRow(theme.Gap, check), objects...)
}

// status returns one loading or error message for the whole screen. The requests for health, log and devices all fail
// when the server is unreachable, and one message is enough for them.
func (s *Screen) status(retry func()) []fyne.CanvasObject {
	if err := cmp.Or(s.healthReport.Err, s.devices.Err, s.serverLog.Err); err != nil {
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), i18n.T("common.retry"), retry)}
	}
	all := slices.Concat(s.healthReport.Status(), s.devices.Status(), s.serverLog.Status())
	return all[:min(len(all), 1)]
}

// devicesCard returns the card with the device counts, which opens the device list.
func (s *Screen) devicesCard() []fyne.CanvasObject {
	if !s.devices.IsLoaded {
		return nil
	}
	all := s.devices.Value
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
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Monitor}, Title: i18n.T("server_status.devices"), ShowChevron: true,
		Subtitle: i18n.T("server_status.devices_now", i18n.FormatNumber(online), i18n.FormatNumber(signedIn))}
	if needAttention > 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("server_status.to_see", i18n.FormatNumber(needAttention)), widget.ChipWaiting))
	}
	return []fyne.CanvasObject{widget.NewCard(data, s.openDeviceListPage)}
}

// logCard returns the card with the time of the server's last warning or error.
func (s *Screen) logCard() []fyne.CanvasObject {
	if !s.serverLog.IsLoaded {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: i18n.T("server_status.log"), ShowChevron: true}
	if lines := s.serverLog.Value.Lines; len(lines) == 0 {
		data.Badge = widget.Badge{ShowsCheckMark: true}
		data.Subtitle = i18n.T("server_status.log_none", formatDateTime(s.serverLog.Value.Since))
		data.ShowChevron = false
		return []fyne.CanvasObject{widget.NewCard(data, nil)}
	}
	data.Subtitle = i18n.T("server_status.log_last", formatDateTime(s.serverLog.Value.Lines[0].At))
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
