package engine

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/search"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// SearchIndex finds text in the meetings that a person may see. It is safe for concurrent use.
type SearchIndex struct {
	records *FileRecords
	actors  *actorPool
	catalog *Catalog
	cache   *searchCache
}

// MeetingFilter selects meetings to search. The zero value matches all meetings, and for Search all consultations.
type MeetingFilter struct {
	After, Before time.Time       // planned start in [After, Before)
	Kind          string          // meeting kind, matched exactly
	Unit          text.Query      // matched against the unit of an agenda item
	Purpose       meeting.Purpose // matched exactly, except by Search
	WithShelves   bool            // Search covers the library too, first
	WithReceived  bool            // Search also covers the issued documents that the person received from other meetings
	Body          org.BodyID
	// The remaining fields apply only to FindMeetings. UnitID selects the meetings in which that unit, or a unit below
	// it, has UnitRole. Person selects those of one participant.
	UnitID   org.UnitID
	UnitRole protocol.UnitRole
	Person   string
}

func (f MeetingFilter) matches(m protocol.MeetingSummary) bool {
	isTooEarly := !f.After.IsZero() && m.Starts.Before(f.After)
	isTooLate := !f.Before.IsZero() && !m.Starts.Before(f.Before)
	matchesKind := f.Kind == "" || f.Kind == m.Kind
	matchesBody := f.Body == "" || f.Body == m.Body
	return !isTooEarly && !isTooLate && matchesKind && matchesBody
}

// SearchableMeeting is the part of a meeting that one person is currently allowed to search.
type SearchableMeeting struct {
	Summary        protocol.MeetingSummary
	files          meeting.FileStates
	viewer         meeting.PersonID
	indexedMeeting *indexedMeeting
}

// Search calls visit for each meeting and consultation that matches filter and that person may see, latest first, until
// visit returns false. Meetings that cannot be loaded are logged and skipped.
func (x *SearchIndex) Search(ctx context.Context, person string, filter MeetingFilter, visit func(SearchableMeeting) bool) error {
	candidates := x.catalog.List(person, meeting.ForMeeting, meeting.ForOpinions)
	if filter.WithReceived {
		candidates = append(candidates, x.catalog.Received(person)...)
		slices.SortStableFunc(candidates, func(a, b protocol.MeetingSummary) int { return b.Starts.Compare(a.Starts) })
	}

	if filter.WithShelves {
		candidates = append(x.catalog.Shelves(person), candidates...)
	}

	for _, summary := range candidates {
		if !filter.matches(summary) {
			continue
		}

		entry, err := x.indexedMeetingFor(ctx, summary.ID)
		switch {
		case err != nil && (ctx.Err() != nil || errors.Is(err, ErrClosed)):
			return err
		case err != nil:
			slog.Error("cannot load meeting for search", "meeting", summary.ID, "err", err)
			continue
		}

		m := SearchableMeeting{
			Summary:        summary,
			files:          x.records.statesIn(summary.ID),
			viewer:         meeting.PersonID(person),
			indexedMeeting: entry,
		}
		isWanted := (filter.WithReceived || !m.IsExternal()) && m.matchesUnit(filter.Unit)
		if isWanted && !visit(m) {
			return nil
		}
	}

	return nil
}

// Searchable returns one meeting for a search, without its Summary. The caller must have checked that the person may
// see the meeting.
func (x *SearchIndex) Searchable(ctx context.Context, person, meetingID string) (SearchableMeeting, error) {
	entry, err := x.indexedMeetingFor(ctx, meetingID)
	return SearchableMeeting{files: x.records.statesIn(meetingID), viewer: meeting.PersonID(person), indexedMeeting: entry}, err
}

// IsExternal reports whether the person may not see the meeting, and so finds only the documents that were issued to them.
func (m SearchableMeeting) IsExternal() bool { return !m.indexedMeeting.state.MaySeeMeeting(m.viewer) }

func (m SearchableMeeting) matchesUnit(q text.Query) bool {
	return q.Phrase() == "" || m.indexedMeeting.index.MatchesUnit(m.indexedMeeting.state, m.viewer, q)
}

// FindText searches the parts of the meeting's text that the searching person may see. It returns the first matches of
// q, up to limit.
func (m SearchableMeeting) FindText(q text.Query, limit int) []protocol.MeetingHit {
	return m.indexedMeeting.index.WithFileStates(m.files).Find(m.indexedMeeting.state, m.viewer, q, limit)
}

// FindOwn searches the notes, questions and opinions of the searching person, who replaces author.Person.
func (m SearchableMeeting) FindOwn(author search.Author, q text.Query, limit int) []protocol.MeetingHit {
	author.Person = m.viewer
	return m.indexedMeeting.index.WithFileStates(m.files).FindOwn(m.indexedMeeting.state, author, q, limit)
}

// NoteSource returns what a summary of the searching person's private notes is made from.
func (m SearchableMeeting) NoteSource(own notes.State) notesummary.Source {
	return notesummary.Source{State: m.indexedMeeting.state, Person: m.viewer, Notes: own, Files: m.files}
}

// Documents lists the documents that the person may read.
func (m SearchableMeeting) Documents() []ReadableFile {
	return readableFiles(m.indexedMeeting.state, m.viewer, "", "")
}

// SearchHitForPage returns the search hit for a page of a document.
func (m SearchableMeeting) SearchHitForPage(d ReadableFile, page int) protocol.MeetingHit {
	state := m.indexedMeeting.state
	ref := d.Official
	if ref.Type != "" {
		v, _ := state.OfficialDocument(ref).Version(d.Version)
		hit := search.OfficialLocation(state, meeting.OfficialVersion{Ref: ref, Version: v})
		hit.In = protocol.HitInPage
		hit.Page = page
		return hit
	}

	doc, _ := state.Contents[d.Item].Document(d.Document)
	version, _ := doc.Version(d.Version)
	hit := search.PageLocation(state, d.Item, doc, version)
	hit.Page = page
	return hit
}

// indexedMeeting is the search index of a meeting, with the state needed for access checks.
type indexedMeeting struct {
	stateVersion uint64 // version of the indexed state
	state        meeting.State
	index        search.Index
}

// newIndexedMeeting builds a search entry from only the parts of s that search needs. Keeping the strokes and votes of
// hundreds of meetings would use too much memory.
func newIndexedMeeting(s meeting.State, stateVersion uint64) *indexedMeeting {
	trimmed := meeting.State{
		Description:  s.Description,
		Phase:        s.Phase,
		People:       s.People,
		Agenda:       s.Agenda,
		Items:        s.Items,
		Official:     s.Official,
		Consultation: s.Consultation,
		Contents:     make(map[meeting.ItemID]meeting.Content, len(s.Contents)),
	}

	for id, c := range s.Contents {
		trimmed.Contents[id] = meeting.Content{Details: c.Details, Documents: c.Documents, Official: c.Official}
	}

	return &indexedMeeting{stateVersion: stateVersion, state: trimmed, index: search.New(s)}
}

// searchCache caches search entries by meeting ID.
type searchCache struct {
	mu            sync.Mutex
	entries       map[string]*indexedMeeting
	loadSemaphore chan struct{} // allows one load at a time, as many users search right after a start
}

func newSearchCache() *searchCache {
	return &searchCache{entries: map[string]*indexedMeeting{}, loadSemaphore: make(chan struct{}, 1)}
}

func (s *searchCache) get(id string) *indexedMeeting {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.entries[id]
}

// removeIfStale removes a meeting's entry unless it has the given state version.
func (s *searchCache) removeIfStale(id string, stateVersion uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if entry := s.entries[id]; entry != nil && entry.stateVersion != stateVersion {
		delete(s.entries, id)
	}
}

// getOrLoad returns a meeting's entry. If it has none, it indexes the state that load returns.
func (s *searchCache) getOrLoad(
	ctx context.Context,
	id string,
	load func(context.Context, string) (meeting.State, error),
) (*indexedMeeting, error) {
	if entry := s.get(id); entry != nil {
		return entry, nil
	}

	select {
	case s.loadSemaphore <- struct{}{}:
		defer func() { <-s.loadSemaphore }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	if entry := s.get(id); entry != nil {
		return entry, nil
	}

	state, err := load(ctx, id)
	if err != nil {
		return nil, err
	}
	return s.put(id, newIndexedMeeting(state, 0)), nil
}

func (s *searchCache) put(id string, entry *indexedMeeting) *indexedMeeting {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entries[id] = entry
	return entry
}

// indexedMeetingFor returns the up-to-date search entry of a meeting. If the meeting's actor is running, the entry
// comes from the actor, so that revoked access takes effect immediately. A meeting without a running actor cannot
// change. In that case indexedMeetingFor reads the log once and does not start an actor.
func (x *SearchIndex) indexedMeetingFor(ctx context.Context, id string) (*indexedMeeting, error) {
	if actor := x.actors.runningActor(id); actor != nil {
		var state meeting.State
		var stateVersion uint64

		err := actor.runOnActorGoroutine(ctx, func() {
			state = actor.state
			stateVersion = actor.stateVersion
		})
		if errors.Is(err, errEvicted) {
			<-actor.done
			return x.indexedMeetingFor(ctx, id)
		}

		if err != nil {
			return nil, err
		}
		if entry := x.cache.get(id); entry != nil && entry.stateVersion == stateVersion {
			return entry, nil
		}

		return x.cache.put(id, newIndexedMeeting(state, stateVersion)), nil
	}

	return x.cache.getOrLoad(ctx, id, x.actors.loadState)
}

// WarmSearchCache indexes all meetings, so that the first search after a start is fast.
func (x *SearchIndex) WarmSearchCache(ctx context.Context) error {
	var ids []string
	for id := range x.catalog.all() {
		ids = append(ids, id)
	}

	for _, id := range ids {
		if _, err := x.indexedMeetingFor(ctx, id); err != nil && (ctx.Err() != nil || errors.Is(err, ErrClosed)) {
			return err
		}
	}

	return nil
}

// UnfilteredOutline returns the description, phase, people and agenda of a meeting. It checks no permissions, and the
// state of an unknown meeting is empty. It uses the search cache, because a list may have tasks from a thousand
// meetings, and starting an actor for each of them would take seconds.
func (x *SearchIndex) UnfilteredOutline(ctx context.Context, id string) (meeting.State, error) {
	if !x.catalog.has(id) {
		return meeting.State{}, nil
	}
	entry, err := x.indexedMeetingFor(ctx, id)
	if err != nil {
		return meeting.State{}, err
	}
	return entry.state, nil
}
