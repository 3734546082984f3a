package engine

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/search"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// MeetingFilter selects meetings to search. The zero value matches all.
type MeetingFilter struct {
	After, Before time.Time  // planned start in [After, Before)
	Kind          string     // meeting kind, matched exactly
	Unit          text.Query // matched against the unit of an agenda item
}

func (w MeetingFilter) matches(m protocol.MeetingSummary) bool {
	return (w.After.IsZero() || !m.Starts.Before(w.After)) && (w.Before.IsZero() || m.Starts.Before(w.Before)) && (w.Kind == "" || w.Kind == m.Kind)
}

// SearchableMeeting is a meeting as one person may currently search it.
type SearchableMeeting struct {
	Summary protocol.MeetingSummary
	who     meeting.PersonID
	entry   *searchEntry
}

// Search calls found for each meeting that matches w and that person may see, latest first, until found returns false.
// Meetings that cannot be loaded are logged and skipped.
func (h *Registry) Search(ctx context.Context, person string, w MeetingFilter, found func(SearchableMeeting) bool) error {
	for _, line := range h.Meetings(person) {
		if !w.matches(line) {
			continue
		}
		on, err := h.searchEntryFor(ctx, line.ID)
		switch {
		case err != nil && (ctx.Err() != nil || errors.Is(err, ErrClosed)):
			return err
		case err != nil:
			slog.Error("cannot load meeting for search", "meeting", line.ID, "err", err)
			continue
		}
		m := SearchableMeeting{line, meeting.PersonID(person), on}
		if on.state.MaySeeMeeting(m.who) && m.matchesUnit(w.Unit) && !found(m) {
			return nil
		}
	}
	return nil
}

func (m SearchableMeeting) matchesUnit(q text.Query) bool {
	return q.Phrase() == "" || m.entry.index.MatchesUnit(m.entry.state, m.who, q)
}

// FindText returns the first matches of q in the meeting's text that the person may see.
func (m SearchableMeeting) FindText(q text.Query, most int) []protocol.MeetingHit {
	return m.entry.index.Find(m.entry.state, m.who, q, most)
}

// Documents lists the documents that the person may read.
func (m SearchableMeeting) Documents() []ReadableFile {
	return readableFiles(m.entry.state, m.who, "", "")
}

// PageHit returns the search hit for a page of a document.
func (m SearchableMeeting) PageHit(d ReadableFile, page int) protocol.MeetingHit {
	of, _ := m.entry.state.Contents[d.Item].Document(d.Document)
	return protocol.MeetingHit{In: protocol.InPage, Item: string(d.Item), Number: m.entry.state.Number(d.Item), Title: of.Title,
		Document: string(d.Document), Version: d.Version, Page: page}
}

// searchEntry is the search index of a meeting, with the state needed for access checks.
type searchEntry struct {
	stateVersion uint64 // version of the indexed state
	state        meeting.State
	index        search.Index
}

// newSearchEntry keeps only the parts of s that search needs. Strokes and votes of hundreds of meetings would use too
// much memory.
func newSearchEntry(s meeting.State, edition uint64) *searchEntry {
	kept := meeting.State{Description: s.Description, Phase: s.Phase, People: s.People, Agenda: s.Agenda, Items: s.Items,
		Contents: make(map[meeting.ItemID]meeting.Content, len(s.Contents))}
	for id, c := range s.Contents {
		kept.Contents[id] = meeting.Content{Details: c.Details, Documents: c.Documents}
	}
	return &searchEntry{edition, kept, search.New(s)}
}

// searchCache caches search entries by meeting ID.
type searchCache struct {
	mu      sync.Mutex
	entries map[string]*searchEntry
	loads   chan struct{} // allows one load at a time, as many users search right after a start
}

func newSearchCache() searchCache {
	return searchCache{entries: map[string]*searchEntry{}, loads: make(chan struct{}, 1)}
}

func (s *searchCache) get(id string) *searchEntry {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.entries[id]
}

func (s *searchCache) remove(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.entries, id)
}

func (s *searchCache) put(id string, on *searchEntry) *searchEntry {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entries[id] = on
	return on
}

// searchEntryFor returns the up-to-date search entry of a meeting. A running actor is queried, so revoked access
// applies at once. Any other meeting cannot change and is read from the log once, without starting its actor.
func (h *Registry) searchEntryFor(ctx context.Context, id string) (*searchEntry, error) {
	if l := h.runningActor(id); l != nil {
		var state meeting.State
		var edition uint64
		err := l.call(ctx, func() { state, edition = l.state, l.stateVersion })
		if errors.Is(err, errEvicted) {
			<-l.done
			return h.searchEntryFor(ctx, id)
		}
		if err != nil {
			return nil, err
		}
		if on := h.searchCache.get(id); on != nil && on.stateVersion == edition {
			return on, nil
		}
		return h.searchCache.put(id, newSearchEntry(state, edition)), nil
	}
	if on := h.searchCache.get(id); on != nil {
		return on, nil
	}
	select {
	case h.searchCache.loads <- struct{}{}:
		defer func() { <-h.searchCache.loads }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if on := h.searchCache.get(id); on != nil {
		return on, nil
	}
	l, err := loadActor(ctx, id, h.epoch, h.opt)
	if err != nil {
		return nil, err
	}
	l.presence.stop()
	l.votes.stop()
	l.idle.timer.Stop()
	return h.searchCache.put(id, newSearchEntry(l.state, 0)), nil
}

// WarmSearchCache indexes all meetings, so that the first search after a start is fast.
func (h *Registry) WarmSearchCache(ctx context.Context) {
	h.mu.Lock()
	all := make([]string, 0, len(h.summaries))
	for id := range h.summaries {
		all = append(all, id)
	}
	h.mu.Unlock()
	for _, id := range all {
		if _, err := h.searchEntryFor(ctx, id); err != nil && (ctx.Err() != nil || errors.Is(err, ErrClosed)) {
			return
		}
	}
}
