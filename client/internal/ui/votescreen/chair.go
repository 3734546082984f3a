package votescreen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// ChairActions is the device as those need it who run votes. A string is a refusal code, "" when the wish was accepted.
type ChairActions interface {
	pane.DraftStore
	Votes(meeting string) voting.VotesView
	// RefreshVoteStatus asks the server who is ready; it is called while that is shown.
	RefreshVoteStatus(at agenda.VoteRef)
	MarkAbsent(at agenda.VoteRef, who meeting.PersonID, absent bool)
	PoseVote(at agenda.VoteRef) string
	OpenVote(at agenda.VoteRef) string
	RemindVoters(at agenda.VoteRef) string
	ExtendVote(at agenda.VoteRef, by time.Duration) string
	CloseVote(at agenda.VoteRef) string
	CancelVote(at agenda.VoteRef, reason string) string
	// RepeatVote prepares the vote once more, and tells which vote that is.
	RepeatVote(at agenda.VoteRef, openly bool) (again agenda.VoteRef, code string)
	AnnounceVote(at agenda.VoteRef) string
	// ManualTally is the form for what people counted; ok is false where there is none for this person.
	ManualTally(at agenda.VoteRef) (f voting.ManualTallyView, ok bool)
	EnterManualTally(at agenda.VoteRef, f poll.ManualTally) string
	CorrectManualTally(at agenda.VoteRef, f poll.ManualTally, reason string) string
	// CastBallotFor enters the ballot of somebody who says it aloud.
	CastBallotFor(at agenda.VoteRef, who meeting.PersonID, b poll.Ballot) string
	VoteReport(at agenda.VoteRef, form string, done func(data []byte, code string))
	// The papers of opinions in writing: the table, the forms of all, and of one person.
	OpinionSummary(at agenda.VoteRef, done func(data []byte, code string))
	OpinionForms(at agenda.VoteRef, done func(data []byte, code string))
	OpinionForm(at agenda.VoteRef, who meeting.PersonID, done func(data []byte, code string))
}

// extendBy is how much one tap extends a vote.
const extendBy = 2 * time.Minute

// Chair shows the running item's votes to whoever runs them. All methods are for the main goroutine.
type Chair struct {
	actions ChairActions
	id      string
	save    Saver // nil where nothing can be saved
	life    *pane.Lifecycle
	stack   *pane.Stack
	part    *pane.Component
	view    voting.VotesView
	failed  string
	said    string // key of what went well last
	// The lists of the vote's page that is open: of its ballots, of who may vote, and of whom it waits for.
	named, electors, waiting *nameList
	// big is that page's button of the next step, and left its time; both stay while the page is built anew around them.
	big  *widget.Button
	left *widget.Chip
	// steps are the buttons of the list of all votes, which stay likewise.
	steps map[stepAt]*widget.Button
}

// NewChair makes the part of a meeting's votes; save may be nil.
func NewChair(actions ChairActions, id string, save Saver) *Chair {
	return &Chair{actions: actions, id: id, save: save, life: pane.NewLifecycle(), part: pane.NewComponent(),
		named: newNameList(8), electors: newNameList(4), waiting: newNameList(4)}
}

// Attach gives the screen on which pages are shown.
func (c *Chair) Attach(stack *pane.Stack) { c.stack = stack }

// Object is what to put among the console's parts.
func (c *Chair) Object() fyne.CanvasObject { return c.part.Object() }

// Close ends it: answers that come later are dropped.
func (c *Chair) Close() { c.life.End() }

// rows are the votes of the running item.
func (c *Chair) rows() []voting.VoteRow {
	return slices.DeleteFunc(slices.Clone(c.view.Votes), func(r voting.VoteRow) bool { return r.Item != c.view.Current })
}

// Refresh shows what the controller knows now and reports whether anything was built anew.
func (c *Chair) Refresh() bool {
	c.view = c.actions.Votes(c.id)
	rows := c.rows()
	for _, r := range rows {
		if r.State == meeting.Posed || r.State == meeting.Polling || r.State == meeting.PollClosed || r.State == meeting.Tallied && r.Result == nil {
			c.actions.RefreshVoteStatus(r.VoteRef)
		}
	}
	still := make([]voting.VoteRow, len(rows))
	for i, r := range rows {
		still[i] = shownLeft(r)
	}
	return c.part.Show([]any{still, len(c.view.Votes), c.failed}, func() fyne.CanvasObject { return c.build(rows) })
}

// shownLeft keeps of the time that is left what a row of a list shows of it.
func shownLeft(r voting.VoteRow) voting.VoteRow {
	if r.Remaining = r.Remaining.Truncate(time.Second); r.IsWrittenOpinion {
		r.Remaining = 0 // it tells the deadline
	}
	return r
}

func (c *Chair) took(code string) {
	c.failed, c.said = code, ""
	c.Refresh()
	c.stack.Refresh()
}

func (c *Chair) ask(q widget.Confirmation, yes func()) {
	if on := pane.Canvas(c.stack.Object()); on != nil {
		widget.NewConfirmDialog(q, yes).ShowOn(on)
	}
}

func (c *Chair) build(rows []voting.VoteRow) fyne.CanvasObject {
	if len(c.view.Votes) == 0 {
		return nil
	}
	objects := []fyne.CanvasObject{widget.NewText(words.T("vote.chair.votes"), widget.StyleStrong.Colored(theme.Secondary))}
	for _, r := range rows {
		objects = append(objects, voteCard(r, func() { c.open(r.VoteRef) }))
	}
	if len(rows) < len(c.view.Votes) || len(rows) > 1 {
		objects = append(objects, c.allButton())
	}
	return widget.Column(theme.Gap, append(objects, c.answers()...)...)
}

// answers tell what came of the last wish; they stand where they move no button.
func (c *Chair) answers() (out []fyne.CanvasObject) {
	if c.failed != "" {
		out = append(out, widget.NewBanner(widget.BannerError, words.Refusal(c.failed), words.T("common.close"), func() { c.took("") }))
	}
	if c.said != "" {
		out = append(out, widget.Flow(8, widget.NewChip(words.T(c.said), widget.ChipLive).WithIcon(icons.Check)))
	}
	return out
}

// rowFacts is how a vote stands in one line.
func rowFacts(r voting.VoteRow) string {
	parts := []string{words.T("vote.mode." + string(r.Mode))}
	switch {
	case r.State == meeting.Prepared || r.State == meeting.Posed:
		if n, known := ready(r); known && !r.IsWrittenOpinion {
			parts = append(parts, words.T("vote.chair.ready", n, len(r.Electors)))
		}
	case r.State == meeting.Polling:
		parts = append(parts, words.T("vote.turnout", r.Turnout, r.Voters))
		switch {
		case r.IsWrittenOpinion && !r.Until.IsZero():
			parts = append(parts, words.T("vote.ahead.until", moment(r.Until)))
		case r.Timed:
			parts = append(parts, timeLeft(r.Remaining))
		}
	case r.State == meeting.Cancelled:
		parts = append(parts, r.Reason)
	case r.Result != nil:
		parts = append(parts, say(r.Result.Sentence))
	}
	return strings.Join(parts, " · ")
}

func rowChips(r voting.VoteRow) []*widget.Chip {
	kind := widget.ChipNeutral
	switch r.State {
	case meeting.Polling:
		kind = widget.ChipLive
	case meeting.Posed, meeting.PollClosed, meeting.Tallied:
		kind = widget.ChipNotice
	}
	return []*widget.Chip{widget.NewChip(words.T("vote.state."+string(r.State)), kind)}
}

// ready counts the voters with a device; known says whether that is known.
func ready(r voting.VoteRow) (n int, known bool) {
	for _, e := range r.Electors {
		known = known || e.ConnectionKnown
		if e.Connected {
			n++
		}
	}
	return n, known
}

func (c *Chair) row(at agenda.VoteRef) (voting.VoteRow, bool) {
	i := slices.IndexFunc(c.view.Votes, func(r voting.VoteRow) bool { return r.VoteRef == at })
	if i < 0 {
		return voting.VoteRow{}, false
	}
	return c.view.Votes[i], true
}

// open puts the page of one vote over the console.
func (c *Chair) open(at agenda.VoteRef) {
	part := pane.NewFillComponent()
	refresh := func() bool {
		c.actions.RefreshVoteStatus(at)
		r, ok := c.row(at)
		if ok {
			c.left.Set(timeLeft(r.Remaining), widget.ChipNeutral)
			r.Remaining = 0 // the time passes without the page being built anew: a press half done would be lost with each second
			part.Show([]any{r, c.failed, c.said}, func() fyne.CanvasObject { return c.page(r) })
		}
		return ok
	}
	c.failed, c.said = "", ""
	c.big = widget.NewButton("", widget.Filled, nil).WithHeight(widget.HeightExtraLarge).WithPressGuard()
	c.left = widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock)
	c.named, c.electors, c.waiting = newNameList(8), newNameList(4), newNameList(4)
	if refresh() {
		c.stack.Push(pane.Page{Object: part.Object(), Refresh: refresh})
	}
}

func (c *Chair) page(r voting.VoteRow) fyne.CanvasObject {
	chips := []fyne.CanvasObject{rowChips(r)[0], modeChip(r.Mode)}
	if r.Timed && !r.IsWrittenOpinion {
		chips = append(chips, c.left)
	}
	if r.Corrections > 0 {
		chips = append(chips, widget.NewChip(upperFirst(words.T("vote.corrected")), widget.ChipNotice))
	}
	objects := []fyne.CanvasObject{widget.Flow(8, chips...), widget.NewText(r.Question, widget.StyleHeading), widget.NewText(say(r.Threshold), widget.StyleSecondary)}
	objects = append(objects, until(r.IsWrittenOpinion, r.Until)...)
	if r.DeadlineUncertain {
		objects = append(objects, widget.NewText(words.T("vote.ahead.deadline_lunar"), widget.StyleSecondary))
	}
	if r.State == meeting.Polling || r.State == meeting.Prepared || r.State == meeting.Posed {
		objects = append(objects, c.buttons(r)) // above a list that may be long
		objects = append(objects, c.middle(r)...)
	} else {
		objects = append(objects, c.middle(r)...)
		objects = append(objects, c.buttons(r))
	}
	return pane.FormLayout(words.T("vote.title"), func() { c.stack.Back() }, pane.Footer(c.next(r), c.answers()...), objects...)
}

// middle is what matters in the vote's state: who is ready, who has voted, or the result.
func (c *Chair) middle(r voting.VoteRow) []fyne.CanvasObject {
	switch r.State {
	case meeting.Prepared, meeting.Posed:
		return c.readiness(r)
	case meeting.Polling:
		return c.running(r)
	case meeting.PollClosed:
		out := []fyne.CanvasObject{widget.NewText(words.T("vote.chair.counting"), widget.StyleLead)}
		if n := r.Turnout - r.InBox; r.Mode == poll.Secret && n > 0 {
			out = append(out, widget.NewText(words.T("vote.chair.on_their_way", n), widget.StyleBody))
		}
		return out
	case meeting.Cancelled:
		return []fyne.CanvasObject{widget.NewText(words.T("chair.reason")+": "+r.Reason, widget.StyleBody)}
	}
	if r.Result == nil {
		key := "vote.chair.wait_result"
		if !r.IsRunByUser {
			key = "vote.wait_announce"
		}
		return []fyne.CanvasObject{widget.NewText(words.T(key), widget.StyleLead)}
	}
	var out []fyne.CanvasObject
	if !r.Public {
		out = append(out, widget.NewBanner(widget.BannerNotice, words.T("vote.chair.only_you"), "", nil))
	}
	out = append(out, resultObjects(*r.Result, false, false)...)
	return append(out, named(c.named, *r.Result, c.formOf(r))...)
}

// readiness lists the voters with their devices; a tap says that somebody is absent after all, or present.
func (c *Chair) readiness(r voting.VoteRow) []fyne.CanvasObject {
	if r.IsWrittenOpinion {
		return addressees(c.electors, r)
	}
	n, known := ready(r)
	title := words.T("vote.chair.ready_title")
	if known {
		title = words.T("vote.chair.ready", n, len(r.Electors))
	}
	out := []fyne.CanvasObject{widget.NewText(title, widget.StyleLead)}
	if !r.Shortfall.Empty() {
		out = append([]fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, words.T("vote.chair.hopeless", say(r.Shortfall)), "", nil)}, out...)
	}
	if r.CanOpen || r.CanPose {
		out = append(out, widget.NewText(words.T("vote.chair.tap_absent"), widget.StyleSecondary))
	}
	rows := make([]listed, len(r.Electors))
	for i, e := range r.Electors {
		rows[i] = listed{e.Name, func() []fyne.CanvasObject {
			return []fyne.CanvasObject{widget.NewCard(c.elector(e), func() {
				c.actions.MarkAbsent(r.VoteRef, e.ID, !e.Absent)
				c.took("")
			})}
		}}
	}
	out = append(out, c.electors.object(rows))
	if len(r.StandIns) > 0 {
		out = append(out, standIns(r.StandIns))
	}
	return out
}

func (c *Chair) elector(e voting.VoterRow) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User, Done: !e.Absent}, Title: e.Name, Subtitle: e.Position, Compact: true}
	presence := widget.NewChip(words.T("vote.chair.present"), widget.ChipLive)
	if e.Absent {
		presence = widget.NewChip(words.T("vote.chair.absent"), widget.ChipNeutral)
	}
	data.Chips = []*widget.Chip{presence}
	if e.ConnectionKnown {
		device := widget.NewChip(words.T("vote.chair.here"), widget.ChipNeutral).WithIcon(icons.Wifi)
		if !e.Connected {
			device = widget.NewChip(words.T("vote.chair.not_here"), widget.ChipOffline)
		}
		data.Chips = append(data.Chips, device)
	}
	return data
}

// running shows how many have voted and who has not; never what.
func (c *Chair) running(r voting.VoteRow) []fyne.CanvasObject {
	bar := widget.NewResultBar(44, widget.Segment{Count: r.Turnout, Tone: widget.TonePlain}, widget.Segment{Count: max(r.Voters-r.Turnout, 0), Empty: true})
	out := []fyne.CanvasObject{widget.NewText(words.T("vote.turnout", r.Turnout, r.Voters), widget.StyleTitle), bar}
	if r.Mode == poll.Secret {
		out = append(out, widget.NewText(words.T("vote.chair.in_box", r.InBox), widget.StyleSecondary))
	}
	if len(r.Disconnected) > 0 {
		out = append(out, widget.NewBanner(widget.BannerNotice, words.T("vote.chair.held", strings.Join(r.Disconnected, ", ")), words.T("vote.chair.extend"), func() { c.extend(r) }))
	}
	if len(r.Waiting) == 0 {
		return append(out, widget.Flow(8, widget.NewChip(words.T("vote.chair.all_voted"), widget.ChipLive).WithIcon(icons.Check)))
	}
	out = append(out, widget.NewText(words.T("vote.chair.not_yet", len(r.Waiting)), widget.StyleLead))
	if r.CanVoteFor {
		out = append(out, widget.NewText(words.T("vote.for.tap"), widget.StyleSecondary))
	}
	rows := make([]listed, len(r.Waiting))
	for i, e := range r.Waiting {
		rows[i] = listed{e.Name, func() []fyne.CanvasObject {
			data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: e.Name, Subtitle: e.Position, Compact: true}
			if e.ConnectionKnown && !e.Connected {
				data.Chips = []*widget.Chip{widget.NewChip(words.T("vote.chair.not_here"), widget.ChipOffline)}
			}
			if r.CanVoteFor {
				data.Chevron = true
				return []fyne.CanvasObject{widget.NewCard(data, func() { c.voteFor(r, e) })}
			}
			return []fyne.CanvasObject{widget.NewCard(data, nil)}
		}}
	}
	return append(out, c.waiting.object(rows))
}

func (c *Chair) extend(r voting.VoteRow) {
	by := extendBy
	if r.IsWrittenOpinion {
		by = extendOpinionBy
	}
	c.took(c.actions.ExtendVote(r.VoteRef, by))
}

// next is the one step that comes next with a vote, as a large button; nil where there is none. It is the same button all the time:
// one made anew with every ballot that comes would ignore presses for a moment each time, and so for as long as people vote.
func (c *Chair) next(r voting.VoteRow) fyne.CanvasObject {
	step := func(key string, icon icons.Name, do func()) fyne.CanvasObject {
		c.big.OnTapped = do
		c.big.SetIcon(icon)
		if r.Pending { // what comes of it is the server's to say
			key = "chair.under_way"
		}
		c.big.SetLabel(words.T(key))
		c.big.SetEnabled(!r.Pending)
		return c.big
	}
	switch {
	case r.CanPose:
		return step("vote.chair.pose", icons.Presentation, func() { c.took(c.actions.PoseVote(r.VoteRef)) })
	case r.CanOpen && r.IsWrittenOpinion:
		return step("vote.ahead.send", icons.Send, func() { c.took(c.actions.OpenVote(r.VoteRef)) })
	case r.CanOpen:
		return step("vote.chair.open", icons.Play, func() { c.askOpen(r) })
	case r.CanClose && !r.IsWrittenOpinion:
		return step("vote.chair.close", icons.Check, func() { c.askClose(r) })
	case r.CanAnnounce && r.Result != nil:
		return step("vote.chair.announce", icons.Tv, func() { c.took(c.actions.AnnounceVote(r.VoteRef)) })
	}
	return nil
}

// askOpen begins to take ballots; where they could not decide anything, the chair is asked first.
func (c *Chair) askOpen(r voting.VoteRow) {
	open := func() { c.took(c.actions.OpenVote(r.VoteRef)) }
	if r.Shortfall.Empty() {
		open()
		return
	}
	c.ask(openQuestion(r), open)
}

func (c *Chair) askClose(r voting.VoteRow) {
	c.ask(closeQuestion(r), func() { c.took(c.actions.CloseVote(r.VoteRef)) })
}

// buttons are the other things that can be done with a vote.
func (c *Chair) buttons(r voting.VoteRow) fyne.CanvasObject {
	var out []fyne.CanvasObject
	add := func(can bool, key string, kind widget.ButtonKind, icon icons.Name, do func()) {
		if can {
			out = append(out, widget.NewButton(words.T(key), kind, do).WithIcon(icon))
		}
	}
	add(r.CanRemind, "vote.chair.remind", widget.Outlined, icons.Bell, func() { c.took(c.actions.RemindVoters(r.VoteRef)) })
	add(r.CanClose && r.IsWrittenOpinion, "vote.ahead.close", widget.Outlined, icons.Check, func() { c.askClose(r) })
	add(r.CanExtend && r.IsWrittenOpinion, "vote.ahead.extend", widget.Outlined, icons.Clock, func() { c.extend(r) })
	add(r.CanExtend && !r.IsWrittenOpinion, "vote.chair.extend", widget.Outlined, icons.Clock, func() { c.extend(r) })
	add(r.CanEnter, "vote.figures.enter", widget.Outlined, icons.Pencil, func() { c.figures(r.VoteRef) })
	add(r.CanCorrect, "vote.figures.correct", widget.Outlined, icons.Pencil, func() { c.figures(r.VoteRef) })
	add(r.CanRepeat, "vote.chair.repeat", widget.Outlined, icons.RefreshCw, func() { c.repeat(r.VoteRef, false) })
	add(r.CanRepeat && r.Result != nil && r.Result.Repeatable, "vote.chair.repeat_openly", widget.Outlined, icons.Users, func() { c.repeat(r.VoteRef, true) })
	c.papers(r, add)
	add(r.CanCancel, "vote.chair.cancel", widget.Danger, icons.X, func() { c.askCancel(r) })
	return widget.Flow(10, out...)
}

// repeat prepares a vote once more and shows it in the place of the old one.
func (c *Chair) repeat(at agenda.VoteRef, openly bool) {
	again, code := c.actions.RepeatVote(at, openly)
	if code != "" {
		c.took(code)
		return
	}
	c.view = c.actions.Votes(c.id)
	c.stack.Back()
	c.open(again)
	c.Refresh()
}

// askCancel takes the reason that cancelling needs.
func (c *Chair) askCancel(r voting.VoteRow) {
	field := widget.NewTextArea(words.T("vote.chair.cancel_reason"), words.T("chair.reason_hint"), 3)
	typed := pane.NewDraft(c.actions, "reason/cancel/"+typedName(r.VoteRef), field)
	leave := func() { c.stack.Back() }
	submit := func() {
		reason := strings.TrimSpace(field.Text())
		if reason == "" {
			field.SetError(words.T("chair.reason_needed"))
			return
		}
		if code := c.actions.CancelVote(r.VoteRef, reason); code != "" {
			field.SetError(words.Refusal(code))
			return
		}
		typed.Discard()
		leave()
		c.took("")
	}
	field.OnSubmitted = func(string) { submit() }
	field.OnCancelled = leave
	buttons := widget.Flow(theme.Gap, widget.NewButton(words.T("common.cancel"), widget.Outlined, func() { typed.Discard(); leave() }), widget.NewButton(words.T("vote.chair.cancel"), widget.Danger, submit))
	sheet := pane.FormLayout(words.T("vote.chair.cancel"), leave, buttons, widget.NewText(r.Question, widget.StyleLead), field)
	c.stack.Push(pane.Page{Object: sheet, Focus: field.Focusable()})
}
