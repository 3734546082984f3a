package chairscreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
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
	screen     *Screen
	step       chair.Step
	next       *widget.Button
	pause      *widget.Button
	more       *widget.Button
	hint       *widget.Text
	background *canvas.Rectangle
	line       *canvas.Line
}

func newFooter(s *Screen) *footer {
	f := &footer{screen: s, hint: widget.NewText("", widget.StyleSecondary), background: canvas.NewRectangle(nil), line: canvas.NewLine(nil)}
	f.next = widget.NewButton("", widget.Filled, f.runNextStep).WithHeight(widget.HeightExtraLarge).WithPressGuard()
	f.pause = widget.NewButton("", widget.Outlined, s.pickBreak).WithIcon(icons.Pause)
	f.more = widget.NewButton("", widget.Outlined, s.openMore).WithIcon(icons.Ellipsis)
	f.ExtendBaseWidget(f)
	return f
}

// update applies the view. It reuses the primary button, which ignores taps briefly after its label changes.
func (f *footer) update(v chair.ConsoleView) {
	f.step = v.Next
	f.next.Hidden = v.Next.Kind == ""
	if !f.next.Hidden {
		f.next.SetLabel(stepLabel(v.Next))
	}
	f.next.SetEnabled(v.Next.Enabled)
	icon, label := icons.Pause, i18n.T("chair.pause")
	if v.CanExtendBreak {
		icon, label = icons.Clock, i18n.T("chair.prolong_short")
	}
	f.pause.SetIcon(icon)
	f.pause.SetLabel(label)
	f.more.SetLabel(i18n.T("common.more"))
	f.pause.Hidden = !v.CanPause && !v.CanExtendBreak
	f.more.Hidden = !hasMoreActions(v)
	f.hint.SetText(stepHint(v))
	f.Refresh()
}

// stepLabel returns the label of the primary button for a step. It does not include the item title.
func stepLabel(st chair.Step) string {
	if st.Pending {
		return i18n.T("chair.under_way")
	}
	args := make([]any, len(st.Args))
	for i, a := range st.Args {
		args[i] = a
	}
	return i18n.T(st.Key, args...)
}

// stepHint returns the text beside the primary button: the title of the next item, or why the button is disabled.
func stepHint(v chair.ConsoleView) string {
	if v.Next.Kind == "" || v.Next.Pending {
		return ""
	}
	if !v.Next.Enabled {
		if v.Phase == meeting.Draft {
			return i18n.T("chair.not_published_help")
		}
		return i18n.T("chair.step_not_live")
	}
	for _, i := range v.Items {
		if i.ID == v.Next.Item {
			return itemTitle(i)
		}
	}
	return ""
}

func (f *footer) runNextStep() {
	s, st := f.screen, f.step
	do := func() { s.handleResult(s.services.Chair.PerformStep(s.id, st)) }
	if st.Kind == chair.StepOpen && !s.view.Quorum.Met() {
		s.confirm(noQuorumQuestion(s.view.Quorum), do)
		return
	}
	if confirmer, ok := s.options.Votes.(VoteConfirmer); ok && st.Vote != "" {
		if q, asks := confirmer.Question(st.Vote); asks {
			s.confirm(q, do)
			return
		}
	}
	if !st.Confirm {
		do()
		return
	}
	s.confirm(stepConfirmation(st), do)
}

// noQuorumQuestion asks for confirmation before a sitting is opened without a quorum. The members may be present but
// not yet recorded.
func noQuorumQuestion(q rollcall.Quorum) widget.Confirmation {
	rule := i18n.T("attendance.no_rule")
	if q.Source != "" {
		rule = i18n.T("attendance.rule", q.Source)
	}
	return widget.Confirmation{Title: i18n.T("attendance.few", q.Present, q.Members), Help: i18n.T("attendance.needed", q.Needed) + ". " + rule + ".",
		Yes: i18n.T("attendance.open_anyway"), No: i18n.T("attendance.wait")}
}

func stepConfirmation(st chair.Step) widget.Confirmation {
	q := widget.Confirmation{Title: stepLabel(st) + "?", Yes: stepLabel(st), No: i18n.T("common.cancel")}
	switch st.Kind {
	case chair.StepClose:
		return closeQuestion()
	case chair.StepPublish:
		q.Title = i18n.T("desk.publish_ask")
	}
	return q
}

func closeQuestion() widget.Confirmation {
	return widget.Confirmation{Title: i18n.T("chair.close_ask"), Help: i18n.T("chair.close_help"), Yes: i18n.T("chair.close_meeting"),
		No: i18n.T("common.cancel"), Destructive: true}
}

// footerLayout holds the computed sizes of the footer. Wide screens use one row; narrow screens stack the hint, the
// primary button and the other buttons.
type footerLayout struct {
	wide          bool
	nextW, nextH  float32
	hintW, hintH  float32
	smallH        float32
	pad, gap      float32
	width, height float32
}

func (f *footer) computeLayout(width float32) footerLayout {
	p := footerLayout{pad: theme.Scaled(16), gap: theme.Scaled(theme.Gap), width: width}
	p.wide = width >= theme.Scaled(760)
	inner := width - 2*p.pad
	if !f.pause.Hidden || !f.more.Hidden {
		p.smallH = theme.Scaled(theme.MinTouchTarget)
	}
	if f.next.Hidden {
		p.height = p.smallH
	} else if p.wide {
		p.nextW = min(max(f.next.NaturalWidth(), theme.Scaled(280)), inner*0.45)
		p.hintW = min(inner-p.nextW-f.secondaryButtonsWidth(p)-2*p.gap, theme.Scaled(360))
		p.nextH, p.hintH = f.next.HeightFor(p.nextW), f.hint.HeightFor(p.hintW)
		if f.step.Enabled && p.hintH > p.nextH {
			p.hintH = 0 // hide the hint to save space; the agenda also shows the title
		}
		p.height = max(p.nextH, p.hintH, p.smallH)
	} else {
		p.nextW, p.hintW = inner, inner
		p.nextH = f.next.HeightFor(p.nextW)
		if !f.step.Enabled && !f.step.Pending {
			p.hintH = f.hint.HeightFor(p.hintW) + theme.Scaled(6)
		}
		p.height = p.nextH + p.hintH
		if p.smallH > 0 {
			p.height += p.gap + p.smallH
		}
	}
	if p.height > 0 {
		p.height += 2 * theme.Scaled(12)
	}
	return p
}

func (f *footer) secondaryButtonsWidth(p footerLayout) float32 {
	w := float32(0)
	for _, b := range []*widget.Button{f.pause, f.more} {
		if b.Visible() {
			w += b.NaturalWidth() + p.gap
		}
	}
	return w
}

// HeightFor implements widget.Wrapping.
func (f *footer) HeightFor(width float32) float32 { return f.computeLayout(width).height }

// CreateRenderer implements fyne.Widget.
func (f *footer) CreateRenderer() fyne.WidgetRenderer { return footerRenderer{f} }

type footerRenderer struct{ *footer }

func (r footerRenderer) Destroy() {}
func (r footerRenderer) MinSize() fyne.Size {
	return fyne.NewSize(280, r.HeightFor(max(r.Size().Width, 280)))
}
func (r footerRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.background, r.line, r.pause, r.more, r.hint, r.next}
}

func (r footerRenderer) Refresh() {
	r.Layout(r.Size())
	for _, o := range r.Objects() {
		o.Refresh()
	}
}

func (r footerRenderer) Layout(size fyne.Size) {
	p := r.computeLayout(size.Width)
	r.background.FillColor = theme.Color(theme.Surface)
	setBounds(r.background, 0, 0, size.Width, size.Height)
	r.line.StrokeColor, r.line.StrokeWidth = theme.Color(theme.Separator), 1
	r.line.Position1, r.line.Position2 = fyne.NewPos(0, 0.5), fyne.NewPos(size.Width, 0.5)
	r.line.Hidden = p.height == 0
	small := size.Height/2 - p.smallH/2
	r.hint.Hidden = p.hintH == 0
	if p.wide {
		setBounds(r.next, size.Width-p.pad-p.nextW, (size.Height-p.nextH)/2, p.nextW, p.nextH)
		setBounds(r.hint, size.Width-p.pad-p.nextW-p.gap-p.hintW, (size.Height-p.hintH)/2, p.hintW, p.hintH)
		r.hint.SetStyle(widget.Style{Size: theme.SubText, Color: theme.Secondary, Align: fyne.TextAlignTrailing})
	} else {
		y := theme.Scaled(12)
		setBounds(r.hint, p.pad, y, p.hintW, p.hintH)
		setBounds(r.next, p.pad, y+p.hintH, p.nextW, p.nextH)
		r.hint.SetStyle(widget.StyleSecondary)
		small = size.Height - theme.Scaled(12) - p.smallH
	}
	x := p.pad
	for _, b := range []*widget.Button{r.pause, r.more} {
		if b.Visible() {
			w := b.NaturalWidth()
			if !p.wide {
				w += (p.width - 2*p.pad + p.gap - r.secondaryButtonsWidth(p)) / r.secondaryButtonCount()
			}
			setBounds(b, x, small, w, p.smallH)
			x += w + p.gap
		}
	}
}

func (f *footer) secondaryButtonCount() float32 {
	if f.pause.Visible() && f.more.Visible() {
		return 2
	}
	return 1
}

func setBounds(o fyne.CanvasObject, x, y, w, h float32) {
	o.Move(fyne.NewPos(x, y))
	o.Resize(fyne.NewSize(w, h))
}
