package shell

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// ListPage lays out the usual page: a Header, a scrolling column of objects, and the notices about status.
func (s *Shell) ListPage(h widget.PageHeader, status agenda.Status, scroll *widget.Scroll, objects ...fyne.CanvasObject) fyne.CanvasObject {
	const maxWidth = 1200
	if !s.IsCompact() { // aligned with the title
		objects = []fyne.CanvasObject{widget.WithPadding(8, 0, widget.Column(theme.Gap, objects...))}
	}
	column := pane.FillScrollWithColumn(scroll, maxWidth, objects...)
	return widget.NewTopMiddleBottomLayout(s.Header(h), widget.WithNotices(column, pane.BannerStack(s.StatusBanners(status))), nil)
}
