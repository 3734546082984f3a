package chair

import (
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
	"phonghop/shared/protocol"
)

func consoleView(v session.View, meetingID string, deviceTime time.Time) ConsoleView {
	c := newMeetingContext(v, meetingID, deviceTime)
	out := ConsoleView{MeetingView: agenda.NewMeetingView(v, meetingID, deviceTime)}
	if !out.Exists {
		return out
	}
	s := c.State
	c.fillActingSecretary(&out)
	out.NextStep, out.Quorum, out.Guests = c.nextStep(), rollcall.ListedQuorumOf(c.MeetingContext), rollcall.BuildGuestsView(c.MeetingContext)
	if out.NextStep.Kind == StepOpenSitting {
		out.OpeningQuorum = rollcall.QuorumOf(c.MeetingContext)
	}
	out.Followers = v.Followers[protocol.ItemStream(meetingID, string(s.Current))]
	for _, who := range s.Contents[s.Current].PresenterRequests {
		p := s.People[who]
		out.PresenterRequests = append(out.PresenterRequests, PresenterRequest{Person: who, Name: c.PersonName(who), Position: p.Position})
	}
	for _, p := range agenda.ParticipantsByPrecedence(s) {
		if p.HasRole(meeting.Chair) && p.Person != s.Presiding {
			out.Chairs = append(out.Chairs, agenda.PersonRowOf(p))
		}
		if p.HasRole(meeting.Secretary) {
			out.Secretaries = append(out.Secretaries, agenda.PersonRowOf(p))
		}
		if s.Current != "" && c.WouldChange(meeting.GivePresenter{Item: s.Current, To: p.Person}) {
			out.Presenters = append(out.Presenters, agenda.PersonRowOf(p))
		}
	}
	if s.Current != "" {
		agenda.MoveReporterFirst(out.Presenters, s.ItemDetails(s.Current).Reporter)
		out.HiddenFromProjector = c.isHiddenFromProjector(s.Current)
	}
	out.ActingSecretaries = s.ActingSecretaries
	out.CanTakeChair = s.People[c.Me].HasRole(meeting.Chair) && !s.MayChair(c.Me) && c.WouldChange(meeting.PassChair{To: c.Me})
	out.CanStartBreak = c.WouldChange(meeting.PauseSitting{})
	out.CanExtendBreak = s.Phase == meeting.Paused && c.WouldAccept(meeting.PauseSitting{})
	out.CanEndBreak = c.WouldChange(meeting.ResumeSitting{})
	out.CanEndSitting = c.WouldChange(meeting.EndSitting{})
	out.CanUndoSittingOpening = c.WouldChange(meeting.EndSitting{Undo: true})
	out.CanCloseMeeting = c.WouldChange(meeting.Close{})
	out.ProjectorMode, out.CanSetProjectorMode, out.HasSeats = s.ProjectorView, c.WouldAccept(meeting.SetProjectorView{}), s.Seating.Shape != seating.None
	_, number := s.Contents[s.Current].Conclusion()
	out.CanApproveConclusion = c.WouldChange(meeting.ApproveConclusion{Item: s.Current, Number: number})
	out.CanReturnAllToPresenter = s.Current != "" && c.WouldChange(meeting.RecallFollowers{Item: s.Current})
	out.ReadingAheadForbidden = s.Current != "" && s.Contents[s.Current].FollowersHeld
	out.CanForbidReadingAhead = s.Current != "" && c.WouldChange(meeting.HoldFollowers{Item: s.Current, On: !out.ReadingAheadForbidden})
	out.CanHandOverChair = slices.ContainsFunc(out.Chairs, func(p device.PersonRow) bool { return c.WouldChange(meeting.PassChair{To: p.ID}) })
	out.TotalPlannedTime, out.TotalUsedTime = sumAgendaDurations(out.Items)
	return out
}

// sumAgendaDurations returns the planned and used time of an agenda.
func sumAgendaDurations(items []agenda.ItemRow) (planned, used time.Duration) {
	for _, i := range items {
		if i.State != meeting.Postponed && i.State != meeting.Withdrawn {
			planned += i.PlannedTime
		}
		used += i.UsedTime
	}
	return planned, used
}

// isHiddenFromProjector reports whether an item is restricted and no projector is in its audience.
func (c meetingContext) isHiddenFromProjector(item meeting.ItemID) bool {
	if !c.State.Items[item].Restricted {
		return false
	}
	for _, p := range c.State.People {
		if p.HasRole(meeting.Projector) && c.State.MaySeeItem(p.Person, item) {
			return false
		}
	}
	return true
}

// nextStep returns the chair's next step (open the sitting, start an item, go to the next, end the last, close) and
// whether it is enabled.
func (c meetingContext) nextStep() Step {
	st := c.nextStepForPhase()
	if st.command != nil {
		st.Enabled = !st.Pending && c.WouldAccept(st.command)
	}
	return st
}

func (c meetingContext) nextStepForPhase() Step {
	s := c.State
	switch s.Phase {
	case meeting.Draft:
		return Step{Kind: StepPublishMeeting, LabelKey: "desk.publish", NeedsConfirmation: true, command: meeting.Publish{}}
	case meeting.Published:
		return Step{Kind: StepOpenSitting, LabelKey: "chair.open_meeting", command: meeting.OpenSitting{}}
	case meeting.Adjourned:
		if c.itemAfter("") == "" && len(s.Agenda) > 0 {
			return Step{Kind: StepCloseMeeting, LabelKey: "chair.close_meeting", NeedsConfirmation: true, command: meeting.Close{}}
		}
		return Step{Kind: StepOpenSitting, LabelKey: "chair.open_meeting", command: meeting.OpenSitting{}}
	case meeting.Paused:
		return Step{Kind: StepEndBreak, LabelKey: "chair.resume", command: meeting.ResumeSitting{}}
	case meeting.Open:
		return c.nextStepDuringSitting()
	}
	return Step{}
}

func (c meetingContext) nextStepDuringSitting() Step {
	cur := c.State.Current
	if st := c.nextVoteStep(cur); st.Kind != "" {
		return st
	}
	to := c.itemAfter(cur)
	switch {
	case cur == "" && to == "":
		return Step{Kind: StepCloseMeeting, LabelKey: "chair.close_meeting", NeedsConfirmation: true, command: meeting.Close{}}
	case to == "":
		return Step{Kind: StepEndLastItem, LabelKey: "chair.end_item", LabelArgs: []string{c.State.ItemNumber(cur)}, Item: cur,
			command: meeting.SetItemState{Item: cur, To: meeting.Done}}
	}
	st := Step{Kind: StepStartItem, LabelKey: "chair.start_item", LabelArgs: []string{c.State.ItemNumber(to)}, Item: to,
		command: meeting.SetItemState{Item: to, To: meeting.Running}}
	if cur != "" {
		st.Kind, st.LabelKey = StepNextItem, "chair.next_item"
	}
	return st
}

// itemAfter returns the next agenda item to discuss after the given item. If the given ID is "", the search starts at
// the beginning of the agenda. At the end of the agenda, the search continues with earlier items that were skipped. A
// parent item is not returned if the given item is its last unfinished sub-item.
func (c meetingContext) itemAfter(after meeting.ItemID) meeting.ItemID {
	open := func(id meeting.ItemID) bool {
		st := c.State.Items[id].State
		return id != after && (st == meeting.Waiting || st == meeting.Suspended && !c.endsWithSubItem(id, after))
	}
	at := slices.Index(c.State.Agenda, after)
	for _, id := range slices.Concat(c.State.Agenda[at+1:], c.State.Agenda[:at+1]) {
		if open(id) {
			return id
		}
	}
	return ""
}

// endsWithSubItem reports whether ending one sub-item would also finish its parent. id is the parent's ID and last is
// the sub-item's ID. The result is true if the parent has no other unfinished sub-item.
func (c meetingContext) endsWithSubItem(id, last meeting.ItemID) bool {
	return id == c.State.Items[last].Parent && !slices.ContainsFunc(c.State.SubItems(id), func(x meeting.ItemID) bool {
		st := c.State.Items[x].State
		return x != last && (st == meeting.Waiting || st == meeting.Suspended)
	})
}

// ConsoleView returns the view model of the chair's console.
func (svc *Service) ConsoleView(meetingID string) ConsoleView {
	v := svc.device.SessionView()
	out := consoleView(v, meetingID, svc.device.Now())
	if item := svc.undoableItem(v, meetingID); item != "" {
		out.Undo = UndoTarget{item, v.Meetings[meetingID].ItemNumber(item)}
	}
	out.HasPresented = svc.agenda.WasLastPresentedByUser(meetingID, out.CurrentItem)
	return out
}

// nextVoteStep returns the chair's next step for the item's votes. It prefers a vote in progress, then a vote whose
// question is shown, and then a prepared vote.
func (c meetingContext) nextVoteStep(item meeting.ItemID) Step {
	var posed, prepared Step
	for _, v := range c.State.Contents[item].Votes {
		st := Step{Item: item, Vote: v.ID, Pending: c.HasPendingVoteCommand(item, v.ID)}
		switch {
		case v.Plan.InAdvance:
			continue
		case v.State == meeting.Polling:
			st.Kind, st.LabelKey, st.NeedsConfirmation, st.command = StepCloseVote, "vote.chair.close", true, meeting.CloseVote{Item: item, Vote: v.ID}
			return st
		case v.State == meeting.PollClosed:
			st.Kind, st.LabelKey = StepCountingBallots, "vote.chair.counting"
			return st
		case v.State == meeting.Tallied:
			st.Kind, st.LabelKey, st.NeedsConfirmation, st.command = StepAnnounceResult, "vote.chair.announce", true, meeting.AnnounceVote{Item: item, Vote: v.ID}
			return st
		case v.State == meeting.Posed && posed.Kind == "":
			st.Kind, st.LabelKey, st.command = StepOpenVote, "vote.chair.open", meeting.OpenVote{Item: item, Vote: v.ID}
			posed = st
		case v.State == meeting.Prepared && prepared.Kind == "":
			st.Kind, st.LabelKey, st.command = StepShowVoteQuestion, "vote.chair.pose", meeting.PoseVote{Item: item, Vote: v.ID}
			prepared = st
		}
	}
	if posed.Kind != "" {
		return posed
	}
	return prepared
}

// fillActingSecretary sets for whom the user acts, or which secretary acts for the user without their consent.
func (c meetingContext) fillActingSecretary(out *ConsoleView) {
	s := c.State
	if s.MayChair(c.Me) && s.Presiding != c.Me {
		out.ActingForName, out.ActsWithoutConsent = c.PersonName(s.Presiding), slices.Contains(s.ActingWithoutConsent, c.Me)
	} else if len(s.ActingWithoutConsent) > 0 && s.Presiding == c.Me {
		out.CoveringSecretary = agenda.PersonRowOf(s.People[s.ActingWithoutConsent[0]])
	}
}
