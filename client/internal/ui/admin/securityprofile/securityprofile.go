// Package securityprofile has two of the administrator's sections. Profile has the room's security profile, the
// administrator's own recovery codes and the account list. Approvals lists the devices to approve.
package securityprofile

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

type page struct {
	host     *pane.Host
	service  *admin.RoomService
	settings pane.Remote[protocol.Security]
}

func newPage(h *pane.Host, service *admin.RoomService) *page {
	p := &page{host: h, service: service}
	p.send(protocol.GetSecurity.At())
	return p
}

// Profile returns the section with the security profile.
func Profile(h *pane.Host, service *admin.RoomService) *section.View {
	p := newPage(h, service)
	model := func() any { return p.settings.Revision }
	return section.NewColumn(model, p.build).WithNotices(model, p.settings.Notices)
}

// Approvals returns the table of the devices that wait for approval or have it.
func Approvals(h *pane.Host, service *admin.RoomService) *section.View {
	p := newPage(h, service)
	view := section.NewRemoteTable(&p.settings, p.listDevices, nil)
	view.Actions = func() section.Actions {
		return section.Actions{Buttons: []widget.MenuItem{section.Action("common.reload", icons.RefreshCw, p.settings.Reload)}}
	}

	// Below the table, the advice would leave no room for the rows on a phone with large text.
	return view.WithNotices(func() any { return p.hasPendingDevice() }, func() []fyne.CanvasObject {
		if !p.hasPendingDevice() {
			return nil
		}
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("security.pending_help"), "", nil)}
	})
}

func (p *page) hasPendingDevice() bool {
	now := p.settings.Value
	return now.Profile != security.Standard && slices.ContainsFunc(now.Devices, func(d protocol.DeviceApproval) bool { return !d.Approved })
}

// send sends a request whose reply is the new settings.
func (p *page) send(r protocol.Request[protocol.Security]) { p.settings.Load(p.host, r, nil) }

func (p *page) build() []fyne.CanvasObject {
	if !p.settings.IsLoaded {
		return nil
	}
	return slices.Concat(p.profileSection(), p.accountSection())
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
	var objects []fyne.CanvasObject
	for _, profile := range security.Profiles() {
		name, help := profileTexts(profile)
		var action fyne.CanvasObject = widget.NewChip(i18n.T("security.current"), widget.ChipPositive)
		if profile != p.settings.Value.Profile {
			action = widget.NewButton(i18n.T("security.choose", name), widget.ButtonTinted, func() { p.confirmProfile(profile) })
		}

		objects = append(objects, widget.NewPanel(pane.WithSideColumn(
			widget.Column(4, section.Heading(name), section.Note(help)),
			widget.DialogButtons(action),
			300,
			220,
		)))
	}

	return objects
}

func (p *page) confirmProfile(profile security.Profile) {
	name, help := profileTexts(profile)
	if profile.Policy().AdminSecondFactor && !p.settings.Value.SecondFactor {
		help = i18n.T("security.needs_authenticator")
	}

	p.confirm(i18n.T("security.choose_ask", name), help, i18n.T("security.change"), func() {
		p.settings.Load(
			p.host,
			protocol.SetSecurityProfile.With(roster.SetProfile{Profile: profile}),
			func(_ protocol.Security, err error) {
				if device.ErrorCode(err) == protocol.CodeSecondFactorRequired {
					p.settings.Err = nil
					p.service.SignInAgainToSetProfile(profile)
				}
			},
		)
	})
}

func (p *page) confirm(title, help, yes string, onYes func()) {
	p.host.Confirm(widget.Confirmation{Title: title, HelpText: help, YesLabel: yes}, onYes)
}

func (p *page) accountSection() []fyne.CanvasObject {
	save := section.Button("security.save_accounts", icons.Download, func() {
		p.host.Download(protocol.ListAccounts.At().AsCSV(), i18n.T("account_list.file"), p.settings.ShowError)
	})
	objects := []fyne.CanvasObject{section.Heading(i18n.T("security.accounts")), section.Row(save)}

	if p.settings.Value.SecondFactor {
		objects = append(objects, widget.NewText(i18n.T("security.codes_left", p.settings.Value.RecoveryCodesLeft), widget.StyleSecondary),
			section.Row(section.Button("security.new_codes", icons.KeyRound, func() {
				p.confirm(i18n.T("security.new_codes"), i18n.T("security.new_codes_help"), i18n.T("signin.continue"), func() {
					p.settings.Load(p.host, protocol.ReplaceRecoveryCodes.At(), p.showRecoveryCodes)
				})
			})))
	}

	return objects
}

func (p *page) showRecoveryCodes(reply protocol.Security, _ error) {
	codes := strings.Join(reply.RecoveryCodes, "\n")
	p.settings.Value.RecoveryCodes = nil
	if codes == "" {
		return
	}

	footer := section.Row(
		widget.NewButton(i18n.T("signin.recovery_codes_saved"), widget.ButtonFilled, p.host.Back),
		section.Button("integrations.copy", icons.Copy, func() { input.CopyText(codes) }),
	)

	p.host.Push(&pane.Page{IsPanel: true, Object: pane.FormLayout(
		i18n.T("signin.recovery_codes"),
		p.host.Back,
		footer,
		widget.NewText(i18n.T("signin.recovery_codes_help"), widget.StyleBody),
		widget.NewPanel(widget.NewText(codes, widget.StyleBody.Centered())),
	)})
}

// listDevices lists nothing in the default profile, which ignores approvals.
func (p *page) listDevices() section.Listing {
	l := section.Listing{
		Empty: widget.EmptyState(icons.Monitor, i18n.T("security.no_devices"), i18n.T("security.no_devices_help"), nil),
		Columns: []table.Column{
			section.Column("sign_ins.device_id", 120, 0),
			section.Column("sign_ins.device", 140, 1),
			section.Whole("desk.column_name", 170, 1),
			section.Column("sign_ins.when", 170, 0),
			section.Filter("schedule.state", 170, 0),
			{Width: 110},
		},
	}
	if p.settings.Value.Profile == security.Standard {
		return l
	}

	people := p.service.People()
	for _, d := range p.settings.Value.Devices {
		person, _ := people.Person(roster.PersonID(d.Person))
		remove := func() { p.send(protocol.RejectDevice.At(d.ID)) }
		state := table.Cell{
			Text:    i18n.T("security.approve"),
			Icon:    icons.Check,
			Color:   theme.AccentColor,
			OnPress: func() { p.send(protocol.ApproveDevice.At(d.ID)) },
		}

		refuse := table.Cell{Text: i18n.T("security.reject"), Color: theme.AccentColor, OnPress: remove}
		if d.Approved {
			state = table.ChipCell(i18n.T("security.approved"), widget.ChipPositive)
			refuse.Text = i18n.T("security.withdraw")
			refuse.OnPress = func() {
				p.confirm(i18n.JoinWithDots(d.Code, person.Name), i18n.T("security.withdraw_help"), refuse.Text, remove)
			}
		}

		l.Rows = append(l.Rows, table.Row{
			ID:    d.ID,
			Cells: []table.Cell{{Text: d.Code}, {Text: d.Name}, {Text: person.Name}, section.TimeCell(d.Since), state, refuse},
		})
	}

	return l
}
