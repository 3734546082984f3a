package running

import (
	"slices"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/seating"
)

func chairView(v session.View, id string, clock time.Time) ChairView {
	c := sceneOf(v, id, clock)
	out := ChairView{MeetingView: agenda.MeetingOf(v, id, clock)}
	if !out.Exists {
		return out
	}
	s := c.State
	if s.MayChair(c.Me) && s.Presiding != c.Me {
		out.OnBehalf, out.Covers = c.Name(s.Presiding), slices.Contains(s.Covering, c.Me)
	} else if len(s.Covering) > 0 && s.Presiding == c.Me {
		out.Covering = agenda.ParticipantOf(s.People[s.Covering[0]])
	}
	out.Next, out.Quorum, out.Guests = c.next(), attending.QuorumOf(c.Scene), attending.GuestsOf(c.Scene)
	out.Followers = v.Followers[protocol.ItemStream(id, string(s.Current))]
	for _, who := range s.Contents[s.Current].PresenterRequests {
		p := s.People[who]
		out.Wishes = append(out.Wishes, Wish{Person: who, Name: c.Name(who), Position: p.Position})
	}
	for _, p := range agenda.ByPrecedence(s) {
		if p.Has(meeting.Chair) && p.Person != s.Presiding {
			out.Chairs = append(out.Chairs, agenda.ParticipantOf(p))
		}
		if p.Has(meeting.Secretary) {
			out.Secretaries = append(out.Secretaries, agenda.ParticipantOf(p))
		}
		if s.Current != "" && c.Does(meeting.GivePresenter{Item: s.Current, To: p.Person}) {
			out.Presenters = append(out.Presenters, agenda.ParticipantOf(p))
		}
	}
	if s.Current != "" {
		agenda.ReporterFirst(out.Presenters, s.ItemDetails(s.Current).Reporter)
		out.ScreenHides = c.screenHides(s.Current)
	}
	out.Acting = s.Acting
	out.CanTake = s.People[c.Me].Has(meeting.Chair) && !s.MayChair(c.Me) && c.Does(meeting.PassChair{To: c.Me})
	out.CanPause = c.Does(meeting.PauseSitting{})
	out.CanProlong = s.Phase == meeting.Paused && c.Can(meeting.PauseSitting{})
	out.CanResume = c.Does(meeting.ResumeSitting{})
	out.CanEndSitting = c.Does(meeting.EndSitting{})
	out.JustOpened = c.Does(meeting.EndSitting{Undo: true})
	out.CanClose = c.Does(meeting.Close{})
	out.Wall, out.CanWall, out.HasSeats = s.ProjectorView, c.Can(meeting.SetProjectorView{}), s.Seating.Shape != seating.None
	_, number := s.Contents[s.Current].Conclusion()
	out.CanApprove = c.Does(meeting.ApproveConclusion{Item: s.Current, Number: number})
	out.CanRecall = s.Current != "" && c.Does(meeting.RecallFollowers{Item: s.Current})
	out.Together = s.Current != "" && s.Contents[s.Current].FollowersHeld
	out.CanTogether = s.Current != "" && c.Does(meeting.HoldFollowers{Item: s.Current, On: !out.Together})
	out.CanPassChair = slices.ContainsFunc(out.Chairs, func(p device.PersonRow) bool { return c.Does(meeting.PassChair{To: p.ID}) })
	out.PlannedTotal, out.UsedTotal = totals(out.Items)
	return out
}

// totals are the planned and the used time of an agenda.
func totals(items []agenda.ItemRow) (planned, used time.Duration) {
	for _, i := range items {
		if i.State != meeting.Postponed && i.State != meeting.Withdrawn {
			planned += i.Planned
		}
		used += i.Used
	}
	return planned, used
}

// screenHides reports whether the room's screen keeps an item to itself: it
// is restricted, and no screen of the room is among those who may see it.
func (c scene) screenHides(item meeting.ItemID) bool {
	if !c.State.Items[item].Restricted {
		return false
	}
	for _, p := range c.State.People {
		if p.Has(meeting.Projector) && c.State.MaySee(p.Person, item) {
			return false
		}
	}
	return true
}

// next finds the chair's next step: open the sitting, start the first item,
// go from item to item, end the last one, close.
func (c scene) next() Step {
	st := c.step()
	if st.command != nil {
		st.Live = !st.UnderWay && c.Can(st.command)
	}
	return st
}

func (c scene) step() Step {
	s := c.State
	switch s.Phase {
	case meeting.Draft:
		return Step{Kind: StepPublish, Key: "desk.publish", Confirm: true, command: meeting.Publish{}}
	case meeting.Published:
		return Step{Kind: StepOpen, Key: "chair.open_meeting", command: meeting.OpenSitting{}}
	case meeting.Adjourned:
		if c.following("") == "" && len(s.Agenda) > 0 {
			return Step{Kind: StepClose, Key: "chair.close_meeting", Confirm: true, command: meeting.Close{}}
		}
		return Step{Kind: StepOpen, Key: "chair.open_meeting", command: meeting.OpenSitting{}}
	case meeting.Paused:
		return Step{Kind: StepResume, Key: "chair.resume", command: meeting.ResumeSitting{}}
	case meeting.Open:
		return c.stepInSitting()
	}
	return Step{}
}

func (c scene) stepInSitting() Step {
	cur := c.State.Current
	if st := c.stepOfVote(cur); st.Kind != "" {
		return st
	}
	to := c.following(cur)
	switch {
	case cur == "" && to == "":
		return Step{Kind: StepClose, Key: "chair.close_meeting", Confirm: true, command: meeting.Close{}}
	case to == "":
		return Step{Kind: StepEnd, Key: "chair.end_item", Args: []string{c.State.Number(cur)}, Item: cur,
			command: meeting.SetItemState{Item: cur, To: meeting.Done}}
	}
	st := Step{Kind: StepStart, Key: "chair.start_item", Args: []string{c.State.Number(to)}, Item: to,
		command: meeting.SetItemState{Item: to, To: meeting.Running}}
	if cur != "" {
		st.Kind, st.Key = StepNext, "chair.next_item"
	}
	return st
}

// following is the item that comes after this one: the next in order that is
// still to be held, or else the first of those that were left out before it.
// After none ("") it is the first of all. An item whose last sub-item is
// running is over with it.
func (c scene) following(after meeting.ItemID) meeting.ItemID {
	open := func(id meeting.ItemID) bool {
		st := c.State.Items[id].State
		return id != after && (st == meeting.Waiting || st == meeting.Suspended && !c.overWith(id, after))
	}
	at := slices.Index(c.State.Agenda, after)
	for _, id := range slices.Concat(c.State.Agenda[at+1:], c.State.Agenda[:at+1]) {
		if open(id) {
			return id
		}
	}
	return ""
}

// overWith reports whether nothing is left of an item but its sub-item last.
func (c scene) overWith(id, last meeting.ItemID) bool {
	return id == c.State.Items[last].Parent && !slices.ContainsFunc(c.State.Children(id), func(x meeting.ItemID) bool {
		st := c.State.Items[x].State
		return x != last && (st == meeting.Waiting || st == meeting.Suspended)
	})
}

// Chair is the chair's console.
func (c *Running) Chair(id string) ChairView {
	v := c.device.Seen()
	out := chairView(v, id, c.device.Now())
	if item := c.back(v, id); item != "" {
		out.Back = WayBack{item, v.Meetings[id].Number(item)}
	}
	out.HadRole = c.agenda.HadRole(id, out.Current)
	return out
}

// stepOfVote is what comes next with the running item's votes: one that runs
// before one that was posed, and that before one that is prepared.
func (c scene) stepOfVote(item meeting.ItemID) Step {
	var posed, prepared Step
	for _, v := range c.State.Contents[item].Votes {
		st := Step{Item: item, Vote: v.ID, UnderWay: c.UnderWay(item, v.ID)}
		switch {
		case v.Plan.InAdvance:
			continue
		case v.State == meeting.Polling:
			st.Kind, st.Key, st.Confirm, st.command = StepPollEnd, "vote.chair.close", true, meeting.CloseVote{Item: item, Vote: v.ID}
			return st
		case v.State == meeting.PollClosed:
			st.Kind, st.Key = StepCounting, "vote.chair.counting"
			return st
		case v.State == meeting.Tallied:
			st.Kind, st.Key, st.Confirm, st.command = StepAnnounce, "vote.chair.announce", true, meeting.AnnounceVote{Item: item, Vote: v.ID}
			return st
		case v.State == meeting.Posed && posed.Kind == "":
			st.Kind, st.Key, st.command = StepPoll, "vote.chair.open", meeting.OpenVote{Item: item, Vote: v.ID}
			posed = st
		case v.State == meeting.Prepared && prepared.Kind == "":
			st.Kind, st.Key, st.command = StepPose, "vote.chair.pose", meeting.PoseVote{Item: item, Vote: v.ID}
			prepared = st
		}
	}
	if posed.Kind != "" {
		return posed
	}
	return prepared
}
