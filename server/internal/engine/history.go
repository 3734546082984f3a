package engine

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// noSnapshots is a reducer version that no snapshot has, so that Log.Load returns every entry.
const noSnapshots = -1

// OfficeReader stands for the office in History. It reads what a participant without any role reads, in every meeting that
// has an unrestricted item or none at all. It is not a valid ID, so nobody has it and no audience names it.
const OfficeReader = "(office)"

// withOfficeReader returns the state with OfficeReader as a participant, or an empty state if all items are restricted.
func withOfficeReader(s meeting.State) meeting.State {
	if len(s.Agenda) > 0 && !slices.ContainsFunc(s.Agenda, func(id meeting.ItemID) bool { return !s.Items[id].Restricted }) {
		return meeting.State{}
	}
	people := map[meeting.PersonID]meeting.Participant{OfficeReader: {Person: OfficeReader}}
	maps.Copy(people, s.People)
	s.People = people
	return s
}

// History is the part of a meeting that one person may read, with the events that led to it.
type History struct {
	// State is the whole state. Read it only through the methods that take the person, such as MaySeeItem.
	State meeting.State
	// Snapshots maps the name of each stream that the person may read to its state.
	Snapshots map[string]json.RawMessage
	// Entries holds the events of these streams in log order, except for WithheldEvents many that the person may not read. Their
	// times are as stored; see meeting.CorrectTimes.
	Entries        []LogEntry
	WithheldEvents int
}

// History replays a meeting for an export. It does not start the meeting's actor, so exporting all meetings needs only
// the memory of one. ok is false if the person may not see the meeting.
//
// A stream's past can hold more than its present. These events are withheld: those of the draft, except from secretaries;
// those of the meeting stream before an item was hidden from the person; those of an item that was restricted
// without the person at the time and is open now, except from secretaries; and those from before a hidden annotation
// layer was shown, except from chairs.
func (r *MeetingReader) History(ctx context.Context, person, id string) (h History, ok bool, err error) {
	saved, err := r.log.Load(ctx, logOwnerOf(id), noSnapshots)
	if err != nil {
		return h, false, err
	}

	var s meeting.State
	who := meeting.PersonID(person)

	events, err := decodeEntries(saved.Entries)
	if err != nil {
		return h, false, err
	}

	events = meeting.CorrectTimes(events)
	wasOutsideAudience := make([]bool, len(events))
	draftEnd := 0
	for i := range events {
		s = meeting.Apply(s, events[i])
		if s.Phase == meeting.Draft {
			draftEnd = i + 1
		}
		item := s.Items[events[i].Item]
		wasOutsideAudience[i] = item.Restricted && !slices.Contains(item.Audience, who)
	}

	stored := s
	if who == OfficeReader {
		s = withOfficeReader(s)
	}
	if !s.MaySeeMeeting(who) {
		return h, false, nil
	}

	isSecretary := s.People[who].HasRole(meeting.Secretary)
	if isSecretary || s.Purpose.IsShelf() { // a shelf is always a draft
		draftEnd = 0
	}

	h.State = s
	if h.Snapshots, err = readableSnapshots(s, stored, id, who); err != nil {
		return History{}, false, err
	}

	pastIsHidden := map[string]bool{} // by stream
	for i, e := range slices.Backward(saved.Entries) {
		if h.Snapshots[e.Stream] == nil {
			continue
		}
		wasRestricted := wasOutsideAudience[i] && !s.Items[events[i].Item].Restricted && !isSecretary
		if i < draftEnd || wasRestricted || pastIsHidden[e.Stream] {
			h.WithheldEvents++
			continue
		}
		h.Entries = append(h.Entries, e)
		pastIsHidden[e.Stream] = hidesPastFrom(s, who, events[i])
	}

	slices.Reverse(h.Entries)
	return h, true, nil
}

// hidesPastFrom reports whether the events before e in its stream may hold what the person must not read. It is the
// counterpart of the limits in keepEntryForReconnectingSubscribers.
func hidesPastFrom(s meeting.State, who meeting.PersonID, e meeting.Event) bool {
	switch body := e.Body.(type) {
	case meeting.AudienceSet:
		return body.Restricted && !s.MaySeeItem(who, body.ID)
	case ink.LayerHidden:
		return !body.On && !s.MayChair(who)
	}
	return false
}

// readableSnapshots returns the snapshots of the streams that the person may read, including annotation layers.
// s decides the access, and stored supplies the content.
func readableSnapshots(s, stored meeting.State, id string, who meeting.PersonID) (map[string]json.RawMessage, error) {
	names := readableStreams(s, id, who)
	for layerID, layer := range s.Layers {
		name := protocol.NameOf(id, meeting.InkStream(layerID))
		if s.MayRead(who, name.Stream) && (!layer.Hidden || s.MayChair(who)) {
			names = append(names, name)
		}
	}

	out := map[string]json.RawMessage{}
	for _, name := range names {
		snapshot, err := stored.Snapshot(name.Stream)
		if err != nil {
			return nil, err
		}
		out[name.String()] = snapshot
	}

	return out, nil
}

// History returns the events of a person's task stream, and all tasks that result from them.
func (t *Tasks) History(ctx context.Context, person string) ([]LogEntry, []task.Task, error) {
	saved, err := t.log.Load(ctx, protocol.TasksStream(person), noSnapshots)
	replay := taskModel.replayer(protocol.TasksStream(person))
	replay.state = replay.state.WithoutSizeLimit()
	for i := 0; i < len(saved.Entries) && err == nil; i++ {
		err = replay.Apply(saved.Entries[i])
	}
	return saved.Entries, replay.current().All(), err
}
