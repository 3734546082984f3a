package chairscreen

import (
	"fmt"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// WaitingKind is the subject of a WaitingEntry.
type WaitingKind int

// Kinds of entry, in display order.
const (
	RequestsToSpeak WaitingKind = iota
	Questions
	PresenterRequests
	DraftConclusions
	Guests
	Announcements
	Vote
)

// detail selects how much text an entry shows.
type detail int

const (
	withNames detail = iota
	withWords
	countsOnly
)

// WaitingEntry summarises the pending requests of one kind, such as raised hands.
type WaitingEntry struct {
	Kind   WaitingKind
	icon   icons.Name
	labels [countsOnly + 1]string
}

// Label returns the entry's name and count.
func (e WaitingEntry) Label() string { return e.labels[withWords] }

// WaitingEntries lists what waits, given the number of unread announcements. It returns nil unless the user runs a sitting.
func WaitingEntries(w agenda.WaitingForChair, announcements int) (out []WaitingEntry) {
	if w.Meeting == "" {
		return nil
	}

	add := func(kind WaitingKind, icon icons.Name, key, count string) {
		if count != "0" {
			out = append(out, WaitingEntry{
				Kind:   kind,
				icon:   icon,
				labels: [...]string{i18n.T(key, count), i18n.T(key, count), count},
			})
		}
	}

	add(RequestsToSpeak, icons.Hand, "waiting.hands", strconv.Itoa(w.RequestsToSpeak))
	if w.PointsOfOrder > 0 {
		out[0].labels[withNames] = i18n.JoinWithDots(out[0].Label(), i18n.T("waiting.order", w.NextSpeaker))
		out[0].icon = icons.TriangleAlert
	} else if w.RequestsToSpeak > 0 {
		out[0].labels[withNames] = i18n.JoinWithDots(out[0].Label(), w.NextSpeaker)
	}

	add(Questions, icons.MessageSquareText, "waiting.questions", strconv.Itoa(w.Questions))
	add(PresenterRequests, icons.Presentation, "waiting.presenters", strconv.Itoa(w.PresenterRequests))
	add(DraftConclusions, icons.FilePenLine, "waiting.conclusions", strconv.Itoa(w.DraftConclusions))
	add(Guests, icons.LogIn, "waiting.guests", strconv.Itoa(w.Guests))
	add(Announcements, icons.Bell, "waiting.notices", strconv.Itoa(announcements))

	if w.VoteOpen {
		add(Vote, icons.Vote, "waiting.vote", fmt.Sprintf("%d/%d", w.VotedCount, w.VoterCount))
	}

	return out
}

// Sizes at 100 % scale.
const (
	iconSide   = 18
	iconGap    = 4
	entryGap   = 14
	tightGap   = 6 // between entries that show only counts
	padding    = 8
	lineHeight = 22 // two lines fit the bar
)

var labelStyles = [...]widget.Style{
	withNames:  {Size: theme.SecondaryTextSize, Color: theme.NoticeColor},
	withWords:  {Size: theme.SmallTextSize, Color: theme.NoticeColor},
	countsOnly: {Size: theme.SmallTextSize, Color: theme.NoticeColor},
}

// WaitingBar shows entries in one or two lines. It uses the most detailed labels that fit its width.
type WaitingBar struct {
	widget.Pressable
	entries []WaitingEntry
	summary *widget.Banner
}

// NewWaitingBar creates a bar, or returns nil if there are no entries.
func NewWaitingBar(entries []WaitingEntry, onTap func()) fyne.CanvasObject {
	if len(entries) == 0 {
		return nil
	}
	b := &WaitingBar{entries: entries}
	b.OnPress = onTap
	b.ExtendBaseWidget(b)
	return b
}

// Summary implements widget.Notice.
func (b *WaitingBar) Summary() *widget.Banner {
	if b.summary != nil {
		return b.summary
	}

	var labels []string
	for _, e := range b.entries {
		labels = append(labels, e.Label())
	}

	b.summary = widget.NewBanner(widget.BannerNotice, i18n.JoinWithDots(labels...), i18n.T("common.open"), b.OnPress)
	b.summary.Compact = NewWaitingBar(b.entries, b.OnPress)
	return b.summary
}

// cell is the place of an entry: its line, and its offset and width in that line.
type cell struct {
	line     int
	x, width float32
}

// arrange distributes the entries over lines, with the same number in each, and returns the width that they need.
func (b *WaitingBar) arrange(d detail, lines int) (cells []cell, width float32) {
	gap := theme.Scaled(entryGap)
	if d == countsOnly {
		gap = theme.Scaled(tightGap)
	}

	perLine := (len(b.entries) + lines - 1) / lines
	x := float32(0)
	for i, e := range b.entries {
		if i%perLine == 0 {
			x = theme.Scaled(padding)
		}
		c := cell{line: i / perLine, x: x, width: theme.Scaled(iconSide+iconGap) + labelStyles[d].Measure(e.labels[d]).Width + 1}
		cells = append(cells, c)
		width = max(width, x+c.width+theme.Scaled(padding))
		x = x + c.width + gap
	}

	return cells, max(width, theme.ControlSize())
}

// fit returns the most detailed arrangement that fits a width, or else the narrowest.
func (b *WaitingBar) fit(width float32) (d detail, cells []cell) {
	for d = withNames; d <= countsOnly; d++ {
		for lines := 1; lines <= 2; lines++ {
			var needed float32
			cells, needed = b.arrange(d, lines)
			if needed <= width+0.5 {
				return d, cells
			}
		}
	}

	return countsOnly, cells
}

// lineTop returns the top edge of a line. The lines are centred vertically.
func (b *WaitingBar) lineTop(cells []cell, line int) float32 {
	lines := cells[len(cells)-1].line + 1
	return b.Size().Height/2 + theme.Scaled(lineHeight)*(float32(line)-float32(lines)/2)
}

// CreateRenderer implements fyne.Widget.
func (b *WaitingBar) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()

	objects := []fyne.CanvasObject{ring, background}
	var marks []*widget.Icon
	var labels []*widget.Text
	for i, e := range b.entries {
		marks = append(marks, widget.NewIcon(e.icon, theme.NoticeColor, iconSide))
		labels = append(labels, widget.NewText("", labelStyles[withNames]))
		objects = append(objects, marks[i], labels[i])
	}

	layout := func(size fyne.Size) {
		render.Fill(background, size)
		widget.PlaceFocusRing(ring, size)
		d, cells := b.fit(size.Width)

		side := theme.Scaled(iconSide)
		indent := theme.Scaled(iconSide + iconGap)
		line := theme.Scaled(lineHeight)
		for i, c := range cells {
			top := b.lineTop(cells, c.line)
			labels[i].SetStyle(labelStyles[d])
			labels[i].SetText(b.entries[i].labels[d])
			height := labels[i].HeightFor(c.width - indent)
			render.Place(marks[i], c.x, top+(line-side)/2, side, side)
			render.Place(labels[i], c.x+indent, top+(line-height)/2, c.width-indent, height)
		}
	}

	refresh := func() {
		render.StyleRect(background, theme.NoticeBackground, theme.NoticeColor, 1, theme.SmallCornerRadius)
		b.PaintFocusRing(ring, theme.SmallCornerRadius+3)
	}
	minSize := func() fyne.Size {
		_, width := b.arrange(countsOnly, 2)
		return fyne.NewSize(width, theme.ControlSize())
	}

	return render.NewRenderer(b, layout, minSize, refresh, objects...)
}
