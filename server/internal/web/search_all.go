package web

import (
	"net/http"
	"net/url"
	"time"

	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// searchAllMeetings searches all meetings that the caller may see.
func (s *Server) searchAllMeetings(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	q, wanted, from, err := parseSearchQuery(r.URL.Query())
	if err != nil {
		return 0, nil, err
	}
	pages := map[string]int{}
	if q.Phrase() != "" {
		if pages, err = s.Documents.SearchAll(r.Context(), q); err != nil {
			return 0, nil, err
		}
	}
	out := protocol.MeetingSearchResponse{Exact: q.Exact(), Meetings: []protocol.MeetingMatch{}}
	var in []meetingPages
	passed := 0
	err = s.Registry.Search(r.Context(), who.id(), wanted, func(m engine.SearchableMeeting) bool {
		one := protocol.MeetingMatch{Meeting: m.Summary, Hits: m.FindText(q, protocol.MaxMeetingHits)}
		with := meetingPages{SearchableMeeting: m, of: map[string]engine.ReadableFile{}}
		for _, d := range m.Documents() {
			if n := pages[d.Hash]; n > 0 {
				one.Pages += n
				with.hashes, with.of[d.Hash] = append(with.hashes, d.Hash), d
			}
		}
		switch {
		case q.Phrase() != "" && len(one.Hits) == 0 && one.Pages == 0:
			return true
		case len(out.Meetings) == protocol.MaxFoundMeetings:
			out.Next = passed
			return false
		}
		if passed++; passed > from {
			out.Meetings, in = append(out.Meetings, one), append(in, with)
		}
		return true
	})
	for i := range in {
		if err == nil && len(in[i].hashes) > 0 {
			err = s.addPageHits(r, in[i], q, &out.Meetings[i])
		}
	}
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, out, nil
}

// parseSearchQuery parses the phrase, filter and offset of a search.
func parseSearchQuery(asked url.Values) (q text.Query, w engine.MeetingFilter, from int, err error) {
	w.Kind = asked.Get("kind")
	some := w.Kind != ""
	for name, phrase := range map[string]*text.Query{"q": &q, "unit": &w.Unit} {
		if typed := asked.Get(name); typed != "" {
			var ok bool
			if *phrase, ok = text.ParseQuery(typed); !ok {
				return q, w, 0, invalid(name)
			}
			some = true
		}
	}
	for name, at := range map[string]*time.Time{"after": &w.After, "before": &w.Before} {
		if typed := asked.Get(name); typed != "" {
			if *at, err = time.Parse(time.RFC3339, typed); err != nil {
				return q, w, 0, invalid(name)
			}
			some = true
		}
	}
	if !some {
		return q, w, 0, invalid("q")
	}
	from, err = parseOffset(asked)
	return q, w, from, err
}

// meetingPages holds the documents of a meeting that contain the phrase.
type meetingPages struct {
	engine.SearchableMeeting
	hashes []string
	of     map[string]engine.ReadableFile
}

// addPageHits adds the first matching pages to a meeting's results.
func (s *Server) addPageHits(r *http.Request, m meetingPages, q text.Query, to *protocol.MeetingMatch) error {
	told := 0
	return s.Documents.Search(r.Context(), m.hashes, q, 0, func(hash string, page int, words document.Text) bool {
		at := m.PageHit(m.of[hash], page)
		if places := textOf(page, words).Find(q, 1); len(places) > 0 {
			at.Before, at.Match, at.After = places[0].Before, places[0].Match, places[0].After
		}
		to.Hits = append(to.Hits, at)
		told++
		return told < protocol.MaxMeetingHits
	})
}
