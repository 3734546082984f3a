package screen

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/conclusions"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// ConclusionActions covers the conclusions of agenda items. *controller.Controller implements it.
type ConclusionActions interface {
	Conclusion(id string, item meeting.ItemID) conclusions.View
	RecordConclusion(id string, item meeting.ItemID, text string) (code string)
	ApproveConclusion(id string, item meeting.ItemID, number int) (code string)
	// ShowConclusion shows or hides the conclusion of the running item on the projector.
	ShowConclusion(id string, on bool) (code string)
}

// conclusionWidth is the column width for long running text.
const conclusionWidth = 820

// conclusionCard returns the card for an item's conclusion, or nil. While the item runs, users who may write a
// conclusion get the card even if none exists yet.
func (s *Shell) conclusionCard(id string, i agenda.ItemRow) fyne.CanvasObject {
	is := i.Conclusion
	if is.Number == 0 && !(i.Current && s.actions.Conclusion(id, i.ID).CanWrite) {
		return nil
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: i18n.T("conclusion.write"), Compact: true, Chevron: true}
	if is.Number > 0 {
		data = widget.CardData{Badge: widget.Badge{Icon: icons.FileText, Done: !is.Approved.IsZero()}, Title: i18n.T("conclusion.title"), Subtitle: previewText(is.Text), Compact: true, Chevron: true}
	}
	return widget.NewCard(data, func() { s.openConclusion(id, i.ID) })
}

// previewText truncates text to longestQuestion runes, ending with an ellipsis.
func previewText(text string) string {
	if r := []rune(text); len(r) > maxPreviewRunes {
		return string(r[:maxPreviewRunes-1]) + "…"
	}
	return text
}

// openConclusion shows the conclusion of an item. If there is none and the user may write one, it opens the editor.
func (s *Shell) openConclusion(id string, item meeting.ItemID) {
	v := &conclusionPage{shell: s, id: id, item: item, scroll: newScroll()}
	s.push(v)
	if v.data.CanWrite && v.data.Item.Conclusion.Number == 0 {
		v.openEditor()
	}
}

// conclusionPage is the screen for reading, projecting and approving the conclusion of an item.
type conclusionPage struct {
	baseView
	shell  *Shell
	id     string
	item   meeting.ItemID
	data   conclusions.View
	tasks  conclusionTaskSet
	scroll *widget.Scroll
}

func (v *conclusionPage) name() string { return i18n.T("conclusion.title") }

type conclusionModel struct {
	View    conclusions.View
	Tasks   conclusionTaskSet
	Begun   bool
	Current i18n.Language
}

func (v *conclusionPage) model() any {
	v.data = v.shell.actions.Conclusion(v.id, v.item)
	m := v.data
	m.Item.Used, m.Item.Overtime, m.Item.Documents = 0, false, nil
	v.tasks = v.shell.loadConclusionTasks(v.id, v.item, m.Item.Conclusion.Number)
	return conclusionModel{m, v.tasks, v.hasDraft(), i18n.Current()}
}

// hasDraft reports whether this device has an unsaved draft of the conclusion.
func (v *conclusionPage) hasDraft() bool {
	return v.shell.actions.LoadDraft(conclusionDraftKey(v.id, v.item)) != ""
}

func conclusionDraftKey(id string, item meeting.ItemID) string {
	return "conclusion/" + id + "/" + string(item)
}

func (v *conclusionPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name())
	if !v.data.Visible {
		return widget.Frame(top, scrollBody(v.scroll, listWidth, widget.EmptyState(icons.Lock, i18n.T("agenda.gone"), i18n.Refusal("not_found"), nil)), nil)
	}
	is := v.data.Item.Conclusion
	objects := []fyne.CanvasObject{widget.NewText(joinWithDots(i18n.T("agenda.item", v.data.Item.Number), itemTitle(v.data.Item)), widget.StyleStrong.Colored(theme.Secondary))}
	if is.Number == 0 {
		objects = append(objects, widget.EmptyState(icons.FileText, i18n.T("conclusion.none"), "", nil))
	} else {
		objects = append(objects, conclusionPanel(is, widget.StyleBody.Scaled(1.15), true))
	}
	// On a phone the buttons scroll with the text, because a fixed footer would leave it too little space.
	buttons, foot := v.buttons(), fyne.CanvasObject(nil)
	if buttons != nil && v.shell.isPhoneWidth() {
		objects = append(objects, buttons)
	} else if buttons != nil {
		foot = widget.Inset(16, 12, buttons)
	}
	objects = append(objects, v.shell.conclusionTaskCards(v.tasks)...)
	if len(v.data.Earlier) > 0 {
		objects = append(objects, widget.Inset(0, 8, widget.NewText(i18n.T("conclusion.earlier"), widget.StyleHeading)))
	}
	for _, was := range v.data.Earlier {
		objects = append(objects, conclusionPanel(was, widget.StyleBody.Colored(theme.Secondary), false))
	}
	return widget.Frame(top, widget.WithNotices(scrollBody(v.scroll, conclusionWidth, objects...), bannerStack(v.shell.statusBanners(v.data.Status))), foot)
}

// isPhoneWidth reports whether the window is as narrow as a phone at the current text scale.
func (s *Shell) isPhoneWidth() bool {
	return s.window.Canvas().Size().Width < theme.Scaled(phoneWidthThreshold)
}

// conclusionPanel shows one revision of a conclusion with its author and approver. The "not approved" chip appears
// only if stands is true, which marks the current revision.
func conclusionPanel(is agenda.Conclusion, style widget.Style, stands bool) fyne.CanvasObject {
	var chips, objects []fyne.CanvasObject
	about := i18n.T("conclusion.by", is.By, formatDateTime(is.At))
	if !is.Approved.IsZero() {
		chips = append(chips, widget.NewChip(i18n.T("conclusion.approved"), widget.ChipLive).WithIcon(icons.Check))
		about = joinWithDots(about, i18n.T("conclusion.approved_by", is.ApprovedBy, formatDateTime(is.Approved)))
	} else if stands {
		chips = append(chips, widget.NewChip(i18n.T("conclusion.open"), widget.ChipNotice))
	}
	if is.Correction {
		chips = append(chips, widget.NewChip(i18n.T("conclusion.corrected"), widget.ChipNeutral))
	}
	if len(chips) > 0 {
		objects = append(objects, widget.Flow(8, chips...))
	}
	return widget.NewPanel(widget.Column(10, append(objects, paragraphs(is.Text, style), widget.NewText(about, widget.StyleSecondary))...))
}

// paragraphs lays out each non-empty line of text as a paragraph.
func paragraphs(text string, style widget.Style) fyne.CanvasObject {
	var all []fyne.CanvasObject
	for p := range strings.SplitSeq(text, "\n") {
		if p != "" {
			all = append(all, widget.NewText(p, style))
		}
	}
	return widget.Column(8, all...)
}

func formatDateTime(t time.Time) string {
	return i18n.Clock(t.Local()) + ", " + i18n.ShortDate(t.Local())
}

// buttons returns the buttons for the user's next steps; the first is filled.
func (v *conclusionPage) buttons() fyne.CanvasObject {
	var out []fyne.CanvasObject
	add := func(key string, icon icons.Name, do func()) {
		kind := widget.Outlined
		if len(out) == 0 {
			kind = widget.Filled
		}
		out = append(out, widget.NewButton(i18n.T(key), kind, do).WithHeight(widget.HeightLarge).WithIcon(icon))
	}
	number := v.data.Item.Conclusion.Number
	if v.data.CanApprove {
		add("conclusion.approve", icons.Check, func() { v.shell.showResult(v.shell.actions.ApproveConclusion(v.id, v.item, number)) })
	}
	if v.data.CanWrite {
		key := "conclusion.write"
		if v.hasDraft() {
			key = "conclusion.go_on"
		} else if number > 0 {
			key = "conclusion.mend"
		}
		add(key, icons.Pencil, v.openEditor)
	}
	if v.data.CanShow {
		key := "conclusion.show"
		if v.data.OnProjector {
			key = "conclusion.hide"
		}
		add(key, icons.Presentation, func() { v.shell.showResult(v.shell.actions.ShowConclusion(v.id, !v.data.OnProjector)) })
	}
	if len(out) == 0 {
		return nil
	}
	return widget.Flow(theme.Gap, out...)
}

func (v *conclusionPage) openEditor() {
	w := &conclusionEditor{shell: v.shell, page: v, scroll: newScroll(), baseRevision: v.data.Item.Conclusion.Number}
	v.shell.push(w)
	if w.text != nil {
		v.shell.window.Canvas().Focus(w.text.Focusable())
	}
}
