// Package identity has the administrator's sections for the office's identity provider: the settings for LDAP and
// OpenID Connect, their state, and the import of people from the directory. Pages is the main type.
package identity

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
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

// Pages creates the sections. Use it only on the main goroutine.
type Pages struct {
	host  *pane.Host
	state pane.Remote[protocol.IdentityProvider]
}

// New requests the provider's state.
func New(h *pane.Host) *Pages {
	p := &Pages{host: h}
	p.send(protocol.GetIdentityProvider.At())
	return p
}

// Providers returns the section with the settings and their state.
func (p *Pages) Providers() *section.View {
	model := func() any { return p.state.Revision }
	view := section.NewColumn(model, p.buildOverview)
	view.Actions = func() (a section.Actions) {
		if p.state.Value.Settings != (protocol.IdentitySettings{}) {
			a.Buttons = append(a.Buttons, section.Action("server_status.check_again", icons.RefreshCw, func() {
				p.send(protocol.CheckIdentityProvider.At())
			}))
		}
		return a
	}

	return view.WithNotices(model, p.state.Notices)
}

// send sends a request whose reply is the new state.
func (p *Pages) send(r protocol.Request[protocol.IdentityProvider]) { p.state.Load(p.host, r, nil) }

// provider is the part of the overview for LDAP or for OpenID Connect.
type provider struct {
	titleKey, helpKey string
	address           string // empty if the provider is off
	check             protocol.IdentityCheck
	edit              func()
	trusting, without protocol.IdentitySettings // the settings after pinning check.Certificate, and after turning it off
}

func (p *Pages) buildOverview() []fyne.CanvasObject {
	if !p.state.IsLoaded {
		return nil
	}

	now := p.state.Value.Settings
	ldap := provider{
		titleKey: "identity.ldap",
		helpKey:  "identity.ldap_help",
		address:  now.LDAP.URL,
		check:    p.state.Value.LDAPCheck,
		edit:     p.openLDAPForm,
		trusting: now,
		without:  protocol.IdentitySettings{OIDC: now.OIDC},
	}

	oidc := provider{
		titleKey: "identity.oidc",
		helpKey:  "identity.oidc_help",
		address:  now.OIDC.Issuer,
		check:    p.state.Value.OIDCCheck,
		edit:     p.openOIDCForm,
		trusting: now,
		without:  protocol.IdentitySettings{LDAP: now.LDAP},
	}

	ldap.trusting.LDAP.Certificate = ldap.check.Certificate
	oidc.trusting.OIDC.Certificate = oidc.check.Certificate
	providers := slices.Concat(p.buildProvider(ldap), []fyne.CanvasObject{widget.Divider()}, p.buildProvider(oidc))
	return []fyne.CanvasObject{section.Note(i18n.T("identity.help")), widget.NewPanel(widget.Column(8, providers...))}
}

func (p *Pages) buildProvider(v provider) []fyne.CanvasObject {
	about := widget.Column(0, widget.NewText(i18n.T(v.titleKey), widget.StyleBody), section.Note(i18n.T(v.helpKey)))
	if v.address == "" {
		return []fyne.CanvasObject{
			pane.WithSideColumn(about, widget.DialogButtons(section.Button("identity.set_up", icons.Plus, v.edit)), 300, 180),
		}
	}

	out := []fyne.CanvasObject{about, widget.NewText(v.address, widget.StyleBody)}
	switch key, known := textKeyByProblem[v.check.Problem]; {
	case v.check.At.IsZero(): // not checked yet
	case v.check.Problem == "":
		out = append(out, widget.NewBanner(
			widget.BannerSuccess,
			i18n.T("identity.works", datefmt.Time(v.check.At.In(workday.VietnamTimeZone))),
			"",
			nil,
		))
	case v.check.Certificate != "":
		out = append(out, widget.NewBanner(widget.BannerError, i18n.T("identity.problem_untrusted"), "", nil),
			widget.NewText(i18n.T("identity.trust_help", deskui.FormatFingerprint(v.check.Certificate)), widget.StyleBody),
			section.Row(section.Button("mail.trust", icons.ShieldCheck, func() { p.send(protocol.SaveIdentitySettings.With(v.trusting)) })))
	case known:
		out = append(out, widget.NewBanner(widget.BannerError, i18n.T(key), "", nil), section.Note(v.check.Detail))
	default:
		out = append(out, widget.NewBanner(widget.BannerError, v.check.Detail, "", nil))
	}

	turnOff := widget.NewButton(i18n.T("identity.turn_off"), widget.ButtonDestructive, func() {
		p.host.Confirm(widget.Confirmation{
			Title:       i18n.T("identity.turn_off_ask", i18n.T(v.titleKey)),
			HelpText:    i18n.T("identity.turn_off_help"),
			YesLabel:    i18n.T("identity.turn_off"),
			Destructive: true,
		}, func() { p.send(protocol.SaveIdentitySettings.With(v.without)) })
	})

	return append(out, section.Row(section.Button("common.edit", icons.Pencil, v.edit), turnOff))
}
