package votes

import (
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// statusPollInterval is the minimum time between two status requests for a vote.
const statusPollInterval = 3 * time.Second

// resultPollInterval is the polling interval while the server is still counting.
const resultPollInterval = 300 * time.Millisecond

// voteStatus is the last status of a vote fetched from the server.
type voteStatus struct {
	view      protocol.VoteView
	loaded    bool
	fetchedAt time.Time
	state     meeting.VoteState // the vote's state at fetchedAt
	busy      bool
}

// reconcile wakes the ballot sender if needed, and fetches the results of tallied votes that the user runs.
func (c *VoteService) reconcile(_ *device.Login, v session.View) {
	c.mu.Lock()
	in := c.currentState()
	if in == nil {
		c.mu.Unlock()
		return
	}
	begins := !in.senderStarted
	in.senderStarted = true
	open := v.ConnState == session.Live && in.connState != session.Live // just reconnected
	in.connState = v.ConnState
	for _, r := range in.ballots {
		open = open || r.Stage == stageSubmitted || r.Stage == stageCounted && r.Secret && r.Check == ""
	}
	c.mu.Unlock()
	if begins {
		c.device.Go(func() { c.ballotSendLoop(in) })
	}
	if open {
		in.wakeSender()
	}
	for id := range v.Meetings {
		mc := newMeetingContext(v, id, c.device.Now())
		for item, content := range mc.State.Contents {
			for _, vote := range content.Votes {
				if vote.State != meeting.Tallied || !mc.userRunsVote(vote) || v.ConnState != session.Live {
					continue
				}
				if l, _ := c.statusAndOverrides(mc.VoteRef(item, vote)); l.view.Result == nil {
					c.RefreshVoteStatus(mc.VoteRef(item, vote))
				}
			}
		}
	}
	c.pruneBallots(in)
}

// userRunsVote reports whether the user runs the vote: as chair, or as a secretary for a written opinion.
func (c meetingContext) userRunsVote(v meeting.Voting) bool {
	return c.State.MayChair(c.Me) || v.Plan.InAdvance && c.State.People[c.Me].Has(meeting.Secretary)
}

// RefreshVoteStatus fetches a vote's connected voters and progress in the background. Requests are limited to one per
// three seconds unless the vote's state changes. Call it repeatedly while the vote is shown.
func (c *VoteService) RefreshVoteStatus(at agenda.VoteRef) {
	c.mu.Lock()
	defer c.mu.Unlock()
	in := c.currentState()
	if in == nil || c.device.SessionView().ConnState != session.Live {
		return
	}
	l, now := in.statuses[at], c.device.Now()
	state := voteState(c.device.SessionView(), at)
	if l.busy || l.state == state && now.Sub(l.fetchedAt) < statusPollInterval && now.After(l.fetchedAt) {
		return
	}
	l.busy, l.fetchedAt, l.state = true, now, state
	in.statuses[at] = l
	c.device.Go(func() { c.fetchVoteStatus(in, at) })
}

// userRunsVote reports whether the user runs the vote and may therefore see its result first.
func (c *VoteService) userRunsVote(at agenda.VoteRef) bool {
	mc := newMeetingContext(c.device.SessionView(), at.Meeting, c.device.Now())
	v, ok := mc.vote(at)
	return ok && mc.userRunsVote(v)
}

func voteState(v session.View, at agenda.VoteRef) meeting.VoteState {
	vote, _ := v.Meetings[at.Meeting].Contents[at.Item].FindVote(at.Vote)
	return vote.State
}

// fetchVoteStatus fetches a vote's status, and keeps polling while the vote is closed but the server has not finished
// counting.
func (c *VoteService) fetchVoteStatus(in *loginState, at agenda.VoteRef) {
	for {
		view, err := in.Session.Server().Vote(in.Context, at)
		c.mu.Lock()
		state := voteState(c.device.SessionView(), at)
		again := err == nil && state == meeting.Tallied && view.Result == nil && c.currentState() == in && c.userRunsVote(at)
		l := in.statuses[at]
		l.busy = again
		if err == nil {
			l.view, l.loaded = view, true
		}
		in.statuses[at] = l
		c.mu.Unlock()
		if err == nil {
			c.device.MarkChanged()
		}
		if !again {
			return
		}
		select {
		case <-time.After(resultPollInterval):
		case <-in.Context.Done():
			return
		}
	}
}

// Votes returns a meeting's votes for those who prepare or run them.
func (c *VoteService) Votes(id string) VotesView {
	mc := newMeetingContext(c.device.SessionView(), id, c.device.Now())
	out := VotesView{Status: agenda.StatusOf(mc.View), Current: mc.State.Current, Now: mc.Now, DaysOff: mc.View.Roster.DaysOff}
	out.CanPrepare = mc.State.Exists() && mc.State.Phase != meeting.Closed && (mc.State.People[mc.Me].Has(meeting.Secretary) || mc.State.MayChair(mc.Me))
	for _, item := range mc.State.Agenda {
		if !mc.State.MaySee(mc.Me, item) {
			continue
		}
		for _, v := range mc.State.Contents[item].Votes {
			l, absent := c.statusAndOverrides(mc.VoteRef(item, v))
			out.Votes = append(out.Votes, mc.voteRow(item, v, l, absent))
		}
	}
	return out
}

func (c *VoteService) statusAndOverrides(at agenda.VoteRef) (voteStatus, map[meeting.PersonID]bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	in := c.currentState()
	if in == nil {
		return voteStatus{}, nil
	}
	marks := map[meeting.PersonID]bool{}
	for who, off := range in.absentOverrides[at] {
		marks[who] = off
	}
	return in.statuses[at], marks
}

func (c meetingContext) voteRow(item meeting.ItemID, v meeting.Voting, l voteStatus, marks map[meeting.PersonID]bool) VoteRow {
	p, at := v.Plan.Poll, c.VoteRef(item, v)
	roll := c.rollOf(item, v)
	out := VoteRow{VoteRef: at, ItemNumber: c.State.Number(item), ItemTitle: c.State.ItemDetails(item).Title, Question: v.Plan.Question, Template: v.Plan.Template, Method: p.Method, Mode: p.Mode,
		State: v.State, Cause: v.Cause, Threshold: p.Requirement(roll), Choices: c.choices(p.Options), Seconds: v.Plan.Seconds, Turnout: v.Voted.Len(),
		Voters: len(roll.Voters) + len(roll.Late), Reason: v.Reason, Repeated: v.RepeatOf != "", InBox: l.view.BallotsReceived, IsRunByUser: c.userRunsVote(v), Pending: c.HasPendingVoteCommand(item, v.ID), Corrections: len(v.Corrected), IsWrittenOpinion: v.Plan.InAdvance, Until: voteDeadline(v)}
	out.Timed, out.Remaining = c.timeRemaining(v)
	out.DeadlineUncertain = c.isDeadlineUncertain(v)
	here := l.view.Connected
	absent := roll.Absent
	if v.State == meeting.Prepared || v.State == meeting.Posed {
		absent = c.absentNow(v, roll, l, marks)
		out.Shortfall = p.Shortfall(c.State.RollWithout(item, v.Plan, absent))
		if !p.Rule.StandIns {
			out.StandIns = c.eligibleVoters(item).StandIns
		}
	}
	out.Electors = c.voterRows(v, slices.Concat(roll.Voters, roll.Late), here, l.loaded, absent)
	if v.State == meeting.Polling {
		out.Waiting = c.voterRows(v, v.PendingVoters(), here, l.loaded, absent)
	}
	for _, who := range v.OfflineVoters {
		out.Disconnected = append(out.Disconnected, c.Name(who))
	}
	switch {
	case v.State == meeting.Announced:
		r := c.result(v, v.Result, v.Digest)
		out.Result, out.Public = &r, true
	case v.State == meeting.Tallied && c.userRunsVote(v) && l.view.Result != nil:
		if v.Plan.InAdvance {
			v.Choices = meeting.NewPersonMap(l.view.Choices)
		}
		r := c.result(v, *l.view.Result, l.view.Digest)
		out.Result = &r
	}
	c.fillActions(item, v, &out)
	return out
}

// voteDeadline returns a vote's actual deadline, or the planned one.
func voteDeadline(v meeting.Voting) time.Time {
	if v.Deadline.IsZero() {
		return v.Plan.Until
	}
	return v.Deadline
}

// isDeadlineUncertain reports whether a written opinion's deadline, or its next extension, falls in a year whose days
// off are unknown.
func (c meetingContext) isDeadlineUncertain(v meeting.Voting) bool {
	off, end := c.View.Roster.DaysOff, voteDeadline(v)
	if !v.Plan.InAdvance || end.IsZero() || v.State == meeting.Announced || v.State == meeting.Cancelled {
		return false
	}
	return !off.HasSchedule(end) || v.State == meeting.Polling && !off.HasSchedule(off.Next(end.AddDate(0, 0, 1)))
}

// absentNow returns who would count as absent if the vote opened now. A manual override has priority, then the
// attendance list, then device connectivity if known. Nobody is absent from a written opinion, which stays open for
// days.
func (c meetingContext) absentNow(v meeting.Voting, roll poll.Roll, l voteStatus, marks map[meeting.PersonID]bool) (out []meeting.PersonID) {
	if v.Plan.InAdvance {
		return nil
	}
	all := slices.Concat(roll.Voters, roll.Members)
	slices.Sort(all)
	for _, who := range slices.Compact(all) {
		off, marked := marks[who]
		if !marked {
			off = c.isAbsent(who, l)
		}
		if off {
			out = append(out, who)
		}
	}
	return out
}

// isAbsent combines attendance and connectivity. A person recorded as absent counts as present if connected, since
// they may have arrived late. A person who left is absent even if their device is still connected. Someone with no
// entry is absent unless connected, provided that connectivity or any attendance is known.
func (c meetingContext) isAbsent(who meeting.PersonID, l voteStatus) bool {
	connected := l.loaded && slices.Contains(l.view.Connected, who)
	switch c.State.Attendance.Latest(who).As {
	case attendance.Present:
		return false
	case attendance.Left, attendance.Phone:
		return true
	case attendance.Absent:
		return !connected
	}
	return !connected && (l.loaded || len(c.State.Attendance) > 0)
}

func (c meetingContext) fillActions(item meeting.ItemID, v meeting.Voting, out *VoteRow) {
	id := v.ID
	out.CanEdit = v.State == meeting.Prepared && c.Can(meeting.PrepareVote{Item: item, Vote: id, Plan: v.Plan})
	out.CanRemove = c.WouldChange(meeting.RemoveVote{Item: item, Vote: id})
	out.CanPose = !v.Plan.InAdvance && c.WouldChange(meeting.PoseVote{Item: item, Vote: id})
	out.CanOpen = c.WouldChange(meeting.OpenVote{Item: item, Vote: id})
	out.CanRemind = c.WouldChange(meeting.RemindVoters{Item: item, Vote: id}) && len(v.PendingVoters()) > 0
	out.CanClose = c.WouldChange(meeting.CloseVote{Item: item, Vote: id})
	out.CanExtend = out.CanClose && !v.Deadline.IsZero()
	out.CanCancel = c.WouldChange(meeting.CancelVote{Item: item, Vote: id, Reason: "-"})
	out.CanRepeat = c.WouldChange(meeting.RepeatVote{Item: item, Vote: id, NewID: id + "-again"})
	out.CanEnter, out.CanCorrect = c.canEnterTally(item, v), c.canCorrectTally(item, v)
	out.CanVoteFor = c.canVoteForOthers(v)
	out.CanAnnounce = c.WouldChange(meeting.AnnounceVote{Item: item, Vote: id})
}

// MarkAbsent overrides whether a person counts as absent when the vote opens. The override is local to this device.
func (c *VoteService) MarkAbsent(at agenda.VoteRef, who meeting.PersonID, absent bool) {
	c.mu.Lock()
	if in := c.currentState(); in != nil {
		if in.absentOverrides[at] == nil {
			in.absentOverrides[at] = map[meeting.PersonID]bool{}
		}
		in.absentOverrides[at][who] = absent
	}
	c.mu.Unlock()
	c.device.MarkChanged()
}

// PoseVote displays the vote's question to the participants.
func (c *VoteService) PoseVote(at agenda.VoteRef) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.PoseVote{Item: at.Item, Vote: at.Vote})
}

// OpenVote starts accepting ballots. The absentees are those shown by Votes.
func (c *VoteService) OpenVote(at agenda.VoteRef) (code string) {
	mc := newMeetingContext(c.device.SessionView(), at.Meeting, c.device.Now())
	v, ok := mc.vote(at)
	if !ok {
		return protocol.CodeNotFound
	}
	l, marks := c.statusAndOverrides(at)
	absent := mc.absentNow(v, mc.rollOf(at.Item, v), l, marks)
	return c.device.Submit(at.Meeting, at.Item, meeting.OpenVote{Item: at.Item, Vote: at.Vote, Absent: absent})
}

// RemindVoters reminds those who have not voted.
func (c *VoteService) RemindVoters(at agenda.VoteRef) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.RemindVoters{Item: at.Item, Vote: at.Vote})
}

// ExtendVote extends the deadline, counting from now if it has passed. A written opinion's deadline moves to a working
// day.
func (c *VoteService) ExtendVote(at agenda.VoteRef, by time.Duration) (code string) {
	mc := newMeetingContext(c.device.SessionView(), at.Meeting, c.device.Now())
	v, ok := mc.vote(at)
	if !ok {
		return protocol.CodeNotFound
	}
	from := v.Deadline
	if from.Before(mc.Now) {
		from = mc.Now
	}
	until := from.Add(by)
	if v.Plan.InAdvance {
		until = mc.View.Roster.DaysOff.Next(until)
	}
	return c.device.Submit(at.Meeting, at.Item, meeting.ExtendVote{Item: at.Item, Vote: at.Vote, Until: until})
}

// CloseVote stops accepting ballots.
func (c *VoteService) CloseVote(at agenda.VoteRef) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.CloseVote{Item: at.Item, Vote: at.Vote})
}

// CancelVote ends a vote without a result and records the reason.
func (c *VoteService) CancelVote(at agenda.VoteRef, reason string) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.CancelVote{Item: at.Item, Vote: at.Vote, Reason: reason})
}

// RepeatVote prepares a repeat of a vote, as a non-secret one if openly is set, and returns its reference. It is
// idempotent across devices until the repeat is opened.
func (c *VoteService) RepeatVote(at agenda.VoteRef, openly bool) (again agenda.VoteRef, code string) {
	again = at
	mc := newMeetingContext(c.device.SessionView(), at.Meeting, c.device.Now())
	v, ok := mc.vote(at)
	if !ok {
		return at, protocol.CodeNotFound
	}
	mode, before := v.Plan.Poll.Mode, 0
	if openly && mode == poll.Secret {
		mode = poll.NamedLive
	}
	for _, other := range mc.State.Contents[at.Item].Votes {
		switch {
		case other.RepeatOf != at.Vote:
		case other.State != meeting.Prepared && other.State != meeting.Posed:
			before++
		case other.Plan.Poll.Mode == mode:
			again.Vote = other.ID
			return again, ""
		}
	}
	name := fmt.Sprintf("%s %s %d", at.Name(), mode, before)
	again.Vote = meeting.VoteID(uuid.NewSHA1(uuid.NameSpaceOID, []byte(name)).String())
	return again, c.device.Submit(at.Meeting, at.Item, meeting.RepeatVote{Item: at.Item, Vote: at.Vote, NewID: again.Vote, Openly: openly})
}

// AnnounceVote publishes the result to all participants.
func (c *VoteService) AnnounceVote(at agenda.VoteRef) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.AnnounceVote{Item: at.Item, Vote: at.Vote})
}

// RemoveVote deletes a vote that has not been opened.
func (c *VoteService) RemoveVote(at agenda.VoteRef) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.RemoveVote{Item: at.Item, Vote: at.Vote})
}

// ProjectedVoteOf returns the vote of an item that the projector shows, or nil.
func ProjectedVoteOf(v session.View, id string, device time.Time, item meeting.ItemID) *ProjectedVote {
	return newMeetingContext(v, id, device).voteToProject(item)
}

// voteToProject picks the vote that is accepting ballots, or else the last one posed or announced.
func (c meetingContext) voteToProject(item meeting.ItemID) *ProjectedVote {
	var found *meeting.Voting
	for i, v := range c.State.Contents[item].Votes {
		if v.Plan.InAdvance && v.State != meeting.Announced {
			continue
		}
		switch v.State {
		case meeting.Polling:
			return c.projectedVote(item, v)
		case meeting.Posed, meeting.PollClosed, meeting.Tallied, meeting.Announced:
			if found == nil || found.State == meeting.Announced || v.State != meeting.Announced {
				found = &c.State.Contents[item].Votes[i]
			}
		}
	}
	if found == nil {
		return nil
	}
	return c.projectedVote(item, *found)
}

func (c meetingContext) projectedVote(item meeting.ItemID, v meeting.Voting) *ProjectedVote {
	roll := c.rollOf(item, v)
	out := &ProjectedVote{VoteRef: c.VoteRef(item, v), Question: v.Plan.Question, Mode: v.Plan.Poll.Mode, State: v.State, Choices: c.choices(v.Plan.Poll.Options),
		Threshold: v.Plan.Poll.Requirement(roll), Turnout: v.Voted.Len(), Voters: len(roll.Voters) + len(roll.Late), Absent: len(roll.Absent)}
	out.Timed, out.Remaining = c.timeRemaining(v)
	if v.State == meeting.Announced {
		r := c.result(v, v.Result, v.Digest)
		out.Result = &r
	}
	return out
}

// sortByPrecedence sorts people in place by precedence, then by name.
func (c meetingContext) sortByPrecedence(who []meeting.PersonID) []meeting.PersonID {
	text.SortPeople(who, func(id meeting.PersonID) (int, string, string) {
		order := c.View.Roster.People[id].Order
		if p, ok := c.State.People[id]; ok {
			order = p.Order
		}
		return order, c.Name(id), string(id)
	})
	return who
}
