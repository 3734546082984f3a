package votescreen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// ChairActions is the part of the vote service needed to run votes.
type ChairActions interface {
	List(meeting string) votes.ListView
	// RefreshVoteStatus asks the server which voters are ready. It is called repeatedly while that is shown.
	RefreshVoteStatus(at agenda.VoteRef)
	MarkAbsent(at agenda.VoteRef, who meeting.PersonID, absent bool)
	PoseVote(at agenda.VoteRef) error
	OpenVote(at agenda.VoteRef) error
	RemindVoters(at agenda.VoteRef) error
	ExtendVote(at agenda.VoteRef, by time.Duration) error
	CloseVote(at agenda.VoteRef) error
	CancelVote(at agenda.VoteRef, reason string) error
	// RepeatVote prepares a copy of the vote and returns the new vote.
	RepeatVote(at agenda.VoteRef, asOpenVote bool) (again agenda.VoteRef, err error)
	AnnounceVote(at agenda.VoteRef) error
	// ManualTally returns the manual tally form. ok is false if this user has none.
	ManualTally(at agenda.VoteRef) (f votes.ManualTallyView, ok bool)
	EnterManualTally(at agenda.VoteRef, f poll.ManualTally) error
	CorrectManualTally(at agenda.VoteRef, f poll.ManualTally, reason string) error
	// CastBallotFor enters a ballot on behalf of someone who votes orally.
	CastBallotFor(at agenda.VoteRef, who meeting.PersonID, b poll.Ballot) error
	VoteReport(at agenda.VoteRef, form string, done func(data []byte, err error))
	// These download the documents of written opinions: the summary table, all forms and one person's form.
	OpinionSummary(at agenda.VoteRef, done func(data []byte, err error))
	OpinionForms(at agenda.VoteRef, done func(data []byte, err error))
	OpinionForm(at agenda.VoteRef, who meeting.PersonID, done func(data []byte, err error))
}

// voteExtension is the time that one tap adds to a vote.
const voteExtension = 2 * time.Minute

// Chair is the panel for running the votes of the current item. All methods must be called on the main goroutine.
type Chair struct {
	actions    ChairActions
	draftStore pane.DraftStore
	meetingID  string
	save       Saver // nil if saving is not supported
	lifecycle  *pane.Lifecycle
	stack      *pane.Stack
	part       *pane.Component
	view       votes.ListView
	lastErr    error
	noticeKey  string // i18n key of the last success message
	// The lists on the open vote page: ballots cast, eligible voters, and voters who have not voted yet.
	voterList, electorList, waitingList *nameList
	// nextButton and timeLeftChip are reused when the vote page is rebuilt.
	nextButton   *widget.Button
	timeLeftChip *widget.Chip
	// listButtons holds the buttons of the list of all votes, which are also reused.
	listButtons map[listButtonKey]*widget.Button
}

// NewChair creates the panel for the meeting with the given ID. save may be nil.
func NewChair(actions ChairActions, drafts pane.DraftStore, id string, save Saver) *Chair {
	return &Chair{actions: actions, draftStore: drafts, meetingID: id, save: save, lifecycle: pane.NewLifecycle(), part: pane.NewComponent(),
		voterList: newNameList(8), electorList: newNameList(4), waitingList: newNameList(4)}
}

// Attach sets the stack on which the panel opens its pages.
func (c *Chair) Attach(stack *pane.Stack) { c.stack = stack }

// Object returns the panel, for use in the chair's console.
func (c *Chair) Object() fyne.CanvasObject { return c.part.Object() }

// Close releases the panel. Later responses are discarded.
func (c *Chair) Close() { c.lifecycle.End() }

// currentVotes returns the votes of the current item.
func (c *Chair) currentVotes() []votes.VoteRow {
	return slices.DeleteFunc(slices.Clone(c.view.Votes), func(r votes.VoteRow) bool { return r.Item != c.view.Current })
}

// Refresh shows the controller's current state and reports whether anything was rebuilt.
func (c *Chair) Refresh() bool {
	c.view = c.actions.List(c.meetingID)
	rows := c.currentVotes()
	for _, r := range rows {
		if r.State == meeting.Posed || r.State == meeting.Polling || r.State == meeting.PollClosed || r.State == meeting.Tallied && r.Result == nil {
			c.actions.RefreshVoteStatus(r.VoteRef)
		}
	}
	still := make([]votes.VoteRow, len(rows))
	for i, r := range rows {
		still[i] = truncateTimeLeft(r)
	}
	return c.part.Show([]any{still, len(c.view.Votes), device.ErrorCode(c.lastErr)}, func() fyne.CanvasObject { return c.build(rows) })
}

// truncateTimeLeft reduces the remaining time to the precision that a list row shows.
func truncateTimeLeft(r votes.VoteRow) votes.VoteRow {
	if r.Remaining = r.Remaining.Truncate(time.Second); r.IsWrittenOpinion {
		r.Remaining = 0 // the row shows the deadline instead
	}
	return r
}

func (c *Chair) showResult(err error) {
	c.lastErr, c.noticeKey = err, ""
	c.Refresh()
	c.stack.Refresh()
}

func (c *Chair) confirm(q widget.Confirmation, yes func()) {
	if on := pane.Canvas(c.stack.Object()); on != nil {
		widget.NewConfirmDialog(q, yes).ShowOn(on)
	}
}

func (c *Chair) build(rows []votes.VoteRow) fyne.CanvasObject {
	if len(c.view.Votes) == 0 {
		return nil
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("vote.chair.votes"), widget.StyleStrong.Colored(theme.Secondary))}
	for _, r := range rows {
		objects = append(objects, voteCard(r, func() { c.openVotePage(r.VoteRef) }))
	}
	if len(rows) < len(c.view.Votes) || len(rows) > 1 {
		objects = append(objects, c.allVotesButton())
	}
	return widget.Column(theme.Gap, append(objects, c.statusBanners()...)...)
}

// statusBanners returns the result of the last command. It is placed where it does not shift any button.
func (c *Chair) statusBanners() (out []fyne.CanvasObject) {
	if c.lastErr != nil {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(c.lastErr), i18n.T("common.close"), func() { c.showResult(nil) }))
	}
	if c.noticeKey != "" {
		out = append(out, widget.Flow(8, widget.NewChip(i18n.T(c.noticeKey), widget.ChipLive).WithIcon(icons.Check)))
	}
	return out
}

// voteSummary returns the status of a vote in one line.
func voteSummary(r votes.VoteRow) string {
	parts := []string{i18n.T("vote.mode." + string(r.Mode))}
	switch {
	case r.State == meeting.Prepared || r.State == meeting.Posed:
		if n, known := countReady(r); known && !r.IsWrittenOpinion {
			parts = append(parts, i18n.T("vote.chair.ready", n, len(r.Electors)))
		}
	case r.State == meeting.Polling:
		parts = append(parts, i18n.T("vote.turnout", r.Turnout, r.Voters))
		switch {
		case r.IsWrittenOpinion && !r.Until.IsZero():
			parts = append(parts, i18n.T("vote.ahead.until", formatDeadline(r.Until)))
		case r.Timed:
			parts = append(parts, timeLeftText(r.Remaining))
		}
	case r.State == meeting.Cancelled:
		parts = append(parts, r.Reason)
	case r.Result != nil:
		parts = append(parts, phraseText(r.Result.Sentence))
	}
	return strings.Join(parts, " · ")
}

func rowChips(r votes.VoteRow) []*widget.Chip {
	kind := widget.ChipNeutral
	switch r.State {
	case meeting.Polling:
		kind = widget.ChipLive
	case meeting.Posed, meeting.PollClosed, meeting.Tallied:
		kind = widget.ChipNotice
	}
	return []*widget.Chip{widget.NewChip(i18n.T("vote.state."+string(r.State)), kind)}
}

// countReady counts the voters with a connected device. known reports whether that information is available.
func countReady(r votes.VoteRow) (n int, known bool) {
	for _, e := range r.Electors {
		known = known || e.ConnectionKnown
		if e.Connected {
			n++
		}
	}
	return n, known
}

func (c *Chair) findVote(at agenda.VoteRef) (votes.VoteRow, bool) {
	i := slices.IndexFunc(c.view.Votes, func(r votes.VoteRow) bool { return r.VoteRef == at })
	if i < 0 {
		return votes.VoteRow{}, false
	}
	return c.view.Votes[i], true
}

// openVotePage opens the page of one vote on top of the console.
func (c *Chair) openVotePage(at agenda.VoteRef) {
	part := pane.NewFillComponent()
	refresh := func() bool {
		c.actions.RefreshVoteStatus(at)
		r, ok := c.findVote(at)
		if ok {
			c.timeLeftChip.Set(timeLeftText(r.Remaining), widget.ChipNeutral)
			r.Remaining = 0 // do not rebuild every second, which would cancel a press in progress
			part.Show([]any{r, device.ErrorCode(c.lastErr), c.noticeKey}, func() fyne.CanvasObject { return c.buildVotePage(r) })
		}
		return ok
	}
	c.lastErr, c.noticeKey = nil, ""
	c.nextButton = widget.NewButton("", widget.Filled, nil).WithHeight(widget.HeightExtraLarge).WithPressGuard()
	c.timeLeftChip = widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock)
	c.voterList, c.electorList, c.waitingList = newNameList(8), newNameList(4), newNameList(4)
	if refresh() {
		c.stack.Push(pane.Page{Object: part.Object(), Refresh: refresh})
	}
}

func (c *Chair) buildVotePage(r votes.VoteRow) fyne.CanvasObject {
	chips := []fyne.CanvasObject{rowChips(r)[0], modeChip(r.Mode)}
	if r.Timed && !r.IsWrittenOpinion {
		chips = append(chips, c.timeLeftChip)
	}
	if r.Corrections > 0 {
		chips = append(chips, widget.NewChip(upperFirst(i18n.T("vote.corrected")), widget.ChipNotice))
	}
	objects := []fyne.CanvasObject{widget.Flow(8, chips...), widget.NewText(r.Question, widget.StyleHeading), widget.NewText(phraseText(r.Threshold), widget.StyleSecondary)}
	objects = append(objects, deadlineLine(r.IsWrittenOpinion, r.Until)...)
	if r.DeadlineUncertain {
		objects = append(objects, widget.NewText(i18n.T("vote.ahead.deadline_lunar"), widget.StyleSecondary))
	}
	if r.State == meeting.Polling || r.State == meeting.Prepared || r.State == meeting.Posed {
		objects = append(objects, c.secondaryButtons(r)) // above the list, which may be long
		objects = append(objects, c.buildStateSection(r)...)
	} else {
		objects = append(objects, c.buildStateSection(r)...)
		objects = append(objects, c.secondaryButtons(r))
	}
	return pane.FormLayout(i18n.T("vote.title"), func() { c.stack.Back() }, pane.Footer(c.nextStepButton(r), c.statusBanners()...), objects...)
}

// buildStateSection shows what matters in the vote's state: readiness, turnout or the result.
func (c *Chair) buildStateSection(r votes.VoteRow) []fyne.CanvasObject {
	switch r.State {
	case meeting.Prepared, meeting.Posed:
		return c.buildReadiness(r)
	case meeting.Polling:
		return c.buildTurnout(r)
	case meeting.PollClosed:
		out := []fyne.CanvasObject{widget.NewText(i18n.T("vote.chair.counting"), widget.StyleLead)}
		if n := r.Turnout - r.BallotsReceived; r.Mode == poll.Secret && n > 0 {
			out = append(out, widget.NewText(i18n.T("vote.chair.on_their_way", n), widget.StyleBody))
		}
		return out
	case meeting.Cancelled:
		return []fyne.CanvasObject{widget.NewText(i18n.T("chair.reason")+": "+r.Reason, widget.StyleBody)}
	}
	if r.Result == nil {
		key := "vote.chair.wait_result"
		if !r.IsRunByUser {
			key = "vote.wait_announce"
		}
		return []fyne.CanvasObject{widget.NewText(i18n.T(key), widget.StyleLead)}
	}
	var out []fyne.CanvasObject
	if !r.Public {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("vote.chair.only_you"), "", nil))
	}
	out = append(out, resultObjects(*r.Result, false, false)...)
	return append(out, namedBallots(c.voterList, *r.Result, c.formDownloader(r))...)
}

// buildReadiness lists the voters and their devices. A tap toggles a voter between present and absent.
func (c *Chair) buildReadiness(r votes.VoteRow) []fyne.CanvasObject {
	if r.IsWrittenOpinion {
		return addressees(c.electorList, r)
	}
	n, known := countReady(r)
	title := i18n.T("vote.chair.ready_title")
	if known {
		title = i18n.T("vote.chair.ready", n, len(r.Electors))
	}
	out := []fyne.CanvasObject{widget.NewText(title, widget.StyleLead)}
	if !r.Shortfall.Empty() {
		out = append([]fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("vote.chair.hopeless", phraseText(r.Shortfall)), "", nil)}, out...)
	}
	if r.CanOpen || r.CanPose {
		out = append(out, widget.NewText(i18n.T("vote.chair.tap_absent"), widget.StyleSecondary))
	}
	rows := make([]nameRow, len(r.Electors))
	for i, e := range r.Electors {
		rows[i] = nameRow{e.Name, func() []fyne.CanvasObject {
			return []fyne.CanvasObject{widget.NewCard(c.electorCardData(e), func() {
				c.actions.MarkAbsent(r.VoteRef, e.ID, !e.Absent)
				c.showResult(nil)
			})}
		}}
	}
	out = append(out, c.electorList.object(rows))
	if len(r.StandIns) > 0 {
		out = append(out, standInsText(r.StandIns))
	}
	return out
}

func (c *Chair) electorCardData(e votes.VoterRow) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User, Done: !e.Absent}, Title: e.Name, Subtitle: e.Position, Compact: true}
	presence := widget.NewChip(i18n.T("vote.chair.present"), widget.ChipLive)
	if e.Absent {
		presence = widget.NewChip(i18n.T("vote.chair.absent"), widget.ChipNeutral)
	}
	data.Chips = []*widget.Chip{presence}
	if e.ConnectionKnown {
		device := widget.NewChip(i18n.T("vote.chair.here"), widget.ChipNeutral).WithIcon(icons.Wifi)
		if !e.Connected {
			device = widget.NewChip(i18n.T("vote.chair.not_here"), widget.ChipOffline)
		}
		data.Chips = append(data.Chips, device)
	}
	return data
}

// buildTurnout shows how many have voted and who has not, but never their choices.
func (c *Chair) buildTurnout(r votes.VoteRow) []fyne.CanvasObject {
	bar := chart.NewResultBar(44, chart.Segment{Count: r.Turnout, Tone: widget.TonePlain}, chart.Segment{Count: max(r.Voters-r.Turnout, 0), Empty: true})
	out := []fyne.CanvasObject{widget.NewText(i18n.T("vote.turnout", r.Turnout, r.Voters), widget.StyleTitle), bar}
	if r.Mode == poll.Secret {
		out = append(out, widget.NewText(i18n.T("vote.chair.in_box", r.BallotsReceived), widget.StyleSecondary))
	}
	if len(r.Disconnected) > 0 {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("vote.chair.held", strings.Join(r.Disconnected, ", ")), i18n.T("vote.chair.extend"), func() { c.extend(r) }))
	}
	if len(r.Waiting) == 0 {
		return append(out, widget.Flow(8, widget.NewChip(i18n.T("vote.chair.all_voted"), widget.ChipLive).WithIcon(icons.Check)))
	}
	out = append(out, widget.NewText(i18n.T("vote.chair.not_yet", len(r.Waiting)), widget.StyleLead))
	if r.CanVoteFor {
		out = append(out, widget.NewText(i18n.T("vote.for.tap"), widget.StyleSecondary))
	}
	rows := make([]nameRow, len(r.Waiting))
	for i, e := range r.Waiting {
		rows[i] = nameRow{e.Name, func() []fyne.CanvasObject {
			data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: e.Name, Subtitle: e.Position, Compact: true}
			if e.ConnectionKnown && !e.Connected {
				data.Chips = []*widget.Chip{widget.NewChip(i18n.T("vote.chair.not_here"), widget.ChipOffline)}
			}
			if r.CanVoteFor {
				data.Chevron = true
				return []fyne.CanvasObject{widget.NewCard(data, func() { c.openVoteOnBehalf(r, e) })}
			}
			return []fyne.CanvasObject{widget.NewCard(data, nil)}
		}}
	}
	return append(out, c.waitingList.object(rows))
}

func (c *Chair) extend(r votes.VoteRow) {
	by := voteExtension
	if r.IsWrittenOpinion {
		by = opinionExtension
	}
	c.showResult(c.actions.ExtendVote(r.VoteRef, by))
}

// nextStepButton returns the large button for the vote's next step, or nil. The button is reused: a new guarded button
// ignores presses for a moment, so recreating it for every incoming ballot would block it while people vote.
func (c *Chair) nextStepButton(r votes.VoteRow) fyne.CanvasObject {
	step := func(key string, icon icons.Name, do func()) fyne.CanvasObject {
		c.nextButton.OnTapped = do
		c.nextButton.SetIcon(icon)
		if r.Pending { // waiting for the server's response
			key = "chair.under_way"
		}
		c.nextButton.SetLabel(i18n.T(key))
		c.nextButton.SetEnabled(!r.Pending)
		return c.nextButton
	}
	switch {
	case r.CanPose:
		return step("vote.chair.pose", icons.Presentation, func() { c.showResult(c.actions.PoseVote(r.VoteRef)) })
	case r.CanOpen && r.IsWrittenOpinion:
		return step("vote.ahead.send", icons.Send, func() { c.showResult(c.actions.OpenVote(r.VoteRef)) })
	case r.CanOpen:
		return step("vote.chair.open", icons.Play, func() { c.confirmOpen(r) })
	case r.CanClose && !r.IsWrittenOpinion:
		return step("vote.chair.close", icons.Check, func() { c.confirmClose(r) })
	case r.CanAnnounce && r.Result != nil:
		return step("vote.chair.announce", icons.Tv, func() { c.showResult(c.actions.AnnounceVote(r.VoteRef)) })
	}
	return nil
}

// confirmOpen opens the vote. It asks the chair first if the vote could not reach a decision.
func (c *Chair) confirmOpen(r votes.VoteRow) {
	open := func() { c.showResult(c.actions.OpenVote(r.VoteRef)) }
	if r.Shortfall.Empty() {
		open()
		return
	}
	c.confirm(openQuestion(r), open)
}

func (c *Chair) confirmClose(r votes.VoteRow) {
	c.confirm(closeQuestion(r), func() { c.showResult(c.actions.CloseVote(r.VoteRef)) })
}

// secondaryButtons returns the buttons for the other actions on a vote.
func (c *Chair) secondaryButtons(r votes.VoteRow) fyne.CanvasObject {
	var out []fyne.CanvasObject
	add := func(can bool, key string, kind widget.ButtonKind, icon icons.Name, do func()) {
		if can {
			out = append(out, widget.NewButton(i18n.T(key), kind, do).WithIcon(icon))
		}
	}
	add(r.CanRemind, "vote.chair.remind", widget.Outlined, icons.Bell, func() { c.showResult(c.actions.RemindVoters(r.VoteRef)) })
	add(r.CanClose && r.IsWrittenOpinion, "vote.ahead.close", widget.Outlined, icons.Check, func() { c.confirmClose(r) })
	add(r.CanExtend && r.IsWrittenOpinion, "vote.ahead.extend", widget.Outlined, icons.Clock, func() { c.extend(r) })
	add(r.CanExtend && !r.IsWrittenOpinion, "vote.chair.extend", widget.Outlined, icons.Clock, func() { c.extend(r) })
	add(r.CanEnter, "vote.figures.enter", widget.Outlined, icons.Pencil, func() { c.openTallyForm(r.VoteRef) })
	add(r.CanCorrect, "vote.figures.correct", widget.Outlined, icons.Pencil, func() { c.openTallyForm(r.VoteRef) })
	add(r.CanRepeat, "vote.chair.repeat", widget.Outlined, icons.RefreshCw, func() { c.repeat(r.VoteRef, false) })
	add(r.CanRepeat && r.Result != nil && r.Result.Repeatable, "vote.chair.repeat_openly", widget.Outlined, icons.Users, func() { c.repeat(r.VoteRef, true) })
	c.addDownloadButtons(r, add)
	add(r.CanCancel, "vote.chair.cancel", widget.Danger, icons.X, func() { c.openCancelForm(r) })
	return widget.Flow(10, out...)
}

// repeat prepares the vote again and replaces the old vote's page with the new one.
func (c *Chair) repeat(at agenda.VoteRef, asOpenVote bool) {
	again, err := c.actions.RepeatVote(at, asOpenVote)
	if err != nil {
		c.showResult(err)
		return
	}
	c.view = c.actions.List(c.meetingID)
	c.stack.Back()
	c.openVotePage(again)
	c.Refresh()
}

// openCancelForm asks for the required reason and cancels the vote.
func (c *Chair) openCancelForm(r votes.VoteRow) {
	field := input.NewTextArea(i18n.T("vote.chair.cancel_reason"), i18n.T("chair.reason_hint"), 3)
	typed := pane.NewDraft(c.draftStore, "reason/cancel/"+draftKey(r.VoteRef), field)
	leave := func() { c.stack.Back() }
	submit := func() {
		reason := strings.TrimSpace(field.Text())
		if reason == "" {
			field.SetError(i18n.T("chair.reason_needed"))
			return
		}
		if err := c.actions.CancelVote(r.VoteRef, reason); err != nil {
			field.SetError(i18n.ErrorMessage(err))
			return
		}
		typed.Discard()
		leave()
		c.showResult(nil)
	}
	field.OnSubmitted = func(string) { submit() }
	field.OnCancelled = leave
	buttons := widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.Outlined, func() { typed.Discard(); leave() }), widget.NewButton(i18n.T("vote.chair.cancel"), widget.Danger, submit))
	sheet := pane.FormLayout(i18n.T("vote.chair.cancel"), leave, buttons, widget.NewText(r.Question, widget.StyleLead), field)
	c.stack.Push(pane.Page{Object: sheet, Focus: field.Focusable()})
}
