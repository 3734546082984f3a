package voteview

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/workday"
)

// deadlineChoicesInWorkingDays lists the deadlines offered for a written opinion, in working days from now. Each
// deadline is at the end of the working day.
var deadlineChoicesInWorkingDays = []int{1, 2, 3, 5, 7, 10}

// workdayEndHour is the hour at which a deadline expires.
const workdayEndHour = 17

// opinionDeadlineExtension is the time that one tap adds to the deadline of a written opinion.
const opinionDeadlineExtension = 24 * time.Hour

// deadlineOptions returns the deadlines to offer, including the one already set.
func deadlineOptions(calendar workday.Calendar, now, current time.Time) []time.Time {
	now = now.In(workday.VietnamTimeZone)
	end := time.Date(now.Year(), now.Month(), now.Day(), workdayEndHour, 0, 0, 0, workday.VietnamTimeZone)
	var out []time.Time
	for _, n := range deadlineChoicesInWorkingDays {
		out = append(out, calendar.AddWorkdays(end, n))
	}

	if !current.IsZero() && !slices.ContainsFunc(out, current.Equal) {
		out = append([]time.Time{current.In(workday.VietnamTimeZone)}, out...)
	}

	return out
}

// formatDeadline formats a deadline in Vietnam's time zone, in which it was computed.
func formatDeadline(t time.Time) string {
	t = t.In(workday.VietnamTimeZone)
	return datefmt.Time(t) + ", " + i18n.FormatDate(t)
}

// deadlineSection lets the secretary choose when the opinions are due.
func (v *voteForm) deadlineSection() fyne.CanvasObject {
	off := v.secretaryPanel.view.DaysOff
	all := deadlineOptions(off, v.secretaryPanel.view.Now, v.form.Deadline)
	if v.form.Deadline.IsZero() {
		v.form.Deadline = all[2]
	}

	labels := make([]string, len(all))
	for i, t := range all {
		labels[i] = formatDeadline(t)
	}

	choice := labelledChoice(i18n.T("vote.ahead.deadline"), labels, slices.IndexFunc(all, v.form.Deadline.Equal), func(i int) {
		v.form.Deadline = all[i]
		v.rebuild()
	})

	help := "vote.ahead.deadline_help"
	if !off.HasHolidaySchedule(all[len(all)-1]) {
		help = "vote.ahead.deadline_lunar"
	}

	return widget.Column(4, choice, widget.NewText(i18n.T(help), widget.StyleSecondary))
}

// buildOpinionRecipientList lists the people who are asked for a written opinion. They need not be present.
func buildOpinionRecipientList(list *nameList, vote votes.VoteRow) []fyne.CanvasObject {
	rows := make([]nameRow, len(vote.Electors))
	for i, e := range vote.Electors {
		rows[i] = nameRow{ID: string(e.ID), Name: e.Name, Cells: []table.Cell{{Text: e.Position}}, Objects: func() []fyne.CanvasObject {
			return []fyne.CanvasObject{widget.NewCard(widget.CardData{Title: e.Name, Subtitle: e.Position, Compact: true}, nil)}
		}}
	}

	return []fyne.CanvasObject{
		widget.NewText(i18n.T("vote.ahead.to", len(vote.Electors)), widget.StyleCardTitle),
		list.TableOrList(rows, positionColumn()),
	}
}

// buildOpinionDeadlineText shows the deadline of a written opinion. It returns nil for other votes or without a
// deadline.
func buildOpinionDeadlineText(isWrittenOpinion bool, deadline time.Time) []fyne.CanvasObject {
	if !isWrittenOpinion || deadline.IsZero() {
		return nil
	}
	return []fyne.CanvasObject{
		widget.NewText(i18n.T("vote.ahead.until", formatDeadline(deadline)), widget.StyleStrong.Colored(theme.AccentColor)),
	}
}

// Open shows a vote at the user's request: a written opinion to give or change, or a result.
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
	b.opinionFormSaved = false
	b.voterList = newNameList(8)

	if !v.MayVote {
		b.step = stepBallotSent
	}

	b.reminderCount = v.ReminderCount
	b.setView(v)
	b.Refresh()
}

// isSnoozed reports whether the user snoozed a written opinion after its last reminder. A snoozed opinion opens only
// from the agenda.
func (b *Ballot) isSnoozed(v votes.BallotView) bool {
	seen, ok := b.reminderCountsOfSnoozedOpinions[v.VoteRef]
	return v.IsWrittenOpinion && ok && v.ReminderCount <= seen
}

// snooze postpones a written opinion until the next reminder.
func (b *Ballot) snooze() {
	b.reminderCountsOfSnoozedOpinions[b.view.VoteRef] = b.view.ReminderCount
	b.keepDraftInMemory()
	stored, ok := b.drafts[b.view.VoteRef]
	b.dismiss()
	if ok {
		b.drafts[b.view.VoteRef] = stored
	}
}

// isRequiredRemarkMissing reports whether a required remark is missing: the reason for disagreeing, or the text of
// another opinion.
func (b *Ballot) isRequiredRemarkMissing() bool {
	v := b.view
	if !v.IsWrittenOpinion ||
		b.remarkField == nil ||
		len(b.selection) != 1 ||
		b.selection[0] >= len(v.Choices) ||
		!v.Choices[b.selection[0]].RequiresRemark {
		return false
	}

	return strings.TrimSpace(b.remarkField.Text()) == ""
}

func (b *Ballot) remarkLabel() string {
	v := b.view
	if !v.IsWrittenOpinion || len(b.selection) != 1 || b.selection[0] >= len(v.Choices) {
		return i18n.T("vote.remark")
	}
	if v.Choices[b.selection[0]].Side == poll.Against {
		return i18n.T("vote.ahead.reason")
	}
	return i18n.T("vote.remark_of")
}

// ballotsByPriority returns the votes that need the user's attention, with live votes before written opinions.
func (b *Ballot) ballotsByPriority() []votes.BallotView {
	all := slices.Clone(b.actions.ActiveBallots())
	slices.SortStableFunc(all, func(x, y votes.BallotView) int {
		switch {
		case opensAsBanner(x) == opensAsBanner(y):
			return 0
		case opensAsBanner(y):
			return -1
		}
		return 1
	})

	return all
}

// shouldShowOtherVote reports whether a live vote or a newer result should replace the result, receipt or minimised
// opinion request that is shown.
func (b *Ballot) shouldShowOtherVote() bool {
	over := b.view.State == meeting.Announced || b.view.State.IsVoid()
	if over && b.minimized && b.updates.hasUnseenUpdate() && b.updates.voteWithUnseenUpdate != b.view.VoteRef {
		return true // there is a newer result
	}

	isReceipt := b.step == stepBallotSent && !b.isUnsent()
	if mayWait := b.minimized && (opensAsBanner(b.view) || !b.view.MayVote); !over && !mayWait && !isReceipt {
		return false
	}

	return slices.ContainsFunc(b.actions.ActiveBallots(), func(v votes.BallotView) bool {
		return v.MayVote && !opensAsBanner(v) && v.VoteRef != b.view.VoteRef
	})
}
