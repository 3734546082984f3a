// Package identityscreen is the administrator's page for the office's identity provider: the settings for LDAP and
// OpenID Connect, their state, and the import of people from the directory. Open shows it.
package identityscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/deskscreen/deskui"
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
	IdentityProvider(r session.IdentityRequest, done func(protocol.IdentityProvider, error))
}

var textKeyByProblem = map[string]string{
	protocol.IdentityUnreachable: "identity.problem_unreachable", protocol.IdentityUntrusted: "identity.problem_untrusted",
	protocol.IdentityRejected: "identity.problem_rejected", protocol.IdentityBadResponse: "identity.problem_response",
	protocol.IdentityManyMissing: "identity.problem_missing", protocol.IdentityNotLocked: "identity.problem_not_locked",
}

// pages holds what the overview and the pages above it share.
type pages struct {
	host    *pane.Host
	service Service

	state    protocol.IdentityProvider
	loaded   bool
	pending  bool
	lastErr  error
	revision int // grows with every change of the fields above, to redraw
}

// Open shows the overview.
func Open(h *pane.Host, service Service) { open(h, service) }

func open(h *pane.Host, service Service) *pages {
	p := &pages{host: h, service: service}
	p.reload()
	p.push(p.buildOverview)
	return p
}

func (p *pages) push(build func() fyne.CanvasObject) {
	p.host.Push(func() (any, bool) { return p.revision, true }, build)
}

func (p *pages) reload() { p.send(session.GetIdentityProvider(), nil) }

func (p *pages) redraw() {
	p.revision++
	p.host.Refresh()
}

// send sends a request unless another one is in progress. onSuccess may be nil.
func (p *pages) send(r session.IdentityRequest, onSuccess func()) {
	if p.pending {
		return
	}
	p.pending, p.lastErr = true, nil
	p.redraw()
	p.service.IdentityProvider(r, func(state protocol.IdentityProvider, err error) {
		p.host.Lifecycle.RunOnMainThread(func() {
			if p.pending, p.lastErr = false, err; err == nil {
				p.state, p.loaded = state, true
			}
			if p.redraw(); err == nil && onSuccess != nil {
				onSuccess()
			}
		})
	})
}

// layout returns a page. The state of the latest request is shown above the footer, where it is always in view.
func (p *pages) layout(title string, footer fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	var notices []fyne.CanvasObject
	if p.pending {
		notices = append(notices, widget.NewBanner(widget.BannerNotice, i18n.T("integrations.working"), "", nil))
	} else if p.lastErr != nil {
		notices = append(notices, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(p.lastErr), i18n.T("integrations.reload"), p.reload))
	}
	return pane.FormLayout(title, p.host.Back, pane.FooterWithNotices(footer, notices...), objects...)
}

// provider is the part of the overview for LDAP or for OpenID Connect.
type provider struct {
	titleKey, helpKey string
	address           string // empty if the provider is off
	check             protocol.IdentityCheck
	edit              func()
	trusting, without protocol.IdentitySettings // the settings after pinning check.Certificate, and after turning it off
}

func (p *pages) buildOverview() fyne.CanvasObject {
	if !p.loaded {
		return p.layout(i18n.T("identity.title"), nil)
	}
	now := p.state.Settings
	ldap := provider{"identity.ldap", "identity.ldap_help", now.LDAP.URL, p.state.LDAPCheck, p.openLDAPForm, now, protocol.IdentitySettings{OIDC: now.OIDC}}
	oidc := provider{"identity.oidc", "identity.oidc_help", now.OIDC.Issuer, p.state.OIDCCheck, p.openOIDCForm, now, protocol.IdentitySettings{LDAP: now.LDAP}}
	ldap.trusting.LDAP.Certificate, oidc.trusting.OIDC.Certificate = ldap.check.Certificate, oidc.check.Certificate
	objects := slices.Concat([]fyne.CanvasObject{secondary(i18n.T("identity.help"))}, p.accountsCard(), p.buildProvider(ldap), p.buildProvider(oidc))
	var footer fyne.CanvasObject
	if now != (protocol.IdentitySettings{}) {
		footer = row(button("machine.check_again", icons.RefreshCw, func() { p.send(session.CheckIdentityProvider(), nil) }))
	}
	return p.layout(i18n.T("identity.title"), footer, objects...)
}

func (p *pages) buildProvider(v provider) []fyne.CanvasObject {
	out := []fyne.CanvasObject{widget.Divider(), widget.NewText(i18n.T(v.titleKey), widget.StyleHeading), secondary(i18n.T(v.helpKey))}
	if v.address == "" {
		return append(out, row(button("identity.set_up", icons.Plus, v.edit)))
	}
	out = append(out, widget.NewText(v.address, widget.StyleBody))
	switch key, known := textKeyByProblem[v.check.Problem]; {
	case v.check.At.IsZero():
	case v.check.Problem == "":
		out = append(out, widget.NewBanner(widget.BannerSuccess, i18n.T("identity.works", datefmt.Time(v.check.At.In(workday.VietnamTimeZone))), "", nil))
	case v.check.Certificate != "":
		out = append(out, widget.NewBanner(widget.BannerError, i18n.T("identity.problem_untrusted"), "", nil),
			widget.NewText(i18n.T("identity.trust_help", deskui.FormatFingerprint(v.check.Certificate)), widget.StyleBody),
			row(button("mail.trust", icons.ShieldCheck, func() { p.send(session.SaveIdentitySettings(v.trusting), nil) })))
	case known:
		out = append(out, widget.NewBanner(widget.BannerError, i18n.T(key), "", nil), secondary(v.check.Detail))
	default:
		out = append(out, widget.NewBanner(widget.BannerError, v.check.Detail, "", nil))
	}
	turnOff := widget.NewButton(i18n.T("identity.turn_off"), widget.ButtonDestructive, func() {
		p.host.Confirm(widget.Confirmation{Title: i18n.T("identity.turn_off_ask", i18n.T(v.titleKey)), HelpText: i18n.T("identity.turn_off_help"),
			YesLabel: i18n.T("identity.turn_off"), NoLabel: i18n.T("common.cancel"), Destructive: true}, func() { p.send(session.SaveIdentitySettings(v.without), nil) })
	})
	return append(out, row(button("common.edit", icons.Pencil, v.edit), turnOff))
}

func secondary(text string) fyne.CanvasObject { return widget.NewText(text, widget.StyleSecondary) }

func row(objects ...fyne.CanvasObject) fyne.CanvasObject {
	return widget.NewWrappingRow(theme.Gap, objects...)
}

func button(labelKey string, icon icons.Name, onTapped func()) fyne.CanvasObject {
	return widget.NewButton(i18n.T(labelKey), widget.ButtonOutlined, onTapped).WithIcon(icon)
}
