package engine

import (
	"context"
	"fmt"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// MeetingReader answers questions about one meeting from its committed state or its log. It is safe for concurrent use.
type MeetingReader struct {
	log     Log
	actors  *actorPool
	catalog *Catalog
	loading *LoadingBrowsers
}

// UnfilteredState returns a meeting's committed state with all streams. It checks no permissions. The state of an
// unknown meeting is empty.
func (r *MeetingReader) UnfilteredState(ctx context.Context, id string) (meeting.State, error) {
	return r.actors.committedStateOf(ctx, id)
}

// VisibleState returns the meeting state that the given person's device would receive, without annotation layers,
// the personal inbox and the chair's scripts. ok is false if the person may not see the meeting.
func (r *MeetingReader) VisibleState(ctx context.Context, person, id string) (visible meeting.State, ok bool, err error) {
	s, err := r.actors.committedStateOf(ctx, id)
	if err != nil {
		return visible, false, err
	}

	for _, name := range readableStreams(s, id, meeting.PersonID(person)) {
		if name.Kind == meeting.StreamInbox || name.Kind == meeting.StreamScript {
			continue
		}

		snapshot, err := s.Snapshot(name.Stream)
		if err != nil {
			return meeting.State{}, false, fmt.Errorf("%s: %w", name, err)
		}

		visible, err = visible.Restore(name.Stream, snapshot)
		if err != nil {
			return meeting.State{}, false, fmt.Errorf("%s: %w", name, err)
		}

		ok = true
	}

	return visible, ok, nil
}

// StateForSecretaryOrChair is like VisibleState for a secretary or chair of the meeting. It refuses other participants with
// meeting.NotAllowed, and everybody else with meeting.NotFound.
func (r *MeetingReader) StateForSecretaryOrChair(ctx context.Context, person meeting.PersonID, id string) (meeting.State, error) {
	state, ok, err := r.VisibleState(ctx, string(person), id)
	p := state.People[person]
	switch {
	case err != nil:
		return meeting.State{}, err
	case !ok:
		return meeting.State{}, &meeting.Refusal{Code: meeting.NotFound}
	case !p.HasRole(meeting.Secretary) && !p.HasRole(meeting.Chair):
		return meeting.State{}, &meeting.Refusal{Code: meeting.NotAllowed}
	}

	return state, nil
}

// Entries returns what the secretaries have entered for a person. It refuses with meeting.NotFound if they may not see the meeting.
func (r *MeetingReader) Entries(ctx context.Context, person meeting.PersonID, id string) ([]meeting.EnteredFact, error) {
	s, err := r.actors.committedStateOf(ctx, id)
	if err != nil {
		return nil, err
	}
	if !s.MaySeeMeeting(person) {
		return nil, &meeting.Refusal{Code: meeting.NotFound}
	}
	return s.EntriesFor(person), nil
}

// MainStreamState returns the part of a meeting's state that is in its main stream. It refuses with meeting.NotFound if the person
// may not read that stream, or if the purpose is not meeting.ForMeeting.
func (r *MeetingReader) MainStreamState(ctx context.Context, person meeting.PersonID, id string) (meeting.State, error) {
	views, err := r.View(ctx, string(person), id)
	if err != nil {
		return meeting.State{}, err
	}

	for _, v := range views {
		if v.Stream == protocol.MeetingStream(id) {
			state, err := (meeting.State{}).Restore(meeting.MeetingStream(), v.Snapshot)
			if err != nil || state.Purpose == meeting.ForMeeting {
				return state, err
			}
		}
	}

	return meeting.State{}, &meeting.Refusal{Code: meeting.NotFound}
}

// MeetingTitle returns meeting.State.PublicTitle, or "" if it cannot be loaded. It checks no permissions.
func (r *MeetingReader) MeetingTitle(ctx context.Context, id string) string {
	s, _ := r.actors.committedStateOf(ctx, id)
	return s.PublicTitle()
}

// View returns the snapshots of all streams of a meeting that person may read. It returns none if they may not see the
// meeting.
func (r *MeetingReader) View(ctx context.Context, person, id string) ([]protocol.StreamView, error) {
	var views []protocol.StreamView
	var snapshots []func() ([]byte, error)
	if err := r.actors.queryActor(ctx, id, func(actor *MeetingActor) { views, snapshots = actor.readableStreamViews(person) }); err != nil {
		return nil, err
	}

	for i, snapshot := range snapshots {
		var err error
		if views[i].Snapshot, err = snapshot(); err != nil {
			return nil, err
		}
	}

	return views, nil
}

// readableStreamViews lists the streams that person may read, with a snapshot encoder for each.
func (a *MeetingActor) readableStreamViews(person string) (out []protocol.StreamView, snapshots []func() ([]byte, error)) {
	for _, n := range readableStreams(a.state, a.id, meeting.PersonID(person)) {
		f := a.feedFor(n.String())
		out = append(out, protocol.StreamView{Stream: f.name, Epoch: a.epoch.Name(), Seq: f.seq})
		snapshots = append(snapshots, f.cachedSnapshot(a.snapshotEncoder(f.name)))
	}
	return out, snapshots
}

// Events returns a meeting's committed events in log order, except those of annotation layers and the chair's scripts,
// which are not part of the record. Their times are corrected. It checks no permissions, and includes restricted and
// server-only streams. An unknown meeting has no events.
func (r *MeetingReader) Events(ctx context.Context, id string) ([]meeting.Event, error) {
	saved, err := r.log.Load(ctx, logOwnerOf(id), noSnapshots)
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
func (r *MeetingReader) Revision(id string) uint64 { return r.actors.revision(id) }

// EventCount returns the number of a meeting's committed events in all its streams. Unlike Revision it is valid across
// restarts, but needs a query. To store something that is derived from Events, call EventCount first.
func (r *MeetingReader) EventCount(ctx context.Context, id string) (int64, error) {
	return r.log.Length(ctx, logOwnerOf(id))
}
