// Package voteview is the voting UI. Ballot is the delegate's overlay, ChairPanel and SecretaryPanel are for running and
// preparing votes, and ProjectorView shows the question and the result on the projector.
package voteview

import (
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/ballotsheet"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// ballotStep is the user's progress in casting a ballot.
type ballotStep int

const (
	stepChoosing ballotStep = iota
	stepConfirming
	stepBallotSent // sent; its delivery status is shown
)

// Ballot is the overlay shown above all screens while the user is asked to vote. It preserves the user's input: other
// votes wait, and the screen below keeps its position. All methods must be called on the main goroutine.
type Ballot struct {
	actions *votes.Service
	// onViewDocument opens the document that the vote is about, after the ballot has been minimised.
	onViewDocument func(ballot votes.BallotView)

	overlay   *overlay
	view      votes.BallotView
	isShown   bool // a vote is shown
	minimized bool // shown only as a banner at the bottom
	step      ballotStep
	selection []int
	seen      *ballotsheet.Seen // the entries of the shown vote that were in view
	// remarkField is reused across rebuilds, so that it keeps its text.
	remarkField *input.TextField
	lastErr     error // error of the last attempt
	// statesOfDismissedVotes maps each vote that the user dismissed to its state when dismissed.
	statesOfDismissedVotes map[agenda.VoteRef]meeting.VoteState
	updates                voteOutcomeTracker
	drafts                 ballotDrafts
	reminderCount          int
	voterList              *nameList // voters in the shown result

	lastDrawnModel any
	timeLeftChip   *widget.Chip
	turnoutText    *widget.Text
	choiceButtons  []*widget.BallotButton
	continueButton *widget.Button
	countLabel     *widget.Text
}

// NewBallot creates the overlay for a window. It stays empty until Refresh finds a vote. onViewDocument opens the page that a vote is
// about.
func NewBallot(env shell.Env, onViewDocument func(votes.BallotView)) *Ballot {
	b := &Ballot{
		actions:                env.Votes,
		onViewDocument:         onViewDocument,
		statesOfDismissedVotes: map[agenda.VoteRef]meeting.VoteState{},
		drafts:                 ballotDrafts{},
		voterList:              newNameList(8),
	}

	b.overlay = newOverlay(env.Shell.Window.Canvas(), b.back)
	return b
}

// Object returns the holder of the minimised ballot. Add it once, above all screens.
func (b *Ballot) Object() fyne.CanvasObject { return b.overlay }

// IsModal reports whether a ballot covers the screens and receives the keyboard input.
func (b *Ballot) IsModal() bool { return b.isShown && !b.minimized }

// IsShown implements shell.BallotOverlay.
func (b *Ballot) IsShown() bool { return b.isShown }

// PlaceBanner implements shell.BallotOverlay.
func (b *Ballot) PlaceBanner(screen fyne.CanvasObject, onChanged func()) {
	b.overlay.screen = screen
	b.overlay.onChanged = onChanged
	b.overlay.placeBanner(b.overlay.Size())
}

// back handles the Escape key: it returns from confirming to choosing, or else minimises or dismisses the ballot.
func (b *Ballot) back() {
	switch {
	case b.step == stepConfirming:
		b.step = stepChoosing
		b.lastErr = nil
		if b.view.Mode == poll.Secret && b.isSingleChoice() {
			b.selection = nil // a list would mark it
		}
		b.Refresh()
	case b.canStillVote():
		b.minimize()
	default:
		b.dismiss()
	}
}

// Close hides the ballot and clears its state, for example when the user leaves the room.
func (b *Ballot) Close() {
	b.isShown = false
	b.lastDrawnModel = nil
	b.statesOfDismissedVotes = map[agenda.VoteRef]meeting.VoteState{}
	b.updates = voteOutcomeTracker{}
	b.drafts = ballotDrafts{}
	b.overlay.showBanner(nil)
}

// canStillVote reports whether the user can still vote in the shown vote.
func (b *Ballot) canStillVote() bool { return b.view.MayVote }

func (b *Ballot) minimize() {
	b.minimized = true
	b.Refresh()
}

// isUnsent reports whether the user's ballot for a vote in the room has not reached the server.
func (b *Ballot) isUnsent() bool {
	s := b.view.BallotState
	isPending := s == votes.BallotSending || s == votes.BallotWaitingForConnection
	return b.isVoteOpen() && !b.view.IsInAdvance && isPending
}

// dismiss hides the vote until the vote's state changes. The notice of an unsent ballot stays as a banner.
func (b *Ballot) dismiss() {
	if b.isUnsent() {
		b.minimize()
		return
	}

	b.statesOfDismissedVotes[b.view.VoteRef] = b.view.State
	b.updates.markSeen(b.view.VoteRef)
	delete(b.drafts, b.view.VoteRef)
	b.isShown = false
	b.step = stepChoosing
	b.selection = nil
	b.remarkField = nil
	b.lastErr = nil
	b.minimized = false
	b.Refresh()
}

// Refresh shows the current state. It rebuilds the page only if something changed.
func (b *Ballot) Refresh() {
	if b.isShown {
		v, ok := b.actions.Ballot(b.view.VoteRef)
		if ok && isResultOutdated(b.view, v) {
			b.dismiss()
			return
		}
		b.isShown = ok
		if ok {
			b.setView(v)
		}
	}

	b.updates.update(b.actions)
	if b.isShown && b.shouldShowOtherVote() {
		b.keepDraftInMemory()
		b.updates.markSeen(b.view.VoteRef)
		b.isShown = false
		b.minimized = false
	}

	if b.isShown && b.minimized && waitsForEndOfSitting(b.view) {
		b.keepDraftInMemory()
		b.isShown = false
	}

	if !b.isShown {
		b.showNextVote()
	}

	if !b.isShown {
		b.lastDrawnModel = nil
		b.overlay.showBanner(nil)
		return
	}

	if v := b.view; b.minimized && v.UserRunsSitting && v.State == meeting.Announced && v.Item.IsCurrent && v.Mode != poll.Secret {
		b.dismiss() // the console shows the result, but not the check of a secret vote's ballot list
		return
	}

	if m := b.model(); !reflect.DeepEqual(m, b.lastDrawnModel) {
		b.lastDrawnModel = m
		b.timeLeftChip = nil
		b.turnoutText = nil
		b.choiceButtons = nil
		b.continueButton = nil
		b.countLabel = nil
		b.draw()
	}

	b.updateCounters()
}

// Open shows a vote at the user's request: an open vote in advance, or a result.
func (b *Ballot) Open(vote agenda.VoteRef) {
	v, ok := b.actions.Ballot(vote)
	if !ok {
		return
	}
	if b.IsModal() && b.canStillVote() && b.view.VoteRef != vote {
		return // do not replace a ballot that is being filled in
	}
	if b.isShown {
		b.keepDraftInMemory()
	}

	b.isShown = true
	b.minimized = false
	b.lastErr = nil
	b.resumeDraft(v)
	b.voterList = newNameList(8)

	if !v.MayVote {
		b.step = stepBallotSent
	}

	b.reminderCount = v.ReminderCount
	b.setView(v)
	b.Refresh()
}

// ballotsByPriority returns the votes that need the user's attention, with those of the user's sitting first.
func (b *Ballot) ballotsByPriority() []votes.BallotView {
	all := slices.Clone(b.actions.ActiveBallots())
	slices.SortStableFunc(all, func(x, y votes.BallotView) int {
		switch {
		case x.UserInOtherSitting == y.UserInOtherSitting:
			return 0
		case y.UserInOtherSitting:
			return -1
		}
		return 1
	})

	return all
}

// shouldShowOtherVote reports whether a live vote or a newer result should replace the result, receipt or vote in
// advance that is shown.
func (b *Ballot) shouldShowOtherVote() bool {
	over := b.view.State == meeting.Announced || b.view.State.IsVoid()
	if over && b.minimized && b.updates.hasUnseenUpdate() && b.updates.voteWithUnseenUpdate != b.view.VoteRef {
		return true // there is a newer result
	}

	isReceipt := b.step == stepBallotSent && !b.isUnsent()
	mayWait := b.view.IsInAdvance || (b.minimized && (b.view.UserInOtherSitting || !b.view.MayVote))
	if !over && !mayWait && !isReceipt {
		return false
	}

	return slices.ContainsFunc(b.actions.ActiveBallots(), func(v votes.BallotView) bool {
		return v.MayVote && !v.UserInOtherSitting && v.VoteRef != b.view.VoteRef
	})
}

// isResultOutdated reports whether the sitting has just left the item of a result that was already shown, or has
// gone on to the item's next vote. A result whose ballot list is wrong is never outdated.
func isResultOutdated(shown, latest votes.BallotView) bool {
	hasLeftItem := shown.Item.IsCurrent && !latest.Item.IsCurrent
	hasNewVote := !shown.HasLaterVote && latest.HasLaterVote
	hasMovedOn := hasLeftItem || hasNewVote
	return shown.State == meeting.Announced && latest.State == meeting.Announced && hasMovedOn && !hasWrongBallotList(latest)
}

func hasWrongBallotList(v votes.BallotView) bool {
	return v.BallotListCheck == votes.BallotMissingFromList || v.BallotListCheck == votes.BallotListInvalid
}

// waitsForEndOfSitting reports whether a vote stays hidden because the user attends another meeting. A live vote cannot
// wait, so it still appears as a banner.
func waitsForEndOfSitting(v votes.BallotView) bool {
	return v.UserInOtherSitting && !v.MayVote
}

// showNextVote shows the first vote that needs the user's ballot or has an update for them.
func (b *Ballot) showNextVote() {
	for _, v := range b.ballotsByPriority() {
		if v.IsManual {
			b.updates.track(v)
			continue
		}

		if state, over := b.statesOfDismissedVotes[v.VoteRef]; over && state == v.State && !v.MayVote {
			continue
		}
		if waitsForEndOfSitting(v) {
			continue
		}

		b.isShown = true
		b.minimized = v.UserInOtherSitting
		b.reminderCount = v.ReminderCount
		b.resumeDraft(v)
		b.setView(v)

		return
	}

	if v, ok := b.actions.Ballot(b.updates.voteWithUnseenUpdate); ok && b.updates.hasUnseenUpdate() && !v.UserInOtherSitting {
		b.isShown = true
		b.step = stepBallotSent
		b.minimized = true // show the result as a banner, so that it does not interrupt
		b.seen = ballotsheet.NewSeen(len(v.Choices))
		b.setView(v)
	}
}

// setView applies the latest view of the vote.
func (b *Ballot) setView(v votes.BallotView) {
	before := b.view
	b.view = v
	b.updates.track(v)

	if v.BallotState != votes.BallotNone && b.step != stepBallotSent && before.BallotState != v.BallotState {
		b.step = stepBallotSent
	}

	if v.UserRunsSitting && !v.IsInAdvance && before.VoteRef == v.VoteRef && v.BallotState == votes.BallotCounted &&
		before.BallotState != v.BallotState {
		b.minimized = true // the receipt must not cover the console
	}

	if v.MayVote && !before.MayVote && before.VoteRef == v.VoteRef && b.step == stepBallotSent {
		b.step = stepChoosing // the ballot was refused while the user did not hold the seat
	}

	if v.ReminderCount > b.reminderCount && v.MayVote {
		b.reminderCount = v.ReminderCount
		b.minimized = b.minimized && v.UserInOtherSitting
	}

	b.reminderCount = v.ReminderCount
}

// ballotModel is everything that the ballot shows, except the time and turnout, which are updated in place.
type ballotModel struct {
	view      votes.BallotView
	step      ballotStep
	errorCode string
	minimized bool
	// The ballot is not on a Stack, so it follows the display itself. A banner has one of four layouts, by the width of the window.
	settings pane.DisplaySettings
	isNarrow [3]bool
}

func (b *Ballot) model() ballotModel {
	v := b.view
	v.ClosesAt = time.Time{}
	v.VotedCount = 0
	v.VoterCount = 0

	v.Status = agenda.Status{ConnState: v.Status.ConnState}
	if v.Status.ConnState != session.ConnOffline || b.step == stepConfirming { // a new send button would ignore a tap
		v.Status.ConnState = session.ConnLive
	}

	m := ballotModel{
		view:      v,
		step:      b.step,
		errorCode: device.ErrorCode(b.lastErr),
		minimized: b.minimized,
		settings:  pane.CurrentDisplaySettings(),
	}
	if b.minimized { // a page adapts to the window by itself
		m.isNarrow = [3]bool{b.isNarrowerThan(240), b.isNarrowerThan(420), b.isNarrowerThan(600)}
	}

	return m
}

// updateCounters updates the remaining time and the turnout.
func (b *Ballot) updateCounters() {
	if b.timeLeftChip != nil {
		followTimeLeft(b.timeLeftChip, b.view.ClosesAt)
	}
	if b.turnoutText != nil {
		b.turnoutText.SetText(i18n.T("vote.turnout", b.view.VotedCount, b.view.VoterCount))
	}
}

// selectAndAskToConfirm records the selection, and asks the user to confirm it if every entry has been in view.
func (b *Ballot) selectAndAskToConfirm(selection []int) {
	b.selection = selection
	if b.seen.Missing() > 0 {
		b.showSelection()
		return
	}

	b.step = stepConfirming
	b.lastErr = nil
	b.Refresh()
}

// castBallot validates the remark and sends the confirmed ballot.
func (b *Ballot) castBallot() {
	ballot := poll.Ballot{Marks: b.selection}
	if ballot.Marks == nil {
		ballot.Marks = []int{}
	}
	if b.remarkField != nil && b.acceptsRemark() {
		ballot.Remark = strings.TrimSpace(b.remarkField.Text())
	}

	if length := utf8.RuneCountInString(ballot.Remark); length > poll.MaxRemarkLen {
		b.remarkField.SetError(i18n.T("vote.remark_long", poll.MaxRemarkLen, length))
		b.overlay.cover.sheet.Reveal(b.remarkField)
		return
	}

	b.lastErr = b.actions.CastBallot(b.view.VoteRef, ballot)
	if b.lastErr == nil {
		b.step = stepBallotSent
		delete(b.drafts, b.view.VoteRef)
	}

	b.Refresh()
}

// changeBallot shows the choices again, so that the user can change a ballot.
func (b *Ballot) changeBallot() {
	b.step = stepChoosing
	b.selection = nil
	b.remarkField = nil
	if own := b.view.OwnBallot; own != nil && own.Remark != "" {
		b.createRemarkField(own.Remark)
	}
	b.Refresh()
}

// viewDocument minimises the ballot and opens the page that the vote is about.
func (b *Ballot) viewDocument() {
	b.minimize()
	b.onViewDocument(b.view)
}
