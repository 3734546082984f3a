package agenda

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
)

// mostNews bounds each list of what is to be read.
const mostNews = 60

// NewsKind says what has changed.
type NewsKind string

// The kinds of news.
const (
	NewsTime     NewsKind = "time"     // another time or place
	NewsItem     NewsKind = "item"     // an item was added
	NewsDocument NewsKind = "document" // a document was added
	NewsVersion  NewsKind = "version"  // a document was replaced
)

// Errand is one thing that leads to a meeting, an item or a document of it.
type Errand struct {
	Meeting string // its id
	Title   string // the meeting's
	Starts  time.Time
	// Item and Document are empty for what concerns the whole meeting; Number
	// and ItemTitle are the item's, "" where they are not for this person.
	Item              meeting.ItemID
	Number, ItemTitle string
	Document          DocumentRow
	// Kind is of news, When they came.
	Kind NewsKind
	When time.Time
	// Duty is why a document is to be read first.
	Duty Duty
}

// Duty is what a person has to do with an item.
type Duty string

// The duties.
const (
	DutyReport Duty = "report" // reports on it
	DutyVote   Duty = "vote"   // votes on it
	DutyDecide Duty = "decide" // decides with the others
)

// ToReadView is what of the coming meetings is new to a person, and what he
// should read first. Both are over all meetings at hand.
type ToReadView struct {
	// News is what came since he looked at the meeting last, the earliest
	// meeting first.
	News []Errand
	// First are documents of items on which he reports, decides or votes and
	// which he has not read to their end: of the earliest meeting first,
	// and of that what he never opened, or only an older version of.
	First []Errand
}

// ToRead is what of the coming meetings is new to this person, and what he
// should read first.
func (c *Agenda) ToRead() ToReadView { return toReadView(c.device.Seen(), c.device.Now()) }

// Saw says that the person has looked at a meeting as it is now: what comes
// later is new, on all of his devices. Where nothing was new, nothing is sent.
func (c *Agenda) Saw(id string) {
	v := c.device.Seen()
	at := SceneOf(v, id, c.device.Now())
	if v.NotesKnown[id] && at.coming() && (at.lookedAt().IsZero() || len(at.news()) > 0) {
		// Refused only where the outbox is full: then it is new another time.
		_ = c.device.SubmitInk(id, meeting.LayerID{}, true, meeting.MarkMeetingSeen{})
	}
}

func toReadView(v session.View, device time.Time) ToReadView {
	var out ToReadView
	for _, m := range v.List {
		c := SceneOf(v, m.ID, device)
		if !c.coming() {
			continue
		}
		out.News = append(out.News, c.news()...)
		out.First = append(out.First, c.first()...)
	}
	byMeeting := func(a, b Errand) int {
		return cmp.Or(a.Starts.Compare(b.Starts), cmp.Compare(a.Meeting, b.Meeting))
	}
	slices.SortStableFunc(out.News, byMeeting)
	slices.SortStableFunc(out.First, func(a, b Errand) int {
		return cmp.Or(byMeeting(a, b), cmp.Compare(a.Document.begun(), b.Document.begun()))
	})
	out.News, out.First = out.News[:min(len(out.News), mostNews)], out.First[:min(len(out.First), mostNews)]
	return out
}

// coming reports whether a meeting was sent and is not over.
func (c Scene) coming() bool {
	return c.State.Exists() && c.State.Phase != meeting.Draft && c.State.Phase != meeting.Closed && !past(MeetingRow{Phase: c.State.Phase, Starts: c.State.Starts, Ends: c.State.Ends}, c.Now)
}

// lookedAt is when this person looked at the meeting last; zero: never.
func (c Scene) lookedAt() time.Time { return c.View.Notes[c.ID].Seen() }

// news lists what came since this person looked at the meeting last. All of a
// meeting he never looked at is new: that is said of the meeting itself.
func (c Scene) news() []Errand {
	since := c.lookedAt()
	if since.IsZero() {
		return nil
	}
	var out []Errand
	tell := func(kind NewsKind, when time.Time, e Errand) {
		e.Kind, e.When = kind, when
		out = append(out, e)
	}
	if c.State.Rescheduled.At.After(since) {
		tell(NewsTime, c.State.Rescheduled.At, c.errand(""))
	}
	for _, id := range c.State.Agenda {
		i := c.State.Items[id]
		if i.State == meeting.Postponed || i.State == meeting.Withdrawn {
			continue
		}
		if i.Added.After(since) {
			tell(NewsItem, i.Added, c.errand(id))
			continue // it leads to its documents
		}
		if !c.State.MaySee(c.Me, id) {
			continue
		}
		for _, d := range c.State.Contents[id].Documents {
			row := c.Document(id, d)
			if !d.Latest().At.After(since) || row.Known() {
				continue
			}
			e := c.errand(id)
			e.Document = row
			kind := NewsVersion
			if v, _ := d.Version(1); v.At.After(since) && row.ReadPage == 0 {
				kind = NewsDocument
			}
			tell(kind, d.Latest().At, e)
		}
	}
	return out
}

func (c Scene) errand(item meeting.ItemID) Errand {
	e := Errand{Meeting: c.ID, Title: c.State.Title, Starts: c.State.Starts}
	if item != "" {
		e.Item, e.Number, e.ItemTitle = item, c.State.Number(item), c.State.ItemDetails(item).Title
	}
	return e
}

// first lists the documents that this person has to know for his part in the
// meeting and has not read to their end.
func (c Scene) first() []Errand {
	var out []Errand
	for _, id := range c.State.Agenda {
		i := c.State.Items[id]
		duty := c.duty(id)
		if duty == "" || !c.State.MaySee(c.Me, id) || i.State != meeting.Waiting && i.State != meeting.Running && i.State != meeting.Suspended {
			continue
		}
		for _, d := range c.State.Contents[id].Documents {
			row := c.Document(id, d)
			if row.Known() && row.ReadPage >= row.Pages-1 { // two pages may lie side by side
				continue
			}
			e := c.errand(id)
			e.Document, e.Duty = row, duty
			out = append(out, e)
		}
	}
	return out
}

func (c Scene) duty(item meeting.ItemID) Duty {
	i, me := c.State.Items[item], c.State.People[c.Me]
	switch {
	case c.State.ItemDetails(item).Reporter == c.Me && c.Me != "":
		return DutyReport
	case !me.Member && !me.Has(meeting.Chair):
		return ""
	case i.Kind == meeting.ItemVote:
		return DutyVote
	case i.Kind == meeting.ItemDecision:
		return DutyDecide
	}
	return ""
}
