package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// taskCalendar is the address at which a calendar program finds the last days of one's tasks.
type taskCalendar struct {
	still
	shell   *Shell
	scroll  *widget.Scroll
	status  agenda.Status
	address string // "" for none
	known   bool
	under   bool // the server is asked
	code    string
}

// calendarButton leads there from one's own tasks.
func (s *Shell) calendarButton() fyne.CanvasObject {
	return widget.Flow(theme.Gap, widget.NewButton(words.T("task.calendar"), widget.Outlined, func() { s.push(newTaskCalendar(s)) }).WithIcon(icons.Calendar))
}

func newTaskCalendar(s *Shell) *taskCalendar {
	v := &taskCalendar{shell: s, scroll: newScroll()}
	v.ask(false)
	return v
}

// ask gets the address; with renew it is a new one.
func (v *taskCalendar) ask(renew bool) {
	v.under, v.code = true, ""
	v.shell.act.TaskCalendar(renew, func(address, code string) {
		mainthread.Do(func() { v.took(address, code) })
	})
}

func (v *taskCalendar) drop() {
	v.under, v.code = true, ""
	v.shell.act.RevokeTaskCalendar(func(code string) {
		mainthread.Do(func() { v.took("", code) })
	})
	v.shell.Update()
}

// took keeps what was there where something was refused.
func (v *taskCalendar) took(address, code string) {
	v.under, v.code = false, code
	if code == "" {
		v.address, v.known = address, true
	} else if v.known {
		v.shell.note.show(words.Refusal(code))
	}
	v.shell.Update()
}

func (v *taskCalendar) name() string { return words.T("task.calendar") }

func (v *taskCalendar) model() any {
	v.status = v.shell.act.Meetings().Status
	return []any{v.status, v.address, v.known, v.under, v.code, words.Current()}
}

func (v *taskCalendar) draw() fyne.CanvasObject {
	b := body(v.scroll, 640, v.objects()...)
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), widget.WithNotices(b, notices(v.shell.stateBanners(v.status))), nil)
}

func (v *taskCalendar) objects() []fyne.CanvasObject {
	button := func(key string, kind widget.ButtonKind, icon icons.Name, do func()) *widget.Button {
		b := widget.NewButton(words.T(key), kind, do).WithIcon(icon)
		b.SetEnabled(!v.under)
		return b
	}
	renew := func() {
		v.ask(true)
		v.shell.Update()
	}
	switch {
	case !v.known && v.code != "":
		return []fyne.CanvasObject{widget.EmptyState(icons.CloudOff, words.Refusal(v.code), "", button("common.retry", widget.Outlined, icons.RefreshCw, func() {
			v.ask(false)
			v.shell.Update()
		}))}
	case !v.known:
		return []fyne.CanvasObject{widget.EmptyState(icons.Calendar, words.T("common.loading"), "", nil)}
	case v.address == "":
		return []fyne.CanvasObject{widget.NewText(words.T("task.calendar_what"), widget.StyleBody),
			widget.Flow(theme.Gap, button("task.calendar_make", widget.Filled, icons.Plus, renew).WithHeight(widget.HeightLarge))}
	}
	sure := func(key string, do func()) func() {
		return func() {
			v.shell.confirm(widget.Confirmation{Title: words.T(key) + "?", Help: words.T("task.calendar_old"), Yes: words.T(key), No: words.T("common.cancel"), Destructive: true}, do)
		}
	}
	return []fyne.CanvasObject{widget.NewText(words.T("task.calendar_how"), widget.StyleBody),
		widget.NewPanel(widget.NewText(v.address, widget.StyleBody)),
		widget.Flow(theme.Gap, button("task.calendar_copy", widget.Filled, icons.Copy, func() {
			widget.CopyText(v.address)
			v.shell.note.show(words.T("desk.copied"))
		}).WithHeight(widget.HeightLarge)),
		widget.NewText(words.T("task.calendar_who"), widget.StyleSecondary),
		widget.Flow(theme.Gap, button("task.calendar_renew", widget.Outlined, icons.RefreshCw, sure("task.calendar_renew", renew)),
			button("task.calendar_end", widget.Danger, icons.X, sure("task.calendar_end", v.drop)))}
}
