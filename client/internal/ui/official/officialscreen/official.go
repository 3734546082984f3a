package officialscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// officialSidebarWidth is the width of the column beside the PDF on a wide screen.
const officialSidebarWidth = 400

// officialPage shows the exact PDF of an official document, where it stands, and what the user can do. A wide screen
// shows the PDF and the details side by side; a narrow one shows one of them.
type officialPage struct {
	pane.FullWindowView
	*document
	hasSubscribed bool // see openFromList
}

func (v *officialPage) Model() any { return v.load() }

func (v *officialPage) Close() {
	v.closePages()
	if v.hasSubscribed {
		v.Device.LeaveMeeting(v.meetingID)
	}
}

func (v *officialPage) TypedKey(e *fyne.KeyEvent) {
	if v.pages != nil {
		v.pages.TypedKey(e)
	}
}

func (v *officialPage) TypedRune(r rune) {
	if v.pages != nil {
		v.pages.TypedRune(r)
	}
}

func (v *officialPage) Back() bool { return v.pages != nil && v.pages.Back() }

func (v *officialPage) StartSearch() {
	if v.pages != nil {
		v.showsPDF = true
		v.pages.StartSearch()
	}
}

func (v *officialPage) CopySelection() {
	if v.pages != nil {
		v.pages.CopySelection()
	}
}

func (v *officialPage) Draw() fyne.CanvasObject {
	header := widget.PageHeader{Title: v.Title()}
	if v.pages != nil && !v.view.Viewer.IsSecretary {
		for _, forms := range v.pages.FloorItems() {
			header.Actions = append(header.Actions, forms[0])
		}
	}

	top := v.Shell.Header(header)
	if !v.view.Visible {
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.buildPlaceholder()), nil)
	}

	withStatus := func(o fyne.CanvasObject) fyne.CanvasObject { return v.Shell.WithStatus(o, v.view.Status) } // never over the toolbar
	return widget.NewTopMiddleBottomLayout(top, pane.NewResponsive(func(wide bool) fyne.CanvasObject {
		switch {
		case v.pages != nil && wide:
			area, toolbar := v.pages.DrawParts(true)
			details := pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.buildDetails(false)...)
			return widget.NewTopMiddleBottomLayout(nil, pane.WithSidebar(area, withStatus(details), officialSidebarWidth), toolbar)
		case v.pages != nil && v.showsPDF && !v.Shell.IsTinyWidth():
			area, toolbar := v.pages.DrawParts(true)
			return widget.NewTopMiddleBottomLayout(
				pane.BannerStack(v.buildNotices()),
				withStatus(area),
				widget.Column(0, toolbar, v.buildFooter()),
			)
		}

		return withStatus(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.buildDetails(v.pages != nil)...))
	}), nil)
}

func (v *officialPage) buildPlaceholder() fyne.CanvasObject {
	switch {
	case v.view.Loaded:
		return widget.EmptyState(icons.FileText, i18n.T("issuing.not_issued"), i18n.T("issuing.not_issued_help"), nil)
	case v.view.Status.ConnState == session.ConnOffline:
		return widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("meetings.offline_help"), nil)
	}
	return widget.EmptyState(icons.FileText, i18n.T("common.loading"), "", nil)
}

// buildFooter returns the bar below the PDF on a narrow screen.
func (v *officialPage) buildFooter() fyne.CanvasObject {
	label := i18n.T("issuing.details")
	if len(v.view.Remarks) > 0 {
		label = i18n.T("issuing.details_with_remarks", len(v.view.Remarks))
	}

	details := widget.NewButton(label, widget.ButtonPlain, func() { v.showPDF(false) })
	state, _ := display.OfficialState(v.view.Row)

	status := display.JoinWithDots(state, stepText(v.view.Row))
	rows := []fyne.CanvasObject{
		widget.Row(8, 0, widget.NewText(status, widget.StyleBody), details),
	}
	if buttons := v.buildButtons(v.view.MainActions, v.view.Step.NeedsAction()); len(buttons) > 0 {
		rows = append(rows, widget.NewWrappingRow(8, buttons...))
	}

	return widget.Column(0, widget.Divider(), widget.WithPadding(12, 8, widget.Column(4, rows...)))
}

// buildDetails returns the state, the next step and everything else except the PDF.
func (v *officialPage) buildDetails(withReadButton bool) []fyne.CanvasObject {
	out := append(v.buildNotices(), widget.NewText(v.view.MeetingTitle, widget.StyleSecondary), v.buildNextStep(withReadButton))
	out = slices.Concat(out, v.buildRemarks(), v.buildOpenConclusions(), v.buildHistory())

	buttons := v.buildButtons(v.view.OtherActions, false)
	for _, item := range v.fileActions() {
		buttons = append(buttons, widget.NewButton(item.Label, widget.ButtonTinted, item.Run).WithIcon(item.Icon))
	}

	if len(buttons) > 0 {
		out = append(out, titled("common.more_actions", []fyne.CanvasObject{widget.NewWrappingRow(8, buttons...)})...)
	}

	return out
}

func (v *officialPage) buildNextStep(withReadButton bool) fyne.CanvasObject {
	objects := append([]fyne.CanvasObject{widget.NewWrappingRow(8, stateChip(v.view.Row))}, v.buildStepTexts()...)
	urgent := v.isUrgent()

	buttons := v.buildButtons(v.view.MainActions, urgent)
	if withReadButton {
		buttons = append(buttons,
			widget.NewButton(i18n.T("issuing.read"), widget.ButtonTinted, func() { v.read(0) }).WithIcon(icons.BookOpen),
		)
	}

	if len(buttons) > 0 {
		objects = append(objects, widget.NewWrappingRow(8, buttons...))
	}

	panel := widget.NewPanel(widget.Column(theme.Gap, objects...))
	if urgent {
		panel.WithColors(theme.CardBackground, theme.AccentColor)
	}

	return panel
}
