package replica

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// storageFormatVersion is the version of the exported data. Saved states also depend on the versions of the Apply
// functions (reducer versions), but saved commands do not.
const storageFormatVersion = 1

type savedOutbox struct {
	FormatVersion int              `json:"format_version"`
	Person        meeting.PersonID `json:"person"`
	Pending       []savedCommand   `json:"pending"`
}

type savedCommand struct {
	ID        string              `json:"id"`
	Stream    string              `json:"stream"`
	At        time.Time           `json:"at"`
	Body      json.RawMessage     `json:"body"`
	Acked     bool                `json:"acked,omitempty"`
	Positions []protocol.Position `json:"positions,omitempty"`
	Completed bool                `json:"completed,omitempty"`
}

type savedState struct {
	FormatVersion       int              `json:"format_version"`
	ReducerVersions     [2]int           `json:"reducer_versions"`      // versions for the roster and for meetings
	NotesReducerVersion int              `json:"notes_reducer_version"` // reducer version for notes; on a mismatch they are fetched again
	TasksReducerVersion int              `json:"tasks_reducer_version,omitempty"`
	Person              meeting.PersonID `json:"person"`
	Room                string           `json:"room"`
	Streams             []savedStream    `json:"streams"`
	// CommandsToResubmitByMeeting maps a meeting ID to the commands that must be submitted again to re-create notes
	// that the server lost.
	CommandsToResubmitByMeeting map[string][]json.RawMessage `json:"commands_to_resubmit_by_meeting,omitempty"`
}

type savedStream struct {
	protocol.Position
	Snapshot json.RawMessage `json:"snapshot"`
}

// ExportOutbox serializes the outbox for storage. The result has the completed commands whose effects are not saved
// yet, followed by the pending commands.
func (r *Replica) ExportOutbox() ([]byte, error) {
	out := savedOutbox{
		FormatVersion: storageFormatVersion,
		Person:        r.options.Person,
		Pending:       make([]savedCommand, 0, len(r.completedCommands)+len(r.pendingCommands)),
	}

	free := max(0, MaxPendingCommands-len(r.pendingCommands)) // settled commands must not crowd out pending ones
	for _, p := range slices.Concat(r.completedCommands[max(0, len(r.completedCommands)-free):], r.pendingCommands) {
		out.Pending = append(out.Pending, savedCommand{
			ID:        p.id,
			Stream:    p.stream,
			At:        p.submittedAt,
			Body:      p.body,
			Acked:     p.acked,
			Positions: p.positionsAfterCommand,
			Completed: p.reportedAsDone,
		})
	}

	return json.Marshal(out)
}

// ImportOutbox loads saved commands and queues them before those already pending. Call it before the first connection.
// It imports nothing if it returns ErrUnreadableSavedState, ErrOtherRoom, or ErrOutboxFull when the commands do not
// fit.
func (r *Replica) ImportOutbox(data []byte) (Effects, error) {
	var e Effects
	var in savedOutbox
	if err := json.Unmarshal(data, &in); err != nil || in.FormatVersion != storageFormatVersion {
		return e, fmt.Errorf("%w: commands", ErrUnreadableSavedState)
	}
	if in.Person != r.options.Person {
		return e, ErrOtherRoom
	}

	taken := map[string]*pendingCommand{}
	for _, p := range r.pendingCommands {
		taken[p.id] = p
	}

	free := MaxPendingCommands - len(r.pendingCommands) // space left for settled commands; pending ones have priority
	for _, k := range in.Pending {
		if !k.Completed && taken[k.ID] == nil {
			free--
		}
	}

	if free < 0 && len(r.pendingCommands) > 0 {
		return e, ErrOutboxFull
	}

	var all []*pendingCommand
	for _, k := range in.Pending {
		p, err := k.decode()
		if err != nil {
			return e, err
		}

		p.hasConfirmedEvent = p.acked && r.cacheHasReachedPositions(p.positionsAfterCommand)
		if other := taken[p.id]; other != nil {
			other.mergeAck(p)
			continue
		}

		isDispensable := p.reportedAsDone && (free <= 0 || len(p.positionsAfterCommand) == 0)
		if isDispensable || len(all)+len(r.pendingCommands) >= MaxPendingCommands {
			continue
		}
		if p.reportedAsDone {
			free--
		}

		taken[p.id] = p
		all = append(all, p)
	}

	r.pendingCommands = append(all, r.pendingCommands...)
	r.addMeetingsOfPendingCommands()
	r.recomputeAllPredictions(&e)
	return e, nil
}

// addMeetingsOfPendingCommands creates an entry for each meeting that has a pending command.
func (r *Replica) addMeetingsOfPendingCommands() {
	for _, p := range r.pendingCommands {
		if p.meetingID != "" {
			r.meeting(p.meetingID)
		}
	}
}

func (k savedCommand) decode() (*pendingCommand, error) {
	name, ok := protocol.ParseStream(k.Stream)
	acceptsCommands := name.Meeting != "" || name.Kind == protocol.StreamTasks
	if !ok || !acceptsCommands || len(k.Body) == 0 || len(k.Body) > MaxCommandSize {
		return nil, fmt.Errorf("%w: command %q", ErrUnreadableSavedState, k.ID)
	}

	p := &pendingCommand{
		id:                    k.ID,
		stream:                k.Stream,
		meetingID:             name.Meeting,
		body:                  k.Body,
		submittedAt:           k.At,
		acked:                 k.Acked,
		positionsAfterCommand: k.Positions,
		reportedAsDone:        k.Acked && k.Completed,
	}
	if name.Kind == protocol.StreamTasks {
		if c, err := task.DecodeCommand(k.Body); err == nil {
			p.command = c
		}
	} else if c, err := meeting.DecodeCommand(k.Body); err == nil {
		p.command = c
	}

	return p, nil
}

// mergeAck marks p as acknowledged if other is acknowledged. p and other must be two copies of one command.
func (p *pendingCommand) mergeAck(other *pendingCommand) {
	if other.acked && !p.acked {
		p.acked = true
		p.positionsAfterCommand = other.positionsAfterCommand
		p.reportedAsDone = other.reportedAsDone
	}
}

// HasUnacknowledgedCommands reports whether an exported outbox has commands that no server has acknowledged. It also
// returns true if the data is unreadable, because the data may hold such commands in the format of another program
// version.
func HasUnacknowledgedCommands(outbox []byte) bool {
	var in savedOutbox
	if err := json.Unmarshal(outbox, &in); err != nil || in.FormatVersion != storageFormatVersion {
		return true
	}
	return slices.ContainsFunc(in.Pending, func(k savedCommand) bool { return !k.Acked })
}

// cacheHasReachedPositions reports whether the cached state has reached all the given stream positions. If the
// positions come from a command's acknowledgement, true means that the cache already includes the command's effect. The
// command must then not be applied again.
func (r *Replica) cacheHasReachedPositions(positions []protocol.Position) bool {
	for _, at := range positions {
		name, ok := protocol.ParseStream(at.Stream)
		if !ok {
			return false
		}

		l, _ := r.findSubscription(name)
		if l == nil || !l.hasCachedState {
			return false
		}

		isSameEpoch := at.Epoch == "" || at.Epoch == l.epoch
		if !isSameEpoch || l.seq < at.Seq {
			return false
		}
	}

	return len(positions) > 0
}

// ExportRoom serializes the roster and the user's tasks, for storage.
func (r *Replica) ExportRoom() ([]byte, error) {
	out := r.newSavedState()
	if r.rosterSub.hasCachedState {
		snapshot, err := r.roster.Snapshot()
		if err != nil {
			return nil, fmt.Errorf("cannot export roster: %w", err)
		}
		out.add(protocol.RoomStream, &r.rosterSub, snapshot)
	}

	if r.tasks.hasCachedState {
		snapshot, err := r.tasks.confirmedTasks.Snapshot()
		if err != nil {
			return nil, fmt.Errorf("cannot export tasks: %w", err)
		}
		out.add(r.tasksStream(), &r.tasks.subscription, snapshot)
	}

	return json.Marshal(out)
}

// ExportMeeting serializes the confirmed state of a meeting, its items and the user's notes, for storage. Shared
// layers are not included; the user's unconfirmed strokes are in the outbox.
func (r *Replica) ExportMeeting(meetingID string) ([]byte, error) {
	out := r.newSavedState()
	f, ok := r.meetings[meetingID]
	if !ok || !f.hasCachedState {
		return json.Marshal(out)
	}

	snapshot, err := f.confirmedState.Snapshot(meeting.MeetingStream())
	if err != nil {
		return nil, fmt.Errorf("cannot export meeting %s: %w", meetingID, err)
	}

	out.add(protocol.MeetingStream(meetingID), &f.subscription, snapshot)
	for _, item := range sortedItems(f.items) {
		if l := f.items[item]; l.hasCachedState {
			snapshot, err := f.confirmedState.Snapshot(meeting.ItemStream(item))
			if err != nil {
				return nil, fmt.Errorf("cannot export item %s: %w", item, err)
			}
			out.add(protocol.ItemStream(meetingID, string(item)), l, snapshot)
		}
	}

	if err := r.exportRestrictedStreams(f, &out); err != nil {
		return nil, err
	}

	if f.notes.hasCachedState {
		snapshot, err := f.notes.confirmedNotes.Snapshot()
		if err != nil {
			return nil, fmt.Errorf("cannot export notes of %s: %w", meetingID, err)
		}
		out.add(protocol.PrivateStream(meetingID), &f.notes.subscription, snapshot)
	}

	if len(f.notes.commandsToResubmit) > 0 {
		lapsed, err := f.exportResubmissions()
		if err != nil {
			return nil, err
		}
		out.CommandsToResubmitByMeeting = map[string][]json.RawMessage{meetingID: lapsed}
	}

	return json.Marshal(out)
}

func (r *Replica) newSavedState() savedState {
	return savedState{
		FormatVersion:       storageFormatVersion,
		ReducerVersions:     [2]int{roster.ReducerVersion, meeting.ReducerVersion},
		NotesReducerVersion: notes.ReducerVersion,
		TasksReducerVersion: task.ReducerVersion,
		Person:              r.options.Person,
		Room:                r.roomID,
		Streams:             []savedStream{},
	}
}

func (k *savedState) add(stream string, streamSub *subscription, snapshot []byte) {
	k.Streams = append(k.Streams, savedStream{protocol.Position{Stream: stream, Epoch: streamSub.epoch, Seq: streamSub.seq}, snapshot})
}

// Import loads the output of ExportRoom or ExportMeeting. Call it before the first connection. It skips streams that
// are already cached and items that the user may not see. It imports nothing if it returns ErrUnreadableSavedState or
// ErrOtherRoom.
func (r *Replica) Import(data []byte) (Effects, error) {
	var e Effects
	var in savedState

	err := json.Unmarshal(data, &in)
	if err != nil || in.FormatVersion != storageFormatVersion || in.ReducerVersions != r.newSavedState().ReducerVersions {
		return e, fmt.Errorf("%w: state", ErrUnreadableSavedState)
	}

	isOtherRoom := r.roomID != "" && in.Room != "" && in.Room != r.roomID
	if in.Person != r.options.Person || isOtherRoom {
		return e, ErrOtherRoom
	}

	trial := New(r.options) // import into a scratch replica, so that corrupt data has no effect
	for _, k := range in.Streams {
		name, _ := protocol.ParseStream(k.Stream)
		isOutdatedNotes := name.Kind == protocol.StreamPrivateNotes && in.NotesReducerVersion != notes.ReducerVersion
		isOutdatedTasks := name.Kind == protocol.StreamTasks && in.TasksReducerVersion != task.ReducerVersion
		if isOutdatedNotes || isOutdatedTasks {
			continue
		}
		if err := trial.importStream(k); err != nil {
			return e, err
		}
	}

	if in.Room != "" {
		r.roomID = in.Room
	}

	r.mergeFrom(trial, &e)
	for id, all := range in.CommandsToResubmitByMeeting {
		r.meeting(id).importResubmissions(all)
	}

	return e, nil
}

func (r *Replica) importStream(k savedStream) error {
	name, ok := protocol.ParseStream(k.Stream)
	if !ok || len(k.Snapshot) == 0 || name.Kind == meeting.StreamInk {
		return fmt.Errorf("%w: stream %q", ErrUnreadableSavedState, k.Stream)
	}

	var f *meetingSubscription
	l := &r.rosterSub
	if name.Kind == protocol.StreamTasks {
		l = &r.tasks.subscription
	}

	if name.Meeting != "" {
		f = r.meeting(name.Meeting)
		l = &f.subscription
		if name.Kind == protocol.StreamPrivateNotes {
			l = &f.notes.subscription
		} else if name.HasLimitedReaders() {
			l = f.restrictedStream(name)
		} else if name.Kind == meeting.StreamItem {
			l = f.item(name.Item)
		}
	}

	if err := r.restoreStreamSnapshot(name, f, k.Snapshot); err != nil {
		return fmt.Errorf("%w: %w", ErrUnreadableSavedState, err)
	}

	l.hasCachedState = true
	l.epoch = k.Epoch
	l.seq = k.Seq
	return nil
}

func (r *Replica) mergeFrom(from *Replica, effects *Effects) {
	if from.rosterSub.hasCachedState && !r.rosterSub.hasCachedState {
		r.rosterSub = from.rosterSub
		r.roster = from.roster
		effects.markChanged(protocol.RoomStream)
		r.copyProjectorsToMeetings(effects)
	}

	if from.tasks.hasCachedState && !r.tasks.hasCachedState {
		r.tasks.hasCachedState = true
		r.tasks.epoch = from.tasks.epoch
		r.tasks.seq = from.tasks.seq
		r.tasks.confirmedTasks = from.tasks.confirmedTasks
		effects.markChanged(r.tasksStream())
	}

	for id, f := range from.meetings {
		mine := r.meeting(id)
		if f.notes.hasCachedState && !mine.notes.hasCachedState {
			mine.notes.hasCachedState = true
			mine.notes.epoch = f.notes.epoch
			mine.notes.seq = f.notes.seq
			mine.notes.confirmedNotes = f.notes.confirmedNotes
			effects.markChanged(protocol.PrivateStream(id))
		}

		if mine.hasCachedState || !f.hasCachedState {
			continue
		}

		mine.hasCachedState = true
		mine.epoch = f.epoch
		mine.seq = f.seq
		mine.items = f.items
		mine.restrictedStreams = f.restrictedStreams
		mine.confirmedState = f.confirmedState
		mine.confirmedState.RoomProjectors = r.roster.Projectors()
		effects.markChanged(protocol.MeetingStream(id))

		for _, item := range sortedItems(mine.items) {
			effects.markChanged(protocol.ItemStream(id, string(item)))
		}

		r.reconcileSubscriptions(mine, effects)
	}

	r.recomputeAllPredictions(effects)
}
