package chairscreen

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// stepButton is a button whose step changes as the meeting proceeds. After each change it ignores taps for a moment,
// because they were meant for the previous step.
type stepButton struct {
	button *widget.Button
	step   chair.Step
}

func newStepButton(s *Screen, kind widget.ButtonKind) *stepButton {
	b := &stepButton{}
	b.button = widget.NewButton("", kind, s.closingSheet(func() { s.runStep(b.step) })).WithDoubleTapGuard()
	return b
}

func (b *stepButton) set(step chair.Step, label string) {
	if !step.Is(b.step) {
		b.button.SetLabel("") // starts the guard even if both steps have the same label
	}
	b.step = step
	b.button.SetLabel(label)
	b.button.SetEnabled(step.Enabled)
}

// runStep performs a step, after a confirmation if it needs one.
func (s *Screen) runStep(st chair.Step) {
	do := func() { s.shell.ShowCommandResult(s.services.Chair.PerformStep(s.meetingID, st)) }
	switch voteQuestion, asksAboutVote := s.votes.StepConfirmation(st.Vote); {
	case st.Kind == chair.StepCallSpeaker:
		s.shell.ShowCommandResult(s.services.Speakers.GiveFloor(s.meetingID, st.Person, false))
	case st.Kind == chair.StepEndSpeech:
		s.shell.ShowCommandResult(s.services.Speakers.EndSpeech(s.meetingID, st.Person))
	case st.Kind == chair.StepReviewConclusion:
		s.links.OpenConclusion(s.meetingID, st.Item)
	case st.Kind == chair.StepOpenSitting && !s.view.OpeningQuorum.IsMet():
		s.shell.Confirm(noQuorumConfirmation(s.view.OpeningQuorum), do)
	case asksAboutVote:
		s.shell.Confirm(voteQuestion, do)
	case st.Kind == chair.StepNextItem || st.Kind == chair.StepEndLastItem:
		s.confirmLeavingItem(nextStepButtonLabel(st), do)
	case st.NeedsConfirmation:
		s.shell.Confirm(stepConfirmation(st, s.view.Items), do)
	default:
		do()
	}
}

// noQuorumConfirmation returns the question shown before a sitting is opened without a quorum. Opening is still
// allowed, because members may be present whose attendance is not recorded yet.
func noQuorumConfirmation(q rollcall.Quorum) widget.Confirmation {
	rule := i18n.T("attendance.no_rule")
	if q.RuleCitation != "" {
		rule = i18n.T("attendance.rule", q.RuleCitation)
	}
	return widget.Confirmation{Title: i18n.T("attendance.few", q.Present, q.Members), HelpText: i18n.T("attendance.needed", q.Needed) + ". " + rule + ".",
		YesLabel: i18n.T("attendance.open_anyway"), NoLabel: i18n.T("attendance.wait")}
}

func stepConfirmation(step chair.Step, items []agenda.ItemRow) widget.Confirmation {
	q := widget.Confirmation{Title: nextStepButtonLabel(step) + "?", YesLabel: nextStepButtonLabel(step), NoLabel: i18n.T("common.cancel")}
	switch step.Kind {
	case chair.StepCloseMeeting:
		return closeMeetingConfirmation(items)
	case chair.StepPublishMeeting:
		q.Title = i18n.T("desk.publish_ask")
	}
	return q
}

// nextStepButtonLabel returns the label of the primary button for a step. It does not include the item title.
func nextStepButtonLabel(step chair.Step) string {
	if step.Kind == "" {
		return ""
	}
	if step.AwaitingServerAnswer {
		return i18n.T("chair.under_way")
	}
	args := make([]any, len(step.LabelArgs))
	for i, a := range step.LabelArgs {
		args[i] = a
	}
	return i18n.T(step.LabelTranslationKey, args...)
}
