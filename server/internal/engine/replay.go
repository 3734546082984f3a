package engine

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// ErrReplayMismatch reports that a stored snapshot, summary or task row differs from the result of replaying the logged
// events.
var ErrReplayMismatch = errors.New("it differs from the replayed events")

// EventReplayer rebuilds the state of one group of streams from its events alone, so that the stored snapshots and
// summaries can be checked. It is not safe for concurrent use.
type EventReplayer interface {
	// ReducerVersion returns the version of the snapshots that the server would load.
	ReducerVersion() int
	// Apply applies the next entry, in log order.
	Apply(e LogEntry) error
	// Check returns an error if snapshot s differs from the state that the replay has built for the snapshot's stream.
	Check(s Snapshot) error
}

// NewEventReplayer returns the Replay for the group of event streams that has the name owner. Depending on the name,
// this is a *MeetingReplayer, a *TasksReplayer or a replay of the roster. It returns nil for a group that the server
// never loads.
func NewEventReplayer(owner string) EventReplayer {
	name, ok := protocol.ParseStream(owner)
	switch {
	case owner == rosterLogOwner:
		return rosterModel.replayer(owner)
	case strings.HasPrefix(owner, rootTaskStreamPrefix), name.Kind == protocol.StreamTasks:
		return &TasksReplayer{taskModel.replayer(owner)}
	case ok && owner == logOwnerOf(name.Meeting):
		return &MeetingReplayer{ID: name.Meeting}
	}

	return nil
}

// MeetingReplayer replays all streams of a meeting.
type MeetingReplayer struct {
	ID    string
	State meeting.State

	events []meeting.Event
}

// ReducerVersion implements Replay.
func (*MeetingReplayer) ReducerVersion() int { return meeting.ReducerVersion }

// Apply implements Replay.
func (r *MeetingReplayer) Apply(e LogEntry) error {
	event, err := decodeEntry(e)
	if err != nil {
		return err
	}

	r.events = append(r.events, event)
	if event.ChangesTimes() && event.Stream.Kind == meeting.StreamMeeting {
		r.State = replay(r.events)
	} else {
		r.State = meeting.Apply(r.State, event)
	}

	return nil
}

// Check implements Replay.
func (r *MeetingReplayer) Check(s Snapshot) error {
	name, _ := protocol.ParseStoredStream(s.Stream)
	want, err := r.State.Snapshot(name.Stream)
	if err != nil {
		return err
	}

	return checkSameState(s.State, want, func(data []byte) ([]byte, error) {
		state, err := meeting.State{}.Restore(name.Stream, data)
		if err != nil {
			return nil, err
		}
		return state.Snapshot(name.Stream)
	})
}

// Summary returns the Body of the meeting's row in the meeting list.
func (r *MeetingReplayer) Summary() ([]byte, error) { return summaryOf(r.ID, r.State) }

// CheckSummary returns an error if body, a stored row of the meeting list, does not follow from the replayed events. It
// returns ErrOutdatedRow for a row of another program version.
func (r *MeetingReplayer) CheckSummary(body []byte) error {
	if !IsCurrentRow(body) {
		return ErrOutdatedRow
	}

	want, err := r.Summary()
	if err != nil {
		return err
	}

	return checkSameState(body, want, reencode[meetingSummaryBody])
}

// TasksReplayer replays a top-level task with its subtasks, or the tasks of one person.
type TasksReplayer struct {
	*streamReplayer[task.List, task.Event]
}

// Rows returns the task list rows of a top-level task and its subtasks. It returns no rows for a person's task stream.
func (r *TasksReplayer) Rows() (out []TaskRow, err error) {
	if !strings.HasPrefix(r.name, rootTaskStreamPrefix) {
		return nil, nil
	}

	for _, t := range r.current().All() {
		row, err := taskRowOf(t)
		if err != nil {
			return nil, err
		}
		out = append(out, row)
	}

	return out, nil
}

// CheckTaskRow returns an error unless a stored row of the task list is equivalent to a replayed one. Of a row of another program
// version, it compares only the columns by which tasks are selected, and returns ErrOutdatedRow if they agree.
func CheckTaskRow(stored, want TaskRow) error {
	columns := func(l TaskRow) string {
		return fmt.Sprintf("%q %q %v %d",
			[]string{l.TaskID, l.RootTaskID, l.AssignerID, l.MeetingID, l.DueDate}, l.People, l.Finished, l.ChangedAt.UnixMilli())
	}
	if columns(stored) != columns(want) {
		return ErrReplayMismatch
	}
	if !IsCurrentRow(stored.Body) {
		return ErrOutdatedRow
	}
	return checkSameState(stored.Body, want.Body, reencode[task.Task])
}

// CheckSnapshot decodes a stored snapshot and returns an error if the result differs from the state built by replaying
// the events.
func CheckSnapshot[S interface{ Snapshot() ([]byte, error) }](stored []byte, replayed S, restore func([]byte) (S, error)) error {
	want, err := replayed.Snapshot()
	if err != nil {
		return err
	}

	return checkSameState(stored, want, func(data []byte) ([]byte, error) {
		state, err := restore(data)
		if err != nil {
			return nil, err
		}
		return state.Snapshot()
	})
}

// checkSameState compares the JSON of a stored state with the JSON of a replayed state. If the bytes differ, it decodes
// and re-encodes both with roundTrip and compares them again. roundTrip must use the server's decoder for that state,
// because a generic decoder treats duplicate keys and letter case differently.
func checkSameState(stored, want []byte, roundTrip func([]byte) ([]byte, error)) error {
	if bytes.Equal(stored, want) {
		return nil
	}

	var trees [2]any
	for i, data := range [][]byte{stored, want} {
		data, err := roundTrip(data)
		if err != nil {
			return fmt.Errorf("it cannot be decoded: %w", err)
		}
		d := json.NewDecoder(bytes.NewReader(data))
		d.UseNumber()
		if err := d.Decode(&trees[i]); err != nil {
			return err
		}
	}

	if !reflect.DeepEqual(emptyAsNull(trees[0]), emptyAsNull(trees[1])) {
		return ErrReplayMismatch
	}

	return nil
}

// emptyAsNull replaces empty arrays and objects in decoded JSON with null, so that nil and empty values compare as
// equal. Restoring a state from a snapshot can change a slice or map from nil to empty, or the reverse.
func emptyAsNull(tree any) any {
	switch v := tree.(type) {
	case []any:
		if len(v) == 0 {
			return nil
		}
		for i := range v {
			v[i] = emptyAsNull(v[i])
		}
	case map[string]any:
		if len(v) == 0 {
			return nil
		}
		for k := range v {
			v[k] = emptyAsNull(v[k])
		}
	}

	return tree
}

func reencode[T any](data []byte) ([]byte, error) {
	var v T
	if err := json.Unmarshal(data, &v); err != nil {
		return nil, err
	}
	return json.Marshal(v)
}
