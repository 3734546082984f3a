package running

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/session"
	"phonghop/client/internal/voting"
	"phonghop/client/internal/writing"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// Projector is the room's big screen. It shows what is so now, whenever it was
// switched on: the meeting in sitting; for a while one that has just ended;
// else today's next.
func (c *Running) Projector() ProjectorView {
	v, clock := c.device.Seen(), c.device.Now()
	out := ProjectorView{Status: agenda.StatusOf(v), Room: v.Roster.Name, Now: v.Now(clock)}
	if m, awaited, ok := projected(v.List, out.Now); ok {
		out = projectorView(v, m.ID, clock)
		if out.Meeting == "" { // it has not come, or is not followed any more
			p := meeting.Phase(m.Phase)
			out.Meeting, out.Title, out.Phase, out.PhaseKey, out.Starts, out.Place = m.ID, m.Title, p, agenda.PhaseKeys[p], m.Starts, m.Place
		}
		out.Awaited = awaited && !agenda.InSitting(out.Phase)
	}
	d := c.device.Door()
	out.Room, out.Join, out.JoinLink, out.Code = cmp.Or(out.Room, d.Room), d.Join, d.Link, d.Code
	if out.Meeting != "" && d.Link != "" { // who scans it comes to this meeting
		out.JoinLink += "&here=" + out.Meeting
	}
	return out
}

// endShown is how long the big screen says that a meeting, or a sitting, has ended.
const endShown = 15 * time.Minute

// projected is the meeting that the big screen is about; awaited says that its
// next sitting is still to begin. Of several in sitting it is one in which this
// screen takes part, then the one that was opened last. One that nobody ended
// (agenda.Forgotten) is there only where nothing else is on.
func projected(list []protocol.MeetingSummary, now time.Time) (m protocol.MeetingSummary, awaited, ok bool) {
	var runs, forgotten, ended, next []protocol.MeetingSummary
	for _, m := range list {
		switch p := meeting.Phase(m.Phase); {
		case agenda.Forgotten(m, now):
			forgotten = append(forgotten, m)
		case agenda.InSitting(p):
			runs = append(runs, m)
		case (p == meeting.Closed || p == meeting.Adjourned) && now.Sub(m.Since) < endShown:
			ended = append(ended, m)
		case (p == meeting.Published || p == meeting.Adjourned) && agenda.PlannedToday(m, now):
			next = append(next, m)
		}
	}
	away := func(m protocol.MeetingSummary) time.Duration { return m.Starts.Sub(now).Abs() }
	latest := func(a, b protocol.MeetingSummary) int {
		return cmp.Or(b.Since.Compare(a.Since), b.Starts.Compare(a.Starts), cmp.Compare(a.ID, b.ID))
	}
	slices.SortFunc(runs, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(cmp.Compare(len(b.Roles), len(a.Roles)), latest(a, b))
	})
	slices.SortFunc(forgotten, latest)
	slices.SortFunc(ended, latest)
	slices.SortFunc(next, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(cmp.Compare(away(a), away(b)), cmp.Compare(a.ID, b.ID))
	})
	if len(next) > 0 && away(next[0]) < endShown {
		ended = nil // people come in for the next one
	}
	switch {
	case len(runs) > 0:
		return runs[0], false, true
	case len(ended) > 0:
		return ended[0], false, true
	case len(next) > 0:
		return next[0], true, true
	case len(forgotten) > 0:
		return forgotten[0], false, true
	}
	return m, false, false
}

func projectorView(v session.View, id string, device time.Time) ProjectorView {
	c := sceneOf(v, id, device)
	out := ProjectorView{Status: c.Status(), Room: v.Roster.Name, Now: c.Now}
	s := c.State
	if !s.Exists() {
		return out
	}
	out.Meeting, out.Title, out.Phase, out.PhaseKey = id, s.Title, s.Phase, agenda.PhaseKeys[s.Phase]
	out.Starts, out.Place, out.Resumes, out.Wall = s.Starts, s.Place, s.Resumes, s.ProjectorView
	out.RestrictedNow = c.RestrictedNow()
	if !agenda.InSitting(s.Phase) {
		out.Expected, out.Guests = c.expected()
		return out
	}
	if out.RestrictedNow {
		return out
	}
	if s.ProjectorView == meeting.ProjectorSeats {
		out.Seats = attending.SeatsOf(c.Scene)
		out.Seats.Status = agenda.Status{}
	}
	if s.Current == "" || s.ProjectorView == meeting.ProjectorAgenda {
		out.Items = c.stillToCome()
	}
	if s.Current == "" {
		return out
	}
	out.Item = c.Item(s.Current)
	p := c.Presenting()
	out.Presenter, out.Spot = p.Presenter, p.Spot
	if who := s.Contents[s.Current].Floor.Speech.Person; who != "" {
		out.Speaker = c.Name(who)
	}
	out.Reports = p.Presenter != "" && s.Contents[s.Current].Presenter == s.ItemDetails(s.Current).Reporter
	out.Vote = voting.ShownVote(v, id, device, s.Current)
	if d, ok := s.Contents[p.Spot.Item].Document(p.Spot.Place.Document); ok {
		shown, _ := d.Version(p.Spot.Place.Version)
		out.Document = c.Document(p.Spot.Item, d)
		out.Hash, out.Page, out.Pages = shown.Hash, p.Spot.Place.Page, shown.Pages
	}
	if part, ok := v.Parts[protocol.ItemStream(id, string(s.Current))]; ok && part.Place == p.Spot.Place {
		out.Part = &part
	}
	return out
}

// expected lists who comes, as far as people said: those on the roll and who sit
// with them by name, guests by their number, because what they are invited to may
// be restricted.
func (c scene) expected() (names []Expected, guests int) {
	for _, p := range agenda.ByPrecedence(c.State) {
		answer := c.State.RSVPs[p.Person]
		switch {
		case p.Has(meeting.Guest):
			if answer.Reply != meeting.Absent {
				guests++
			}
		case p.StandInFor != "":
			names = append(names, Expected{Name: p.Name, Position: p.Position, For: c.Name(p.StandInFor)})
		case !p.ExpectsRSVP() || answer.Reply == meeting.Absent || c.represented(p.Person):
		case answer.Reply == meeting.StandsIn:
			names = append(names, Expected{Name: answer.Name, Position: answer.Position, For: p.Name})
		default:
			names = append(names, Expected{Name: p.Name, Position: p.Position})
		}
	}
	return names, guests
}

// represented reports whether another participant stands in for somebody.
func (c scene) represented(who meeting.PersonID) bool {
	for _, p := range c.State.People {
		if p.StandInFor == who {
			return true
		}
	}
	return false
}

// stillToCome is the agenda from the running item on, or from the next one;
// what was left out before it comes last. A screen that may show a restricted
// item does so in its turn: the whole room reads the agenda.
func (c scene) stillToCome() (out []agenda.ItemRow) {
	s := c.State
	at := slices.Index(s.Agenda, c.following(s.Current))
	if s.Current != "" {
		at = slices.Index(s.Agenda, s.Current)
	}
	if at < 0 {
		return nil // all is done
	}
	for _, id := range slices.Concat(s.Agenda[at:], s.Agenda[:at]) {
		switch s.Items[id].State {
		case meeting.Waiting, meeting.Running, meeting.Suspended:
			row := c.Item(id)
			if row.Restricted && !row.Current {
				row = row.Withheld()
			}
			out = append(out, row)
		}
	}
	return out
}

// ProjectorInk is what the room's big screen shows of writing: the shared
// layer only.
func (c *Running) ProjectorInk() writing.InkView {
	v := c.Projector()
	return c.writing.Common(v.Meeting, v.Spot)
}
