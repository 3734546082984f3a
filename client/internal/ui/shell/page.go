package shell

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/table"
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
	header := s.Header(h)
	banners := pane.BannerStack(s.StatusBanners(status))
	return widget.NewTopMiddleBottomLayout(header, widget.WithNotices(column, banners), nil)
}

// ShowsTables reports whether lists of records are tables, as they are with a mouse in a wide window.
func (s *Shell) ShowsTables() bool { return s.navigationForm() == pane.NavigationSidebar }

// NewRegister returns a register whose rows call open, and can be selected and exported to a file with the given title.
func (s *Shell) NewRegister(title string, open func(id string)) *table.Register {
	r := table.NewRegister()
	r.Table.OnActivated = open

	save := func() { s.Host.Save(title+".csv", r.CSV(), s.Host.Lifecycle.MainThreadCallback(s.ShowCommandResult)) }
	export := widget.NewButton(i18n.T("table.export"), widget.ButtonTinted, save).WithIcon(icons.Download)
	r.Table.Menu = func(ids []string) (items []widget.MenuItem) {
		if len(ids) == 1 {
			items = append(items, widget.MenuItem{Icon: icons.ChevronRight, Label: i18n.T("common.open"), Run: func() { open(ids[0]) }})
		}
		return append(items, widget.MenuItem{Icon: icons.Copy, Label: i18n.T("table.copy"), Run: func() { input.CopyText(r.Text(ids)) }},
			widget.MenuItem{Icon: icons.Download, Label: export.Label(), Run: save})
	}

	r.Table.OnSelectionChanged = func() {
		if n := len(r.Table.Selection()); n > 0 {
			export.SetLabel(i18n.T("table.export_selected", i18n.FormatNumber(n)))
		} else {
			export.SetLabel(i18n.T("table.export"))
		}
		r.SetActions(export)
	}

	r.SetActions(export)
	return r
}

// TablePage is like ListPage for a register.
func (s *Shell) TablePage(h widget.PageHeader, status agenda.Status, r *table.Register) fyne.CanvasObject {
	render.CallIfSet(r.Table.OnSelectionChanged) // new rows may have changed the selection
	return widget.NewTopMiddleBottomLayout(s.Header(h), s.WithStatus(r.Object(), status), nil)
}

// fillsWindow reports whether the top screen hides the navigation, or is a side panel over one that does.
func (s *Shell) fillsWindow() bool {
	for _, v := range slices.Backward(s.Views()) {
		if v.Placement() != pane.InPanel {
			return v.Placement() == pane.FullWindow
		}
	}
	return false
}

// ActionPage lays out a Header and body. In a PanelView, or if the title needs the width, h.Actions go to the bottom right.
func (s *Shell) ActionPage(h widget.PageHeader, body fyne.CanvasObject) fyne.CanvasObject {
	const minWidthBesideActions = 480 // for the navigation and the title, at 100 % scale
	free := s.Window.Canvas().Size().Width - theme.Scaled(minWidthBesideActions)
	for _, action := range h.Actions {
		if b, ok := action.(*widget.Button); ok {
			free -= b.NaturalWidth()
		}
	}

	var footer fyne.CanvasObject
	if s.TopView().Placement() == pane.InPanel || s.IsCompact() || free < 0 {
		footer = pane.ButtonFooter(h.Actions...)
		h.Actions = nil
	}

	return widget.NewTopMiddleBottomLayout(s.Header(h), body, footer)
}

// FormPage is an ActionPage with the top view's title and a scrolling column of fields. On a phone the buttons follow the
// fields, because the keyboard leaves no space for a footer.
func (s *Shell) FormPage(scroll *widget.Scroll, fields []fyne.CanvasObject, buttons ...fyne.CanvasObject) fyne.CanvasObject {
	if s.IsPhoneWidth() {
		fields = append(fields, widget.DialogButtons(buttons...))
		buttons = nil
	}
	h := widget.PageHeader{Title: s.TopView().Title(), Actions: buttons}
	return s.ActionPage(h, pane.FillScrollWithColumn(scroll, pane.ListWidth, fields...))
}
