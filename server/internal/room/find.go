package room

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"phonghop/shared/finding"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Wanted says which meetings are looked for. Its zero value is all.
type Wanted struct {
	After, Before time.Time  // planned start: at or after the one, before the other
	Kind          string     // of the meeting, as it is written
	Unit          text.Query // in the unit of an item
}

func (w Wanted) fits(m protocol.MeetingSummary) bool {
	return (w.After.IsZero() || !m.Starts.Before(w.After)) && (w.Before.IsZero() || m.Starts.Before(w.Before)) && (w.Kind == "" || w.Kind == m.Kind)
}

// Searched is a meeting as one person may search it now.
type Searched struct {
	Line protocol.MeetingSummary
	who  meeting.PersonID
	on   *shelf
}

// Search calls found for each meeting that is wanted and that a person may see
// now, the latest first, until it returns false. One that cannot be read is
// passed over: it is not to hide the others.
func (h *Hall) Search(ctx context.Context, person string, w Wanted, found func(Searched) bool) error {
	for _, line := range h.Meetings(person) {
		if !w.fits(line) {
			continue
		}
		on, err := h.shelf(ctx, line.ID)
		switch {
		case err != nil && (ctx.Err() != nil || errors.Is(err, ErrClosed)):
			return err
		case err != nil:
			slog.Error("a meeting cannot be searched", "meeting", line.ID, "err", err)
			continue
		}
		m := Searched{line, meeting.PersonID(person), on}
		if on.state.MaySeeMeeting(m.who) && m.ofUnit(w.Unit) && !found(m) {
			return nil
		}
	}
	return nil
}

func (m Searched) ofUnit(q text.Query) bool {
	return q.Phrase() == "" || m.on.index.MatchesUnit(m.on.state, m.who, q)
}

// Texts gives the first places of a phrase in what is written of the meeting, as
// far as it is for this person.
func (m Searched) Texts(q text.Query, most int) []protocol.MeetingHit {
	return m.on.index.Find(m.on.state, m.who, q, most)
}

// Documents lists what the person may read in it, as Readable does.
func (m Searched) Documents() []Readable { return readable(m.on.state, m.who, "", "") }

// Place names a page of a document.
func (m Searched) Place(d Readable, page int) protocol.MeetingHit {
	of, _ := m.on.state.Contents[d.Item].Document(d.Document)
	return protocol.MeetingHit{In: protocol.InPage, Item: string(d.Item), Number: m.on.state.Number(d.Item), Title: of.Title,
		Document: string(d.Document), Version: d.Version, Page: page}
}

// shelf is what can be found of a meeting, and who may.
type shelf struct {
	edition uint64 // of the state
	state   meeting.State
	index   finding.Index
}

// newShelf keeps of a state what a search needs: of hundreds of meetings the
// strokes and votes would be too much.
func newShelf(s meeting.State, edition uint64) *shelf {
	kept := meeting.State{Description: s.Description, Phase: s.Phase, People: s.People, Agenda: s.Agenda, Items: s.Items,
		Contents: make(map[meeting.ItemID]meeting.Content, len(s.Contents))}
	for id, c := range s.Contents {
		kept.Contents[id] = meeting.Content{Details: c.Details, Documents: c.Documents}
	}
	return &shelf{edition, kept, finding.New(s)}
}

// shelves has the meetings that were searched before.
type shelves struct {
	mu    sync.Mutex
	all   map[string]*shelf
	loads chan struct{} // one at a time: many people search at once after a start
}

func newShelves() shelves { return shelves{all: map[string]*shelf{}, loads: make(chan struct{}, 1)} }

func (s *shelves) get(id string) *shelf {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.all[id]
}

func (s *shelves) drop(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.all, id)
}

func (s *shelves) put(id string, on *shelf) *shelf {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all[id] = on
	return on
}

// shelf gives a meeting as it is now. One that runs is asked, so that whoever
// was just shut out finds nothing; one that does not changes no more, and is read
// from the log once, without being started.
func (h *Hall) shelf(ctx context.Context, id string) (*shelf, error) {
	if l := h.running(id); l != nil {
		var state meeting.State
		var edition uint64
		err := l.ask(ctx, func() { state, edition = l.state, l.edition })
		if errors.Is(err, errLetGo) {
			<-l.done
			return h.shelf(ctx, id)
		}
		if err != nil {
			return nil, err
		}
		if on := h.shelves.get(id); on != nil && on.edition == edition {
			return on, nil
		}
		return h.shelves.put(id, newShelf(state, edition)), nil
	}
	if on := h.shelves.get(id); on != nil {
		return on, nil
	}
	select {
	case h.shelves.loads <- struct{}{}:
		defer func() { <-h.shelves.loads }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if on := h.shelves.get(id); on != nil {
		return on, nil
	}
	l, err := readLive(ctx, id, h.epoch, h.opt)
	if err != nil {
		return nil, err
	}
	l.presence.stop()
	l.teller.stop()
	l.rest.timer.Stop()
	return h.shelves.put(id, newShelf(l.state, 0)), nil
}

// ReadAhead reads what a search needs of all meetings, so that the first one
// after a start is as quick as the others.
func (h *Hall) ReadAhead(ctx context.Context) {
	h.mu.Lock()
	all := make([]string, 0, len(h.summaries))
	for id := range h.summaries {
		all = append(all, id)
	}
	h.mu.Unlock()
	for _, id := range all {
		if _, err := h.shelf(ctx, id); err != nil && (ctx.Err() != nil || errors.Is(err, ErrClosed)) {
			return
		}
	}
}
