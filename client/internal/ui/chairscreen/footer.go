package chairscreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// footer is the bottom bar of the console: the primary button for the next step, and the break and "more" buttons.
type footer struct {
	fynewidget.BaseWidget
	screen         *Screen
	nextStep       chair.Step
	nextStepButton *widget.Button
	breakButton    *widget.Button
	moreButton     *widget.Button
	hint           *widget.Text
	background     *canvas.Rectangle
	separator      *canvas.Line
}

func newFooter(s *Screen) *footer {
	f := &footer{screen: s, hint: widget.NewText("", widget.StyleSecondary), background: canvas.NewRectangle(nil), separator: canvas.NewLine(nil)}
	f.nextStepButton = widget.NewButton("", widget.ButtonFilled, f.runNextStep).WithHeight(widget.ButtonHeightExtraLarge).WithDoubleTapGuard()
	f.breakButton = widget.NewButton("", widget.ButtonTinted, s.pickBreakLength).WithIcon(icons.Pause)
	f.moreButton = widget.NewButton("", widget.ButtonTinted, s.openMoreActions).WithIcon(icons.Ellipsis)
	f.ExtendBaseWidget(f)
	return f
}

// update shows the given console state in the footer. It keeps the existing primary button, because that button must
// notice when its label changes: it then ignores taps for a moment.
func (f *footer) update(v chair.ConsoleView) {
	f.nextStep = v.NextStep
	f.nextStepButton.Hidden = v.NextStep.Kind == ""
	if !f.nextStepButton.Hidden {
		f.nextStepButton.SetLabel(nextStepButtonLabel(v.NextStep))
	}
	f.nextStepButton.SetEnabled(v.NextStep.Enabled)
	icon, label := icons.Pause, i18n.T("chair.pause")
	if v.CanExtendBreak {
		icon, label = icons.Clock, i18n.T("chair.prolong_short")
	}
	f.breakButton.SetIcon(icon)
	f.breakButton.SetLabel(label)
	f.moreButton.SetLabel(i18n.T("common.more"))
	f.breakButton.Hidden = !v.CanStartBreak && !v.CanExtendBreak
	f.moreButton.Hidden = !hasMoreActions(v)
	f.hint.SetText(nextStepHintText(v))
	f.Refresh()
}

// nextStepButtonLabel returns the label of the primary button for a step. It does not include the item title.
func nextStepButtonLabel(step chair.Step) string {
	if step.AwaitingServerAnswer {
		return i18n.T("chair.under_way")
	}
	args := make([]any, len(step.LabelArgs))
	for i, a := range step.LabelArgs {
		args[i] = a
	}
	return i18n.T(step.LabelTranslationKey, args...)
}

// nextStepHintText returns the text beside the primary button: the title of the next item, or why the button is
// disabled.
func nextStepHintText(v chair.ConsoleView) string {
	if v.NextStep.Kind == "" || v.NextStep.AwaitingServerAnswer {
		return ""
	}
	if !v.NextStep.Enabled {
		if v.Phase == meeting.Draft {
			return i18n.T("chair.not_published_help")
		}
		return i18n.T("chair.step_not_live")
	}
	for _, i := range v.Items {
		if i.ID == v.NextStep.Item {
			return itemTitle(i)
		}
	}
	return ""
}

func (f *footer) runNextStep() {
	s, st := f.screen, f.nextStep
	do := func() { s.showCommandResult(s.services.Chair.PerformStep(s.meetingID, st)) }
	if st.Kind == chair.StepOpenSitting && !s.view.OpeningQuorum.IsMet() {
		s.confirm(noQuorumConfirmation(s.view.OpeningQuorum), do)
		return
	}
	if confirmer, ok := s.options.Votes.(VoteConfirmer); ok && st.Vote != "" {
		if q, asks := confirmer.StepConfirmation(st.Vote); asks {
			s.confirm(q, do)
			return
		}
	}
	switch {
	case st.Kind == chair.StepNextItem || st.Kind == chair.StepEndLastItem:
		s.confirmLeavingItem(nextStepButtonLabel(st), do)
	case st.NeedsConfirmation:
		s.confirm(stepConfirmation(st, s.view.Items), do)
	default:
		do()
	}
}

// noQuorumConfirmation returns the question shown before a sitting is opened without a quorum. Opening is still
// allowed, because members may be present whose attendance is not recorded yet.
func noQuorumConfirmation(q rollcall.Quorum) widget.Confirmation {
	rule := i18n.T("attendance.no_rule")
	if q.RuleCitation != "" {
		rule = i18n.T("attendance.rule", q.RuleCitation)
	}
	return widget.Confirmation{Title: i18n.T("attendance.few", q.Present, q.Members), HelpText: i18n.T("attendance.needed", q.Needed) + ". " + rule + ".",
		YesLabel: i18n.T("attendance.open_anyway"), NoLabel: i18n.T("attendance.wait")}
}

func stepConfirmation(step chair.Step, items []agenda.ItemRow) widget.Confirmation {
	q := widget.Confirmation{Title: nextStepButtonLabel(step) + "?", YesLabel: nextStepButtonLabel(step), NoLabel: i18n.T("common.cancel")}
	switch step.Kind {
	case chair.StepCloseMeeting:
		return closeMeetingConfirmation(items)
	case chair.StepPublishMeeting:
		q.Title = i18n.T("desk.publish_ask")
	}
	return q
}

// footerLayout holds the computed sizes of the footer. Wide screens use one row; narrow screens stack the hint, the
// primary button and the other buttons.
type footerLayout struct {
	singleRow                         bool
	nextButtonWidth, nextButtonHeight float32
	hintWidth, hintHeight             float32
	smallButtonHeight                 float32
	padding, gap                      float32
	width, height                     float32
}

func (f *footer) computeLayout(width float32) footerLayout {
	p := footerLayout{padding: theme.Scaled(16), gap: theme.Scaled(theme.Gap), width: width}
	p.singleRow = width >= theme.Scaled(760)
	inner := width - 2*p.padding
	if !f.breakButton.Hidden || !f.moreButton.Hidden {
		p.smallButtonHeight = theme.ControlSize()
	}
	if f.nextStepButton.Hidden {
		p.height = p.smallButtonHeight
	} else if p.singleRow {
		p.nextButtonWidth = min(max(f.nextStepButton.NaturalWidth(), theme.Scaled(280)), inner*0.45)
		p.hintWidth = min(inner-p.nextButtonWidth-f.secondaryButtonsWidth(p)-2*p.gap, theme.Scaled(360))
		p.nextButtonHeight, p.hintHeight = f.nextStepButton.HeightFor(p.nextButtonWidth), f.hint.HeightFor(p.hintWidth)
		if f.nextStep.Enabled && p.hintHeight > p.nextButtonHeight {
			p.hintHeight = 0 // hide the hint to save space; the agenda also shows the title
		}
		p.height = max(p.nextButtonHeight, p.hintHeight, p.smallButtonHeight)
	} else {
		p.nextButtonWidth, p.hintWidth = inner, inner
		p.nextButtonHeight = f.nextStepButton.HeightFor(p.nextButtonWidth)
		if !f.nextStep.Enabled && !f.nextStep.AwaitingServerAnswer {
			p.hintHeight = f.hint.HeightFor(p.hintWidth) + theme.Scaled(6)
		}
		p.height = p.nextButtonHeight + p.hintHeight
		if p.smallButtonHeight > 0 {
			p.height += p.gap + p.smallButtonHeight
		}
	}
	if p.height > 0 {
		p.height += 2 * theme.Scaled(12)
	}
	return p
}

func (f *footer) secondaryButtonsWidth(p footerLayout) float32 {
	w := float32(0)
	for _, b := range []*widget.Button{f.breakButton, f.moreButton} {
		if b.Visible() {
			w += b.NaturalWidth() + p.gap
		}
	}
	return w
}

func (f *footer) HeightFor(width float32) float32 { return f.computeLayout(width).height }

func (f *footer) CreateRenderer() fyne.WidgetRenderer { return footerRenderer{f} }

type footerRenderer struct{ *footer }

func (r footerRenderer) Destroy() {}
func (r footerRenderer) MinSize() fyne.Size {
	return fyne.NewSize(280, r.HeightFor(max(r.Size().Width, 280)))
}
func (r footerRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.background, r.separator, r.breakButton, r.moreButton, r.hint, r.nextStepButton}
}

func (r footerRenderer) Refresh() {
	r.Layout(r.Size())
	for _, o := range r.Objects() {
		o.Refresh()
	}
}

func (r footerRenderer) Layout(size fyne.Size) {
	p := r.computeLayout(size.Width)
	r.background.FillColor = theme.Color(theme.CardBackground)
	setBounds(r.background, 0, 0, size.Width, size.Height)
	r.separator.StrokeColor, r.separator.StrokeWidth = theme.Color(theme.SeparatorColor), 1
	r.separator.Position1, r.separator.Position2 = fyne.NewPos(0, 0.5), fyne.NewPos(size.Width, 0.5)
	r.separator.Hidden = p.height == 0
	small := size.Height/2 - p.smallButtonHeight/2
	r.hint.Hidden = p.hintHeight == 0
	if p.singleRow {
		setBounds(r.nextStepButton, size.Width-p.padding-p.nextButtonWidth, (size.Height-p.nextButtonHeight)/2, p.nextButtonWidth, p.nextButtonHeight)
		setBounds(r.hint, size.Width-p.padding-p.nextButtonWidth-p.gap-p.hintWidth, (size.Height-p.hintHeight)/2, p.hintWidth, p.hintHeight)
		r.hint.SetStyle(widget.Style{Size: theme.SecondaryTextSize, Color: theme.SecondaryTextColor, Align: fyne.TextAlignTrailing})
	} else {
		y := theme.Scaled(12)
		setBounds(r.hint, p.padding, y, p.hintWidth, p.hintHeight)
		setBounds(r.nextStepButton, p.padding, y+p.hintHeight, p.nextButtonWidth, p.nextButtonHeight)
		r.hint.SetStyle(widget.StyleSecondary)
		small = size.Height - theme.Scaled(12) - p.smallButtonHeight
	}
	x := p.padding
	for _, b := range []*widget.Button{r.breakButton, r.moreButton} {
		if b.Visible() {
			w := b.NaturalWidth()
			if !p.singleRow {
				w += (p.width - 2*p.padding + p.gap - r.secondaryButtonsWidth(p)) / r.secondaryButtonCount()
			}
			setBounds(b, x, small, w, p.smallButtonHeight)
			x += w + p.gap
		}
	}
}

func (f *footer) secondaryButtonCount() float32 {
	if f.breakButton.Visible() && f.moreButton.Visible() {
		return 2
	}
	return 1
}

func setBounds(o fyne.CanvasObject, x, y, w, h float32) {
	o.Move(fyne.NewPos(x, y))
	o.Resize(fyne.NewSize(w, h))
}
