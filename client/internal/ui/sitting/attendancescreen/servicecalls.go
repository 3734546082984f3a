package attendancescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/requestscreen"
)

// viewWithServiceCalls shows the pending assistance requests below a view, outside its scrolling area.
type viewWithServiceCalls struct {
	pane.View
	load  func() display.Section
	calls display.Section
}

type serviceCallsModel struct{ view, calls any }

func withServiceCalls(env shell.Env, meetingID string, v pane.View) pane.View {
	return &viewWithServiceCalls{View: v, load: func() display.Section { return requestscreen.PendingCallsSection(env, meetingID) }}
}

func (v *viewWithServiceCalls) Model() any {
	v.calls = v.load()
	return serviceCallsModel{view: v.View.Model(), calls: v.calls.Model}
}

func (v *viewWithServiceCalls) Draw() fyne.CanvasObject {
	if banners := v.calls.Draw(); len(banners) > 0 {
		return widget.WithNotices(v.View.Draw(), pane.BannerStack(banners))
	}
	return v.View.Draw()
}
