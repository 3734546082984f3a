package signinscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// lockPage asks the signed-in user for the PIN after the device has been idle.
type lockPage struct {
	pane.BaseView
	shell.Env
	view         device.LockView
	scroll       *widget.Scroll
	pinPad       *input.PINPad
	form         entryForm
	usesPassword bool
}

// NewLockPage returns the screen of the idle lock.
func NewLockPage(env shell.Env) pane.View {
	v := &lockPage{Env: env, scroll: pane.NewScroll(), usesPassword: env.Device.IdleLock().HasPassword}
	v.pinPad = input.NewPINPad(v.unlock)
	return v
}

func (v *lockPage) Model() any {
	v.view = v.Device.IdleLock()
	return v.view
}

func (v *lockPage) Title() string { return i18n.T("signin.locked") }

func (v *lockPage) TypedKey(e *fyne.KeyEvent) {
	if !v.usesPassword {
		v.pinPad.TypedKey(e)
	}
}

func (v *lockPage) TypedRune(r rune) {
	if !v.usesPassword {
		v.pinPad.TypedRune(r)
	}
}

func (v *lockPage) unlock(secret string) {
	v.pinPad.Clear()
	v.Device.Unlock(secret)
	v.Shell.Update()
}

func (v *lockPage) Draw() fyne.CanvasObject {
	objects := append(
		[]fyne.CanvasObject{
			widget.NewText(v.view.Name, widget.StyleHeading.Centered()),
			widget.NewText(i18n.T("signin.locked_help"), widget.StyleSecondary.Centered()),
		},
		refusalBanner(v.view.ErrorCode, v.usesPassword)...,
	)
	if v.view.ProviderURL != "" {
		objects = append(objects, providerPageControls(v.view.ProviderURL)...)
	}

	if v.usesPassword {
		objects = append(objects, v.form.build(input.NewPasswordField, []string{i18n.T("signin.password")}, v.view.Busy, v.unlock)...)
	} else {
		v.pinPad.SetBusy(v.view.Busy)
		objects = append(objects, widget.MaxWidth(340, v.pinPad))
	}

	signOut := widget.NewButton(i18n.T("signin.sign_out"), widget.ButtonTinted, func() {
		v.Shell.Confirm(widget.Confirmation{
			Title:       i18n.T("signin.sign_out_ask"),
			HelpText:    i18n.T("signin.sign_out_help"),
			YesLabel:    i18n.T("signin.sign_out"),
			Destructive: true,
		}, func() {
			v.Device.SignOut()
			v.Shell.Update()
		})
	})

	return widget.NewTopMiddleBottomLayout(widget.NewTopBar("", nil, v.Title(), signOut),
		pane.FillScrollWithColumn(v.scroll, formWidth, append(objects, secretKindButton(v.Env, &v.usesPassword))...), nil)
}
