package engine

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"phonghop/shared/domain/meeting"
)

// Access checks run outside the actor's goroutine, so users can keep reading while a commit waits for a slow disk or
// database.

// committedState is a meeting's state as of its last commit.
type committedState struct {
	mu    sync.Mutex
	state meeting.State
}

// set must be called before the commit is published.
func (d *committedState) set(s meeting.State) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.state = s
}

func (d *committedState) get() meeting.State {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.state
}

// state returns a meeting's committed state without waiting for pending commits. An unknown meeting is empty, so it
// looks like one the person may not see.
func (h *Registry) state(ctx context.Context, id string) (meeting.State, error) {
	l, err := h.getOrStart(ctx, id, false)
	if errors.Is(err, errNotFound) {
		return meeting.State{}, nil
	}
	if err != nil {
		return meeting.State{}, err
	}
	l.idle.used.Store(true)
	s := l.committed.get()
	s.RoomProjectors = h.opt.projectors()
	return s, nil
}

// VisibleState returns the meeting as person's device would hold it, without annotation layers and the personal inbox.
// ok is false if they may not see the meeting.
func (h *Registry) VisibleState(ctx context.Context, person, id string) (seen meeting.State, ok bool, err error) {
	s, err := h.state(ctx, id)
	if err != nil {
		return seen, false, err
	}
	for _, name := range readableStreams(s, id, meeting.PersonID(person)) {
		if name.Person != "" {
			continue
		}
		snapshot, err := snapshotOf(s, name.String())
		if err == nil {
			seen, err = restoreSnapshot(seen, name, false, snapshot)
		}
		if err != nil {
			return meeting.State{}, false, fmt.Errorf("%s: %w", name, err)
		}
		ok = true
	}
	return seen, ok, nil
}

// MayRead reports whether person may read a file, and returns its name. The file must be a document version of an item
// they may see, or a submission made by or to them.
func (h *Registry) MayRead(ctx context.Context, person, id, item, hash string) (name string, ok bool, err error) {
	s, err := h.state(ctx, id)
	if err != nil {
		return "", false, err
	}
	who, at := meeting.PersonID(person), meeting.ItemID(item)
	if s.MaySee(who, at) {
		if v := findVersion(s.Contents[at], hash); v.Hash != "" {
			return v.Name, true, nil
		}
	}
	if p, ok := s.FindSubmission(who, at, hash); ok && p.Hash != "" {
		return p.Name, true, nil
	}
	return "", false, nil
}

// findVersion returns the newest document version with the given hash.
func findVersion(c meeting.Content, hash string) (out meeting.Version) {
	for _, d := range c.Documents {
		for _, v := range d.Versions {
			if v.Hash == hash {
				out = v
			}
		}
	}
	return out
}

// ReadableFile identifies a document version that a person may read.
type ReadableFile struct {
	Item     meeting.ItemID
	Document meeting.DocumentID
	Version  int
	Hash     string
}

// ReadableFiles lists the newest version of each document that person may read, in agenda order and without duplicate
// files. A non-empty hash selects that file, even in an older version; a non-empty item selects that item. ok is false
// if they may not see the meeting, item or file.
func (h *Registry) ReadableFiles(ctx context.Context, person, id, item, hash string) (all []ReadableFile, ok bool, err error) {
	s, err := h.state(ctx, id)
	who := meeting.PersonID(person)
	if err != nil || !s.MaySeeMeeting(who) || item != "" && !s.MaySee(who, meeting.ItemID(item)) {
		return nil, false, err
	}
	all = readableFiles(s, who, meeting.ItemID(item), hash)
	return all, hash == "" || len(all) > 0, nil
}

func readableFiles(s meeting.State, who meeting.PersonID, item meeting.ItemID, hash string) (out []ReadableFile) {
	seen := map[string]bool{}
	add := func(i meeting.ItemID, d meeting.DocumentID, v meeting.Version) {
		if v.Hash != "" && !seen[v.Hash] {
			seen[v.Hash] = true
			out = append(out, ReadableFile{i, d, v.Number, v.Hash})
		}
	}
	for _, i := range s.Agenda {
		if item != "" && i != item || !s.MaySee(who, i) {
			continue
		}
		for _, d := range s.Contents[i].Documents {
			if hash == "" {
				add(i, d.ID, d.Latest())
				continue
			}
			for _, v := range d.Versions {
				if v.Hash == hash {
					add(i, d.ID, v)
				}
			}
		}
	}
	return out
}
