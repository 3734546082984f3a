package reportscreen

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/officialdocs"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// officialSidebarWidth is the width of the column beside the PDF on a wide screen.
const officialSidebarWidth = 400

// OpenOfficial shows an official document with the user's next step. A positive page shows the PDF at that page. The
// caller keeps the meeting subscribed.
func (a *Area) OpenOfficial(meetingID string, ref meeting.OfficialRef, page int) {
	a.Shell.Push(a.newOfficialPage(meetingID, ref, page))
}

func (a *Area) newOfficialPage(meetingID string, ref meeting.OfficialRef, page int) *officialPage {
	a.Official.Reload()
	return &officialPage{Area: a, meetingID: meetingID, ref: ref, firstPage: page, scroll: pane.NewScroll()}
}

// officialPage shows the exact PDF of an official document, where it stands, and what the user can do. A wide screen
// shows the PDF and the details side by side; a narrow one shows one of them.
type officialPage struct {
	shell.FullWindowView
	*Area
	meetingID string
	ref       meeting.OfficialRef
	firstPage int // 0 unless the screen was opened for a search hit
	view      officialdocs.View
	vacancies []officialdocs.Vacancy // of the whole meeting
	scroll    *widget.Scroll
	pages     display.Reader // nil if there is no file
	officialPageState
	hasSubscribed   bool // see OpenFromList
	reloadWhenShown bool // a screen that can change the text was opened on top
}

// officialPageState is the state of officialPage that is not in the view model.
type officialPageState struct {
	showsPDF     bool   // on a narrow screen
	fileReplaced bool   // another file was submitted while the screen was open
	busyKey      string // translation key that describes the running request, or ""
	failure      string // message of the last failed request; it stays until the next one
}

func (v *officialPage) Model() any {
	if v.reloadWhenShown && v.Shell.TopView() == shell.View(v) {
		v.reloadWhenShown = false
		v.afterSaving(func() {
			v.Official.Reload()
			v.Shell.ScheduleUpdate()
		})
	}
	before := v.view
	v.view = v.Official.Document(v.meetingID, v.ref)
	if v.view.Hash != before.Hash || v.view.MarkedHash != before.MarkedHash || !slices.Equal(v.view.Marks, before.Marks) {
		v.replaceFile(before)
	}
	if v.view.State != before.State { // the state and the next step are at the top
		v.scroll.ScrollToTop()
	}
	var pages any
	if v.pages != nil {
		pages = v.pages.Model()
	}
	v.vacancies = v.Official.Vacancies(v.meetingID)
	return []any{v.view, v.vacancies, pages, v.officialPageState, i18n.CurrentLanguage()}
}

// replaceFile shows the file that the view model now names.
func (v *officialPage) replaceFile(before officialdocs.View) {
	v.closePages()
	v.pages = nil
	v.fileReplaced = before.State == official.Submitted && v.view.State == official.Submitted && !v.view.Viewer.IsSecretary
	if v.view.Hash == "" && v.view.MarkedHash == "" {
		return
	}
	v.pages = v.EmbedReader(v.readerOptions(v.firstPage))
	v.showsPDF, v.firstPage = v.firstPage > 0 || !v.view.Viewer.IsSecretary || v.view.Step == official.StepApprove, 0
}

func fileOf(t officialdocs.Target, title string) reader.File {
	return reader.File{DocumentRef: session.DocumentRef{Meeting: t.Meeting, Item: t.Ref.RouteItem(), Hash: t.Hash}, Title: title}
}

// readerOptions describes the current file, or else the one that was returned with marks.
func (v *officialPage) readerOptions(page int) display.ReaderOptions {
	o := display.ReaderOptions{File: fileOf(v.view.Target, v.Title()), FirstPage: page}
	for _, s := range v.view.Marks {
		o.Marks = o.Marks.Apply(ink.StrokeAdded{Stroke: s}, "", time.Time{})
	}
	if pages := v.view.MarkedPages(); len(pages) > 0 {
		o.File.Hash, o.FirstPage = v.view.MarkedHash, cmp.Or(page, pages[0])
	}
	return o
}

func (v *officialPage) Title() string { return display.OfficialName(v.view.Row) }

func (v *officialPage) Close() {
	if v.closePages(); v.hasSubscribed {
		v.Device.LeaveMeeting(v.meetingID)
	}
}

func (v *officialPage) closePages() {
	if v.pages != nil {
		v.pages.Close()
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
			return widget.NewTopMiddleBottomLayout(pane.BannerStack(v.buildNotices()), withStatus(area), widget.Column(0, toolbar, v.buildFooter()))
		}
		return withStatus(pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.buildDetails(v.pages != nil)...))
	}), nil)
}

func (v *officialPage) buildPlaceholder() fyne.CanvasObject {
	switch {
	case v.view.Loaded:
		return widget.EmptyState(icons.FileText, i18n.T("issuing.not_issued"), "", nil)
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
	state, _ := stateLabel(v.view.Row)
	rows := []fyne.CanvasObject{widget.Row(8, 0, widget.NewText(display.JoinWithDots(state, stepText(v.view.Row)), widget.StyleBody), details)}
	if buttons := v.buildButtons(v.view.MainActions, v.view.Step.NeedsAction()); len(buttons) > 0 {
		rows = append(rows, widget.NewWrappingRow(8, buttons...))
	}
	return widget.Column(0, widget.Divider(), widget.WithPadding(12, 8, widget.Column(4, rows...)))
}

func (v *officialPage) showPDF(show bool) {
	v.showsPDF = show
	v.Shell.Update()
}

// read shows the PDF on a narrow screen. On a tiny screen the footer would leave no space, so it gets its own screen.
// page is 0 to stay on the current one.
func (v *officialPage) read(page int) {
	if v.Shell.IsTinyWidth() {
		v.OpenReader(v.readerOptions(page))
		return
	}
	if v.showPDF(true); page > 0 && v.pages != nil {
		v.pages.ShowPage(page)
	}
}

// buildNotices returns the banners that the user must see before acting.
func (v *officialPage) buildNotices() []fyne.CanvasObject {
	out := v.buildConclusionsBanner()
	add := func(kind widget.BannerKind, text string) { out = append(out, widget.NewBanner(kind, text, "", nil)) }
	switch {
	case v.busyKey != "":
		add(widget.BannerInfo, i18n.T(v.busyKey))
	case v.view.Outdated && v.view.Viewer.IsSecretary:
		add(widget.BannerNotice, i18n.T("issuing.outdated"))
	case v.view.Outdated:
		add(widget.BannerNotice, i18n.Refusal("official_outdated"))
	case v.failure != "":
		add(widget.BannerError, v.failure)
	case v.fileReplaced && v.view.State == official.Submitted:
		add(widget.BannerNotice, i18n.T("issuing.file_replaced"))
	}
	if changed := i18n.Refusal("official_changed_since_approval"); v.view.ChangedSinceApproval && v.failure != changed {
		add(widget.BannerNotice, changed)
	}
	if v.view.Outdated && v.view.Viewer.IsSecretary && v.failure != "" {
		add(widget.BannerError, v.failure)
	}
	for _, vacancy := range v.vacancies {
		if vacancy.Ref.Item == v.ref.Item {
			out = append(out, v.buildVacancyBanner(v.meetingID, vacancy))
		}
	}
	return out
}

// buildDetails returns the state, the next step and everything else except the PDF.
func (v *officialPage) buildDetails(withReadButton bool) []fyne.CanvasObject {
	out := append(v.buildNotices(), widget.NewText(v.view.MeetingTitle, widget.StyleSecondary), v.buildNextStep(withReadButton))
	out = append(out, v.buildRemarks()...)
	out = append(out, v.buildOpenConclusions()...)
	out = append(out, v.buildSettings()...)
	out = append(out, v.buildProgress()...)
	out = append(out, titled("issuing.other_versions", v.buildOtherVersions())...)
	buttons := v.buildButtons(v.view.OtherActions, false)
	if v.view.State == official.Issued && !v.view.IsExternal {
		buttons = append(buttons, widget.NewButton(i18n.T("library.add_official"), widget.ButtonTinted, func() { v.AddToLibrary(v.view.Target) }).WithIcon(icons.FolderOpen))
	}
	if len(buttons) > 0 {
		out = append(out, titled("common.more_actions", []fyne.CanvasObject{widget.NewWrappingRow(8, buttons...)})...)
	}
	return out
}

// titled returns the objects below a heading, or nothing if there are none.
func titled(headingKey string, objects []fyne.CanvasObject) []fyne.CanvasObject {
	if len(objects) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{widget.WithPadding(0, 4, widget.NewText(i18n.T(headingKey), widget.StyleCardTitle))}, objects...)
}

func (v *officialPage) buildNextStep(withReadButton bool) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewWrappingRow(8, stateChip(v.view.Row))}
	if step := stepText(v.view.Row); step != "" && !v.view.Outdated {
		objects = append(objects, widget.NewText(step, widget.StyleCardTitle))
	}
	if help := stepHelp(v.view); help != "" && !v.view.Outdated {
		objects = append(objects, widget.NewText(help, widget.StyleBody))
	}
	urgent := v.view.Step.NeedsAction() || v.view.Outdated
	buttons := v.buildButtons(v.view.MainActions, urgent)
	if withReadButton {
		buttons = append(buttons, widget.NewButton(i18n.T("issuing.read"), widget.ButtonTinted, func() { v.read(0) }).WithIcon(icons.BookOpen))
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

var remarkKeyByPurpose = map[official.RemarkPurpose]string{official.ReturnReason: "issuing.return_reason", official.CorrectionReason: "issuing.correction_reason"}

func (v *officialPage) buildRemarks() (out []fyne.CanvasObject) {
	if v.view.StatusErrorCode != "" && v.view.State != "" && v.view.InSync {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.T("issuing.remarks_failed"), i18n.T("common.retry"), func() {
			v.Official.Reload()
			v.Shell.Update()
		}))
	}
	var marked []fyne.CanvasObject
	for _, page := range v.view.MarkedPages() {
		marked = append(marked, widget.NewButton(i18n.T("issuing.marked_page", page), widget.ButtonTinted, func() { v.read(page) }))
	}
	if len(marked) > 0 {
		heading := widget.NewText(i18n.T("issuing.marks"), widget.StyleStrong)
		out = append(out, widget.NewPanel(widget.Column(6, heading, widget.NewWrappingRow(8, marked...))))
	}
	for _, r := range v.view.Remarks {
		r.Text = cmp.Or(r.Text, i18n.T("issuing.see_marks"))
		var objects []fyne.CanvasObject
		if key, isReason := remarkKeyByPurpose[r.Purpose]; isReason {
			objects = append(objects, widget.NewText(i18n.T(key), widget.StyleStrong))
		}
		out = append(out, widget.NewPanel(widget.Column(6, append(objects, pane.Paragraphs(r.Text, widget.StyleBody), widget.NewText(milestoneText(r.Milestone), widget.StyleSecondary))...)))
	}
	return titled("issuing.remarks", out)
}

// buildProgress lists the stages from submission to issue, and marks those that are complete.
func (v *officialPage) buildProgress() (out []fyne.CanvasObject) {
	m := v.view
	if !m.Viewer.IsSecretary && !m.Viewer.IsChair && m.Approved.At.IsZero() {
		return nil
	}
	stage := func(key string, done bool, detail string) {
		icon, color := icons.Circle, theme.SecondaryTextColor
		if done {
			icon, color = icons.CircleCheck, theme.PositiveColor
		}
		lines := []fyne.CanvasObject{widget.NewText(i18n.T(key), widget.StyleBody)}
		if detail != "" {
			lines = append(lines, widget.NewText(detail, widget.StyleSecondary))
		}
		out = append(out, widget.Row(10, 1, widget.NewIcon(icon, color, 24), widget.Column(0, lines...)))
	}
	stage("issuing.stage_submit", !m.Submitted.At.IsZero(), milestoneText(m.Submitted))
	stage("issuing.stage_approve", !m.Approved.At.IsZero(), milestoneText(m.Approved))
	if m.Ref.Type.IsNumbered() {
		stage("issuing.stage_number", m.Number != "", numberText(m.Row))
	}
	stage("issuing.stage_sign", len(m.MissingSignatures) == 0, signaturesText(m))
	stage("issuing.stage_issue", !m.Issued.At.IsZero(), milestoneText(m.Issued))
	return titled("issuing.progress", out)
}

func (v *officialPage) buildOtherVersions() (out []fyne.CanvasObject) {
	for _, row := range v.view.OtherVersions {
		title := i18n.T("issuing.version", row.Version)
		data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: title, Subtitle: numberText(row), Chips: []*widget.Chip{stateChip(row)}, ShowChevron: true}
		out = append(out, widget.NewCard(data, func() {
			label, _ := stateLabel(row)
			v.OpenReader(display.ReaderOptions{File: fileOf(row.Target, display.JoinWithDots(label, display.OfficialName(row)))})
		}))
	}
	return out
}
