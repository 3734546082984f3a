package agenda

import (
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
	"phonghop/shared/text"
)

// Keys of words that stand for data.
const (
	keyRestricted = "state.restricted"
	keyDiscarded  = "meetings.discarded"
)

// PhaseKeys name where a meeting stands.
var PhaseKeys = map[meeting.Phase]string{
	meeting.Draft: "meetings.draft", meeting.Published: "meetings.published", meeting.Open: "meetings.open",
	meeting.Paused: "meetings.paused", meeting.Adjourned: "meetings.adjourned", meeting.Closed: "meetings.closed",
}

var stateKeys = map[meeting.ItemState]string{
	meeting.Waiting: "agenda.planned", meeting.Running: "agenda.running", meeting.Suspended: "agenda.paused",
	meeting.Done: "agenda.done", meeting.Postponed: "agenda.postponed", meeting.Withdrawn: "agenda.withdrawn",
}

// Scene is one moment of one meeting as one person sees it; the models are
// computed from it.
type Scene struct {
	View  session.View
	ID    string
	State meeting.State
	Me    meeting.PersonID
	Now   time.Time // the server's
}

// SceneOf is a meeting as the session sees it now; device is the device's clock.
func SceneOf(v session.View, id string, device time.Time) Scene {
	return Scene{View: v, ID: id, State: v.Meetings[id], Me: v.Me.ID, Now: v.Now(device)}
}

// Can reports whether the command would be carried out.
func (c Scene) Can(cmd meeting.Command) bool {
	_, err := meeting.Decide(c.State, meeting.Actor{Person: c.Me, Admin: c.View.Me.Admin}, cmd, c.Now)
	return err == nil
}

// Does reports whether the command would be carried out and change something.
func (c Scene) Does(cmd meeting.Command) bool {
	events, err := meeting.Decide(c.State, meeting.Actor{Person: c.Me, Admin: c.View.Me.Admin}, cmd, c.Now)
	return err == nil && len(events) > 0
}

// Status is for the head of a screen that shows this meeting.
func (c Scene) Status() Status {
	st := StatusOf(c.View)
	for _, content := range c.State.Contents {
		for _, d := range content.Documents {
			st.Documents++
			if c.View.Documents[d.Latest().Hash].Complete() {
				st.Ready++
			}
		}
	}
	return st
}

// lacksShown is how many titles have room at the foot of a phone.
const lacksShown = 3

// StatusOf is for the head of a screen that shows no meeting.
func StatusOf(v session.View) Status {
	st := Status{Link: v.Link, Pending: v.Pending, Unkept: v.Unkept}
	lacks := v.Restored.Lacks
	few := min(len(lacks), lacksShown)
	st.Restored, st.Lacks, st.More = v.Restored.Notes, strings.Join(lacks[:few], "; "), len(lacks)-few
	if v.Why != nil {
		st.WhyCode = device.ScreenCode(v.Why.Code)
	}
	return st
}

// Name is that of a participant, or of somebody of the room.
func (c Scene) Name(who meeting.PersonID) string {
	if p, ok := c.State.Person(who); ok {
		return p.Name
	}
	return c.View.Roster.People[who].Name
}

// Document is one document of an item.
func (c Scene) Document(item meeting.ItemID, d meeting.Document) DocumentRow {
	v := d.Latest()
	row := DocumentRow{Item: item, ID: d.ID, Title: d.Title, Kind: d.Kind, Name: v.Name, Hash: v.Hash, Version: v.Number,
		Pages: v.Pages, Bytes: v.Bytes, Loading: c.View.Documents[v.Hash]}
	row.Loading.Pages = v.Pages
	row.Came, row.Afterwards = v.At, d.Afterwards
	if p, ok := c.View.Notes[c.ID].Position(meeting.LayerID{Item: item, Document: d.ID}); ok {
		row.ReadPage, row.ReadVersion = p.Page, p.Version
	}
	if at := Presented(c.State); at.Item == item && at.Place.Document == d.ID {
		row.PresentedPage = at.Place.Page
	}
	return row
}

// Item is one item of the agenda.
func (c Scene) Item(id meeting.ItemID) ItemRow { return c.numbered(id, c.State.Number(id)) }

func (c Scene) numbered(id meeting.ItemID, number string) ItemRow {
	i := c.State.Items[id]
	b := c.State.ItemDetails(id)
	row := ItemRow{ID: id, Number: number, Parent: i.Parent, Wider: i.Wider, Title: b.Title, Unit: b.Unit, Reporter: c.Name(b.Reporter), ReporterID: b.Reporter,
		Kind: i.Kind, State: i.State, StateKey: stateKeys[i.State], Current: c.State.Current == id, Restricted: i.Restricted,
		Readable: c.State.MaySee(c.Me, id), Audience: i.Audience, Planned: time.Duration(i.Minutes) * time.Minute, Used: i.Elapsed(c.Now)}
	if row.Title == "" {
		row.TitleKey = keyRestricted
	}
	row.Over = row.Planned > 0 && row.Used > row.Planned
	row.Late, row.New = !i.Added.IsZero(), i.Added.After(c.lookedAt()) && !c.lookedAt().IsZero()
	content := c.State.Contents[id]
	row.Reason = content.Reason
	for _, d := range content.Documents {
		row.Documents = append(row.Documents, c.Document(id, d))
	}
	row.Votes, row.Conclusion = c.itemVotes(id), c.standing(id)
	return row
}

// Withheld is what everybody may know of an item: its place, and no words.
func (i ItemRow) Withheld() ItemRow {
	return ItemRow{ID: i.ID, Number: i.Number, Parent: i.Parent, Kind: i.Kind, State: i.State, StateKey: i.StateKey, Current: i.Current,
		Restricted: i.Restricted, Planned: i.Planned, Used: i.Used, Over: i.Over, TitleKey: keyRestricted}
}

func (c Scene) items() []ItemRow {
	out := make([]ItemRow, 0, len(c.State.Agenda))
	numbers, at := c.State.Numbers(), map[meeting.ItemID]int{}
	for n, id := range c.State.Agenda {
		row := c.numbered(id, numbers[id])
		at[id] = n
		out = append(out, row)
		if p, ok := at[row.Parent]; ok {
			out[p].Children++
		}
	}
	return out
}

// RestrictedNow reports whether something runs that is not for this person.
func (c Scene) RestrictedNow() bool {
	return c.State.Current != "" && !c.State.MaySee(c.Me, c.State.Current)
}

// Presenting is what the presenter shows, as far as it is for this person.
func (c Scene) Presenting() PresentingView {
	at := Presented(c.State)
	content := c.State.Contents[c.State.Current]
	if c.State.Current == "" || c.RestrictedNow() {
		return PresentingView{}
	}
	out := PresentingView{Spot: at, Presenter: c.Name(content.Presenter), IsMe: c.Turns(content)}
	if d, ok := content.Document(at.Place.Document); ok {
		v, _ := d.Version(at.Place.Version)
		out.Document, out.Pages, out.Old = d.Title, v.Pages, d.Latest().Number > v.Number
	}
	out.Unsent = out.IsMe && c.unsentPage()
	return out
}

// answersSoon is how long a wish may be on its way before it is said to wait.
const answersSoon = 2 * time.Second

// unsentPage reports whether the page that this device presents is shown here
// only: the server was not reached, or does not answer.
func (c Scene) unsentPage() bool {
	return slices.ContainsFunc(c.View.Outbox, func(p replica.Pending) bool {
		show, ok := p.Command.(meeting.ShowPage)
		return ok && !p.Acknowledged && show.Item == c.State.Current && (c.View.Link != session.Live || c.Now.Sub(p.At) > answersSoon)
	})
}

// Turns reports whether the person turns the pages for all: the presenter,
// and a secretary who acts for the chair while that one presents.
func (c Scene) Turns(content meeting.Content) bool {
	if content.Presenter == "" {
		return false
	}
	if content.Presenter == c.Me {
		return true
	}
	return content.Presenter == c.State.Presiding && slices.Contains(c.State.Acting, c.Me)
}

// MeetingOf is the agenda as a participant sees it.
func MeetingOf(v session.View, id string, clock time.Time) MeetingView {
	c := SceneOf(v, id, clock)
	out := MeetingView{Status: c.Status(), ID: id, Exists: c.State.Exists(), GoneCode: device.ScreenCode(v.Gone[id]), Now: c.Now}
	if !out.Exists {
		return out
	}
	s := c.State
	me := s.People[c.Me]
	out.Title, out.Kind, out.Place, out.Address = s.Title, s.Description.Kind, s.Place, s.Address
	out.Phase, out.PhaseKey = s.Phase, c.phaseKey()
	out.Starts, out.Ends, out.Resumes = s.Starts, s.Ends, s.Resumes
	out.Presiding = c.Name(s.Presiding)
	out.Items, out.Current = c.items(), s.Current
	if n := len(s.Sittings); n > 0 && s.Sittings[n-1].Ended.IsZero() {
		out.OpenedAt = s.Sittings[n-1].Started
	}
	out.Me = me
	out.IsChair = s.MayChair(c.Me) || me.Has(meeting.Chair)
	out.IsSecretary = me.Has(meeting.Secretary)
	out.IsProjector = me.Has(meeting.Projector)
	out.Invitation, out.CheckIn = c.invitation(), c.checkIn()
	out.RestrictedNow = c.RestrictedNow()
	out.Presenting = c.Presenting()
	return out
}

// phaseKey is the word for where the meeting stands. It was not sent to anybody
// as long as that waits on this device.
func (c Scene) phaseKey() string {
	waits := c.State.Phase == meeting.Published && slices.ContainsFunc(c.View.Outbox, func(p replica.Pending) bool {
		_, sends := p.Command.(meeting.Publish)
		return sends && !p.Acknowledged && p.Stream == protocol.MeetingStream(c.ID)
	})
	if waits {
		return "meetings.publishing"
	}
	if c.State.IsDiscarded() {
		return keyDiscarded
	}
	return PhaseKeys[c.State.Phase]
}

// ParticipantOf is somebody of a meeting.
func ParticipantOf(p meeting.Participant) device.PersonRow {
	return device.PersonRow{ID: p.Person, Name: p.Name, Position: p.Position, Unit: p.Unit, Screen: p.Has(meeting.Projector), Order: p.Order}
}

// ByPrecedence lists a meeting's people: order, then name, then id.
func ByPrecedence(s meeting.State) []meeting.Participant {
	out := make([]meeting.Participant, 0, len(s.People))
	for _, p := range s.People {
		out = append(out, p)
	}
	text.SortPeople(out, func(p meeting.Participant) (int, string, string) { return p.Order, p.Name, string(p.Person) })
	return out
}

// InSitting reports whether a sitting is under way, breaks included.
func InSitting(p meeting.Phase) bool { return p == meeting.Open || p == meeting.Paused }

// past: a planned meeting whose day is over and which nobody opened. An
// adjourned one goes on at a time nobody noted, so that it stays in sight.
func past(m MeetingRow, now time.Time) bool {
	end := m.Ends
	if end.IsZero() {
		end = m.Starts
	}
	return m.Phase == meeting.Published && !end.IsZero() && now.Sub(end) > 24*time.Hour
}

// sittingLast is how long a sitting can take, into the night too.
const sittingLast = 12 * time.Hour

// Forgotten reports whether a sitting is one that nobody ended: it began long
// ago, and the meeting is not planned for today.
func Forgotten(m protocol.MeetingSummary, now time.Time) bool {
	began := m.Since
	if began.IsZero() {
		began = m.Starts
	}
	return InSitting(meeting.Phase(m.Phase)) && !PlannedToday(m, now) && !began.IsZero() && now.Sub(began) > sittingLast
}

// PlannedToday reports whether one of the days a meeting is planned for is this
// one, as the room's clock has it.
func PlannedToday(m protocol.MeetingSummary, now time.Time) bool {
	day := func(t time.Time) string { return t.Local().Format(time.DateOnly) }
	return !m.Starts.IsZero() && day(m.Starts) <= day(now) && day(now) <= max(day(m.Starts), day(m.Ends))
}

// sameDay compares in the room's zone, which is the device's own: a meeting
// room's devices stand in the room.
func sameDay(a, b time.Time) bool {
	ay, am, ad := a.Local().Date()
	by, bm, bd := b.Local().Date()
	return ay == by && am == bm && ad == bd
}
