package chair

import (
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/rollcall"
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
	out.NextStep, out.Alternative, out.Stage = c.nextSteps()
	out.IsItemSettled = (out.NextStep.Kind == StepNextItem || out.NextStep.Kind == StepEndLastItem) && isSettled(s.Contents[s.Current])
	out.Quorum = rollcall.QuorumForAttendanceList(c.MeetingContext)
	out.Guests = rollcall.BuildGuestsView(c.MeetingContext)

	if out.NextStep.Kind == StepOpenSitting || out.Alternative.Kind == StepOpenSitting {
		out.OpeningQuorum = rollcall.QuorumAfter(c.MeetingContext, meeting.OpenSitting{}) // opening the sitting checks the chair in
	}

	out.Followers = v.Followers[protocol.ItemStream(meetingID, string(s.Current))]
	for _, who := range s.Contents[s.Current].PresenterRequests {
		p := s.People[who]
		out.PresenterRequests = append(out.PresenterRequests, PresenterRequest{
			Person:   who,
			Name:     c.PersonName(who),
			Position: p.FullPosition(),
		})
	}

	roles := peopleWithRoles.Get(v.Memo, meetingID, c.ForPeople())
	out.ChairCandidates = roles.ChairCandidates
	out.Secretaries = roles.Secretaries
	out.HiddenFromProjector = roles.HiddenFromProjector
	out.ActingSecretaries = s.ActingSecretaries
	out.Waiting = c.WaitingForChair()
	out.CanTakeChair = s.People[c.Me].HasRole(meeting.Chair) && !s.MayChair(c.Me) && c.WouldCommandChangeState(meeting.PassChair{To: c.Me})
	out.CanStartBreak = c.WouldCommandChangeState(meeting.PauseSitting{})
	out.CanExtendBreak = s.Phase == meeting.Paused && c.WouldAcceptCommand(meeting.PauseSitting{})
	out.CanEndBreak = c.WouldCommandChangeState(meeting.ResumeSitting{})
	out.CanEndSitting = c.WouldCommandChangeState(meeting.EndSitting{}) ||
		out.Waiting.CountedItem != "" // enabled so that the console can explain that the vote must be announced first
	out.CanUndoSittingOpening = c.WouldCommandChangeState(meeting.EndSitting{Undo: true})
	out.CanCloseMeeting = c.WouldCommandChangeState(meeting.Close{})
	out.ProjectorMode = s.ProjectorView
	out.CanSetProjectorMode = c.WouldAcceptCommand(meeting.SetProjectorView{})
	out.HasSeats = s.Seating.Shape != seating.NoSeatingPlan
	for _, id := range s.Agenda {
		if c.wasTakenWithoutStart(id) {
			out.TakenWithoutStart = append(out.TakenWithoutStart, id)
		}
	}

	out.DraftConclusions = c.ItemsWithDraftConclusion()
	out.CanHandOverChair = slices.ContainsFunc(out.ChairCandidates, func(p device.PersonRow) bool {
		return c.WouldCommandChangeState(meeting.PassChair{To: p.ID})
	})
	out.TotalPlannedTime, out.TotalUsedTime = sumAgendaDurations(out.Items)

	return out
}

// peopleWithRoles builds the fields of a ConsoleView that depend on every participant.
var peopleWithRoles = memo.New("console's people", func(c agenda.MeetingContext) (out ConsoleView) {
	for _, p := range c.Participants() {
		if p.HasRole(meeting.Chair) && p.Person != c.State.Presiding {
			out.ChairCandidates = append(out.ChairCandidates, agenda.PersonRowOf(p))
		}
		if p.HasRole(meeting.Secretary) {
			out.Secretaries = append(out.Secretaries, agenda.PersonRowOf(p))
		}
	}
	out.HiddenFromProjector = meetingContext{c}.isHiddenFromProjector(c.State.Current)
	return out
})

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

func (c meetingContext) nextStepForPhase() Step {
	s := c.State
	switch s.Phase {
	case meeting.Draft:
		return Step{
			Kind:                StepPublishMeeting,
			LabelTranslationKey: "desk.publish",
			NeedsConfirmation:   true,
			command:             meeting.Publish{},
		}
	case meeting.Published:
		return Step{Kind: StepOpenSitting, LabelTranslationKey: "chair.open_meeting", command: meeting.OpenSitting{}}
	case meeting.Adjourned:
		if c.itemAfter("") == "" && len(s.Agenda) > 0 {
			return Step{
				Kind:                StepCloseMeeting,
				LabelTranslationKey: "chair.close_meeting",
				NeedsConfirmation:   true,
				command:             meeting.Close{},
			}
		}
		return Step{Kind: StepOpenSitting, LabelTranslationKey: "chair.open_next_sitting", command: meeting.OpenSitting{}}
	case meeting.Paused:
		return Step{Kind: StepEndBreak, LabelTranslationKey: "chair.resume", command: meeting.ResumeSitting{}}
	case meeting.Open:
		return c.nextAgendaStep()
	}

	return Step{}
}

func (c meetingContext) nextAgendaStep() Step {
	cur := c.State.Current
	to := c.itemAfter(cur)
	switch {
	case cur == "" && to == "":
		return Step{
			Kind:                StepCloseMeeting,
			LabelTranslationKey: "chair.close_meeting",
			NeedsConfirmation:   true,
			command:             meeting.Close{},
		}
	case to == "":
		return Step{
			Kind:                StepEndLastItem,
			LabelTranslationKey: "chair.end_item",
			LabelArgs:           []string{c.State.ItemNumber(cur)},
			Item:                cur,
			command:             meeting.SetItemState{Item: cur, To: meeting.Done},
		}
	}

	st := Step{
		Kind:                StepStartItem,
		LabelTranslationKey: "chair.start_item",
		LabelArgs:           []string{c.State.ItemNumber(to)},
		Item:                to,
		command:             meeting.SetItemState{Item: to, To: meeting.Running},
	}
	if cur != "" {
		st.Kind = StepNextItem
		st.LabelTranslationKey = "chair.next_item"
	}

	return st
}

// itemAfter returns the next agenda item to discuss after the given item. If the given ID is "", the search starts at
// the beginning of the agenda. At the end of the agenda, the search continues with earlier items that were skipped. A
// parent item is not returned if the given item is its last unfinished sub-item. A skipped heading is never returned.
func (c meetingContext) itemAfter(after meeting.ItemID) meeting.ItemID {
	open := func(id meeting.ItemID) bool {
		if id == after || c.isSkippedHeading(id) || c.wasTakenWithoutStart(id) {
			return false
		}
		if state := c.State.Items[id].State; state != meeting.Suspended {
			return state == meeting.Waiting
		}

		goesOnInSubItem := after == "" && c.hasOpenSubItem(id, "") &&
			slices.ContainsFunc(c.State.SubItems(id), func(x meeting.ItemID) bool { return c.State.Items[x].State != meeting.Waiting })
		return !goesOnInSubItem && !c.parentEndsWithSubItem(id, after)
	}

	at := slices.Index(c.State.Agenda, after)
	for _, id := range slices.Concat(c.State.Agenda[at+1:], c.State.Agenda[:at+1]) {
		if open(id) {
			return id
		}
	}

	return ""
}

// wasTakenWithoutStart reports whether the meeting has finished an item that nobody started, as far as the user's streams show. A draft
// conclusion alone does not show it, because secretaries prepare those before the item.
func (c meetingContext) wasTakenWithoutStart(id meeting.ItemID) bool {
	content := c.State.Contents[id]
	conclusion, _ := content.Conclusion()
	wasHeld := func(v meeting.Voting) bool { return c.State.SittingOfVote(v) > 0 && v.WasAnnounced() }
	isDecided := !conclusion.ApprovedAt.IsZero() || slices.ContainsFunc(content.Votes, wasHeld)
	return isDecided && c.State.Items[id].State == meeting.Waiting && c.State.ItemOutcome(id) == meeting.Finished
}

// isSkippedHeading reports whether the next step goes directly to an item's sub-items. The user must be able to read the
// item, because otherwise its documents and reporter are unknown here.
func (c meetingContext) isSkippedHeading(id meeting.ItemID) bool {
	s := c.State
	return s.MaySeeItem(c.Me, id) && s.IsBareHeading(id) && s.Scripts[id] == "" && len(s.GuestsOf(id)) == 0 && c.hasOpenSubItem(id, "")
}

// parentEndsWithSubItem reports whether ending one sub-item would also finish its parent. id is the parent's ID and
// last is the sub-item's ID. The result is true if the parent has no other unfinished sub-item.
func (c meetingContext) parentEndsWithSubItem(id, last meeting.ItemID) bool {
	return id == c.State.Items[last].Parent && !c.hasOpenSubItem(id, last)
}

func (c meetingContext) hasOpenSubItem(id, except meeting.ItemID) bool {
	return slices.ContainsFunc(c.State.SubItems(id), func(x meeting.ItemID) bool {
		st := c.State.Items[x].State
		return x != except && (st == meeting.Waiting || st == meeting.Suspended)
	})
}

// ConsoleView returns the view model of the chair's console.
func (svc *Service) ConsoleView(meetingID string) ConsoleView {
	v := svc.device.SessionView()
	out := consoleView(v, meetingID, svc.device.Now())
	if item := svc.undoableItem(v, meetingID); item != "" {
		out.ItemToReturnTo = ItemToReturnTo{item, v.Meetings[meetingID].ItemNumber(item)}
	}
	return out
}

// nextVoteStep returns the chair's next step for the item's votes. It prefers a vote in progress, then a vote whose
// question is shown, then a prepared amendment, and then any prepared vote.
func (c meetingContext) nextVoteStep(item meeting.ItemID) Step {
	var posed, prepared Step
	var posedAt time.Time
	isUrgent := false
	for _, v := range c.State.Contents[item].Votes {
		st := Step{Item: item, Vote: v.ID, AwaitingServerAnswer: c.HasPendingVoteCommand(item, v.ID)}
		switch {
		case v.Plan.InAdvance:
			continue
		case v.State == meeting.AcceptingBallots:
			st.Kind = StepCloseVote
			st.LabelTranslationKey = "vote.chair.close"
			st.command = meeting.CloseVote{Item: item, Vote: v.ID}
			return st
		case v.State == meeting.PollClosed:
			st.Kind = StepCountingBallots
			st.LabelTranslationKey = "vote.chair.counting"
			return st
		case v.State == meeting.Tallied:
			st.Kind = StepAnnounceResult
			st.LabelTranslationKey = "vote.chair.announce"
			st.recounts = v.Recounts
			st.command = meeting.AnnounceVote{Item: item, Vote: v.ID, Recounts: v.Recounts}
			return st
		case v.WasAnnounced() || c.State.Contents[item].MatterOf(v).IsSettled():
			continue
		case v.State == meeting.QuestionDisplayed && (posed.Kind == "" || v.Posed.After(posedAt)):
			// the projector also shows the latest question
			st.Kind = StepOpenVote
			st.LabelTranslationKey = "vote.chair.open"
			st.command = meeting.OpenVote{Item: item, Vote: v.ID, PlanDigest: v.Plan.Digest()}
			if v.Plan.Manual {
				st.Kind = StepEnterTally
				st.LabelTranslationKey = "vote.figures.enter"
				st.command = nil
			}
			posed = st
			posedAt = v.Posed
		case v.State == meeting.Prepared && !isUrgent:
			if prepared.Kind != "" && !comesFirst(v) {
				continue
			}
			st.Kind = StepShowVoteQuestion
			st.LabelTranslationKey = "vote.chair.pose"
			st.command = meeting.PoseVote{Item: item, Vote: v.ID, PlanDigest: v.Plan.Digest()}
			prepared = st
			isUrgent = comesFirst(v)
		}
	}

	if posed.Kind != "" {
		return posed
	}

	return prepared
}

// comesFirst reports whether a vote precedes the item's other votes: an amendment, or a further round.
func comesFirst(v meeting.Voting) bool { return v.Plan.Kind == meeting.Amendment || v.RepeatOf != "" }

// fillActingSecretary sets for whom the user acts, or which secretary acts for the user without their consent.
func (c meetingContext) fillActingSecretary(out *ConsoleView) {
	s := c.State
	if s.MayChair(c.Me) && s.Presiding != c.Me {
		out.RepresentedChairName = c.PersonName(s.Presiding)
		out.UserActsForChairWithoutConsent = slices.Contains(s.ActingWithoutConsent, c.Me)
	} else if len(s.ActingWithoutConsent) > 0 && s.Presiding == c.Me {
		out.SecretaryActingWithoutConsent = agenda.PersonRowOf(s.People[s.ActingWithoutConsent[0]])
	}
}
