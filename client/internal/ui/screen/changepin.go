package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// changePINPage is the screen on which the user changes their PIN.
type changePINPage struct {
	baseView
	shell             *Shell
	me                device.PersonRow
	scroll            *widget.Scroll
	old, pin, confirm *input.TextField
	language          i18n.Language // language in which the fields were built
	busy              bool
	code              string // refusal code, or ""
}

func newChangePINPage(s *Shell) *changePINPage {
	return &changePINPage{shell: s, scroll: newScroll(), me: s.actions.Meetings().Me}
}

type changePINModel struct {
	Busy     bool
	Code     string
	Language i18n.Language
}

func (v *changePINPage) model() any { return changePINModel{v.busy, v.code, i18n.Current()} }

func (v *changePINPage) name() string { return i18n.T("signin.change_pin") }

// ensureFields builds the fields once per language, so that a redraw keeps the typed text.
func (v *changePINPage) ensureFields() {
	if v.old != nil && v.language == i18n.Current() {
		return
	}
	v.language = i18n.Current()
	field := func(label, hint string, before *input.TextField) *input.TextField {
		f := input.NewPasswordField(label, hint)
		if before != nil {
			f.SetText(before.Text())
		}
		f.OnSubmitted = func(string) { v.submit() }
		f.OnCancelled = v.shell.pop
		return f
	}
	v.old = field(i18n.T("signin.old_pin"), "", v.old)
	v.pin = field(i18n.T("signin.new_pin"), i18n.T("signin.pin_hint"), v.pin)
	v.confirm = field(i18n.T("signin.new_pin_again"), "", v.confirm)
}

func (v *changePINPage) draw() fyne.CanvasObject {
	v.ensureFields()
	top := widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name())
	objects := []fyne.CanvasObject{widget.NewText(v.me.Name, widget.StyleHeading)}
	if v.code != "" {
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.Refusal(v.code), "", nil))
	}
	save := widget.NewButton(i18n.T("common.save"), widget.Filled, v.submit)
	save.SetEnabled(!v.busy)
	objects = append(objects, v.old, v.pin, v.confirm,
		widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.Outlined, v.shell.pop), save))
	return widget.Frame(top, scrollBody(v.scroll, 640, objects...), nil)
}

// submit validates the fields and requests the PIN change.
func (v *changePINPage) submit() {
	if v.busy {
		return
	}
	v.old.SetError("")
	v.pin.SetError("")
	v.confirm.SetError("")
	switch {
	case v.old.Text() == "":
		v.old.SetError(i18n.T("desk.needed"))
	case len(v.pin.Text()) < input.MinPIN:
		v.pin.SetError(i18n.T("signin.pin_hint"))
	case v.confirm.Text() != v.pin.Text():
		v.confirm.SetError(i18n.T("signin.pins_differ"))
	default:
		v.busy, v.code = true, ""
		v.shell.actions.SetPIN(v.me.ID, v.old.Text(), v.pin.Text(), func(code string) {
			mainthread.Do(func() { v.handleResult(code) })
		})
	}
	v.shell.Update()
	v.scroll.Refresh() // the error text under a field changes the layout
}

func (v *changePINPage) handleResult(code string) {
	if v.shell.ctx.Err() != nil {
		return
	}
	v.busy, v.code = false, code
	if v.shell.top() != view(v) {
		return // the user has left the screen
	}
	if code != "" {
		v.shell.Update()
		return
	}
	v.shell.pop()
	v.shell.toast.show(i18n.T("signin.pin_changed"))
}
