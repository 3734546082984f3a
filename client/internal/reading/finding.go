package reading

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	index "phonghop/shared/finding"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Among narrows a choice of meetings. Its zero value is all.
type Among struct {
	Year int // in which it is planned to start, on this device's clock; 0: any
	Kind string
	Unit string // of one of its items
}

// span is from when on and before when a meeting is to start; zero: any time.
func (a Among) span() (after, before time.Time) {
	if a.Year == 0 {
		return after, before
	}
	return time.Date(a.Year, 1, 1, 0, 0, 0, 0, time.Local), time.Date(a.Year+1, 1, 1, 0, 0, 0, 0, time.Local)
}

// Has reports whether a meeting is among them, by what the list says of it: that
// is nothing of units.
func (a Among) Has(kind string, starts time.Time) bool {
	return (a.Kind == "" || a.Kind == kind) && (a.Year == 0 || !starts.IsZero() && starts.Local().Year() == a.Year)
}

// MeetingsFound is what a search over all meetings has found so far.
type MeetingsFound struct {
	Typed string // "" while nothing is looked for
	Among Among
	Busy  bool
	// Code is why it failed, "" if it did not.
	Code string
	// Exact: accents count, because some were typed.
	Exact    bool
	Meetings []protocol.MeetingMatch
	// More: FindMore goes on.
	More bool
	// Kept: without the server, only what is on the device was searched.
	Kept bool
}

// finding is a search over all meetings. The room's lock guards view and next.
type finding struct {
	query  text.Query
	cancel context.CancelFunc
	view   MeetingsFound
	next   int
	// then has the found meetings as the device knew them when they were found.
	then map[string]meeting.State
}

// On reports whether something is looked for.
func (m MeetingsFound) On() bool { return m.Typed != "" || m.Among.Unit != "" }

// Units are those of the room's people, for Among.
func (c *Reading) Units() (out []string) {
	for _, p := range c.device.Seen().Roster.People {
		if p.Unit != "" {
			out = append(out, p.Unit)
		}
	}
	slices.SortFunc(out, func(a, b string) int { return cmp.Or(cmp.Compare(text.SortKey(a), text.SortKey(b)), cmp.Compare(a, b)) })
	return slices.Compact(out)
}

// FindMeetings looks for a phrase in all meetings that this person may see: on
// the server where it can be reached, else in what is on the device. It takes the
// place of the search before; MeetingsFound tells how far it is. With a unit
// nothing needs to be typed. Else text without letters and digits ends searching,
// and is refused with invalid where it is not empty.
func (c *Reading) FindMeetings(in Among, typed string) (code string) {
	typed = strings.TrimSpace(typed)
	q, ok := text.ParseQuery(typed)
	c.mu.Lock()
	defer c.device.Touch()
	defer c.mu.Unlock()
	if c.finding != nil {
		c.finding.cancel()
		c.finding = nil
	}
	if !ok && (typed != "" || in.Unit == "") || c.device.Stay() == nil {
		if typed == "" {
			return ""
		}
		return protocol.CodeInvalid
	}
	c.finding = &finding{query: q, view: MeetingsFound{Typed: typed, Among: in, Exact: q.Exact()}, then: map[string]meeting.State{}}
	c.findOn(c.finding)
	return ""
}

// FindMore goes on with the search, where there is more.
func (c *Reading) FindMore() {
	c.mu.Lock()
	defer c.device.Touch()
	defer c.mu.Unlock()
	if f := c.finding; f != nil && f.view.More && !f.view.Busy && c.device.Stay() != nil {
		c.findOn(f)
	}
}

// MeetingsFound is what the search over all meetings has found so far. What the
// device knows to be for others by now is left out.
func (c *Reading) MeetingsFound() MeetingsFound {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.finding == nil {
		return MeetingsFound{}
	}
	v, seen := c.finding.view, c.device.Seen()
	var left []protocol.MeetingMatch
	listed := make(map[string]bool, len(seen.List))
	for _, m := range seen.List {
		listed[m.ID] = true
	}
	for _, m := range v.Meetings {
		id := m.Meeting.ID
		if _, gone := seen.Gone[id]; gone || !listed[id] {
			continue
		}
		s, here := seen.Meetings[id]
		if here {
			m = stillFor(c.finding.then[id], s, seen.Me.ID, m)
		}
		if len(m.Hits) > 0 || v.Typed == "" && (!here || ofUnit(s, seen.Me.ID, v.Among)) {
			left = append(left, m)
		}
	}
	v.Meetings = left
	return v
}

// ofUnit reports whether a person may know of an item of the unit that is looked for.
func ofUnit(s meeting.State, who meeting.PersonID, in Among) bool {
	q, asked := text.ParseQuery(in.Unit)
	return !asked || index.New(s).MatchesUnit(s, who, q)
}

// stillFor leaves of a meeting what a person may see now. Of the number of pages
// nobody knows which items they are in: where one may have been closed to him since
// then, only the places are counted.
func stillFor(then, now meeting.State, who meeting.PersonID, m protocol.MeetingMatch) protocol.MeetingMatch {
	var left []protocol.MeetingHit
	pages := 0
	for _, p := range m.Hits {
		if p.Item == "" || now.MaySee(who, meeting.ItemID(p.Item)) {
			left = append(left, p)
			if p.In == protocol.InPage {
				pages++
			}
		}
	}
	closed := len(left) < len(m.Hits)
	if !then.Exists() {
		then.Agenda = now.Agenda // nobody knows what was closed to him already
	}
	for _, i := range then.Agenda {
		closed = closed || !now.MaySee(who, i) && (!then.Exists() || then.MaySee(who, i))
	}
	if m.Hits = left; closed {
		m.Pages = pages
	}
	return m
}

// findOn has the next part of a search carried out. The caller holds the lock.
func (c *Reading) findOn(f *finding) {
	stay := c.device.Stay()
	ctx, cancel := context.WithCancel(stay.Context)
	f.cancel = cancel
	f.view.Busy, f.view.Code = true, ""
	in, typed, from := f.view.Among, f.view.Typed, f.next
	c.device.Go(func() {
		defer cancel()
		err := error(&session.Problem{Code: session.CodeNetwork})
		var found protocol.MeetingSearchResponse
		if link := c.device.Seen().Link; link != session.Offline && link != session.Ended {
			asked := session.MeetingsAsked{Typed: typed, Kind: in.Kind, Unit: in.Unit}
			asked.After, asked.Before = in.span()
			found, err = stay.Session.Server().FindMeetings(ctx, asked, from)
		}
		if session.CodeOf(err) == session.CodeNetwork && ctx.Err() == nil {
			c.findHere(ctx, stay.Session, f)
			found, err = protocol.MeetingSearchResponse{}, nil
		}
		then := map[string]meeting.State{}
		for _, m := range found.Meetings {
			then[m.Meeting.ID], _ = stay.Session.Has(m.Meeting.ID)
		}
		c.found(ctx, f, func() {
			f.view.Busy, f.view.More, f.next = false, found.Next > from, found.Next
			f.view.Meetings = append(f.view.Meetings, found.Meetings...)
			maps.Copy(f.then, then)
			if err != nil {
				f.view.Code = device.Code(err)
			}
		})
	})
}

// found changes a search that was not replaced meanwhile.
func (c *Reading) found(ctx context.Context, f *finding, change func()) {
	c.mu.Lock()
	if c.finding == f && ctx.Err() == nil {
		change()
	}
	c.mu.Unlock()
	c.device.Touch()
}

// findHere searches the meetings on the device, the latest first, and tells of
// each that has the phrase. Of those of which nothing is here it knows what the
// list says.
func (c *Reading) findHere(ctx context.Context, s *session.Session, f *finding) {
	c.found(ctx, f, func() { f.view.Kept, f.view.Meetings = true, nil })
	seen := c.device.Seen()
	for _, line := range seen.List {
		if ctx.Err() != nil {
			return
		}
		if !f.view.Among.Has(line.Kind, line.Starts) {
			continue
		}
		m, here := s.Has(line.ID)
		if !here {
			m = meeting.State{Description: meeting.Description{Title: line.Title, Kind: line.Kind, Place: line.Place}}
		}
		if !ofUnit(m, seen.Me.ID, f.view.Among) {
			continue
		}
		one := protocol.MeetingMatch{Meeting: line, Hits: index.New(m).Find(m, seen.Me.ID, f.query, protocol.MaxMeetingHits)}
		if f.view.Typed != "" {
			pagesHere(ctx, s, m, seen.Me.ID, f.query, &one)
		}
		if len(one.Hits) > 0 || f.view.Typed == "" {
			c.found(ctx, f, func() { f.view.Meetings, f.then[line.ID] = append(f.view.Meetings, one), m })
		}
	}
}

// pagesHere adds the pages on the device that have the phrase.
func pagesHere(ctx context.Context, s *session.Session, m meeting.State, who meeting.PersonID, q text.Query, to *protocol.MeetingMatch) {
	searched := map[string]bool{}
	for _, item := range m.Agenda {
		if !m.MaySee(who, item) {
			continue
		}
		for _, d := range m.Contents[item].Documents {
			v := d.Latest()
			if searched[v.Hash] {
				continue
			}
			searched[v.Hash] = true
			for page := 1; page <= v.Pages && ctx.Err() == nil; page++ {
				data, ok := s.KeptText(session.Ref{Meeting: to.Meeting.ID, Item: item, Hash: v.Hash}, page)
				if !ok {
					continue
				}
				places, _ := findIn(data, q)
				if len(places) == 0 {
					continue
				}
				if to.Pages++; to.Pages <= protocol.MaxMeetingHits {
					at := places[0]
					to.Hits = append(to.Hits, protocol.MeetingHit{In: protocol.InPage, Item: string(item), Number: m.Number(item), Title: d.Title,
						Document: string(d.ID), Version: v.Number, Page: page, Before: at.Before, Match: at.Match, After: at.After})
				}
			}
		}
	}
}
