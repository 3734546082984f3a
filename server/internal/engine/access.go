package engine

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// Each meeting has one goroutine (its actor) that writes events to the log. Access checks run outside that goroutine,
// so users can keep reading while a write waits for a slow disk or database.

// committedState is a meeting's state as of its last commit.
type committedState struct {
	mu    sync.Mutex
	state meeting.State
}

// set stores the meeting's state after a commit. Call it before the committed events are sent to subscribers.
func (c *committedState) set(s meeting.State) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.state = s
}

func (c *committedState) get() meeting.State {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state
}

// committedStateOf returns a meeting's committed state without waiting for pending commits. For an unknown meeting it
// returns an empty state, so users cannot distinguish a missing meeting from a forbidden one.
func (reg *Registry) committedStateOf(ctx context.Context, id string) (meeting.State, error) {
	actor, err := reg.getOrStartActor(ctx, id, false)
	if errors.Is(err, errNotFound) {
		return meeting.State{}, nil
	}
	if err != nil {
		return meeting.State{}, err
	}

	actor.idleTracker.usedSinceCheck.Store(true)
	s := actor.lastCommittedState.get()
	return reg.options.accounts().applyTo(s), nil
}

// VisibleState returns the meeting state that the given person's device would receive, without annotation layers,
// the personal inbox and the chair's scripts. ok is false if the person may not see the meeting.
func (reg *Registry) VisibleState(ctx context.Context, person, id string) (visible meeting.State, ok bool, err error) {
	s, err := reg.committedStateOf(ctx, id)
	if err != nil {
		return visible, false, err
	}

	for _, name := range readableStreams(s, id, meeting.PersonID(person)) {
		if name.Kind == meeting.StreamInbox || name.Kind == meeting.StreamScript {
			continue
		}

		snapshot, err := s.Snapshot(name.Stream)
		if err == nil {
			visible, err = visible.Restore(name.Stream, snapshot)
		}
		if err != nil {
			return meeting.State{}, false, fmt.Errorf("%s: %w", name, err)
		}

		ok = true
	}

	return visible, ok, nil
}

// Events returns a meeting's committed events in log order, except those of annotation layers and the chair's scripts,
// which are not part of the record. Their times are corrected. It checks no permissions, and includes restricted and
// server-only streams. An unknown meeting has no events.
func (reg *Registry) Events(ctx context.Context, id string) ([]meeting.Event, error) {
	saved, err := reg.options.Log.Load(ctx, logOwnerOf(id), noSnapshots)
	if err != nil {
		return nil, err
	}

	events := make([]meeting.Event, 0, len(saved.Entries))
	for _, e := range saved.Entries {
		if name, _ := protocol.ParseStoredStream(e.Stream); name.Kind == meeting.StreamInk || name.Kind == meeting.StreamScript {
			continue
		}
		event, err := decodeEntry(e)
		if err != nil {
			return nil, err
		}
		events = append(events, event)
	}

	return meeting.CorrectTimes(events), nil
}

// Revision returns a number that changes with every commit to a meeting, before the command is acknowledged. It is
// valid only for this Registry. To cache something that is derived from Events, call Revision first.
func (reg *Registry) Revision(id string) uint64 {
	stored, _ := reg.options.revisionByMeeting.Load(id)
	revision, _ := stored.(uint64) // 0 before the first commit
	return revision
}

// EventCount returns the number of a meeting's committed events in all its streams. Unlike Revision it is valid across
// restarts, but needs a query. To store something that is derived from Events, call EventCount first.
func (reg *Registry) EventCount(ctx context.Context, id string) (int64, error) {
	return reg.options.Log.Length(ctx, logOwnerOf(id))
}

// MayReadFile reports whether the person may read a file, and returns the file's name. The file must be a version of a
// document in an agenda item that the person may see. A file that the person submitted, or that was submitted to the
// person, is also readable. So are the files of official documents, under the rules of official.Viewer.
func (reg *Registry) MayReadFile(ctx context.Context, person, id, item, hash string) (name string, ok bool, err error) {
	f, ok, err := reg.FindFile(ctx, person, id, item, hash)
	return f.Name, ok, err
}

// FoundFile is the result of FindFile.
type FoundFile struct {
	Name string
	// Title is the title of the file's document, or "" if the file is not a document of an item.
	Title string
	// HasRules is true if the file's document is confidential in the state that allowed the access.
	HasRules bool
}

// FindFile is like MayReadFile, for callers that send the file's content.
func (reg *Registry) FindFile(ctx context.Context, person, id, item, hash string) (f FoundFile, ok bool, err error) {
	s, err := reg.committedStateOf(ctx, id)
	if err != nil {
		return f, false, err
	}

	who := meeting.PersonID(person)
	itemID := meeting.ItemID(item)
	if s.MaySeeItem(who, itemID) {
		if v := findDocumentVersionByHash(s.Contents[itemID], hash); v.Hash != "" {
			return FoundFile{v.Name, titleOfFile(s.Contents[itemID], hash), hasRules(s.Contents[itemID], hash)}, true, nil
		}
	}

	if submission, ok := s.FindSubmission(who, itemID, hash); ok && submission.Hash != "" {
		return FoundFile{Name: submission.Name}, true, nil
	}
	if name, ok := s.AnswerFileName(who, hash); ok && itemID == meeting.ConsultationItem {
		return FoundFile{Name: name}, true, nil
	}
	if v, ok := findOfficialFile(s, who, itemID, hash); ok {
		return FoundFile{Name: protocol.OfficialFileName(s, v)}, true, nil
	}

	return f, false, nil
}

func titleOfFile(c meeting.Content, hash string) string {
	for _, d := range c.Documents {
		for _, v := range d.Versions {
			if v.Hash == hash {
				return d.Title
			}
		}
	}
	return ""
}

// findDocumentVersionByHash returns the newest document version with the given hash.
func findDocumentVersionByHash(c meeting.Content, hash string) (out meeting.Version) {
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
	HasRules bool // see FoundFile
	// Official is set instead of Document for a file of an official document.
	Official meeting.OfficialRef
}

// ReadableFiles lists the newest version of each document that the person may read, in agenda order and without
// duplicate files. If hash is not empty, only that file is listed, even if it is an older version. If item is not
// empty, only that agenda item's files are listed. ok is false if the person may not see the meeting, item or file.
func (reg *Registry) ReadableFiles(ctx context.Context, person, id, item, hash string) (files []ReadableFile, ok bool, err error) {
	s, err := reg.committedStateOf(ctx, id)
	who := meeting.PersonID(person)
	if err != nil || !s.MaySeeMeeting(who) || item != "" && item != official.RouteItem && !s.MaySeeItem(who, meeting.ItemID(item)) {
		return nil, false, err
	}
	files = readableFiles(s, who, meeting.ItemID(item), hash)
	return files, hash == "" || len(files) > 0, nil
}

func readableFiles(s meeting.State, person meeting.PersonID, item meeting.ItemID, hash string) (out []ReadableFile) {
	seen := map[string]bool{}
	add := func(i meeting.ItemID, d meeting.Document, v meeting.Version) {
		if v.Hash != "" && !seen[v.Hash] {
			seen[v.Hash] = true
			out = append(out, ReadableFile{
				Item:     i,
				Document: d.ID,
				Version:  v.Number,
				Hash:     v.Hash,
				HasRules: d.Handling.IsConfidential(),
			})
		}
	}

	for _, i := range s.Agenda {
		if item != "" && i != item || !s.MaySeeItem(person, i) {
			continue
		}

		for _, d := range s.Contents[i].Documents {
			if hash == "" {
				add(i, d, d.LatestVersion())
				continue
			}
			for _, v := range d.Versions {
				if v.Hash == hash {
					add(i, d, v)
				}
			}
		}
	}

	for _, f := range searchableOfficialFiles(s, person, item, hash) {
		if !seen[f.Hash] {
			out = append(out, f)
		}
	}

	return out
}
