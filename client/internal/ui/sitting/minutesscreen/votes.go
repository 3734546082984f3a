//go:build !no_desk

package minutesscreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// recordVote enters a count of hands: for a vote that was prepared and has not been held, or for a new one.
func (v *tab) recordVote() {
	var items []widget.MenuItem
	for _, e := range v.page.Entries {
		if e.Vote != nil && e.Vote.IsManual && e.Vote.State != meeting.Announced {
			count := func() { v.askForCount(e) }
			items = append(items, widget.MenuItem{Icon: icons.Vote, Label: display.TruncateForPreview(e.Vote.Question), Run: count})
		}
	}

	other := func() { v.askForCount(minutes.Entry{}) }
	if len(items) == 0 {
		other()
		return
	}
	v.showMenu(append(items, widget.MenuItem{Icon: icons.Plus, Label: i18n.T("proceedings.other_vote"), Run: other}))
}

// openVote offers what can be done with a vote of the page.
func (v *tab) openVote(id meeting.VoteID) {
	at := slices.IndexFunc(v.page.Entries, func(e minutes.Entry) bool { return e.Vote != nil && e.Vote.ID == id })
	if at < 0 {
		return
	}

	e := v.page.Entries[at]
	show := func() { v.Shell.OpenVote(agenda.VoteRef{Meeting: v.meetingID, Item: v.page.Item.ID, Vote: id}) }
	switch {
	case !e.Vote.IsManual || !v.page.CanWrite:
		show()
	case e.Vote.State != meeting.Announced:
		v.askForCount(e)
	default:
		items := []widget.MenuItem{
			{Icon: icons.Eye, Label: i18n.T("proceedings.show_result"), Run: show},
			{Icon: icons.Pencil, Label: i18n.T("vote.figures.correct"), Run: func() { v.askForCount(e) }},
		}
		if vote, _ := v.Minutes.State(v.meetingID).Contents[v.page.Item.ID].FindVote(id); vote.AcceptsDissenters() {
			name := func() { askForDissenters(v.Env, v.meetingID, v.page.Item.ID, id) }
			items = append(items, widget.MenuItem{Icon: icons.Users, Label: i18n.T("dissenters.title"), Run: name})
		}
		v.showMenu(items)
	}
}

// askForCount asks when a vote was held, and for the question if the entry is zero. The counts follow, because the time decides who was
// in the room.
func (v *tab) askForCount(e minutes.Entry) {
	if v.asksForOpening() {
		return
	}

	now := v.Minutes.Now(v.meetingID)
	p := meeting.Placement{At: e.At, IsTimeUnknown: e.IsTimeUnknown}
	if e.At.IsZero() {
		index := len(v.page.Entries)
		if turn, ok := v.turnAtCursor(); ok && !v.page.IsLive() {
			index = v.indexOf(turn.ID) + 1
		}
		p = v.page.PlacementAt(index, now)
	}

	count := votes.Count{VoteRef: agenda.VoteRef{Meeting: v.meetingID, Item: v.page.Item.ID}, Entered: v.Minutes.Entered(v.meetingID)}
	moment := newMomentFields(v.page.Sittings, v.Minutes.State(v.meetingID).SittingOfNote(count.Item, p.At), p)
	question := input.NewTextField(i18n.T("proceedings.question"), "")
	var first fyne.CanvasObject = question
	if e.Vote != nil {
		count.Vote = e.Vote.ID
		question.SetText(e.Vote.Question)
		first = widget.NewText(e.Vote.Question, widget.StyleBody)
	}

	objects := append([]fyne.CanvasObject{first}, moment.objects()...)
	count.Date.Sitting = moment.sitting
	unnamed := input.NewTextField(i18n.T("proceedings.unnamed_voters"), "")
	if n, isPossible := v.Votes.UnnamedVoters(count); isPossible {
		unnamed.SetText(formatHeadCount(n))
		objects = append(objects, unnamed)
	}

	next := func(text string) error {
		count.Question = text
		view, err := v.Votes.RecordedTally(count)
		if err == nil {
			v.Shell.Host.Lifecycle.RunOnMainThread(func() { v.openCountForm(count, view) }) // once the dialog has given the focus back
		}
		return err
	}

	v.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("proceedings.record_vote"),
		SubmitLabel: i18n.T("vote.figures.enter"),
		Objects:     objects,
		Submit: func() bool {
			p, valid := moment.read(v.Minutes.Now(v.meetingID))
			n, errorText := parseHeadCount(unnamed.Text())
			unnamed.SetError(errorText)
			valid = valid && errorText == ""

			count.Unnamed = n
			count.Date = meeting.VoteDated{Sitting: moment.sitting, At: p.At, IsTimeUnknown: p.IsTimeUnknown}
			if e.Vote == nil {
				return valid && submitField(v.Env, question, next)
			}
			return valid && submitField(v.Env, question, func(text string) error {
				err := next(text)
				v.Shell.ShowCommandResult(err) // the question's field is not shown
				return err
			})
		},
	})
}

func (v *tab) openCountForm(count votes.Count, view votes.ManualTallyView) {
	v.Minutes.SaveTexts(v.meetingID)
	consent := newConsentField(v.Env, v.meetingID)
	extra := widget.NewText(i18n.T("proceedings.count_help"), widget.StyleSecondary)

	host := voteview.TallyHost{
		Stack:    v.Shell.ScreenHost().Stack,
		IsPanel:  true,
		Drafts:   v.Drafts,
		DraftKey: "count/" + v.meetingID + "/" + string(count.Item) + "/" + cmp.Or(string(count.Vote), "new") + view.PlanDigest,
		Extra:    extra,
		OnSaved:  v.Shell.Refresh,
		Submit: func(tally poll.ManualTally, reason string) error {
			return v.Votes.RecordCount(count, view, tally, reason, consent.chair())
		},
	}
	if view.IsCorrection {
		host.Extra = consent.object()
	}

	voteview.OpenTallyForm(host, view)
}
