package signinscreen

import (
	"cmp"
	"net/url"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// officeAccountForm is the alternative to the PIN pad in a room with an identity provider.
type officeAccountForm struct {
	chosen    bool
	submitted bool             // an error in the view is from this form, not from the PIN pad
	field     *input.TextField // the directory password, or the code from the OpenID Connect page
	language  i18n.Language
}

// withOfficeAccount returns the PIN pad or the form for the office account, below the choice between them. Without an
// identity provider, it returns only the pad.
func (v *signInPage) withOfficeAccount(p device.PersonRow, pad fyne.CanvasObject) fyne.CanvasObject {
	kind := v.signInView.Identity.Kind
	if p.IsProjector || (kind != protocol.IdentityLDAP && kind != protocol.IdentityOIDC) {
		return pad
	}

	at := 0
	if v.office.chosen {
		pad = v.drawOfficeAccountForm(kind)
		at = 1
		v.pinPad = nil // typed keys must not go to the hidden pad
	}

	choice := input.NewChoice([]string{i18n.T("identity.use_pin"), i18n.T("identity.title")}, at, func(i int) {
		v.office = officeAccountForm{chosen: i == 1}
		v.Shell.Redraw()
		if v.office.field != nil && kind == protocol.IdentityLDAP {
			v.Shell.Window.Canvas().Focus(v.office.field.Focusable())
		}
	})

	return widget.Column(theme.Gap, choice, pad)
}

func (v *signInPage) drawOfficeAccountForm(kind string) fyne.CanvasObject {
	var objects []fyne.CanvasObject
	newField := input.NewPasswordField
	labelKey := "identity.password"

	wrongKey := "identity.wrong_password"
	if kind == protocol.IdentityOIDC {
		newField = input.NewTextField
		labelKey = "identity.code"
		wrongKey = "identity.wrong_code"
		objects = providerPageControls(v.signInView.Identity.URL)
	}

	if v.office.field == nil || v.office.language != i18n.CurrentLanguage() {
		v.office.field = newField(i18n.T(labelKey), "")
		v.office.language = i18n.CurrentLanguage()
		v.office.field.OnSubmitted = func(string) { v.submitOfficeAccount() }
	}

	label := i18n.T("signin.enter")
	wait := v.lockoutTimeText()
	switch {
	case v.signInView.Busy:
		label = i18n.T("signin.checking")
		v.office.field.SetError("")
	case wait != "":
		v.office.field.SetError(i18n.T("signin.wait", wait))
	case v.signInView.ErrorCode == protocol.CodeWrongPIN && v.office.submitted:
		v.office.field.SetError(i18n.T(wrongKey))
	default:
		v.office.field.SetError("")
	}

	submit := widget.NewButton(label, widget.ButtonFilled, v.submitOfficeAccount).WithHeight(widget.ButtonHeightLarge)
	submit.SetEnabled(!v.signInView.Busy && wait == "")
	return widget.Column(theme.Gap, append(objects, v.office.field, submit)...)
}

func (v *signInPage) submitOfficeAccount() {
	if secret := v.office.field.Text(); secret != "" && !v.signInView.Busy && v.lockoutTimeText() == "" {
		v.office.submitted = true
		v.office.field.SetText("")
		v.Device.SignInWithOfficeAccount(
			cmp.Or(meeting.PersonID(v.typedName), v.selectedPersonID),
			secret,
			v.deviceUsage() == device.UsageShared,
		)
		v.Shell.Update()
	}
}

// providerPageControls returns the help and the button for getting a code from the OpenID Connect page.
func providerPageControls(address string) []fyne.CanvasObject {
	return []fyne.CanvasObject{widget.NewText(i18n.T("identity.browser_help"), widget.StyleSecondary),
		widget.NewButton(i18n.T("identity.open_browser"), widget.ButtonTinted, func() { openProviderPage(address) }).
			WithHeight(widget.ButtonHeightLarge)}
}

// openProviderPage opens only HTTPS addresses, because the system would start a program for any other scheme.
func openProviderPage(address string) {
	if page, err := url.Parse(address); err == nil && page.Scheme == "https" {
		_ = fyne.CurrentApp().OpenURL(page) // the browser reports its own errors
	}
}
