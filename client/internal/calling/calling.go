// Package calling is how participants call for what they need, how secretaries
// see to it, and how those who run a meeting tell the others something.
package calling

import (
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/shared/desk"
	"phonghop/shared/meeting"
)

// Call is somebody who needs something.
type Call struct {
	desk.ServiceRequest
	Who  device.PersonRow
	Seat int // 0: none
	// Gone: this person takes part no more, and nothing can be told to him.
	Gone bool
}

// View is what one has called for, and what others have.
type View struct {
	// CanCall: this person can call now.
	CanCall bool
	// Mine are one's own calls that wait, and the last one that is over.
	Mine []desk.ServiceRequest
	// Serves: this person sees to the calls of others, Waiting, the oldest first.
	Serves  bool
	Waiting []Call
	// Tells: this person gives notices. Item is the running one, if he sees it.
	Tells bool
	Item  meeting.ItemID
}

// Notice is a word of the chair's or a secretary's that was not put away here.
type Notice struct {
	ID   desk.AnnouncementID
	From string
	Text string
	At   time.Time
}

// lasts is how long a notice is shown to who has not put it away: later it says
// nothing any more.
const lasts = 3 * time.Hour

// Calling is how a person calls, serves and tells.
type Calling struct{ device device.Host }

// New has a person call on a device.
func New(d device.Host) *Calling { return &Calling{d} }

// Calls are the calls in a meeting.
func (c *Calling) Calls(id string) View {
	return viewOf(agenda.SceneOf(c.device.Seen(), id, c.device.Now()))
}

func viewOf(c agenda.Scene) View {
	s := c.State
	out := View{CanCall: s.MaySeeInbox(c.Me, c.Me) && s.MayCheckIn(c.Me, c.Now), Serves: s.MaySeeSecretariat(c.Me, "") && s.Phase != meeting.Closed}
	out.Tells = s.Phase != meeting.Draft && s.Phase != meeting.Closed && (s.People[c.Me].Has(meeting.Secretary) || s.MayChair(c.Me))
	if s.MaySee(c.Me, s.Current) {
		out.Item = s.Current
	}
	for n, call := range s.Inboxes[c.Me].ServiceRequests {
		if call.IsPending() || n == len(s.Inboxes[c.Me].ServiceRequests)-1 {
			out.Mine = append(out.Mine, call)
		}
	}
	if out.Serves {
		for _, call := range s.Secretariat[""].ServiceRequests {
			if call.IsPending() {
				p, _ := s.Person(call.Person)
				_, there := s.People[call.Person]
				out.Waiting = append(out.Waiting, Call{call, agenda.ParticipantOf(p), s.Seating.SeatOf(call.Person), !there})
			}
		}
	}
	return out
}

// NoticePeople are those to whom something can be told alone, by precedence.
func (c *Calling) NoticePeople(id string) (out []device.PersonRow) {
	v := c.device.Seen()
	for _, p := range agenda.ByPrecedence(v.Meetings[id]) {
		if p.Person != v.Me.ID && !p.Has(meeting.Projector) {
			out = append(out, agenda.ParticipantOf(p))
		}
	}
	return out
}

// Call calls for something; only a question has a text.
func (c *Calling) Call(id string, kind desk.ServiceKind, text string) (code string) {
	return c.device.Submit(id, "", meeting.RequestService{Call: desk.ServiceRequestID(uuid.NewString()), Type: kind, Text: text})
}

// MarkCall says where a call stands: secretaries, and who withdraws his own.
func (c *Calling) MarkCall(id string, call desk.ServiceRequestID, to desk.ServiceState) (code string) {
	return c.device.Submit(id, "", meeting.SetServiceState{Call: call, State: to})
}

// GiveNotice tells something to all, to those who see an item, or to one person.
func (c *Calling) GiveNotice(id string, item meeting.ItemID, to meeting.PersonID, text string) (code string) {
	return c.device.Submit(id, item, meeting.Announce{Notice: desk.AnnouncementID(uuid.NewString()), Item: item, To: to, Text: text})
}

// record names where the device keeps which notices were put away.
func record(id string) string { return "notices-" + id }

// Notices are those for this person that were not put away, the oldest first.
func (c *Calling) Notices(id string) []Notice {
	s := agenda.SceneOf(c.device.Seen(), id, c.device.Now())
	away := c.away(id)
	var out []Notice
	add := func(all desk.Announcements) {
		for _, n := range all {
			if n.By != s.Me && s.Now.Sub(n.At) < lasts && !slices.Contains(away, string(n.ID)) {
				out = append(out, Notice{n.ID, s.Name(n.By), n.Text, n.At})
			}
		}
	}
	add(s.State.Announcements)
	add(s.State.Inboxes[s.Me].Announcements)
	for _, item := range s.State.Agenda {
		add(s.State.Contents[item].Announcements)
	}
	slices.SortStableFunc(out, func(a, b Notice) int { return a.At.Compare(b.At) })
	return out
}

func (c *Calling) away(id string) []string {
	in := c.device.Stay()
	if in == nil {
		return nil
	}
	data, _ := in.Area.Kept(record(id))
	return strings.Fields(string(data))
}

// keptAway is how many notices that were put away are remembered; older ones are over.
const keptAway = 200

// PutAway has a notice not shown any more on this device.
func (c *Calling) PutAway(id string, n desk.AnnouncementID) {
	in := c.device.Stay()
	if in == nil {
		return
	}
	all := append(c.away(id), string(n))
	_ = in.Area.Keep(record(id), []byte(strings.Join(all[max(0, len(all)-keptAway):], " "))) // not kept, it is shown once more
	c.device.Touch()
}
