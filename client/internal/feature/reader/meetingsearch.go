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
	Year int // year of the scheduled start in local time; 0 for any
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

// Matches reports whether a meeting matches the filter's Kind and Year fields. It ignores the Unit field, because the
// entries of the meeting list contain no units.
func (a MeetingFilter) Matches(kind string, starts time.Time) bool {
	matchesKind := a.Kind == "" || a.Kind == kind
	matchesYear := a.Year == 0 || (!starts.IsZero() && starts.Local().Year() == a.Year)
	return matchesKind && matchesYear
}

// MeetingSearchView holds the results so far of a search across all meetings.
type MeetingSearchView struct {
	Phrase      string // "" if there is no search text
	Filter      MeetingFilter
	IsSearching bool
	ErrorCode   string
	// Meetings lists the shelves, meetings and polls by protocol.MeetingMatch.Rank.
	Meetings []protocol.MeetingMatch
	// HasMore means that FindMoreMeetings can load more results.
	HasMore bool
	// SearchedCacheOnly means that only cached data was searched.
	SearchedCacheOnly bool
}

// meetingSearch is a search across all meetings. The service's mutex guards view and nextOffset.
type meetingSearch struct {
	query      text.Query
	cancel     context.CancelFunc
	view       MeetingSearchView
	nextOffset int
	// meetingStatesAtSearch holds, by meeting ID, the cached state of each matching meeting at the time when the
	// search found it.
	meetingStatesAtSearch map[string]meeting.State
}

// IsActive reports whether a search is active.
func (m MeetingSearchView) IsActive() bool { return m.Phrase != "" || m.Filter.Unit != "" }

// OrganizationUnits returns the sorted organisational units (departments) of the room's people. They are the choices
// for MeetingFilter.Unit.
func (svc *Service) OrganizationUnits() (out []string) {
	for _, p := range svc.device.SessionView().Roster.People {
		if p.Unit != "" {
			out = append(out, p.Unit)
		}
	}
	slices.SortStableFunc(out, func(a, b string) int { return cmp.Or(text.Compare(a, b), cmp.Compare(a, b)) })
	return slices.Compact(out)
}

// FindMeetings starts a search across all meetings that the user may see, and cancels the previous search. It searches
// on the server if the server is reachable, and in the cache otherwise. Results appear in MeetingSearchResults. The
// phrase may be empty if filter.Unit is set. Otherwise an empty phrase only ends the previous search. A non-empty
// phrase without letters or digits also ends it, and returns the error code "invalid".
func (svc *Service) FindMeetings(filter MeetingFilter, phrase string) error {
	phrase = strings.TrimSpace(phrase)
	q, ok := text.ParseQuery(phrase)
	svc.mu.Lock()
	defer svc.device.MarkChanged()
	defer svc.mu.Unlock()

	if svc.meetingSearch != nil {
		svc.meetingSearch.cancel()
		svc.meetingSearch = nil
	}

	searchesByUnitOnly := phrase == "" && filter.Unit != ""
	if (!ok && !searchesByUnitOnly) || svc.device.CurrentLogin() == nil {
		if phrase == "" {
			return nil
		}
		return device.NewError(protocol.CodeInvalid)
	}

	svc.meetingSearch = &meetingSearch{
		query:                 q.UpTo(text.WordsFit),
		view:                  MeetingSearchView{Phrase: phrase, Filter: filter},
		meetingStatesAtSearch: map[string]meeting.State{},
	}

	svc.fetchMeetingResults(svc.meetingSearch)
	return nil
}

// FindMoreMeetings loads the next batch of results of the current meeting search, if there is one.
func (svc *Service) FindMoreMeetings() {
	svc.mu.Lock()
	defer svc.device.MarkChanged()
	defer svc.mu.Unlock()
	if search := svc.meetingSearch; search != nil && search.view.HasMore && !search.view.IsSearching && svc.device.CurrentLogin() != nil {
		svc.fetchMeetingResults(search)
	}
}

// MeetingSearchResults returns the results so far, excluding those that the user has since lost access to.
func (svc *Service) MeetingSearchResults() MeetingSearchView {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	if svc.meetingSearch == nil {
		return MeetingSearchView{}
	}

	v := svc.meetingSearch.view
	view := svc.device.SessionView()
	var left []protocol.MeetingMatch

	listed := make(map[string]bool, len(view.List.Meetings))
	for _, m := range slices.Concat(view.List.NonMeetings, view.List.Meetings) {
		listed[m.ID] = true
	}

	for _, m := range v.Meetings {
		id := m.Meeting.ID
		_, gone := view.ErrorCodeByDeniedMeeting[id]

		isReceived := m.External && slices.ContainsFunc(view.List.Received, func(r protocol.MeetingSummary) bool { return r.ID == id })
		if (gone || !listed[id]) && !isReceived {
			continue
		}

		s, here := view.Meetings[id]
		if here {
			m = removeHiddenHits(svc.meetingSearch.meetingStatesAtSearch[id], s, view.Me.ID, m)
		}

		m = removeWithdrawnHits(s, view, m)
		isMatch := len(m.Hits) > 0
		if !isMatch && v.Phrase == "" { // a search without a phrase matches by unit
			isMatch = !here || matchesUnit(s, view.Me.ID, v.Filter)
		}
		if isMatch {
			left = append(left, m)
		}
	}

	v.Meetings = left
	return v
}

// matchesUnit reports whether the meeting has an agenda item that belongs to the organisational unit filter.Unit and
// that the person may see.
func matchesUnit(s meeting.State, person meeting.PersonID, filter MeetingFilter) bool {
	q, asked := text.ParseQuery(filter.Unit)
	return !asked || index.New(s).MatchesUnit(s, person, q)
}

// removeHiddenHits removes the search hits that the person may no longer see. The server reports one total of matching
// pages for the whole meeting, so the pages of a hidden item cannot be subtracted from it. If any item may have become
// hidden since the search, removeHiddenHits replaces the total with a count of the remaining listed hits.
func removeHiddenHits(atSearch, current meeting.State, person meeting.PersonID, m protocol.MeetingMatch) protocol.MeetingMatch {
	var left []protocol.MeetingHit
	for _, p := range m.Hits {
		if p.Item == "" || current.MaySeeItem(person, meeting.ItemID(p.Item)) {
			left = append(left, p)
		}
	}

	hasLostItems := len(left) < len(m.Hits)
	if !atSearch.Exists() {
		atSearch.Agenda = current.Agenda // unknown which items were already hidden
	}

	hasBecomeHidden := func(i meeting.ItemID) bool {
		return !current.MaySeeItem(person, i) && (!atSearch.Exists() || atSearch.MaySeeItem(person, i))
	}

	m.Hits = left
	if hasLostItems || slices.ContainsFunc(atSearch.Agenda, hasBecomeHidden) {
		m.Pages = countPageHits(left)
	}

	return m
}

// removeWithdrawnHits removes the hits in documents that were recalled, erased or made confidential since the search.
// The page count then covers only the remaining hits, as in removeHiddenHits.
func removeWithdrawnHits(s meeting.State, view session.View, m protocol.MeetingMatch) protocol.MeetingMatch {
	files := view.FileStatesIn(m.Meeting.ID)
	left := slices.DeleteFunc(slices.Clone(m.Hits), func(h protocol.MeetingHit) bool { return index.IsWithdrawn(s, files, h) })
	if len(left) < len(m.Hits) {
		m.Hits = left
		m.Pages = countPageHits(left)
	}

	return m
}

func countPageHits(hits []protocol.MeetingHit) (n int) {
	for _, h := range hits {
		if h.In == protocol.HitInPage {
			n++
		}
	}
	return n
}

// fetchMeetingResults fetches the next page of results in the background. The caller holds svc.mu.
func (svc *Service) fetchMeetingResults(search *meetingSearch) {
	login := svc.device.CurrentLogin()
	ctx, cancel := context.WithCancel(login.Context)
	search.cancel = cancel
	search.view.IsSearching = true
	search.view.ErrorCode = ""
	filter := search.view.Filter
	phrase := search.view.Phrase
	from := search.nextOffset

	svc.device.Go(func() {
		defer cancel()

		err := device.NewError(session.CodeNetwork)
		var found protocol.MeetingSearchResponse
		if connState := svc.device.SessionView().ConnState; connState != session.ConnOffline && connState != session.ConnEnded {
			found, err = session.Fetch(ctx, login.Session.Server(), filter.request(phrase).Number("from", int64(from)))
		}

		if session.CodeOf(err) == session.CodeNetwork && ctx.Err() == nil {
			svc.findMeetingsOffline(ctx, login.Session, search)
			found = protocol.MeetingSearchResponse{}
			err = nil
		}

		then := map[string]meeting.State{}
		for _, m := range found.Meetings {
			then[m.Meeting.ID], _ = login.Session.CachedMeeting(m.Meeting.ID)
			for _, h := range m.Hits {
				if item, hash := index.FileOf(then[m.Meeting.ID], h); hash != "" { // so that a recall removes the excerpt
					login.Session.Files.Watch(session.DocumentRef{Meeting: m.Meeting.ID, Item: item, Hash: hash})
				}
			}
		}

		svc.updateMeetingSearch(ctx, search, func() {
			search.view.IsSearching = false
			search.view.HasMore = found.Next > from
			search.nextOffset = found.Next
			search.view.Meetings = append(search.view.Meetings, found.Meetings...)
			maps.Copy(search.meetingStatesAtSearch, then)
			if err != nil {
				search.view.ErrorCode = device.ErrorCode(err)
			}
		})
	})
}

// updateMeetingSearch runs the change callback to update the search's results. It does nothing if the search was
// cancelled or replaced by a newer search.
func (svc *Service) updateMeetingSearch(ctx context.Context, search *meetingSearch, change func()) {
	svc.mu.Lock()
	if svc.meetingSearch == search && ctx.Err() == nil {
		change()
	}
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// findMeetingsOffline searches the cached meetings, newest first, and adds each match to the results as soon as it is
// found. For a meeting that is not cached, it searches only the meeting's entry in the meeting list.
func (svc *Service) findMeetingsOffline(ctx context.Context, s *session.Session, search *meetingSearch) {
	svc.updateMeetingSearch(ctx, search, func() {
		search.view.SearchedCacheOnly = true
		search.view.Meetings = nil
	})

	view := svc.device.SessionView()
	for _, line := range searchOrder(view) {
		if ctx.Err() != nil {
			return
		}
		if !search.view.Filter.Matches(line.Kind, line.Starts) {
			continue
		}

		m, here := s.CachedMeeting(line.ID)
		if !here {
			m = meeting.State{Description: meeting.Description{Title: line.Title, Kind: line.Kind, Place: line.Place}}
		}
		if !matchesUnit(m, view.Me.ID, search.view.Filter) {
			continue
		}

		texts := index.New(m).WithFileStates(view.FileStatesIn(line.ID))
		one := protocol.MeetingMatch{Meeting: line, Hits: texts.Find(m, view.Me.ID, search.query, protocol.MaxMeetingHits)}
		if search.view.Phrase != "" {
			author := index.Author{Person: view.Me.ID, Notes: s.CachedNotes(line.ID).TypedNotes()}
			one.Hits = append(one.Hits, texts.FindOwn(m, author, search.query, protocol.MaxMeetingHits)...)
			addCachedPageHits(ctx, s, searchableFiles(m, view, line.ID), search.query, &one)
		}

		if len(one.Hits) > 0 || search.view.Phrase == "" {
			svc.updateMeetingSearch(ctx, search, func() {
				at := slices.IndexFunc(search.view.Meetings, func(m protocol.MeetingMatch) bool { return m.Rank() > one.Rank() })
				if at < 0 {
					at = len(search.view.Meetings)
				}
				search.view.Meetings = slices.Insert(search.view.Meetings, at, one)
				search.meetingStatesAtSearch[line.ID] = m
			})
		}
	}
}

// searchOrder returns the shelves, and then the meetings and consultations, latest first, as the server does.
func searchOrder(view session.View) []protocol.MeetingSummary {
	all := slices.Concat(view.List.Meetings, view.List.NonMeetings)
	all = slices.DeleteFunc(all, func(m protocol.MeetingSummary) bool { return meeting.IsShelfID(m.ID) })
	slices.SortStableFunc(all, func(a, b protocol.MeetingSummary) int {
		return cmp.Or(b.Starts.Compare(a.Starts), cmp.Compare(a.ID, b.ID))
	})
	return append(view.Shelves(), all...)
}

// searchableFile is a file whose pages the user may search.
type searchableFile struct {
	ref      session.DocumentRef
	pages    int
	location protocol.MeetingHit
}

// searchableFiles lists the latest files of a meeting's documents and then its issued documents, each file once.
func searchableFiles(m meeting.State, view session.View, meetingID string) (out []searchableFile) {
	seen := map[string]bool{}
	add := func(item meeting.ItemID, hash string, pages int, at protocol.MeetingHit) {
		at.In = protocol.HitInPage
		at.Hash = hash
		if !seen[hash] && !index.IsWithdrawn(m, view.FileStatesIn(meetingID), at) {
			out = append(out, searchableFile{
				ref:      session.DocumentRef{Meeting: meetingID, Item: item, Hash: hash},
				pages:    pages,
				location: at,
			})
		}
		seen[hash] = true
	}

	for _, item := range m.Agenda {
		for _, d := range m.Contents[item].Documents {
			if v := d.LatestVersion(); m.MaySeeItem(view.Me.ID, item) {
				add(item, v.Hash, v.Pages, index.PageLocation(m, item, d, v))
			}
		}
	}

	for _, v := range issuedVersions(m, view.Me.ID) {
		add(v.Ref.RouteItem(), v.SearchableFile().Hash, v.SearchableFile().Pages, index.OfficialLocation(m, v))
	}

	return out
}

// addCachedPageHits adds the cached pages that contain the phrase.
func addCachedPageHits(ctx context.Context, s *session.Session, files []searchableFile, q text.Query, match *protocol.MeetingMatch) {
	var hits []protocol.MeetingHit
	for _, file := range files {
		for page := 1; page <= file.pages && ctx.Err() == nil; page++ {
			data, ok := s.Documents.CachedPageText(file.ref, page)
			if !ok {
				continue
			}

			if places, _ := searchPageText(data, q); len(places) > 0 {
				hit := file.location
				hit.Page = page
				hit.Excerpt = places[0].Excerpt
				hits = protocol.BestHits(append(hits, hit), protocol.MaxMeetingHits)
				match.Pages++
			}
		}
	}

	hits = slices.Concat(match.Hits, hits)
	match.Hits = protocol.BestHits(hits, len(hits))
}

// request returns the request that searches the library and the meetings that match the filter.
func (a MeetingFilter) request(phrase string) protocol.Request[protocol.MeetingSearchResponse] {
	request := protocol.SearchAllMeetings.At().Flag("library", true).Query("q", phrase).Query("kind", a.Kind).Query("unit", a.Unit)
	if after, before := a.timeRange(); !after.IsZero() {
		request = request.Query("after", after.UTC().Format(time.RFC3339)).Query("before", before.UTC().Format(time.RFC3339))
	}
	return request
}
