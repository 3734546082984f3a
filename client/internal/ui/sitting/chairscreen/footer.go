package chairscreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Lengths at 100 % scale. The big button has room for two lines.
const (
	bigButtonWidth, bigButtonHeight, tinyBigButtonHeight = 340, 68, 52
	maxBigButtonWidth                                    = 420
	footerPaddingX, footerPaddingY, footerGap            = 10, 6, 8
)

// stageLabelKeys holds the names of the stages from chair.StagePresenting on.
var stageLabelKeys = []string{"reader.presenting", "chair.discussion", "vote.title", "conclusion.title"}

// alternativeLabelKeys holds the short labels for the tinted button and for a tiny window.
var alternativeLabelKeys = map[chair.StepKind]string{
	chair.StepShowVoteQuestion: "vote.title", chair.StepReviewConclusion: "conclusion.title", chair.StepNextItem: "chair.next_short",
}

// footer is the bottom bar: the menu, the stages, the alternative and the big button.
type footer struct {
	screen            *Screen
	content           *pane.Component
	next, alternative *stepButton
}

func newFooter(s *Screen) *footer {
	return &footer{
		screen:      s,
		content:     pane.NewComponent(),
		next:        newStepButton(s, widget.ButtonFilled),
		alternative: newStepButton(s, widget.ButtonTinted),
	}
}

// footerModel is what the layout of the footer depends on. The buttons are updated in place.
type footerModel struct {
	alternativeLabel string
	stage            chair.Stage
	hasNextStep      bool
	windowSize       fyne.Size
	controlSize      float32
}

func (f *footer) refresh() {
	v := f.screen.view
	label := nextStepButtonLabel(v.Alternative)
	if key, ok := alternativeLabelKeys[v.Alternative.Kind]; ok {
		label = i18n.T(key)
	}
	f.alternative.set(v.Alternative, label)
	f.next.set(v.NextStep, f.bigButtonLabel())
	m := footerModel{
		alternativeLabel: label,
		stage:            v.Stage,
		hasNextStep:      v.NextStep.Kind != "",
		windowSize:       f.screen.windowSize(),
		controlSize:      theme.ControlSize(),
	}
	f.content.RebuildIfChanged(m, func() fyne.CanvasObject { return f.build(m) })
}

// bigButtonLabel names the next speaker if the whole name fits.
func (f *footer) bigButtonLabel() string {
	step := f.screen.view.NextStep
	queue := f.screen.floor.View().Queue
	if step.Kind == chair.StepCallSpeaker && len(queue) > 0 && queue[0].ID == step.Person {
		label := i18n.T("chair.call", addressedName(queue[0].FormOfAddress, queue[0].PersonRow))
		size := f.bigButtonSize()
		if widget.NewText(label, widget.StyleCardTitle).HeightFor(size.Width-theme.Scaled(40)) <= size.Height {
			return label
		}
	}

	if key, ok := alternativeLabelKeys[step.Kind]; ok && step.Enabled && f.screen.Shell.IsTinyWidth() {
		return i18n.T(key)
	}

	return nextStepButtonLabel(step)
}

// bigButtonSize depends only on the window.
func (f *footer) bigButtonSize() fyne.Size {
	width := min(f.screen.windowSize().Width-theme.Scaled(2*footerPaddingX+2*footerGap)-theme.ControlSize(),
		min(max(theme.Scaled(bigButtonWidth), f.screen.windowSize().Width/3), theme.Scaled(maxBigButtonWidth)))
	if f.screen.Shell.IsTinyWidth() {
		return fyne.NewSize(f.screen.windowSize().Width-theme.Scaled(4), theme.Scaled(tinyBigButtonHeight))
	}
	return fyne.NewSize(width, theme.Scaled(bigButtonHeight))
}

func (f *footer) height() float32 { return f.bigButtonSize().Height + theme.Scaled(2*footerPaddingY) }

func (f *footer) build(m footerModel) fyne.CanvasObject {
	s := f.screen
	big := f.next.button.WithHeight(widget.ButtonHeightLarge)
	big.Hidden = !m.hasNextStep

	if s.Shell.IsTinyWidth() {
		big.WithHeight(widget.ButtonHeightNormal) // for its smaller type; the menu is in the header
		return widget.WithPadding(2, 2, container.NewGridWrap(f.bigButtonSize(), container.NewStack(big)))
	}

	more := widget.NewIconButton(icons.Ellipsis, i18n.T("common.more"), s.openMoreActions).WithLabelBeside()
	row := []fyne.CanvasObject{more, widget.Column(0)}
	if s.Shell.IsCompact() {
		more.WithoutLabel()
	} else {
		free := m.windowSize.Width - f.bigButtonSize().Width - theme.Scaled(2*footerPaddingX+3*footerGap) - more.NaturalWidth()
		if other := f.alternative.button; other.Label() != "" {
			width := min(other.NaturalWidth(), free)
			size := fyne.NewSize(width, other.HeightFor(width))
			row = append(row, container.NewGridWrap(size, other))
			free -= width
		}
		row[1] = buildStages(m.stage, free)
	}

	row = append(row, container.NewGridWrap(f.bigButtonSize(), container.NewStack(big)))
	return widget.WithPadding(footerPaddingX, footerPaddingY, widget.Row(footerGap, 1, row...))
}

// buildStages shows all stages if they fit the width, or else only the current one.
func buildStages(current chair.Stage, width float32) fyne.CanvasObject {
	if current == chair.NoStage {
		return widget.Column(0)
	}

	var all []fyne.CanvasObject
	var own *widget.Text
	for i, key := range stageLabelKeys {
		text := widget.NewText(i18n.T(key), widget.StyleSecondary)
		if chair.StagePresenting+chair.Stage(i) == current {
			own = text
			own.SetStyle(widget.Style{Size: theme.SecondaryTextSize, Bold: true, Color: theme.AccentColor})
		}
		all = append(all, widget.NewIcon(icons.ChevronRight, theme.SecondaryTextColor, 16), text)
	}

	if row := widget.Row(6, -1, all[1:]...); row.MinSize().Width <= width {
		return row
	}
	if own.NaturalWidth() <= width {
		return own
	}

	return widget.Column(0)
}
