package voting

import (
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// lookVote is the least time between two looks at a vote on the server.
const lookVote = 3 * time.Second

// lookAgain is the wait for a result that the server is still counting.
const lookAgain = 300 * time.Millisecond

// look is what the server last told of a vote.
type look struct {
	view  protocol.VoteView
	known bool
	at    time.Time
	state meeting.VoteState // of the vote then
	busy  bool
}

// tendVotes follows up a change: ballots that can go out, results that whoever
// runs a vote may see.
func (c *Voting) tendVotes(_ *device.Stay, v session.View) {
	c.mu.Lock()
	in := c.now()
	if in == nil {
		c.mu.Unlock()
		return
	}
	begins := !in.carried
	in.carried = true
	open := v.Link == session.Live && in.link != session.Live // it is back
	in.link = v.Link
	for _, r := range in.ballots {
		open = open || r.Stage == stageOpen || r.Stage == stageCounted && r.Secret && r.Check == ""
	}
	c.mu.Unlock()
	if begins {
		c.device.Go(func() { c.carryBallots(in) })
	}
	if open {
		in.wakeBallots()
	}
	for id := range v.Meetings {
		sc := sceneOf(v, id, c.device.Now())
		for item, content := range sc.State.Contents {
			for _, vote := range content.Votes {
				if vote.State != meeting.Tallied || !sc.runs(vote) || v.Link != session.Live {
					continue
				}
				if l, _ := c.looked(sc.At(item, vote)); l.view.Result == nil {
					c.LookAtVote(sc.At(item, vote))
				}
			}
		}
	}
	c.forgetOldBallots(in)
}

// runs reports whether this person runs a vote.
func (c scene) runs(v meeting.Voting) bool {
	return c.State.MayChair(c.Me) || v.Plan.InAdvance && c.State.People[c.Me].Has(meeting.Secretary)
}

// LookAtVote asks the server who is ready and how far a vote is, in the
// background and at most every three seconds while the vote stays as it is.
// Call it while that is shown.
func (c *Voting) LookAtVote(at agenda.VoteAt) {
	c.mu.Lock()
	defer c.mu.Unlock()
	in := c.now()
	if in == nil || c.device.Seen().Link != session.Live {
		return
	}
	l, now := in.looks[at], c.device.Now()
	state := stateOf(c.device.Seen(), at)
	if l.busy || l.state == state && now.Sub(l.at) < lookVote && now.After(l.at) {
		return
	}
	l.busy, l.at, l.state = true, now, state
	in.looks[at] = l
	c.device.Go(func() { c.lookAtVote(in, at) })
}

// runsVote reports whether this person runs a vote, and so may see its result
// first.
func (c *Voting) runsVote(at agenda.VoteAt) bool {
	sc := sceneOf(c.device.Seen(), at.Meeting, c.device.Now())
	v, ok := sc.vote(at)
	return ok && sc.runs(v)
}

func stateOf(v session.View, at agenda.VoteAt) meeting.VoteState {
	vote, _ := v.Meetings[at.Meeting].Contents[at.Item].FindVote(at.Vote)
	return vote.State
}

// lookAtVote asks once, and goes on as long as a result is still to come: the
// device knew of the end of the vote before the server had counted.
func (c *Voting) lookAtVote(in *polls, at agenda.VoteAt) {
	for {
		view, err := in.Session.Server().Vote(in.Context, at)
		c.mu.Lock()
		state := stateOf(c.device.Seen(), at)
		again := err == nil && state == meeting.Tallied && view.Result == nil && c.now() == in && c.runsVote(at)
		l := in.looks[at]
		l.busy = again
		if err == nil {
			l.view, l.known = view, true
		}
		in.looks[at] = l
		c.mu.Unlock()
		if err == nil {
			c.device.Touch()
		}
		if !again {
			return
		}
		select {
		case <-time.After(lookAgain):
		case <-in.Context.Done():
			return
		}
	}
}

// Votes lists the votes of a meeting for those who prepare or run it.
func (c *Voting) Votes(id string) VotesView {
	sc := sceneOf(c.device.Seen(), id, c.device.Now())
	out := VotesView{Status: agenda.StatusOf(sc.View), Current: sc.State.Current, Now: sc.Now, DaysOff: sc.View.Roster.DaysOff}
	out.Prepares = sc.State.Exists() && sc.State.Phase != meeting.Closed && (sc.State.People[sc.Me].Has(meeting.Secretary) || sc.State.MayChair(sc.Me))
	for _, item := range sc.State.Agenda {
		if !sc.State.MaySee(sc.Me, item) {
			continue
		}
		for _, v := range sc.State.Contents[item].Votes {
			l, absent := c.looked(sc.At(item, v))
			out.Votes = append(out.Votes, sc.voteRow(item, v, l, absent))
		}
	}
	return out
}

func (c *Voting) looked(at agenda.VoteAt) (look, map[meeting.PersonID]bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	in := c.now()
	if in == nil {
		return look{}, nil
	}
	marks := map[meeting.PersonID]bool{}
	for who, off := range in.absent[at] {
		marks[who] = off
	}
	return in.looks[at], marks
}

func (c scene) voteRow(item meeting.ItemID, v meeting.Voting, l look, marks map[meeting.PersonID]bool) VoteRow {
	p, at := v.Plan.Poll, c.At(item, v)
	roll := c.rollOf(item, v)
	out := VoteRow{VoteAt: at, ItemNumber: c.State.Number(item), ItemTitle: c.State.ItemDetails(item).Title, Question: v.Plan.Question, Template: v.Plan.Template, Method: p.Method, Mode: p.Mode,
		State: v.State, Cause: v.Cause, Needs: p.Requirement(roll), Choices: c.choices(p.Options), Seconds: v.Plan.Seconds, Taken: v.Voted.Len(),
		Voters: len(roll.Voters) + len(roll.Late), Reason: v.Reason, Repeated: v.RepeatOf != "", InBox: l.view.BallotsReceived, Runs: c.runs(v), UnderWay: c.UnderWay(item, v.ID), Corrected: len(v.Corrected), Ahead: v.Plan.InAdvance, Until: endOfVote(v)}
	out.Timed, out.Left = c.left(v)
	out.Unsure = c.unsure(v)
	here := l.view.Connected
	absent := roll.Absent
	if v.State == meeting.Prepared || v.State == meeting.Posed {
		absent = c.absentNow(v, roll, l, marks)
		out.Lacks = p.Shortfall(c.State.RollWithout(item, v.Plan, absent))
		if !p.Rule.StandIns {
			out.StandIns = c.electable(item).StandIns
		}
	}
	out.Electors = c.voterRows(v, slices.Concat(roll.Voters, roll.Late), here, l.known, absent)
	if v.State == meeting.Polling {
		out.Waiting = c.voterRows(v, v.PendingVoters(), here, l.known, absent)
	}
	for _, who := range v.OfflineVoters {
		out.Held = append(out.Held, c.Name(who))
	}
	switch {
	case v.State == meeting.Announced:
		r := c.result(v, v.Result, v.Digest)
		out.Result, out.Public = &r, true
	case v.State == meeting.Tallied && c.runs(v) && l.view.Result != nil:
		if v.Plan.InAdvance {
			v.Choices = meeting.NewPersonMap(l.view.Choices)
		}
		r := c.result(v, *l.view.Result, l.view.Digest)
		out.Result = &r
	}
	c.voteActions(item, v, &out)
	return out
}

// endOfVote is when a vote ends, or would if it were opened.
func endOfVote(v meeting.Voting) time.Time {
	if v.Deadline.IsZero() {
		return v.Plan.Until
	}
	return v.Deadline
}

// unsure reports whether the end of an opinion in writing, or the next one
// that extending it leads to, lies in a year whose days off are not known.
func (c scene) unsure(v meeting.Voting) bool {
	off, end := c.View.Roster.DaysOff, endOfVote(v)
	if !v.Plan.InAdvance || end.IsZero() || v.State == meeting.Announced || v.State == meeting.Cancelled {
		return false
	}
	return !off.HasSchedule(end) || v.State == meeting.Polling && !off.HasSchedule(off.Next(end.AddDate(0, 0, 1)))
}

// absentNow is who counts as absent if the vote were opened now. A mark by hand
// comes first, then what the attendance says, then whether the person has a
// device connected, as far as that is known. From an opinion in writing nobody
// is absent: there are days to answer.
func (c scene) absentNow(v meeting.Voting, roll poll.Roll, l look, marks map[meeting.PersonID]bool) (out []meeting.PersonID) {
	if v.Plan.InAdvance {
		return nil
	}
	all := slices.Concat(roll.Voters, roll.Members)
	slices.Sort(all)
	for _, who := range slices.Compact(all) {
		off, marked := marks[who]
		if !marked {
			off = c.away(who, l)
		}
		if off {
			out = append(out, who)
		}
	}
	return out
}

// away reports whether somebody is not there, as far as anybody has noted it or
// his device tells. Who was noted absent and came after all has a device that is
// connected; who left may have left it on his desk. Where people were noted at
// all, nobody is there of whom neither is known.
func (c scene) away(who meeting.PersonID, l look) bool {
	connected := l.known && slices.Contains(l.view.Connected, who)
	switch c.State.Attendance.Latest(who).As {
	case attendance.Present:
		return false
	case attendance.Left, attendance.Phone:
		return true
	case attendance.Absent:
		return !connected
	}
	return !connected && (l.known || len(c.State.Attendance) > 0)
}

func (c scene) voteActions(item meeting.ItemID, v meeting.Voting, out *VoteRow) {
	id := v.ID
	out.CanEdit = v.State == meeting.Prepared && c.Can(meeting.PrepareVote{Item: item, Vote: id, Plan: v.Plan})
	out.CanRemove = c.Does(meeting.RemoveVote{Item: item, Vote: id})
	out.CanPose = !v.Plan.InAdvance && c.Does(meeting.PoseVote{Item: item, Vote: id})
	out.CanOpen = c.Does(meeting.OpenVote{Item: item, Vote: id})
	out.CanRemind = c.Does(meeting.RemindVoters{Item: item, Vote: id}) && len(v.PendingVoters()) > 0
	out.CanClose = c.Does(meeting.CloseVote{Item: item, Vote: id})
	out.CanExtend = out.CanClose && !v.Deadline.IsZero()
	out.CanCancel = c.Does(meeting.CancelVote{Item: item, Vote: id, Reason: "-"})
	out.CanRepeat = c.Does(meeting.RepeatVote{Item: item, Vote: id, NewID: id + "-again"})
	out.CanEnter, out.CanCorrect = c.entersFigures(item, v), c.correctsFigures(item, v)
	out.CanVoteFor = c.votesFor(v)
	out.CanAnnounce = c.Does(meeting.AnnounceVote{Item: item, Vote: id})
}

// MarkAbsent says by hand whether somebody counts as absent when a vote is
// opened; it is kept on this device until then.
func (c *Voting) MarkAbsent(at agenda.VoteAt, who meeting.PersonID, absent bool) {
	c.mu.Lock()
	if in := c.now(); in != nil {
		if in.absent[at] == nil {
			in.absent[at] = map[meeting.PersonID]bool{}
		}
		in.absent[at][who] = absent
	}
	c.mu.Unlock()
	c.device.Touch()
}

// PoseVote shows the question to the room.
func (c *Voting) PoseVote(at agenda.VoteAt) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.PoseVote{Item: at.Item, Vote: at.Vote})
}

// OpenVote begins to take ballots. Who is absent is as Votes shows it.
func (c *Voting) OpenVote(at agenda.VoteAt) (code string) {
	sc := sceneOf(c.device.Seen(), at.Meeting, c.device.Now())
	v, ok := sc.vote(at)
	if !ok {
		return protocol.CodeNotFound
	}
	l, marks := c.looked(at)
	absent := sc.absentNow(v, sc.rollOf(at.Item, v), l, marks)
	return c.device.Submit(at.Meeting, at.Item, meeting.OpenVote{Item: at.Item, Vote: at.Vote, Absent: absent})
}

// RemindVoters calls those who have not voted.
func (c *Voting) RemindVoters(at agenda.VoteAt) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.RemindVoters{Item: at.Item, Vote: at.Vote})
}

// ExtendVote gives more time, from now or from the end that was set. The end
// of an opinion in writing is on a working day.
func (c *Voting) ExtendVote(at agenda.VoteAt, by time.Duration) (code string) {
	sc := sceneOf(c.device.Seen(), at.Meeting, c.device.Now())
	v, ok := sc.vote(at)
	if !ok {
		return protocol.CodeNotFound
	}
	from := v.Deadline
	if from.Before(sc.Now) {
		from = sc.Now
	}
	until := from.Add(by)
	if v.Plan.InAdvance {
		until = sc.View.Roster.DaysOff.Next(until)
	}
	return c.device.Submit(at.Meeting, at.Item, meeting.ExtendVote{Item: at.Item, Vote: at.Vote, Until: until})
}

// CloseVote ends the taking of ballots.
func (c *Voting) CloseVote(at agenda.VoteAt) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.CloseVote{Item: at.Item, Vote: at.Vote})
}

// CancelVote ends a vote without a result, with a reason.
func (c *Voting) CancelVote(at agenda.VoteAt, reason string) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.CancelVote{Item: at.Item, Vote: at.Vote, Reason: reason})
}

// RepeatVote prepares a vote once more, openly with names, and tells which vote that is. There is one repetition at a time: until it was
// opened, asking again leads to the same, from whichever device.
func (c *Voting) RepeatVote(at agenda.VoteAt, openly bool) (again agenda.VoteAt, code string) {
	again = at
	sc := sceneOf(c.device.Seen(), at.Meeting, c.device.Now())
	v, ok := sc.vote(at)
	if !ok {
		return at, protocol.CodeNotFound
	}
	mode, before := v.Plan.Poll.Mode, 0
	if openly && mode == poll.Secret {
		mode = poll.NamedLive
	}
	for _, other := range sc.State.Contents[at.Item].Votes {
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

// AnnounceVote shows the result to everybody.
func (c *Voting) AnnounceVote(at agenda.VoteAt) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.AnnounceVote{Item: at.Item, Vote: at.Vote})
}

// RemoveVote takes a vote away that was not opened.
func (c *Voting) RemoveVote(at agenda.VoteAt) (code string) {
	return c.device.Submit(at.Meeting, at.Item, meeting.RemoveVote{Item: at.Item, Vote: at.Vote})
}

// ShownVote is the vote that the big screen shows of an item.
func ShownVote(v session.View, id string, device time.Time, item meeting.ItemID) *VoteShown {
	return sceneOf(v, id, device).voteShown(item)
}

// voteShown is the vote that the big screen shows of an item: an open one, or
// the last that was posed or announced.
func (c scene) voteShown(item meeting.ItemID) *VoteShown {
	var found *meeting.Voting
	for i, v := range c.State.Contents[item].Votes {
		if v.Plan.InAdvance && v.State != meeting.Announced {
			continue
		}
		switch v.State {
		case meeting.Polling:
			return c.shown(item, v)
		case meeting.Posed, meeting.PollClosed, meeting.Tallied, meeting.Announced:
			if found == nil || found.State == meeting.Announced || v.State != meeting.Announced {
				found = &c.State.Contents[item].Votes[i]
			}
		}
	}
	if found == nil {
		return nil
	}
	return c.shown(item, *found)
}

func (c scene) shown(item meeting.ItemID, v meeting.Voting) *VoteShown {
	roll := c.rollOf(item, v)
	out := &VoteShown{VoteAt: c.At(item, v), Question: v.Plan.Question, Mode: v.Plan.Poll.Mode, State: v.State, Choices: c.choices(v.Plan.Poll.Options),
		Needs: v.Plan.Poll.Requirement(roll), Taken: v.Voted.Len(), Voters: len(roll.Voters) + len(roll.Late), Absent: len(roll.Absent)}
	out.Timed, out.Left = c.left(v)
	if v.State == meeting.Announced {
		r := c.result(v, v.Result, v.Digest)
		out.Result = &r
	}
	return out
}

// byPrecedence sorts people by their order, then by name.
func (c scene) byPrecedence(who []meeting.PersonID) []meeting.PersonID {
	text.SortPeople(who, func(id meeting.PersonID) (int, string, string) {
		order := c.View.Roster.People[id].Order
		if p, ok := c.State.People[id]; ok {
			order = p.Order
		}
		return order, c.Name(id), string(id)
	})
	return who
}
