//go:build !no_desk

package officialscreen

import (
	"slices"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/office/taskscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/official"
)

// editor shows the whole text of a generated document, with a block for each passage and one for each conclusion.
type editor struct {
	shell.Env
	saver *autosaver
	root  *pane.Component
	// notices are the tab's own. They share the footer, which scrolls with the text if the window is cramped.
	notices fyne.CanvasObject
	layout  editorLayout
	// follow gets the IDs of the passages up to the one that has the cursor.
	follow func(passages []string)

	text  *textedit.Editor
	marks *taskscreen.SentenceMarks
	parts []part
	// added is the ID of a passage that the user has begun to append, and that may be empty.
	added   string
	at      paragraph // of the cursor
	footers map[string]footer

	items           []agenda.ItemRow
	pendingCommands int
	hasSaved        bool // the status no longer explains how to edit

	review        *pane.Component
	status        *widget.Text
	footer, frame *fyne.Container
}

// editorLayout is the model of the frame around the text.
type editorLayout struct {
	isLoaded, isCramped bool
	errorCode           string // why the text has not loaded
}

func newEditor(env shell.Env, saver *autosaver, notices fyne.CanvasObject, follow func([]string)) *editor {
	saver.editorOpen = true
	saver.loaded = false
	saver.stale = true
	saver.err = nil

	v := &editor{
		Env:     env,
		saver:   saver,
		notices: notices,
		follow:  follow,
		root:    pane.NewSpaceFillingComponent(),
		text:    textedit.New(i18n.T("editor.text")),
		marks:   taskscreen.NewSentenceMarks(env, saver.key.meetingID),
	}

	v.marks.IsForNotice = saver.key.ref.Type == official.Notice
	v.text.OnChanged = v.onChanged
	v.text.OnCursorMoved = v.onCursorMoved
	v.text.OnKey = v.onKey
	v.text.OnMenu = v.menuAt
	v.text.OnFocusLost = v.settle
	v.text.OnTooLong = func(string) { env.Shell.ShowToast(i18n.Refusal("too_long")) }
	return v
}

// close stops polling. Unsaved edits are still sent afterwards.
func (v *editor) close() {
	v.leave()
	v.saver.editorOpen = false
	v.saver.cancelTimer()
	v.saver.sync()
}

// refresh fetches the text if it may have changed, and shows it.
func (v *editor) refresh(m agenda.MeetingView, isCramped bool) {
	s := v.saver
	hasSameConclusions := v.items == nil || slices.EqualFunc(v.items, m.Items, func(a, b agenda.ItemRow) bool {
		return a.Conclusion.Revision == b.Conclusion.Revision
	})
	wasAnswered := m.Status.PendingCommands < v.pendingCommands
	if wasAnswered || (!hasSameConclusions && m.Status.PendingCommands == 0) || (s.stale && s.err == nil) {
		s.reload()
	}

	v.items = m.Items
	v.pendingCommands = m.Status.PendingCommands
	v.layout = editorLayout{isLoaded: s.loaded, isCramped: isCramped}
	if !s.loaded {
		v.layout.errorCode = device.ErrorCode(s.err)
	}

	v.root.RebuildIfChanged(v.layout, v.build)
	v.update()
}

func (v *editor) build() fyne.CanvasObject {
	switch {
	case !v.layout.isLoaded && v.saver.err != nil:
		retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, v.saver.reload).WithIcon(icons.RefreshCw)
		return pane.ScrollColumn(
			widget.EmptyState(icons.CloudOff, i18n.T("official.text_failed"), i18n.ErrorMessage(v.saver.err), retry),
			v.notices,
		)
	case !v.layout.isLoaded:
		return pane.ScrollColumn(widget.NewText(i18n.T("common.loading"), widget.StyleSecondary), v.notices)
	}

	v.review = pane.NewComponent()
	v.status = widget.NewText("", widget.StyleSecondary)
	v.footer = widget.Column(6, v.review.Object(), v.notices, v.status)

	v.frame = widget.NewTopMiddleBottomLayout(nil, v.text, nil)
	if !v.layout.isCramped {
		box := widget.NewTightPanel(v.text).WithColors(theme.CardBackground, theme.BorderColor)
		v.frame = widget.NewTopMiddleBottomLayout(nil, widget.WithPadding(16, 0, box), widget.WithPadding(16, 6, v.footer))
	}

	return v.frame
}

func (v *editor) countToReview() (n int) {
	for _, p := range v.parts {
		if p.needsReview() {
			n++
		}
	}
	return n
}

// update brings the blocks and the footer up to date.
func (v *editor) update() {
	if !v.layout.isLoaded {
		return
	}

	v.loadParts()
	toReview := v.countToReview()
	status := v.statusText()
	changed := v.status.Text() != status
	v.status.SetText(status)

	if v.review.RebuildIfChanged(toReview, func() fyne.CanvasObject { return v.buildReviewBanner(toReview) }) || changed {
		v.frame.Refresh()
	}

	v.text.SetBlocks(v.blocks())
}

func (v *editor) buildReviewBanner(count int) fyne.CanvasObject {
	if count == 0 {
		return nil
	}
	return widget.NewBanner(widget.BannerNotice, i18n.T("editor.to_review", count), i18n.T("editor.show"), v.showNextToReview)
}

func (v *editor) statusText() string {
	isTyped := slices.ContainsFunc(v.parts, func(p part) bool { return p.isUnsent })
	unsaved := v.saver.edits.HasUnsaved() || isTyped || (v.hasSaved && v.pendingCommands > 0)
	v.hasSaved = v.hasSaved || unsaved
	isHeldBack := v.saver.err != nil || v.Device.SessionView().ConnState.IsDisconnected() || slices.ContainsFunc(v.parts, part.isWithheld)
	switch {
	case unsaved && isHeldBack:
		return i18n.T("editor.kept")
	case unsaved:
		return i18n.T("editor.saving")
	case v.hasSaved:
		return i18n.T("editor.saved")
	}

	return i18n.T("official.tap")
}

// showNextToReview goes to the first block after the cursor that needs a choice, or else to the first of all.
func (v *editor) showNextToReview() {
	next := v.indexOf(v.text.Cursor().Block) + 1
	for _, p := range slices.Concat(v.parts[next:], v.parts[:next]) {
		if p.needsReview() {
			v.text.SetCursor(textedit.Position{Block: p.id})
			v.text.Reveal(p.id)
			return
		}
	}
}

// paragraph identifies a paragraph of a block. Blank lines are not counted.
type paragraph struct {
	block string
	index int
}

func (v *editor) onCursorMoved(to textedit.Position) {
	runes := []rune(v.text.Text(to.Block))
	before := string(runes[:min(to.Offset, len(runes))])
	at := paragraph{block: to.Block}
	for line := range strings.Lines(before[:strings.LastIndexByte(before, '\n')+1]) {
		if strings.TrimSpace(line) != "" {
			at.index++
		}
	}

	if at == v.at {
		return
	}

	v.settleTasks()
	if at.block != v.at.block {
		v.saver.sync()
	}

	v.at = at
	var passed []string
	for _, p := range v.parts[:v.indexOf(at.block)+1] {
		for i, passage := range p.passages {
			if p.id != at.block || i <= at.index {
				passed = append(passed, passage.ID)
			}
		}
	}

	v.follow(passed)
}

// settleTasks lets the tasks follow the paragraph that had the cursor.
func (v *editor) settleTasks() {
	if p := v.part(v.at.block); p.item != "" {
		v.marks.Settle(p.item, v.text.Text(p.id))
	}
}

// settle sends all that was typed.
func (v *editor) settle() {
	v.settleTasks()
	v.Minutes.SaveTexts(v.saver.key.meetingID)
	v.saver.sync()
}

// leave is settle for an editor that is about to be hidden.
func (v *editor) leave() {
	if v.text.HasFocus() {
		v.Shell.Window.Canvas().Unfocus()
	}
	v.settle()
}

func (v *editor) onKey(key fyne.KeyName, modifiers fyne.KeyModifier) bool {
	at, end := v.text.Selection()
	p := v.part(at.Block)
	isAtEnd := at == end && at.Offset == utf8.RuneCountInString(v.text.Text(p.id))
	switch {
	case key == fyne.KeyG && modifiers == fyne.KeyModifierShortcutDefault && p.item != "":
		v.marks.Assign(p.item, v.text.Text(p.id), at.Offset)
	case key == fyne.KeyReturn && modifiers == 0 && isAtEnd && p.passage().CanAppend && p.passage().Style != "text":
		v.appendAfter(p.id) // what follows a heading or a table is ordinary text
	default:
		return false
	}

	return true
}
