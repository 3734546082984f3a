package officialscreen

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/office/taskscreen"
	"phonghop/client/internal/ui/official/issuingform"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/minutesscreen"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
)

// document holds the state and the actions of the official document that an officialPage or a tab shows.
type document struct {
	shell.Env
	meetingID string
	ref       meeting.OfficialRef
	firstPage int // 0 unless it was opened for a search hit
	isShown   func() bool
	onRemoved func()
	documentModel
	scroll *widget.Scroll     // of the details
	pages  *readerscreen.Page // nil if there is no file
	tasks  display.Section    // of an imported notice

	reloadWhenShown bool // a screen that can change the text was opened on top
	isRewording     bool // see taskscreen.SentenceMarks.IsRewording
}

// documentModel is everything that is shown of a document.
type documentModel struct {
	view       officialdocs.View
	warnings   []officialdocs.Warning
	vacancies  []officialdocs.Vacancy // of the whole meeting
	pagesModel any
	tasksModel any

	showsPDF     bool   // on a narrow screen
	fileReplaced bool   // another file was submitted while the document was open
	busyKey      string // translation key that describes the running request, or ""
	failure      string // message of the last failed request; it stays until the next one
}

func newDocument(env shell.Env, key documentKey, isShown func() bool) *document {
	env.Official.Reload()
	return &document{
		Env:       env,
		meetingID: key.meetingID,
		ref:       key.ref,
		isShown:   isShown,
		onRemoved: func() {},
		scroll:    pane.NewScroll(),
	}
}

// load updates the document from the services.
func (v *document) load() documentModel {
	if v.reloadWhenShown && v.isShown() {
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
		v.failure = "" // the request may have succeeded although its reply was lost
	}

	v.pagesModel = nil
	if v.pages != nil {
		v.pagesModel = v.pages.Model()
	}

	source := task.Source{Meeting: v.meetingID, Item: v.view.Ref.Item, Title: i18n.T("issuing.notice_number", v.view.Number)}
	v.tasks = taskscreen.NoticeSection(v.Env, source, v.view.ImportedText)
	v.tasksModel = v.tasks.Model

	v.vacancies = v.Official.Vacancies(v.meetingID)
	v.warnings = minutesscreen.Warnings(v.Env, v.view, !v.isRewording)
	return v.documentModel
}

// isUrgent reports whether the document waits for the user.
func (v *document) isUrgent() bool { return v.view.Step.NeedsAction() || v.view.Outdated }

// buildStepTexts returns the name and the instructions of the next step.
func (v *document) buildStepTexts() (out []fyne.CanvasObject) {
	if step := stepText(v.view.Row); step != "" && !v.view.Outdated {
		out = append(out, widget.NewText(step, widget.StyleCardTitle))
	}

	help := stepHelpText(v.view)
	if v.view.SignerRole != "" && !v.supports(officialdocs.ActionSign) {
		help = i18n.Join(" ", i18n.T("issuing.help_sign_elsewhere"), help)
	}
	if help != "" && !v.view.Outdated {
		out = append(out, widget.NewText(help, widget.StyleBody))
	}

	return out
}

func (v *document) buildHistory() []fyne.CanvasObject {
	return slices.Concat(v.tasks.Draw(), v.buildSettings(), v.buildProgress(), titled("issuing.other_versions", v.buildOtherVersions()))
}

// replaceFile shows the file that the view model now names.
func (v *document) replaceFile(before officialdocs.View) {
	v.closePages()
	v.pages = nil

	v.fileReplaced = before.State == official.Submitted && v.view.State == official.Submitted && !v.view.Viewer.IsSecretary
	if v.fileReplaced {
		v.failure = "" // it was about the previous file
	}
	if v.view.Hash == "" && v.view.MarkedHash == "" {
		return
	}

	v.pages = readerscreen.Embed(v.Env, v.readerOptions(v.firstPage))
	v.showsPDF = v.firstPage > 0 || !v.view.Viewer.IsSecretary || v.view.Step == official.StepApprove
	v.firstPage = 0
}

func fileOf(t officialdocs.Target, title string) reader.File {
	return reader.File{DocumentRef: session.DocumentRef{Meeting: t.Meeting, Item: t.Ref.RouteItem(), Hash: t.Hash}, Title: title}
}

// readerOptions describes the current file, or else the one that was returned with marks.
func (v *document) readerOptions(page int) display.ReaderOptions {
	o := display.ReaderOptions{File: fileOf(v.view.Target, v.Title()), FirstPage: page}
	o.MarksChanges = v.view.State == official.Submitted && !v.view.Viewer.IsSecretary
	for _, s := range v.view.Marks {
		o.Marks = o.Marks.Apply(ink.StrokeAdded{Stroke: s}, "", time.Time{})
	}

	if pages := v.view.MarkedPages(); len(pages) > 0 {
		o.File.Hash = v.view.MarkedHash
		o.FirstPage = cmp.Or(page, pages[0])
	}

	return o
}

func (v *document) Title() string { return display.OfficialName(v.view.Row) }

func (v *document) closePages() {
	if v.pages != nil {
		v.pages.Close()
	}
}

func (v *document) showPDF(show bool) {
	v.showsPDF = show
	v.Shell.Update()
}

// read shows the PDF on a narrow screen. On a tiny screen the footer would leave no space, so it gets its own screen.
// page is 0 to stay on the current one.
func (v *document) read(page int) {
	if v.Shell.IsTinyWidth() {
		readerscreen.OpenWith(v.Env, v.readerOptions(page))
		return
	}
	v.showPDF(true)
	if page > 0 && v.pages != nil {
		v.pages.ShowPage(page)
	}
}

// buildObjectionBanners shows the open objections to this version's approval, and that it cannot be issued after one.
func (v *document) buildObjectionBanners() []fyne.CanvasObject {
	out := entryfields.ObjectionBanners(v.Env, v.meetingID, v.view.Objections)
	if v.view.IsApprovalDenied {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.Refusal("official_objection"), "", nil))
	}
	return out
}

// buildNotices returns the banners that the user must see before acting.
func (v *document) buildNotices() []fyne.CanvasObject {
	out := slices.Concat(v.buildConclusionsBanner(), v.buildObjectionBanners(), v.buildOfficeBanners())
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
	} else if v.view.IsRescheduled {
		add(widget.BannerNotice, i18n.T("issuing.rescheduled"))
	}

	if code := v.view.IssuerProblem; code != "" && v.failure != i18n.Refusal(string(code)) {
		add(widget.BannerNotice, i18n.Refusal(string(code)))
	}

	for _, w := range v.warnings {
		out = append(out, v.buildWarning(w))
	}

	if v.view.Outdated && v.view.Viewer.IsSecretary && v.failure != "" {
		add(widget.BannerError, v.failure)
	}
	if warning := scanWarning(v.view); warning != "" {
		add(widget.BannerNotice, warning)
	}

	for _, vacancy := range v.vacancies {
		if vacancy.Ref.Item == v.ref.Item {
			out = append(out, buildVacancyBanner(v.Env, v.meetingID, vacancy))
		}
	}

	return out
}

func (v *document) buildWarning(w officialdocs.Warning) fyne.CanvasObject {
	text := i18n.T(w.Key, w.List)
	if w.Conclusion == "" {
		return widget.NewBanner(widget.BannerNotice, text, "", nil)
	}

	return widget.NewBanner(widget.BannerNotice, text, i18n.T("issuing.see_tasks"), func() {
		v.reloadWhenShown = true
		v.Shell.Go(route.Conclusion{Meeting: v.meetingID, Item: w.Conclusion})
	})
}

// titled returns the objects below a heading, or nothing if there are none.
func titled(headingKey string, objects []fyne.CanvasObject) []fyne.CanvasObject {
	if len(objects) == 0 {
		return nil
	}
	heading := widget.NewText(i18n.T(headingKey), widget.StyleCardTitle)
	return append([]fyne.CanvasObject{widget.WithPadding(0, 4, heading)}, objects...)
}

var remarkKeyByPurpose = map[official.RemarkPurpose]string{
	official.ReturnReason:     "issuing.return_reason",
	official.CorrectionReason: "issuing.correction_reason",
	official.ScanReason:       "issuing.scan_reason",
}

func (v *document) buildRemarks() (out []fyne.CanvasObject) {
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
		links := widget.Column(6, heading, widget.NewWrappingRow(8, marked...))
		out = append(out, widget.NewPanel(links))
	}

	for _, r := range v.view.Remarks {
		r.Text = cmp.Or(r.Text, i18n.T("issuing.see_marks"))
		var objects []fyne.CanvasObject
		if key, isReason := remarkKeyByPurpose[r.Purpose]; isReason {
			objects = append(objects, widget.NewText(i18n.T(key), widget.StyleStrong))
		}
		objects = append(objects,
			pane.Paragraphs(r.Text, widget.StyleBody),
			widget.NewText(milestoneText(r.Milestone), widget.StyleSecondary),
		)
		out = append(out, widget.NewPanel(widget.Column(6, objects...)))
	}

	return titled("issuing.remarks", out)
}

// buildProgress lists the stages from submission to issue, and marks those that are complete.
func (v *document) buildProgress() (out []fyne.CanvasObject) {
	m := v.view
	if !m.Viewer.IsSecretary && !m.Viewer.IsChair && m.Approved.At.IsZero() {
		return nil
	}

	stage := func(key string, done bool, detail string) {
		icon := icons.Circle
		color := theme.SecondaryTextColor
		if done {
			icon = icons.CircleCheck
			color = theme.PositiveColor
		}

		lines := []fyne.CanvasObject{widget.NewText(i18n.T(key), widget.StyleBody)}
		if detail != "" {
			lines = append(lines, widget.NewText(detail, widget.StyleSecondary))
		}

		out = append(out, widget.Row(10, 1, widget.NewIcon(icon, color, 24), widget.Column(0, lines...)))
	}

	if m.IsImported || m.Ref.Type == official.Invitation { // the chair has no part in it
		stage("issuing.verb_approve", !m.Approved.At.IsZero(), approvalText(m))
	} else {
		stage("issuing.stage_submit", !m.Submitted.At.IsZero(), milestoneText(m.Submitted))
		stage("issuing.stage_approve", !m.Approved.At.IsZero(), approvalText(m))
	}

	stage("issuing.stage_sign", len(m.MissingSignatures) == 0, signatureLines(m))

	if m.Ref.Type.IsNumbered() {
		stage("issuing.stage_number", m.Number != "", numberText(m.Row))
	}

	stage("issuing.stage_issue", !m.Issued.At.IsZero(), i18n.Join("\n", milestoneText(m.Issued), issuingform.DeliveryText(m.Addressees)))
	return titled("issuing.progress", out)
}

func (v *document) buildOtherVersions() (out []fyne.CanvasObject) {
	for _, scan := range v.view.OldScans {
		t := v.view.Target
		t.Hash = scan.Hash
		title := i18n.T("issuing.old_scan")
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.ScanText},
			Title:       title,
			Subtitle:    milestoneText(scan.Milestone),
			ShowChevron: true,
		}
		out = append(out, widget.NewCard(data, func() { readerscreen.OpenWith(v.Env, display.ReaderOptions{File: fileOf(t, title)}) }))
	}

	for _, row := range v.view.OtherVersions {
		title := i18n.T("issuing.version", row.Version)
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.FileText},
			Title:       title,
			Subtitle:    numberText(row),
			Chips:       []*widget.Chip{stateChip(row)},
			ShowChevron: true,
		}

		out = append(out, widget.NewCard(data, func() {
			label, _ := display.OfficialState(row)
			file := fileOf(row.Target, display.JoinWithDots(label, display.OfficialName(row)))
			readerscreen.OpenWith(v.Env, display.ReaderOptions{File: file})
		}))
	}

	return out
}
