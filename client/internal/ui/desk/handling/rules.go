package handling

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// strictRules is proposed for a document that becomes confidential.
var strictRules = meeting.Handling{
	Watermark:  true,
	NoDownload: true,
	NoOffline:  true,
	Recall:     meeting.RecallAfterMeeting,
}

// rulesPage edits the rules of a document, or of files that are about to be uploaded.
type rulesPage struct {
	Pages
	rulesModel
	title string // of the document; empty for new files
	saved meeting.Handling
	lan   pane.Remote[protocol.IndependentLAN]
	save  func(meeting.Handling) error
}

type rulesModel struct {
	rules            meeting.Handling
	isLANIndependent bool
	saveErr          error
}

// EditRules opens the page for the rules of a document, which are now saved. The page closes when save succeeds.
func (p Pages) EditRules(title string, saved meeting.Handling, save func(meeting.Handling) error) {
	page := &rulesPage{Pages: p, title: title, saved: saved, save: func(rules meeting.Handling) error {
		err := save(rules)
		if err == nil {
			p.Host.Back()
		}
		return err
	}}
	page.open(saved)
}

// ChooseRules asks for the rules of files that are about to be uploaded. It closes the page before it calls onChosen.
func (p Pages) ChooseRules(onChosen func(meeting.Handling)) {
	page := &rulesPage{Pages: p, save: func(rules meeting.Handling) error {
		p.Host.Back()
		onChosen(rules)
		return nil
	}}
	page.open(strictRules)
}

func (p *rulesPage) open(rules meeting.Handling) {
	p.rules = rules
	p.lan.Load(p.Host, protocol.GetIndependentLAN.At(), nil)
	p.Host.Push(&pane.Page{IsPanel: true, Load: p.load, Build: p.build})
}

func (p *rulesPage) load() (any, bool) {
	p.isLANIndependent = p.lan.Value.IsActive()
	return p.rulesModel, true
}

func (p *rulesPage) isNew() bool { return p.title == "" }

// checkBox returns a check box that calls set with its new state.
func (p *rulesPage) checkBox(key string, isChecked bool, set func(bool)) fyne.CanvasObject {
	box := form.NewOptionGroup(true, []string{i18n.T(key)})
	box.Set(0, isChecked)
	box.OnChange = func() {
		set(box.Selected[0])
		p.rules = p.rules.WithImpliedRules()
		p.Host.Refresh()
	}
	return widget.NewWrappingRow(0, box.Buttons[0])
}

func (p *rulesPage) build() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	title := i18n.T("handling.add")

	saveLabel := i18n.T("handling.choose_files")
	if !p.isNew() {
		title = i18n.T("handling.title")
		saveLabel = i18n.T("common.save")
		objects = append(objects, widget.NewText(p.title, widget.StyleHeading))
	}

	if !p.isNew() && p.rules.Grade == "" {
		objects = append(objects, p.checkBox("handling.protect", p.rules.Watermark, func(on bool) {
			p.rules = meeting.Handling{}
			if on {
				p.rules = strictRules
			}
		}))
	}

	objects = append(objects, help("handling.watermark_help"))
	if p.rules.IsConfidential() {
		objects = slices.Concat(objects, p.buildLimits(), []fyne.CanvasObject{widget.Divider()}, p.buildGrade())
	}

	footer := []fyne.CanvasObject{widget.DialogButtons(widget.NewCancelButton(p.Host.Back),
		widget.NewButton(saveLabel, widget.ButtonFilled, p.submit))}
	if p.saveErr != nil {
		failure := widget.NewBanner(widget.BannerError, i18n.ErrorMessage(p.saveErr), "", nil)
		footer = slices.Insert(footer, 0, fyne.CanvasObject(failure))
	}

	return pane.FormLayout(title, p.Host.Back, widget.Column(theme.Gap, footer...), objects...)
}

// buildLimits returns the controls for downloading, offline reading and the recall. It omits what a grade forbids.
func (p *rulesPage) buildLimits() (objects []fyne.CanvasObject) {
	if !p.isNew() && !p.saved.IsConfidential() {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("handling.earlier_copies"), "", nil))
	}

	times := []meeting.RecallTime{meeting.RecallAfterMeeting, meeting.RecallAfterItem}
	if !p.isNew() {
		times = append(times, meeting.RecallNow)
	}

	if p.rules.Grade == "" {
		times = slices.Insert(times, 0, "")
		objects = append(objects, p.checkBox("handling.no_download", p.rules.NoDownload, func(on bool) { p.rules.NoDownload = on }),
			p.checkBox("handling.no_offline", p.rules.NoOffline, func(on bool) { p.rules.NoOffline = on }))
	}

	var labels []string
	for _, t := range times {
		labels = append(labels, i18n.T(recallKeys[t]))
	}

	recall := form.NewOptionGroup(false, labels, slices.Index(times, p.rules.Recall))
	recall.OnChange = func() {
		p.rules.Recall = times[recall.SelectedIndex()]
		p.Host.Refresh()
	}

	return append(objects, recall.Object(i18n.T("handling.recall")), help("handling.recall_help"))
}

var recallKeys = map[meeting.RecallTime]string{"": "handling.recall_never", meeting.RecallAfterMeeting: "handling.recall_meeting",
	meeting.RecallAfterItem: "handling.recall_item", meeting.RecallNow: "handling.recall_now"}

// buildGrade offers the grade "Mật" only while the server accepts it.
func (p *rulesPage) buildGrade() []fyne.CanvasObject {
	switch {
	case p.saved.Grade != "":
		return []fyne.CanvasObject{widget.NewText(i18n.T("handling.secret"), widget.StyleStrong), help("handling.secret_help")}
	case !p.isLANIndependent:
		return []fyne.CanvasObject{help("refusal.needs_independent_lan")}
	}

	return []fyne.CanvasObject{p.checkBox("handling.secret", p.rules.Grade != "", func(on bool) {
		p.rules.Grade = ""
		if on {
			p.rules.Grade = meeting.GradeSecret
		}
	}), help("handling.secret_help")}
}

func (p *rulesPage) submit() {
	save := func() {
		p.saveErr = p.save(p.rules)
		p.Host.Refresh()
	}
	if p.rules.Grade == p.saved.Grade {
		save()
		return
	}

	p.Host.Confirm(widget.Confirmation{
		Title:       i18n.T("handling.secret_ask"),
		HelpText:    i18n.T("refusal.grade_is_final"),
		YesLabel:    i18n.T("handling.secret_yes"),
		Destructive: true,
	}, save)
}

// Summary describes a document's rules in one line. It returns "" for an ordinary document.
func Summary(rules meeting.Handling) string {
	if !rules.IsConfidential() {
		return ""
	}

	parts := []string{i18n.T("handling.watermarked")}
	if rules.NoDownload {
		parts = append(parts, i18n.T("handling.no_download"))
	}
	if rules.NoOffline {
		parts = append(parts, i18n.T("handling.no_offline"))
	}
	if key, ok := recallKeys[rules.Recall]; ok && rules.Recall != meeting.RecallNow {
		parts = append(parts, i18n.T(key))
	}

	return i18n.JoinWithDots(parts...)
}
