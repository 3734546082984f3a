// Package chairscreen is the chair's console: what runs now, what comes next, who asks to present, and the agenda. A secretary
// who acts for the chair sees the same under a line that says for whom he acts.
package chairscreen

import (
	"fmt"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/running"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
)

// Actions is what the console asks of the controller. Every string returned is a refusal code, "" when the wish was accepted.
type Actions interface {
	pane.DraftStore
	Chair(meeting string) running.ChairView
	PerformStep(meeting string, step running.Step) string
	// Pause begins a break until a time by the server's clock; zero: nobody knows.
	Pause(meeting string, until time.Time) string
	SetProjectorMode(meeting string, show meeting.ProjectorView) string
	ApproveConclusion(meeting string, item meeting.ItemID, number int) string
	EndSitting(meeting string) string
	// UndoOpening takes back that the sitting was opened.
	UndoOpening(meeting string) string
	CloseMeeting(meeting string) string
	PassChair(meeting string, to meeting.PersonID) string
	AllowActing(meeting string, who meeting.PersonID, on bool) string
	StartItem(meeting string, item meeting.ItemID) string
	EndItem(meeting string, item meeting.ItemID) string
	SuspendItem(meeting string, item meeting.ItemID) string
	PostponeItem(meeting string, item meeting.ItemID, reason string) string
	ReinstateItem(meeting string, item meeting.ItemID) string
	// ReturnToItem takes the room back to the item that was left here a moment ago.
	ReturnToItem(meeting string) string
	WithdrawItem(meeting string, item meeting.ItemID, reason string) string
	PresentPosition(meeting string, at agenda.Position) string
	// IsPresentedPagePortrait reports whether the big screen shows the presented page part by part, ScrollWall from
	// where on.
	IsPresentedPagePortrait(meeting string) bool
	ScrollProjector(meeting string, top float64)
	GivePresenter(meeting string, to meeting.PersonID) string
	DeclinePresenterRequest(meeting string, who meeting.PersonID) string
	Recall(meeting string) string
	HoldFollowers(meeting string, on bool) string
	// SetGuestPresence is of an item's guests; nobody named means all.
	SetGuestPresence(meeting string, item meeting.ItemID, as attendance.Presence, who ...meeting.PersonID) string
}

// VoteQuestions is what a Section of votes may add: the question before a vote's next step, with its figures.
type VoteQuestions interface {
	Question(vote meeting.VoteID) (q widget.Confirmation, ok bool)
}

// Leads are the ways out of the console. OnRead is called with the item whose documents shall be read.
type Leads struct {
	OnLeave func()
	OnRead  func(item meeting.ItemID)
	// OnAttendance shows who is there.
	OnAttendance func()
	// OnConclusion shows all of an item's conclusion; nil where there is no such screen.
	OnConclusion func(item meeting.ItemID)
	// Votes is the part with the running item's votes; nil means there is none.
	Votes Section
	// Floor is the part with those who speak and wait to; nil means there is none.
	Floor Section
}

// Section is a part of the console that keeps itself up to date.
type Section interface {
	// Attach gives the screen on which its pages are shown.
	Attach(stack *pane.Stack)
	Object() fyne.CanvasObject
	// Refresh reports whether anything was built anew.
	Refresh() bool
	Close()
}

// Screen is the console of one meeting. All methods are for the main goroutine.
type Screen struct {
	actions Actions
	id      string
	leads   Leads
	view    running.ChairView
	failed  string // refusal code of the last wish
	// revealed is the item the agenda was scrolled to last; from then on scrolling it is the person's own business.
	revealed meeting.ItemID
	wall     wallPlace
	running  fyne.CanvasObject

	stack   *pane.Stack
	board   *pane.Columns
	top     *pane.Component
	notices *pane.Component
	now     *pane.Component
	there   *pane.Component
	guests  *pane.Component
	result  *pane.Component
	shows   *pane.Component
	wishes  *pane.Component
	agenda  *pane.Component
	foot    *footer
	content *fyne.Container
}

// New makes the console of a meeting that the controller follows.
func New(actions Actions, id string, leads Leads) *Screen {
	s := &Screen{actions: actions, id: id, leads: leads, top: pane.NewComponent(), notices: pane.NewComponent(), now: pane.NewComponent(), there: pane.NewComponent(), guests: pane.NewComponent(), result: pane.NewComponent(),
		shows: pane.NewComponent(), wishes: pane.NewComponent(), agenda: pane.NewComponent()}
	now, shows, wishes, agenda := s.now.Object(), s.shows.Object(), s.wishes.Object(), s.agenda.Object()
	there, guests := s.there.Object(), s.guests.Object()
	middle := []fyne.CanvasObject{now, s.result.Object(), shows}
	if leads.Votes != nil {
		middle = []fyne.CanvasObject{now, leads.Votes.Object(), s.result.Object(), shows}
	}
	side := []fyne.CanvasObject{there, wishes}
	if leads.Floor != nil {
		side = []fyne.CanvasObject{leads.Floor.Object(), there, wishes}
	}
	narrow := append(slices.Insert(slices.Clone(middle), 1, guests), side...) // guests are wanted when the item begins
	s.board = pane.NewColumns(
		pane.Breakpoint{MinWidth: 1120, Columns: [][]fyne.CanvasObject{{agenda}, middle, slices.Insert(side, 0, guests)}, Widths: []float32{320, 0, 360}},
		pane.Breakpoint{MinWidth: 760, Columns: [][]fyne.CanvasObject{{agenda}, narrow}, Widths: []float32{330, 0}},
		pane.Breakpoint{Columns: [][]fyne.CanvasObject{append(slices.Clip(narrow), agenda)}, Widths: []float32{0}},
	)
	s.foot = newFooter(s)
	s.content = widget.Frame(s.top.Object(), widget.WithNotices(s.board, s.notices.Object()), s.foot)
	s.stack = pane.NewStack(s.content)
	for _, part := range s.sections() {
		part.Attach(s.stack)
	}
	s.Refresh()
	return s
}

// sections are the parts of the console that others make.
func (s *Screen) sections() (out []Section) {
	for _, part := range []Section{s.leads.Votes, s.leads.Floor} {
		if part != nil {
			out = append(out, part)
		}
	}
	return out
}

// Object is what to put on the window.
func (s *Screen) Object() fyne.CanvasObject { return s.stack.Object() }

// Close ends the console.
func (s *Screen) Close() {
	for _, part := range s.sections() {
		part.Close()
	}
}

// Back leaves the page that lies over the console and reports whether there was one: for the Escape key and a device's own
// way back.
func (s *Screen) Back() bool { return s.stack.Escape() }

// Refresh shows what the controller knows now. Call it after every change of models, of the language and of the theme, and every
// few seconds, so that the times go on. It builds only what has changed.
func (s *Screen) Refresh() {
	s.view = s.actions.Chair(s.id)
	v := s.view
	changed := s.top.Show(s.topModel(), s.buildTop)
	changed = s.notices.Show([]any{v.Status.Link, s.failed, v.Undo, v.CanUndoOpening}, s.buildNotices) || changed
	changed = s.now.Show(s.nowModel(), s.buildNow) || changed
	changed = s.there.Show([]any{v.Exists, v.Phase, v.Quorum}, s.buildThere) || changed
	changed = s.guests.Show(v.Guests, s.buildGuests) || changed
	changed = s.result.Show([]any{s.concluded(), v.Current, v.CanApprove, v.CanSetProjectorMode, v.ProjectorMode}, s.buildConclusion) || changed
	changed = s.shows.Show(s.showsModel(), s.buildShows) || changed
	changed = s.wishes.Show([]any{v.PresenterRequests, v.Current, v.Exists}, s.buildWishes) || changed
	changed = s.agenda.Show(s.agendaModel(), s.buildAgenda) || changed
	for _, part := range s.sections() {
		changed = part.Refresh() || changed
	}
	s.foot.update(v)
	s.stack.Refresh()
	if changed {
		s.content.Refresh()
	}
	s.revealCurrent()
}

// took notes the answer to a wish and shows what became of it.
func (s *Screen) took(code string) {
	s.failed = code
	s.Refresh()
}

// ask puts a question over the console; yes is what to do.
func (s *Screen) ask(q widget.Confirmation, yes func()) {
	if c := pane.Canvas(s.stack.Object()); c != nil {
		widget.NewConfirmDialog(q, yes).ShowOn(c)
	}
}

// topModel is all that the head shows; times in minutes, so that it is not built anew every second.
func (s *Screen) topModel() any {
	v := s.view
	return []any{v.Title, v.Exists, v.UnavailableCode, v.Phase, minutes(sinceOpened(v)), v.OnBehalf, v.IsCovering, v.CoveringSecretary, v.CanTakeChair, v.Presiding}
}

func (s *Screen) buildTop() fyne.CanvasObject {
	v := s.view
	var chips []fyne.CanvasObject
	if v.Exists {
		chips = append(chips, phaseChip(v))
	}
	objects := []fyne.CanvasObject{widget.NewTopBar(words.T("common.back"), s.leave, v.Title, chips...)}
	if v.OnBehalf != "" {
		how := words.T("chair.acting_for", v.OnBehalf)
		if v.IsCovering {
			how = words.T("chair.covers", v.OnBehalf)
		}
		objects = append(objects, widget.Inset(16, 6, widget.NewBanner(widget.BannerNotice, how, words.T("chair.stop_acting"), s.stopActing)))
	}
	if by := v.CoveringSecretary; by.ID != "" {
		objects = append(objects, widget.Inset(16, 6, widget.NewBanner(widget.BannerNotice, words.T("chair.covered_by", by.Name), words.T("chair.stop_cover"),
			func() { s.took(s.actions.AllowActing(s.id, by.ID, false)) })))
	}
	if v.CanTakeChair {
		objects = append(objects, widget.Inset(16, 6, widget.NewBanner(widget.BannerNotice, words.T("meetings.chair", v.Presiding), words.T("alone.preside"),
			func() { s.took(s.actions.PassChair(s.id, s.view.Me.Person)) })))
	}
	return widget.Column(0, objects...)
}

// buildNotices tells what comes and goes by itself: above the big button, where it moves nothing.
func (s *Screen) buildNotices() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if s.view.Status.Link == session.Offline {
		objects = append(objects, widget.NewBanner(widget.BannerOffline, words.T("chair.offline"), "", nil))
	}
	if s.failed != "" {
		objects = append(objects, widget.NewBanner(widget.BannerError, words.Refusal(s.failed), words.T("common.close"), func() { s.took("") }))
	}
	if back := s.view.Undo; back.ID != "" {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, words.T("chair.left_item", back.Number), words.T("chair.undo"), func() { s.took(s.actions.ReturnToItem(s.id)) }))
	}
	if s.view.CanUndoOpening {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, words.T("chair.opened"), words.T("chair.undo"), func() { s.took(s.actions.UndoOpening(s.id)) }))
	}
	if len(objects) == 0 {
		return nil
	}
	return widget.Inset(16, 8, widget.Column(8, objects...))
}

func (s *Screen) leave() {
	if s.leads.OnLeave != nil {
		s.leads.OnLeave()
	}
}

func (s *Screen) read(item meeting.ItemID) {
	if s.leads.OnRead != nil {
		s.leads.OnRead(item)
	}
}

func (s *Screen) stopActing() { s.took(s.actions.AllowActing(s.id, s.view.Me.Person, false)) }

func phaseChip(v running.ChairView) *widget.Chip {
	switch v.Phase {
	case meeting.Open:
		return widget.NewChip(words.T("state.live_for", hours(sinceOpened(v))), widget.ChipLive)
	case meeting.Paused:
		word := words.T(v.PhaseKey)
		if !v.Resumes.IsZero() {
			word = words.T("meetings.paused_until", words.Clock(v.Resumes.Local()))
		}
		return widget.NewChip(word, widget.ChipNotice).WithIcon(icons.Pause)
	}
	return widget.NewChip(words.T(v.PhaseKey), widget.ChipNeutral)
}

func sinceOpened(v running.ChairView) time.Duration {
	if v.OpenedAt.IsZero() {
		return 0
	}
	return max(v.Now.Sub(v.OpenedAt), 0)
}

// minutes are the full minutes of a duration.
func minutes(d time.Duration) int { return int(d / time.Minute) }

// hours writes a long time as "1:12": hours and minutes.
func hours(d time.Duration) string {
	m := minutes(d)
	return fmt.Sprintf("%d:%02d", m/60, m%60)
}
