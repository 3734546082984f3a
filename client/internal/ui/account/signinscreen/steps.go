package signinscreen

import (
	"net/url"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/discovery"
	"phonghop/shared/protocol"
)

// This file has the parts of the sign-in that use text fields: a typed name, a password, and the steps of the stricter
// security profiles.

// entryForm holds the text fields that a screen shows, so that a redraw keeps the typed text.
type entryForm struct {
	labels []string
	fields []*input.TextField
}

// build returns a field for each label, and a button that submits their text if none is empty. Two fields must hold the
// same text. Submitting clears the fields.
func (f *entryForm) build(
	newField func(label, hint string) *input.TextField,
	labels []string,
	busy bool,
	onSubmit func(string),
) (out []fyne.CanvasObject) {
	if !slices.Equal(f.labels, labels) {
		*f = entryForm{labels: labels}
		for _, label := range labels {
			f.fields = append(f.fields, newField(label, ""))
		}
	}

	fields := f.fields
	submit := func() {
		if busy {
			return
		}

		value := fields[0].Text()
		last := fields[len(fields)-1]
		switch {
		case strings.TrimSpace(value) == "":
			fields[0].SetError(i18n.T("desk.needed"))
		case last.Text() != value:
			last.SetError(i18n.T("signin.pins_differ"))
		default:
			fields[0].SetText("")
			last.SetText("")
			onSubmit(value)
		}
	}

	for _, field := range fields {
		field.OnSubmitted = func(string) { submit() }
		out = append(out, field)
	}

	return append(out, mainButton(i18n.T("signin.continue"), busy, submit))
}

func mainButton(label string, busy bool, onTapped func()) fyne.CanvasObject {
	if busy {
		label = i18n.T("signin.checking")
	}
	button := widget.NewButton(label, widget.ButtonFilled, onTapped).WithHeight(widget.ButtonHeightLarge)
	button.SetEnabled(!busy)
	return button
}

// secretKindButton switches between the PIN pad and the password field. Everybody gets it, because the device must not
// know who is an administrator before the sign-in.
func secretKindButton(env shell.Env, usesPassword *bool) fyne.CanvasObject {
	label := i18n.T("signin.use_password")
	if *usesPassword {
		label = i18n.T("signin.use_pin")
	}

	return widget.NewButton(label, widget.ButtonTinted, func() {
		*usesPassword = !*usesPassword
		env.Shell.Window.Canvas().Unfocus()
		env.Shell.Redraw()
	})
}

// refusalBanner shows why the last attempt failed, if it did.
func refusalBanner(code string, isPassword bool) []fyne.CanvasObject {
	message := i18n.T("signin.wrong_password")
	if code == "" {
		return nil
	}
	if code != protocol.CodeWrongPIN || !isPassword {
		message = i18n.Refusal(code)
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, message, "", nil)}
}

func secondaryText(s string) fyne.CanvasObject {
	return widget.NewText(s, widget.StyleSecondary)
}

// drawNameField asks for the user's name, in a room that hides its names from this device.
func (v *signInPage) drawNameField() fyne.CanvasObject {
	v.searchField = nil
	return pane.FillScrollWithColumn(v.scroll, formWidth, slices.Concat(
		[]fyne.CanvasObject{widget.NewText(v.signInView.RoomName, widget.StyleTitle), secondaryText(i18n.T("signin.names_hidden"))},
		v.errorBanner(),
		v.form.build(input.NewTextField, []string{i18n.T("noscript.who")}, false, func(name string) {
			v.typedName = strings.TrimSpace(name)
			v.Shell.Window.Canvas().Unfocus()
			v.Shell.Redraw()
		}),
	)...)
}

func (v *signInPage) drawPasswordEntry(p device.PersonRow) fyne.CanvasObject {
	v.pinPad = nil
	v.searchField = nil
	return pane.FillScrollWithColumn(v.scroll, formWidth, slices.Concat(
		[]fyne.CanvasObject{widget.NewText(p.Name, widget.StyleHeading.Centered())}, refusalBanner(v.signInView.ErrorCode, true),
		v.form.build(input.NewPasswordField, []string{i18n.T("signin.password")}, v.signInView.Busy, v.submitSecret),
		[]fyne.CanvasObject{v.drawSharedDeviceChoice(), secretKindButton(v.Env, &v.usesPassword)})...)
}

func (v *signInPage) cancelStep() {
	v.form = entryForm{}
	v.Device.CancelSignInStep()
	v.Shell.Update()
}

// drawStep shows what the security profile requires after a correct PIN.
func (v *signInPage) drawStep() fyne.CanvasObject {
	v.pinPad = nil
	v.searchField = nil
	step := v.signInView.Step
	busy := v.signInView.Busy
	back := v.cancelStep

	proceed := func(value string) {
		v.Device.ContinueSignIn(value)
		v.Shell.Update()
	}
	var title, help string
	var body []fyne.CanvasObject
	switch step.Kind {
	case protocol.CodeDevicePending:
		title = i18n.T("signin.device_code")
		help = i18n.Refusal(step.Kind)
		body = append(body,
			widget.NewPanel(widget.NewText(step.Detail, widget.StyleTitle.Centered())),
			mainButton(i18n.T("common.retry"), busy, func() { proceed("") }),
		)
	case protocol.CodeNewPINRequired:
		title = i18n.T("signin.change_pin")
		help = i18n.Refusal(step.Kind)
		body = v.form.build(input.NewPasswordField, []string{i18n.T("signin.new_pin"), i18n.T("signin.new_pin_again")}, busy, proceed)
	case protocol.CodeNewPasswordRequired:
		title = i18n.T("signin.change_password")
		help = i18n.Refusal(step.Kind)
		body = v.form.build(
			input.NewPasswordField,
			[]string{i18n.T("signin.new_password"), i18n.T("signin.new_password_again")},
			busy,
			proceed,
		)
	case protocol.CodeTOTPSetup:
		title = i18n.T("signin.totp_setup")
		help = i18n.T("signin.totp_setup_help")
		body = append(drawTOTPSecret(step.Detail), v.form.build(input.NewTextField, []string{i18n.T("signin.code")}, busy, proceed)...)
	case device.StepRecoveryCodes:
		title = i18n.T("signin.recovery_codes")
		help = i18n.T("signin.recovery_codes_help")
		back = nil
		body = append(body, widget.NewPanel(widget.NewText(step.Detail, widget.StyleBody.Centered())),
			widget.NewButton(i18n.T("integrations.copy"), widget.ButtonTinted, func() { input.CopyText(step.Detail) }).WithIcon(icons.Copy),
			mainButton(i18n.T("signin.recovery_codes_saved"), busy, func() { proceed("") }))
	default:
		title = i18n.T("signin.second_factor")
		help = i18n.Refusal(step.Kind)
		body = v.form.build(input.NewTextField, []string{i18n.T("signin.code")}, busy, proceed)
	}

	head := append([]fyne.CanvasObject{
		widget.NewText(title, widget.StyleTitle),
		widget.NewText(help, widget.StyleBody),
	}, refusalBanner(v.signInView.ErrorCode, false)...)

	return widget.NewTopMiddleBottomLayout(
		widget.NewTopBar(i18n.T("common.back"), back, ""),
		pane.FillScrollWithColumn(v.scroll, 560, append(head, body...)...),
		nil,
	)
}

// drawTOTPSecret shows an otpauth:// URI as a QR code, and its secret for typing.
func drawTOTPSecret(uri string) (out []fyne.CanvasObject) {
	if img, err := discovery.QRImage(uri, 4); err == nil {
		picture := canvas.NewImageFromImage(img)
		picture.ScaleMode = canvas.ImageScalePixels
		picture.FillMode = canvas.ImageFillContain
		picture.SetMinSize(fyne.NewSquareSize(260))
		out = append(out, picture)
	}

	var groups []string
	if u, err := url.Parse(uri); err == nil {
		for group := range slices.Chunk([]byte(u.Query().Get("secret")), 4) {
			groups = append(groups, string(group))
		}
	}

	return append(out, widget.NewText(strings.Join(groups, " "), widget.StyleBody.Centered()))
}
