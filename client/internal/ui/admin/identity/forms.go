package identity

import (
	"errors"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/protocol"
)

// field is an input, and the text key to show if the server refuses its value.
type field struct {
	*form.Input
	errorKey string
}

func addField(f *form.Form, labelKey, example, value, errorKey string) field {
	return field{f.AddInput(i18n.T(labelKey), i18n.T("common.example", example), value, true, protocol.MaxIdentitySetting), errorKey}
}

func addSecretField(f *form.Form, labelKey string, isStored bool) field {
	hint := ""
	if isStored {
		hint = i18n.T("mail.password_kept")
	}
	return field{f.AddPasswordInput(i18n.T(labelKey), hint, protocol.MaxIdentitySetting), "identity.bad_secret"}
}

// submit saves the settings and closes the form. fields has the inputs under the names by which the server refuses them.
func (p *Pages) submit(f *form.Form, settings protocol.IdentitySettings, fields map[string]field) {
	done := f.BeginRequest(nil)
	pane.Fetch(p.host, protocol.SaveIdentitySettings.With(settings), func(state protocol.IdentityProvider, err error) {
		if refusal, ok := errors.AsType[*session.Error](err); ok && fields[refusal.Detail].Input != nil {
			f.SetBusy(false)
			f.ShowFieldError(fields[refusal.Detail].Input, i18n.T(fields[refusal.Detail].errorKey))
			return
		}
		if err == nil {
			p.state.Set(state)
		}
		done(err)
	})
}

func (p *Pages) openLDAPForm() {
	old := p.state.Value.Settings.LDAP
	f := form.New(p.host, "identity-ldap")
	address := addField(f, "identity.ldap_url", "ldaps://dc1.hailam.gov.vn", old.URL, "identity.bad_ldap_url")
	user := addField(f, "identity.ldap_user", "phonghop@hailam.gov.vn", old.User, "refusal.invalid")
	password := addSecretField(f, "identity.ldap_password", old.URL != "")
	base := addField(f, "identity.ldap_base", "OU=UBND,DC=hailam,DC=gov,DC=vn", old.BaseDN, "identity.bad_dn")
	group := field{f.AddInput(i18n.T("identity.ldap_group"), "", old.Group, false, protocol.MaxIdentitySetting), "identity.bad_dn"}

	f.Save = func() error {
		in := p.state.Value.Settings
		in.LDAP = protocol.LDAPSettings{
			URL:      address.Value(),
			User:     user.Value(),
			Password: password.Field.Text(),
			BaseDN:   base.Value(),
			Group:    group.Value(),
		}
		if in.LDAP.URL == old.URL {
			in.LDAP.Certificate = old.Certificate
		}

		p.submit(f, in, map[string]field{
			"ldap.url":      address,
			"ldap.user":     user,
			"ldap.password": password,
			"ldap.base_dn":  base,
			"ldap.group":    group,
		})

		return nil
	}

	f.Open(i18n.T("identity.ldap"), i18n.T("common.save"), address.Field, user.Field, password.Field, base.Field, group.Field)
}

func (p *Pages) openOIDCForm() {
	old := p.state.Value.Settings.OIDC
	f := form.New(p.host, "identity-oidc")
	issuer := addField(f, "identity.oidc_issuer", "https://sso.hailam.gov.vn", old.Issuer, "identity.bad_https_url")
	client := addField(f, "identity.oidc_client", "phonghop", old.ClientID, "refusal.invalid")
	secret := addSecretField(f, "identity.oidc_secret", old.Issuer != "")
	room := addField(f, "identity.oidc_room", "https://hop.hailam.gov.vn", old.RoomURL, "identity.bad_https_url")
	options := form.NewOptionGroup(true, []string{i18n.T("identity.oidc_trust_email"), i18n.T("identity.oidc_offline")})
	options.Set(0, old.TrustEmail)
	options.Set(1, old.OfflineAccess)
	f.NonTextControlValues = func() any { return [2]bool{options.Selected[0], options.Selected[1]} }

	f.Save = func() error {
		in := p.state.Value.Settings
		in.OIDC = protocol.OIDCSettings{
			Issuer:        issuer.Value(),
			ClientID:      client.Value(),
			ClientSecret:  secret.Field.Text(),
			RoomURL:       room.Value(),
			TrustEmail:    options.Selected[0],
			OfflineAccess: options.Selected[1],
		}
		if in.OIDC.Issuer == old.Issuer {
			in.OIDC.Certificate = old.Certificate
		}

		p.submit(f, in, map[string]field{
			"oidc.issuer":        issuer,
			"oidc.client_id":     client,
			"oidc.client_secret": secret,
			"oidc.room_url":      room,
		})

		return nil
	}

	f.Open(
		i18n.T("identity.oidc"),
		i18n.T("common.save"),
		issuer.Field,
		client.Field,
		secret.Field,
		room.Field,
		section.Note(i18n.T("identity.oidc_redirect", protocol.OIDCCallbackPath)),
		section.Row(options.Buttons[0]),
		section.Note(i18n.T("identity.oidc_trust_help")),
		section.Row(options.Buttons[1]),
		section.Note(i18n.T("identity.oidc_offline_help")),
	)
}
