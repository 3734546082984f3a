package reader

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	index "phonghop/shared/domain/search"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// MeetingFilter narrows a search for meetings. The zero value matches all.
type MeetingFilter struct {
	Year int // of the scheduled start in local time; 0 for any
	Kind string
	Unit string // unit of any agenda item
}

// timeRange returns the range of start times, or zeros for any time.
func (a MeetingFilter) timeRange() (after, before time.Time) {
	if a.Year == 0 {
		return after, before
	}
	return time.Date(a.Year, 1, 1, 0, 0, 0, 0, time.Local), time.Date(a.Year+1, 1, 1, 0, 0, 0, 0, time.Local)
}

// Matches reports whether a meeting matches Kind and Year. It ignores Unit, which the meeting list does not have.
func (a MeetingFilter) Matches(kind string, starts time.Time) bool {
	return (a.Kind == "" || a.Kind == kind) && (a.Year == 0 || !starts.IsZero() && starts.Local().Year() == a.Year)
}

// MeetingSearchView holds the results so far of a search across all meetings.
type MeetingSearchView struct {
	Phrase string // "" if there is no search text
	Filter MeetingFilter
	Busy   bool
	// Code is the error code, or "".
	Code string
	// Exact means that diacritics must match, because the phrase contains some.
	Exact    bool
	Meetings []protocol.MeetingMatch
	// More means that FindMoreMeetings can load more results.
	More bool
	// Offline means that only cached data was searched.
	Offline bool
}

// meetingSearch is a search across all meetings. The service's mutex guards view and next.
type meetingSearch struct {
	query  text.Query
	cancel context.CancelFunc
	view   MeetingSearchView
	next   int
	// stateAtSearch holds each result's cached state at the time it was found.
	stateAtSearch map[string]meeting.State
}

// IsActive reports whether a search is active.
func (m MeetingSearchView) IsActive() bool { return m.Phrase != "" || m.Filter.Unit != "" }

// Units returns the sorted units of the room's people, for MeetingFilter.
func (c *ReaderService) Units() (out []string) {
	for _, p := range c.device.SessionView().Roster.People {
		if p.Unit != "" {
			out = append(out, p.Unit)
		}
	}
	slices.SortFunc(out, func(a, b string) int { return cmp.Or(cmp.Compare(text.SortKey(a), text.SortKey(b)), cmp.Compare(a, b)) })
	return slices.Compact(out)
}

// FindMeetings starts a search across all meetings that the user may see, replacing the previous one. It uses the
// server if reachable, and the cache otherwise. Results appear in MeetingSearchResults. The phrase may be empty if the
// filter has a unit. A phrase without letters or digits ends the search, and returns "invalid" unless it is empty.
func (c *ReaderService) FindMeetings(in MeetingFilter, phrase string) (code string) {
	phrase = strings.TrimSpace(phrase)
	q, ok := text.ParseQuery(phrase)
	c.mu.Lock()
	defer c.device.MarkChanged()
	defer c.mu.Unlock()
	if c.meetingSearch != nil {
		c.meetingSearch.cancel()
		c.meetingSearch = nil
	}
	if !ok && (phrase != "" || in.Unit == "") || c.device.CurrentLogin() == nil {
		if phrase == "" {
			return ""
		}
		return protocol.CodeInvalid
	}
	c.meetingSearch = &meetingSearch{query: q, view: MeetingSearchView{Phrase: phrase, Filter: in, Exact: q.Exact()}, stateAtSearch: map[string]meeting.State{}}
	c.fetchMeetingResults(c.meetingSearch)
	return ""
}

// FindMoreMeetings loads the next page of results, if any.
func (c *ReaderService) FindMoreMeetings() {
	c.mu.Lock()
	defer c.device.MarkChanged()
	defer c.mu.Unlock()
	if f := c.meetingSearch; f != nil && f.view.More && !f.view.Busy && c.device.CurrentLogin() != nil {
		c.fetchMeetingResults(f)
	}
}

// MeetingSearchResults returns the results so far, excluding those that the user has since lost access to.
func (c *ReaderService) MeetingSearchResults() MeetingSearchView {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.meetingSearch == nil {
		return MeetingSearchView{}
	}
	v, seen := c.meetingSearch.view, c.device.SessionView()
	var left []protocol.MeetingMatch
	listed := make(map[string]bool, len(seen.List))
	for _, m := range seen.List {
		listed[m.ID] = true
	}
	for _, m := range v.Meetings {
		id := m.Meeting.ID
		if _, gone := seen.Unavailable[id]; gone || !listed[id] {
			continue
		}
		s, here := seen.Meetings[id]
		if here {
			m = filterVisible(c.meetingSearch.stateAtSearch[id], s, seen.Me.ID, m)
		}
		if len(m.Hits) > 0 || v.Phrase == "" && (!here || matchesUnit(s, seen.Me.ID, v.Filter)) {
			left = append(left, m)
		}
	}
	v.Meetings = left
	return v
}

// matchesUnit reports whether the meeting has an item of the filter's unit that the person may see.
func matchesUnit(s meeting.State, who meeting.PersonID, in MeetingFilter) bool {
	q, asked := text.ParseQuery(in.Unit)
	return !asked || index.New(s).MatchesUnit(s, who, q)
}

// filterVisible removes the hits that the person may no longer see. The total page count is not broken down by item,
// so if any item may have become hidden, only the remaining listed hits are counted.
func filterVisible(then, now meeting.State, who meeting.PersonID, m protocol.MeetingMatch) protocol.MeetingMatch {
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
		then.Agenda = now.Agenda // unknown which items were already hidden
	}
	for _, i := range then.Agenda {
		closed = closed || !now.MaySee(who, i) && (!then.Exists() || then.MaySee(who, i))
	}
	if m.Hits = left; closed {
		m.Pages = pages
	}
	return m
}

// fetchMeetingResults fetches the next page of results in the background. The caller holds c.mu.
func (c *ReaderService) fetchMeetingResults(f *meetingSearch) {
	login := c.device.CurrentLogin()
	ctx, cancel := context.WithCancel(login.Context)
	f.cancel = cancel
	f.view.Busy, f.view.Code = true, ""
	in, phrase, from := f.view.Filter, f.view.Phrase, f.next
	c.device.Go(func() {
		defer cancel()
		err := error(&session.Error{Code: session.CodeNetwork})
		var found protocol.MeetingSearchResponse
		if link := c.device.SessionView().ConnState; link != session.Offline && link != session.Ended {
			asked := session.MeetingQuery{Phrase: phrase, Kind: in.Kind, Unit: in.Unit}
			asked.After, asked.Before = in.timeRange()
			found, err = login.Session.Server().FindMeetings(ctx, asked, from)
		}
		if session.CodeOf(err) == session.CodeNetwork && ctx.Err() == nil {
			c.findMeetingsOffline(ctx, login.Session, f)
			found, err = protocol.MeetingSearchResponse{}, nil
		}
		then := map[string]meeting.State{}
		for _, m := range found.Meetings {
			then[m.Meeting.ID], _ = login.Session.CachedMeeting(m.Meeting.ID)
		}
		c.updateMeetingSearch(ctx, f, func() {
			f.view.Busy, f.view.More, f.next = false, found.Next > from, found.Next
			f.view.Meetings = append(f.view.Meetings, found.Meetings...)
			maps.Copy(f.stateAtSearch, then)
			if err != nil {
				f.view.Code = device.ErrorCode(err)
			}
		})
	})
}

// updateMeetingSearch applies change unless the search was cancelled or replaced.
func (c *ReaderService) updateMeetingSearch(ctx context.Context, f *meetingSearch, change func()) {
	c.mu.Lock()
	if c.meetingSearch == f && ctx.Err() == nil {
		change()
	}
	c.mu.Unlock()
	c.device.MarkChanged()
}

// findMeetingsOffline searches the cached meetings, newest first, and publishes each match. For meetings that are not
// cached it searches only the list entry.
func (c *ReaderService) findMeetingsOffline(ctx context.Context, s *session.Session, f *meetingSearch) {
	c.updateMeetingSearch(ctx, f, func() { f.view.Offline, f.view.Meetings = true, nil })
	seen := c.device.SessionView()
	for _, line := range seen.List {
		if ctx.Err() != nil {
			return
		}
		if !f.view.Filter.Matches(line.Kind, line.Starts) {
			continue
		}
		m, here := s.CachedMeeting(line.ID)
		if !here {
			m = meeting.State{Description: meeting.Description{Title: line.Title, Kind: line.Kind, Place: line.Place}}
		}
		if !matchesUnit(m, seen.Me.ID, f.view.Filter) {
			continue
		}
		one := protocol.MeetingMatch{Meeting: line, Hits: index.New(m).Find(m, seen.Me.ID, f.query, protocol.MaxMeetingHits)}
		if f.view.Phrase != "" {
			addCachedPageHits(ctx, s, m, seen.Me.ID, f.query, &one)
		}
		if len(one.Hits) > 0 || f.view.Phrase == "" {
			c.updateMeetingSearch(ctx, f, func() { f.view.Meetings, f.stateAtSearch[line.ID] = append(f.view.Meetings, one), m })
		}
	}
}

// addCachedPageHits adds the cached pages that contain the phrase.
func addCachedPageHits(ctx context.Context, s *session.Session, m meeting.State, who meeting.PersonID, q text.Query, to *protocol.MeetingMatch) {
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
				data, ok := s.CachedText(session.DocumentRef{Meeting: to.Meeting.ID, Item: item, Hash: v.Hash}, page)
				if !ok {
					continue
				}
				places, _ := searchPageText(data, q)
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
