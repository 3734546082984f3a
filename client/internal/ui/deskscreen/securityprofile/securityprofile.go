// Package securityprofile is the administrator's page for the room's security profile, the approval of devices, the
// administrator's own recovery codes and the account list. Open shows it.
package securityprofile

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Service is implemented by admin.RoomService.
type Service interface {
	People() admin.PeopleView
	SignInAgainToSetProfile(profile security.Profile)
}

// devicesPerBatch is how many more devices the page lists at a time.
const devicesPerBatch = 30

type page struct {
	host    *pane.Host
	service Service

	settings     pane.Remote[protocol.Security]
	devicesShown int
}

// Open shows the page.
func Open(h *pane.Host, service Service) { open(h, service) }

func open(h *pane.Host, service Service) *page {
	p := &page{host: h, service: service, devicesShown: devicesPerBatch}
	p.send(protocol.GetSecurity.At())
	h.Push(func() (any, bool) { return []int{p.settings.Revision, p.devicesShown}, true }, p.build)
	return p
}

// send sends a request whose reply is the new settings.
func (p *page) send(r protocol.Request[protocol.Security]) { p.settings.Load(p.host, r, nil) }

func (p *page) build() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if p.settings.IsLoaded {
		pending := slices.IndexFunc(p.settings.Value.Devices, func(d protocol.DeviceApproval) bool { return d.Approved })
		if pending < 0 {
			pending = len(p.settings.Value.Devices)
		}
		objects = slices.Concat(p.deviceSection(i18n.T("security.pending"), i18n.T("security.pending_help"), p.settings.Value.Devices[:pending]), p.profileSection(),
			p.accountSection(), p.deviceSection(i18n.T("security.approved"), i18n.T("security.approved_help"), p.settings.Value.Devices[pending:]))
	}
	footer := row(button(i18n.T("common.reload"), icons.RefreshCw, p.settings.Reload))
	return pane.FormLayout(i18n.T("security.title"), p.host.Back, pane.FooterWithNotices(footer, p.settings.Notices()...), objects...)
}

// profileTexts returns the name of a profile and the description of its rules.
func profileTexts(profile security.Profile) (name, help string) {
	switch profile {
	case security.Standard:
		return i18n.T("security.standard"), i18n.T("security.standard_help")
	case security.Level2:
		return i18n.T("security.level2"), i18n.T("security.level2_help")
	default:
		return i18n.T("security.level3"), i18n.T("security.level3_help")
	}
}

func (p *page) profileSection() []fyne.CanvasObject {
	objects := []fyne.CanvasObject{heading(i18n.T("security.profile"))}
	for _, profile := range security.Profiles() {
		name, help := profileTexts(profile)
		var action fyne.CanvasObject = widget.NewBanner(widget.BannerSuccess, i18n.T("security.current"), "", nil)
		if profile != p.settings.Value.Profile {
			action = row(widget.NewButton(i18n.T("security.choose", name), widget.ButtonTinted, func() { p.confirmProfile(profile) }))
		}
		objects = append(objects, widget.NewPanel(widget.Column(8, heading(name), widget.NewText(help, widget.StyleSecondary), action)))
	}
	return objects
}

func (p *page) confirmProfile(profile security.Profile) {
	name, help := profileTexts(profile)
	if profile.Policy().AdminSecondFactor && !p.settings.Value.SecondFactor {
		help = i18n.T("security.needs_authenticator")
	}
	p.confirm(i18n.T("security.choose_ask", name), help, i18n.T("security.change"), func() {
		p.settings.Load(p.host, protocol.SetSecurityProfile.With(roster.SetProfile{Profile: profile}), func(_ protocol.Security, err error) {
			if device.ErrorCode(err) == protocol.CodeSecondFactorRequired {
				p.settings.Err = nil
				p.service.SignInAgainToSetProfile(profile)
			}
		})
	})
}

func (p *page) confirm(title, help, yes string, onYes func()) {
	p.host.Confirm(widget.Confirmation{Title: title, HelpText: help, YesLabel: yes, NoLabel: i18n.T("common.cancel")}, onYes)
}

func (p *page) accountSection() []fyne.CanvasObject {
	objects := []fyne.CanvasObject{heading(i18n.T("security.accounts"))}
	if p.host.Save != nil {
		objects = append(objects, row(button(i18n.T("security.save_accounts"), icons.Download, func() {
			p.host.Download(protocol.ListAccounts.At().AsCSV(), i18n.T("account_list.file"), p.settings.ShowError)
		})))
	}
	if p.settings.Value.SecondFactor {
		objects = append(objects, widget.NewText(i18n.T("security.codes_left", p.settings.Value.RecoveryCodesLeft), widget.StyleSecondary),
			row(button(i18n.T("security.new_codes"), icons.KeyRound, func() {
				p.confirm(i18n.T("security.new_codes"), i18n.T("security.new_codes_help"), i18n.T("signin.continue"), func() {
					p.settings.Load(p.host, protocol.ReplaceRecoveryCodes.At(), p.showRecoveryCodes)
				})
			})))
	}
	return objects
}

func (p *page) showRecoveryCodes(reply protocol.Security, _ error) {
	codes := strings.Join(reply.RecoveryCodes, "\n")
	if p.settings.Value.RecoveryCodes = nil; codes == "" {
		return
	}
	footer := row(widget.NewButton(i18n.T("signin.recovery_codes_saved"), widget.ButtonFilled, p.host.Back), button(i18n.T("integrations.copy"), icons.Copy, func() { input.CopyText(codes) }))
	p.host.Stack.Push(pane.Page{Object: pane.FormLayout(i18n.T("signin.recovery_codes"), p.host.Back, footer,
		widget.NewText(i18n.T("signin.recovery_codes_help"), widget.StyleBody), widget.NewPanel(widget.NewText(codes, widget.StyleBody.Centered())))})
}

// deviceSection lists devices. The default profile ignores approvals, so it shows none.
func (p *page) deviceSection(title, help string, devices []protocol.DeviceApproval) []fyne.CanvasObject {
	if len(devices) == 0 || p.settings.Value.Profile == security.Standard {
		return nil
	}
	names := map[string]string{}
	for _, person := range p.service.People().People {
		names[string(person.ID)] = person.Name
	}
	objects := []fyne.CanvasObject{heading(title), widget.NewText(help, widget.StyleSecondary)}
	for _, d := range devices[:min(len(devices), p.devicesShown)] {
		label := display.JoinWithDots(d.Code, names[d.Person])
		remove := func() { p.send(protocol.RejectDevice.At(d.ID)) }
		buttons := row(widget.NewButton(i18n.T("security.approve"), widget.ButtonFilled, func() { p.send(protocol.ApproveDevice.At(d.ID)) }),
			widget.NewButton(i18n.T("security.reject"), widget.ButtonTinted, remove))
		if d.Approved {
			buttons = row(widget.NewButton(i18n.T("security.withdraw"), widget.ButtonTinted, func() {
				p.confirm(label, i18n.T("security.withdraw_help"), i18n.T("security.withdraw"), remove)
			}))
		}
		objects = append(objects, widget.NewPanel(widget.Column(8, widget.NewText(label, widget.StyleBody),
			widget.NewText(display.JoinWithDots(d.Name, datefmt.Date(d.Since.In(workday.VietnamTimeZone))), widget.StyleSecondary), buttons)))
	}
	if len(devices) > p.devicesShown {
		objects = append(objects, row(button(i18n.T("security.more"), icons.Plus, func() {
			p.devicesShown += devicesPerBatch
			p.host.Refresh()
		})))
	}
	return objects
}

func heading(text string) fyne.CanvasObject { return widget.NewText(text, widget.StyleHeading) }

func row(objects ...fyne.CanvasObject) fyne.CanvasObject {
	return widget.NewWrappingRow(theme.Gap, objects...)
}

func button(label string, icon icons.Name, onTapped func()) fyne.CanvasObject {
	return widget.NewButton(label, widget.ButtonTinted, onTapped).WithIcon(icon)
}
