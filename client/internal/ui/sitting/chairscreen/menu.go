package chairscreen

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// openMoreActions shows the menu of the rarely used actions.
func (s *Screen) openMoreActions() {
	v := s.view
	var items []widget.MenuItem
	add := func(isOffered bool, icon icons.Name, label string, run func()) {
		if isOffered {
			items = append(items, widget.MenuItem{Icon: icon, Label: label, Run: s.closingSheet(run)})
		}
	}

	add(v.Alternative.Enabled && s.Shell.IsCompact(), icons.ChevronRight, nextStepButtonLabel(v.Alternative), func() {
		s.runStep(v.Alternative)
	})
	add(v.ItemToReturnTo.ID != "", icons.Undo2, i18n.T("chair.undo"), s.returnToItem)
	add(v.CanUndoSittingOpening, icons.Undo2, i18n.T("chair.undo"), s.undoOpening)
	_, label, action := s.chairRole()
	add(action != nil, icons.UserCheck, label, action)
	add(v.CanStartBreak, icons.Pause, i18n.T("chair.pause"), s.pickBreakLength)
	add(v.CanExtendBreak, icons.Clock, i18n.T("chair.prolong"), s.pickBreakLength)
	add(len(s.presenterCandidates()) > 0, icons.Presentation, i18n.T("presenter.give"), s.pickPresenter)
	add(v.CanSetProjectorMode, icons.Tv, i18n.T("chair.wall_choose"), s.pickProjectorMode)
	add(s.votes.VoteCount() > 0, icons.Vote, i18n.T("vote.chair.all", s.votes.VoteCount()), s.votes.OpenAllVotes)
	add(len(v.Guests.Rows) > 0, icons.LogIn, i18n.T("guests.title", v.Guests.ItemNumber), s.openGuests)
	add(s.currentConclusion().Revision > 0, icons.FileText, i18n.T("conclusion.title"), func() {
		s.Shell.Go(route.Conclusion{Meeting: s.meetingID, Item: v.CurrentItem})
	})
	add(v.CanHandOverChair, icons.UserCheck, i18n.T("chair.hand_over"), s.pickNewChair)
	add(canChooseActingSecretaries(v), icons.Users, i18n.T("chair.secretaries"), s.openActingSecretaries)
	add(v.CanEndSitting, icons.Clock, i18n.T("chair.end_sitting"), s.confirmEndSitting)
	add(v.CanCloseMeeting, icons.Square, i18n.T("chair.close_meeting"), s.confirmCloseMeeting)
	add(s.Shell.IsTinyWidth(), icons.Users, i18n.T("attendance.title"), func() { s.Shell.Go(route.Attendance{Meeting: s.meetingID}) })
	add(len(items) == 0 || s.Shell.IsTinyWidth(), icons.List, i18n.T("agenda.title"), s.openAgenda)
	widget.ShowMenu(s.Shell.Window.Canvas(), items...)
}

// chairRole says who runs the sitting, with the action that changes it. All are zero if the user simply presides.
func (s *Screen) chairRole() (text, label string, action func()) {
	stop := func(who meeting.PersonID) func() {
		return func() { s.Shell.ShowCommandResult(s.submit(meeting.AllowActing{Person: who})) }
	}
	v := s.view
	by := s.view.SecretaryActingWithoutConsent
	switch {
	case v.UserActsForChairWithoutConsent:
		return i18n.T("chair.covers", v.RepresentedChairName), i18n.T("chair.stop_acting"), stop(v.Me.Person)
	case v.RepresentedChairName != "":
		return i18n.T("chair.acting_for", v.RepresentedChairName), i18n.T("chair.stop_acting"), stop(v.Me.Person)
	case by.ID != "":
		return i18n.T("chair.covered_by", by.Name), i18n.T("chair.stop_cover"), stop(by.ID)
	case v.CanTakeChair:
		return i18n.T("meetings.chair", v.PresidingName), i18n.T("alone.preside"),
			func() { s.Shell.ShowCommandResult(s.Chair.HandOverChair(s.meetingID, v.Me.Person)) }
	}

	return "", "", nil
}
