package taskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// taskCalendar is the screen that manages the URL of the calendar feed with the user's task due dates.
type taskCalendar struct {
	shell.BaseView
	*Area
	scroll          *widget.Scroll
	status          agenda.Status
	feedURL         string // "" if there is no feed
	isFeedURLLoaded bool
	requestPending  bool // a request is in flight
	err             error
}

// calendarButton returns the button that opens the calendar feed screen.
func (a *Area) calendarButton() fyne.CanvasObject {
	return widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("task.calendar"), widget.ButtonOutlined, func() { a.Shell.Push(newTaskCalendar(a)) }).WithIcon(icons.Calendar))
}

func newTaskCalendar(a *Area) *taskCalendar {
	v := &taskCalendar{Area: a, scroll: pane.NewScroll()}
	v.fetchFeedURL(false)
	return v
}

// fetchFeedURL fetches the URL at which a calendar app can subscribe to the user's tasks. If renew is true, the server
// creates a new URL.
func (v *taskCalendar) fetchFeedURL(renew bool) {
	v.requestPending, v.err = true, nil
	v.Export.TaskCalendarURL(renew, func(address string, err error) {
		mainthread.Do(func() { v.handleFeedURLResponse(address, err) })
	})
}

func (v *taskCalendar) revokeFeedURL() {
	v.requestPending, v.err = true, nil
	v.Export.RevokeTaskCalendar(func(err error) {
		mainthread.Do(func() { v.handleFeedURLResponse("", err) })
	})
	v.Shell.Update()
}

// handleFeedURLResponse stores the calendar subscription URL that the server returned. If the server refused the
// request, the previous URL is kept.
func (v *taskCalendar) handleFeedURLResponse(address string, err error) {
	v.requestPending, v.err = false, err
	if err == nil {
		v.feedURL, v.isFeedURLLoaded = address, true
	} else if v.isFeedURLLoaded {
		v.Shell.ShowCommandResult(err)
	}
	v.Shell.Update()
}

func (v *taskCalendar) Title() string { return i18n.T("task.calendar") }

func (v *taskCalendar) Model() any {
	v.status = v.Agenda.Meetings().Status
	return []any{v.status, v.feedURL, v.isFeedURLLoaded, v.requestPending, device.ErrorCode(v.err), i18n.CurrentLanguage()}
}

func (v *taskCalendar) Draw() fyne.CanvasObject {
	b := pane.FillScrollWithColumn(v.scroll, 640, v.buildContent()...)
	return widget.NewTopMiddleBottomLayout(widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title()), widget.WithNotices(b, pane.BannerStack(v.Shell.StatusBanners(v.status))), nil)
}

func (v *taskCalendar) buildContent() []fyne.CanvasObject {
	button := func(key string, kind widget.ButtonKind, icon icons.Name, do func()) *widget.Button {
		b := widget.NewButton(i18n.T(key), kind, do).WithIcon(icon)
		b.SetEnabled(!v.requestPending)
		return b
	}
	renew := func() {
		v.fetchFeedURL(true)
		v.Shell.Update()
	}
	switch {
	case !v.isFeedURLLoaded && v.err != nil:
		return []fyne.CanvasObject{widget.EmptyState(icons.CloudOff, i18n.ErrorMessage(v.err), "", button("common.retry", widget.ButtonOutlined, icons.RefreshCw, func() {
			v.fetchFeedURL(false)
			v.Shell.Update()
		}))}
	case !v.isFeedURLLoaded:
		return []fyne.CanvasObject{widget.EmptyState(icons.Calendar, i18n.T("common.loading"), "", nil)}
	case v.feedURL == "":
		return []fyne.CanvasObject{widget.NewText(i18n.T("task.calendar_what"), widget.StyleBody),
			widget.NewWrappingRow(theme.Gap, button("task.calendar_make", widget.ButtonFilled, icons.Plus, renew).WithHeight(widget.ButtonHeightLarge))}
	}
	sure := func(key string, do func()) func() {
		return func() {
			v.Shell.Confirm(widget.Confirmation{Title: i18n.T(key) + "?", HelpText: i18n.T("task.calendar_old"), YesLabel: i18n.T(key), NoLabel: i18n.T("common.cancel"), Destructive: true}, do)
		}
	}
	return []fyne.CanvasObject{widget.NewText(i18n.T("task.calendar_how"), widget.StyleBody),
		widget.NewPanel(widget.NewText(v.feedURL, widget.StyleBody)),
		widget.NewWrappingRow(theme.Gap, button("task.calendar_copy", widget.ButtonFilled, icons.Copy, func() {
			input.CopyText(v.feedURL)
			v.Shell.ShowSuccess(i18n.T("desk.copied"))
		}).WithHeight(widget.ButtonHeightLarge)),
		widget.NewText(i18n.T("task.calendar_who"), widget.StyleSecondary),
		widget.NewWrappingRow(theme.Gap, button("task.calendar_renew", widget.ButtonOutlined, icons.RefreshCw, sure("task.calendar_renew", renew)),
			button("task.calendar_end", widget.ButtonDestructive, icons.X, sure("task.calendar_end", v.revokeFeedURL)))}
}
