package speakscreen

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/theme"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// maxNoteShare is the largest part of the window's height that the text of a speaking note takes.
const maxNoteShare = 0.26

// noteText returns what the user needs while speaking: the questions to answer, and the speaking note.
func (s *FloorControls) noteText() (text string) {
	for _, q := range s.floorView.Questions {
		text = i18n.Join("\n", text, i18n.T("question.of", q.AskerName)+": "+q.Text)
	}
	return i18n.Join("\n", text, s.floorView.SpeakingNote)
}

// withSpeakingNote puts the user's speaking note above the banner. The user can fold it, to see the page.
func (s *FloorControls) withSpeakingNote(banner *widget.Banner) fyne.CanvasObject {
	if s.note == nil {
		s.note = &noteView{scroll: pane.NewScroll(), window: s.Shell.Window.Canvas()}
		s.note.ExtendBaseWidget(s.note)
	}

	n := s.note
	toggle := widget.NewIconButton(icons.ChevronDown, i18n.T("summary.speaking_fold"), func() {
		n.isFolded = !n.isFolded
		s.Shell.Redraw()
	}).WithoutLabel()

	var body fyne.CanvasObject = n
	if n.isFolded {
		toggle.Set(icons.ChevronUp, i18n.T("summary.speaking"))
		body = widget.WithPadding(12, 0, widget.NewText(i18n.T("summary.speaking"), widget.StyleSecondary))
	}

	n.text = widget.WithPadding(12, 8, pane.Paragraphs(s.noteText(), widget.StyleBody))
	pane.SetScrollContent(n.scroll, n.text)
	content := widget.WithPadding(0, 2, widget.Column(2, widget.Row(0, 0, body, toggle), banner))
	return widget.NewTightPanel(content).WithColors(theme.CardBackground, theme.BorderColor)
}

// noteView shows a speaking note, which scrolls if it is long. It keeps its position when the screen is redrawn.
type noteView struct {
	fynewidget.BaseWidget
	text     fyne.CanvasObject
	scroll   *widget.Scroll
	window   fyne.Canvas
	isFolded bool
}

// HeightFor implements widget.HeightForWidthProvider.
func (n *noteView) HeightFor(width float32) float32 {
	return max(min(widget.HeightFor(n.text, width), n.window.Size().Height*maxNoteShare), n.scroll.MinSize().Height)
}

// CreateRenderer implements fyne.Widget.
func (n *noteView) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(n.scroll)
}
