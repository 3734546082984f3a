package api

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strconv"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/search"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// maxSearchOffset is the largest number of results that a search request may skip. A result is a matching document
// page, or a meeting when all meetings are searched.
const maxSearchOffset = 1_000_000

// firstNearMissOffset is the offset at which the pages with near misses start in a search within a meeting. Smaller
// offsets count the pages with exact matches.
const firstNearMissOffset = maxSearchOffset / 2

func (h *DocumentHandler) registerSearch(r *httpx.Router) {
	httpx.Handle(r, protocol.SearchMeeting, h.search, httpx.Route{Summary: "Search a meeting"})
	httpx.Handle(r, protocol.SearchAllMeetings, h.searchAllMeetings, httpx.Route{Summary: "Search all meetings"})
}

// search searches the documents of a meeting that the caller may read, and the caller's own texts.
func (h *DocumentHandler) search(r httpx.Request) (out protocol.SearchResponse, err error) {
	query := r.URL.Query()
	q, ok := text.ParseQuery(query.Get("q"))
	if !ok {
		return out, httpx.NewBadRequestError("q")
	}

	offset, err := parseOffset(query)
	if err != nil {
		return out, err
	}

	meetingID := r.PathValue("meeting")
	files, ok, err := h.Registry.FileAccess().ReadableFiles(r.Context(), r.Caller.ID(), meetingID, query.Get("item"), query.Get("hash"))
	if err == nil && !ok {
		err = httpx.ErrNotFound
	}
	if err != nil {
		return out, err
	}

	out = protocol.SearchResponse{Exact: q.IsAccentSensitive(), Hits: []protocol.Hit{}}
	if offset < firstNearMissOffset {
		err = h.addHits(r.Context(), &out, files, q, offset)
	}
	if err == nil && out.Next == 0 {
		err = h.addHits(r.Context(), &out, files, q.WithNearMisses(), max(offset, firstNearMissOffset))
	}
	if err == nil && offset == 0 {
		out.Unsearched, err = h.Gate.Unsearched(r.Context(), files)
	}
	if err == nil && offset == 0 {
		out.Own, err = h.findOwnInMeeting(r, q.WithNearMisses())
	}

	if err != nil {
		return out, err
	}

	for _, hit := range out.Hits {
		h.Audit.RecordExcerpt(r.Request, audittrail.File{Meeting: r.PathValue("meeting"), Item: hit.Item, Hash: hit.Hash})
	}

	return out, nil
}

// addHits adds the hits from the given offset on, and sets out.Next when the response is full. It adds only exact
// matches below firstNearMissOffset, and only near misses from there on.
func (h *DocumentHandler) addHits(
	ctx context.Context,
	out *protocol.SearchResponse,
	files []engine.ReadableFile,
	q text.Query,
	offset int,
) error {
	near := offset >= firstNearMissOffset
	skip := offset
	if near {
		skip -= firstNearMissOffset
	}

	return h.Gate.Search(ctx, files, q, skip, func(file engine.ReadableFile, page int, pageText document.Text) bool {
		matches := findOnPage(page, pageText, q, near)
		if len(matches) > 0 && len(out.Hits) >= protocol.MaxHits {
			out.Next = offset
			return false
		}

		offset++
		for _, match := range matches {
			out.Hits = append(out.Hits, protocol.Hit{
				Item:      string(file.Item),
				Document:  string(file.Document),
				Version:   file.Version,
				Hash:      file.Hash,
				Page:      page,
				PageMatch: match,
			})
		}

		return true
	})
}

// findOnPage returns either the near misses or the exact matches on a page.
func findOnPage(page int, pageText document.Text, q text.Query, near bool) []protocol.PageMatch {
	return slices.DeleteFunc(pageText.PageText(page).Find(q, protocol.MaxHits), func(m protocol.PageMatch) bool { return m.Near != near })
}

// findOwnInMeeting searches the caller's notes, questions and opinions within the scope of the request.
func (h *DocumentHandler) findOwnInMeeting(r httpx.Request, q text.Query) ([]protocol.MeetingHit, error) {
	id := r.PathValue("meeting")
	m, err := h.Registry.SearchIndex().Searchable(r.Context(), r.Caller.ID(), id)
	if err != nil {
		return nil, err
	}

	typed, err := h.Notes.TypedNotes(r.Context(), r.Caller.ID(), id)
	if err != nil {
		return nil, err
	}

	return m.FindOwn(search.Author{Notes: typed, Item: meeting.ItemID(r.Query("item")), Hash: r.Query("hash")}, q, protocol.MaxHits), nil
}

// parseOffset parses the "from" parameter of a search.
func parseOffset(query url.Values) (int, error) {
	f := query.Get("from")
	if f == "" {
		return 0, nil
	}

	n, err := strconv.Atoi(f)
	if err != nil || n < 0 || n > maxSearchOffset {
		return 0, httpx.NewBadRequestError("from")
	}

	return n, nil
}

// searchAllMeetings searches all meetings that the caller may see.
func (h *DocumentHandler) searchAllMeetings(r httpx.Request) (out protocol.MeetingSearchResponse, err error) {
	q, filter, offset, err := parseSearchQuery(r.URL.Query())
	if err != nil {
		return out, err
	}

	end := offset + protocol.MaxFoundMeetings
	found, err := h.findMeetings(r.Context(), r.Caller.ID(), q, filter, end+1)
	if err != nil {
		return out, err
	}

	out = protocol.MeetingSearchResponse{Exact: q.IsAccentSensitive(), Meetings: []protocol.MeetingMatch{}}
	if len(found) > end {
		out.Next = end
	}

	for _, m := range found[min(offset, len(found)):min(end, len(found))] {
		pages, err := h.firstMatchingPages(r, m, q)
		if err != nil {
			return out, err
		}

		hits := slices.Concat(m.textHits, pages)
		out.Meetings = append(out.Meetings, protocol.MeetingMatch{
			Meeting:  m.Summary,
			External: m.IsExternal(),
			Hits:     protocol.ExactHitsFirst(hits, len(hits)),
			Pages:    m.pages,
		})
	}

	return out, nil
}

// foundMeeting is a meeting that matches a search, before any page text is loaded.
type foundMeeting struct {
	engine.SearchableMeeting
	textHits          []protocol.MeetingHit
	files             []engine.ReadableFile // the documents with matching pages
	pages, exactPages int                   // pages includes exactPages
}

// findMeetings returns the meetings with an exact match, followed by those that have only near misses. It stops when it
// has found enough meetings with an exact match.
func (h *DocumentHandler) findMeetings(
	ctx context.Context,
	person string,
	q text.Query,
	filter engine.MeetingFilter,
	enough int,
) ([]foundMeeting, error) {
	var exact, near []foundMeeting
	if q.Phrase() == "" {
		err := h.Registry.SearchIndex().Search(ctx, person, filter, func(m engine.SearchableMeeting) bool {
			exact = append(exact, foundMeeting{SearchableMeeting: m})
			return len(exact) < enough
		})
		return exact, err
	}

	exactPagesByHash, err := h.Gate.CountMatchingPages(ctx, q)
	if err != nil {
		return nil, err
	}

	q = q.WithNearMisses()
	pagesByHash, err := h.Gate.CountMatchingPages(ctx, q)
	if err != nil {
		return nil, err
	}

	var notesErr error
	filter.WithReceived = true
	err = h.Registry.SearchIndex().Search(ctx, person, filter, func(m engine.SearchableMeeting) bool {
		var author search.Author
		author.Notes, notesErr = h.Notes.TypedNotes(ctx, person, m.Summary.ID)

		f := foundMeeting{
			SearchableMeeting: m,
			textHits:          append(m.FindText(q, protocol.MaxMeetingHits), m.FindOwn(author, q, protocol.MaxMeetingHits)...),
		}
		for _, d := range m.Documents() {
			if n := pagesByHash[d.Hash]; n > 0 {
				f.files = append(f.files, d)
				f.pages += n
				f.exactPages += exactPagesByHash[d.Hash]
			}
		}

		switch {
		case f.exactPages > 0 || slices.ContainsFunc(f.textHits, func(hit protocol.MeetingHit) bool { return !hit.Near }):
			exact = append(exact, f)
		case f.pages > 0 || len(f.textHits) > 0:
			near = append(near, f)
		}

		return notesErr == nil && len(exact) < enough
	})

	return append(exact, near...), cmp.Or(err, notesErr)
}

// parseSearchQuery parses the phrase, filter and offset of a search.
func parseSearchQuery(params url.Values) (q text.Query, filter engine.MeetingFilter, offset int, err error) {
	filter.Kind = params.Get("kind")
	filter.WithShelves = params.Get("library") == "1"

	hasCriteria := filter.Kind != ""
	for name, phrase := range map[string]*text.Query{"q": &q, "unit": &filter.Unit} {
		if value := params.Get(name); value != "" {
			var ok bool
			if *phrase, ok = text.ParseQuery(value); !ok {
				return q, filter, 0, httpx.NewBadRequestError(name)
			}
			hasCriteria = true
		}
	}

	for name, bound := range map[string]*time.Time{"after": &filter.After, "before": &filter.Before} {
		if value := params.Get(name); value != "" {
			if *bound, err = time.Parse(time.RFC3339, value); err != nil {
				return q, filter, 0, httpx.NewBadRequestError(name)
			}
			hasCriteria = true
		}
	}

	if !hasCriteria {
		return q, filter, 0, httpx.NewBadRequestError("q")
	}

	offset, err = parseOffset(params)
	return q, filter, offset, err
}

// firstMatchingPages returns a hit for each of a meeting's first matching pages, those with an exact match first.
func (h *DocumentHandler) firstMatchingPages(r httpx.Request, m foundMeeting, q text.Query) (hits []protocol.MeetingHit, err error) {
	add := func(q text.Query, near bool) error {
		return h.Gate.Search(r.Context(), m.files, q, 0, func(file engine.ReadableFile, page int, pageText document.Text) bool {
			if best := pageText.PageText(page).Find(q, 1); len(best) > 0 && best[0].Near == near {
				hit := m.SearchHitForPage(file, page)
				hit.Before = best[0].Before
				hit.Match = best[0].Match
				hit.After = best[0].After
				hit.Near = near
				hits = append(hits, hit)
				h.Audit.RecordExcerpt(r.Request, audittrail.File{Meeting: m.Summary.ID, Item: hit.Item, Hash: file.Hash})
			}
			return len(hits) < protocol.MaxMeetingHits
		})
	}
	if m.exactPages > 0 {
		err = add(q, false)
	}

	if err == nil && m.pages > m.exactPages && len(hits) < protocol.MaxMeetingHits {
		err = add(q.WithNearMisses(), true)
	}

	return hits, err
}
