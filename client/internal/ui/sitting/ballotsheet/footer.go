package ballotsheet

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// labelOrIcon is an action that shows its label if there is room.
type labelOrIcon struct {
	labelled *widget.Button
	icon     *widget.IconButton
}

func newLabelOrIcon(label string, icon icons.Name, kind widget.ButtonKind, action func()) *labelOrIcon {
	return &labelOrIcon{
		labelled: widget.NewButton(label, kind, action).WithIcon(icon),
		icon:     widget.NewIconButton(icon, label, action).WithoutLabel(),
	}
}

// choose shows one of the two forms, and returns its width.
func (l *labelOrIcon) choose(hasLabel bool, iconWidth float32) float32 {
	setVisible(l.labelled, hasLabel)
	setVisible(l.icon, !hasLabel)
	if hasLabel {
		return l.labelled.NaturalWidth()
	}
	return iconWidth
}

func (l *labelOrIcon) place(x, y, width, height float32) {
	render.Place(l.labelled, x, y, width, height)
	render.Place(l.icon, x, y, width, height)
}

// crampedButtonHeight leaves a button only the height of its label.
const crampedButtonHeight = 24

// footer holds the buttons. Below a list it also has the counts, and the button that scrolls to the unseen entries.
type footer struct {
	page         Page
	unseen       *widget.Text // nil without a list
	next         *labelOrIcon // nil without a list
	buttonHeight float32
}

func newFooter(p Page, showNext func()) *footer {
	b := &footer{page: p}
	if p.Count != nil {
		b.unseen = widget.NewText("", widget.StyleSecondary)
		b.next = newLabelOrIcon(i18n.T("vote.show_next"), icons.ChevronDown, widget.ButtonTinted, showNext)
		b.showSeen()
	}
	return b
}

func (b *footer) objects() (objects []fyne.CanvasObject) {
	if b.next != nil {
		objects = append(objects, b.page.Count, b.unseen, b.next.labelled, b.next.icon)
	}
	for _, button := range b.page.Buttons {
		objects = append(objects, button)
	}
	return objects
}

func (b *footer) showSeen() {
	if b.next == nil {
		return
	}

	missing := b.page.Seen.Missing()
	total := len(b.page.Seen.entries)
	style := widget.Style{Size: theme.SecondaryTextSize, Color: theme.SecondaryTextColor, MaxLines: 1}

	text := i18n.T("vote.entries_seen", total)
	if missing > 0 {
		style.Color = theme.NoticeColor
		text = i18n.T("vote.entries_unseen", missing, total)
	}

	b.unseen.SetStyle(style)
	b.unseen.SetText(text)
	b.next.labelled.SetEnabled(missing > 0)
	b.next.icon.SetEnabled(missing > 0)
}

func (b *footer) isShown(scrolls bool) bool {
	needsNoButtons := b.page.Answers != nil && b.page.Answers.kind == oneOf && !scrolls
	return len(b.page.Buttons) > 0 && !needsNoButtons
}

// height returns the footer's height with the gap above it. scrolls says whether the answers scroll.
func (b *footer) height(f frame, scrolls bool) float32 {
	return b.arrange(f, scrolls, func(fyne.CanvasObject, float32, float32, float32, float32) {})
}

// place lays out the footer above bottom, and returns its height.
func (b *footer) place(f frame, bottom float32, scrolls bool) float32 {
	for _, o := range b.objects() {
		setVisible(o, b.isShown(scrolls))
	}

	height := b.height(f, scrolls)
	b.arrange(f, scrolls, func(o fyne.CanvasObject, x, y, w, h float32) {
		setVisible(o, w > 0)
		render.Place(o, f.x+x, bottom-height+f.gap+y, w, h)
	})

	return height
}

// placeFunc receives the bounds of an object within the footer. A width of 0 hides the object.
type placeFunc func(o fyne.CanvasObject, x, y, width, height float32)

func (b *footer) arrange(f frame, scrolls bool, place placeFunc) float32 {
	if !b.isShown(scrolls) {
		return 0
	}

	b.setButtonHeight(f)
	if b.next != nil {
		return b.arrangeBelowList(f, scrolls, place) + f.gap
	}

	n := float32(len(b.page.Buttons))
	width := (f.width - (n-1)*f.gap) / n
	height := float32(theme.MinTouchTarget)
	for _, button := range b.page.Buttons {
		height = max(height, button.HeightFor(width))
	}

	for i, button := range b.page.Buttons {
		place(button, float32(i)*(width+f.gap), 0, width, height)
	}

	return height + f.gap
}

func (b *footer) setButtonHeight(f frame) {
	height := float32(widget.ButtonHeightLarge)
	if f.isCramped {
		height = crampedButtonHeight
	}
	if height == b.buttonHeight {
		return
	}

	b.buttonHeight = height
	for _, button := range b.page.Buttons {
		button.WithHeight(height)
	}
}

// arrangeBelowList puts the counts beside the buttons, or above them in a narrow window. Each count has one line, so
// that nothing moves when it changes.
func (b *footer) arrangeBelowList(f frame, scrolls bool, place placeFunc) float32 {
	const countsWidth = 156 // at 100 % scale
	b.page.Count.SetStyle(widget.Style{Size: theme.SecondaryTextSize, Bold: true, MaxLines: 1})
	line := widget.StyleSecondary.Measure("Ặg").Height

	counts := line
	if scrolls {
		counts += line
	}

	main := b.page.Buttons[0]
	mainWidth := min(main.NaturalWidth(), f.width)
	height := max(main.HeightFor(mainWidth), theme.MinTouchTarget)

	var label, icon float32
	if scrolls {
		icon = height
		if b.next.labelled.NaturalWidth()+mainWidth+theme.Scaled(countsWidth)+2*f.gap <= f.width {
			label = b.next.labelled.NaturalWidth()
			icon = 0
		}
	}

	nextX := f.width - mainWidth - f.gap - label - icon
	textWidth := nextX - f.gap
	textY := max(height-counts, 0) / 2

	buttonY := max(counts-height, 0) / 2
	if textWidth < theme.Scaled(countsWidth) {
		textWidth = f.width
		textY = 0
		buttonY = counts
		nextX = 0
		mainWidth = f.width
		if scrolls {
			mainWidth -= icon + f.gap
		}
	}

	place(b.page.Count, 0, textY, textWidth, line)
	if !scrolls {
		textWidth = 0
	}

	place(b.unseen, 0, textY+line, textWidth, line)
	place(b.next.labelled, nextX, buttonY, label, height)
	place(b.next.icon, nextX, buttonY, icon, height)
	place(main, f.width-mainWidth, buttonY, mainWidth, height)

	return max(buttonY+height, counts)
}
