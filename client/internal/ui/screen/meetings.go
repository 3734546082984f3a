package screen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// meetings is the list of a person's meetings.
type meetings struct {
	still
	shell  *Shell
	seen   agenda.MeetingsView
	read   agenda.ToReadView
	gives  []preparing.SubmissionDueRow
	tasks  tasksLook
	others int
	scroll *widget.Scroll
	find   *meetingFinder
}

func newMeetings(s *Shell) *meetings {
	return &meetings{shell: s, scroll: newScroll(), find: newMeetingFinder(s)}
}

func (v *meetings) model() any {
	v.seen, v.read, v.gives = v.shell.act.Meetings(), v.shell.act.ToRead(), v.shell.handIns()
	v.read.Updates, v.read.Priority = coarseErrands(v.read.Updates), coarseErrands(v.read.Priority)
	v.tasks, v.others = v.shell.tasksLook(), len(v.shell.act.TakeoverCandidates())
	return meetingsModel{v.seen, v.read, v.gives, v.tasks, v.others, v.find.look()}
}

type meetingsModel struct {
	List agenda.MeetingsView
	Read agenda.ToReadView
	Give []preparing.SubmissionDueRow
	Task tasksLook
	// Others is how many meetings can be taken over.
	Others int
	Find   reading.MeetingSearchView
}

func (v *meetings) name() string { return words.T("meetings.title") }

// back keeps the keys from leading out of the room: that is done on the screen only.
func (v *meetings) back() bool {
	if v.find.seen.IsActive() {
		v.find.end()
	}
	return true
}

func (v *meetings) close() { v.find.rest() }

// many reports whether there are more meetings than one sees at a glance.
func (v *meetings) many() bool {
	return len(v.seen.Running)+len(v.seen.Coming)+len(v.seen.Past) > fewMeetings
}

// typedRune begins a search; 0 only goes to its field.
func (v *meetings) typedRune(r rune) {
	if !v.many() {
		return
	}
	v.shell.window.Canvas().Focus(v.find.field.Focusable())
	if r != 0 {
		v.find.field.Focusable().TypedRune(r)
	}
}

func (v *meetings) draw() fyne.CanvasObject {
	if v.many() && v.find.seen.IsActive() {
		return v.found()
	}
	top := widget.NewTopBar(words.T("join.rooms"), v.shell.leaveRoom(), "", v.shell.meButton())
	objects := []fyne.CanvasObject{widget.NewText(words.T("meetings.title"), widget.StyleTitle)}
	if room := v.shell.act.Projector().Room; room != "" {
		objects = append(objects, widget.NewText(room, widget.StyleSecondary.Colored(theme.Secondary)))
	}
	if v.many() {
		objects = append(objects, v.find.draw())
	}
	for _, m := range v.seen.Running {
		objects = append(objects, v.runningPanel(m))
	}
	objects = append(objects, v.shell.tasksCard(v.tasks)...)
	objects = append(objects, v.shell.handInPanels(v.gives)...)
	today, later := []agenda.MeetingRow{}, []agenda.MeetingRow{}
	for _, m := range v.seen.Coming {
		if m.Today {
			today = append(today, m)
		} else {
			later = append(later, m)
		}
	}
	objects = append(objects, v.section("meetings.today", today)...)
	objects = append(objects, v.shell.errandRows("toread.news", func(r agenda.ToReadView) []agenda.ToReadEntry { return r.Updates }, v.read)...)
	objects = append(objects, v.shell.errandRows("toread.first", func(r agenda.ToReadView) []agenda.ToReadEntry { return r.Priority }, v.read)...)
	objects = append(objects, v.section("meetings.coming", later)...)
	if v.seen.CanCreate && v.shell.options.Consoles.Desk != nil {
		buttons := []fyne.CanvasObject{widget.NewButton(words.T("desk.title"), widget.Outlined, func() {
			v.shell.openDesk("")
		}).WithIcon(icons.Calendar)}
		if v.others > 0 {
			buttons = append(buttons, widget.NewButton(words.T("takeover.title"), widget.Outlined, func() {
				v.shell.push(&colleagueList{shell: v.shell, scroll: newScroll()})
			}))
		}
		objects = append(objects, widget.Flow(theme.Gap, buttons...))
	}
	objects = append(objects, v.past()...)
	if len(v.seen.Running)+len(v.seen.Coming)+len(v.seen.Past)+len(v.gives) == 0 {
		objects = append(objects, v.empty())
	}
	return widget.Frame(top, widget.WithNotices(body(v.scroll, listWidth, objects...), notices(v.shell.stateBanners(v.seen.Status))), nil)
}

// found is what was looked for, with the way back to all meetings.
func (v *meetings) found() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("meetings.title"), v.find.end, "", v.shell.meButton())
	objects := append([]fyne.CanvasObject{v.find.draw()}, v.find.choices(v.seen.Past)...)
	return widget.Frame(top, widget.WithNotices(body(v.scroll, listWidth, append(objects, v.find.results()...)...), notices(v.shell.stateBanners(v.seen.Status))), nil)
}

func (v *meetings) empty() fyne.CanvasObject {
	switch {
	case v.seen.Loaded:
		help := "meetings.none_help"
		if v.seen.CanCreate {
			help = "meetings.none_prepare"
		}
		return widget.EmptyState(icons.Calendar, words.T("meetings.none"), words.T(help), nil)
	case v.seen.Status.Link == session.Offline:
		return widget.EmptyState(icons.CloudOff, words.T("state.offline_short"), words.T("meetings.offline_help"), nil)
	}
	return widget.EmptyState(icons.Calendar, words.T("common.loading"), "", nil)
}

// runningPanel is a meeting under way: large, with the one button that matters.
func (v *meetings) runningPanel(m agenda.MeetingRow) fyne.CanvasObject {
	kind, word := widget.ChipLive, words.T(m.PhaseKey)
	if m.Phase == meeting.Paused {
		kind = widget.ChipNotice
	}
	enter := widget.NewButton(words.T("signin.enter"), widget.Filled, func() { v.open(m) }).WithHeight(widget.HeightLarge).WithIcon(icons.LogIn)
	chips := []fyne.CanvasObject{widget.NewChip(word, kind)}
	for _, chip := range slices.Concat(v.openingChips(m), askedChips(m), takenOverChips(m)) {
		chips = append(chips, chip)
	}
	for _, f := range m.Functions {
		chips = append(chips, widget.NewChip(words.T(functionKey(f)), widget.ChipAccent))
	}
	objects := []fyne.CanvasObject{widget.Flow(8, chips...), widget.NewText(m.Title, widget.StyleHeading)}
	if sub := dotted(when(m.Starts, m.Ends), m.Place); sub != "" {
		objects = append(objects, widget.NewText(sub, widget.StyleSecondary.Colored(theme.Secondary)))
	}
	return widget.NewPanel(widget.Column(theme.Gap, append(objects, widget.Flow(theme.Gap, enter))...)).Colored(theme.Surface, theme.Accent)
}

func (v *meetings) section(key string, rows []agenda.MeetingRow) []fyne.CanvasObject {
	if len(rows) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{widget.Inset(0, 6, widget.NewText(words.T(key), widget.StyleHeading))}, v.cards(rows, key != "meetings.past")...)
}

// past are the meetings that are over: a few as they are, many by month, the latest first.
func (v *meetings) past() []fyne.CanvasObject {
	if !v.many() {
		return v.section("meetings.past", v.seen.Past)
	}
	out := []fyne.CanvasObject{widget.Inset(0, 6, widget.NewText(words.T("meetings.past"), widget.StyleHeading))}
	out = append(out, v.find.choices(v.seen.Past)...)
	month, listed := "", 0
	for i, m := range v.seen.Past {
		if !v.find.among.Matches(m.Kind, m.Starts) {
			continue
		}
		if listed == v.find.most {
			return append(out, widget.Flow(theme.Gap, widget.NewButton(words.T("finding.more"), widget.Outlined, func() {
				v.find.most += pastShown
				v.shell.redraw()
			})))
		}
		listed++
		if now := monthOf(m.Starts); now != month {
			month = now
			out = append(out, widget.NewText(month, widget.StyleStrong))
		}
		out = append(out, v.cards(v.seen.Past[i:i+1], false)...)
	}
	if listed == 0 {
		out = append(out, widget.NewText(words.T("finding.none"), widget.StyleSecondary))
	}
	return out
}

// monthOf names the month in which a meeting was planned to start.
func monthOf(starts time.Time) string {
	if starts.IsZero() {
		return words.T("finding.undated")
	}
	return words.T("finding.month", starts.Local().Format("01/2006"))
}

// cards are meetings one below the other, with the way to answer an invitation where that can still be done.
func (v *meetings) cards(rows []agenda.MeetingRow, answers bool) (out []fyne.CanvasObject) {
	for _, m := range rows {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Title, Subtitle: dotted(when(m.Starts, m.Ends), m.Place), Chevron: true}
		if m.Phase == meeting.Draft || m.Phase == meeting.Adjourned || m.Missed {
			data.Chips = append(data.Chips, widget.NewChip(words.T(m.PhaseKey), widget.ChipNotice))
		}
		if m.New {
			data.Chips = append(data.Chips, widget.NewChip(words.T("toread.new"), widget.ChipNotice))
		}
		data.Chips = slices.Concat(data.Chips, v.openingChips(m), takenOverChips(m), askedChips(m), answerChips(m.Invitation))
		for _, f := range m.Functions {
			data.Chips = append(data.Chips, widget.NewChip(words.T(functionKey(f)), widget.ChipAccent))
		}
		out = append(out, widget.NewCard(data, func() { v.open(m) }))
		if m.Invitation.NeedsAnswer() && answers {
			out = append(out, v.shell.answerButtons(m.ID, widget.Outlined, nil))
		}
	}
	return out
}

func (v *meetings) open(m agenda.MeetingRow) {
	if m.IsInCurrentRoom() {
		v.shell.push(newAgenda(v.shell, m.ID))
		return
	}
	v.shell.goElsewhere(m)
}

// openingChips say that a tap was felt: another room may take a moment to answer.
func (v *meetings) openingChips(m agenda.MeetingRow) []*widget.Chip {
	if v.shell.going != m.ID {
		return nil
	}
	return []*widget.Chip{widget.NewChip(words.T("join.connecting"), widget.ChipAccent)}
}

// functionKey is the word for a person's function.
func functionKey(f meeting.Role) string {
	switch f {
	case meeting.Chair:
		return "role.chair"
	case meeting.Secretary:
		return "role.secretary"
	case meeting.Projector:
		return "role.projector"
	case meeting.Guest:
		return "role.guest"
	}
	return "role.delegate"
}

// when writes a planned span in the room's time; "" where nothing is planned.
func when(starts, ends time.Time) string {
	if starts.IsZero() {
		return ""
	}
	starts, ends = starts.Local(), ends.Local()
	if ends.IsZero() || starts.Format(time.DateOnly) != ends.Format(time.DateOnly) {
		return dotted(words.Date(starts), words.Clock(starts))
	}
	return words.T("meetings.when", words.Date(starts), words.Clock(starts), words.Clock(ends))
}
