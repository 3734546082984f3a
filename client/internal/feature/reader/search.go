package reader

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"unicode"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	index "phonghop/shared/domain/search"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// MaxSearchHits limits the number of search hits that are listed. If there are more hits, the user should refine the
// search.
const MaxSearchHits = 200

// SearchScope limits a search to one item or one document version. The zero value searches the whole meeting.
type SearchScope struct {
	Item meeting.ItemID
	Hash string
}

// SearchHit is one occurrence of the query.
type SearchHit struct {
	Position agenda.Position
	Hash     string
	protocol.Excerpt
	IsMachineRead bool // the text was recognised from a scan
	// LineRectangles holds one rectangle per text line: left, top, right, bottom in points.
	LineRectangles [][4]float64
	// Official is set for a hit in an issued document. Position then has no document.
	Official meeting.OfficialRef
}

// NewSearchHit returns the hit of a match on the page at a position, in the file with a hash.
func NewSearchHit(at agenda.Position, hash string, m protocol.PageMatch) SearchHit {
	return SearchHit{Position: at, Hash: hash, Excerpt: m.Excerpt, IsMachineRead: m.Recognized, LineRectangles: m.Boxes}
}

// SortByFit puts the closest hits first, and keeps their order otherwise.
func SortByFit(hits []SearchHit) {
	slices.SortStableFunc(hits, func(a, b SearchHit) int { return int(a.Fit - b.Fit) })
}

// DocumentSearchHits holds the hits of one fit in one document. For an issued document, only Title, Hash and Hits are set.
type DocumentSearchHits struct {
	Item       meeting.ItemID
	ItemNumber string
	Document   meeting.DocumentID
	Title      string
	Hash       string
	Hits       []SearchHit
}

// UnsearchableDocument is a document that is confidential, or has scanned pages without searchable text.
type UnsearchableDocument struct {
	Item     meeting.ItemID
	Document meeting.DocumentID
	Title    string
	// AllPagesAreScans means that no page has text. ScannedPageCount counts the pages without text.
	AllPagesAreScans bool
	ScannedPageCount int
	// IsConfidential means that the server withholds the text.
	IsConfidential bool
}

// SearchView holds the results so far of a search within a meeting.
type SearchView struct {
	Phrase      string // "" if no search is active
	Scope       SearchScope
	IsSearching bool
	ErrorCode   string
	// Own holds the hits in the user's own notes, questions and opinions.
	Own []protocol.MeetingHit
	// Groups holds the hits in the documents, by fit.
	Groups   []DocumentSearchHits
	HitCount int // number of hits in Groups
	// HasMore means that there are more than MaxSearchHits hits.
	HasMore               bool
	UnsearchableDocuments []UnsearchableDocument
	// SearchedCacheOnly is true if only cached text was searched. UncachedPageCount counts the pages that were skipped
	// because they are not cached. UnindexedPageCount counts the pages whose text the server has not extracted yet.
	SearchedCacheOnly  bool
	UncachedPageCount  int
	UnindexedPageCount int
}

// Hits returns the hits of all groups, in order.
func (v SearchView) Hits() []SearchHit {
	var out []SearchHit
	for _, g := range v.Groups {
		out = append(out, g.Hits...)
	}
	return out
}

// DocumentCount returns the number of documents with hits. A document can have a group for each fit.
func (v SearchView) DocumentCount() int {
	seen := map[string]bool{}
	for _, g := range v.Groups {
		seen[string(g.Document)+"/"+g.Hash] = true
	}
	return len(seen)
}

// documentSearch is a search within one meeting. The service's mutex guards all fields except query and
// cachedInexact, which only the searching goroutine uses.
type documentSearch struct {
	query        text.Query
	cancel       context.CancelFunc
	view         SearchView // without Groups and Unsearchable
	hits         []SearchHit
	unsearchable []UnsearchableDocument
	// cachedInexact holds, by fit, the inexact hits that a search of the cache has found so far. They follow hits when it ends.
	cachedInexact [text.WordsFit + 1][]SearchHit
}

// Search starts a search in a meeting's documents and cancels the previous search. It searches on the server if the
// server is reachable, and in the cache otherwise. Results appear in SearchResults. An empty phrase only ends the
// previous search. A non-empty phrase without letters or digits also ends it, and returns the error code "invalid".
func (svc *Service) Search(meetingID string, scope SearchScope, phrase string) error {
	phrase = strings.TrimSpace(phrase)
	q, ok := text.ParseQuery(phrase)
	svc.mu.Lock()
	defer svc.device.MarkChanged()
	defer svc.mu.Unlock()

	if old := svc.searchByMeeting[meetingID]; old != nil {
		old.cancel()
		delete(svc.searchByMeeting, meetingID)
	}

	login := svc.device.CurrentLogin()
	if !ok || login == nil {
		if phrase == "" {
			return nil
		}
		return device.NewError(protocol.CodeInvalid)
	}

	search := &documentSearch{query: q.UpTo(text.WordsFit), view: SearchView{Phrase: phrase, Scope: scope, IsSearching: true}}
	ctx, cancel := context.WithCancel(login.Context)
	search.cancel = cancel
	svc.searchByMeeting[meetingID] = search
	s := login.Session
	svc.device.Go(func() {
		defer cancel()
		svc.runSearch(ctx, s, meetingID, search)
	})

	return nil
}

// SearchResults returns the results so far, limited to what the user may currently see.
func (svc *Service) SearchResults(meetingID string) SearchView {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	search := svc.searchByMeeting[meetingID]
	if search == nil {
		return SearchView{}
	}

	view := svc.device.SessionView()
	v := search.view
	m := view.Meetings[meetingID]
	issued := issuedVersions(m, view.Me.ID)
	for _, h := range search.hits {
		if !view.FileStatesIn(meetingID)(h.Position.Item, h.Hash).Allows(meeting.FormExact) {
			continue
		}

		group := DocumentSearchHits{Hash: h.Hash}
		d, ok := m.Contents[h.Position.Item].Document(h.Position.Place.Document)
		if ok && agenda.ResolvePosition(m, h.Position) == h.Position {
			group.Item = h.Position.Item
			group.ItemNumber = m.ItemNumber(h.Position.Item)
			group.Document = d.ID
			group.Title = d.Title
		} else if at := slices.IndexFunc(issued, func(o meeting.OfficialVersion) bool {
			return o.SearchableFile().Hash == h.Hash
		}); at >= 0 {
			h.Official = issued[at].Ref
			group.Title = m.OfficialTitleWithSubject(issued[at])
		} else {
			continue
		}

		if n := len(v.Groups); n == 0 || !v.Groups[n-1].takes(group.Document, h) {
			v.Groups = append(v.Groups, group)
		}

		g := &v.Groups[len(v.Groups)-1]
		g.Hits = append(g.Hits, h)
		v.HitCount++
	}

	v.Own = slices.DeleteFunc(slices.Clone(v.Own), func(h protocol.MeetingHit) bool {
		return h.Item != "" && !m.MaySeeItem(view.Me.ID, meeting.ItemID(h.Item))
	})

	for _, s := range search.unsearchable {
		if d, ok := m.Contents[s.Item].Document(s.Document); ok {
			s.Title = d.Title
			v.UnsearchableDocuments = append(v.UnsearchableDocuments, s)
		}
	}

	return v
}

func (g DocumentSearchHits) takes(document meeting.DocumentID, h SearchHit) bool {
	return g.Document == document && g.Hash == h.Hash && g.Hits[0].Fit == h.Fit
}

// issuedVersions lists the official documents in force that a person may read.
func issuedVersions(m meeting.State, person meeting.PersonID) []meeting.OfficialVersion {
	return slices.DeleteFunc(m.ReadableOfficialVersions(person), func(v meeting.OfficialVersion) bool { return v.State != official.Issued })
}

// runSearch searches on the server and falls back to the cache.
func (svc *Service) runSearch(ctx context.Context, s *session.Session, meetingID string, search *documentSearch) {
	err := svc.searchServer(ctx, s, meetingID, search)
	kept := session.CodeOf(err) == session.CodeNetwork || session.CodeOf(err) == session.CodeNotCached
	if kept && ctx.Err() == nil {
		svc.searchOwnCachedTexts(ctx, meetingID, search)
		svc.searchCache(ctx, s, meetingID, search)
		err = nil
	}

	svc.updateSearch(ctx, meetingID, search, func() {
		for _, h := range slices.Concat(search.cachedInexact[:]...) {
			search.addHit(h)
		}
		search.view.IsSearching = false
		if err != nil {
			search.view.ErrorCode = device.ErrorCode(err)
		}
	})
}

// updateSearch runs the change callback to update the search's results. It does nothing if the search was cancelled or
// replaced by a newer search.
func (svc *Service) updateSearch(ctx context.Context, meetingID string, search *documentSearch, change func()) {
	svc.mu.Lock()
	if svc.searchByMeeting[meetingID] == search && ctx.Err() == nil {
		change()
	}
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

func (svc *Service) searchServer(ctx context.Context, s *session.Session, meetingID string, search *documentSearch) error {
	if connState := svc.device.SessionView().ConnState; connState == session.ConnOffline || connState == session.ConnEnded {
		return &session.Error{Code: session.CodeNetwork}
	}

	for from, total := 0, 0; ; {
		found, err := session.Fetch(ctx, s.Server(), protocol.SearchMeeting.At(meetingID).Query("q", search.view.Phrase).
			Query("item", string(search.view.Scope.Item)).Query("hash", search.view.Scope.Hash).Number("from", int64(from)))
		if err != nil {
			return err
		}

		total += len(found.Hits)
		svc.updateSearch(ctx, meetingID, search, func() {
			search.view.Own = append(search.view.Own, found.Own...)
			for _, h := range found.Hits {
				place := meeting.PageRef{Document: meeting.DocumentID(h.Document), Version: h.Version, Page: h.Page}
				search.addHit(NewSearchHit(agenda.Position{Item: meeting.ItemID(h.Item), Place: place}, h.Hash, h.PageMatch))
			}

			for _, u := range found.Unsearched {
				search.view.UnindexedPageCount += u.Unread
				if u.Scanned > 0 || u.Confidential {
					search.unsearchable = append(search.unsearchable, UnsearchableDocument{
						Item:             meeting.ItemID(u.Item),
						Document:         meeting.DocumentID(u.Document),
						AllPagesAreScans: u.Scan(),
						ScannedPageCount: u.Scanned,
						IsConfidential:   u.Confidential,
					})
				}
			}

			search.view.HasMore = search.view.HasMore || (found.Next > 0 && total >= MaxSearchHits)
		})

		if found.Next <= from || total >= MaxSearchHits {
			return nil
		}

		from = found.Next
	}
}

// addHit appends a hit unless the limit is reached.
func (l *documentSearch) addHit(h SearchHit) {
	if len(l.hits) >= MaxSearchHits {
		l.view.HasMore = true
		return
	}
	l.hits = append(l.hits, h)
}

// searchCache searches the cached texts and publishes results after each document.
func (svc *Service) searchCache(ctx context.Context, s *session.Session, meetingID string, search *documentSearch) {
	view := svc.device.SessionView()
	m := view.Meetings[meetingID]
	svc.mu.Lock()
	search.view.SearchedCacheOnly = true
	search.hits = nil
	search.unsearchable = nil
	search.view.HasMore = false
	search.view.UnindexedPageCount = 0
	svc.mu.Unlock()

	seen := map[string]bool{}
	for _, item := range m.Agenda {
		for _, d := range m.Contents[item].Documents {
			for _, v := range d.Versions {
				scope := search.view.Scope
				newest := v.Number == d.LatestVersion().Number && (scope.Item == "" || scope.Item == item)
				if wanted := v.Hash == scope.Hash || (scope.Hash == "" && newest); !wanted || seen[v.Hash] {
					continue
				}

				seen[v.Hash] = true
				pos := agenda.Position{Item: item, Place: meeting.PageRef{Document: d.ID, Version: v.Number}}
				refusal := s.View().FileStatesIn(meetingID)(item, v.Hash).Refusal(meeting.FormExact)
				if refusal != "" && refusal != meeting.DocumentErased {
					svc.updateSearch(ctx, meetingID, search, func() {
						search.unsearchable = append(search.unsearchable, UnsearchableDocument{
							Item:           item,
							Document:       d.ID,
							IsConfidential: true,
						})
					})
				} else if !svc.searchCachedDocument(ctx, s, meetingID, search, pos, v) {
					return
				}
			}
		}
	}

	for _, v := range issuedVersions(m, view.Me.ID) {
		file := v.SearchableFile()
		scope := search.view.Scope
		pos := agenda.Position{Item: v.Ref.RouteItem(), Place: meeting.PageRef{Version: v.Version.Version}}
		if wanted := scope.Hash == "" && (scope.Item == "" || scope.Item == pos.Item); wanted &&
			!svc.searchCachedDocument(ctx, s, meetingID, search, pos, meeting.Version{Hash: file.Hash, Pages: file.Pages}) {
			return
		}
	}
}

// searchCachedDocument searches one cached document version. It returns false if the search should stop.
func (svc *Service) searchCachedDocument(
	ctx context.Context,
	s *session.Session,
	meetingID string,
	search *documentSearch,
	pos agenda.Position,
	v meeting.Version,
) bool {
	ref := session.DocumentRef{Meeting: meetingID, Item: pos.Item, Hash: v.Hash}
	var hits []SearchHit
	missing, scanned := 0, 0
	for page := 1; page <= v.Pages && len(hits) <= MaxSearchHits; page++ {
		if ctx.Err() != nil {
			return false
		}

		data, ok := s.Documents.CachedPageText(ref, page)
		if !ok {
			missing++
			continue
		}

		places, blank := searchPageText(data, search.query)
		if blank {
			scanned++
		}

		pos.Place.Page = page
		for _, p := range places {
			h := NewSearchHit(pos, v.Hash, p)
			if p.Fit == text.ExactFit {
				hits = append(hits, h)
			} else if len(search.cachedInexact[p.Fit]) <= MaxSearchHits {
				search.cachedInexact[p.Fit] = append(search.cachedInexact[p.Fit], h)
			}
		}
	}

	full := false
	svc.updateSearch(ctx, meetingID, search, func() {
		for _, h := range hits {
			search.addHit(h)
		}

		search.view.UncachedPageCount += missing
		if scanned > 0 {
			search.unsearchable = append(search.unsearchable, UnsearchableDocument{
				Item:             pos.Item,
				Document:         pos.Place.Document,
				AllPagesAreScans: scanned == v.Pages,
				ScannedPageCount: scanned,
			})
		}

		full = search.view.HasMore
	})

	return !full
}

// searchOwnCachedTexts searches the user's notes, questions and opinions as the device knows them.
func (svc *Service) searchOwnCachedTexts(ctx context.Context, meetingID string, search *documentSearch) {
	view := svc.device.SessionView()
	scope := search.view.Scope
	m := view.Meetings[meetingID]

	author := index.Author{
		Person: view.Me.ID,
		Notes:  view.Notes[meetingID].TypedNotes(),
		Item:   scope.Item,
		Hash:   scope.Hash,
	}

	own := index.New(m).FindOwn(m, author, search.query, protocol.MaxHits)
	svc.updateSearch(ctx, meetingID, search, func() { search.view.Own = own })
}

// isUnreadableRune reports whether r is a replacement or private-use character, which can fill pages that have no
// usable text.
func isUnreadableRune(r rune) bool { return r == unicode.ReplacementChar || unicode.Is(unicode.Co, r) }

// needsDecoding reports whether the JSON of a page may be that of a page without usable text, or has comments, whose line breaks
// and quotes are escaped.
func needsDecoding(raw string) bool {
	return strings.Contains(raw, `"pending":true`) || strings.Contains(raw, `"unreadable":true`) || strings.Contains(raw, `"comments":[`) ||
		strings.ContainsFunc(raw, isUnreadableRune)
}

// searchPageText searches the cached text of one page, which is stored as JSON. It first does a quick substring check
// on the raw JSON, so that most pages without a match need not be decoded.
func searchPageText(data []byte, q text.Query) (matches []protocol.PageMatch, blank bool) {
	raw := string(data)
	if strings.Contains(raw, `"words":[{`) && !needsDecoding(raw) && !q.MayOccurIn(raw) {
		return nil, false
	}

	var page protocol.PageText
	if json.Unmarshal(data, &page) != nil {
		return nil, false
	}

	return page.Find(q, protocol.MaxHits), page.Pending || page.Unreadable || !page.HasLegibleText()
}
