package taskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// taskCalendar is the screen that manages the URL of the calendar feed with the user's task due dates.
type taskCalendar struct {
	pane.PanelView
	shell.Env
	scroll *widget.Scroll
	feed   pane.Remote[protocol.TaskCalendar]
	model  calendarModel
}

type calendarModel struct {
	status       agenda.Status
	feedRevision int
}

func newTaskCalendar(env shell.Env) *taskCalendar {
	v := &taskCalendar{Env: env, scroll: pane.NewScroll()}
	v.feed.Load(env.Shell.Host, protocol.GetTaskCalendar.At(), nil)
	return v
}

func (v *taskCalendar) revokeFeedURL() {
	v.Shell.Host.Send(protocol.DeleteTaskCalendar.At().Call, func(err error) {
		if err == nil {
			v.feed.Set(protocol.TaskCalendar{})
		}
		v.feed.ShowError(err)
	})
}

func (v *taskCalendar) Title() string { return i18n.T("task.calendar") }

func (v *taskCalendar) Model() any {
	v.model = calendarModel{status: v.Agenda.Meetings().Status, feedRevision: v.feed.Revision}
	return v.model
}

func (v *taskCalendar) Draw() fyne.CanvasObject {
	b := pane.FillScrollWithColumn(v.scroll, 640, append(v.feed.Status(), v.buildContent()...)...)
	return widget.NewTopMiddleBottomLayout(
		v.Shell.Header(widget.PageHeader{Title: v.Title()}),
		widget.WithNotices(b, pane.BannerStack(v.Shell.StatusBanners(v.model.status))),
		nil,
	)
}

func (v *taskCalendar) buildContent() []fyne.CanvasObject {
	button := func(key string, kind widget.ButtonKind, icon icons.Name, do func()) *widget.Button {
		b := widget.NewButton(i18n.T(key), kind, do).WithIcon(icon)
		b.SetEnabled(!v.feed.IsPending())
		return b
	}

	renew := func() { v.feed.Load(v.Shell.Host, protocol.ReplaceTaskCalendar.At(), nil) }
	feedURL := v.Tasks.CalendarURL(v.feed.Value)
	switch {
	case !v.feed.IsLoaded:
		return nil
	case feedURL == "":
		return []fyne.CanvasObject{widget.NewText(i18n.T("task.calendar_what"), widget.StyleBody),
			widget.NewWrappingRow(
				theme.Gap,
				button("task.calendar_make", widget.ButtonFilled, icons.Plus, renew).WithHeight(widget.ButtonHeightLarge),
			)}
	}

	sure := func(key string, do func()) func() {
		return func() {
			v.Shell.Confirm(widget.Confirmation{
				Title:       i18n.T(key) + "?",
				HelpText:    i18n.T("task.calendar_old"),
				YesLabel:    i18n.T(key),
				Destructive: true,
			}, do)
		}
	}

	return []fyne.CanvasObject{widget.NewText(i18n.T("task.calendar_how"), widget.StyleBody),
		widget.NewPanel(widget.NewText(feedURL, widget.StyleBody)),
		widget.NewWrappingRow(theme.Gap, button("task.calendar_copy", widget.ButtonFilled, icons.Copy, func() {
			input.CopyText(feedURL)
			v.Shell.ShowSuccess(i18n.T("desk.copied"))
		}).WithHeight(widget.ButtonHeightLarge)),
		widget.NewText(i18n.T("task.calendar_who"), widget.StyleSecondary),
		widget.NewWrappingRow(
			theme.Gap,
			button("task.calendar_renew", widget.ButtonTinted, icons.RefreshCw, sure("task.calendar_renew", renew)),
			button("task.calendar_end", widget.ButtonDestructive, icons.X, sure("task.calendar_end", v.revokeFeedURL)),
		)}
}
