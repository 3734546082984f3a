package privatenotes

import (
	"context"

	"phonghop/shared/domain/notes"
)

// maxEvictedTypedNotebooks limits the number of evicted notebooks whose text is kept. Most notebooks have no text.
const maxEvictedTypedNotebooks = 50_000

// TypedNotes returns the text of a person's private notes in a meeting, for that person's search. A search across
// meetings asks for more notebooks than the cache holds, so the text stays in memory after a notebook is evicted. The
// caller must not modify the result.
func (s *Service) TypedNotes(ctx context.Context, person, meeting string) ([]notes.TypedNote, error) {
	s.mu.Lock()
	typed, ok := s.evictedTypedNotes[NotebookID{person, meeting}]
	s.mu.Unlock()
	if ok {
		return typed, nil
	}
	state, err := s.Notes(ctx, person, meeting)
	return state.TypedNotes(), err
}

// keepTypedNotes saves the text of a notebook that is being evicted. The caller holds s.mu and b.mu.
func (s *Service) keepTypedNotes(b *notebook) {
	if !b.loaded {
		return
	}
	if len(s.evictedTypedNotes) >= maxEvictedTypedNotebooks {
		clear(s.evictedTypedNotes)
	}
	s.evictedTypedNotes[b.id] = b.state.TypedNotes()
}
