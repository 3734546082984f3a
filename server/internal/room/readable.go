package room

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"phonghop/shared/meeting"
)

// People read on while a commit waits for a slow disk, or for a database that is away:
// what they may read is looked up beside the meeting's goroutine.

// durable is a meeting as its last commit has left it.
type durable struct {
	mu    sync.Mutex
	state meeting.State
}

// set is called before anybody is told of a commit.
func (d *durable) set(s meeting.State) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.state = s
}

func (d *durable) get() meeting.State {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.state
}

// state is a meeting with all that was answered or told so far, and waits for nothing that
// is under way. One that is not there is empty: it reads as one that is not for the person.
func (h *Hall) state(ctx context.Context, id string) (meeting.State, error) {
	l, err := h.live(ctx, id, false)
	if errors.Is(err, errNotFound) {
		return meeting.State{}, nil
	}
	if err != nil {
		return meeting.State{}, err
	}
	l.rest.asked.Store(true)
	s := l.durable.get()
	s.RoomProjectors = h.opt.screens()
	return s, nil
}

// Seen is as much of a meeting as a person's device would have, without the layers and
// what is for him alone; ok is false where the meeting is not for him.
func (h *Hall) Seen(ctx context.Context, person, id string) (seen meeting.State, ok bool, err error) {
	s, err := h.state(ctx, id)
	if err != nil {
		return seen, false, err
	}
	for _, name := range streamsFor(s, id, meeting.PersonID(person)) {
		if name.Person != "" {
			continue
		}
		snapshot, err := snapshotOf(s, name.String())
		if err == nil {
			seen, err = restored(seen, name, false, snapshot)
		}
		if err != nil {
			return meeting.State{}, false, fmt.Errorf("%s: %w", name, err)
		}
		ok = true
	}
	return seen, ok, nil
}

// MayRead reports whether a person may read a document's content: it is a
// version of a document of an item whose audience he is in, or was handed in for
// one by him or to him.
func (h *Hall) MayRead(ctx context.Context, person, id, item, hash string) (name string, ok bool, err error) {
	s, err := h.state(ctx, id)
	if err != nil {
		return "", false, err
	}
	who, at := meeting.PersonID(person), meeting.ItemID(item)
	if s.MaySee(who, at) {
		if v := versionOf(s.Contents[at], hash); v.Hash != "" {
			return v.Name, true, nil
		}
	}
	if p, ok := s.FindSubmission(who, at, hash); ok && p.Hash != "" {
		return p.Name, true, nil
	}
	return "", false, nil
}

// versionOf finds the newest version with a content, by its hash.
func versionOf(c meeting.Content, hash string) (out meeting.Version) {
	for _, d := range c.Documents {
		for _, v := range d.Versions {
			if v.Hash == hash {
				out = v
			}
		}
	}
	return out
}

// Readable is a content that somebody may read, and where it belongs.
type Readable struct {
	Item     meeting.ItemID
	Document meeting.DocumentID
	Version  int
	Hash     string
}

// Readable lists what a person may read in a meeting now, by the rules of
// MayRead: the newest version of each document in the order of the agenda,
// each content once. With a hash it is that content, also of an older version;
// with an item only that item's. ok is false where the meeting, the item or
// the content is not for him.
func (h *Hall) Readable(ctx context.Context, person, id, item, hash string) (all []Readable, ok bool, err error) {
	s, err := h.state(ctx, id)
	who := meeting.PersonID(person)
	if err != nil || !s.MaySeeMeeting(who) || item != "" && !s.MaySee(who, meeting.ItemID(item)) {
		return nil, false, err
	}
	all = readable(s, who, meeting.ItemID(item), hash)
	return all, hash == "" || len(all) > 0, nil
}

func readable(s meeting.State, who meeting.PersonID, item meeting.ItemID, hash string) (out []Readable) {
	seen := map[string]bool{}
	add := func(i meeting.ItemID, d meeting.DocumentID, v meeting.Version) {
		if v.Hash != "" && !seen[v.Hash] {
			seen[v.Hash] = true
			out = append(out, Readable{i, d, v.Number, v.Hash})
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
