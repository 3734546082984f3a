package bar

import (
	"strconv"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Widths of a tab at 100 % scale.
const (
	minTabWidth = 140
	maxTabWidth = 320
)

// Tab describes one of the Tabs.
type Tab struct {
	Title string
	Icon  icons.Name // may be empty
	// Rank orders the tabs by importance, highest first. The tab with the highest rank is the current one.
	Rank     int
	OnSelect func()
}

// Tabs shows tabs in one row, in their given order. If they do not fit, it omits those with the lowest rank and adds a
// button with their number. The current tab is followed by a close button, and a tap on it shows its whole title.
type Tabs struct {
	fynewidget.BaseWidget
	tabs        []Tab
	titles      []*Title
	closeButton *widget.IconButton
	moreButton  *widget.Button
}

// NewTabs creates a row of at least one tab. onClose closes the current tab, and onMore lists all of them.
func NewTabs(tabs []Tab, onClose, onMore func()) *Tabs {
	t := &Tabs{tabs: tabs, closeButton: widget.NewIconButton(icons.X, "", onClose), moreButton: widget.NewButton("", widget.ButtonPlain, onMore)}
	for i, tab := range tabs {
		title := NewTitle(tab.Title, tab.Title)
		title.isTab, title.icon, title.selected = true, tab.Icon, t.countRankedAbove(i) == 0
		if !title.selected {
			title.OnPress = tab.OnSelect
		}
		t.titles = append(t.titles, title)
	}
	t.ExtendBaseWidget(t)
	return t
}

func (t *Tabs) countRankedAbove(index int) (n int) {
	for _, tab := range t.tabs {
		if tab.Rank > t.tabs[index].Rank {
			n++
		}
	}
	return n
}

// UsefulWidth implements Middle.
func (t *Tabs) UsefulWidth(headerWidth float32) float32 {
	return min(theme.Scaled(float32(len(t.tabs))*(minTabWidth+gap)+CompactHeight+gap), headerWidth*0.6)
}

// CreateRenderer implements fyne.Widget.
func (t *Tabs) CreateRenderer() fyne.WidgetRenderer {
	d := &render.Renderer{Size: t.Size, OnRefresh: func() {}}
	d.OnLayout = func(size fyne.Size) {
		d.Children = nil
		x, space, button := float32(0), theme.Scaled(gap), theme.Scaled(CompactHeight)
		place := func(o fyne.CanvasObject, w float32) {
			render.Place(o, x, 0, w, size.Height)
			d.Children, x = append(d.Children, o), x+w+space
		}
		count, width, least := len(t.tabs), size.Width-button, theme.Scaled(minTabWidth)+space
		if float32(count)*least > width {
			width -= button + space
			count = max(int(width/least), 1)
		}
		for i, title := range t.titles {
			if t.countRankedAbove(i) < count {
				place(title, min(width/float32(count)-space, theme.Scaled(maxTabWidth)))
			}
			if title.selected {
				place(t.closeButton, button)
			}
		}
		if count < len(t.tabs) {
			t.moreButton.SetLabel("+" + strconv.Itoa(len(t.tabs)-count))
			place(t.moreButton, button)
		}
	}
	d.OnMinSize = func() fyne.Size { return fyne.NewSize(theme.Scaled(minTabWidth), theme.Scaled(CompactHeight)) }
	return d.Init()
}
