package settingsscreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
)

// changePINPage is the screen on which the user changes their PIN.
type changePINPage struct {
	pane.PanelView
	shell.Env
	currentUser                            device.PersonRow
	scroll                                 *widget.Scroll
	oldPINField, newPINField, confirmField *input.TextField
	language                               i18n.Language // the UI language when the fields were built
	busy                                   bool
	err                                    error // error of the last attempt
}

func newChangePINPage(env shell.Env) *changePINPage {
	return &changePINPage{Env: env, scroll: pane.NewScroll(), currentUser: env.Agenda.Meetings().Me}
}

type changePINModel struct {
	Busy      bool
	ErrorCode string
}

func (v *changePINPage) Model() any {
	return changePINModel{Busy: v.busy, ErrorCode: device.ErrorCode(v.err)}
}

func (v *changePINPage) Title() string { return i18n.T("signin.change_pin") }

// buildFieldsIfNeeded builds the PIN fields on first use and after a language change. Other redraws reuse the fields,
// so the typed text is not lost.
func (v *changePINPage) buildFieldsIfNeeded() {
	if v.oldPINField != nil && v.language == i18n.CurrentLanguage() {
		return
	}

	v.language = i18n.CurrentLanguage()
	field := func(label, hint string, before *input.TextField) *input.TextField {
		f := input.NewPasswordField(label, hint)
		if before != nil {
			f.SetText(before.Text())
		}
		f.OnSubmitted = func(string) { v.submit() }
		f.OnCancelled = v.Shell.Pop
		return f
	}

	v.oldPINField = field(i18n.T("signin.old_pin"), "", v.oldPINField)
	v.newPINField = field(i18n.T("signin.new_pin"), i18n.T("signin.pin_hint"), v.newPINField)
	v.confirmField = field(i18n.T("signin.new_pin_again"), "", v.confirmField)
}

func (v *changePINPage) Draw() fyne.CanvasObject {
	v.buildFieldsIfNeeded()
	objects := []fyne.CanvasObject{widget.NewText(v.currentUser.Name, widget.StyleHeading)}
	if v.err != nil {
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(v.err), "", nil))
	}

	save := widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, v.submit)
	save.SetEnabled(!v.busy)
	objects = append(objects, v.oldPINField, v.newPINField, v.confirmField)
	return v.Shell.FormPage(v.scroll, objects, widget.NewCancelButton(v.Shell.Pop), save)
}

// submit validates the fields and requests the PIN change.
func (v *changePINPage) submit() {
	if v.busy {
		return
	}

	v.oldPINField.SetError("")
	v.newPINField.SetError("")
	v.confirmField.SetError("")

	switch {
	case v.oldPINField.Text() == "":
		v.oldPINField.SetError(i18n.T("desk.needed"))
	case len(v.newPINField.Text()) < input.MinPINLength:
		v.newPINField.SetError(i18n.T("signin.pin_hint"))
	case v.confirmField.Text() != v.newPINField.Text():
		v.confirmField.SetError(i18n.T("signin.pins_differ"))
	default:
		v.busy = true
		v.err = nil
		v.RoomAdmin.SetPIN(v.currentUser.ID, v.oldPINField.Text(), v.newPINField.Text(), func(err error) {
			mainthread.DoAfterTap(func() { v.showPINChangeResult(err) })
		})
	}

	v.Shell.Update()
	v.scroll.Refresh() // the error text under a field changes the layout
}

func (v *changePINPage) showPINChangeResult(err error) {
	if v.Shell.IsClosed() {
		return
	}

	v.busy = false
	v.err = err
	if v.Shell.TopView() != pane.View(v) {
		return // the user has left the screen
	}

	if err != nil {
		v.Shell.Update()
		return
	}

	v.Shell.Pop()
	v.Shell.ShowSuccess(i18n.T("signin.pin_changed"))
}

// ShowPINResetNotices tells the user, after sign-in, who has reset their PIN and when.
func ShowPINResetNotices(env shell.Env) {
	resets := env.Device.TakePINResetNotices()
	if len(resets) == 0 || env.Shell.Options.ShowProjectorView || env.Agenda.Meetings().Me.IsProjector { // nobody could dismiss it there
		return
	}

	var lines []string
	for _, r := range resets {
		at := r.At.In(workday.VietnamTimeZone)
		lines = append(lines, i18n.T("signin.reset_by", r.Name, datefmt.Time(at), i18n.FormatDate(at)))
	}

	help := strings.Join(append(lines, i18n.T("signin.reset_help")), "\n")
	popup := widget.NewConfirmDialog(widget.Confirmation{
		Title:    i18n.T("signin.reset_title"),
		HelpText: help,
		YesLabel: i18n.T("signin.change_pin"),
		NoLabel:  i18n.T("signin.reset_seen"),
	}, func() {
		if env.Shell.Stage() == device.StageSignedIn {
			env.Shell.Push(newChangePINPage(env))
		}
	})

	popup.OnTappedOutside = func() {} // a stray tap must not dismiss it
	popup.ShowOn(env.Shell.Window.Canvas())
}
