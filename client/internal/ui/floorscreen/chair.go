// Package floorscreen is the chair's list of speakers: who has the floor, who comes next, and who else has asked. It is a part that a
// console puts where it wants it.
package floorscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/device"
	"phonghop/client/internal/speaking"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// Actions is the device as the list needs it. A string is a refusal code, "" when the wish was accepted.
type Actions interface {
	Floor(meeting string) speaking.FloorView
	FloorPeople(meeting string) []device.PersonRow
	RequestFloor(meeting string, who meeting.PersonID, kind floor.Kind) string
	WithdrawFloorRequest(meeting string, who meeting.PersonID) string
	GiveFloor(meeting string, who meeting.PersonID, present bool) string
	ExtendFloor(meeting string, by time.Duration) string
	EndFloor(meeting string, who meeting.PersonID) string
	MoveInQueue(meeting string, who, before meeting.PersonID) string
	SortQueue(meeting string, by floor.Sorting) string
	CloseFloor(meeting string, on bool) string
	SetSpeechTimeLimit(meeting string, each time.Duration)
	QuestionActions
}

// extendBy is how much one tap gives a speaker.
const extendBy = 2 * time.Minute

// few is how many of those who wait are listed at first.
const few = 5

// Chair is the list of speakers. All methods are for the main goroutine.
type Chair struct {
	actions Actions
	id      string
	stack   *pane.Stack
	part    *pane.Component
	view    speaking.FloorView
	asked   speaking.QuestionsView
	failed  string
	all     bool // everybody who waits is listed
	// clock stays while the part is built anew around it, and ticks without that: a press half done would be lost with each second.
	clock *widget.Chip
}

// NewChair makes the list of speakers of a meeting.
func NewChair(actions Actions, id string) *Chair {
	return &Chair{actions: actions, id: id, part: pane.NewComponent(), clock: widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock)}
}

// Attach gives the screen on which pages are shown.
func (c *Chair) Attach(stack *pane.Stack) { c.stack = stack }

// Object is what to put among the console's parts.
func (c *Chair) Object() fyne.CanvasObject { return c.part.Object() }

// Close ends it.
func (c *Chair) Close() {}

// Refresh shows what the controller knows now and reports whether anything was built anew.
func (c *Chair) Refresh() bool {
	c.view, c.asked = c.actions.Floor(c.id), c.actions.Questions(c.id)
	c.clock.Set(clockOf(c.view.Speaker))
	return c.part.Show([]any{still(c.view), c.asked, c.failed, c.all}, c.build)
}

// still is the view without the time that passes.
func still(v speaking.FloorView) speaking.FloorView {
	v.Speaker.Elapsed, v.Speaker.Remaining = 0, 0
	return v
}

// clockOf is how a speaker's time stands.
func clockOf(s speaking.Speaker) (string, widget.ChipKind) {
	switch {
	case !s.Limited:
		return words.Duration(s.Elapsed), widget.ChipNeutral
	case s.Remaining < 0:
		return words.T("floor.over", words.Duration(-s.Remaining)), widget.ChipNotice
	case s.InLastMinute():
		return words.T("floor.left", words.Duration(s.Remaining)), widget.ChipNotice
	}
	return words.T("floor.left", words.Duration(s.Remaining)), widget.ChipNeutral
}

func (c *Chair) took(code string) {
	c.failed = code
	c.Refresh()
	c.stack.Refresh()
}

// settle closes the pages and notes the answer: the list shows what came of it.
func (c *Chair) settle(code string) {
	c.stack.Clear()
	c.took(code)
}

func (c *Chair) build() fyne.CanvasObject {
	v := c.view
	if v.Item == "" || !v.CanAddSpeakers {
		return nil
	}
	objects := []fyne.CanvasObject{widget.NewText(words.T("floor.waiting", v.Waiting), widget.StyleStrong.Colored(theme.Secondary))}
	if c.failed != "" {
		objects = append(objects, widget.NewBanner(widget.BannerError, words.Refusal(c.failed), words.T("common.close"), func() { c.took("") }))
	}
	objects = append(objects, c.speaker()...)
	objects = append(objects, c.queue()...)
	enter := widget.NewButton(words.T("floor.enter"), widget.Outlined, c.enter).WithIcon(icons.Plus)
	more := widget.NewButton(words.T("floor.options"), widget.Plain, c.options).WithIcon(icons.Ellipsis)
	if !v.CanGiveFloor {
		more.Hide()
	}
	objects = append(append(objects, widget.Flow(8, enter, more)), c.questions()...)
	return widget.NewPanel(widget.Column(theme.Gap, objects...))
}

// speaker is who has the floor, with his time.
func (c *Chair) speaker() []fyne.CanvasObject {
	s := c.view.Speaker
	if s.ID == "" {
		return nil
	}
	out := []fyne.CanvasObject{
		widget.Row(8, 0, widget.NewText(words.T("floor.speaks"), widget.StyleStrong.Colored(theme.Accent)), c.clock),
		widget.Column(0, widget.NewText(s.Name, widget.StyleHeading), widget.NewText(s.Position, widget.StyleSecondary))}
	if c.view.CanGiveFloor {
		buttons := []fyne.CanvasObject{widget.NewButton(words.T("floor.end"), widget.Outlined, func() { c.took(c.actions.EndFloor(c.id, s.ID)) })}
		if s.Limited {
			buttons = append(buttons, widget.NewButton(words.T("floor.extend", int(extendBy/time.Minute)), widget.Outlined, func() { c.took(c.actions.ExtendFloor(c.id, extendBy)) }))
		}
		out = append(out, widget.Flow(8, buttons...))
	}
	return append(out, widget.Divider())
}

// queue has the next one ready for one tap, and the others below.
func (c *Chair) queue() []fyne.CanvasObject {
	v := c.view
	var out []fyne.CanvasObject
	if v.Closed {
		out = append(out, widget.Flow(8, widget.NewChip(words.T("floor.closed"), widget.ChipNotice)))
	}
	if len(v.Queue) == 0 {
		return append(out, widget.NewText(words.T("floor.none"), widget.StyleSecondary))
	}
	if next := v.Queue[0]; v.CanGiveFloor {
		out = append(out, widget.NewButton(words.T("floor.invite", next.Name), widget.Outlined, func() { c.took(c.actions.GiveFloor(c.id, next.ID, false)) }).
			WithHeight(widget.HeightLarge).WithIcon(icons.Hand).WithPressGuard())
	}
	rows := v.Queue
	if !c.all && len(rows) > few+1 {
		rows = rows[:few]
	}
	for i, w := range rows {
		out = append(out, widget.NewCard(rowOf(i, w), func() { c.open(w.ID) }))
	}
	if n := len(v.Queue) - len(rows); n > 0 {
		out = append(out, widget.NewButton(words.T("floor.others", n), widget.Plain, func() { c.all = true; c.Refresh() }))
	}
	return out
}

func rowOf(i int, w speaking.QueueEntry) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Text: words.Number(i + 1)}, Title: w.Name, Subtitle: lines(w.Position, spoken(w.SpeakingStats)), Chevron: true, Compact: true}
	if w.Kind != floor.NewPoint {
		data.Chips = []*widget.Chip{widget.NewChip(words.T("floor.kind."+string(w.Kind)), widget.ChipAccent)}
	}
	return data
}

func lines(a, b string) string {
	if a == "" {
		return b
	}
	return a + "\n" + b
}

// spoken is how often and how long somebody has spoken today.
func spoken(s floor.SpeakingStats) string {
	if s.Times == 0 {
		return words.T("floor.not_spoken")
	}
	return words.N("floor.spoken", s.Times, max(int(s.Total.Round(time.Minute)/time.Minute), 1))
}
