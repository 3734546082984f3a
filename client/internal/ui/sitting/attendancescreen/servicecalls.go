package attendancescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// viewWithServiceCalls shows the pending assistance requests below a view, outside its scrolling area.
type viewWithServiceCalls struct {
	shell.View
	load  func() display.Section
	calls display.Section
}

func (a *Area) withServiceCalls(meetingID string, v shell.View) shell.View {
	return &viewWithServiceCalls{View: v, load: func() display.Section { return a.ServiceCallSection(meetingID) }}
}

func (v *viewWithServiceCalls) Model() any {
	v.calls = v.load()
	return []any{v.View.Model(), v.calls.Model}
}

func (v *viewWithServiceCalls) Draw() fyne.CanvasObject {
	if banners := v.calls.Draw(); len(banners) > 0 {
		return widget.WithNotices(v.View.Draw(), pane.BannerStack(banners))
	}
	return v.View.Draw()
}
