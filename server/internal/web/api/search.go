package api

import (
	"cmp"
	"context"
	"maps"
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

// offsetsPerFit divides the offsets of a search within a meeting. The pages of a text.Fit are counted from that multiple of it.
const offsetsPerFit = maxSearchOffset / 4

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
	for fit := text.Fit(offset / offsetsPerFit); fit <= text.WordsFit && err == nil && out.Next == 0; fit++ {
		err = h.addHits(r.Context(), &out, files, q, max(offset, int(fit)*offsetsPerFit))
	}
	if err == nil && offset == 0 {
		out.Unsearched, err = h.Gate.Unsearched(r.Context(), files)
	}
	if err == nil && offset == 0 {
		out.Own, err = h.findOwnInMeeting(r, q.UpTo(text.WordsFit))
	}

	if err != nil {
		return out, err
	}

	for _, hit := range out.Hits {
		h.Audit.RecordExcerpt(r.Request, audittrail.File{Meeting: r.PathValue("meeting"), Item: hit.Item, Hash: hit.Hash})
	}

	return out, nil
}

// addHits adds the hits of the offset's fit from that offset on, and sets out.Next when the response is full.
func (h *DocumentHandler) addHits(
	ctx context.Context,
	out *protocol.SearchResponse,
	files []engine.ReadableFile,
	q text.Query,
	offset int,
) error {
	fit := text.Fit(offset / offsetsPerFit)
	q = q.UpTo(fit)

	return h.Gate.Search(ctx, files, q, offset%offsetsPerFit, func(file engine.ReadableFile, page int, pageText document.Text) bool {
		matches := pageText.PageText(page).Find(q, protocol.MaxHits)
		matches = slices.DeleteFunc(matches, func(m protocol.PageMatch) bool { return m.Fit != fit })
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
			Hits:     protocol.BestHits(hits, len(hits)),
			Pages:    m.pages[text.WordsFit],
		})
	}

	return out, nil
}

// pageCounts holds, for each text.Fit, how many pages match at least that closely.
type pageCounts [text.WordsFit + 1]int

// foundMeeting is a meeting that matches a search, before any page text is loaded.
type foundMeeting struct {
	engine.SearchableMeeting
	textHits []protocol.MeetingHit
	files    []engine.ReadableFile // the documents with matching pages
	pages    pageCounts
}

// rank returns the rank of the meeting's best hit. ok is false if it has none.
func (m foundMeeting) rank() (best protocol.Rank, ok bool) {
	var ranks []protocol.Rank
	for _, hit := range m.textHits {
		ranks = append(ranks, hit.Rank())
	}
	for fit, n := range m.pages {
		if n > 0 {
			ranks = append(ranks, protocol.RankOf(text.Fit(fit), false))
		}
	}

	if len(ranks) == 0 {
		return 0, false
	}
	return slices.Min(ranks), true
}

// countMatchingPages returns the counts of the documents that have any matching page, by hash.
func (h *DocumentHandler) countMatchingPages(ctx context.Context, q text.Query) (map[string]pageCounts, error) {
	out := map[string]pageCounts{}
	for fit := range text.WordsFit + 1 {
		pagesByHash, err := h.Gate.CountMatchingPages(ctx, q.UpTo(fit))
		if err != nil {
			return nil, err
		}

		for hash, n := range pagesByHash {
			counts := out[hash]
			counts[fit] = n
			out[hash] = counts
		}
	}

	return out, nil
}

// findMeetings returns the matching meetings by rank, and latest first within a rank. Only the first enough are complete.
func (h *DocumentHandler) findMeetings(
	ctx context.Context,
	person string,
	q text.Query,
	filter engine.MeetingFilter,
	enough int,
) (out []foundMeeting, err error) {
	if q.Phrase() == "" {
		err := h.Registry.SearchIndex().Search(ctx, person, filter, func(m engine.SearchableMeeting) bool {
			out = append(out, foundMeeting{SearchableMeeting: m})
			return len(out) < enough
		})
		return out, err
	}

	pagesByHash, err := h.countMatchingPages(ctx, q)
	if err != nil {
		return nil, err
	}

	exactTitle := protocol.RankOf(text.ExactFit, true)
	exactText := protocol.RankOf(text.ExactFit, false)
	byRank := map[protocol.Rank][]foundMeeting{}
	var notesErr error
	filter.WithReceived = true

	err = h.Registry.SearchIndex().Search(ctx, person, filter, func(m engine.SearchableMeeting) bool {
		if len(byRank[exactTitle])+len(byRank[exactText]) >= enough { // only an exact title can still come earlier
			if best := m.FindText(q, 1); len(best) == 0 || best[0].Rank() != exactTitle {
				return true
			}
		}

		var f foundMeeting
		f, notesErr = h.searchOneMeeting(ctx, person, m, q.UpTo(text.WordsFit), pagesByHash)
		if rank, ok := f.rank(); ok {
			byRank[rank] = append(byRank[rank], f)
		}

		return notesErr == nil && len(byRank[exactTitle]) < enough
	})

	for _, rank := range slices.Sorted(maps.Keys(byRank)) {
		out = append(out, byRank[rank]...)
	}

	return out, cmp.Or(err, notesErr)
}

func (h *DocumentHandler) searchOneMeeting(
	ctx context.Context,
	person string,
	m engine.SearchableMeeting,
	q text.Query,
	pagesByHash map[string]pageCounts,
) (foundMeeting, error) {
	notes, err := h.Notes.TypedNotes(ctx, person, m.Summary.ID)
	own := m.FindOwn(search.Author{Notes: notes}, q, protocol.MaxMeetingHits)
	out := foundMeeting{SearchableMeeting: m, textHits: append(m.FindText(q, protocol.MaxMeetingHits), own...)}

	for _, d := range m.Documents() {
		counts, hasMatch := pagesByHash[d.Hash]
		if hasMatch {
			out.files = append(out.files, d)
		}
		for fit, n := range counts {
			out.pages[fit] += n
		}
	}

	return out, err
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

// firstMatchingPages returns a hit for each of a meeting's first matching pages, by fit.
func (h *DocumentHandler) firstMatchingPages(r httpx.Request, m foundMeeting, q text.Query) (hits []protocol.MeetingHit, err error) {
	for fit := text.ExactFit; fit <= text.WordsFit && err == nil && len(hits) < protocol.MaxMeetingHits; fit++ {
		if m.pages[fit] == len(hits) { // all of them match more closely
			continue
		}

		err = h.Gate.Search(r.Context(), m.files, q.UpTo(fit), 0, func(file engine.ReadableFile, page int, pageText document.Text) bool {
			if best := pageText.PageText(page).Find(q.UpTo(fit), 1); len(best) > 0 && best[0].Fit == fit {
				hit := m.SearchHitForPage(file, page)
				hit.Excerpt = best[0].Excerpt
				hits = append(hits, hit)
				h.Audit.RecordExcerpt(r.Request, audittrail.File{Meeting: m.Summary.ID, Item: hit.Item, Hash: file.Hash})
			}
			return len(hits) < protocol.MaxMeetingHits
		})
	}

	return hits, err
}
