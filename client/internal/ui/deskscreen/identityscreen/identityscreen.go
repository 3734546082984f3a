// Package identityscreen is the administrator's page for the office's identity provider: the settings for LDAP and
// OpenID Connect, their state, and the import of people from the directory. Open shows it.
package identityscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

var textKeyByProblem = map[string]string{
	protocol.IdentityUnreachable: "identity.problem_unreachable", protocol.IdentityUntrusted: "identity.problem_untrusted",
	protocol.IdentityRejected: "identity.problem_rejected", protocol.IdentityBadResponse: "identity.problem_response",
	protocol.IdentityManyMissing: "identity.problem_missing", protocol.IdentityNotLocked: "identity.problem_not_locked",
}

// pages holds what the overview and the pages above it share.
type pages struct {
	host  *pane.Host
	state pane.Remote[protocol.IdentityProvider]
}

// Open shows the overview.
func Open(h *pane.Host) { open(h) }

func open(h *pane.Host) *pages {
	p := &pages{host: h}
	p.send(protocol.GetIdentityProvider.At())
	p.state.Push(p.buildOverview)
	return p
}

// send sends a request whose reply is the new state.
func (p *pages) send(r protocol.Request[protocol.IdentityProvider]) { p.state.Load(p.host, r, nil) }

// layout returns a page. The state of the latest request is shown above the footer, where it is always in view.
func (p *pages) layout(title string, footer fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	return pane.FormLayout(title, p.host.Back, pane.FooterWithNotices(footer, p.state.Notices()...), objects...)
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
	if !p.state.IsLoaded {
		return p.layout(i18n.T("identity.title"), nil)
	}
	now := p.state.Value.Settings
	ldap := provider{"identity.ldap", "identity.ldap_help", now.LDAP.URL, p.state.Value.LDAPCheck, p.openLDAPForm, now, protocol.IdentitySettings{OIDC: now.OIDC}}
	oidc := provider{"identity.oidc", "identity.oidc_help", now.OIDC.Issuer, p.state.Value.OIDCCheck, p.openOIDCForm, now, protocol.IdentitySettings{LDAP: now.LDAP}}
	ldap.trusting.LDAP.Certificate, oidc.trusting.OIDC.Certificate = ldap.check.Certificate, oidc.check.Certificate
	objects := slices.Concat([]fyne.CanvasObject{secondary(i18n.T("identity.help"))}, p.accountsCard(), p.buildProvider(ldap), p.buildProvider(oidc))
	var footer fyne.CanvasObject
	if now != (protocol.IdentitySettings{}) {
		footer = row(button("server_status.check_again", icons.RefreshCw, func() { p.send(protocol.CheckIdentityProvider.At()) }))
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
			row(button("mail.trust", icons.ShieldCheck, func() { p.send(protocol.SaveIdentitySettings.With(v.trusting)) })))
	case known:
		out = append(out, widget.NewBanner(widget.BannerError, i18n.T(key), "", nil), secondary(v.check.Detail))
	default:
		out = append(out, widget.NewBanner(widget.BannerError, v.check.Detail, "", nil))
	}
	turnOff := widget.NewButton(i18n.T("identity.turn_off"), widget.ButtonDestructive, func() {
		p.host.Confirm(widget.Confirmation{Title: i18n.T("identity.turn_off_ask", i18n.T(v.titleKey)), HelpText: i18n.T("identity.turn_off_help"),
			YesLabel: i18n.T("identity.turn_off"), NoLabel: i18n.T("common.cancel"), Destructive: true}, func() { p.send(protocol.SaveIdentitySettings.With(v.without)) })
	})
	return append(out, row(button("common.edit", icons.Pencil, v.edit), turnOff))
}

func secondary(text string) fyne.CanvasObject { return widget.NewText(text, widget.StyleSecondary) }

func row(objects ...fyne.CanvasObject) fyne.CanvasObject {
	return widget.NewWrappingRow(theme.Gap, objects...)
}

func button(labelKey string, icon icons.Name, onTapped func()) fyne.CanvasObject {
	return widget.NewButton(i18n.T(labelKey), widget.ButtonTinted, onTapped).WithIcon(icon)
}
