package voteview

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// maxListedDisconnectedVoters limits how many voters without a device are named in the list. The vote's own page shows
// all.
const maxListedDisconnectedVoters = 6

// OpenAllVotes opens the list of all votes of the meeting on top of the console.
func (c *ChairPanel) OpenAllVotes() {
	var model struct {
		rows      []votes.VoteRow
		errorCode string
	}

	timeLeft := newTimeLeftChip()
	load := func() (any, bool) {
		model.rows = c.actions.ListVotes(c.meetingID).Votes
		model.errorCode = device.ErrorCode(c.lastErr)
		for _, r := range model.rows {
			if canStartVote(r) || r.State == meeting.AcceptingBallots {
				c.actions.RefreshVoteStatus(r.VoteRef)
			}
			followTimeLeft(timeLeft, r.ClosesAt)
		}
		return model, true
	}

	c.lastErr = nil
	c.successMessageTranslationKey = ""
	c.cachedVoteListButtons = map[voteListButtonCacheKey]*widget.Button{}
	c.stack.Push(&pane.Page{
		IsPanel: theme.HasMouseDensity(),
		Load:    load,
		Build:   func() fyne.CanvasObject { return c.buildVoteList(model.rows, timeLeft) },
	})
}

// canStartVote reports whether this user can now show the question of a live vote or open the vote.
func canStartVote(vote votes.VoteRow) bool {
	return vote.CanShowQuestion || vote.CanOpen || isTallyNext(vote)
}

// buildVoteList shows the votes in agenda order, grouped by item.
func (c *ChairPanel) buildVoteList(rows []votes.VoteRow, timeLeft *widget.Chip) fyne.CanvasObject {
	var objects []fyne.CanvasObject
	item := meeting.ItemID("")
	for _, r := range rows {
		if r.Item != item {
			item = r.Item
			objects = append(objects, itemHeader(r, r.Item == c.view.CurrentItem))
		}
		objects = append(objects, c.buildVoteListRow(r, timeLeft))
	}

	if len(rows) == 0 {
		objects = append(objects, widget.NewText(i18n.T("vote.desk.none"), widget.StyleSecondary))
	}

	return pane.FormLayout(
		i18n.T("vote.chair.all", len(rows)),
		func() { c.stack.Back() },
		pane.FooterWithNotices(nil, c.statusBanners()...),
		objects...,
	)
}

// itemHeader returns the heading of an item's votes and marks the current item.
func itemHeader(vote votes.VoteRow, isCurrent bool) fyne.CanvasObject {
	head := []fyne.CanvasObject{widget.NewText(i18n.T("agenda.item", vote.ItemNumber), widget.StyleStrong.Colored(theme.AccentColor))}
	if isCurrent {
		head = append(head, widget.NewChip(i18n.T("agenda.running"), widget.ChipPositive))
	}

	return widget.WithPadding(0, 6, widget.Column(
		2,
		widget.NewWrappingRow(8, head...),
		widget.NewText(vote.ItemTitle, widget.StyleSecondary),
	))
}

// buildVoteListRow builds one entry of the list. A vote that can be started also names the voters without a device and
// has buttons to start it.
func (c *ChairPanel) buildVoteListRow(vote votes.VoteRow, timeLeft *widget.Chip) fyne.CanvasObject {
	card := voteCard(vote, timeLeft, func() { c.OpenVotePage(vote.VoteRef) })
	if !canStartVote(vote) {
		return card
	}

	objects := []fyne.CanvasObject{card}
	if away := disconnectedVotersText(vote); away != "" {
		objects = append(objects, widget.NewText(away, widget.StyleSecondary.Colored(theme.NoticeColor)))
	}

	var buttons []fyne.CanvasObject
	add := func(key string, kind widget.ButtonKind, icon icons.Name, do func()) {
		b := c.cachedVoteListButton(voteListButtonCacheKey{vote: vote.VoteRef, labelTranslationKey: key, kind: kind}, icon, do)
		b.SetEnabled(!vote.HasPendingCommand)
		buttons = append(buttons, b)
	}
	if vote.CanShowQuestion {
		add("vote.chair.pose", widget.ButtonTinted, icons.Presentation, func() { c.poseVote(vote) })
	}
	if isTallyNext(vote) {
		add("vote.figures.enter", widget.ButtonFilled, icons.Pencil, func() { c.OpenTallyForm(vote.VoteRef) })
	}

	if vote.CanOpen {
		kind := widget.ButtonTinted
		if vote.State == meeting.QuestionDisplayed {
			kind = widget.ButtonFilled // the question is already posed, so this is the next step
		}
		add("vote.chair.open", kind, icons.Play, func() { c.confirmOpenVote(vote) })
	}

	return widget.Column(8, append(objects, widget.DialogButtons(buttons...))...)
}

// voteListButtonCacheKey identifies a button of the list by its vote, action and style.
type voteListButtonCacheKey struct {
	vote                agenda.VoteRef
	labelTranslationKey string
	kind                widget.ButtonKind
}

// cachedVoteListButton returns a button with double-tap protection. The button is reused whenever the list is rebuilt.
func (c *ChairPanel) cachedVoteListButton(key voteListButtonCacheKey, icon icons.Name, action func()) *widget.Button {
	b, ok := c.cachedVoteListButtons[key]
	if !ok {
		b = widget.NewButton("", key.kind, nil).WithIcon(icon).WithDoubleTapGuard()
		c.cachedVoteListButtons[key] = b
	}
	b.OnTapped = action
	b.SetLabel(i18n.T(key.labelTranslationKey))
	return b
}

// disconnectedVotersText names the voters without a connected device. It returns "" if there are none or that is
// unknown.
func disconnectedVotersText(vote votes.VoteRow) string {
	var names []string
	for _, e := range vote.Electors {
		if e.ConnectionKnown && !e.Connected {
			names = append(names, disconnectedName(e))
		}
	}

	switch n := len(names); {
	case n == 0:
		return ""
	case n > maxListedDisconnectedVoters:
		return i18n.T("vote.chair.away_more", strings.Join(names[:maxListedDisconnectedVoters], ", "), n-maxListedDisconnectedVoters)
	}

	return i18n.T("vote.chair.away", strings.Join(names, ", "))
}

// didNotPass reports whether the result is known and is not an approval.
func didNotPass(vote votes.VoteRow) bool {
	return vote.Result != nil && vote.Result.Verdict.IsNotAdopted()
}

// voteCard returns the list card of a vote with its status.
func voteCard(vote votes.VoteRow, timeLeft *widget.Chip, open func()) *widget.Card {
	return widget.NewCard(widget.CardData{
		Badge:       widget.Badge{Icon: icons.Vote, ShowsCheckMark: vote.State == meeting.Announced && !didNotPass(vote)},
		Title:       vote.Question,
		Subtitle:    voteSummary(vote),
		Chips:       cardChips(vote, timeLeft),
		ChipsBelow:  theme.HasMouseDensity(),
		Selected:    vote.State == meeting.AcceptingBallots || vote.State == meeting.Tallied,
		ShowChevron: true,
	}, open)
}
